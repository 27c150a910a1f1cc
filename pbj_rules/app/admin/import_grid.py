"""The preview of an import: each row of the file, whether it is taken, and what will be stored of it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from functools import cached_property
from math import ceil
from typing import Any, Final, NamedTuple

from attrs import Factory, frozen

from pbj_rules.importing.bill_columns import map_places
from pbj_rules.importing.incoming import AGENCY, Fault, Record
from pbj_rules.importing.item_values import compute_amount
from pbj_rules.importing.matching import Arrival, read_update
from pbj_rules.importing.tables.account import Account, RowKey
from pbj_rules.importing.tables.cells import Row, cell_text
from pbj_rules.importing.tables.layout import Field, Role
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.targets import PACKAGES_PLACE, Target
from pbj_rules.inputs.places import value_at
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.parse import format_value

__all__ = ["PAGE_ROWS", "Grid", "GridRow", "describe_update"]

PAGE_ROWS: Final = 200
_LONGEST_CELL: Final = 300


class GridRow(NamedTuple):
    """``cells``: as they will be stored if the row is taken, else as written. ``notes``: why, and what else happens."""

    sheet: str
    line: int
    is_taken: bool
    is_doubtful: bool
    cells: Sequence[str]
    amount: str
    notes: Sequence[str]


@frozen(slots=False)
class Grid:
    """``records``: the rows that were ticked, of which those with ``faults`` cannot be taken."""

    target: Target
    tables: Sequence[Table]
    records: Sequence[Record]
    faults: Sequence[Fault]
    arrival: Arrival
    account: Account
    ticks: Mapping[RowKey, bool] = Factory(dict)

    @property
    def page_count(self) -> int:
        return max(1, ceil(len(self._rows) / PAGE_ROWS))

    @cached_property
    def taken(self) -> dict[RowKey, Record]:
        """The rows that will be stored, or that are there already."""
        return {one.key: one for one in self.records if one.key not in self._faults}

    @cached_property
    def total(self) -> Decimal:
        """The sum of the ticked rows, less a ticked discount."""
        return sum(map(self._read_amount, self.taken.values()), Decimal(0)) - sum(self.account.discounts.values())

    def list_rows(self, page: int) -> list[GridRow]:
        """Return the rows of a page, counted from 1."""
        return [self._describe(*one) for one in self._rows[(page - 1) * PAGE_ROWS : page * PAGE_ROWS]]

    @cached_property
    def _rows(self) -> list[tuple[Table, Row]]:
        """One page keeps the file's order. Of more, the doubtful rows come first, then the taken ones."""
        rows = [(table, row) for table in self.tables for row in table.sheet.rows() if row.line > table.line]
        doubtful = self.account.doubts.keys() | self._faults.keys()

        def rank(one: tuple[Table, Row]) -> tuple[bool, bool]:
            key = one[0].sheet.name, one[1].line
            # As before any tick, so that ticking moves no row to another page.
            return key not in doubtful, self.ticks.get(key, key not in self.taken)

        return sorted(rows, key=rank) if len(rows) > PAGE_ROWS else rows

    @cached_property
    def _faults(self) -> dict[RowKey, Fault]:
        return {(one.sheet, one.row): one for one in reversed(self.faults)}

    def _describe(self, table: Table, row: Row) -> GridRow:
        key = (table.sheet.name, row.line)
        record, fault, discount = self.taken.get(key), self._faults.get(key), self.account.discounts.get(key)
        amount = -discount if discount else record and self._read_amount(record)
        doubt = self.account.doubts.get(key)
        notes = [doubt or self.account.reasons.get(key, "")]
        if fault:
            notes.append(": ".join(filter(None, (fault.heading, fault.problem.message))))
        if record:
            notes += self._describe_effect(table, record)
        return GridRow(
            sheet=table.sheet.name,
            line=row.line,
            is_taken=bool(record or discount),
            is_doubtful=bool(doubt or fault),
            cells=[self._format_cell(table, row, record, at) for at in range(len(self.tables[0].headings))],
            amount=rupiah(amount) if amount else "",
            notes=[note for note in notes if note],
        )

    def _format_cell(self, table: Table, row: Row, record: Record | None, at: int) -> str:
        """Another sheet may have its columns in another order than the first, whose headings the grid has."""
        first = self.tables[0]
        field = first.fields[at]
        if record and field and not field.place.startswith("_"):
            return format_value(field.kind, value_at(record.value, field.place))
        if table.headings != first.headings:
            at = table.headings.index(first.headings[at]) if first.headings[at] in table.headings else len(row.cells)
        return "".join(map(cell_text, row.cells[at : at + 1]))[:_LONGEST_CELL]

    def _describe_effect(self, table: Table, record: Record) -> Iterator[str]:
        stored = self.arrival.matched.get(record.key)
        if stored is not None:
            yield describe_update(self.target.columns, stored, record.value) or "sudah ada, tetap sama"
        elif AGENCY in record.value and AGENCY not in table.header.places:
            yield str(record.value[AGENCY])

    def _read_amount(self, record: Record) -> Decimal:
        if self.target.place == PACKAGES_PLACE:
            return Decimal(record.value.get("pagu") or 0)
        places = map_places(self.target.columns)
        values = {place: record.value[place] for place in places.values() if place in record.value}
        for role in (Role.PRICE, Role.AMOUNT):  # a file holds an amount with sen as text
            if values.get(places.get(role, "")):
                values[places[role]] = Decimal(values[places[role]] or 0)
        return Decimal(compute_amount(values, places))


def describe_update(columns: Sequence[Field], stored: Mapping[str, Any], row: Mapping[str, Any]) -> str:
    """Return whose package a row changes, with each old and new value; an empty text if it changes nothing."""
    fields = {one.place: one for one in columns}
    changes = []
    for place, new in read_update(stored, row).items():
        if (old := value_at(stored, place)) != new:
            title, kind = (fields[place].title, fields[place].kind) if place in fields else (place, "")
            changes.append(f"{title} dari {format_value(kind, old) or '(kosong)'} menjadi {format_value(kind, new)}")
    owner = f" milik {stored[AGENCY]}" if AGENCY in stored else ""
    return f"memperbarui “{stored.get('nama', '')}”{owner}: {'; '.join(changes)}" if changes else ""
