"""When two amounts of a bill count as the same."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence
from decimal import Decimal
from typing import Final

from pbj_rules.values.money import Money

__all__ = ["THOUSAND", "count_parts", "is_near", "is_rounded", "measure_gap"]

THOUSAND: Final = 1_000  # a grand total is often rounded to thousands
_STEPS: Final = (10, 100, 1_000, 10_000, 100_000, 1_000_000)


def measure_gap(amount: Money, other: Money) -> Decimal:
    """Return how far two amounts are apart."""
    return abs(Decimal(amount - other))


def is_rounded(amount: Money, exact: Money) -> bool:
    """Return whether an amount is the exact one, rounded to tens or up to millions, by less than one per cent."""
    gap = measure_gap(amount, exact)
    if gap <= 1:
        return True
    coarsest_step = max((step for step in _STEPS if amount % step == 0), default=0)
    return gap < coarsest_step and 100 * gap < exact


def is_near(amount: Money, exact: Money, slack: int) -> bool:
    """Return whether an amount is the exact one, but for the rounding of its rows or of itself to at most thousands."""
    gap = measure_gap(amount, exact)
    return gap <= slack or (gap < THOUSAND and is_rounded(amount, exact))


def count_parts(amount: Money, running_sums: Sequence[Money], end: int) -> int:
    """Return how many of the rows just before the ``end``th add up to an amount; 0 if no such run does.

    ``running_sums``: the sum of the first 0, 1, 2 and so on rows.
    """
    slack = min(Decimal(THOUSAND), Decimal(amount) / 10_000) + 1  # applications round each level on its own
    start = bisect_left(running_sums, running_sums[end] - amount - slack, hi=end)
    run_sum = running_sums[end] - running_sums[start]
    return end - start if measure_gap(run_sum, amount) <= slack else 0
