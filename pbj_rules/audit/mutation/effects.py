"""Whether scenarios show each condition's independent effect (MC/DC).

A simple condition inside a branch shows its effect in a case where it holds, and in one where it does not, each
such that the whole would turn out otherwise if only this simple condition did.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from typing import Any, Final

from attrs import frozen

from pbj_rules.audit.mutation.scenarios import Scenarios
from pbj_rules.engine.analysis.domains import names_of
from pbj_rules.engine.analysis.enumerating import Enumeration
from pbj_rules.engine.evaluation.memory import Memory, memory_of
from pbj_rules.engine.language.python import compile_condition
from pbj_rules.engine.language.tree import And, Condition, Kind, Not, Or
from pbj_rules.engine.regulation.decisions import Branch
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.result import Jejak

__all__ = ["Effect", "effects", "unshown"]

_TRUE: Final = And(())
_FALSE: Final = Not(_TRUE)


@frozen
class Effect:
    """A simple condition of a branch that must be seen to hold, or not to, and to decide the branch by itself."""

    row: Row
    number: int
    branch: Branch
    syarat: Condition
    benar: bool
    question: tuple[Condition, ...]


def effects(regulation: Regulation) -> list[Effect]:
    """Every effect that can be shown at all: some values give it."""
    possible = Enumeration(regulation)
    return [effect for effect in _all_effects(regulation) if possible.solve(effect.question) is not None]


def unshown(regulation: Regulation, wanted: Iterable[Effect], scenarios: Scenarios) -> list[Effect]:
    """The effects that no scenario shows."""
    seen: dict[tuple[str, str], list[Mapping[str, Any]]] = {}
    names = {decision.id: decision for row in regulation.rows() for decision in row.keputusan}
    for name, result in scenarios.accepted.items():
        memory = memory_of(scenarios.cases[name], regulation)
        for step in result.jejak:
            for decided in step.kesimpulan:
                if step.jenis in ("keputusan", "lewati") and decided in names:
                    trees = [branch.jika for branch in names[decided].cabang]
                    seen.setdefault((step.baris, decided), []).append(_values(trees, memory, step))
    return [
        effect
        for effect in wanted
        if not any(
            all(compile_condition(tree)(values, {}) for tree in effect.question)
            for values in seen.get((effect.row.id, effect.row.keputusan[effect.number].id), ())
        )
    ]


def _all_effects(regulation: Regulation) -> Iterator[Effect]:
    for row in regulation.rows():
        for number, decision in enumerate(row.keputusan):
            for branch in decision.cabang:
                for simple, if_true, if_false in _fixed(branch.jika):
                    decides = Or((And((if_true, Not(if_false))), And((Not(if_true), if_false))))
                    yield Effect(row, number, branch, simple, True, (simple, decides))
                    yield Effect(row, number, branch, simple, False, (Not(simple), decides))


def _fixed(tree: Condition) -> Iterator[tuple[Condition, Condition, Condition]]:
    """Each simple condition, with the whole as it is if that one holds, and if it does not."""
    match tree:
        case Not(part):
            yield from ((simple, Not(one), Not(other)) for simple, one, other in _fixed(part))
        case And(parts) | Or(parts):
            make = And if isinstance(tree, And) else Or
            for number, part in enumerate(parts):
                before, after = parts[:number], parts[number + 1 :]
                for simple, one, other in _fixed(part):
                    yield simple, make((*before, one, *after)), make((*before, other, *after))
        case _:
            yield tree, _TRUE, _FALSE


def _values(trees: Iterable[Condition], memory: Memory, step: Jejak) -> dict[str, Any]:
    """What the names of a decision were at a visit; the firing record has the answers that it read or derived."""
    found = {}
    for name in names_of(trees):
        read = step.premis.get(name.name, memory.value(name, step.kunjungan))
        found[name.name] = date.fromisoformat(read) if isinstance(read, str) and name.type.kind is Kind.DAY else read
    return {name: value for name, value in found.items() if value is not None}
