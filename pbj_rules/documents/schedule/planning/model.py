"""The values that the steps of a plan pass to each other."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from datetime import date, timedelta
from typing import Final, NamedTuple, TypeAlias

from attrs import Factory, define, evolve, frozen

from pbj_rules.documents.schedule.anchors import Anchor
from pbj_rules.documents.schedule.execution import AS_SIGNED, Execution
from pbj_rules.documents.schedule.planning.timing import Timing
from pbj_rules.documents.schedule.stages import Schedule, Tahap
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.calendar import Calendar
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.result import Result

__all__ = [
    "ONE_DAY",
    "UNSTATED",
    "Days",
    "Givens",
    "PeriodStart",
    "Planned",
    "Progress",
    "RowVisit",
    "Span",
    "Terms",
    "Visit",
]

ONE_DAY: Final = timedelta(days=1)

Visit: TypeAlias = tuple[str, int]  # a row or a legal deadline, and which visit to it


class Span(NamedTuple):
    """The stated start and end of a stage; either may be open. ``is_firm``: no delay moves its end."""

    first: date | None = None
    last: date | None = None
    is_firm: bool = False


UNSTATED: Final = Span()


class Days(NamedTuple):
    """The planned first and last day of a row. They are unknown after a contract of unknown length."""

    first: date | None = None
    last: date | None = None


class PeriodStart(NamedTuple):
    """What a legal period is counted from.

    Attributes:
        position: Of the row after which it runs; None if the case states the period's own days.
        period: The id of that row's period, if it runs from the end of that instead.
        is_stated: Somebody typed or issued the day.
        is_first_day: It is the day on which the case starts.
    """

    position: int | None = None
    period: str = ""
    is_stated: bool = False
    is_first_day: bool = False

    @property
    def is_firm(self) -> bool:
        """Whether the day is more than a plan."""
        return self.is_stated or self.is_first_day


class Givens(NamedTuple):
    """What a plan follows besides the dates of papers.

    Attributes:
        tables: The spans that schedule tables forecast.
        changes: The spans that addenda and edits put in their place.
        held: The spans that fitting chose. They stand, but do not count as recorded.
        start: The first day, where an earlier plan has chosen it.
        waived: The legal periods that a decision has abolished.
    """

    tables: tuple[tuple[Visit, Span], ...] = ()
    changes: tuple[tuple[Visit, Span], ...] = ()
    execution: Execution = AS_SIGNED
    held: tuple[tuple[Visit, Span], ...] = ()
    start: date | None = None
    waived: tuple[str, ...] = ()


class Planned(NamedTuple):
    """A plan.

    Attributes:
        preferred: Its rows. Those after the work keep their usual times, whatever date is stated later.
        result: The case, carried on to its end.
        overtaken: Where a delay made a table lapse.
        starts: What each legal period is counted from, by the position of its row and its id.
    """

    schedule: Schedule
    preferred: tuple[Tahap, ...]
    result: Result
    start: date
    overtaken: frozenset[Visit]
    starts: Mapping[tuple[int, str], PeriodStart]


@frozen(kw_only=True)
class Terms:
    """What stays the same while one plan is laid out. The last five attributes are those of `Givens`.

    Attributes:
        case: The case, dated on the first day of the plan.
        result: The case, carried on to its end.
        calling: The rows that run another SOP.
        reached: How many rows the case itself has come to.
        is_waiting: Whether it waits at the last of those.
        paper_days: The days that papers give each visit.
        passed_on: The visits that only pass on a paper from another SOP, each with its stated date or None.
        first_day: The case's own date; None if one of its papers is older, so that the case began before it.
    """

    regulation: Regulation
    calendar: Calendar
    case: Case
    result: Result
    calling: frozenset[str]
    reached: int
    is_waiting: bool
    paper_days: Mapping[Visit, list[date]]
    passed_on: Mapping[Visit, date | None]
    first_day: date | None
    tables: Mapping[Visit, Span]
    changes: Mapping[Visit, Span]
    held: Mapping[Visit, Span]
    waived: tuple[str, ...]
    execution: Execution

    def start_on(self, day: date) -> Terms:
        """Return the terms of a plan that begins on another day."""
        return evolve(self, case=evolve(self.case, tanggal=day))


class RowVisit(NamedTuple):
    """The ``number``th visit to a row. ``runs_sop``: the row takes as long as the SOP that it calls."""

    row: Row
    number: int
    timing: Timing
    runs_sop: bool

    @property
    def key(self) -> Visit:
        return self.row.id, self.number


@define
class Progress:
    """A plan as far as it is laid out. Only `walk` changes it.

    Attributes:
        start: Its first day.
        before: The day on which the rows so far ended; None once that is unknown.
        after_rows: ``before``, as the start of a period.
        floor: The start, or the earliest first day of a row, if one was stated to be earlier.
        contract_end: The last day of the contract.
        has_slipped: Whether a stage ended later than its table says.
        is_in_sop: Whether the next row belongs to a SOP that another row called.
        anchor: The first stated date, once met.
        begins: The first day of each row and legal period.
        ends: The last day of each.
        after_ends: Each of those, as the start of a period.
        starts: As in `Planned`.
        overtaken: Where a delay made a table lapse.
    """

    start: date
    before: date | None
    after_rows: PeriodStart
    floor: date
    contract_end: date | None = None
    has_slipped: bool = False
    is_in_sop: bool = False
    anchor: Anchor | None = None
    stages: list[Tahap] = Factory(list)
    visits: Counter[str] = Factory(Counter)
    begins: dict[str, date | None] = Factory(dict)
    ends: dict[str, date | None] = Factory(dict)
    after_ends: dict[str, PeriodStart] = Factory(dict)
    starts: dict[tuple[int, str], PeriodStart] = Factory(dict)
    overtaken: set[Visit] = Factory(set)
    warnings: list[str] = Factory(list)
