"""Rewrites a condition as alternatives, each a list of simple tests that must all hold.

An evaluator that has no `or` and no `not` of its own (durable-rules splits an `or` into several
firings) reads this form.
"""

from __future__ import annotations

from itertools import product
from math import prod
from typing import TypeAlias

from pbj_rules.engine.language.tree import (
    NEGATED,
    And,
    Compare,
    Condition,
    Contains,
    Exists,
    IsEmpty,
    Not,
    OneOf,
    Operator,
    Or,
    Present,
)

__all__ = [
    "Alternative",
    "Test",
    "alternatives",
    "count_alternatives",
    "list_tests",
    "requires",
]


# The condition of an `Exists` here is an `And` of comparisons.
Test: TypeAlias = "Compare | IsEmpty | Contains | Present | Exists | Not[IsEmpty | Contains | Present | Exists]"
Alternative: TypeAlias = "tuple[Test, ...]"


def alternatives(tree: Condition) -> tuple[Alternative, ...]:
    """The disjunctive normal form of a condition, alternatives in the order of the text."""
    return _form(tree, True)


def count_alternatives(tree: Condition, truth: bool = True) -> int:
    """How many alternatives the condition (or, if ``truth`` is False, its negation) has, without making them."""
    match tree:
        case Not(part):
            return count_alternatives(part, not truth)
        case And(parts) | Or(parts):
            counts = [count_alternatives(part, truth) for part in parts]
            return prod(counts) if isinstance(tree, And) is truth else sum(counts)
        case OneOf(values=values) | Contains(values=values):
            return len(values) if truth else 1
        case Exists(condition=condition):
            return count_alternatives(condition) if truth else 1
        case _:
            return 1


def requires(tree: Condition, test: Condition, truth: bool = True) -> bool:
    """Return whether every alternative of the condition has this test."""
    match tree:
        case Not(part):
            return requires(part, test, not truth)
        case And(parts) | Or(parts):
            return (any if isinstance(tree, And) is truth else all)(requires(part, test, truth) for part in parts)
        case _:
            return truth and tree == test


def list_tests(tree: Condition) -> list[Condition]:
    """Return the simple conditions that `dan`, `atau` and `tidak` join."""
    match tree:
        case Not(part):
            return list_tests(part)
        case And(parts) | Or(parts):
            return [test for part in parts for test in list_tests(part)]
        case _:
            return [tree]


def _form(tree: Condition, truth: bool) -> tuple[Alternative, ...]:
    match tree:
        case Not(part):
            return _form(part, not truth)
        case And(parts) | Or(parts):
            forms = [_form(part, truth) for part in parts]
            if isinstance(tree, And) is truth:
                return tuple(tuple(test for choice in combined for test in choice) for combined in product(*forms))
            return tuple(choice for form in forms for choice in form)
        case Compare():
            return ((tree if truth else Compare(tree.left, NEGATED[tree.operator], tree.right),),)
        case OneOf(name, values):
            if truth:
                return tuple((Compare(name, Operator.EQ, value),) for value in values)
            return (tuple(Compare(name, Operator.NE, value) for value in values),)
        case IsEmpty() | Present():
            return ((tree if truth else Not(tree),),)
        case Contains(name, values):
            if truth:
                return tuple((Contains(name, (value,)),) for value in values)
            return ((Not(tree),),)
        case Exists(element, collection, condition):
            # `there is an x with a or b` is `… with a` or `… with b`; its negation denies both.
            ways = [Exists(element, collection, And(tests)) for tests in _form(condition, True)]
            return tuple((way,) for way in ways) if truth else (tuple(Not(way) for way in ways),)
