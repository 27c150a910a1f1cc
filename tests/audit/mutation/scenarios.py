"""The shipped scenarios as a test of rules: whether any of them notices that rules are others."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from pathlib import Path
from typing import Any, Final

from attrs import evolve, field, frozen

from pbj_rules.case.model import Case
from pbj_rules.engine import Engine
from pbj_rules.errors import PbjError
from pbj_rules.evaluation.plain import PlainEvaluator
from pbj_rules.regulation.in_force import out_of_force
from pbj_rules.regulation.layers import read_layers
from pbj_rules.regulation.model import Regulation
from pbj_rules.result import Result
from pbj_rules.support.resources import DEFAULT_REGULATION, cases_in, rules_directory, samples_directory

__all__ = ["Scenarios"]

# Answers to what only a later law asks, so that a sample goes the way that it was written for.
NOTHING_BESIDES: Final[Mapping[str, tuple[Any, ...]]] = {
    "kebutuhan_strategis": (False,),
    "katalog_elektronik": ("tidak-tersedia",),
    "sebab_gagal": ("tidak-ada",),
    "tender_ulang": (False,),
    "prakualifikasi_ulang": (False,),
    "negosiasi_tercapai": (True,),
    "sanggah_banding": ("tidak-ada",),
    "metode_kualifikasi": ("pascakualifikasi",),
    "hasil_pembahasan_reviu": ("ppk-sependapat",),
    "penyedia_terdekat": ("kabupaten-kota",),
    "tanggal_pengumuman": (date(2026, 11, 2),),
    "pemilik_manfaat_sama": (False,),
    "sebab_prakualifikasi_gagal": ("yang-lulus-kurang",),
    "sanggah_kualifikasi": ("tidak-ada",),
    "penawaran_lulus": ("lainnya",),
    "penawaran_ulang": (False,),
    "jawaban_pa": ("menetapkan",),
    "pa_merangkap_ppk": (False,),
    "dokumen_pemilihan_salah": (True,),
}


@frozen
class Scenarios:
    """Cases with their accepted results, by name (``sop/name``)."""

    cases: Mapping[str, Case]
    accepted: Mapping[str, Result]
    visitors: Mapping[str, tuple[str, ...]] = field(init=False, repr=False)

    def __attrs_post_init__(self) -> None:
        # Few rows first: a scenario of one SOP tells as much as one of the whole process, sooner.
        names = sorted(self.accepted, key=lambda name: (len(self.accepted[name].jalur), name))
        visitors: dict[str, list[str]] = {}
        for name in names:
            for row in dict.fromkeys(self.accepted[name].jalur):
                visitors.setdefault(row, []).append(name)
        object.__setattr__(self, "visitors", {row: tuple(found) for row, found in visitors.items()})

    @classmethod
    def from_files(cls, files: Iterable[Path], regulation: Regulation) -> Scenarios:
        """Case files, with what the regulation gives for them."""
        engine = Engine(regulation, PlainEvaluator())
        cases = {f"{path.parent.name}/{path.stem}": engine.read(path) for path in files}
        return cls(cases, {name: _on_any_day(engine, case) for name, case in cases.items()})

    @classmethod
    def under(cls, law: str, engine: Engine) -> Scenarios:
        """The samples of a law and of those beneath it, all decided by that law."""
        regulation = engine.regulations[law]
        older = {DEFAULT_REGULATION, *(layer.id for layer in read_layers(rules_directory() / law).layers)}
        cases = {}
        for path in cases_in(samples_directory()):
            case = engine.read(path)
            if case.regulasi in older:
                answers = case.fakta if case.regulasi == law else {**NOTHING_BESIDES, **case.fakta}
                asked = {name: one for name, one in answers.items() if name in regulation.fakta}
                cases[f"{path.parent.name}/{path.stem}"] = evolve(case, regulasi=law, fakta=asked)
        alone = Engine(regulation, PlainEvaluator())
        return cls(cases, {name: _on_any_day(alone, case) for name, case in cases.items()})

    def notice(self, regulation: Regulation, row: str | None = None) -> bool:
        """Whether any result differs under these rules; where only a row differs, none but its visitors can tell."""
        return next(self.differing(regulation, row), None) is not None

    def differing(self, regulation: Regulation, row: str | None = None) -> Iterator[tuple[Result, Result | None]]:
        """The accepted results that these rules no longer give, with what they give instead (None: a refusal)."""
        engine = Engine(regulation, PlainEvaluator())
        for name in self.cases if row is None else self.visitors.get(row, ()):
            accepted = self.accepted[name]
            try:
                # Whatever the rules are called, what they do is what counts.
                found = _on_any_day(engine, evolve(self.cases[name], regulasi=regulation.id))
            except (PbjError, ValueError):  # a conclusion that cannot even be made is noticed too
                yield accepted, None
                continue
            if evolve(found, regulasi=accepted.regulasi, jejak=()) != evolve(accepted, jejak=()):
                yield accepted, found


def _on_any_day(engine: Engine, case: Case) -> Result:
    """The result without the warnings that the rules are not in force on the case's day: they change no outcome."""
    result = engine.evaluate(case)
    beside = set(out_of_force(engine.regulation, case.tanggal))
    return evolve(result, peringatan=tuple(warning for warning in result.peringatan if warning not in beside))
