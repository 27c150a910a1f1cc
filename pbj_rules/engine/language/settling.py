"""What a branch's condition comes to while some of its names have no value yet."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.engine.language.python import Values, compile_condition
from pbj_rules.engine.language.tree import And, Condition, Kind, Not, Or, Present, Symbol, symbols_of

__all__ = ["list_open", "settle"]


def settle(tree: Condition, values: Values) -> bool | None:
    """Return whether a condition holds; None if that depends on a value that is missing."""
    if isinstance(tree, Not):
        truth = settle(tree.part, values)
        return None if truth is None else not truth
    if isinstance(tree, And | Or):
        truths = [settle(part, values) for part in tree.parts]
        decisive = isinstance(tree, Or)
        if decisive in truths:
            return decisive
        return None if None in truths else not decisive
    return None if _list_missing(tree, values) else compile_condition(tree)(values, {})


def list_open(tree: Condition, values: Values) -> Iterator[Symbol]:
    """Yield the names without a value that can still change what a condition comes to."""
    if settle(tree, values) is not None:
        return
    if isinstance(tree, Not):
        yield from list_open(tree.part, values)
    elif isinstance(tree, And | Or):
        for part in tree.parts:
            yield from list_open(part, values)
    else:
        yield from _list_missing(tree, values)


def _list_missing(test: Condition, values: Values) -> list[Symbol]:
    """An optional choice that was not given equals no word, and so is not missing."""
    if isinstance(test, Present):
        return []
    needed = [symbol for symbol in symbols_of(test) if symbol.wajib or symbol.type.kind is not Kind.CHOICE]
    return [symbol for symbol in needed if symbol.name not in values]
