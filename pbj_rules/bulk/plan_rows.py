"""Judges one row of a year's plan. Whatever is missing or unreadable in it becomes a note, not a lost row."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from enum import IntEnum
from functools import cached_property, lru_cache
from typing import Final, NamedTuple

from attrs import Factory, evolve, frozen

from pbj_rules.bulk.plan_rules import PlanRules, load_plan_rules
from pbj_rules.bulk.walk_cache import WalkCache
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.language.tree import symbols_of
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.library import in_force
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.engine.result import Keputusan, Result
from pbj_rules.errors import refusal_of
from pbj_rules.importing.exports import Spellings, adjust_package, is_too_small, list_method_spellings
from pbj_rules.importing.tables.cells import BadCell
from pbj_rules.importing.tables.conversion import Record, restore_code
from pbj_rules.importing.tables.layout import normalize_heading
from pbj_rules.importing.tables.vocabulary import choice_spellings
from pbj_rules.values.budget_years import find_budget_year
from pbj_rules.values.spellings import describe_uncovered, match_spelling

__all__ = ["NO_KIND", "PlanJudge", "PlanRow", "Reading", "Verdict"]

NO_KIND: Final = "Jenis tidak disebut"
_KIND: Final = "paket.jenis"
_METHOD: Final = "paket.metode"
_PRINTED_METHOD: Final = "paket.metode_pemilihan"
_AMOUNTS: Final = {"paket.pagu": "Pagu", "paket.hps": "HPS"}
_match_spelling: Final = lru_cache(maxsize=64)(match_spelling)


class Verdict(IntEnum):
    FITS = 0
    MISFIT = 1
    NOT_COVERED = 2
    UNDECIDED = 3

    @property
    def label(self) -> str:
        return ("Sesuai", "Tidak sesuai", "Tidak dicakup", "Belum dapat dinilai")[self]


class PlanRow(NamedTuple):
    """A judged row. ``ceiling``: the limit that its rule read. ``family``: see `Splitting.find_group`."""

    unit: str
    place: str
    code: str
    name: str
    kind: str
    method: str
    printed_method: str
    account: str
    budget: float | None
    estimate: float | None
    notes: str
    verdict: int
    reason: str
    article: str = ""
    ceiling: float | None = None
    family: str = ""


class Reading(NamedTuple):
    """A table row ready for the rules. ``kinds``: those of a package that has several."""

    record: Record
    notes: tuple[str, ...] = ()
    kinds: tuple[str, ...] = ()


@frozen(slots=False)
class PlanJudge:
    """Prepares rows for the engine, and reads its results."""

    engine: Engine
    rules: PlanRules = Factory(load_plan_rules)
    _branches: dict[tuple[str, str], tuple[str, list[str]]] = Factory(dict)

    @cached_property
    def walks(self) -> WalkCache:
        return WalkCache(self.engine)

    def prepare(self, record: Record) -> Reading:
        """Leave out a mixed kind, and an amount of 0 or without its unit, so that the rules ask for them."""
        values = adjust_package(record.values, "paket.", self._methods)[0]
        notes, kinds = [], set[str]()
        if _KIND not in values and isinstance(text := record.cells.get(_KIND), str):
            kinds = {self._kinds.get(normalize_heading(part), "") for part in re.split("[;,]", text) if part.strip()}
            notes.append(f"Jenis “{text:.60}” tidak dikenal" if "" in kinds else "Jenis campuran")
        elif _KIND not in values:
            notes.append(NO_KIND)
        if _METHOD not in values:
            printed = values.get(_PRINTED_METHOD)
            notes.append(f"Metode “{printed:.60}” tidak dikenal" if printed else "Metode tidak disebut")
        for place, title in _AMOUNTS.items():
            if values.get(place) == 0:
                del values[place]
                notes.append(f"{title} 0 dibaca sebagai belum diisi")
            elif is_too_small(values.get(place), record.cells.get(place)):
                del values[place]
                notes.append(f"{title} terlalu kecil; tulis satuannya di judul kolom, atau “Rp” di selnya")
        for helper, name in self.rules.fakta.items():
            if (cell := record.values.get(f"paket.{helper}")) and (fact := self._facts.get(name)):
                if answer := _match_spelling(restore_code(cell), (*fact.mentions, *((one, one) for one in fact.nilai))):
                    values.setdefault(fact.place, answer)
                else:
                    notes.append(f"{fact.judul} “{cell:.60}” tidak dikenal")
        if describe_uncovered(str(record.cells.get(_KIND))):
            notes.append(f"Jenis “{record.cells[_KIND]!s:.60}” tidak dicakup, dan dinilai seperti jenis yang biasa")
        problems = tuple(one for one in record.problems if one.path != _KIND)
        prepared = evolve(record, values=values, problems=problems)
        return Reading(prepared, tuple(notes), () if "" in kinds else tuple(sorted(kinds)))

    def judge(self, case: Case, result: Result, line: int | None, reading: Reading | None) -> PlanRow:
        """A package of several kinds gets a verdict only if it is the same for each."""
        if reading is None or "paket" in reading.record.values or "" in reading.record.values:
            values = {"kasus": case.kasus} | {f"paket.{key}": value for key, value in case.paket.items()}
            reading = Reading(Record("", line or 0, values, (), {}))
        decision = self._find_decision(result)
        if decision is None and reading.kinds:
            walks = (self.walks.evaluate(case.with_field(_KIND, one))[0] for one in reading.kinds)
            each = [self._find_decision(walk.result) for walk in walks]
            if len({one and one.nilai for one in each}) > 1:
                return _build_row(reading, Verdict.UNDECIDED, "Hasilnya bergantung pada jenis yang dipakai.")
            decision = each[0]
        if decision is None:
            return _build_row(reading, Verdict.UNDECIDED, self._describe_missing(result))
        verdict = Verdict.MISFIT if decision.nilai in self.rules.tidak_sesuai else Verdict.NOT_COVERED
        family = ""
        if decision.nilai in self.rules.sesuai:
            verdict = Verdict.FITS
            known = {"tahun_anggaran": find_budget_year(case.paket, case.tanggal), "jenis": reading.kinds}
            family = self.rules.pemecahan.find_group({**known, **case.paket})
        reason, names = self._describe_branch(case, result, decision)
        ceiling = next((float(decision.parameter[name]) for name in names if name in decision.parameter), None)
        article = decision.sumber.pasal if decision.sumber else ""
        return _build_row(reading, verdict, reason, article, ceiling, family)

    def refuse(self, error: Exception, line: int | None, reading: Reading | None) -> PlanRow:
        """Return the row of a case that could not be read."""
        problem = refusal_of(error).problems[0]
        reason = ": ".join(filter(None, ("Tidak terbaca", problem.path, problem.message)))
        reading = reading or Reading(Record("", line or 0, {"kasus": problem.file or ""}, (), {}))
        return _build_row(reading._replace(notes=("Baris tidak terbaca",)), Verdict.UNDECIDED, reason)

    def _find_decision(self, result: Result) -> Keputusan | None:
        return next((one for one in result.keputusan if one.id == self.rules.keputusan), None)

    def _describe_missing(self, result: Result) -> str:
        if result.sop != self.rules.sop:
            return f"Kasus ini menyebut SOP lain: {result.sop}."
        titles = (fact.judul if (fact := self._facts.get(one.fakta)) else one.fakta for one in result.menunggu)
        return f"Perlu diketahui: {', '.join(titles).lower()}."

    def _describe_branch(self, case: Case, result: Result, decision: Keputusan) -> tuple[str, Sequence[str]]:
        """The explanation of the branch that decided, and the names in its condition."""
        key = (result.versi.aturan, decision.aturan)
        if key not in self._branches:
            row = self.engine.ruling(case).regulation.row(decision.baris)
            branch = next(one for each in row.keputusan for one in each.cabang if one.aturan == decision.aturan)
            self._branches[key] = branch.citation.penjelasan, [symbol.name for symbol in symbols_of(branch.jika)]
        return self._branches[key]

    @cached_property
    def _methods(self) -> Spellings:
        return list_method_spellings(self.engine.regulation)

    @cached_property
    def _facts(self) -> Mapping[str, Fact]:
        laws = in_force(self.engine.regulations, date.max)
        return (self.engine.regulations[laws.top] if laws else self.engine.regulation).fakta

    @cached_property
    def _kinds(self) -> Mapping[str, str]:
        return choice_spellings(self._facts[_KIND].nilai)


def _build_row(
    reading: Reading, verdict: Verdict, reason: str, article: str = "", ceiling: float | None = None, family: str = ""
) -> PlanRow:
    record = reading.record
    cells = {place: cell for place, cell in record.cells.items() if not isinstance(cell, BadCell)}
    values = {**cells, **record.values}
    budget, estimate = (record.values.get(place) for place in _AMOUNTS)
    return PlanRow(
        unit=str(values.get("paket.perangkat_daerah") or f"(tidak disebut) {record.sheet}".strip()),
        place=f"{record.sheet} {record.line or ''}".strip(),
        code=str(values.get("paket.kode_rup") or values.get("paket.kode_tender") or ""),
        name=str(values.get("paket.nama") or values.get("kasus") or ""),
        kind=str(cells.get(_KIND) or values.get(_KIND) or ""),
        method=str(values.get(_METHOD) or ""),
        printed_method=str(values.get(_PRINTED_METHOD) or values.get(_METHOD) or ""),
        account=str(values.get("paket.kode_rekening") or ""),
        budget=float(budget) if isinstance(budget, int | Decimal) else None,
        estimate=float(estimate) if isinstance(estimate, int | Decimal) else None,
        notes="\n".join(reading.notes),
        verdict=int(verdict),
        reason=reason,
        article=article,
        ceiling=ceiling,
        family=family,
    )
