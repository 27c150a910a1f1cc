"""A blacklist's column that has both days of a sanction in one cell."""

from __future__ import annotations

import re
from contextlib import suppress
from datetime import date
from typing import Any, Final

from attrs import frozen

from pbj_rules.importing.tables.reader import Table
from pbj_rules.values.columns import ColumnScanner
from pbj_rules.values.convention import DAY_FIRST, Convention, ParseError
from pbj_rules.values.dates import find_date, parse_date

__all__ = ["PERIOD", "Periods"]

PERIOD: Final = "masa"
_DAYS: Final = ("mulai", "selesai")
_UNTIL: Final = re.compile(r"\s(?:s\.?/?d\.?|sampai(?: dengan)?|hingga|[-\u2013])\s", re.IGNORECASE)


@frozen
class Periods:
    """``convention``: the order of day and month that the column's cells prove."""

    convention: Convention

    @classmethod
    def of(cls, table: Table) -> Periods:
        """Examine the column of a table, if it has one."""
        scanner = ColumnScanner("tanggal")
        columns = [at for at, field in enumerate(table.fields) if field is not None and field.place == PERIOD]
        for row in table.sheet.rows() if columns else ():
            for cell in row.cells[columns[0] : columns[0] + 1]:
                if isinstance(cell, str) and row.line > table.line:
                    for half in _UNTIL.split(cell):
                        scanner.add(half)
        return cls(scanner.convention())

    def apply(self, entry: dict[str, Any]) -> dict[str, Any]:
        """Return an entry with the days of its period. A day that its own column gives otherwise becomes unknown."""
        entry = dict(entry)
        period = entry.pop(PERIOD, "")
        halves = _UNTIL.split(period)
        if len(halves) != len(_DAYS):
            return entry
        for key, half in zip(_DAYS, halves, strict=True):
            day = self._read_day(half)
            if day is not None and entry.setdefault(key, day) != day:
                del entry[key]
        return entry

    def _read_day(self, text: str) -> date | None:
        with suppress(ParseError):
            return parse_date(text, self.convention)
        # Among other words, only the Indonesian order is read. A second date may be an extension.
        days = find_date(text).days if self.convention.date_order == DAY_FIRST else ()
        return days[0] if len(days) == 1 else None
