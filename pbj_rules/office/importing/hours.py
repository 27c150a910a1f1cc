"""Keeps the hour that a table writes after a date, as SPSE's schedule does, and converts it to the paper's zone."""

from __future__ import annotations

import re
from collections.abc import Iterable
from contextlib import suppress
from datetime import timedelta
from typing import Any

from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.cells import Row
from pbj_rules.documents.tables.layout import Field
from pbj_rules.documents.tables.reader import Record, Table
from pbj_rules.office.importing.targets import Target
from pbj_rules.values.convention import ParseError
from pbj_rules.values.dates import find_time, parse_clock
from pbj_rules.values.zones import ZONES, Clock


def omit_hour_columns(columns: list[Field], rows: Iterable[Row]) -> list[Field]:
    """Return the columns for cells without headings. Two dates with hours are SPSE's, which adds no column of ours."""
    dates = {column.place for column in columns if column.kind == "tanggal"}
    timed = (str(cell) for row in rows for cell in row.cells if find_time(cell))
    if len(dates) < 2 or not any(re.search(r"\b[0-9]{4}\b", cell) for cell in timed):
        return columns
    hours = {"waktu", *(f"jam_{place}" for place in dates)}
    last = max(number for number, column in enumerate(columns) if column.place in dates)
    return [columns[0], *(column for column in columns[1 : last + 1] if column.place not in hours)]


def add_hours(target: Target, table: Table, row: Record, account: Account) -> dict[str, Any]:
    """Return a row's values with each date's hour in its own column, and both in the target's zone.

    An hour without a place is reported.
    """
    values = dict(row.values)
    titles = {column.place: column.title for column in target.columns}
    hours = {}
    for place in (column.place for column in target.columns if column.kind == "tanggal"):
        sibling = f"jam_{place}"
        beside = _read_clock(parse_clock(str(values.get(sibling, ""))), table, sibling)
        within = _read_clock(find_time(row.cells.get(place)), table, place) if place in values else None
        if within and sibling in values and str(within) != str(beside):
            account.note(f"Jam dalam kolom {titles[place]} tidak dipakai.")
            within = None
        if beside and beside.offset is not None:
            values[sibling] = _convert_hour(beside, values, place, target.zone, account)
        elif within and (within.offset is not None or sibling not in values):
            hours[place] = _convert_hour(within, values, place, target.zone, account)
            if within.offset is not None and target.zone and sibling not in titles:
                hours[place] += f" {target.zone}"  # only beside its own column does a paper print the zone
    if "waktu" in titles and "waktu" not in values and "selesai" in hours:
        opens, closes = hours.pop("mulai", ""), hours.pop("selesai")
        values["waktu"] = f"mulai {opens}, sampai {closes}" if opens else f"sampai {closes}"
    for place, hour in hours.items():
        if f"jam_{place}" in titles:
            values[f"jam_{place}"] = hour
        else:
            account.note(f"Jam dalam kolom {titles[place]} tidak dipakai.")
    return values


def _read_clock(clock: Clock | None, table: Table, place: str) -> Clock | None:
    """Return an hour with the zone that its column's heading names, unless it names its own."""
    if clock is None or clock.offset is not None:
        return clock
    words = re.findall("[A-Z]+", table.get_heading(place).upper())
    named = [ZONES[word] for word in words if word in ZONES]
    return clock._replace(offset=named[0].utcoffset(None)) if named else clock


def _convert_hour(clock: Clock, values: dict[str, Any], place: str, zone: str, account: Account) -> str:
    """Return an hour in a zone, and move the date at ``place`` with it. If that cannot be done, keep its own zone."""
    if clock.offset is None or (zone and clock.offset == ZONES[zone].utcoffset(None)):
        return str(clock)
    written = _name_zone(clock.offset)
    if zone and place in values:
        with suppress(ParseError, OverflowError):
            moment = clock.build_moment(values[place]).astimezone(ZONES[zone])
            values[place] = moment.date()
            account.note(f"Jam dalam {written} diubah ke {zone}, bersama tanggalnya.")
            return f"{moment:%H.%M}"
    cause = "tanggal atau zonanya tidak terbaca" if zone else "zona waktu kantor belum diisi"
    account.note(f"Jam dalam {written} tidak diubah, karena {cause}; periksa jam dan tanggalnya.")
    return f"{clock} {written}"


def _name_zone(offset: timedelta) -> str:
    for name, zone in ZONES.items():
        if zone.utcoffset(None) == offset:
            return name
    hours, minutes = divmod(abs(offset) // timedelta(minutes=1), 60)
    sign = "-" if offset < timedelta() else "+"
    return f"UTC{sign}{hours:02}:{minutes:02}" if offset else "UTC"
