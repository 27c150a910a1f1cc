"""Which facts a row's task asks for, and when it needs them."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TypeAlias

from attrs import frozen

from pbj_rules.engine.language.tree import Condition, Not, Or, Symbol, symbols_of
from pbj_rules.engine.regulation.decisions import Decision
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row

__all__ = ["TaskFact", "list_task_facts"]

_Need: TypeAlias = "tuple[list[Symbol], Condition | None]"  # some names, and the condition under which they are read


@frozen
class TaskFact:
    """A fact that a task asks for. ``needed_if`` reads only facts that stand before it; None means always."""

    symbol: Symbol
    needed_if: Condition | None


def list_task_facts(regulation: Regulation, row: Row) -> tuple[TaskFact, ...]:
    """Return a row's facts in the order in which to ask. A fact with two reasons to be needed stands twice."""
    needs: list[_Need] = []
    for decision in row.keputusan:
        needs += _list_condition_needs(decision)
        needs += _list_result_needs(decision)
    needs.append((list(regulation.list_gate_facts(row)), None))
    facts = []
    always_asked = set()
    for symbols, condition in needs:
        for symbol in regulation.list_asked(symbols):
            if symbol in always_asked:
                continue
            facts.append(TaskFact(symbol, condition))
            if condition is None:
                always_asked.add(symbol)
    return tuple(facts)


def _list_condition_needs(decision: Decision) -> Iterator[_Need]:
    """Yield what each branch is the first to test. In order, it is tested only if no earlier branch holds."""
    tested: set[Symbol] = set()
    earlier: list[Condition] = []
    for branch in decision.cabang:
        if branch.is_otherwise:
            continue
        untested = [symbol for symbol in symbols_of(branch.written) if symbol not in tested]
        tested.update(untested)
        if decision.is_ordered and earlier:
            yield untested, Not(Or(tuple(earlier)))
        else:
            yield untested, None
        earlier.append(branch.written)


def _list_result_needs(decision: Decision) -> Iterator[_Need]:
    for branch in decision.cabang:
        read: list[Symbol] = []
        for result in branch.hasil.values():
            read += symbols_of(result)
        yield read, branch.jika
