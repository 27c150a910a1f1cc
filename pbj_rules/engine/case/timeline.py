"""What follows from all the dates of a case together. Papers and checks read it as `Case.timeline`."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import NamedTuple


class Closing(NamedTuple):
    """When a stage closes, after every change.

    Attributes:
        day: None if the stage was changed or extended, and nobody knows to which day.
        place: Where the case states it; for a proposal, where it can be stated.
        is_stretched: The proposal is later than usual, to fit a stated date.
    """

    day: date | None
    hour: str = ""
    place: str = ""
    in_office_hours: bool = False
    is_proposed: bool = False
    is_stretched: bool = False


class Conflict(NamedTuple):
    """A check that a proposal must fail, because the stated dates leave no day for it.

    Attributes:
        compared: The places that the check compares.
        statements: Those stated dates in words, by their places.
    """

    check: str
    compared: tuple[str, ...]
    statements: Mapping[str, str]


class LastDay(NamedTuple):
    """A deadline that runs from a typed or issued day, or from the case's first.

    Attributes:
        position: Of the row that it limits, on the case's path.
        since: The place of the day that it runs from; empty if that is itself counted.
    """

    tenggat: str
    position: int
    day: date
    since: str


class Timeline(NamedTuple):
    """``closings``: by stage. ``revised``: the stages for which the master schedule no longer holds.

    ``unasked``: the proposed dates of triggered papers, by id and number. Writing them in would ask for those papers.
    ``counted``: the places, with their papers' positions, of the dates that are counted from a firm day.
    """

    closings: Mapping[str, Closing]
    revised: tuple[str, ...] = ()
    conflicts: tuple[Conflict, ...] = ()
    unasked: Mapping[tuple[str, int], date] = {}
    last_days: tuple[LastDay, ...] = ()
    counted: tuple[str, ...] = ()
