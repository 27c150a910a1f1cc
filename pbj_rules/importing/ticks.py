"""Guesses which rows of a table are data, and applies what a person has ticked or unticked."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from attrs import evolve

from pbj_rules.importing.bill_reader import Bill, read_as_items
from pbj_rules.importing.bills import SECTION_PLACE, add_section, describe_sections, read_bills
from pbj_rules.importing.exports import excuse_mixed_kind
from pbj_rules.importing.package_rows import read_package_rows
from pbj_rules.importing.package_rows.lines import AGENCY
from pbj_rules.importing.row_doubts import find_doubt, list_remark_columns
from pbj_rules.importing.tables.account import DOUBTED, Account, RowKey
from pbj_rules.importing.tables.cells import Doubt
from pbj_rules.importing.tables.reader import Record, Table
from pbj_rules.importing.targets import PACKAGES_PLACE, Target

__all__ = ["MAX_ROWS", "DataRow", "apply_ticks", "guess_rows"]

MAX_ROWS: Final = 50_000


class DataRow(NamedTuple):
    """A ``record`` of a ``table`` that looks like data, with the ``doubt`` whether it is meant."""

    table: Table
    record: Record
    doubt: Doubt | None = None

    @property
    def key(self) -> RowKey:
        return self.record.sheet, self.record.line

    @property
    def proof(self) -> str:
        """Why the file itself shows that the row is not meant; else empty."""
        return self.doubt.reason if self.doubt and self.doubt.is_proved else ""

    def is_ticked(self, ticks: Mapping[RowKey, bool]) -> bool:
        """Return a person's tick for the row, else the guess."""
        return ticks.get(self.key, self.doubt is None or self.doubt.is_taken)


def guess_rows(target: Target, tables: Sequence[Table], account: Account) -> list[DataRow]:
    """Return the rows that look like data. The others are recorded in ``account``."""
    if target.place == PACKAGES_PLACE:
        return _guess_packages(tables, account)
    doubts = _list_row_doubts(tables)
    rows = _read_items(target, tables, account) if target.is_bill else _read_plain_rows(tables, account)
    return [row._replace(doubt=row.doubt or doubts.get(row.key)) for row in rows]


def _guess_packages(tables: Sequence[Table], account: Account) -> list[DataRow]:
    """Return the packages of all tables."""
    rows = [row for table in tables for row in _read_packages(table, account)]
    if len(tables) > 1:  # each sheet's total is a subtotal
        account.total = None
    return rows


def _read_packages(table: Table, account: Account) -> Iterator[DataRow]:
    """Yield a table's packages. One whose kind is mixed is taken without a kind, instead of being refused."""
    for note in table.converter.notes:
        account.note(note)
    for row in read_package_rows(table, table.converter, account, window=MAX_ROWS):
        record = table.converter.convert(row)
        excused = excuse_mixed_kind(record, table.fields)
        if excused is not record:
            account.note("Paket berjenis campuran diambil tanpa jenis, begitu pula swakelola. Pilih di halamannya.")
        yield DataRow(table, excused, row.doubt)


def _list_row_doubts(tables: Sequence[Table]) -> dict[RowKey, Doubt | None]:
    """Return, for every row, the doubt if it is struck through or remarked as withdrawn."""
    doubts = {}
    for table in tables:
        remarks = list_remark_columns(table)
        for row in table.sheet.rows():
            doubts[table.sheet.name, row.line] = find_doubt(row, table, remarks)
    return doubts


def _read_plain_rows(tables: Sequence[Table], account: Account) -> Iterator[DataRow]:
    for table in tables:
        for record in table.records(account):
            yield DataRow(table, record)


def _read_items(target: Target, tables: Sequence[Table], account: Account) -> Iterator[DataRow]:
    """Yield the items of bills, each with its section if the paper prints sections."""
    has_sections = any(column.place == SECTION_PLACE for column in target.columns)
    for table, bill in read_bills(tables, account, target.tax, takes_discount=target.takes_discount):
        if has_sections:
            _note_sections(table, bill, account)
        for record in bill.records:
            item = add_section(record, bill) if has_sections else record
            yield DataRow(table, item, bill.doubts.get(record.line))


def _note_sections(table: Table, bill: Bill, account: Account) -> None:
    """Name the sections that were read from headings, unless a column gives them."""
    note = describe_sections(bill)
    if note and SECTION_PLACE not in table.header.places:
        account.note(note)


def apply_ticks(
    target: Target, tables: Sequence[Table], guessed: Sequence[DataRow], account: Account, ticks: Mapping[RowKey, bool]
) -> list[DataRow]:
    """Return the rows to import: the ``guessed`` ones that are ticked, and others that a person ticked, in order.

    Ticks apply after the guessing, so that one tick never changes how another row is read.
    ``account`` gets the doubts and skips, and loses the notes on sums and discounts that no longer hold.
    """
    for row in guessed:
        _record_tick(row, ticks, account)
    taken = [row for row in guessed if row.is_ticked(ticks)]
    added = _list_added(ticks, guessed, account)
    # A bill's sum counted exactly the rows without a proof against them.
    differs_from_sum = any(row.is_ticked(ticks) == bool(row.proof) for row in guessed)
    if added or differs_from_sum:
        _withdraw_sums(account)
    _withdraw_discounts(ticks, account)
    if not added:
        return taken
    account.take_back(added)
    for table in tables:
        taken += _read_added(target, table, added, guessed)
    return _sort_rows(taken, tables)


def _record_tick(row: DataRow, ticks: Mapping[RowKey, bool], account: Account) -> None:
    """Record an open doubt about a row, and why it is skipped if it is not ticked."""
    sheet, line = row.key
    if row.doubt and not row.proof:
        account.doubt(line, row.doubt.reason, sheet)
    if not row.is_ticked(ticks):
        reason = "tidak dicentang" if row.key in ticks else DOUBTED
        account.skip(line, row.proof or reason, sheet)


def _list_added(ticks: Mapping[RowKey, bool], guessed: Sequence[DataRow], account: Account) -> set[RowKey]:
    """Return the ticked rows that looked like neither data nor a discount."""
    ticked = {key for key, is_ticked in ticks.items() if is_ticked}
    return ticked - {row.key for row in guessed} - account.discounts.keys()


def _withdraw_sums(account: Account) -> None:
    """Remove the notes on a bill's sum and on what it matches (`cocok`), as other rows are now taken than it counted.

    If the bill has a discount or PPN, add a note that these were computed from all its rows.
    """
    account.notes = [note for note in account.notes if "Jumlah semua butir" not in note and "cocok" not in note]
    if account.discounts or any("RAB menyebut PPN" in question.text for question in account.questions):
        account.note("Diskon dan PPN dalam RAB dihitung dari semua barisnya; periksa apakah masih benar.")


def _withdraw_discounts(ticks: Mapping[RowKey, bool], account: Account) -> None:
    """Take back each discount that was unticked, and its note."""
    unticked = [key for key in account.discounts if not ticks.get(key, True)]
    for sheet, line in unticked:
        del account.discounts[sheet, line]
        account.notes = [note for note in account.notes if not (f"Baris {line} (" in note and "diskon" in note)]


def _read_added(target: Target, table: Table, added: Collection[RowKey], guessed: Sequence[DataRow]) -> list[DataRow]:
    """Read the rows of a table that a person ticked although they did not look like data."""
    lines = {line for sheet, line in added if sheet == table.sheet.name and line > table.line}
    if target.is_bill:
        records = read_as_items(table, lines)
    else:
        converted = [table.converter.convert(row) for row in table.sheet.rows() if row.line in lines]
        records = _add_agencies(converted, table.sheet.name, guessed)
    return [DataRow(table, record) for record in records]


def _add_agencies(records: list[Record], sheet: str, guessed: Sequence[DataRow]) -> list[Record]:
    """Give each record without an agency that of the next package on its sheet, or else of the last one."""
    packages = [row.record for row in guessed if row.record.sheet == sheet and AGENCY in row.record.values]
    if not packages:
        return records
    lines = [package.line for package in packages]
    completed = []
    for record in records:
        position = min(bisect_left(lines, record.line), len(packages) - 1)
        completed.append(evolve(record, values={AGENCY: packages[position].values[AGENCY], **record.values}))
    return completed


def _sort_rows(rows: Sequence[DataRow], tables: Sequence[Table]) -> list[DataRow]:
    """Return rows in the order of their tables and lines."""
    sheets = [table.sheet.name for table in tables]
    return sorted(rows, key=lambda row: (sheets.index(row.record.sheet), row.record.line))
