"""Chooses the days of one row: as its papers record them, else as stated, else by its time within its bounds.

A row's *own days* are those that its column Waktu gives it. *Held* days were chosen when the dates of all papers were
fitted together, and go before everything else. A row *opens* its time if that runs from its paper, as an
announcement's does; any other row ends with its paper.
"""

from __future__ import annotations

from datetime import date
from typing import NamedTuple

from attrs import evolve

from pbj_rules.documents.schedule.planning.counting import DayCounter
from pbj_rules.documents.schedule.planning.model import ONE_DAY, UNSTATED, Days, Span
from pbj_rules.documents.schedule.planning.periods import Bounds
from pbj_rules.documents.schedule.planning.statements import Statement
from pbj_rules.documents.schedule.planning.timing import Time
from pbj_rules.documents.schedule.stages import Tenggat, UjungLain
from pbj_rules.engine.regulation.calendar import Calendar

__all__ = ["Placement", "Slot", "place_row", "propose_days"]


class Slot(NamedTuple):
    """Where a row lies if nothing is stated: after ``since``, for its ``time``, within its ``bounds``."""

    counter: DayCounter
    since: date | None
    time: Time
    bounds: Bounds

    @property
    def calendar(self) -> Calendar:
        return self.counter.terms.calendar

    def count_days(self, first: date | None = None) -> Days:
        """Return the days of the row's own time, from a given first day or else from its usual one."""
        since = self.since if first is None else first - ONE_DAY
        return self.counter.count_days(since, self.time)


class Placement(NamedTuple):
    """The ``days`` of a row. ``other_ends``: by another count. ``missed``: a minimum that its stated end breaks."""

    days: Days
    other_ends: tuple[UjungLain, ...] = ()
    missed: Tenggat | None = None


def propose_days(slot: Slot) -> Days:
    """Return the days of a row about which nothing is stated."""
    return _keep_bounds(slot.count_days(), slot)


def place_row(slot: Slot, statement: Statement) -> Placement:
    """Return a row's held days, else those that the case records, else its own days within its legal bounds."""
    if statement.held is not None:
        placement = Placement(_follow_held(slot, statement, statement.held))
    elif statement.is_recorded:
        placement = Placement(_follow_statement(slot, statement))
    else:
        own_days = slot.count_days(statement.work_start)
        placement = Placement(_keep_bounds(own_days, slot), _list_other_ends(slot, own_days.last))
    return _apply_minimum(placement, slot.bounds.minimum, statement)


def _keep_bounds(days: Days, slot: Slot) -> Days:
    """Lengthen a row to its legal minimum, then shorten it to its legal deadline, which wins."""
    if days.first is None or days.last is None:
        return days
    wanted_end = max([days.last, *slot.bounds.earliest_ends])
    if slot.bounds.ends_on_working_day:
        wanted_end = slot.calendar.open_from(wanted_end)
    end = min([wanted_end, *slot.bounds.latest_ends])
    while end < wanted_end and slot.calendar.closed(end):  # an office does not wait for a day on which it is closed
        end -= ONE_DAY
    return Days(min(days.first, end), end)


def _list_other_ends(slot: Slot, end: date | None) -> tuple[UjungLain, ...]:
    """Return the row's end by the other reading of an ambiguous time; empty if there is none or it equals ``end``.

    For example, `3 hari` is counted in working days, but may also mean calendar days.
    """
    word = slot.time.word
    if word is None or word.lain is None:
        return ()
    other_time = evolve(slot.time, word=evolve(word, hitungan=word.lain))
    other_end = slot.counter.count_days(slot.since, other_time).last
    if other_end is None or other_end == end:
        return ()
    reason = f"dihitung dalam {word.lain.replace('-', ' ')}"
    return (UjungLain(selesai=other_end, sebab=reason, anomali=word.citation.anomali),)


def _follow_statement(slot: Slot, statement: Statement) -> Days:
    """Return the days of a row that has dated papers or stated days."""
    if statement.papers and slot.time.opens:
        return _follow_opening_paper(slot, min(statement.papers), statement.span)
    own_days = slot.count_days(statement.span.first or statement.work_start)
    if statement.papers:
        return _follow_papers(own_days, statement, slot.calendar)
    return _follow_span(own_days, statement.span)


def _follow_opening_paper(slot: Slot, opening: date, span: Span) -> Days:
    """Return the days of a row whose time runs from its paper, as an announcement's does. A stated end stands."""
    days = slot.count_days(opening)
    if span.last is not None and span.last >= opening:
        return Days(days.first, span.last)
    return days


def _follow_papers(own_days: Days, statement: Statement, calendar: Calendar) -> Days:
    """Return the days of a row that ends with its last paper, and begins with its first one at the latest."""
    end = max(statement.papers)
    stated_end = statement.span.last
    # A paper bears the last working day of a stage that ends on a day off.
    if stated_end is not None and end < stated_end < calendar.open_from(end + ONE_DAY):
        end = stated_end
    start = statement.span.first or own_days.first or end
    return Days(min(start, *statement.papers), end)


def _follow_span(own_days: Days, span: Span) -> Days:
    """Return a stated span. A side that it leaves open comes from the row's own days, and never crosses the other."""
    if span == UNSTATED:
        return own_days
    takes_one_day = own_days.first == own_days.last
    if takes_one_day:  # it stays one day long, unless both sides are stated
        start = span.first or span.last
        end = span.last or span.first
    else:
        start = span.first or own_days.first
        end = span.last or _find_latest(span.first, own_days.last)
    return Days(_find_earliest(start, end), end)


def _find_earliest(*days: date | None) -> date | None:
    return min(filter(None, days), default=None)


def _find_latest(*days: date | None) -> date | None:
    return max(filter(None, days), default=None)


def _follow_held(slot: Slot, statement: Statement, held: Span) -> Days:
    """Return a row's held days, widened to its papers' dates if the case also states the row's end.

    Fitting chose the held days for that stated stage, and a paper may have been dated outside it.
    """
    days = _follow_span(slot.count_days(held.first), held)
    if days.last is None or statement.span.last is None:
        return days
    if slot.time.opens:  # its paper precedes its time, and need not lie within it
        return days
    return Days(_find_earliest(days.first, *statement.papers), _find_latest(days.last, *statement.papers))


def _apply_minimum(placement: Placement, minimum: Tenggat | None, statement: Statement) -> Placement:
    """Return the placement, flagged or lengthened if it ends before the row's legal minimum does.

    If the end was stated, it stands and ``missed`` is set. If only the start was, the end moves to the minimum.
    Otherwise, as when papers or held days decide the end, nothing changes.
    """
    first, last = placement.days
    if minimum is None or last is None or last >= minimum.selesai:
        return placement
    if statement.span.last is not None:
        return placement._replace(missed=minimum)
    has_only_start = statement.span.first is not None and not statement.papers and statement.held is None
    if has_only_start:
        return placement._replace(days=Days(first, minimum.selesai))
    return placement
