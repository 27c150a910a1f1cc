"""The shipped scenarios as a test of rules: whether any of them notices that rules are others."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cached_property

from attrs import evolve, frozen

from pbj_rules.case.model import Case
from pbj_rules.engine import Engine
from pbj_rules.errors import PbjError
from pbj_rules.evaluation.plain import PlainEvaluator
from pbj_rules.regulation.in_force import out_of_force
from pbj_rules.regulation.model import Regulation
from pbj_rules.result import Result

__all__ = ["Scenarios"]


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
