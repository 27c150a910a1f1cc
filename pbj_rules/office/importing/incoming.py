"""Turns tables into rows of a case file. Upload and paste both come through here."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from itertools import islice
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.documents.fields.declared import MAX_ROWS as MAX_PAPER_ROWS
from pbj_rules.documents.tables import reader
from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.cells import Limits, Sheet
from pbj_rules.documents.tables.conversion import restore_code
from pbj_rules.documents.tables.reader import Table
from pbj_rules.documents.tables.sources import Source, open_source
from pbj_rules.documents.tables.vocabulary import matches
from pbj_rules.engine.case.model import written_value
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.places import with_values
from pbj_rules.office.importing.bills import read_items
from pbj_rules.office.importing.exports import (
    START,
    TENDER,
    adjust_bidder,
    adjust_package,
    excuse_mixed_kind,
    is_cancelled,
)
from pbj_rules.office.importing.package_rows import read_package_rows
from pbj_rules.office.importing.targets import BIDDERS_PLACE, PACKAGES_PLACE, Target
from pbj_rules.office.model import Office
from pbj_rules.runtime.jobs import Report, ignore_progress

__all__ = ["MAX_ROWS", "Fault", "Incoming", "Record", "load_source", "read_rows", "row_limit", "validate_rows"]

MAX_ROWS: Final = 50_000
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

    ``when``: the date or month in which a package starts, as the table writes it.
    """

    row: int
    value: Mapping[str, Any]
    sheet: str = ""
    faults: tuple[Fault, ...] = ()
    cancelled: bool = False
    when: str = ""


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


def read_rows(
    target: Target, tables: Sequence[Table], account: Account, tender: str = "", how: str = ""
) -> list[Record]:
    """The data rows of the tables; of a bidder export, those of ``tender``.

    Raises InputError if there are too many, or if a column is in doubt. ``how``: the route's way to choose one.
    """
    if questions := [question for table in tables for question in table.list_questions(how)]:
        raise InputError(questions)
    for table in tables:
        account.ignore_columns(heading for heading in table.unused if not matches("nomor_urut", heading))
        Limits(rows=row_limit(target)).check_size(sum(1 for _ in table.sheet.rows()) - _SPARE_ROWS, 0)
    if target.is_bill:
        read = read_items(tables, account, target.tax)
    else:
        read_table = _read_packages if target.place == PACKAGES_PLACE else Table.records
        read = [(table, row) for table in tables for row in read_table(table, account)]
    Limits(rows=row_limit(target)).check_size(len(read), 0)
    tenders = {restore_code(row.values[TENDER]) for _, row in read if TENDER in row.values}
    records = []
    for table, row in read:
        values, reason = row.values, ""
        if target.place == PACKAGES_PLACE:
            values, reason = adjust_package(values, methods=target.methods)
        elif target.place == BIDDERS_PLACE:
            values, reason = adjust_bidder(values), _check_tender(row, tender, len(tenders))
        if reason or not (values or row.problems):
            account.skip(row.line, reason or "tidak ada isi di kolom yang dipakai", row.sheet)
            continue
        if row.values.get("penawaran.harga") == 0:
            account.note("Harga 0 dibaca sebagai tidak menawar.")
        faults = tuple(Fault(row.line, _heading(table, one.path), one, row.sheet) for one in row.problems)
        value = written_value(with_values({}, values))
        records.append(Record(row.line, value, row.sheet, faults, is_cancelled(row.values), row.values.get(START, "")))
    if target.methods and (unknown := _list_unknown_methods(records)):
        account.note(f"Metode yang tidak dikenal: {', '.join(unknown)[:300]}. Pilih metodenya di halaman tiap paket.")
    if cancelled := sum(record.cancelled for record in records):
        account.note(f"{cancelled} baris berstatus gagal atau batal; masing-masing menjadi paket sendiri.")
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


def _read_packages(table: Table, account: Account) -> Iterator[reader.Record]:
    for note in table.converter.notes:
        account.note(note)
    for row in read_package_rows(table, table.converter, account):
        record = table.converter.convert(row)
        if (excused := excuse_mixed_kind(record, table.fields)) is not record:
            account.note("Paket berjenis campuran diambil tanpa jenis. Pilih jenisnya di halaman paket itu.")
        yield excused


def _check_tender(row: reader.Record, tender: str, tenders: int) -> str:
    """Why a bidder is not of this package; empty if it is, or if its row is too damaged to tell."""
    code = row.values.get(TENDER)
    if code is None:
        return "kode tendernya kosong" if tenders > 1 and not row.problems else ""
    if tender:
        return "" if restore_code(code) == restore_code(tender) else f"kode tendernya bukan {tender:.40}"
    return f"tabel ini memuat {tenders} tender, dan kode tender paket ini belum diisi" if tenders > 1 else ""


def _heading(table: Table, place: str) -> str:
    columns = zip(table.headings, table.fields, strict=True)
    return next((heading for heading, field in columns if field and field.place == place), "")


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
