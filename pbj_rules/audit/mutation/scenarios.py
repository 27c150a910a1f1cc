"""The shipped scenarios as a test of rules: whether any notices that rules are others, where, or why none can."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from itertools import zip_longest
from pathlib import Path
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.audit.mutation.mutants import Mutant
from pbj_rules.engine.analysis.enumerating import Enumeration
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.language.tree import Not
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.in_force import out_of_force
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.quotes import quote_problems
from pbj_rules.engine.result import Result
from pbj_rules.errors import PbjError

__all__ = ["Scenarios", "describe_difference", "explain_survivor", "find_survivors"]

_ROW: Final = re.compile(r"[a-z]+(?:-[a-z]+)*/[0-9]+[a-z]?")


@frozen
class Scenarios:
    """Cases with their accepted results, by name (``sop/name``)."""

    cases: Mapping[str, Case]
    accepted: Mapping[str, Result]

    @cached_property
    def visitors(self) -> dict[str, list[str]]:
        # Few rows first: a scenario of one SOP tells as much as one of the whole process, sooner.
        names = sorted(self.accepted, key=lambda name: (len(self.accepted[name].jalur), name))
        visitors: dict[str, list[str]] = {}
        for name in names:
            for row in dict.fromkeys(self.accepted[name].jalur):
                visitors.setdefault(row, []).append(name)
        return visitors

    @classmethod
    def from_cases(cls, cases: Mapping[str, Case], regulation: Regulation) -> Scenarios:
        """Cases by name, with what the regulation gives for them."""
        engine = Engine(regulation, PlainEvaluator())
        return cls(cases, {name: _on_any_day(engine, case) for name, case in cases.items()})

    def notice(self, regulation: Regulation, row: str | None = None) -> bool:
        """Whether any result differs under these rules; where only a row differs, none but its visitors can tell."""
        return next(self.compare(regulation, row), None) is not None

    def compare(self, regulation: Regulation, row: str | None = None) -> Iterator[tuple[str, Result | str]]:
        """Yield the name of each scenario that turns out otherwise, with its new result or error message."""
        engine = Engine(regulation, PlainEvaluator())
        for name in self.cases if row is None else self.visitors.get(row, ()):
            accepted = self.accepted[name]
            try:
                # Whatever the rules are called, what they do is what counts.
                found = _on_any_day(engine, evolve(self.cases[name], regulasi=regulation.id))
            except (PbjError, ValueError) as error:  # a conclusion that cannot even be made is noticed too
                yield name, str(error)
                continue
            if evolve(found, regulasi=accepted.regulasi, versi=accepted.versi, jejak=()) != evolve(accepted, jejak=()):
                yield name, found


def _on_any_day(engine: Engine, case: Case) -> Result:
    """The result without the warnings that the rules are not in force on the case's day: they change no outcome."""
    result = engine.evaluate(case)
    beside = set(out_of_force(engine.regulation, case.tanggal))
    return evolve(result, peringatan=tuple(warning for warning in result.peringatan if warning not in beside))


def find_survivors(scenarios: Scenarios, mutants: Iterable[Mutant], folder: Path) -> list[Mutant]:
    """Return the mutants that pass loading, the scenarios, and the check of quotations against the folder's text."""
    unseen = (one for one in mutants if one.loads and not scenarios.notice(one.regulation, one.baris))
    return [mutant for mutant in unseen if not quote_problems(mutant.regulation, folder)]


def explain_survivor(mutant: Mutant, enumeration: Enumeration) -> str:
    """Return why no scenario can notice a mutant; empty if one could."""
    if mutant.tak_tampak or mutant.kondisi is None:
        return mutant.tak_tampak
    right, altered = mutant.kondisi
    equivalent = all(enumeration.solve(apart) is None for apart in ((right, Not(altered)), (Not(right), altered)))
    return "setara: kondisi yang diubah berlaku untuk nilai yang persis sama" if equivalent else ""


def describe_difference(accepted: Result, found: Result | str) -> tuple[str, str]:
    """Return the row and the words of the difference that matters most. ``found`` may be an error message."""
    if isinstance(found, str):
        return next(iter(_ROW.findall(found)), ""), found
    return next(_list_differences(accepted, found), (accepted.jalur[-1], "hasilnya berbeda"))


def _list_differences(accepted: Result, found: Result) -> Iterator[tuple[str, str]]:
    for keys in (("id", "baris", "nilai", "lanjut"), ("hasil", "dasar", "anomali", "kutipan", "fakta", "parameter")):
        for one, other in zip(accepted.keputusan, found.keputusan, strict=False):
            yield from ((one.baris, f"keputusan {one.id}: {words}") for words in _compare_keys(one, other, keys))
    for row, expected, taken in zip_longest(accepted.jalur, accepted.jalur[1:], found.jalur[1:], fillvalue="akhir"):
        if expected != taken:
            yield row, f"lanjut ke {taken}, seharusnya {expected}"
    for paper in accepted.dokumen:
        if paper not in found.dokumen:
            made = any((other.id, other.baris) == (paper.id, paper.baris) for other in found.dokumen)
            yield paper.baris, f"dokumen {paper.id} {'berbeda dasarnya' if made else 'tidak dihasilkan'}"
    for paper in found.dokumen:
        if paper not in accepted.dokumen:
            yield paper.baris, f"dokumen {paper.id} dihasilkan, seharusnya tidak"
    yield from ((accepted.jalur[-1], words) for words in _compare_keys(accepted, found, ("status", "peringatan")))


def _compare_keys(accepted: object, found: object, keys: tuple[str, ...]) -> Iterator[str]:
    for key in keys:
        if getattr(accepted, key) != getattr(found, key):
            yield f"{key} {_format_value(getattr(found, key))}, seharusnya {_format_value(getattr(accepted, key))}"


def _format_value(value: Any) -> str:
    if isinstance(value, Mapping):
        return ", ".join(f"{name} = {item}" for name, item in value.items()) or "-"
    if isinstance(value, tuple):
        return ", ".join(map(str, value)) or "-"
    return f"{value!s:.80}"
