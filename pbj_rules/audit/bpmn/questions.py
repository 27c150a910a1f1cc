"""Which facts a row's task asks for, and when it needs them."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TypeAlias

from attrs import frozen

from pbj_rules.engine.language.tree import And, Condition, Not, Or, Present, Source, Symbol, symbols_of
from pbj_rules.engine.regulation.decisions import Branch, Decision
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row

__all__ = ["TaskFact", "guard_branch", "list_task_facts"]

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
        needs += _list_occasional_needs(regulation, decision)
        needs += _list_result_needs(regulation, decision)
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


def guard_branch(regulation: Regulation, decision: Decision, branch: Branch) -> Condition:
    """Return a branch's condition, after a test that the facts under `tanya_bila_perlu` that it reads are known."""
    occasional = _list_occasional(decision)
    read = [symbol for symbol in symbols_of(branch.jika) if symbol in occasional]
    guards = [Present(symbol) for symbol in regulation.list_asked(read) if symbol.wajib]
    return And((*guards, branch.jika)) if guards else branch.jika


def _list_occasional(decision: Decision) -> list[Symbol]:
    """Return the tested facts under `tanya_bila_perlu`. Branches in order need each fact in its turn anyway."""
    if decision.is_ordered:
        return []
    tested = {symbol for branch in decision.cabang for symbol in symbols_of(branch.jika)}
    return [fact for fact in decision.fakta if fact in tested and fact.name in decision.tanya_bila_perlu]


def _list_occasional_needs(regulation: Regulation, decision: Decision) -> Iterator[_Need]:
    """Yield each fact under `tanya_bila_perlu`. It is needed unless a branch holds without it."""
    occasional = _list_occasional(decision)
    occasional.sort(key=lambda fact: fact.source is not Source.ANSWER)  # an answer can only be read once it is asked
    for position, fact in enumerate(occasional):
        later_answers = [symbol for symbol in occasional[position:] if symbol.source is Source.ANSWER]
        unknown = {fact, *later_answers}
        others = []
        for branch in decision.cabang:
            if unknown.isdisjoint(symbols_of(branch.jika)):
                others.append(guard_branch(regulation, decision, branch))
        yield [fact], Not(Or(tuple(others))) if others else None


def _list_condition_needs(decision: Decision) -> Iterator[_Need]:
    """Yield what each branch is the first to test. In order, it is tested only if no earlier branch holds."""
    tested = set(_list_occasional(decision))  # these are asked last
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


def _list_result_needs(regulation: Regulation, decision: Decision) -> Iterator[_Need]:
    for branch in decision.cabang:
        read: list[Symbol] = []
        for result in branch.hasil.values():
            read += symbols_of(result)
        yield read, guard_branch(regulation, decision, branch)
