"""What an evaluator hands back: the rules that fired, in order, and where the token stopped."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from itertools import chain
from typing import Any, Protocol, TypeAlias

from attrs import field

from pbj_rules.engine.evaluation.memory import Memory
from pbj_rules.engine.evaluation.program import FINISHED, Program, Rule, RuleKind
from pbj_rules.engine.language.tree import Symbol
from pbj_rules.errors import EvaluationError
from pbj_rules.runtime.records import cached_property, frozen

__all__ = [
    "MAX_LEGS",
    "PARTS_KEPT",
    "PROGRAMS_KEPT",
    "Evaluator",
    "Firing",
    "Leg",
    "Trace",
    "looping",
    "overlap",
    "said",
    "waiting",
]

MAX_LEGS = 200_000  # above what MAX_ANSWERS answers can cause; only rules that loop by themselves reach it
PARTS_KEPT = 4_000  # firings, legs, and of each sort of what results say of them
PROGRAMS_KEPT = 256  # compiled, of each evaluator: those of some twenty regulations


Leg: TypeAlias = "tuple[Firing, ...]"


@frozen(eq=False)
class Firing:
    """One rule that fired.

    ``visit``: how often the token has been at the row (from 1). ``premises``: the values of the names that
    the conclusion rests on. ``results``: computed values. ``matches``: for a derived fact, the numbers
    (from 1) of the elements that matched. ``warnings``: about the expressions that its step used.
    """

    rule: Rule
    visit: int
    premises: Mapping[str, Any]
    results: Mapping[str, Any]
    matches: tuple[int, ...] = ()
    warnings: tuple[str, ...] = ()

    @cached_property
    def inferred(self) -> Mapping[Symbol, Any]:
        """What it concludes that a case could also answer: a derived fact, or a `hasil` that may lack a value."""
        if self.rule.fact is not None:
            return {self.rule.fact.symbol: self.results[self.rule.fact.id]}
        results = self.rule.branch.list_results() if self.rule.branch is not None else ()
        return {stand_in: self.results[name] for name, _, stand_in in results if stand_in is not None}

    @cached_property
    def said(self) -> tuple[Mapping[str, Any], Mapping[str, Any]]:
        """What it rests on and what it concludes, as the result has them; made once where cases share a firing."""
        premises = dict(self.premises)
        for lookup in self.rule.fact.lookups if self.rule.fact is not None else ():
            premises[lookup.collection] = self.matches
        return said(premises), said(_conclusion(self))


def said(values: Mapping[str, Any]) -> dict[str, Any]:
    """Values as the result holds them, which is as its JSON does: a day is its ISO text."""
    return {name: value.isoformat() if isinstance(value, date) else value for name, value in values.items()}


def _conclusion(firing: Firing) -> Mapping[str, Any]:
    rule = firing.rule
    concluded: dict[str, Any] = dict(firing.results)
    if rule.branch is not None and rule.decision is not None:
        concluded = {rule.decision.id: rule.branch.nilai, **concluded}
    if rule.document is not None:
        concluded["dokumen"] = rule.document.id
    if rule.call is not None:
        concluded["sop"] = rule.call.sop
    if rule.kind is not RuleKind.CALL and rule.target is not None and rule.target.kind == "di":
        concluded["baris"] = rule.target.name
    if rule.status is not None:
        concluded["status"] = rule.status
    if rule.kind is RuleKind.END:
        concluded["selesai"] = rule.stage.name.partition("/")[0]
    return concluded


@frozen
class Trace:
    """A whole walk. ``stage`` is where the token stopped, at visit ``visit`` of its row.

    ``legs``: what fired, leg by leg: what lies between two choices is one and the same for all cases that go there.
    ``awaited``: the facts that it waits for there. ``numbers``: by each stage and visit that read a fact which several
    decisions read, the number of the latest answers then. Of any other fact a row reads the answer of its own visit.
    ``reasons``: for each awaited fact that the rules calculate, why they cannot.
    """

    legs: tuple[Leg, ...]
    stage: str
    visit: int
    status: str
    awaited: tuple[Symbol, ...] = ()
    numbers: Mapping[tuple[str, int], Mapping[str, int]] = field(factory=dict)
    reasons: Mapping[str, str] = {}

    def get_number(self, stage: str, visit: int, name: str) -> int:
        """Return which answer to a fact, from 1, a stage read at a visit."""
        return self.numbers.get((stage, visit), {}).get(name, visit)

    @property
    def firings(self) -> Iterator[Firing]:
        """Every rule that fired, in order."""
        return chain.from_iterable(self.legs)


def waiting(program: Program, awaited: Symbol) -> Trace:
    """The walk of a case that cannot go on from its very first row."""
    return Trace((), f"di:{program.start.first.id}", 1, FINISHED, (awaited,))


class Evaluator(Protocol):
    """Walks a case through a program. Pure: the same program and memory give the same trace."""

    def prepare(self, program: Program) -> None:
        """Compiles the program, which ``run`` does by itself where it must. Raises PbjError if it cannot be."""

    def run(self, program: Program, memory: Memory) -> Trace: ...


def overlap(one: Rule, other: Rule) -> EvaluationError:
    """Two rules decide the same thing differently."""
    rules = f"aturan `{one.id}` dan `{other.id}`"
    return EvaluationError(f"{rules} berlaku bersamaan di baris {one.row.id}: perbaiki kondisinya ({one.row.file})")


def looping(stage: str) -> EvaluationError:
    """The rules go round without asking for another answer."""
    return EvaluationError(
        f"aturan berputar tanpa akhir di {stage}: beri putaran itu fakta yang dijawab setiap kunjungan"
    )
