"""Writes a rule's condition back as text, and derives its opposite."""

from __future__ import annotations

from decimal import Decimal

from pbj_rules.engine.language.tree import (
    NEGATED,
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
    Symbol,
    Term,
)
from pbj_rules.values.numbers import format_number

__all__ = ["negate", "push_negations", "write_condition"]


def negate(tree: Condition) -> Condition:
    """Return the condition that holds exactly when this one does not, with as few `tidak` as possible."""
    match tree:
        case Not(part):
            return part
        case And(parts):
            return Or(tuple(map(negate, parts)))
        case Or(parts):
            return And(tuple(map(negate, parts)))
        case Compare(left, Operator.EQ, Literal(bool(value), of)):
            return Compare(left, Operator.EQ, Literal(not value, of))
        case Compare(left, operator, right):
            return Compare(left, NEGATED[operator], right)
        case OneOf(name, values):
            named = {one.value for one in values}
            rest = tuple(Literal(one, values[0].type) for one in name.type.values if one not in named)
            if rest:
                return OneOf(name, rest) if rest[1:] else Compare(name, Operator.EQ, rest[0])
    return Not(tree)


def push_negations(tree: Condition) -> Condition:
    """Return the same condition with each `tidak` worked into its comparisons."""
    match tree:
        case Not(part):
            return negate(push_negations(part))
        case And(parts) | Or(parts):
            return type(tree)(tuple(map(push_negations, parts)))
    return tree


def write_condition(tree: Condition | Term) -> str:
    """Return text that `parse_condition` reads as the same condition."""
    match tree:
        case Symbol(name):
            return name
        case Literal():
            return _write_literal(tree)
        case Compare(left, operator, right):
            return f"{write_condition(left)} {operator.value} {write_condition(right)}"
        case OneOf(symbol, values) | Contains(symbol, values):
            verb = "memuat " if isinstance(tree, Contains) else ""
            return f"{symbol.name} {verb}salah satu dari [{', '.join(map(write_condition, values))}]"
        case IsEmpty(symbol):
            return f"{symbol.name} kosong"
        case Present(symbol):
            return f"ada {symbol.name}"
        case Exists(element, collection, condition):
            return f"ada {element} dalam {collection} dengan ({write_condition(condition)})"
        case Not(part):
            return f"tidak ({write_condition(part)})"
        case And(parts) | Or(parts):
            texts = (
                f"({write_condition(one)})" if isinstance(one, And | Or) else write_condition(one) for one in parts
            )
            return (" dan " if isinstance(tree, And) else " atau ").join(texts)


def _write_literal(literal: Literal) -> str:
    value = literal.value
    if isinstance(value, bool):
        return "ya" if value else "tidak"
    text = format_number(value) if isinstance(value, Decimal) else str(value)
    return f"{text}%" if literal.type.kind is Kind.SHARE else text
