"""The type of a sum or a product, from the types of its parts.

The parser asks here once for each part that it builds, so every part of a tree knows its kind and its unit. Whether
units that meet fit together is for `doubts` to say.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final

from pbj_rules.engine.language.statements import Divisor, Expression, Subtrahend
from pbj_rules.engine.language.tree import (
    BARE,
    CALENDAR_DAYS,
    NUMBER_KINDS,
    PLAIN_DAYS,
    RATIO,
    WORKING_DAYS,
    Kind,
    Literal,
    Type,
)

__all__ = [
    "DAY_UNITS",
    "HUNDRED",
    "NUMBERS",
    "ONE_PERCENT",
    "count_rupiah",
    "infer_fact_type",
    "infer_part_type",
    "infer_product_type",
    "infer_sum_type",
    "is_days",
    "is_number",
    "is_whole",
]

NUMBERS: Final = frozenset({*NUMBER_KINDS, Kind.AMOUNT})
DAY_UNITS: Final = (WORKING_DAYS, CALENDAR_DAYS, PLAIN_DAYS)  # where they meet, the first of these counts
HUNDRED: Final = 100  # multiplying by it turns a percentage or a ratio into a plain number
ONE_PERCENT: Final = Literal(Decimal("0.01"), Type(Kind.SHARE))  # dividing by it does so too
_RATIO: Final = Type(Kind.NUMBER, unit=RATIO)


def is_whole(of: Type) -> bool:
    """Return whether a number of this type never has a fraction."""
    return of.kind in (Kind.COUNT, Kind.DAYS)


def is_days(of: Type) -> bool:
    """Return whether a type is a number of days, of whatever sort."""
    return of.kind is Kind.DAYS or of.unit in DAY_UNITS


def is_number(part: Expression, number: int | Decimal) -> bool:
    """Return whether a part is this bare number, also after `dikurangi` or `dibagi`."""
    if isinstance(part, Subtrahend | Divisor):
        part = part.part
    return isinstance(part, Literal) and part.type.unit == BARE and part.value == number


def count_rupiah(factors: Sequence[Expression]) -> int:
    """Return how many amounts a product multiplies, less those that it divides by."""
    power = 0
    for factor in factors:
        if factor.type.kind is Kind.RUPIAH:
            power += -1 if isinstance(factor, Divisor) else 1
    return power


def infer_sum_type(parts: Sequence[Expression]) -> Type:
    """Return the type of numbers that are added, subtracted or chosen between."""
    types = [part.type for part in parts]
    if any(of.kind is Kind.RUPIAH for of in types):
        return Type(Kind.RUPIAH)
    named = [of for of in types if of.unit != BARE]
    if not named:
        return Type(_choose_kind(types), unit=BARE)
    has_one = any(is_number(part, 1) for part in parts)
    if all(of.kind is Kind.SHARE for of in named) and not has_one:
        return Type(Kind.SHARE)
    if all(of.kind is Kind.SHARE or of.unit == RATIO for of in named):  # also `1 + p`
        return _RATIO
    return Type(_choose_kind(types), unit=_choose_unit(named))


def infer_product_type(factors: Sequence[Expression]) -> Type:
    """Return the type of numbers that are multiplied and divided. Only days keep their unit."""
    if count_rupiah(factors) > 0:
        return Type(Kind.RUPIAH)
    above = [factor.type for factor in factors if not isinstance(factor, Divisor)]
    below = [factor.type for factor in factors if isinstance(factor, Divisor)]
    kind = Kind.NUMBER if below else _choose_kind(above)
    named = [of for of in above + below if of.unit != BARE]
    if not named:
        return Type(kind, unit=BARE)
    days = [of for of in above if is_days(of)]
    if days and not any(map(is_days, below)):
        return Type(kind, unit=_choose_unit(days))
    if any(is_number(factor, HUNDRED) and not isinstance(factor, Divisor) for factor in factors):
        return Type(kind)
    if all(of.kind is Kind.SHARE for of in named) and all(of.unit == BARE for of in below):
        return Type(Kind.SHARE)
    # `hari kali 0,1%` may mean a percentage, and `orang kali 80%` a number of people.
    if below or any(of.kind is Kind.SHARE or of.unit == RATIO for of in above):
        return _RATIO
    return Type(kind)


def infer_part_type(whole: Type) -> Type:
    """Return the type of ``80% dari whole``."""
    if whole.kind in (Kind.RUPIAH, Kind.SHARE):
        return Type(whole.kind)
    return Type(Kind.NUMBER, unit=whole.unit)


def infer_fact_type(declared: Type, calculated: Type) -> Type:
    """Return the type of a calculated fact that states no unit, or only `hari`."""
    if calculated.unit in DAY_UNITS:
        return Type(declared.kind, unit=calculated.unit)
    if declared.unit == PLAIN_DAYS and calculated.unit not in ("", BARE, RATIO):  # an unknown period stays unknown
        return Type(declared.kind, unit=calculated.unit)
    if declared.unit or calculated.unit == BARE:
        return declared
    if calculated.unit == RATIO and is_whole(declared):  # it was rounded, so it counts something
        return declared
    return Type(declared.kind, unit=calculated.unit)


def _choose_kind(types: Sequence[Type]) -> Kind:
    if not all(map(is_whole, types)):
        return Kind.NUMBER
    if any(of.kind is Kind.DAYS for of in types):
        return Kind.DAYS
    return Kind.COUNT


def _choose_unit(types: Sequence[Type]) -> str:
    """Return the unit that some types have in common. A number without one takes that of the others."""
    units = {of.unit for of in types} - {"", RATIO}
    for unit in DAY_UNITS:
        if unit in units:
            return unit
    return units.pop() if len(units) == 1 else ""
