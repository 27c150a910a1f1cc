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


def move_sample(file: dict[str, Any], start: date, calendar: Calendar, model: Mapping[str, Any]) -> dict[str, Any]:
    """Return a sample that starts on a day. Its other dates move by whole weeks, so that they keep their weekdays.

    ``model``: the sample that decides by how many weeks, so that the variants of one sample move alike.
    """
    old_start = read_day(file["tanggal"])
    if old_start is None or old_start == start:
        return file
    values = dict(values_at_places(file))
    shift = _choose_shift(model, old_start, start, calendar)
    days = {}
    for old in _list_days(values):
        shifted = old + shift
        if old <= old_start and not file.get("paket"):  # a registration is decided on its first day
            shifted = _keep_before(old, old_start, start)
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


def _choose_shift(file: Mapping[str, Any], old_start: date, start: date, calendar: Calendar) -> timedelta:
    """Return how far the dates move: all alike, so that every period keeps its length."""
    values = dict(values_at_places(file.get("isian") or {}, "isian"))
    fewest = ceil((calendar.open_from(start) - old_start).days / 7)
    if value_at(file, "paket.tahun_anggaran"):
        dated = {place: value for place, value in values.items() if place.endswith(("tanggal", "selesai"))}
        fewest = _keep_years([day for day in _list_days(dated) if day >= old_start], fewest)
    return _avoid_holidays(_list_days(values), range(fewest, fewest + _TRIED_WEEKS), calendar)


def _keep_before(day: date, old_start: date, start: date) -> date:
    """Return a date that is not after the start, moved so that it stays so."""
    if day == old_start:
        return start
    return day + timedelta(weeks=floor((start - old_start).days / 7))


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
