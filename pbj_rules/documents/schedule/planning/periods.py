"""Counts the legal periods of a row, and the bounds that they set on its days."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Final, NamedTuple

from pbj_rules.documents.schedule.planning.model import ONE_DAY, UNSTATED, PeriodStart, Progress, RowVisit, Terms
from pbj_rules.documents.schedule.planning.statements import StatedSpan, find_span
from pbj_rules.documents.schedule.stages import Tenggat
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.calendar import Calendar
from pbj_rules.engine.regulation.deadlines import Count, Deadline, Limit

__all__ = [
    "Bounds",
    "Period",
    "count_last_day",
    "count_periods",
    "find_bounds",
    "find_since",
    "follow_period",
    "get_length",
]


class Period(NamedTuple):
    """A legal period on the calendar. ``warning``: its stated end is too early. ``is_overtaken``: its table lapsed."""

    tenggat: Tenggat
    warning: str
    is_overtaken: bool
    start: PeriodStart


class Bounds(NamedTuple):
    """The days within which a row must end.

    Attributes:
        earliest_ends: It must last until each of these.
        latest_ends: It must be over by each of these.
        ends_on_working_day: Whether a day off moves its end to the next working day.
        minimum: The last of its minimum periods.
    """

    earliest_ends: Sequence[date] = ()
    latest_ends: Sequence[date] = ()
    ends_on_working_day: bool = False
    minimum: Tenggat | None = None


_NO_BOUNDS: Final = Bounds()


def count_periods(
    terms: Terms, progress: Progress, limits: Sequence[Deadline], row_start: date | None = None
) -> list[Period]:
    """Return the days of a row's legal limits, counted in order, since one may run from the end of another.

    Left out: a limit that is waived, that only puts the row beside another, or whose starting day is unknown.
    ``row_start``: the row's stated first day, if any. A minimum length of the row itself counts from there.
    """
    periods = []
    ends = dict(progress.ends)
    after_ends = dict(progress.after_ends)
    for limit in limits:
        has_own_days = limit.batas is not Limit.BESIDE and limit.id not in terms.waived
        since = _find_latest(ends, limit.sejak) if limit.sejak else progress.before
        if not has_own_days or since is None:
            continue
        stated = _find_stated_days(terms, progress, limit, since)
        if stated.span != UNSTATED:
            start = PeriodStart(is_stated=True)
        elif limit.sejak:
            starts = [after_ends[name] for name in limit.sejak if ends.get(name) == since]
            start = max(starts, key=lambda start: start.position or 0)
        else:
            start = PeriodStart() if _is_length_of_row(limit) else progress.after_rows
        period = _count_period(terms, limit, _move_start(limit, since, stated, row_start), stated, start)
        ends[limit.id] = period.tenggat.selesai
        after_ends[limit.id] = follow_period(period, len(progress.stages))
        periods.append(period)
    return periods


def follow_period(period: Period, position: int) -> PeriodStart:
    """Return the start of what runs from a period's end. ``position``: of the period's row."""
    return period.start._replace(position=position, period=period.tenggat.id)


def get_length(case: Case, limit: Deadline) -> int:
    """Return the days of a period, which a case may set by its parameter."""
    return int(case.parameter.get(limit.parameter, limit.lama))


def count_last_day(calendar: Calendar, limit: Deadline, length: int, since: date) -> date:
    """Return the last day of a period of so many days after another day."""
    last = calendar.after(since, length, working=limit.hitungan is Count.WORKING)
    return calendar.open_from(last) if limit.hari_kerja else last


def _is_length_of_row(limit: Deadline) -> bool:
    """A minimum that counts from no other row is the length of its own row."""
    return limit.batas is Limit.LEAST and not limit.sejak


def _find_latest(days: Mapping[str, date | None], names: Iterable[str]) -> date | None:
    """Return the latest known day among those of these rows and periods."""
    known = filter(None, map(days.get, names))
    return max(known, default=None)


def _find_stated_days(terms: Terms, progress: Progress, limit: Deadline, since: date) -> StatedSpan:
    """Return the days that fitting chose for a period, else those that the case states."""
    visit = limit.id, progress.visits[limit.baris]
    if visit in terms.held:
        return StatedSpan(terms.held[visit])
    return find_span(terms, progress, visit, since + ONE_DAY)


def _move_start(limit: Deadline, since: date, stated: StatedSpan, row_start: date | None) -> date:
    """Return the day after which a period counts: the eve of its stated start, else ``since``.

    The length of a row follows that row's stated start.
    """
    if stated.span.first is not None:
        return stated.span.first - ONE_DAY
    if _is_length_of_row(limit) and row_start is not None:
        return row_start - ONE_DAY
    return since


def _count_period(terms: Terms, limit: Deadline, since: date, stated: StatedSpan, start: PeriodStart) -> Period:
    """Count a period's days after ``since``. A stated end stands, with a warning if it is too early."""
    length = get_length(terms.case, limit)
    lawful_end = count_last_day(terms.calendar, limit, length, since)
    first = since + ONE_DAY
    stated_end = stated.span.last
    if stated_end is None:
        return Period(_describe_period(limit, first, lawful_end), "", stated.is_overtaken, start)
    warning = ""
    if stated_end < lawful_end:
        warning = f"{limit.judul} lebih singkat daripada {length} hari, atau berakhir pada hari libur"
    return Period(_describe_period(limit, min(first, stated_end), stated_end), warning, stated.is_overtaken, start)


def _describe_period(limit: Deadline, first: date, last: date) -> Tenggat:
    """Return a period as a schedule shows it, with its citation."""
    citation = limit.citation
    article = citation.sumber.article(citation.kutipan).pasal if citation.sumber is not None else ""
    return Tenggat(
        id=limit.id,
        judul=limit.judul,
        batas=limit.batas.value,
        mulai=first,
        selesai=last,
        bila_lewat=limit.bila_lewat,
        dasar=citation.dasar.value,
        menurut=article,
        kutipan=citation.kutipan,
        anomali=citation.anomali,
    )


def find_since(progress: Progress, visit: RowVisit, waits: Iterable[Period]) -> date | None:
    """Return the day after which a row begins, normally the end of the rows before it; None if that is unknown.

    A row that runs beside others begins with the last of them to begin. Each of its ``waits`` delays it until it ends.
    The limits apply in the order of the rules.
    """
    wait_ends = {wait.tenggat.id: wait.tenggat.selesai for wait in waits}
    since = progress.before
    for limit in visit.timing.limits:
        if limit.batas is Limit.BESIDE:
            others_start = _find_latest(progress.begins, limit.sejak)
            since = others_start - ONE_DAY if others_start else since
        elif since is not None and limit.id in wait_ends:
            since = max(since, wait_ends[limit.id])
    return since


def find_bounds(progress: Progress, limits: Sequence[Deadline], periods: Sequence[Period]) -> Bounds:
    """Return the bounds that a row's periods, and the rows that it runs beside, set on its end."""
    if not limits:
        return _NO_BOUNDS
    minimums = _select_periods(periods, Limit.LEAST)
    maximums = _select_periods(periods, Limit.MOST)
    return Bounds(
        earliest_ends=[*_list_ends_beside(progress, limits), *(minimum.selesai for minimum in minimums)],
        latest_ends=[maximum.selesai for maximum in maximums],
        ends_on_working_day=any(limit.batas is Limit.LEAST and limit.hari_kerja for limit in limits),
        minimum=max(minimums, key=lambda minimum: minimum.selesai, default=None),
    )


def _select_periods(periods: Iterable[Period], kind: Limit) -> list[Tenggat]:
    return [period.tenggat for period in periods if period.tenggat.batas == kind]


def _list_ends_beside(progress: Progress, limits: Iterable[Deadline]) -> list[date]:
    """Return the known ends of the rows that a row runs beside."""
    ends = [_find_latest(progress.ends, limit.sejak) for limit in limits if limit.batas is Limit.BESIDE]
    return list(filter(None, ends))
