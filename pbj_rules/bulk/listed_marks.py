"""What a blacklist's row says besides its values: a remark, a strike, or dates that a spreadsheet half converted."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from datetime import date
from typing import Any, Final

from attrs import frozen

from pbj_rules.bulk.listed_periods import PERIOD
from pbj_rules.engine.sanctions.revocations import mentions_revocation
from pbj_rules.engine.sanctions.vocabulary import parse_status
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Cell, Row, cell_text
from pbj_rules.importing.tables.layout import find_alias
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.vocabulary import UNUSED, is_blank, mentions
from pbj_rules.inputs.shapes import Flag
from pbj_rules.values.dates import find_date

__all__ = ["MARKS", "REVOKED_ON", "STATUS_DAYS", "RowMarks"]

MARKS: Final = ("keterangan", "dicoret", "tanggal_campur")  # the keys of an entry that no single column gives
REVOKED_ON: Final = "tanggal_pencabutan"  # a column that gives the day of the status, and speaks of a revocation too
STATUS_DAYS: Final = (REVOKED_ON, "tanggal_status")
_DAYS: Final = ("mulai", "selesai", *STATUS_DAYS)
_ISO: Final = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")  # how a converted date is saved as CSV


@frozen
class RowMarks:
    """``remarks``: the columns with remarks; those without a heading count too.

    ``unread``: the other columns whose text no entry keeps.
    """

    table: Table
    remarks: Collection[int]
    unread: Collection[int]
    has_mixed_dates: bool

    @classmethod
    def of(cls, table: Table, account: Account, aliases: Mapping[str, str]) -> RowMarks:
        """Examine a table, and record in the account what it found."""
        remarks, unread = [], []
        for at, (heading, field) in enumerate(zip(table.headings, table.fields, strict=True)):
            if field is not None:
                if field.place in (PERIOD, REVOKED_ON):
                    unread.append(at)
            elif mentions("kolom_keterangan", heading) and find_alias(aliases, heading) != UNUSED:
                remarks.append(at)
                account.unused = [unused for unused in account.unused if unused != heading]
            else:
                unread.append(at)
        if mixed := _list_mixed_columns(table):
            names = " dan ".join(mixed)
            account.note(
                f"Kolom {names} bercampur teks dan tanggal, jadi hari dan bulannya mungkin tertukar: "
                "sanksi yang tampak sudah lewat akan ditanyakan. Tulis semuanya dalam satu bentuk, lalu impor lagi."
            )
        return cls(table, remarks, unread, bool(mixed))

    def read(self, row: Row, entry: Mapping[str, Any]) -> dict[str, Any]:
        """Return the keys that a row's entry gets."""
        cells = (cell for at, cell in enumerate(row.cells) if at in self.remarks or at >= len(self.table.headings))
        texts = [cell_text(cell) for cell in cells if not is_blank(cell)]
        remark = "" if row.problem else "; ".join([*texts, *self._list_revocations(row, entry)])
        marks = dict(zip(MARKS, (remark, self.table.is_struck(row), self.has_mixed_dates), strict=True))
        return {key: value for key, value in marks.items() if value}

    def _list_revocations(self, row: Row, entry: Mapping[str, Any]) -> Iterator[str]:
        """Yield what speaks of a revocation outside an entry's columns: a cell, its heading, or the sheet's name.

        If a revocation lacks its day, any date after the sanction began may be that day, whatever its heading.
        """
        lacks_day = parse_status(entry.get("status")) == "dibatalkan" and "tanggal_status" not in entry
        for at in self.unread:
            cell = row.cells[at] if at < len(row.cells) else None
            if is_blank(cell) or Flag.meant(cell) is False:
                continue
            text = f"{self.table.headings[at]}: {cell_text(cell)}"
            may_be_day = lacks_day and self.table.fields[at] is None and _may_follow(cell, entry.get("mulai"))
            if may_be_day or mentions_revocation(text):
                yield text
        if mentions_revocation(self.table.sheet.name):
            yield f"lembar {self.table.sheet.name}"


def _may_follow(cell: Cell, start: date | None) -> bool:
    """Return whether a cell has a date that is not known to lie on or before a day."""
    found = find_date(cell_text(cell))
    return bool(found.problem) or any(start is None or day > start for day in found.days)


def _list_mixed_columns(table: Table) -> list[str]:
    """Return the headings of the date columns that hold dates in more than one form."""
    forms: dict[int, set[str]] = {
        at: set() for at, field in enumerate(table.fields) if field is not None and field.place in _DAYS
    }
    for row in table.sheet.rows():
        if row.line <= table.line or row.problem:
            continue
        for at, found in forms.items():
            cell = row.cells[at] if at < len(row.cells) else None
            if (form := _name_form(cell)) and form not in found and _is_date(cell):
                found.add(form)
    # Revocations are few, so all of them may have been converted.
    has_text = any("text" in found for found in forms.values())
    revoked = [at for at, field in enumerate(table.fields) if field is not None and field.place in STATUS_DAYS]
    mixed = [at for at, found in forms.items() if len(found) > 1 or (at in revoked and has_text and found - {"text"})]
    return [table.headings[at] for at in mixed]


def _name_form(cell: Cell) -> str:
    if isinstance(cell, str):
        return "iso" if _ISO.match(cell) else "text"
    return "" if cell is None else "converted"


def _is_date(cell: Cell) -> bool:
    """A word such as "seterusnya" is not a date that a spreadsheet failed to convert."""
    return not isinstance(cell, str) or find_date(cell).day is not None
