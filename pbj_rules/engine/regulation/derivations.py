"""What derived facts rest on, directly and through each other."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from graphlib import CycleError, TopologicalSorter

from pbj_rules.engine.language.tree import And, Compare, Condition, Literal, Not, Operator, Or, Symbol
from pbj_rules.engine.regulation.vocabulary import Fact

__all__ = ["find_cycle", "list_counted_from_day", "list_definitions", "list_derived", "reads_day", "with_inputs"]


def with_inputs(symbols: Iterable[Symbol], facts: Mapping[str, Fact]) -> tuple[Symbol, ...]:
    """Return the names and all that they are derived from, each after its inputs, whatever the order of declaration."""
    ordered: dict[Symbol, None] = {}
    opened: set[Symbol] = set()
    stack = [*reversed([*symbols])]  # no recursion: a chain may be of any length
    while stack:
        symbol = stack[-1]
        if symbol in opened or symbol.name not in facts:
            ordered[stack.pop()] = None
        else:
            opened.add(symbol)
            stack += (one for one in reversed(facts[symbol.name].needed_to_derive) if one not in opened)
    return tuple(ordered)


def list_derived(symbols: Iterable[Symbol], facts: Mapping[str, Fact]) -> list[Fact]:
    """Return the derived facts among the names and their inputs, each after those that it reads."""
    named = (facts.get(symbol.name) for symbol in with_inputs(symbols, facts))
    return [fact for fact in named if fact is not None and fact.is_derived]


def reads_day(symbols: Iterable[Symbol], facts: Mapping[str, Fact]) -> bool:
    """Return whether `tanggal` is among the names or their inputs."""
    return any(symbol.name == "tanggal" for symbol in with_inputs(symbols, facts))


def list_counted_from_day(symbols: Iterable[Symbol], facts: Mapping[str, Fact]) -> list[Fact]:
    """Return the calculated facts among the names and their inputs that rest on `tanggal`."""
    calculated = [fact for fact in list_derived(symbols, facts) if fact.calculation is not None]
    return [fact for fact in calculated if reads_day(fact.needed_to_derive, facts)]


def list_definitions(symbols: Iterable[Symbol], facts: Mapping[str, Fact]) -> tuple[Condition, ...]:
    """Return "it is true exactly when its condition holds" for each such fact.

    One that reads a list or is calculated may have any value.
    """
    definitions: list[Condition] = []
    for fact in list_derived(symbols, facts):
        if fact.condition is not None and not fact.lookups:
            is_true: Condition = Compare(fact.symbol, Operator.EQ, Literal(True, fact.symbol.type))
            definitions.append(Or((And((is_true, fact.condition)), And((Not(is_true), Not(fact.condition))))))
    return tuple(definitions)


def find_cycle(facts: Mapping[str, Fact]) -> list[str]:
    """Return facts that are each derived from the next, the last being the first again; empty if there are none."""
    try:
        TopologicalSorter({name: [one.name for one in fact.needed_to_derive] for name, fact in facts.items()}).prepare()
    except CycleError as error:
        return [*reversed(error.args[1])]
    return []
