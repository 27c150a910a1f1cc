"""Finds the day from which a plan must start to meet the first date that its case states."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Final

from attrs import frozen

from pbj_rules.engine.regulation.calendar import Calendar

__all__ = ["Anchor", "find_start"]

_MAX_STEPS: Final = 10  # more than a week, over which calendar days and working days can disagree


@frozen
class Anchor:
    """The first stated date of a plan.

    Attributes:
        late: By how many working days the plan would have proposed a later date; negative for an earlier one.
        fits: Whether the date can stand without moving the rows before it.
    """

    late: int
    fits: bool


def find_start(calendar: Calendar, day: date, measure: Callable[[date], int]) -> date:
    """Return the latest start that is not late. ``measure`` gives the `Anchor.late` of a start."""
    late = measure(day)
    while late:
        moved = calendar.after(day, -late, working=True)
        if abs(rest := measure(moved)) >= abs(late):
            break
        day, late = moved, rest
    step = -1 if late > 0 else 1
    for _ in range(_MAX_STEPS):
        moved = calendar.after(day, step, working=True)
        if (measure(moved) > 0) != (late > 0):
            return min(day, moved)
        day = moved
    return calendar.after(day, -step * _MAX_STEPS, working=True)  # another stated date holds the row in place
