"""Which facts a row's task asks for, and when it needs them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from attrs import frozen

from pbj_rules.engine.language.tree import And, Condition, Not, Or, Present, Source, Symbol, symbols_of
from pbj_rules.engine.regulation.decisions import Branch, Decision
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row

__all__ = ["TaskFact", "guard_branch", "list_task_facts"]


@frozen
class _Need:
    """Some names, and the condition under which they are read. The task does not wait for those it only offers."""

    symbols: Sequence[Symbol]
    condition: Condition | None
    is_offer: bool = False


@frozen
class TaskFact:
    """A fact that a task asks for. ``needed_if`` reads only facts that stand before it; None means always."""

    symbol: Symbol
    needed_if: Condition | None
    is_required: bool


def list_task_facts(regulation: Regulation, row: Row) -> tuple[TaskFact, ...]:
    """Return a row's facts in the order in which to ask. A fact with two reasons to be needed stands twice."""
    needs: list[_Need] = []
    for decision in row.keputusan:
        needs += _list_condition_needs(decision)
        needs += _list_occasional_needs(regulation, decision)
        needs += _list_result_needs(regulation, decision)
    needs.append(_Need(regulation.list_gate_facts(row), None))
    facts = []
    always_asked = set()
    for need in needs:
        for symbol in regulation.list_asked(need.symbols):
            if symbol in always_asked:
                continue
            is_required = symbol.wajib and not need.is_offer
            facts.append(TaskFact(symbol, need.condition, is_required))
            if need.condition is None and not need.is_offer:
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
    answers = [fact for fact in occasional if fact.source is Source.ANSWER]
    if len(occasional) > 1:  # any one of them may decide, so all are offered before one is required
        yield _Need(answers, _build_undecided(regulation, decision, answers), is_offer=True)
    for fact in occasional:
        yield _Need([fact], _build_undecided(regulation, decision, [fact]))


def _build_undecided(regulation: Regulation, decision: Decision, unknown: Sequence[Symbol]) -> Condition | None:
    """Return the condition that no branch holds without some facts; None if every branch reads one of them."""
    others = []
    for branch in decision.cabang:
        if set(unknown).isdisjoint(symbols_of(branch.jika)):
            others.append(guard_branch(regulation, decision, branch))
    return Not(Or(tuple(others))) if others else None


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
            yield _Need(untested, Not(Or(tuple(earlier))))
        else:
            yield _Need(untested, None)
        earlier.append(branch.written)


def _list_result_needs(regulation: Regulation, decision: Decision) -> Iterator[_Need]:
    for branch in decision.cabang:
        read: list[Symbol] = []
        for result in branch.hasil.values():
            read += symbols_of(result)
        yield _Need(read, guard_branch(regulation, decision, branch))
