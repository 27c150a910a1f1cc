"""A table on a stage's form: its summary, and inputs for its blank cells."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Final

from attrs import evolve, frozen

from pbj_rules.app.editor.inputs import Input
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import called, entries_in, entry_of
from pbj_rules.app.workflow.tables import describe_table, list_rows
from pbj_rules.inputs.places import strip_indexes

_CELL: Final = re.compile(r"(isian\.[^.]+\.[^\[]+)\[([0-9]+)\]\..+")


@frozen
class Table:
    """A table that can be pasted. ``rows``: the blank cells, under the name of their row.

    ``offers_none``: it may be empty, and has nothing that saying so would discard.
    """

    place: str
    title: str
    columns: tuple[str, ...]
    summary: str
    count: int
    rows: Mapping[str, list[Input]]
    offers_none: bool = False

    @property
    def cells(self) -> list[Input]:
        """The inputs of all its rows."""
        return [cell for row in self.rows.values() for cell in row]


def find_table(place: str) -> str:
    """Return the place of the paper's table that has this cell; an empty text for any other place."""
    found = _CELL.fullmatch(place)
    return found[1] if found else ""


def can_be_none(package: Package, place: str) -> bool:
    """Return whether a table may be empty and has no typed or proposed row."""
    entry = entry_of(package, place)
    return entry is not None and entry.may_be_empty and not any(list_rows(package, place))


def build_table(package: Package, place: str, cells: Iterable[Input], printed: Mapping[str, object]) -> Table:
    """Return the table at a place with inputs for its blank ``cells``. ``printed``: what the drafts say, by place."""
    columns = entries_in(package, place)
    count = len(list_rows(package, place))
    rows: dict[str, list[Input]] = {}
    for cell in cells:
        number = cell.place.removeprefix(f"{place}[").partition("]")[0]
        title = _name_row(number, printed.get(f"{place}[{number}].{columns[0].name}"), count)
        mark = _find_mark(package, cell.place, printed)
        rows.setdefault(title, []).append(evolve(cell, title=cell.title.rpartition(": ")[2], mark=mark))
    titles = tuple(column.title for column in columns if column.required and not column.columns)
    summary = describe_table(package, place) if count else ""
    return Table(place, called(package, place), titles, summary, count, rows, can_be_none(package, place))


def _find_mark(package: Package, cell: str, printed: Mapping[str, object]) -> str:
    """Return the text that "Tandai semua" enters in a cell; an empty one if it leaves the cell alone."""
    mark = package.office.templates.definitions.form.marks.get(strip_indexes(cell))
    if mark is None:
        return ""
    row = cell.rpartition(".")[0]
    return str(printed.get(f"{row}.{mark.column}") or mark.text)


def _name_row(number: str, first_cell: object, count: int) -> str:
    """Return the heading of a row: its first cell, else its number; nothing for the only row of a table."""
    if first_cell:
        return f"{number}. {first_cell}"
    return f"Butir ke-{number}" if count > 1 else ""
