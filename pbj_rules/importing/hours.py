"""Keeps the hour that a table writes after a date, as SPSE's schedule does, and converts it to the paper's zone."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from datetime import date, timedelta
from typing import Any, NamedTuple

from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Row
from pbj_rules.importing.tables.layout import Field
from pbj_rules.importing.tables.reader import Record, Table
from pbj_rules.importing.targets import Target
from pbj_rules.values.convention import ParseError
from pbj_rules.values.dates import find_time, parse_clock
from pbj_rules.values.zones import ZONES, Clock


class _Moment(NamedTuple):
    """An ``hour`` as a paper writes it, and the ``day`` that it falls on, if that is known."""

    day: date | None
    hour: str


def omit_hour_columns(columns: list[Field], rows: Iterable[Row]) -> list[Field]:
    """Return the columns to lay pasted cells into, without those for hours if the cells look like SPSE's schedule.

    That is so if there are two date columns or more, and some cell holds a date with its hour. SPSE has nothing after
    its last date, so the columns after it are dropped too.
    """
    dates = {column.place for column in columns if column.kind == "tanggal"}
    if len(dates) < 2 or not _has_timed_date(rows):
        return columns
    hours = {"waktu", *map(_name_hour_place, dates)}
    last_date = max(position for position, column in enumerate(columns) if column.place in dates)
    return [columns[0], *(column for column in columns[1 : last_date + 1] if column.place not in hours)]


def _has_timed_date(rows: Iterable[Row]) -> bool:
    """Return whether any cell holds both an hour and a year."""
    return any(find_time(cell) and re.search(r"\b[0-9]{4}\b", str(cell)) for row in rows for cell in row.cells)


def _name_hour_place(date_place: str) -> str:
    return f"jam_{date_place}"


def add_hours(target: Target, table: Table, row: Record, account: Account) -> dict[str, Any]:
    """Return a row's values with each date's hour split off into its own place, and both in the target's time zone.

    An hour for which the target has no place is dropped, with a note in ``account``.
    """
    values = dict(row.values)
    hours = {}
    for column in target.columns:
        clock = _choose_clock(column, table, row, account) if column.kind == "tanggal" else None
        if clock is None:
            continue
        moment = _convert_hour(clock, values.get(column.place), target.zone, account)
        if moment.day is not None:
            values[column.place] = moment.day
        if _has_zoned_column(column, table, row):
            values[_name_hour_place(column.place)] = moment.hour
        else:
            hours[column.place] = moment.hour + _name_missing_zone(clock, column, target)
    return values | _place_hours(hours, target, row, account)


def _choose_clock(column: Field, table: Table, row: Record, account: Account) -> Clock | None:
    """Return the hour that goes with a date column, if it must be moved or converted; else None.

    Without a filled hour column, that is the hour in the date's cell. With one, an hour is returned only if a zone
    is named; a different hour in the date's cell is dropped, with a note.
    """
    hour_place = _name_hour_place(column.place)
    in_date_cell = None
    if column.place in row.values:
        in_date_cell = _read_clock(find_time(row.cells.get(column.place)), table, column.place)
    if hour_place not in row.values:
        return in_date_cell
    in_hour_column = _read_hour_column(column, table, row)
    is_same_hour = str(in_date_cell) == str(in_hour_column)  # whatever their zones
    if in_date_cell and not is_same_hour:
        account.note(f"Jam dalam kolom {column.title} tidak dipakai.")
        in_date_cell = None
    # An hour that has its own column already is touched only for its zone.
    return next((clock for clock in (in_hour_column, in_date_cell) if clock and clock.offset is not None), None)


def _read_hour_column(column: Field, table: Table, row: Record) -> Clock | None:
    """Return the hour that a row gives a date in a column of its own."""
    hour_place = _name_hour_place(column.place)
    return _read_clock(parse_clock(str(row.values.get(hour_place, ""))), table, hour_place)


def _has_zoned_column(column: Field, table: Table, row: Record) -> bool:
    beside = _read_hour_column(column, table, row)
    return beside is not None and beside.offset is not None


def _name_missing_zone(clock: Clock, column: Field, target: Target) -> str:
    """Return the target's zone as a suffix, such as ` WIB`, for an hour that came with a zone; else nothing.

    An hour that has its own column needs none, as the paper prints the zone there.
    """
    has_own_column = any(other.place == _name_hour_place(column.place) for other in target.columns)
    if clock.offset is None or not target.zone or has_own_column:
        return ""
    return f" {target.zone}"


def _place_hours(hours: Mapping[str, str], target: Target, row: Record, account: Account) -> dict[str, str]:
    """Return ``hours``, which are keyed by their dates' places, under the target's places for hours.

    Those of `mulai` and `selesai` become one text in `waktu`, if the row leaves that empty. Others go to `jam_<date>`,
    or are dropped with a note if the target has no such column.
    """
    titles = {column.place: column.title for column in target.columns}
    unplaced = dict(hours)
    placed = {}
    if "waktu" in titles and "waktu" not in row.values and "selesai" in hours:
        placed["waktu"] = _describe_span(unplaced.pop("mulai", ""), unplaced.pop("selesai"))
    for date_place, hour in unplaced.items():
        if _name_hour_place(date_place) in titles:
            placed[_name_hour_place(date_place)] = hour
        else:
            account.note(f"Jam dalam kolom {titles[date_place]} tidak dipakai.")
    return placed


def _describe_span(opens: str, closes: str) -> str:
    return f"mulai {opens}, sampai {closes}" if opens else f"sampai {closes}"


def _read_clock(clock: Clock | None, table: Table, place: str) -> Clock | None:
    """Return an hour with the zone that its column's heading names, unless it names its own."""
    if clock is None or clock.offset is not None:
        return clock
    words = re.findall("[A-Z]+", table.get_heading(place).upper())
    named = [ZONES[word] for word in words if word in ZONES]
    return clock._replace(offset=named[0].utcoffset(None)) if named else clock


def _convert_hour(clock: Clock, day: date | None, zone: str, account: Account) -> _Moment:
    """Return an hour and its day in a zone. If that cannot be done, the hour keeps and names its own zone."""
    if clock.offset is None or (zone and clock.offset == ZONES[zone].utcoffset(None)):
        return _Moment(day, str(clock))
    written_zone = _name_zone(clock.offset)
    if zone and day is not None:
        with suppress(ParseError, OverflowError):
            moment = clock.build_moment(day).astimezone(ZONES[zone])
            account.note(f"Jam dalam {written_zone} diubah ke {zone}, bersama tanggalnya.")
            return _Moment(moment.date(), f"{moment:%H.%M}")
    cause = "tanggal atau zonanya tidak terbaca" if zone else "zona waktu kantor belum diisi"
    account.note(f"Jam dalam {written_zone} tidak diubah, karena {cause}; periksa jam dan tanggalnya.")
    return _Moment(day, f"{clock} {written_zone}")


def _name_zone(offset: timedelta) -> str:
    """Return WIB, WITA or WIT for their offsets, and `UTC+05:30` or the like for any other."""
    for name, zone in ZONES.items():
        if zone.utcoffset(None) == offset:
            return name
    hours, minutes = divmod(abs(offset) // timedelta(minutes=1), 60)
    sign = "-" if offset < timedelta() else "+"
    return f"UTC{sign}{hours:02}:{minutes:02}" if offset else "UTC"
