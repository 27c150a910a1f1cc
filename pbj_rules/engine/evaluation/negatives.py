"""Tells an amount or a count that fell below zero by accident from one that the rules expect there."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal
from typing import Any, Final

from pbj_rules.engine.language.tree import FLIPPED, Compare, Kind, Literal, Operator, Symbol, list_nodes

__all__ = ["UNSIGNED_KINDS", "is_negative", "list_expected_negatives"]

UNSIGNED_KINDS: Final = (Kind.COUNT, Kind.RUPIAH, Kind.DAYS)  # a case cannot state these below zero


def is_negative(value: Any) -> bool:
    """Return whether a value of any kind is a number below zero."""
    return isinstance(value, int | Decimal) and value < 0


def list_expected_negatives(trees: Iterable[Any]) -> set[str]:
    """Return the names that some expressions test for below zero, or raise to zero with `terbesar`."""
    from pbj_rules.engine.language.statements import Extreme  # most rules calculate nothing

    names = set()
    for tree in trees:
        for part in list_nodes(tree):
            match part:
                case Compare(Symbol(name), operator, Literal(limit)) if _splits_below_zero(operator, limit):
                    names.add(name)
                case Compare(Literal(limit), operator, Symbol(name)) if _splits_below_zero(FLIPPED[operator], limit):
                    names.add(name)
                case Extreme("terbesar", Symbol(name), Literal()) | Extreme("terbesar", Literal(), Symbol(name)):
                    names.add(name)
    return names


def _splits_below_zero(operator: Operator, limit: Any) -> bool:
    """`x < 0` and `x >= 0` tell a negative number from zero. `x <= 0` does not."""
    return is_negative(limit) or (limit == 0 and operator in (Operator.LT, Operator.GE))
