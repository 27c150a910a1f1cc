"""Keeps the hour that a table writes after a date, as SPSE's schedule does."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any

from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.cells import Row
from pbj_rules.documents.tables.layout import Field
from pbj_rules.documents.tables.reader import Record
from pbj_rules.office.importing.targets import Target
from pbj_rules.values.dates import find_time


def omit_hour_columns(columns: list[Field], rows: Iterable[Row]) -> list[Field]:
    """Return the columns for cells without headings. Two dates with hours are SPSE's, which adds no column of ours."""
    dates = {column.place for column in columns if column.kind == "tanggal"}
    timed = (str(cell) for row in rows for cell in row.cells if find_time(cell))
    if len(dates) < 2 or not any(re.search(r"\b[0-9]{4}\b", cell) for cell in timed):
        return columns
    hours = {"waktu", *(f"jam_{place}" for place in dates)}
    last = max(number for number, column in enumerate(columns) if column.place in dates)
    return [columns[0], *(column for column in columns[1 : last + 1] if column.place not in hours)]


def add_hours(target: Target, row: Record, account: Account) -> dict[str, Any]:
    """Return a row's values with each date's hour in its own column. An hour without a place is reported."""
    values = dict(row.values)
    titles = {column.place: column.title for column in target.columns}
    hours = {}
    for column in target.columns:
        if column.kind == "tanggal" and column.place in values:
            hours[column.place] = find_time(row.cells.get(column.place))
    if "waktu" in titles and "waktu" not in values and hours.get("selesai"):
        opens, closes = hours.pop("mulai", ""), hours.pop("selesai")
        values["waktu"] = f"mulai {opens}, sampai {closes}" if opens else f"sampai {closes}"
    for place, hour in hours.items():
        if not hour:
            continue
        sibling = f"jam_{place}"
        if sibling not in titles or values.setdefault(sibling, hour) != hour:
            account.note(f"Jam dalam kolom {titles[place]} tidak dipakai.")
    return values
