"""Chooses a day for each date that a case leaves open: near its wish, and between the stated dates."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from typing import Any, Final

from pbj_rules.documents.fields.schedule_terms import Spacing
from pbj_rules.documents.schedule import links
from pbj_rules.documents.schedule.dates import DATE, STAGE, Dates, Wish, name_edge
from pbj_rules.documents.schedule.legal_periods import (
    LegalPeriod,
    count_end,
    ends_on_working_day,
    link_length,
    list_legal_periods,
)
from pbj_rules.documents.timeline.fitting import Fitting, Key, Link
from pbj_rules.documents.timeline.statements import END, START, Origin, list_proposed_days
from pbj_rules.engine.case.timeline import Timeline
from pbj_rules.engine.regulation.checks import Severity
from pbj_rules.engine.regulation.deadlines import Edge

_FIRST_DAY: Final = Key("kasus", 1, START)


class Proposals:
    """The chosen days of one case.

    Attributes:
        days: Every date, stated or proposed.
        broken: The links of checks that could not hold, each with the stated dates that are the cause.
        stretched: The proposals that had to be later than usual.
        lapsed: The stated edges of stages that a late announcement has moved.
        periods: The legal periods.
    """

    def __init__(self, dates: Dates, timeline: Timeline, spacings: Sequence[tuple[str, Spacing]]) -> None:
        self.dates = dates
        self.broken: list[tuple[Link, tuple[Key, ...]]] = []
        self.stretched: set[Key] = set()
        blocking = list(links.link_checks(dates, timeline, spacings, Severity.WRONG))
        self.lapsed = frozenset(_find_lapsed(dates, blocking))
        self.periods = list_legal_periods(dates, self.lapsed)
        self.days = {key: day for key, day in dates.stated.items() if key not in self.lapsed}
        self._fitting = Fitting(dates.calendar, {**self.days, _FIRST_DAY: dates.planned.start})
        self._add_statements()
        self._add_new_round()
        stretching = [link for link in blocking if self._would_stretch(link)]
        self._add(link for link in blocking if link not in stretching)
        self._require_working_days(key for name in dates.statements.terms.working for key in dates.select(name))
        for period in self.periods:
            self._fix_period(period)
        self._add(stretching)
        self._add_windows()
        self._add(links.link_checks(dates, timeline, spacings, Severity.ASKED))
        self._add_preferences(timeline, [spacing for check, spacing in spacings if not check])
        self._settle()

    def _add(self, wanted: Iterable[Link]) -> None:
        for link in wanted:
            is_stated = link.earlier in self.days and link.later in self.days
            if not is_stated and not self._fitting.add_link(link) and link.check:
                self.broken.append((link, self._fitting.clash))

    def _require_working_days(self, keys: Iterable[Key]) -> None:
        for key in keys:
            if key not in self.days:
                self._fitting.require_working_day(key)

    def _add_statements(self) -> None:
        """What only repeats a stated date comes before all checks, so that fitting cannot hide their findings."""
        dates = self.dates
        self._add(links.link_copies(dates))
        self._add(links.link_term(dates))
        self._add(links.link_stages(dates))
        for key, start, _ in links.list_windows(dates, dates.statements.terms.announcements):
            self._add([Link(start, key)])
        self._add(links.link_milestones(dates))

    def _add_new_round(self) -> None:
        """Dates that the old round left in later papers must not pull the new one back."""
        dates = self.dates
        keys, proposal = list_new_round(dates)
        if not keys:
            return
        day = proposal.get(START) or proposal[END]
        typed = [self.days[key] for key in keys if key in self.days and key[:2] in dates.reached]
        days = (min([day, *typed]) - dates.planned.start).days
        self._add(Link(_FIRST_DAY, key, days) for key in keys)

    def _would_stretch(self, link: Link) -> bool:
        """Return whether a link keeps an act within a legal period, rather than giving the period its least length."""
        for period in self.periods:
            if link.later in period.select(Edge.LAST) and link.earlier not in period.edges:
                opening = self.dates.wishes.get(link.earlier)
                return opening is None or opening.position >= period.position
        return False

    def _fix_period(self, period: LegalPeriod) -> None:
        """Give a period the length that the law sets, unless somebody has stated its days."""
        dates, opener = self.dates, period.opener
        if opener is not None and period.start.is_first_day and (first_day := dates.wishes[opener].day):
            self._add([Link(opener, _FIRST_DAY, (dates.planned.start - first_day).days)])
        if opener is None or not self.days.keys().isdisjoint(period.edges):
            self._pin(period, {Edge.LAST: period.tenggat.selesai})
        elif opener in self.days:
            opened = self.days[opener]
            self._pin(period, {Edge.FIRST: opened + timedelta(days=1), Edge.LAST: count_end(dates, period, opened)})
        else:
            if ends_on_working_day(dates, period):
                self._require_working_days(period.select(Edge.LAST))
            self._add(link_length(dates, period, opener))

    def _pin(self, period: LegalPeriod, days: dict[Edge, date]) -> None:
        """Fix a period's open edges on these days, or as near to them as its least length allows."""
        days[Edge.BY] = self.dates.calendar.open_until(days[Edge.LAST])
        for key, edge in period.edges.items():
            if edge in days and key not in self.days:
                self._fitting.settle(key, days[edge])

    def _add_windows(self) -> None:
        dates, terms = self.dates, self.dates.statements.terms
        first_days = list(links.list_windows(dates, {**terms.announcements, **terms.openings}))
        for key, start, end in (*first_days, *links.list_windows(dates, terms.windows)):
            self._add([Link(start, key), Link(key, end)])
        for key, start, _ in first_days:
            self._add([Link(key, start)])

    def _add_preferences(self, timeline: Timeline, customs: Iterable[Spacing]) -> None:
        dates, terms = self.dates, self.dates.statements.terms
        papers = [key for key in dates.wishes if key.entry == DATE]
        self._add(links.link_order(dates))
        self._add(Link(_FIRST_DAY, key) for key in papers)
        # Work and legal periods may end on any day; the other dates stay on working days if the plan had them there.
        usual = [key for key, wish in dates.wishes.items() if wish.day and not dates.calendar.closed(wish.day)]
        ends = dates.select(terms.term.end)
        for period in self.periods:
            ends += (*period.select(Edge.FIRST), *period.select(Edge.LAST))
        self._require_working_days(key for key in (*papers, *usual) if key not in ends)
        for key, start, end in links.list_windows(dates, terms.forecasts):
            self._add([Link(start, key), Link(key, end)])
        for spacing in customs:
            self._add(links.link_spacing(dates, timeline, spacing))

    def _settle(self) -> None:
        """Fix the dates row by row. When an event moves, the wishes after it move as far."""
        dates, calendar = self.dates, self.dates.calendar
        handovers = list(links.link_handovers(dates))
        delay, position = 0, 0
        for key, wish in sorted(dates.wishes.items(), key=_order_wish):
            # Only once a contract is fixed: a handover must never move it to erase a fine.
            while handovers and handovers[0].later in self.days:
                self._add([handovers.pop(0)])
            if not dates.recorded.isdisjoint(range(position + 1, wish.position + 1)):
                delay = 0
            position = wish.position
            if key in self.days or wish.day is None:
                continue
            usual = calendar.after(wish.day, delay, working=True)
            self.days[key] = self._fitting.settle(key, usual)
            if self.days[key] > usual:
                self.stretched.add(key)
            if wish.is_event:
                delay = calendar.between(wish.day, self.days[key], working=True)


def list_new_round(dates: Dates) -> tuple[list[Key], Mapping[str, Any]]:
    """Return the dates of a new round's papers and stages, and its first proposal. There are none in a first round."""
    for proposal in list_proposed_days(dates.case.isian):
        moment = dates.regulation.hari_naskah.get(proposal["untuk"])
        rows = moment.names if moment else (proposal["untuk"],)
        positions = [position for row in rows for position, _ in dates.periods.get(row, ())]
        positions += [dates.wishes[key].position for key in dates.select(proposal["untuk"]) if key in dates.wishes]
        if not positions or not proposal.get(END):
            continue
        later = [key for key, wish in dates.wishes.items() if wish.position >= min(positions)]
        return [key for key in later if key.entry == DATE or key.owner == STAGE], proposal
    return [], {}


def _order_wish(item: tuple[Key, Wish]) -> tuple[int, date, bool]:
    wish = item[1]
    return wish.position, wish.day or date.min, not wish.is_event


def _find_lapsed(dates: Dates, blocking: Sequence[Link]) -> Iterator[Key]:
    """A table only forecasts a period for objections. It lapses if events delay the announcement that opens it."""
    terms, statements = dates.statements.terms, dates.statements
    for stage, name in terms.awaited.items():
        for announcement in dates.select(name):
            edges = [statements.get_current(stage, announcement.number, edge) for edge in (START, END)]
            forecast = [one for one in edges if one is not None and one.origin <= Origin.MASTER]
            due = [name_edge(one, announcement.number, END) for one in terms.announcements.get(name, ())]
            due += [name_edge(stage, announcement.number, START)]
            latest = next((dates.stated[key] for key in due if key in dates.stated), None)
            if forecast and latest is not None and _find_earliest(dates, blocking, announcement) > latest:
                yield from (name_edge(stage, announcement.number, one.edge) for one in forecast)


def _find_earliest(dates: Dates, blocking: Sequence[Link], key: Key) -> date:
    fitting = Fitting(dates.calendar, dates.stated)
    for link in (*blocking, *links.link_order(dates)):
        if link.later.owner != STAGE or link.check:
            fitting.add_link(link)
    return fitting.earliest[key].day if key in fitting.earliest else date.min
