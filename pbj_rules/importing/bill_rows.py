"""Classifies the rows of a bill: possible items, totals, taxes, discounts, and rows of words."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from attrs import evolve, frozen

from pbj_rules.importing.bill_columns import locate_roles, map_places, read_amount
from pbj_rules.importing.discounts import find_discounts
from pbj_rules.importing.item_values import BillColumns, StoredItem, complete_lump_sum, merge_helpers, store_item
from pbj_rules.importing.products import Product, read_number
from pbj_rules.importing.subtotals import Line, Stated
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import BadCell, Cell, Row, cell_text
from pbj_rules.importing.tables.currencies import FOREIGN_CURRENCY
from pbj_rules.importing.tables.layout import Role
from pbj_rules.importing.tables.reader import Record, Table
from pbj_rules.importing.tables.rows import TAX, TOTAL, is_figure, is_ordinal
from pbj_rules.importing.tables.vocabulary import is_blank, matches
from pbj_rules.values.money import Money

__all__ = ["BillRows", "Skips", "classify_rows", "read_row_numbers"]

_CODE: Final = re.compile(r"[0-9]+(?:\.[0-9]+)+\.?")
_SECTION_LETTER: Final = re.compile(r"^(?:[IVX]{1,5}|[A-Z])[.)] ")


class Skips(Account):
    """Holds back the reasons to skip rows, some of which turn out to be part of a description."""

    def __init__(self) -> None:
        super().__init__()
        self.by_line: dict[int, str] = {}

    def skip(self, line: int, reason: str, sheet: str = "") -> None:  # noqa: ARG002
        self.by_line[line] = reason


@frozen(kw_only=True)
class BillRows:
    """A table's rows, told apart.

    Attributes:
        lines: Those that may be items.
        stored: What a paper would keep of each of those, by line.
        stated: The totals and taxes. A tax at line 0 is the sum of a tax column.
        empty_taxes: The tax rows without an amount.
        unread: The totals and taxes whose amount cannot be read, with the cell, by line.
        cuts: The discounts.
        skipped: The rows that do not look like data, by line.
        numbers: The running number of every row, by line.
        reasons: Why each row that cannot be an item is skipped, by line.
        notes: What a person must know about this reading.
    """

    lines: Sequence[Line]
    stored: Mapping[int, StoredItem]
    stated: Sequence[Stated]
    empty_taxes: Sequence[Stated]
    unread: Mapping[int, str]
    cuts: Sequence[Stated]
    skipped: Mapping[int, Row]
    numbers: Mapping[int, str]
    reasons: Mapping[int, str]
    notes: Sequence[str]

    def add_stored(self, lines: Sequence[Line]) -> Money:
        """Return the sum that a paper would show for those of these rows that could be read."""
        return sum(self.stored[line.record.line].amount for line in lines if not line.record.problems)

    def list_remarks(self) -> list[str]:
        """Return the text of each skipped row that states no amount: titles and notes."""
        stated_lines = {row.line for row in self.stated}
        rows = [row for line, row in self.skipped.items() if line not in stated_lines]
        return [" ".join(filter(None, map(cell_text, row.cells))) for row in rows]


def classify_rows(columns: BillColumns, numbers: Mapping[int, str], closing: Sequence[Stated] = ()) -> BillRows:
    """Tell the rows of a bill apart. ``numbers``: as `read_row_numbers` gives them.

    ``closing``: totals and taxes that only their amounts have shown to be such.
    """
    table = columns.table
    skips = Skips()
    candidates = list(_read_lines(table, numbers, skips))
    skipped = {row.line: row for row in table.sheet.rows() if row.line in skips.by_line}
    closing_rows = sorted([*_read_closing_rows(table, skipped), *closing])
    skips.by_line |= {row.line: TAX if row.is_tax else TOTAL for row in closing}
    candidates = [line for line in candidates if line.record.line not in skips.by_line]
    filled_closing_rows = [row for row in closing_rows if row.amount]

    lines, cuts, totals_after_cuts = find_discounts(table, candidates, filled_closing_rows)
    reasons = dict(skips.by_line)
    reasons |= {cut.line: "diskon" for cut in cuts}
    reasons |= {total.line: TOTAL for total in totals_after_cuts}

    stored = _store_lines(lines, columns)
    column_tax = _read_column_tax(columns, lines, stored)
    stated_rows = sorted([*filled_closing_rows, *totals_after_cuts])
    if columns.is_taxed:
        skips.note("Jumlah harga diambil tanpa pajak yang ditambahkan oleh kolom pajak.")
    return BillRows(
        lines=lines,
        stored=stored,
        stated=[*column_tax, *stated_rows],
        empty_taxes=[row for row in closing_rows if not row.amount],
        unread=dict(_list_unread(table, skipped, reasons)),
        cuts=cuts,
        skipped=skipped,
        numbers=numbers,
        reasons=reasons,
        notes=skips.notes,
    )


def read_row_numbers(table: Table) -> dict[int, str]:
    """Return the running number of each row, by line; empty for a row without one."""
    roles = locate_roles(table)
    figure_columns = {column for role, column in roles.items() if role is not Role.DESCRIPTION}
    return {row.line: _read_row_number(row, figure_columns) for row in table.sheet.rows()}


def _read_row_number(row: Row, figure_columns: set[int]) -> str:
    """Return the number that begins a row's first filled cell, unless that cell holds a volume, unit or amount."""
    first = next((column for column, cell in enumerate(row.cells) if not is_blank(cell)), None)
    if first is None or first in figure_columns:
        return ""
    first_word = cell_text(row.cells[first]).replace(",", ".").partition(" ")[0]
    if is_ordinal(first_word) or _CODE.fullmatch(first_word):
        return first_word.strip("().")
    return ""


def _read_lines(table: Table, numbers: Mapping[int, str], skips: Skips) -> Iterator[Line]:
    """Yield the rows that look like data. The others are recorded in ``skips``."""
    places = map_places(table.fields)
    for written in table.records(skips):
        record = merge_helpers(written, table)
        record = _excuse_lost_amount(record, places, skips)
        record = complete_lump_sum(record, table)
        yield Line.from_record(record, places, numbers[record.line])


def _excuse_lost_amount(record: Record, places: Mapping[Role, str], account: Account) -> Record:
    """Drop the problem of a formula without a stored value, where the paper multiplies volume and price itself."""
    amount = places.get(Role.AMOUNT, "")
    is_computable = places.get(Role.QUANTITY) in record.values and places.get(Role.PRICE) in record.values
    if not is_computable or not isinstance(record.cells.get(amount), BadCell):
        return record
    account.note("Jumlah harga yang rumusnya tidak mempunyai nilai dihitung dari volume dan harga satuan.")
    return evolve(record, problems=tuple(problem for problem in record.problems if problem.path != amount))


def _read_closing_rows(table: Table, skipped: Mapping[int, Row]) -> Iterator[Stated]:
    """Yield the totals and taxes among the skipped rows below the headings."""
    for row in skipped.values():
        stated = _read_stated(table, row) if row.line > table.line else None
        if stated is not None:
            yield stated


def _read_stated(table: Table, row: Row) -> Stated | None:
    """Return a row that is labelled as a total or a tax, with its amount. Only a tax row may lack a figure."""
    labels = _list_labels(row)
    is_tax = any(matches("pajak", label) for label in labels)
    is_total = any(matches("jumlah", label) for label in labels)
    roles = locate_roles(table)
    column = roles.get(Role.AMOUNT, roles.get(Role.PRICE))
    if column is None or not (is_tax or is_total):
        return None
    cell = _find_amount_cell(row, roles.get(Role.AMOUNT))
    amount = read_amount(table, column, cell)
    if amount or (is_tax and cell is None):
        return Stated(row.line, amount, " ".join(labels), is_tax)
    return None


def _list_unread(table: Table, skipped: Mapping[int, Row], reasons: Mapping[int, str]) -> Iterator[tuple[int, str]]:
    """A formula that was never calculated states nothing. An error or a spoilt figure does."""
    place = map_places(table.fields).get(Role.AMOUNT)
    for line, row in skipped.items():
        record = table.converter.convert(row) if reasons[line] in (TOTAL, TAX) else None
        if record is None or not any(problem.path == place for problem in record.problems):
            continue
        cell = record.cells[place or ""]
        is_foreign = any(problem.kode == FOREIGN_CURRENCY for problem in record.problems)
        if is_figure(cell) and not is_foreign and not re.search(r"^[=(-]|%$", cell_text(cell)):
            yield line, cell_text(cell)


def _list_labels(row: Row) -> list[str]:
    """Return the cells of words in a row, without the letter of a section before them."""
    return [_SECTION_LETTER.sub("", cell) for cell in row.cells if isinstance(cell, str) and not is_figure(cell)]


def _find_amount_cell(row: Row, amount_column: int | None) -> Cell:
    """Return a row's figure in the column of amounts, else its last figure. A percentage is none."""
    preferred = () if amount_column is None else row.cells[amount_column : amount_column + 1]
    for cell in (*preferred, *reversed(row.cells[1:])):
        if read_number(cell) and "%" not in cell_text(cell):
            return cell
    return None


def _store_lines(lines: Sequence[Line], columns: BillColumns) -> dict[int, StoredItem]:
    places = map_places(columns.table.fields)
    return {line.record.line: store_item(line.record, places, taxed=columns.is_taxed) for line in lines}


def _read_column_tax(columns: BillColumns, lines: Sequence[Line], stored: Mapping[int, StoredItem]) -> list[Stated]:
    """Return the sum of a tax column as one tax row at line 0; an empty list if the table has no such column.

    Totals may be written with or without that tax, so the row is what turns the amounts as read into the other kind:
    negative if they include the tax, positive if they lack it.
    """
    if columns.is_taxed:
        untaxing = sum(stored[line.record.line].amount - line.amount for line in lines if not line.bare)
        return [Stated(0, untaxing, is_tax=True)]
    gross = _find_gross_product(columns)
    if gross is None:
        return []
    item_rows = [row for row in columns.table.sheet.rows() if row.line in stored and gross.amount < len(row.cells)]
    gross_sum = sum(read_number(row.cells[gross.amount]) for row in item_rows)
    net_sum = sum(line.amount for line in lines)
    return [Stated(0, round(gross_sum - float(net_sum)), is_tax=True)]


def _find_gross_product(columns: BillColumns) -> Product | None:
    """Return the product that gives the same amounts as the chosen one, but with a tax on top."""
    net = columns.product
    if net is None:
        return None
    for product in columns.products:
        if product.tax is not None and (product.factors, product.prices) == (net.factors, net.prices):
            return product
    return None
