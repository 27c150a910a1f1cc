"""Doubts a date that lies far from the rest of its case.

An act is doubted for its distance alone. Any other date may lawfully lie far off, so it is doubted only if a common
slip explains the distance: a wrong year, or a swapped day and month.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from datetime import date, timedelta
from typing import Any, Final, TypeAlias

from attrs import Factory, define

from pbj_rules.documents.fields.guard_terms import DateLimits, is_named
from pbj_rules.documents.guards.declared_values import DeclaredValue, Slip
from pbj_rules.documents.guards.periods import StatedPeriod, describe_day, is_end
from pbj_rules.engine.result import ODD_DATE
from pbj_rules.values.formatting import angka, tanggal_panjang

__all__ = ["Course", "find_paper_id"]

Span: TypeAlias = tuple[date, date]

_DAY: Final = timedelta(days=1)
_MONTHS: Final = 12


@define
class Course:
    """The stated dates of one case.

    Attributes:
        start: The day of the case.
        days: All others.
        made: The kinds of paper that the case makes. Any other paper is only cited.
        read: Gives what a paper prints for a name such as ``kontrak.selesai``, stated or computed.
        closing: The places of the dates of the papers that end the case.
    """

    start: DeclaredValue
    days: Sequence[DeclaredValue]
    periods: Sequence[StatedPeriod]
    made: Collection[str]
    read: Callable[[str], Any]
    limits: DateLimits
    closing: Collection[str] = ()
    _neighbours: list[DeclaredValue] = Factory(list)
    _by_paper: dict[str, list[DeclaredValue]] = Factory(dict)

    def doubt_days(self) -> Iterator[Slip]:
        """Yield a doubt for each date that lies too far off. A doubted date is no neighbour for the next."""
        self._neighbours = [self.start]
        self._neighbours += (day for day in self.days if not self._may_precede(day))
        for day in self.days:
            self._by_paper.setdefault(_locate_paper(day), []).append(day)
        farthest_first = sorted(self.days, key=lambda day: abs(day.value - self.start.value), reverse=True)
        farthest_first.sort(key=lambda day: any(end is day for _, end in self.periods))  # an end is read from its start
        if len(self._neighbours) > 2:  # else nothing tells that the case's own day is the wrong one
            farthest_first.insert(0, self.start)
        doubted: set[str] = set()
        for day in farthest_first:
            if any(end is day and start.place in doubted for start, end in self.periods):
                continue
            if remark := self._explain(day):
                doubted.add(day.place)
                self._neighbours = [other for other in self._neighbours if other is not day]
                if day is not self.start:
                    self._by_paper[_locate_paper(day)].remove(day)
                yield Slip(ODD_DATE, (day.place,), f"{describe_day(day)}, {remark}", quote=tanggal_panjang(day.value))

    def _explain(self, day: DeclaredValue) -> str:
        """Return why a date is doubted, as the rest of a sentence; empty if it is not."""
        limits = self.limits
        if day.value in limits.empty:
            return "yaitu tanggal kosong dari program atau lembar kerja. Isi yang sebenarnya, atau kosongkan."
        if day.name in limits.work.ends:
            return ""
        if meant := self._find_day_in_paper(day):
            return f"jauh dari tanggal lain dalam naskah itu. Apakah maksudnya {tanggal_panjang(meant)}?"
        if _has_near(day, self._neighbours, limits.swapped_far_days):
            return ""
        spans = self._list_spans(day)
        if not spans:
            return ""
        distance = _measure(day.value, spans)
        far = f"berselisih {angka(distance)} hari dari tanggal lain dalam kasus ini."
        if meant := self._find_meant_day(day, distance, spans):
            return f"{far} Apakah maksudnya {tanggal_panjang(meant)}?"
        is_lone_act = distance > limits.far_days and self._is_act(day) and not self._may_be_first(day)
        may_be_old = day.value < self.start.value and not find_paper_id(day)  # as a birthday is
        if is_lone_act or (distance > limits.farthest_days and not may_be_old):
            return f"{far} Periksa bulan dan tahunnya."
        return ""

    def _find_day_in_paper(self, day: DeclaredValue) -> date | None:
        """Return the day that a cell of a table means, if a slip sets it apart from its paper's other dates.

        The case's other dates cannot tell: in a case that lasts a year, a wrong year falls among its last acts.
        """
        paper, limits = _locate_paper(day), self.limits
        if not paper or paper == day.record or is_named(day.name, limits.may_precede):
            return None
        others = self._by_paper[paper]
        if len(others) < 2 or _has_near(day, others, limits.swapped_near_days):
            return None
        readings = []
        if self._is_act(day) and day.value < self.start.value:
            readings += _list_swapped(day.value)
        if not _has_near(day, others, limits.far_days):
            readings += _list_other_years(day.value)
        spans = [(other.value, other.value) for other in others if other is not day]
        earliest, _ = self._find_bounds(day, spans)
        for reading in readings:
            if reading >= earliest and _measure(reading, spans) <= limits.swapped_near_days:
                return reading
        return None

    def _list_spans(self, day: DeclaredValue) -> list[Span]:
        """Return the times in which something else happens in the case."""
        spans = [(other.value, other.value) for other in self._neighbours if other is not day]
        for start, end in self.periods:
            if day not in (start, end) and start in self._neighbours and end in self._neighbours:
                spans.append((start.value, end.value))
        if work := self._find_work(day):
            spans.append(work)
        return spans

    def _find_work(self, day: DeclaredValue) -> Span | None:
        """Return the time of the contract with its maintenance. Without a known end, it runs to the year's end."""
        terms = self.limits.work
        starts = [other.value for other in self._neighbours if other is not day and other.name in terms.starts]
        ends = [end for end in map(self.read, terms.ends) if isinstance(end, date)]
        has_work = any(name.partition(".")[0] in self.made for name in terms.starts)
        if not starts and not ends and not has_work:
            return None
        first = min(starts, default=self.start.value)
        year_end = date(max(starts, default=first).year, 12, 31)
        last = max(ends, default=year_end)
        if day.name in terms.starts:  # an end that is counted from this day moves with its slip
            stated_ends = [other.value for other in self._neighbours if other.name in terms.ends]
            last = min(last, max([year_end, *stated_ends]))
        added_days = min(self.read(terms.added_days) or 0, self.limits.farthest_days)
        return first, last + timedelta(days=added_days)

    def _find_meant_day(self, day: DeclaredValue, distance: int, spans: Sequence[Span]) -> date | None:
        """Return the day that was meant, if undoing a common slip moves a date into the case."""
        limits, written = self.limits, day.value
        if written < self.start.value and is_named(day.name, limits.may_precede):
            return None
        readings: list[tuple[date, int]] = []
        if distance > limits.swapped_far_days:
            readings += ((reading, limits.swapped_near_days) for reading in _list_swapped(written))
        if distance > limits.far_days:
            readings += ((reading, limits.far_days) for reading in _list_other_years(written))
        earliest, latest = self._find_bounds(day, spans)
        for reading, nearness in readings:
            if earliest <= reading <= latest and _measure(reading, spans) <= nearness:
                return reading
        return None

    def _find_bounds(self, day: DeclaredValue, spans: Sequence[Span]) -> Span:
        """Return between which days another reading of a date must lie. A year's lease is no slip for no lease."""
        if day is self.start:  # a package may be opened long before its acts, but hardly after them
            return date.min, min(first for first, _ in spans) + timedelta(days=self.limits.swapped_near_days)
        if self._is_cited(day):
            return date.min, max(last for _, last in spans)
        if is_named(day.name, self.limits.may_follow):
            before = [other.value for other in self._neighbours if other.value < day.value and self._is_act(other)]
            return max(before, default=date.min), date.max
        if is_end(day, self.limits) and not self._is_act(day):
            start = next((start for start, end in self.periods if end is day), self.start)
            if (self.start.value - start.value).days > self.limits.far_days:  # a licence may outlast the case by years
                return day.value, day.value
            if start.value < day.value:
                return start.value + _DAY, date.max
        return date.min, date.max

    def _is_act(self, day: DeclaredValue) -> bool:
        if is_named(day.name, self.limits.may_follow) or self._may_precede(day):
            return False
        return bool(find_paper_id(day)) or is_named(day.name, self.limits.acts)

    def _may_be_first(self, day: DeclaredValue) -> bool:
        """A package may be planned months before its first dated act. That is hardly the paper that ends it."""
        others = [other for other in self._neighbours if other is not day and self._is_act(other)]
        follows_only_plans = all(is_named(other.name, self.limits.plans) for other in others)
        return follows_only_plans and day.place not in self.closing

    def _may_precede(self, day: DeclaredValue) -> bool:
        is_standing = day.value < self.start.value and is_named(day.name, self.limits.may_precede)
        return is_standing or self._is_cited(day)

    def _is_cited(self, day: DeclaredValue) -> bool:
        paper = find_paper_id(day)
        return bool(paper) and paper not in self.made and day.value < self.start.value


def find_paper_id(day: DeclaredValue) -> str:
    """Return the paper whose own date this is; empty for any other date."""
    paper, _, entry = day.name.partition(".")
    return paper if entry == "tanggal" and day.record.startswith("isian.") else ""


def _locate_paper(day: DeclaredValue) -> str:
    """Return the place of the paper that a date stands in, such as ``isian.hps[2]``; empty outside the papers."""
    return ".".join(day.record.split(".")[:2]) if day.record.startswith("isian.") else ""


def _list_swapped(day: date) -> list[date]:
    """Return the day with its day and month swapped; none if that is no date."""
    return [date(day.year, day.day, day.month)] if day.day <= _MONTHS else []


def _list_other_years(day: date) -> list[date]:
    """Return the same day a year before and a year after; none for a leap day."""
    if (day.month, day.day) == (2, 29):
        return []
    return [day.replace(year=day.year - 1), day.replace(year=day.year + 1)]


def _has_near(day: DeclaredValue, others: Sequence[DeclaredValue], days: int) -> bool:
    return any(other is not day and abs((other.value - day.value).days) <= days for other in others)


def _measure(day: date, spans: Sequence[Span]) -> int:
    """Return how many days a date lies from the nearest span."""
    return min(max((first - day).days, (day - last).days, 0) for first, last in spans)
