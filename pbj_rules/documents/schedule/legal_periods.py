"""The legal periods of a case, with the dates that open and print them. A later act moves none of them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from typing import NamedTuple

from pbj_rules.documents.schedule.dates import DATE, Dates
from pbj_rules.documents.schedule.planning import PeriodStart, count_last_day, get_length
from pbj_rules.documents.schedule.stages import Tenggat
from pbj_rules.documents.timeline.fitting import Key, Link
from pbj_rules.engine.case.timeline import LastDay
from pbj_rules.engine.regulation.deadlines import Count, Edge, Limit


class LegalPeriod(NamedTuple):
    """One visit to a period.

    Attributes:
        position: Of the row that it limits.
        edges: The dates that print its first or last day.
        opener: The date after which it runs; None if no date of the case says that.
    """

    position: int
    tenggat: Tenggat
    start: PeriodStart
    edges: Mapping[Key, Edge]
    opener: Key | None

    def select(self, edge: Edge) -> list[Key]:
        """Return the dates that print one of its edges."""
        return [key for key in self.edges if self.edges[key] is edge]


def list_legal_periods(dates: Dates, lapsed: frozenset[Key] = frozenset()) -> list[LegalPeriod]:
    """Return the periods in the order of the path. ``lapsed``: the stated days that no longer hold."""
    periods: dict[tuple[int, str], LegalPeriod] = {}
    for position, stage in enumerate(dates.planned.preferred):
        for tenggat in stage.tenggat:
            start = dates.planned.starts[position, tenggat.id]
            noted = dates.edges.get((position, tenggat.id), {})
            edges = {key: edge for key, edge in noted.items() if key in dates.wishes}
            if not lapsed.isdisjoint(edges):
                start = _find_announcement(dates, position, tenggat.id)
            opener = _find_opener(dates, start, periods)
            periods[position, tenggat.id] = LegalPeriod(position, tenggat, start, edges, opener)
    return list(periods.values())


def _find_announcement(dates: Dates, position: int, period: str) -> PeriodStart:
    """A period whose forecast has lapsed runs from its row again."""
    rows = dates.regulation.tenggat[period].sejak
    visits = [before for row in rows for before, _ in dates.periods.get(row, ()) if before < position]
    start = max(visits, default=None)
    return PeriodStart(start, is_stated=start in dates.recorded)


def _find_opener(dates: Dates, start: PeriodStart, periods: Mapping[tuple[int, str], LegalPeriod]) -> Key | None:
    """Return the end of the period that another runs from, else the last paper of its row. A stated date wins."""
    if start.position is None:
        return None
    if start.period:
        keys = periods[start.position, start.period].select(Edge.LAST)
    else:
        keys = []
        for key, wish in dates.wishes.items():
            if key.entry == DATE and wish.position == start.position and wish.is_event and not wish.turn:
                keys.append(key)
    return max(keys, key=lambda key: (key in dates.stated, dates.get_day(key) or date.min), default=None)


def count_end(dates: Dates, period: LegalPeriod, opened: date) -> date:
    """Return the last day of a period that is opened on a day."""
    limit = dates.regulation.tenggat[period.tenggat.id]
    return count_last_day(dates.calendar, limit, get_length(dates.case, limit), opened)


def link_length(dates: Dates, period: LegalPeriod, opener: Key) -> Iterator[Link]:
    """Yield the links by which a period keeps its length, whichever day its opener gets."""
    limit = dates.regulation.tenggat[period.tenggat.id]
    length, is_working = get_length(dates.case, limit), limit.hitungan is Count.WORKING
    for last in period.select(Edge.LAST):
        yield Link(last, opener, -length, is_working, rolls=limit.hari_kerja and not is_working)
        yield Link(opener, last, length, is_working)
    for first in period.select(Edge.FIRST):
        yield Link(first, opener, -1)
        yield Link(opener, first, 1)


def ends_on_working_day(dates: Dates, period: LegalPeriod) -> bool:
    """Return whether a period's last day is never a day off."""
    limit = dates.regulation.tenggat[period.tenggat.id]
    return limit.hari_kerja or limit.hitungan is Count.WORKING


def list_last_days(dates: Dates, periods: list[LegalPeriod], days: Mapping[Key, date]) -> tuple[LastDay, ...]:
    """Return the deadlines that run from a firm day, as papers print them. ``days``: the dates that are known."""
    last_days = []
    for period in periods:
        tenggat = period.tenggat
        if tenggat.batas != Limit.MOST or not period.start.is_firm:
            continue
        printed = [days[key] for key in period.select(Edge.LAST) if key in days]
        if period.start.is_first_day:
            since = DATE
        else:
            since = dates.locate(period.opener) if period.opener in dates.stated and period.opener else ""
        last_days.append(LastDay(tenggat.id, period.position, max(printed, default=tenggat.selesai), since))
    return tuple(last_days)


def list_firm_dates(periods: list[LegalPeriod]) -> frozenset[Key]:
    """Return the dates that are more than a plan even if nobody typed them: those counted from a firm day."""
    keys: set[Key] = set()
    for period in periods:
        if period.start.is_firm:
            keys.update(period.edges)
        if period.start.is_first_day and period.opener is not None:
            keys.add(period.opener)
    return frozenset(keys)
