"""Turns tables into rows of a case file. Upload and paste both come through here."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cache
from itertools import islice, takewhile
from operator import attrgetter
from typing import Any, Final, TypeAlias

from attrs import Factory, evolve, frozen

from pbj_rules.documents.fields.declared import MAX_ROWS as MAX_PAPER_ROWS
from pbj_rules.documents.tables import reader
from pbj_rules.documents.tables.account import Account, RowKey
from pbj_rules.documents.tables.cells import Doubt, Limits, Sheet, cell_text
from pbj_rules.documents.tables.conversion import restore_code
from pbj_rules.documents.tables.reader import Table
from pbj_rules.documents.tables.rows import UNUSED_CELLS
from pbj_rules.documents.tables.sources import Source, open_source
from pbj_rules.documents.tables.vocabulary import matches
from pbj_rules.engine.case.model import written_value
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.places import with_values
from pbj_rules.office.importing.bill_checks import compute_amount
from pbj_rules.office.importing.bill_columns import map_places
from pbj_rules.office.importing.bill_reader import read_as_items
from pbj_rules.office.importing.bills import SECTION_PLACE, add_section, describe_sections, read_bills
from pbj_rules.office.importing.exports import (
    RECORDED,
    START,
    TENDER,
    adjust_bidder,
    adjust_package,
    excuse_mixed_kind,
    is_cancelled,
)
from pbj_rules.office.importing.file_totals import describe_gap
from pbj_rules.office.importing.hours import add_hours
from pbj_rules.office.importing.package_rows import read_package_rows
from pbj_rules.office.importing.row_doubts import find_doubt, list_remark_columns
from pbj_rules.office.importing.targets import BIDDERS_PLACE, PACKAGES_PLACE, Target
from pbj_rules.office.model import Office
from pbj_rules.runtime.jobs import Report, ignore_progress
from pbj_rules.values.arithmetic import use_own_arithmetic
from pbj_rules.values.budget_years import list_budget_years

__all__ = [
    "AGENCY",
    "MAX_ROWS",
    "Answers",
    "Fault",
    "Incoming",
    "Record",
    "load_source",
    "read_rows",
    "row_limit",
    "validate_rows",
]

AGENCY: Final = "perangkat_daerah"
MAX_ROWS: Final = 50_000
_UNTICKED: Final = "tidak dicentang"
_SPARE_ROWS: Final = 1_000  # for titles, sections and totals
_LIMITS: Final = Limits(columns=100, unpacked=250_000_000)
_HEAD: Final = ("kasus", "sop", "regulasi", "tanggal")


@frozen
class Fault:
    """What is wrong with a row, and under which heading."""

    row: int
    heading: str
    problem: Problem
    sheet: str = ""


@frozen
class Record:
    """A row as a case file holds it, without the cells that have ``faults``. ``cancelled``: a failed tender.

    ``when``: the date or month in which a package starts, as the table writes it. ``is_ticked``: a person wants it.
    ``recorded``: the day on which SPSE says that it was made or announced.
    """

    row: int
    value: Mapping[str, Any]
    sheet: str = ""
    faults: tuple[Fault, ...] = ()
    cancelled: bool = False
    when: str = ""
    is_ticked: bool = False
    recorded: str = ""

    @property
    def key(self) -> RowKey:
        return self.sheet, self.row


@frozen
class Answers:
    """What a person says beside the file: the ``ticks`` that they changed, and the ``agency`` of rows without one."""

    ticks: Mapping[RowKey, bool] = Factory(dict)
    agency: str = ""


@frozen
class Incoming:
    """The valid rows, which can be taken while the others are being fixed."""

    records: tuple[Record, ...]
    faults: tuple[Fault, ...]


def row_limit(target: Target) -> int:
    """The most data rows that a table for this target may have."""
    return MAX_PAPER_ROWS if target.in_paper else MAX_ROWS


def load_source(content: bytes | str, separator: str = "") -> Source:
    """Read a table's visible sheets into memory, so that a file is parsed once. Raises InputError past the limits."""
    source = open_source(content, limits=_LIMITS, separator=separator)
    sheets: list[Sheet] = []
    total = 0
    for sheet in source.sheets:
        rows = () if sheet.hidden else tuple(islice(sheet.rows(), MAX_ROWS + _SPARE_ROWS + 1 - total))
        total += len(rows)
        Limits(rows=MAX_ROWS).check_size(total - _SPARE_ROWS, 0)
        sheets.append(evolve(sheet, rows=rows.__iter__, merged=cache(sheet.merged)))
    return evolve(source, sheets=tuple(sheets))


@use_own_arithmetic
def read_rows(
    target: Target,
    tables: Sequence[Table],
    account: Account,
    tender: str = "",
    how: str = "",
    answers: Answers | None = None,
) -> list[Record]:
    """The data rows of the tables; of a bidder export, those of ``tender``.

    Raises InputError if there are too many, or if a column is in doubt. ``how``: the route's way to choose one.
    """
    if questions := [question for table in tables for question in table.list_questions(how)]:
        raise InputError(questions)
    tables, answers = [table.join_shared() for table in tables], answers or Answers()
    for table in tables:
        account.ignore_columns(heading for heading in table.unused if not matches("nomor_urut", heading))
        Limits(rows=row_limit(target)).check_size(sum(1 for _ in table.sheet.rows()) - _SPARE_ROWS, 0)
    read = _apply_ticks(target, tables, _read_tables(target, tables, account), account, answers.ticks)
    Limits(rows=row_limit(target)).check_size(len(read), 0)
    if account.total and target.is_bill:
        places = map_places(target.columns)
        net = sum(compute_amount(row.values, places) for _, row in read if not row.problems)
        account.gap = describe_gap(account.total, net, [table.sheet.name for table in tables])
    tenders = {restore_code(row.values[TENDER]) for _, row in read if TENDER in row.values}
    titled = {table.sheet.name: _read_title_year(table, account) for table in tables if target.place == PACKAGES_PLACE}
    records = []
    for table, row in read:
        values, reason, is_ticked = row.values, "", answers.ticks.get((row.sheet, row.line), False)
        if target.place == PACKAGES_PLACE:
            values, reason = adjust_package(values, methods=target.methods)
            values = values and titled[row.sheet] | values
            values = {AGENCY: answers.agency} | values if values and answers.agency else values
        elif target.place == BIDDERS_PLACE:
            values = adjust_bidder(add_hours(target, table, row, account))
            reason = _check_tender(row, tender, len(tenders))
        else:
            values = add_hours(target, table, row, account)
        if (reason and not is_ticked) or not (values or row.problems):
            account.skip(row.line, reason or UNUSED_CELLS, row.sheet)
            continue
        if row.values.get("penawaran.harga") == 0:
            account.note("Harga 0 dibaca sebagai tidak menawar.")
        faults = tuple(Fault(row.line, table.get_heading(wrong.path), wrong, row.sheet) for wrong in row.problems)
        value = written_value(with_values({}, values))
        start = str(row.values.get(START, ""))
        days = filter(None, map(row.values.get, RECORDED))
        recorded = str(min(days, key=lambda one: isinstance(one, str), default=""))  # the first readable one
        records.append(Record(row.line, value, row.sheet, faults, is_cancelled(row.values), start, is_ticked, recorded))
    if target.methods and (unknown := _list_unknown_methods(records)):
        account.note(f"Metode yang tidak dikenal: {', '.join(unknown)[:300]}. Pilih metodenya di halaman tiap paket.")
    if cancelled := sum(record.cancelled for record in records):
        account.note(f"{cancelled} baris berstatus gagal atau batal; masing-masing menjadi paket sendiri.")
    return records


_Read: TypeAlias = tuple[Table, reader.Record]


def _read_tables(target: Target, tables: Sequence[Table], account: Account) -> list[tuple[_Read, Doubt | None]]:
    """Return the rows that the guesses take for data, each with its doubt."""
    if target.place == PACKAGES_PLACE:
        packages = [((table, row), doubt) for table in tables for row, doubt in _read_packages(table, account)]
        if len(tables) > 1:  # each sheet's total is a subtotal
            account.total = None
        return packages
    doubts: dict[RowKey, Doubt | None] = {}
    for table in tables:
        remarks = list_remark_columns(table)
        doubts |= {(table.sheet.name, row.line): find_doubt(row, table, remarks) for row in table.sheet.rows()}
    if not target.is_bill:
        read = [(table, row) for table in tables for row in table.records(account)]
        return [((table, row), doubts.get((row.sheet, row.line))) for table, row in read]
    has_sections = any(column.place == SECTION_PLACE for column in target.columns)
    items = []
    for table, bill in read_bills(tables, account, target.tax, takes_discount=target.takes_discount):
        if has_sections and SECTION_PLACE not in table.header.places and (note := describe_sections(bill)):
            account.note(note)
        for record in bill.records:
            doubt = bill.doubts.get(record.line) or doubts.get((record.sheet, record.line))
            items.append(((table, add_section(record, bill) if has_sections else record), doubt))
    return items


def _apply_ticks(
    target: Target,
    tables: Sequence[Table],
    read: Sequence[tuple[_Read, Doubt | None]],
    account: Account,
    ticks: Mapping[RowKey, bool],
) -> list[_Read]:
    """Return the ticked rows. They follow the guesses, so that one tick never changes another row."""
    taken, known = [], set(account.discounts)
    is_changed = False
    for (table, row), doubt in read:
        known.add(key := (row.sheet, row.line))
        proof = doubt.reason if doubt and doubt.is_proved else ""
        if doubt and not proof:
            account.doubt(row.line, doubt.reason, row.sheet)
        is_ticked = ticks.get(key, doubt is None or doubt.is_taken)
        is_changed = is_changed or is_ticked == bool(proof)
        if is_ticked:
            taken.append((table, row))
        else:
            account.skip(row.line, proof or (_UNTICKED if key in ticks else "diragukan"), row.sheet)
    added = {key for key, is_ticked in ticks.items() if is_ticked and key not in known}
    if added or is_changed:  # the sum of a bill was that of other rows
        account.notes = [note for note in account.notes if "Jumlah semua butir" not in note and "cocok" not in note]
        if account.discounts or any("RAB menyebut PPN" in note for note in account.notes):
            account.note("Diskon dan PPN dalam RAB dihitung dari semua barisnya; periksa apakah masih benar.")
    for key in [key for key in account.discounts if not ticks.get(key, True)]:
        del account.discounts[key]
        account.notes = [note for note in account.notes if not (f"Baris {key[1]} (" in note and "diskon" in note)]
    if added:
        account.take_back(added)
        taken += ((table, row) for table in tables for row in _read_added(target, table, added, read))
    order = [table.sheet.name for table in tables]
    return sorted(taken, key=lambda one: (order.index(one[1].sheet), one[1].line)) if added else taken


def _read_added(
    target: Target, table: Table, added: Collection[RowKey], read: Sequence[tuple[_Read, Doubt | None]]
) -> list[reader.Record]:
    """Read the rows that a person ticked although they did not look like data."""
    lines = {line for sheet, line in added if sheet == table.sheet.name and line > table.line}
    if target.is_bill:
        return read_as_items(table, lines)
    records = [table.converter.convert(row) for row in table.sheet.rows() if row.line in lines]
    others = [row for (_, row), _ in read if row.sheet == table.sheet.name and AGENCY in row.values]
    for at, record in enumerate(records if others else ()):  # its agency is that of the rows that it heads
        following = others[min(bisect_left(others, record.line, key=attrgetter("line")), len(others) - 1)]
        records[at] = evolve(record, values={AGENCY: following.values[AGENCY], **record.values})
    return records


def validate_rows(
    office: Office, file: Mapping[str, Any], target: Target, records: Sequence[Record], report: Report = ignore_progress
) -> Incoming:
    """Separate the rows that a case beginning like ``file`` accepts from the others."""
    head = {part: file[part] for part in _HEAD if part in file}
    slot = target.place if target.place == PACKAGES_PLACE else f"{target.place}[1]"
    titles = {f"{slot}.{column.place}": column.title for column in target.columns}
    valid: list[Record] = []
    faults: list[Fault] = []
    for done, record in enumerate(records):
        report("Memeriksa baris", done, len(records))
        if record.faults:
            faults += record.faults
        elif problems := _validate(office, head, slot, record.value):
            faults += (Fault(record.row, titles.get(one.path, ""), one, record.sheet) for one in problems)
        else:
            valid.append(record)
    return Incoming(tuple(valid), tuple(faults))


def _list_unknown_methods(records: Sequence[Record]) -> list[str]:
    return sorted({one.value.get("metode_pemilihan", "") for one in records if "metode" not in one.value} - {""})


def _read_packages(table: Table, account: Account) -> Iterator[tuple[reader.Record, Doubt | None]]:
    for note in table.converter.notes:
        account.note(note)
    for row in read_package_rows(table, table.converter, account, window=MAX_ROWS):
        record = table.converter.convert(row)
        if (excused := excuse_mixed_kind(record, table.fields)) is not record:
            account.note("Paket berjenis campuran diambil tanpa jenis, begitu pula swakelola. Pilih di halamannya.")
        yield excused, row.doubt


def _read_title_year(table: Table, account: Account) -> dict[str, Any]:
    """Return the budget year of all rows, if the title names one and no column does."""
    above = takewhile(lambda row: row not in table.header.rows and row.line < table.line, table.sheet.rows())
    years = {year for row in above for year in list_budget_years(" ".join(map(cell_text, row.cells)))}
    if len(years) != 1 or "tahun_anggaran" in table.header.places:
        return {}
    account.note(f"Tahun Anggaran {min(years)} dibaca dari judul tabel.")
    return {"tahun_anggaran": min(years)}


def _check_tender(row: reader.Record, tender: str, tenders: int) -> str:
    """Why a bidder is not of this package; empty if it is, or if its row is too damaged to tell."""
    code = row.values.get(TENDER)
    if code is None:
        return "kode tendernya kosong" if tenders > 1 and not row.problems else ""
    if tender:
        return "" if restore_code(code) == restore_code(tender) else f"kode tendernya bukan {tender:.40}"
    return f"tabel ini memuat {tenders} tender, dan kode tender paket ini belum diisi" if tenders > 1 else ""


def _validate(office: Office, head: Mapping[str, Any], slot: str, value: Mapping[str, Any]) -> Sequence[Problem]:
    if slot == PACKAGES_PLACE and "nama" not in value:
        return [Problem("nama paket belum ada", kode="kunci-wajib-tidak-ada")]
    if slot.startswith(BIDDERS_PLACE) and "nama" not in value:
        return [Problem("nama penyedia belum ada", kode="kunci-wajib-tidak-ada")]
    try:
        office.engine.read({**head, **with_values({}, {slot: value})})
    except InputError as error:
        return error.problems
    return ()
