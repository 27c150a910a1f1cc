"""What is particular to a bill of quantities (RAB): split cells, the unit column, and subtotals without a label."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import accumulate, count, takewhile
from typing import Any, Final

from attrs import evolve

from pbj_rules.tables.account import Account
from pbj_rules.tables.cells import Cell, Row, cell_text, trim_cells
from pbj_rules.tables.layout import Field, Role, is_unit
from pbj_rules.tables.reader import Record, Table
from pbj_rules.tables.rows import SECTION, TOTAL, is_figure, is_ordinal, is_section_number
from pbj_rules.tables.vocabulary import is_blank, matches
from pbj_rules.values.quantities import quantity_amount, quantity_unit

__all__ = ["assign_roles", "bill_aliases", "correct_fields", "read_items"]

_UNIT: Final = Field("_satuan", title="satuan", role=Role.UNIT)
_AMOUNT: Final = Field("_jumlah", "rupiah", title="jumlah harga (tidak disimpan)", role=Role.AMOUNT)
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


def read_items(table: Table, account: Account) -> Iterator[Record]:
    """The items of a bill. Sections, totals and taxes are recorded in ``account``."""
    numbered = {row.line for row in table.sheet.rows() if any(map(is_section_number, row.cells[:2]))}
    places = {field.role: field.place for field in table.fields if field and field.role}
    records = list(_join_split_cells(table).records(account))
    rows = [{role: one.values[place] for role, place in places.items() if place in one.values} for one in records]
    amounts = list(map(_amount, rows))
    # Only a row with nothing but an amount can be the sum of others.
    bare = [Role.AMOUNT in row and not row.get(Role.QUANTITY) and not row.get(Role.PRICE) for row in rows]
    priced = [0 if lone else amount for amount, lone in zip(amounts, bare, strict=True)]
    least = 2 if all(bare) else 1  # equal neighbours are common where every row is a lump sum
    taken: list[Decimal] = []
    for at, (record, row) in enumerate(zip(records, rows, strict=True)):
        label = row.get(Role.DESCRIPTION, "")
        if bare[at] and Role.UNIT not in row and Role.DESCRIPTION in places:
            if not label or (matches("mungkin_jumlah", label) and _is_sum(amounts[at], taken[::-1], least)):
                account.skip(record.line, TOTAL, record.sheet)
                continue
            heads = record.line in numbered or (label.isupper() and not all(bare))
            if heads and any(_is_sum(amounts[at], below[at + 1 :], least) for below in (priced, amounts)):
                account.skip(record.line, SECTION, record.sheet)
                continue
            if not all(bare):
                account.note(f"Baris {record.line} (“{label:.40}”) diambil tanpa volume dan harga satuan; periksalah.")
        taken.append(amounts[at])
        yield evolve(record, values=_join_unit(record.values, places.get(Role.QUANTITY, "")))


def _amount(row: Mapping[Role, Any]) -> Decimal:
    quantity = quantity_amount(str(row.get(Role.QUANTITY, ""))) or 0
    return Decimal(row.get(Role.AMOUNT) or quantity * row.get(Role.PRICE, 0))


def _is_sum(amount: Decimal, parts: Sequence[Decimal | int], least: int) -> bool:
    """Whether the first ``least`` or more parts add up to the amount; each may have been rounded to a rupiah."""
    sums = takewhile(lambda total: total <= amount + len(parts), accumulate(filter(None, parts)))
    return any(number >= least and abs(amount - total) <= number for number, total in enumerate(sums, 1))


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
