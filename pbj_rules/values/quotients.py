"""Quotients that are shown with ten places, and stay exact for the calculations that read them."""

from __future__ import annotations

from decimal import Decimal
from fractions import Fraction
from typing import Any

from pbj_rules.values.numbers import round_decimal

__all__ = ["get_exact", "round_for_show"]


class _Quotient(Decimal):
    """So that a third of Rp120.000.000, rounded down, is not Rp39.999.999."""

    exact: Fraction

    def __reduce__(self) -> tuple[Any, ...]:
        return round_for_show, (self.exact,)


def round_for_show(number: int | Decimal | Fraction) -> int | Decimal:
    """Return a number with at most ten places. If that changes it, `get_exact` gives it back."""
    rounded = round_decimal(number)
    if rounded == number or isinstance(rounded, int):
        return rounded
    quotient = _Quotient(rounded)
    quotient.exact = Fraction(number)
    return quotient


def get_exact(number: Any) -> Any:
    """Return a number as it was before `round_for_show`."""
    return number.exact if isinstance(number, _Quotient) else number
