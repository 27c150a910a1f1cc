"""Finds the column whose cells are whole case files, whatever it is called and wherever it stands."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import islice
from typing import Final

from pbj_rules.bulk.case_headings import CaseHeadings
from pbj_rules.bulk.columns import WHOLE_CASE
from pbj_rules.importing.tables.cells import Cell, Row, Sheet
from pbj_rules.importing.tables.headings import SEARCHED_ROWS, Header
from pbj_rules.importing.tables.reader import Table

__all__ = ["find_whole_cases", "is_case"]

_KEYS: Final = ("kasus", "sop", "fakta")  # no part of a case has one of these
_JSON_CASE: Final = re.compile(rf'(?s)\s*\{{.*?"(?:{"|".join(_KEYS)})"\s*:')


def find_whole_cases(sheet: Sheet, headings: CaseHeadings) -> Table | None:
    """Return a sheet as a table of whole cases, if it is one. Only columns that state a place are read beside them."""
    top, *rows = list(islice(sheet.rows(), SEARCHED_ROWS)) or [Row(0, ())]
    names = tuple(str(cell or "") for cell in top.cells)
    named = [at for at, name in enumerate(names) if name and not name.startswith("__")]  # pandas adds its index
    cells = {at: [row.cells[at] for row in rows if at < len(row.cells) <= len(names)] for at in named}
    holding = [at for at in named if any(map(is_case, cells[at]))]
    is_lone = len(named) == 1 and any(str(cell).startswith("{") for cell in cells[named[0]])
    if not (holding or is_lone):
        return None
    column = (holding or named)[0]
    places = [
        headings.find_stated_place(name) if at in named and at != column else None for at, name in enumerate(names)
    ]
    if _is_flattened([headings.columns.find_place(name) for name, place in zip(names, places, strict=True) if place]):
        return None
    fields = [headings.columns.make_field(place) if place else None for place in places]
    fields[column] = WHOLE_CASE
    return Table(sheet, Header((top,), names, tuple(fields))).with_fields(fields)


def is_case(cell: Cell) -> bool:
    """Return whether a cell holds a case file, as a structure or as JSON, which may be broken."""
    if isinstance(cell, dict):
        return not cell.keys().isdisjoint(_KEYS)
    return isinstance(cell, str) and _JSON_CASE.match(cell) is not None


def _is_flattened(places: Sequence[str | None]) -> bool:
    """Return whether the other columns hold the cases, so that the JSON is only what they were made from."""
    parts = {place.partition(".")[0] for place in places if place}
    return parts >= {"kasus", "sop"} and not parts.isdisjoint({"fakta", "paket"})
