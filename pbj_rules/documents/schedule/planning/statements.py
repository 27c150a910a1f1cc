"""What a case says about the days of one row: by its papers, its schedule tables and its bids."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, Final, NamedTuple

from pbj_rules.documents.schedule.planning.known_days import read_day
from pbj_rules.documents.schedule.planning.model import UNSTATED, Progress, RowVisit, Span, Terms, Visit
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.deadlines import Edge
from pbj_rules.inputs.places import value_at

__all__ = ["StatedSpan", "Statement", "find_edge", "find_span", "get_contract", "read_statement"]

_BID_DATE: Final = "penyedia.penawaran.tanggal"  # in `hari_naskah`: the row whose nth visit receives the nth bid


class StatedSpan(NamedTuple):
    """The stated days of a stage. ``is_overtaken``: its table said something else, and has lapsed."""

    span: Span
    is_overtaken: bool = False


class Statement(NamedTuple):
    """What a case says about one visit to a row.

    Attributes:
        papers: The dates of its papers.
        span: Its days by a schedule table or an addendum.
        is_overtaken: Whether its table has lapsed.
        held: The days that fitting chose for it.
        bid: The date of the bid that it receives.
        work_start: The day on which work begins, if the row lasts the contract.
    """

    papers: list[date]
    span: Span
    is_overtaken: bool
    held: Span | None
    bid: date | None
    work_start: date | None

    @property
    def is_recorded(self) -> bool:
        return bool(self.papers) or self.span != UNSTATED

    @property
    def is_fixed(self) -> bool:
        """Whether the row's days come from the case, so that it may end before the rows above it do."""
        return self.is_recorded or self.work_start is not None or self.held is not None


def read_statement(terms: Terms, progress: Progress, visit: RowVisit, since: date | None) -> Statement:
    """Collect what the case says about a visit that begins after ``since``."""
    stated = find_span(terms, progress, visit.key, since)
    return Statement(
        papers=_list_paper_days(terms, progress, visit.key),
        span=stated.span,
        is_overtaken=stated.is_overtaken,
        held=terms.held.get(visit.key),
        bid=_find_bid_date(terms, visit),
        work_start=find_edge(terms.case, visit, Edge.FIRST) if visit.timing.is_contract else None,
    )


def _list_paper_days(terms: Terms, progress: Progress, visit: Visit) -> list[date]:
    """Return the dates of a visit's papers.

    If the case has not reached the visit yet, drop the dates that lie before the recorded end of an earlier row.
    """
    days = terms.paper_days.get(visit, [])
    is_unreached = len(progress.stages) >= terms.reached
    if not (days and is_unreached):
        return days
    recorded_ends = [stage.selesai for stage in progress.stages if stage.tercatat and stage.selesai]
    latest_recorded_end = max(recorded_ends, default=date.min)
    return [day for day in days if day >= latest_recorded_end]


def _find_bid_date(terms: Terms, visit: RowVisit) -> date | None:
    """Return the date of the bid that this visit receives."""
    moment = terms.regulation.hari_naskah.get(_BID_DATE)
    if moment is None or visit.row.id not in moment.names:
        return None
    suppliers, _, field = _BID_DATE.partition(".")
    day = value_at({suppliers: terms.case.penyedia}, f"{suppliers}[{visit.number}].{field}")
    return day if isinstance(day, date) else None


def find_span(terms: Terms, progress: Progress, visit: Visit, since: date | None) -> StatedSpan:
    """Return the stated days of a stage that begins after ``since``: an addendum's or edit's, else a schedule table's.

    The table's days lapse if earlier stages ran late into them, or if the changed start is after the table's end.
    """
    table = terms.tables.get(visit, UNSTATED)
    change = terms.changes.get(visit, UNSTATED)
    forecast = StatedSpan(table)
    if progress.has_slipped and since is not None:
        forecast = _apply_delay(table, since, has_changes=bool(terms.changes))
    if _ends_before(forecast.span, change.first):
        forecast = StatedSpan(UNSTATED, is_overtaken=True)
    span = Span(change.first or forecast.span.first, change.last or forecast.span.last)
    return StatedSpan(span, forecast.is_overtaken)


def _apply_delay(table: Span, since: date, *, has_changes: bool) -> StatedSpan:
    """Return what is left of a table's days for a stage, now that the stages before it ended late, on ``since``.

    They stand if none is before ``since``. Otherwise they lapse, though a firm end (the deadline for bids) may remain.
    """
    earliest = table.first or table.last
    if earliest is None or earliest >= since:
        return StatedSpan(table)
    # A firm end stands, unless the schedule was changed and that end is already past.
    if table.is_firm and table.last is not None and (table.last >= since or not has_changes):
        return StatedSpan(Span(last=table.last))
    return StatedSpan(UNSTATED, is_overtaken=True)


def _ends_before(span: Span, day: date | None) -> bool:
    return day is not None and span.last is not None and span.last < day


def find_edge(case: Case, visit: RowVisit, edge: Edge) -> date | None:
    """Return the date that a paper states as a visit's start, end or other edge; None if no paper does.

    The rules list the fields that may state it, such as `spmk.mulai`. The first filled one counts.
    """
    fields = [field for field, moment in visit.timing.moments if moment.edge is edge]
    for field in fields:
        day = read_day(case, field, _choose_copy(case, field, edge, visit.number))
        if day is not None:
            return day
    return None


def _choose_copy(case: Case, field: str, edge: Edge, visit_number: int) -> int:
    """Return the number of the paper to read for a visit: the nth paper of its kind for the nth visit.

    But an end stated in a single paper (not a list), such as the one contract, holds for every visit.
    """
    paper = field.partition(".")[0]
    is_single_paper = not isinstance(case.isian.get(paper), list | tuple)
    return 1 if is_single_paper and edge is Edge.LAST else visit_number


def get_contract(case: Case) -> Mapping[str, Any]:
    """Return the dates and the length that were typed in the contract."""
    return case.isian.get("kontrak") or {}
