"""Moves a sample to another first day, so that its dates, numbers and citations still agree."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from contextlib import suppress
from datetime import date, timedelta
from math import ceil, floor
from typing import Any, Final

from pbj_rules.engine.regulation.calendar import Calendar
from pbj_rules.inputs.places import value_at, values_at_places, with_values
from pbj_rules.values.budget_years import move_budget_year
from pbj_rules.values.convention import FORM, ParseError
from pbj_rules.values.dates import parse_date
from pbj_rules.values.formatting import MONTHS, bulan_romawi, tanggal_panjang

__all__ = ["move_sample", "read_day"]

_DAY: Final = re.compile(r"\d{4}-\d\d-\d\d|\d\d? \w+ \d{4}")
_CITED_DAY: Final = re.compile(rf"(?:(?P<number>\S+/\d{{4}}) tanggal )?(?P<day>\b\d\d? (?:{'|'.join(MONTHS)}) \d{{4}})")
_NUMBER_END: Final = re.compile(r"(?P<month>/[IVX]{1,4})?/\d{4}$")
_YEAR_WEEKS: Final = 52
_TRIED_WEEKS: Final = 4
_LONG: Final = timedelta(days=90)  # across a new year, so long a span looks like a mistyped year


def move_sample(file: dict[str, Any], start: date, calendar: Calendar, model: Mapping[str, Any]) -> dict[str, Any]:
    """Return a sample that starts on a day. Its other dates move by whole weeks, so that they keep their weekdays.

    ``model``: the sample that decides by how many weeks, so that the variants of one sample move alike.
    """
    old_start = read_day(file["tanggal"])
    if old_start is None or old_start == start:
        return file
    values = dict(values_at_places(file))
    earlier, later = _choose_shifts(model, old_start, start, calendar)
    days = {old_start: calendar.open_from(start)}
    for old in _list_days(values) - {old_start}:
        shifted = old + (earlier if old < old_start else later)
        days[old] = shifted if calendar.closed(old) else calendar.open_from(shifted)
    # A budget year is that of the last paper, as a tender may begin in the year before.
    last = max(day for place, value in values.items() if place.endswith("tanggal") and (day := read_day(value)))
    years = days[last].year - last.year
    moved: dict[str, Any] = {}
    for place, value in values.items():
        if day := read_day(value):
            moved[place] = days[day] if place.startswith("isian.") or day != old_start else start
        elif place == "paket.tahun_anggaran":
            moved[place] = int(value) + years
        elif isinstance(value, str):
            moved[place] = _move_text(place, value, days, years)
    for place, value in values.items():
        dated = read_day(value_at(file, f"{place.removesuffix('nomor')}tanggal")) if place.endswith("nomor") else None
        if dated and isinstance(value, str):
            moved[place] = _redate_number(value, days[dated])
    return with_values(file, moved)


def read_day(value: Any) -> date | None:
    """Return the date that a value of a case file is, if it is one."""
    if isinstance(value, str) and _DAY.fullmatch(value):
        with suppress(ParseError):
            return parse_date(value, FORM)
    return value if isinstance(value, date) else None


def _list_days(values: Mapping[str, Any]) -> set[date]:
    """Return the dates of a case, also those that its papers cite in a text."""
    days = set()
    for place, value in values.items():
        if day := read_day(value):
            days.add(day)
        elif isinstance(value, str) and place.startswith("isian."):
            days.update(parse_date(cited["day"], FORM) for cited in _CITED_DAY.finditer(value))
    return days


def _choose_shifts(
    file: Mapping[str, Any], old_start: date, start: date, calendar: Calendar
) -> tuple[timedelta, timedelta]:
    """Return how far the dates before the start move, and those after it. They stay on their side of it."""
    days = _list_days(dict(values_at_places(file.get("isian") or {}, "isian")))
    earlier = [day for day in days if day < old_start]
    later = [day for day in days if day > old_start]
    most = floor((start - old_start).days / 7)
    fewest = ceil((calendar.open_from(start) - old_start).days / 7)
    is_long = bool(later) and max(later) - min(later) > _LONG
    if is_long or value_at(file, "paket.tahun_anggaran"):
        fewest = _keep_years(later, fewest)
    back = _avoid_holidays(earlier, range(most, most - _TRIED_WEEKS, -1), calendar)
    return back, _avoid_holidays(later, range(fewest, fewest + _TRIED_WEEKS), calendar)


def _keep_years(days: Collection[date], fewest: int) -> int:
    """Return the fewest weeks after which papers of one year do not lie in two."""
    if len({day.year for day in days}) != 1:
        return fewest
    for weeks in range(fewest, fewest + _YEAR_WEEKS):
        first = min(days) + timedelta(weeks=weeks)
        last = max(days) + timedelta(weeks=weeks + _TRIED_WEEKS)
        if first.year == last.year:
            return weeks
    return fewest


def _avoid_holidays(days: Collection[date], choices: range, calendar: Calendar) -> timedelta:
    """Return the first shift with which the fewest working days become holidays. Those go to the next day."""
    working = [day for day in days if not calendar.closed(day)]
    shifts = [timedelta(weeks=weeks) for weeks in choices]
    return min(shifts, key=lambda shift: sum(bool(calendar.closed(day + shift)) for day in working))


def _move_text(place: str, text: str, days: Mapping[date, date], years: int) -> str:
    def move_citation(cited: re.Match[str]) -> str:
        day = days[parse_date(cited["day"], FORM)]
        number = f"{_redate_number(cited['number'], day)} tanggal " if cited["number"] else ""
        return number + tanggal_panjang(day)

    if place.startswith("isian.") and _CITED_DAY.search(text):
        text = _CITED_DAY.sub(move_citation, text)
    else:
        before = r"\b" if place.endswith((".nomor", ".periode")) else "(?<=/)"  # a law keeps its year
        text = re.sub(rf"{before}20\d\d$", lambda year: str(int(year[0]) + years), text)
    return move_budget_year(text, lambda year: year + years)


def _redate_number(number: str, day: date) -> str:
    """Return a letter's number with the month and year of a day."""
    found = _NUMBER_END.search(number)
    if found is None:
        return re.sub(r"\b20\d\d$", str(day.year), number)
    month = f"/{bulan_romawi(day)}" if found["month"] else ""
    return f"{number[: found.start()]}{month}/{day.year}"
