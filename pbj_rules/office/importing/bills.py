"""What is particular to a bill of quantities (RAB): the roles of its columns, split cells, and units."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import count, islice
from typing import Any, Final

from attrs import evolve

from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.cells import BadCell, Cell, Row, cell_text, trim_cells
from pbj_rules.documents.tables.layout import Field, Role, is_unit
from pbj_rules.documents.tables.reader import Record, Table
from pbj_rules.documents.tables.rows import is_figure, is_ordinal
from pbj_rules.documents.tables.vocabulary import is_blank, matches
from pbj_rules.office.importing.subtotals import Line, drop_subtotals
from pbj_rules.values.quantities import quantity_unit

__all__ = ["assign_roles", "bill_aliases", "correct_fields", "guess_description", "read_items"]

_UNIT: Final = Field("_satuan", title="satuan", role=Role.UNIT)
_AMOUNT: Final = Field("_jumlah", "rupiah", title="jumlah harga (tidak disimpan)", role=Role.AMOUNT)
_SAMPLE_ROWS: Final = 20
_ROLES: Final = {role.value: role for role in Role} | {"kuantitas": Role.QUANTITY}


def assign_roles(columns: Sequence[Field]) -> list[Field]:
    """The columns with their roles if they make a bill, plus helpers for a unit and an amount that it lacks."""
    roles = {_ROLES.get(column.place) for column in columns}
    if Role.DESCRIPTION not in roles or roles.isdisjoint({Role.QUANTITY, Role.PRICE}):
        return list(columns)
    assigned = []
    for column in columns:
        assigned.append(evolve(column, role=_ROLES.get(column.place)))
        if assigned[-1].role is Role.QUANTITY and Role.UNIT not in roles:
            assigned.append(_UNIT)
    return [*assigned, _AMOUNT] if Role.PRICE in roles and Role.AMOUNT not in roles else assigned


def bill_aliases(columns: Sequence[Field], aliases: Mapping[str, str]) -> dict[str, str]:
    """The `rab` aliases, which name roles, as places of these columns."""
    places = {column.role.value: column.place for column in columns if column.role}
    return {heading: places[role] for heading, role in aliases.items() if role in places}


def correct_fields(
    headings: Sequence[str], found: Sequence[Field | None], columns: Sequence[Field]
) -> list[Field | None]:
    """Settle headings whose meaning depends on their position."""
    by_role = {column.role: column for column in columns}
    fields = list(found)
    roles = [field.role if field else None for field in fields]
    for at, heading in enumerate(headings):
        before_price = not {Role.PRICE, Role.UNIT}.isdisjoint(roles[at + 1 :])
        if Role.QUANTITY not in roles and matches("volume", heading) and before_price:
            roles[at], fields[at] = Role.QUANTITY, by_role.get(Role.QUANTITY)
        elif Role.UNIT not in roles and not heading and at and roles[at - 1] is Role.QUANTITY:
            roles[at], fields[at] = Role.UNIT, by_role.get(Role.UNIT)
    return fields


def guess_description(table: Table, columns: Sequence[Field], unknown: Sequence[int]) -> Table:
    """Bills call their items anything: without a known heading, take the first ``unknown`` column of words."""
    description = next((column for column in columns if column.role is Role.DESCRIPTION), None)
    if description is None or description in table.fields or len(table.header.places) < 2:
        return table
    rows = list(islice(table.rows(Account()), _SAMPLE_ROWS))
    for at in unknown:
        cells = [cell for row in rows for cell in row.cells[at : at + 1] if cell]
        words = [cell for cell in cells if not is_figure(cell) and re.search("[A-Za-z]{4}", cell_text(cell))]
        if table.fields[at] is None and 2 * len(words) > len(rows):
            return table.with_fields([*table.fields[:at], description, *table.fields[at + 1 :]])
    return table


def read_items(table: Table, account: Account) -> Iterator[Record]:
    """The items of a bill. Sections, totals and taxes are recorded in ``account``."""
    numbers = {row.line: _find_number(row) for row in table.sheet.rows()}
    table = _join_split_cells(table)
    places = {field.role: field.place for field in table.fields if field and field.role}
    records = {record.line: _excuse_lost_amount(record, places, account) for record in table.records(account)}
    lines = [Line.from_record(record, places, numbers[record.line]) for record in records.values()]
    skipped = (row for row in table.sheet.rows() if row.line > table.line and row.line not in records)
    amounts = (table.converter.convert(row).values.get(places.get(Role.AMOUNT, ""), 0) for row in skipped)
    stated = [amount for amount in amounts if amount > len(table.fields)]  # not the number of the column
    for line in drop_subtotals(lines, stated, account) if Role.DESCRIPTION in places else lines:
        values = _join_unit(line.record.values, places.get(Role.QUANTITY, ""))
        if not line.amount and places.get(Role.PRICE) not in values:  # a formula that still waits for its price
            values.pop(places.get(Role.AMOUNT, ""), None)
        yield evolve(line.record, values=values)


def _excuse_lost_amount(record: Record, places: Mapping[Role, str], account: Account) -> Record:
    """A formula without a stored value costs nothing where the paper multiplies quantity and price itself."""
    amount = places.get(Role.AMOUNT, "")
    computable = all(places.get(role) in record.values for role in (Role.QUANTITY, Role.PRICE))
    if not computable or not isinstance(record.cells.get(amount), BadCell):
        return record
    account.note("Jumlah harga yang rumusnya tidak mempunyai nilai dihitung dari volume dan harga satuan.")
    return evolve(record, problems=tuple(one for one in record.problems if one.path != amount))


def _find_number(row: Row) -> str:
    first = next((cell for cell in row.cells if cell is not None), None)
    number = cell_text(first).replace(",", ".").partition(" ")[0]
    return number.strip("().") if is_ordinal(number) else ""


def _join_unit(values: Mapping[str, Any], quantity: str) -> dict[str, Any]:
    joined = {place: value for place, value in values.items() if place not in (_UNIT.place, _AMOUNT.place)}
    unit = values.get(_UNIT.place)
    if unit and quantity in values and quantity_unit(values[quantity]) != unit:
        joined[quantity] = f"{values[quantity]} {unit}"
    return joined


def _join_split_cells(table: Table) -> Table:
    """A merged heading may cover several columns: an indented description, or `Rp` apart from its amount."""
    if not table.header.rows:
        return table
    width = len(table.headings)
    blank = {at for at in range(width) if not table.headings[at] and not table.fields[at]} | {width}
    spans = [
        (at, end, field.role)
        for at, field in enumerate(table.fields)
        if field and field.role and (end := next(one for one in count(at + 1) if one not in blank)) > at + 1
    ]

    def join(row: Row) -> Row:
        cells: list[Cell] = [*row.cells, *[None] * (width + 1 - len(row.cells))]
        for start, end, role in spans if any(map(is_figure, cells)) else ():
            parts = [cell for cell in cells[start:end] if not is_blank(cell) and not is_unit(cell_text(cell))]
            if role is Role.DESCRIPTION and len(parts) > 1 and end <= width:
                parts = [" ".join(map(cell_text, parts[1:] if is_ordinal(parts[0]) else parts))]
            if len(parts) < 2 and (end <= width or is_unit(cell_text(cells[start]))):
                cells[start:end] = [*parts, *[None] * (end - start - len(parts))]
        return row._replace(cells=trim_cells(cells))

    return evolve(table, sheet=evolve(table.sheet, rows=lambda: map(join, table.sheet.rows())))
