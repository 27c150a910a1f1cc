"""Reads the items of a bill, with the result of its checks."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from decimal import Decimal
from math import inf
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.documents.tables.account import Account, FileTotal
from pbj_rules.documents.tables.cells import BadCell, Doubt, Row, cell_text
from pbj_rules.documents.tables.layout import Field, Role
from pbj_rules.documents.tables.reader import HIDDEN_ROWS, Record, Table
from pbj_rules.documents.tables.rows import SECTION, TOTAL, is_figure, is_ordinal, is_section_number
from pbj_rules.documents.tables.vocabulary import is_blank, matches
from pbj_rules.office.importing.bill_checks import (
    check_closing,
    check_discounts,
    check_left_out,
    check_overhead,
    check_rows,
    check_scale,
    check_tax,
    check_total,
    compute_amount,
    find_tax,
    multiply,
)
from pbj_rules.office.importing.bill_columns import (
    find_product,
    join_split_cells,
    list_rivals,
    locate_roles,
    map_places,
    names_units,
)
from pbj_rules.office.importing.descriptions import Label, join_descriptions
from pbj_rules.office.importing.discounts import find_discounts
from pbj_rules.office.importing.file_totals import adds_up, find_total, find_uncharged, list_unpriced
from pbj_rules.office.importing.products import Figures, Product, read_number
from pbj_rules.office.importing.sections import find_sections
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
    """``records``: the rows as they are stored, of which those with ``doubts`` are left out. ``items``: the others.

    ``total``: the sum of the items. ``sums``: that, with and without the rows that have no amount.
    ``stated``: the file's own total for them. ``closing``: the table's totals and taxes.
    ``sections``: the titles above each row, by line.
    ``repeats``: it is many small tables under the same headings, without a grand total, as a price analysis is.
    ``tax``: as `find_tax` gives it.
    """

    records: Sequence[Record]
    doubts: Mapping[int, Doubt]
    items: Sequence[Line]
    total: Money
    sums: tuple[Money, Money]
    stated: FileTotal | None
    closing: Sequence[Stated]
    sections: Mapping[int, tuple[str, ...]]
    repeats: bool
    tax: tuple[Money, Money] | None


@frozen
class _Rows:
    """A table's rows, told apart. ``lines``: those that may be items, each ``stored`` as values and an amount.

    ``untaxed``: tax rows without an amount. ``taxed``: the amounts include a tax column's.
    """

    lines: Sequence[Line]
    stored: Mapping[int, tuple[dict[str, Any], Money]]
    stated: Sequence[Stated]
    untaxed: Sequence[Stated]
    cuts: Sequence[Stated]
    numbers: Mapping[int, str]
    skipped: Mapping[int, Row]
    taxed: bool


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
    hidden = {row.line for row in table.sheet.rows() if row.hidden}
    table = join_split_cells(table)
    figures = Figures.from_table(table)
    products = figures.find_products()
    product = find_product(products, roles)
    if product:
        table = _add_helpers(table, product)
        account.unused = [heading for heading in account.unused if heading in table.unused]
    places = map_places(table.fields)
    rows = _read_rows(table, numbers, products, product, skips)

    is_described = Role.DESCRIPTION in places
    unpriced = list_unpriced(rows.lines, places, hidden) if is_described else []
    doubts = find_uncharged(table, rows.lines, unpriced, rows.stated, rows.cuts)
    charged = [line for line in rows.lines if line.record.line not in doubts]
    left_out = [line for line in rows.lines if line.record.line in doubts]
    sums = find_items(charged, rows.stated, skips, rows.cuts) if is_described else Sums(charged, None, False)
    switched_off = hidden if hidden.isdisjoint(item.record.line for item in sums.items) else set()
    if switched_off:
        skips.notes = [note for note in skips.notes if note != HIDDEN_ROWS]

    records, sections = _describe_items(table, rows, sums.items, left_out, switched_off, skips)
    for line, reason in sorted(skips.by_line.items()):
        account.skip(line, reason, table.sheet.name)

    counted = {row.line for row in rows.stated}
    others = [row for line, row in rows.skipped.items() if line not in counted]
    remarks = [" ".join(filter(None, map(cell_text, row.cells))) for row in others]
    total = _sum_stored(sums.items, rows)
    tax_doubts = tuple(check_tax(table, sums, rows.stated, remarks, taxed=rows.taxed))
    tax = None if tax_doubts else find_tax(sums, [*rows.stated, *rows.untaxed], rows.cuts, total)
    stated = _choose_total(table, sums, rows, total)
    if stated and stated.sheet == table.sheet.name:
        stated = stated._replace(ppn=tax, doubts=tax_doubts)
    elif stated and adds_up(stated, total) and not (tax or tax_doubts):
        tax, tax_doubts = stated.ppn, stated.doubts

    first_tax = min((row.line for row in rows.stated if row.is_tax and row.line), default=inf)
    taken_cuts = [cut for cut in rows.cuts if takes_discount and cut.line < first_tax and not rows.taxed]
    account.discounts |= {(table.sheet.name, cut.line): cut.amount for cut in taken_cuts}
    agrees = sums.agrees or (stated is not None and adds_up(stated, total))
    notes = [
        *skips.notes,
        *_check_columns(table, figures, products, product, sums),
        *check_rows(sums, places, taxed=rows.taxed, agrees=agrees),
        *check_closing(sums, rows.stated),
        *check_left_out(left_out, hidden, places),
        *check_total(table, sums, stated, total, is_alone=not one_of_several),
        *(check_overhead(sums) if takes_discount else ()),
        *check_discounts(rows.cuts, taken_cuts),
        *tax_doubts,
        *check_scale(table, sums, remarks),
    ]
    heading = table.header.rows[0].cells if table.header.rows else None
    first = min((record.line for record in records), default=0)
    tables = 1 + sum(row.cells == heading for line, row in rows.skipped.items() if line > first)
    repeats = tables > 1 and len(sums.items) < tables * _ANALYSIS_ROWS and not (stated and adds_up(stated, total))
    if repeats:
        notes.append("Ada beberapa tabel tanpa jumlah bersama; periksa apakah ini analisis harga, bukan RAB.")
    for note in (*notes, *([f"Jumlah semua butir {rupiah(total)}."] if total else ())):
        account.note(f"Lembar “{table.sheet.name}”: {note}" if one_of_several else note)

    with_unpriced = total + _sum_stored(left_out, rows)
    both = with_unpriced, with_unpriced - _sum_stored(unpriced, rows)
    return Bill(records, doubts, sums.items, total, both, stated, rows.stated, sections, repeats, tax)


def _read_rows(
    table: Table, numbers: Mapping[int, str], products: Sequence[Product], product: Product | None, skips: _Skips
) -> _Rows:
    places = map_places(table.fields)
    records = (_excuse_lost_amount(_merge_helpers(row, table), places, skips) for row in table.records(skips))
    lines = [Line.from_record(_complete_lump_sum(record, table), places, numbers[record.line]) for record in records]
    skipped = {row.line: row for row in table.sheet.rows() if row.line in skips.by_line}
    closing = list(filter(None, (_read_stated(table, row) for row in skipped.values() if row.line > table.line)))
    untaxed = [row for row in closing if not row.amount]
    stated = [row for row in closing if row.amount]
    lines, cuts, reduced = find_discounts(table, lines, stated)
    stated = sorted((*stated, *reduced))
    skips.by_line |= {cut.line: "diskon" for cut in cuts} | {row.line: TOTAL for row in reduced}
    taxed = product is not None and product.tax is not None
    stored = {line.record.line: _store(line, places, taxed=taxed) for line in lines}
    if taxed:  # the totals may be with or without the tax
        net = sum(stored[line.record.line][1] - line.amount for line in lines if not line.bare)
        stated.insert(0, Stated(0, net, is_tax=True))
        skips.note("Jumlah harga diambil tanpa pajak yang ditambahkan oleh kolom pajak.")
    elif product and (gross := next((other for other in products if _adds_tax(other, product)), None)):
        gross_cells = (
            cell for row in table.sheet.rows() if row.line in stored for cell in row.cells[gross.amount :][:1]
        )
        added = sum(map(read_number, gross_cells)) - float(sum(line.amount for line in lines))
        stated.insert(0, Stated(0, round(added), is_tax=True))
    return _Rows(lines, stored, stated, untaxed, cuts, numbers, skipped, taxed)


def _describe_items(
    table: Table, rows: _Rows, taken: Sequence[Line], left_out: Sequence[Line], switched_off: set[int], skips: _Skips
) -> tuple[list[Record], dict[int, tuple[str, ...]]]:
    """Return the rows as they are stored, with their whole descriptions, and the titles above each by line."""
    places = map_places(table.fields)
    items = {item.record.line: item for item in sorted((*taken, *left_out), key=lambda item: item.record.line)}
    texts, used = join_descriptions(_list_labels(table, items, rows, skips.by_line))
    records = []
    for line, item in items.items():
        described = {places[Role.DESCRIPTION]: texts[line]} if texts.get(line) else {}
        records.append(evolve(item.record, values=rows.stored[line][0] | described))
    if Role.DESCRIPTION not in places:
        return records, {}
    reasons = dict(skips.by_line)
    for item in left_out:  # the heading of a section may carry a volume, such as `1 unit`
        if is_section_number(item.number) and places.get(Role.PRICE) not in item.record.values:
            reasons[item.record.line] = SECTION
    sections = find_sections(table, rows.numbers, items.keys() - reasons, reasons, used, switched_off)
    skips.by_line |= dict.fromkeys(used, "digabungkan ke uraian butirnya")
    return records, sections


def _sum_stored(lines: Sequence[Line], rows: _Rows) -> Money:
    return sum(rows.stored[line.record.line][1] for line in lines if not line.record.problems)


def _list_labels(table: Table, items: Mapping[int, Line], rows: _Rows, reasons: Mapping[int, str]) -> list[Label]:
    column = locate_roles(table).get(Role.DESCRIPTION)
    labels = [Label(line, item.number, item.label, True) for line, item in items.items()]
    for line, reason in reasons.items():
        text = ""
        if column is not None and reason == SECTION and line in rows.skipped:
            text = "".join(map(cell_text, rows.skipped[line].cells[column : column + 1]))
        if line > table.line:
            labels.append(Label(line, rows.numbers[line] if text else "", text, False))
    return sorted(labels)


def _choose_total(table: Table, sums: Sums, rows: _Rows, stored: Money) -> FileTotal | None:
    """Return the file's total for a table: the one that another table states for it, else its own."""
    total = table.total or find_total(table.sheet.name, sums, rows.stated, rows.cuts)
    if total is None:
        return None
    unstored = sums.total - stored
    if rows.taxed and not table.total:
        return total._replace(tax=total.tax + unstored)
    # A paper without a column of amounts multiplies rounded prices; `check_rows` reports more than that.
    return total._replace(slack=max(total.slack, len(sums.items) + 1) + abs(Decimal(unstored)))


def read_as_items(table: Table, lines: Container[int]) -> list[Record]:
    """Read some rows as items, whatever they look like."""
    table = join_split_cells(table)
    if product := find_product(Figures.from_table(table).find_products(), locate_roles(table)):
        table = _add_helpers(table, product)
    places = map_places(table.fields)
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

    units = locate_roles(table).get(Role.UNIT)  # `M2` holds a figure
    if product and (rivals := [at for at in list_rivals(figures, products, product) if at != units]):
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
                is_beside = before is not None and before.place in record.values
                is_of_all = field.role is Role.UNIT and factors and not quantity_unit(str(factors[-1]))
                if (is_beside or is_of_all) and factors and quantity.kind == "ukuran":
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
    # Some programs store 0 for every formula.
    if (taxed and multiply(values, places)) or not values.get(amount):
        values.pop(amount, None)
    return values, compute_amount(values, places)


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
