"""On which days offices work, and the arithmetic of deadlines, in calendar and in working days."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from functools import cache
from typing import Any, Final

from attrs import frozen

from pbj_rules.errors import RuleError
from pbj_rules.inputs import Node, read_file
from pbj_rules.inputs.declarations import Made, key
from pbj_rules.inputs.shapes import INVALID, Day, Integer, Listed, MapOf, Place, Text, TupleOf, read_shape
from pbj_rules.runtime.cache import get_or_build, make_key
from pbj_rules.runtime.records import cached_property
from pbj_rules.runtime.resources import rules_directory
from pbj_rules.values.formatting import hari

__all__ = [
    "HOLIDAYS",
    "HOLIDAY_FILE",
    "Calendar",
    "OwnDays",
    "build_calendar",
    "describe_unknown_years",
    "national_calendar",
]

_SATURDAY: Final = 5
_ONE_DAY: Final = timedelta(days=1)
_TEXT: Final = Text(longest=500)


class _DaysOff(MapOf):
    """Days, each with the reason for which offices are closed."""

    def read(self, node: Node, place: Place) -> Any:
        reasons = super().read(node, place)
        if not isinstance(reasons, dict):
            return reasons
        days = [Day().read(Node(day, node.key_lines[day]), place.key(day, node.key_lines[day])) for day in reasons]
        return INVALID if INVALID in days else dict(zip(days, reasons.values(), strict=True))


_DAYS_OFF: Final = _DaysOff(_TEXT)


@frozen(kw_only=True)
class Year:
    """The holidays and the collective leave of a year, by the decision that sets them."""

    tahun: int = key(Integer(1945, 2999))
    menurut: str = key(_TEXT)
    libur: Mapping[date, str] = key(_DAYS_OFF)
    cuti_bersama: Mapping[date, str] = key(_DAYS_OFF, default={})


@frozen(kw_only=True)
class OwnDays:
    """Where an office differs: days off of its own, and days on which it works all the same."""

    libur: Mapping[date, str] = key(_DAYS_OFF, default={})
    masuk: tuple[date, ...] = key(TupleOf(Day()), default=())


@frozen(kw_only=True)
class _Years:
    tahun: Mapping[int, Year] = key(Listed(Made(Year), 1, by="tahun"))


HOLIDAYS: Final = rules_directory() / "hari-libur.yaml"
HOLIDAY_FILE: Final = Made(_Years, "Hari libur nasional dan cuti bersama")


# With slots, a cached property takes no lock: a fork beside a busy thread would keep it for ever.
@frozen(eq=False)
class Calendar:
    """The days of an office.

    >>> calendar = national_calendar()
    >>> calendar.closed(date(2026, 3, 20))
    'cuti bersama Hari Raya Idulfitri'
    >>> calendar.after(date(2026, 3, 17), 1, working=True)
    datetime.date(2026, 3, 25)
    """

    years: Mapping[int, Year]
    own: OwnDays = OwnDays()

    @cached_property
    def days_off(self) -> Mapping[date, str]:
        """Every day off but the weekends, with its reason."""
        off: dict[date, str] = {}
        for year in self.years.values():
            off.update(year.libur)
            off.update({day: f"cuti bersama {reason}" for day, reason in year.cuti_bersama.items()})
        off.update(self.own.libur)
        return {day: reason for day, reason in off.items() if day not in self.own.masuk}

    def closed(self, day: date) -> str:
        """Why offices are closed on a day; empty on a working day."""
        weekend = day.weekday() >= _SATURDAY and day not in self.own.masuk
        return self.days_off.get(day) or (hari(day) if weekend else "")

    def knows(self, day: date) -> bool:
        """Return whether the holidays of its year are known: shipped, or written by the office beyond its own."""
        return day.year in self._known_years

    def _list_missing_holidays(self, year: int) -> list[date]:
        """Return the holidays that every shipped year has on the same date, and that would be working days in this one.

        They show that the office has written only its local days off for a year.
        """
        if year in self.years:
            return []
        yearly = [{(day.month, day.day) for day in shipped.libur} for shipped in self.years.values()]
        days = [date(year, month, day) for month, day in sorted(set.intersection(*yearly))]
        return [day for day in days if not self.closed(day) and day not in self.own.masuk]

    @cached_property
    def _known_years(self) -> frozenset[int]:
        written = {day.year for day in self.own.libur}
        return frozenset((*self.years, *(year for year in written if not self._list_missing_holidays(year))))

    def after(self, day: date, number: int, *, working: bool = False) -> date:
        """The day that many days after another, which is not counted; before it for a negative number."""
        if not working:
            return day + number * _ONE_DAY
        step = _ONE_DAY if number > 0 else -_ONE_DAY
        for _ in range(abs(number)):
            day += step
            while self.closed(day):
                day += step
        return day

    def between(self, first: date, last: date, *, working: bool = False) -> int:
        """How many days after the first the last one is: what `after` takes; negative where it is earlier."""
        if not working:
            return (last - first).days
        if last < first:
            return -sum(not self.closed(last + count * _ONE_DAY) for count in range((first - last).days))
        return sum(not self.closed(first + count * _ONE_DAY) for count in range(1, (last - first).days + 1))

    def open_from(self, day: date) -> date:
        """The day itself, or the next on which offices work."""
        while self.closed(day):
            day += _ONE_DAY
        return day

    def open_until(self, day: date) -> date:
        """Return the day itself, or the last before it on which offices work."""
        while self.closed(day):
            day -= _ONE_DAY
        return day


def describe_unknown_years(calendar: Calendar, days: Iterable[date]) -> str:
    """Return the warning that the holidays around some days are not known; empty if all are."""
    unknown = sorted({day.year for day in days if not calendar.knows(day)})
    if not unknown:
        return ""
    years = ", ".join(map(str, unknown))
    return f"hari libur nasional tahun {years} belum dikenal: hanya Sabtu dan Minggu yang tidak dihitung hari kerja"


@cache
def national_calendar() -> Calendar:
    """The holidays and collective leave that `rules/hari-libur.yaml` holds. Raises RuleError where it is damaged."""
    return get_or_build(make_key([b"kalender", HOLIDAYS]), _read_holidays)


def _read_holidays() -> Calendar:
    read, problems = read_shape(HOLIDAY_FILE, read_file(HOLIDAYS), str(HOLIDAYS))
    if problems:
        raise RuleError(problems)
    return Calendar(read.tahun)


def build_calendar(own: OwnDays | None) -> Calendar:
    """Return the national calendar with an office's own days."""
    national = national_calendar()
    return national if own is None else Calendar(national.years, own)
