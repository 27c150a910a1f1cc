"""Alters a condition in one place at a time: every operator, every threshold."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from decimal import Decimal
from typing import Final

from attrs import evolve, frozen

from pbj_rules.engine.language.saying import say
from pbj_rules.engine.language.tree import (
    NUMBER_KINDS,
    And,
    Compare,
    Condition,
    Contains,
    Exists,
    IsEmpty,
    Kind,
    Literal,
    Not,
    OneOf,
    Operator,
    Or,
    Present,
    Source,
    Symbol,
    Term,
    Type,
)

__all__ = ["OPERATOR", "THRESHOLD", "Alteration", "alterations"]

OPERATOR: Final = "operator"
THRESHOLD: Final = "ambang"
_ORDERED: Final = frozenset({*NUMBER_KINDS, Kind.DAY})


@frozen
class Alteration:
    """A condition that differs in one place; ``words`` say what stood there, and what stands."""

    kind: str
    words: str
    tree: Condition


def alterations(tree: Condition) -> Iterator[Alteration]:
    """Every condition that differs from this one in one place."""
    for kind, after in _here(tree):
        yield Alteration(kind, f"{say(tree)} → {say(after)}", after)
    match tree:
        case Not(part):
            yield from (evolve(one, tree=Not(one.tree)) for one in alterations(part))
        case Exists(element, collection, condition):
            yield from (evolve(one, tree=Exists(element, collection, one.tree)) for one in alterations(condition))
        case And(parts) | Or(parts):
            for number, part in enumerate(parts):
                for one in alterations(part):
                    yield evolve(one, tree=type(tree)((*parts[:number], one.tree, *parts[number + 1 :])))


def _here(tree: Condition) -> Iterator[tuple[str, Condition]]:
    match tree:
        case Compare(left, operator, right):
            for other in Operator if left.type.kind in _ORDERED else (Operator.EQ, Operator.NE):
                if other is not operator:
                    yield OPERATOR, Compare(left, other, right)
            yield from ((THRESHOLD, Compare(changed, operator, right)) for changed in _changed(left, right))
            yield from ((THRESHOLD, Compare(left, operator, changed)) for changed in _changed(right, left))
        case OneOf(name, values) | Contains(name, values):
            yield from ((THRESHOLD, type(tree)(name, changed)) for changed in _changed_words(name, values))
            yield OPERATOR, Not(tree)
        case IsEmpty() | Present() | Exists():
            yield OPERATOR, Not(tree)
        case Not(part):
            yield OPERATOR, part
        case And(parts) | Or(parts):
            yield OPERATOR, Or(parts) if isinstance(tree, And) else And(parts)
            yield from ((OPERATOR, part) for part in parts)


def _changed(term: Term, beside: Term) -> Iterator[Term]:
    """A written value one off, or another word in its place; a truth only changes its operator. A name, compared
    with a name, one of which is a parameter, is as good as a value: there the parameter itself is altered."""
    if not isinstance(term, Literal):
        return
    value = term.value
    if isinstance(value, bool):
        return
    if isinstance(value, date):
        yield from (Literal(value + timedelta(days=step), term.type) for step in (-1, 1))
    elif isinstance(value, int | Decimal):
        yield from (Literal(value + step, term.type) for step in (-1, 1) if value + step >= 0 or value < 0)
    elif isinstance(beside, Symbol) and beside.source is not Source.ELEMENT:
        yield from (Literal(word, term.type) for word in beside.type.values if word != value)


def _changed_words(name: Symbol, values: tuple[Literal, ...]) -> Iterator[tuple[Literal, ...]]:
    if len(values) > 1:
        for left_out in values:
            yield tuple(value for value in values if value is not left_out)
    given = {value.value for value in values}
    word = Type(Kind.CHOICE, name.type.values)
    yield from ((*values, Literal(added, word)) for added in name.type.values if added not in given)
