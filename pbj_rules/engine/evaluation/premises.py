"""Which names a conclusion rests on: those of the way in which its condition held, and their inputs."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping

from pbj_rules.engine.language.normal import count_alternatives
from pbj_rules.engine.language.python import Values, compile_condition
from pbj_rules.engine.language.tree import And, Condition, Not, Or, symbols_of

__all__ = ["add_inputs", "compile_reasons", "has_one_way"]


def add_inputs(names: Iterable[str], inputs: Mapping[str, set[str]]) -> set[str]:
    """Return the names with all that each is derived from."""
    return {each for name in names for each in (name, *inputs.get(name, ()))}


def has_one_way(tree: Condition, truth: bool, fixed: set[str]) -> bool:
    """Return whether a tree is ``truth`` for the same reasons, whatever the values are."""
    if isinstance(tree, Not):
        return has_one_way(tree.part, not truth, fixed)
    if not isinstance(tree, And | Or) or all(one.name in fixed for one in symbols_of(tree)):
        return True
    return count_alternatives(tree, truth) == 1


def compile_reasons(tree: Condition, truth: bool, fixed: set[str]) -> Callable[[Values], tuple[str, ...]]:
    """Return a function that lists the names, beyond ``fixed``, of the first way in which a tree is ``truth``."""
    if isinstance(tree, Not):
        return compile_reasons(tree.part, not truth, fixed)
    if has_one_way(tree, truth, fixed) or not isinstance(tree, And | Or):
        names = tuple(one.name for one in symbols_of(tree) if one.name not in fixed)
        return lambda _: names
    parts = [(compile_condition(part), compile_reasons(part, truth, fixed)) for part in tree.parts]
    if isinstance(tree, And) is truth:
        return lambda values: tuple(name for _, reasons in parts for name in reasons(values))

    def list_first(values: Values) -> tuple[str, ...]:
        for holds, reasons in parts[:-1]:
            if holds(values, {}) is truth:
                return reasons(values)
        return parts[-1][1](values)

    return list_first
