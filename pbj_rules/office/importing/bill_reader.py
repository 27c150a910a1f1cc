"""Reads the items of a bill, with the result of its checks."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from decimal import Decimal
from math import inf
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.cells import BadCell, Row, cell_text
from pbj_rules.documents.tables.layout import Field, Role
from pbj_rules.documents.tables.reader import Record, Table
from pbj_rules.documents.tables.rows import SECTION, TOTAL, is_figure, is_ordinal
from pbj_rules.documents.tables.vocabulary import is_blank, matches
from pbj_rules.office.importing.bill_checks import (
    check_discounts,
    check_rows,
    check_scale,
    check_tax,
    find_tax,
    multiply,
)
from pbj_rules.office.importing.bill_columns import (
    find_product,
    join_split_cells,
    list_rivals,
    locate_roles,
    names_units,
)
from pbj_rules.office.importing.descriptions import Label, join_descriptions
from pbj_rules.office.importing.discounts import find_discounts
from pbj_rules.office.importing.products import Figures, Product, read_number
from pbj_rules.office.importing.subtotals import Line, Stated, Sums, find_items
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.money import Money
from pbj_rules.values.numbers import format_number
from pbj_rules.values.parse import parse_value
from pbj_rules.values.quantities import quantity_amount, quantity_unit

__all__ = ["Bill", "read_as_items", "read_bill"]

_ZERO: Final = Decimal(0)
_FACTOR: Final = "_faktor"
_PRICE_PART: Final = "_harga"
_ANALYSIS_ROWS: Final = 15  # a printed page of a long bill has more
_LUMP_SUM: Final = re.compile(r"(?i)(?:1(?:[.,]0+)? ?)?(?:l[./]?s\.?|lump? ?sum|paket|pkt)")
_CODE: Final = re.compile(r"[0-9]+(?:\.[0-9]+)+\.?")


@frozen
class Bill:
    """``records``: the items as they are stored. ``prices``: the unit prices of those that are no lump sum.

    ``repeats``: it is many small tables under the same headings, without a grand total, as a price analysis is.
    ``lumps``: the amounts of the items without a measured volume. ``tax``: as `find_tax` gives it.
    """

    records: Sequence[Record]
    total: Money
    prices: frozenset[int]
    subtotals: frozenset[int]
    repeats: bool
    lumps: frozenset[int]
    tax: tuple[Money, Money] | None


class _Skips(Account):
    """Holds back the skipped rows, some of which turn out to be part of a description."""

    def __init__(self) -> None:
        super().__init__()
        self.by_line: dict[int, str] = {}

    def skip(self, line: int, reason: str, sheet: str = "") -> None:  # noqa: ARG002
        self.by_line[line] = reason


def read_bill(table: Table, account: Account, *, one_of_several: bool = False, takes_discount: bool = False) -> Bill:
    """Sections, totals, taxes and the result of the checks are recorded in ``account``.

    ``takes_discount``: the paper has a field for a discount before tax.
    """
    roles, skips = locate_roles(table), _Skips()
    numbers = {row.line: _find_number(row, roles) for row in table.sheet.rows()}
    table = join_split_cells(table)
    figures = Figures.from_table(table)
    products = figures.find_products()
    product = find_product(products, roles)
    if product:
        table = _add_helpers(table, product)
        account.unused = [one for one in account.unused if one in table.unused]
    places = {field.role: field.place for field in table.fields if field and field.role}
    records = (_excuse_lost_amount(_merge_helpers(one, table), places, skips) for one in table.records(skips))
    lines = [Line.from_record(_complete_lump_sum(record, table), places, numbers[record.line]) for record in records]
    rows = {row.line: row for row in table.sheet.rows() if row.line in skips.by_line}
    stated = [one for row in rows.values() if row.line > table.line and (one := _read_stated(table, row))]
    untaxed = [one for one in stated if not one.amount]
    stated = [one for one in stated if one.amount]
    lines, cuts, reduced = find_discounts(table, lines, stated)
    stated = sorted((*stated, *reduced))
    skips.by_line |= {one.line: "diskon" for one in cuts} | {one.line: TOTAL for one in reduced}
    taxed = product is not None and product.tax is not None
    stored = {line.record.line: _store(line, places, taxed=taxed) for line in lines}
    if taxed:  # the totals may be with or without the tax
        net = sum(stored[line.record.line][1] - line.amount for line in lines if not line.bare)
        stated.insert(0, Stated(0, net, is_tax=True))
        skips.note("Jumlah harga diambil tanpa pajak yang ditambahkan oleh kolom pajak.")
    elif product and (gross := next((one for one in products if _adds_tax(one, product)), None)):
        gross_cells = (
            cell for row in table.sheet.rows() if row.line in stored for cell in row.cells[gross.amount :][:1]
        )
        added = sum(map(read_number, gross_cells)) - float(sum(line.amount for line in lines))
        stated.insert(0, Stated(0, round(added), is_tax=True))
    sums = find_items(lines, stated, skips, cuts) if Role.DESCRIPTION in places else Sums(lines, None, False)

    items = {item.record.line: item for item in sums.items}
    labels = [Label(line, item.number, item.label, True) for line, item in items.items()]
    for line, reason in skips.by_line.items():
        cells = rows[line].cells if line in rows and reason == SECTION and Role.DESCRIPTION in roles else ()
        text = "".join(map(cell_text, cells[roles.get(Role.DESCRIPTION, 0) :][:1]))
        labels += [Label(line, numbers[line] if text else "", text, False)] if line > table.line else []
    texts, used = join_descriptions(sorted(labels))
    for line, reason in sorted(skips.by_line.items()):
        account.skip(line, "digabungkan ke uraian butirnya" if line in used else reason, table.sheet.name)

    counted = {one.line for one in stated}
    remarks = [" ".join(filter(None, map(cell_text, row.cells))) for line, row in rows.items() if line not in counted]
    heading = table.header.rows[0].cells if table.header.rows else None
    tables = 1 + sum(row.cells == heading for row in rows.values())
    repeats = sums.whole is None and tables > 1 and len(items) < tables * _ANALYSIS_ROWS
    first_tax = min((one.line for one in stated if one.is_tax and one.line), default=inf)
    taken_cuts = [one for one in cuts if takes_discount and one.line < first_tax and not taxed]
    account.discounts |= {(table.sheet.name, one.line): one.amount for one in taken_cuts}
    account.totals += ((one.line, one.amount) for one in stated if not one.is_tax and one.line < first_tax)
    tax_doubts = list(check_tax(table, sums, stated, remarks, taxed=taxed))
    notes = [
        *skips.notes,
        *_check_columns(table, figures, products, product, sums),
        *check_rows(sums, places, taxed=taxed),
        *check_discounts(cuts, taken_cuts),
        *tax_doubts,
        *check_scale(table, sums, remarks),
    ]
    if repeats:
        notes.append("Ada beberapa tabel tanpa jumlah bersama; periksa apakah ini analisis harga, bukan RAB.")
    total = sum(stored[line][1] for line, item in items.items() if not item.record.problems)
    for note in (*notes, *([f"Jumlah semua butir {rupiah(total)}."] if total else ())):
        account.note(f"Lembar “{table.sheet.name}”: {note}" if one_of_several else note)
    described = {line: {places[Role.DESCRIPTION]: text} for line, text in texts.items() if text}
    volumes = [(item, multiply(item.record.values, places)) for item in sums.items]
    return Bill(
        [evolve(item.record, values=stored[line][0] | described.get(line, {})) for line, item in items.items()],
        total,
        frozenset(round(item.record.values[places[Role.PRICE]]) for item, found in volumes if found and found[0] != 1),
        frozenset(round(one.amount) for one in stated),
        repeats,
        frozenset(round(item.amount) for item, found in volumes if item.amount and (not found or found[0] == 1)),
        None if tax_doubts else find_tax(sums, [*stated, *untaxed], cuts, total),
    )


def read_as_items(table: Table, lines: Container[int]) -> list[Record]:
    """Read some rows as items, whatever they look like."""
    table = join_split_cells(table)
    if product := find_product(Figures.from_table(table).find_products(), locate_roles(table)):
        table = _add_helpers(table, product)
    places = {field.role: field.place for field in table.fields if field and field.role}
    items = []
    for row in (one for one in table.sheet.rows() if one.line in lines):
        record = _complete_lump_sum(_merge_helpers(table.converter.convert(row), table), table)
        values, _ = _store(Line.from_record(record, places, ""), places, taxed=False)
        items.append(evolve(record, values=values))
    return items


def _adds_tax(gross: Product, net: Product) -> bool:
    return gross.tax is not None and (gross.factors, gross.prices) == (net.factors, net.prices)


def _check_columns(
    table: Table, figures: Figures, products: Sequence[Product], product: Product | None, sums: Sums
) -> Iterator[str]:
    def name(columns: Sequence[int]) -> str:
        return ", ".join(f"“{table.headings[at]:.40}” (ke-{at + 1})" for at in columns)

    if product and (rivals := list_rivals(figures, products, product)):
        yield (
            f"Jumlah harga diambil dari kolom {name([product.amount])}, tetapi kolom {name(rivals)} memuat jumlah "
            "lain; periksa mana yang berlaku."
        )
    if table.header.rows and Role.DESCRIPTION not in locate_roles(table):
        yield "Kolom uraian tidak ditemukan, jadi baris jumlah tidak dikenali; periksa pilihan kolomnya."
    unused = [at for at in figures.columns if not table.fields[at] and (at or table.headings[at])]
    if product is None and unused and not sums.agrees:
        yield f"Angka di kolom {name(unused)} tidak dipakai; periksa apakah itu volume, harga, pajak, atau jumlah."


def _add_helpers(table: Table, product: Product) -> Table:
    """Give fields to the other factors of the volume with their units, and to the other parts of the price."""
    fields = list(table.fields)
    kind = next(one.kind for one in fields if one and one.role is Role.QUANTITY)
    for at in product.prices[1:]:
        fields[at] = Field(f"{_PRICE_PART}{at}", "rupiah")
    for at in product.factors if len(product.factors) > 1 else ():
        field = fields[at]
        fields[at] = field if field and field.role is Role.QUANTITY else Field(f"{_FACTOR}{at}", kind)
        if names_units(table, at + 1) and not fields[at + 1]:
            fields[at + 1] = Field(f"{_FACTOR}{at + 1}")
    return table.with_fields(fields)


def _merge_helpers(record: Record, table: Table) -> Record:
    """Write a volume of several cells as `2 org x 3 bln`, and add up a price of several."""
    values = dict(record.values)
    fields = [field for field in table.fields if field]
    by_role = {field.role: field for field in fields}
    if parts := [values.pop(one.place) for one in fields if one.place.startswith(_PRICE_PART) and one.place in values]:
        price = by_role[Role.PRICE].place
        values[price] = values.get(price, 0) + sum(parts)
    if any(field.place.startswith(_FACTOR) for field in fields):
        quantity = by_role[Role.QUANTITY]
        factors: list[Any] = []
        for before, field in zip([None, *table.fields], table.fields, strict=False):
            if field is None or field.place not in values:
                continue
            if field is quantity or (field.place.startswith(_FACTOR) and field.kind == quantity.kind):
                factors.append(values.pop(field.place))
            elif field.place.startswith(_FACTOR) or (field.role is Role.UNIT and field.place.startswith("_")):
                unit = values.pop(field.place)
                if before and before.place in record.values and factors and quantity.kind == "ukuran":
                    factors[-1] = f"{factors[-1]} {unit}"
        if factors:
            text = " x ".join(map(str, factors))
            values[quantity.place] = (
                text if quantity.kind == "ukuran" else format_number(quantity_amount(text) or _ZERO)
            )
    return evolve(record, values=values)


def _read_stated(table: Table, row: Row) -> Stated | None:
    """The amount of a total or tax row: in the column of amounts, else wherever its last figure stands."""
    labels = [cell for cell in row.cells if isinstance(cell, str) and not is_figure(cell)]
    labels = [re.sub(r"^(?:[IVX]{1,5}|[A-Z])[.)] ", "", label) for label in labels]
    is_tax = any(matches("pajak", label) for label in labels)
    roles = locate_roles(table)
    column = roles.get(Role.AMOUNT, roles.get(Role.PRICE))
    if column is None or not (is_tax or any(matches("jumlah", label) for label in labels)):
        return None
    cells = (*(row.cells[column : column + 1] if Role.AMOUNT in roles else ()), *reversed(row.cells[1:]))
    cell = next((one for one in cells if read_number(one) and "%" not in cell_text(one)), None)
    field = table.fields[column]
    amount = table.converter.convert(Row(row.line, (*[None] * column, cell))).values.get(field.place if field else "")
    return Stated(row.line, amount or 0, " ".join(labels), is_tax) if amount or (is_tax and cell is None) else None


def _complete_lump_sum(record: Record, table: Table) -> Record:
    """A lump sum is one unit at its amount."""
    fields = {field.role: field for field in table.fields if field}
    quantity, unit, price, amount = (
        fields[role].place if role in fields else "" for role in (Role.QUANTITY, Role.UNIT, Role.PRICE, Role.AMOUNT)
    )
    values = dict(record.values)
    volume = " ".join(str(values[place]) for place in (quantity, unit) if place in values)
    cost = values.get(price) or values.get(amount)
    if not (quantity and price and cost and _LUMP_SUM.fullmatch(volume)) or record.problems:
        return record
    if not volume.startswith("1"):
        kind = fields[Role.QUANTITY].kind
        values[quantity] = (
            f"1 {volume}" if quantity in values and kind == "ukuran" else values.get(quantity) or parse_value(kind, "1")
        )
    return evolve(record, values=values | {price: cost})


def _store(line: Line, places: Mapping[Role, str], *, taxed: bool) -> tuple[dict[str, Any], Money]:
    """A row's values for its paper, and the amount that the paper will show."""
    values = {place: value for place, value in line.record.values.items() if not place.startswith("_")}
    quantity, unit, amount = (places.get(role, "") for role in (Role.QUANTITY, Role.UNIT, Role.AMOUNT))
    name = line.record.values.get(unit) if unit.startswith("_") else None
    if name and quantity in values and quantity_unit(values[quantity]) != name:
        values[quantity] = f"{values[quantity]} {name}"
    found = multiply(values, places)
    # Some programs store 0 for every formula.
    if (taxed and found) or not values.get(amount):
        values.pop(amount, None)
    return values, values.get(amount, found[1] if found else _ZERO)


def _excuse_lost_amount(record: Record, places: Mapping[Role, str], account: Account) -> Record:
    """A formula without a stored value costs nothing where the paper multiplies quantity and price itself."""
    amount = places.get(Role.AMOUNT, "")
    computable = all(places.get(role) in record.values for role in (Role.QUANTITY, Role.PRICE))
    if not computable or not isinstance(record.cells.get(amount), BadCell):
        return record
    account.note("Jumlah harga yang rumusnya tidak mempunyai nilai dihitung dari volume dan harga satuan.")
    return evolve(record, problems=tuple(one for one in record.problems if one.path != amount))


def _find_number(row: Row, roles: Mapping[Role, int]) -> str:
    at = next((at for at, cell in enumerate(row.cells) if not is_blank(cell)), None)
    if at is None or (at in roles.values() and at != roles.get(Role.DESCRIPTION)):
        return ""
    number = cell_text(row.cells[at]).replace(",", ".").partition(" ")[0]
    return number.strip("().") if is_ordinal(number) or _CODE.fullmatch(number) else ""
