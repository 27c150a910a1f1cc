"""Turns tables into rows of a case file. Upload and paste both come through here."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from itertools import islice, takewhile
from typing import Any, Final, NamedTuple

from attrs import Factory, evolve, frozen

from pbj_rules.documents.fields.declared import MAX_ROWS as MAX_PAPER_ROWS
from pbj_rules.engine.case.model import written_value
from pbj_rules.errors import InputError, Problem
from pbj_rules.importing.bill_columns import map_places
from pbj_rules.importing.exports import RECORDED, START, TENDER, adjust_bidder, adjust_package, is_cancelled
from pbj_rules.importing.file_totals import describe_gap
from pbj_rules.importing.hours import add_hours
from pbj_rules.importing.item_values import compute_amount
from pbj_rules.importing.package_rows.lines import AGENCY
from pbj_rules.importing.tables import reader
from pbj_rules.importing.tables.account import Account, FileTotal, RowKey
from pbj_rules.importing.tables.cells import Limits, Sheet, cell_text
from pbj_rules.importing.tables.conversion import restore_code
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.rows import UNUSED_CELLS
from pbj_rules.importing.tables.sources import Source, open_source
from pbj_rules.importing.tables.vocabulary import matches
from pbj_rules.importing.targets import BIDDERS_PLACE, PACKAGES_PLACE, Target
from pbj_rules.importing.ticks import MAX_ROWS, DataRow, apply_ticks, guess_rows
from pbj_rules.inputs.places import with_values
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.collector import pause_collector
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


class _Adjusted(NamedTuple):
    """A ``row`` with the ``values`` that a case keeps of it. ``objection``: why it is skipped unless it is ticked."""

    row: DataRow
    values: dict[str, Any]
    objection: str = ""


def row_limit(target: Target) -> int:
    """The most data rows that a table for this target may have."""
    return MAX_PAPER_ROWS if target.in_paper else MAX_ROWS


def load_source(content: bytes | str, separator: str = "") -> Source:
    """Read a table's visible sheets into memory, so that a file is parsed once. Raises InputError past the limits."""
    source = open_source(content, limits=_LIMITS, separator=separator)
    sheets: list[Sheet] = []
    total = 0
    for sheet in source.sheets:
        # One row more than all sheets may have is read, so that the check below notices.
        rows = () if sheet.hidden else tuple(islice(sheet.rows(), MAX_ROWS + _SPARE_ROWS + 1 - total))
        total += len(rows)
        Limits(rows=MAX_ROWS).check_size(total - _SPARE_ROWS, 0)
        sheets.append(evolve(sheet, rows=rows.__iter__, merged=cache(sheet.merged)))
    return evolve(source, sheets=tuple(sheets))


@use_own_arithmetic
@pause_collector()
def read_rows(
    target: Target,
    tables: Sequence[Table],
    account: Account,
    tender: str = "",
    how: str = "",
    answers: Answers | None = None,
) -> list[Record]:
    """Return the tables' data rows as records; of a bidder export, those of ``tender``. Others go to ``account``.

    Raises InputError if there are too many rows, or several columns claim one field.
    ``how``: words for that error, which tell the person how to choose a column.
    """
    questions = [question for table in tables for question in table.list_questions(how)]
    if questions:
        raise InputError(questions)
    answers = answers or Answers()
    tables = [_admit_table(table, target, account) for table in tables]
    guessed = guess_rows(target, tables, account)
    rows = apply_ticks(target, tables, guessed, account, answers.ticks)
    Limits(rows=row_limit(target)).check_size(len(rows), 0)
    if account.total and target.is_bill and (gap := _describe_missed_total(account.total, rows, target, tables)):
        account.ask(gap)

    if target.place == PACKAGES_PLACE:
        adjusted = _adjust_packages(rows, target, _read_package_defaults(tables, answers.agency, account))
    elif target.place == BIDDERS_PLACE:
        adjusted = _adjust_bidders(rows, target, tender, account)
    else:
        adjusted = (_Adjusted(row, add_hours(target, row.table, row.record, account)) for row in rows)
    records = _take_records(adjusted, answers.ticks, account)
    _note_packages(records, target, account)
    return records


def _admit_table(table: Table, target: Target, account: Account) -> Table:
    """Return a table with its shared columns joined, and record its unused ones. Raises InputError if too long."""
    table = table.join_shared()
    account.ignore_columns(heading for heading in table.unused if not matches("nomor_urut", heading))
    row_count = sum(1 for _ in table.sheet.rows())
    limits = Limits(rows=row_limit(target))
    limits.check_size(row_count - _SPARE_ROWS, 0)
    if row_count > MAX_ROWS:  # reading so many rows takes seconds
        limits.check_size(_count_full_rows(table), 0)
    return table.ask_currency(account)


def _count_full_rows(table: Table) -> int:
    """Return how many rows have a cell under every heading, as no title, section or total has."""
    columns = [at for at, heading in enumerate(table.headings) if heading]
    headings = [row.cells for row in table.header.rows]
    count = 0
    for row in table.sheet.rows():
        is_full = all(at < len(row.cells) and row.cells[at] is not None for at in columns)
        count += is_full and row.cells not in headings
    return count


def _describe_missed_total(total: FileTotal, rows: Sequence[DataRow], target: Target, tables: Sequence[Table]) -> str:
    """Say that the ticked items of a bill miss the file's total; empty if they give it."""
    places = map_places(target.columns)
    net = sum(compute_amount(row.record.values, places) for row in rows if not row.record.problems)
    return describe_gap(total, net, [table.sheet.name for table in tables])


def _read_package_defaults(tables: Sequence[Table], agency: str, account: Account) -> dict[str, dict[str, Any]]:
    """Return, by sheet, what its packages get unless they say otherwise: a given agency, and the title's year."""
    given = {AGENCY: agency} if agency else {}
    return {table.sheet.name: given | _read_title_year(table, account) for table in tables}


def _adjust_packages(
    rows: Sequence[DataRow], target: Target, defaults: Mapping[str, dict[str, Any]]
) -> Iterator[_Adjusted]:
    """Yield packages without their helper columns, and with their sheet's ``defaults`` for the values they lack.

    A row without any value gets no defaults, so that it is still skipped as empty.
    """
    for row in rows:
        values, objection = adjust_package(row.record.values, methods=target.methods)
        if values:
            values = defaults[row.record.sheet] | values
        yield _Adjusted(row, values, objection)


def _adjust_bidders(rows: Sequence[DataRow], target: Target, tender: str, account: Account) -> Iterator[_Adjusted]:
    """Yield bidders without their helper columns, with an objection to those of another tender."""
    codes = {restore_code(row.record.values[TENDER]) for row in rows if TENDER in row.record.values}
    for row in rows:
        values = add_hours(target, row.table, row.record, account)
        yield _Adjusted(row, adjust_bidder(values), _check_tender(row.record, tender, len(codes)))


def _take_records(rows: Iterator[_Adjusted], ticks: Mapping[RowKey, bool], account: Account) -> list[Record]:
    """Return the rows as records. Empty ones are recorded as skipped, and so are unticked ones with an objection."""
    records = []
    for row, values, objection in rows:
        is_ticked = ticks.get(row.key, False)
        is_empty = not values and not row.record.problems
        if is_empty or (objection and not is_ticked):
            account.skip(row.record.line, objection or UNUSED_CELLS, row.record.sheet)
            continue
        if row.record.values.get("penawaran.harga") == 0:
            account.note("Harga 0 dibaca sebagai tidak menawar.")
        records.append(_build_record(row, values, is_ticked=is_ticked))
    return records


def _build_record(row: DataRow, values: Mapping[str, Any], *, is_ticked: bool) -> Record:
    """Return a row as a case file holds it, with its faults and what its helper columns say."""
    read = row.record
    faults = [Fault(read.line, row.table.get_heading(problem.path), problem, read.sheet) for problem in read.problems]
    return Record(
        row=read.line,
        value=written_value(with_values({}, values)),
        sheet=read.sheet,
        faults=_join_faults(faults),
        cancelled=is_cancelled(read.values),
        when=str(read.values.get(START, "")),
        is_ticked=is_ticked,
        recorded=_find_recorded_day(read.values),
    )


def _join_faults(faults: Sequence[Fault]) -> tuple[Fault, ...]:
    """Return one fault that tells all that is wrong with a row; none if nothing is."""
    if len(faults) < 2:
        return tuple(faults)
    first, *others = faults
    further = [fault for fault in others if fault.problem.message != first.problem.message]
    message = "; ".join([first.problem.message, *(f"{fault.heading}: {fault.problem.message}" for fault in further)])
    expected = "" if further else first.problem.expected
    return (evolve(first, problem=evolve(first.problem, message=message, expected=expected)),)


def _find_recorded_day(values: Mapping[str, Any]) -> str:
    """Return the first of SPSE's dates that could be read, else the first one as it was written."""
    filled = list(filter(None, map(values.get, RECORDED)))
    readable = [day for day in filled if not isinstance(day, str)]
    return str(next(iter(readable or filled), ""))


def _note_packages(records: Sequence[Record], target: Target, account: Account) -> None:
    """Note the methods that are not known, and the tenders that failed."""
    unknown = _list_unknown_methods(records) if target.methods else []
    if unknown:
        account.note(f"Metode yang tidak dikenal: {', '.join(unknown)[:300]}. Pilih metodenya di halaman tiap paket.")
    cancelled = sum(record.cancelled for record in records)
    if cancelled:
        account.note(f"{cancelled} baris berstatus gagal atau batal; masing-masing menjadi paket sendiri.")


def validate_rows(
    office: OfficeParts,
    file: Mapping[str, Any],
    target: Target,
    records: Sequence[Record],
    report: Report = ignore_progress,
) -> Incoming:
    """Return the valid records and the faults of the others. Each is tried alone, as the only row of a case file.

    That case takes its `kasus`, `sop`, `regulasi` and `tanggal` from ``file``.
    """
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
            found = [Fault(record.row, titles.get(problem.path, ""), problem, record.sheet) for problem in problems]
            faults += _join_faults(found)
        else:
            valid.append(record)
    return Incoming(tuple(valid), tuple(faults))


def _list_unknown_methods(records: Sequence[Record]) -> list[str]:
    return sorted({one.value.get("metode_pemilihan", "") for one in records if "metode" not in one.value} - {""})


def _read_title_year(table: Table, account: Account) -> dict[str, Any]:
    """Return the budget year of all rows, if the title names one and no column does."""
    above = takewhile(lambda row: row not in table.header.rows and row.line < table.line, table.sheet.rows())
    years = {year for row in above for year in list_budget_years(" ".join(map(cell_text, row.cells)))}
    if len(years) != 1 or "tahun_anggaran" in table.header.places:
        return {}
    account.note(f"Tahun Anggaran {min(years)} dibaca dari judul tabel.")
    return {"tahun_anggaran": min(years)}


def _check_tender(row: reader.Record, tender: str, tenders: int) -> str:
    """Return why a bidder's row is not taken as one of ``tender``; empty if it is, or is too damaged to tell.

    ``tenders``: how many tender codes the table has. With several, a missing code on either side is a reason too.
    """
    code = row.values.get(TENDER)
    if code is None:
        return "kode tendernya kosong" if tenders > 1 and not row.problems else ""
    if tender:
        return "" if restore_code(code) == restore_code(tender) else f"kode tendernya bukan {tender:.40}"
    return f"tabel ini memuat {tenders} tender, dan kode tender paket ini belum diisi" if tenders > 1 else ""


def _validate(office: OfficeParts, head: Mapping[str, Any], slot: str, value: Mapping[str, Any]) -> Sequence[Problem]:
    """Return the problems of a case that has this ``head``, and one row at the place ``slot``."""
    if slot == PACKAGES_PLACE and "nama" not in value:
        return [Problem("nama paket belum ada", kode="kunci-wajib-tidak-ada")]
    if slot.startswith(BIDDERS_PLACE) and "nama" not in value:
        return [Problem("nama penyedia belum ada", kode="kunci-wajib-tidak-ada")]
    try:
        office.engine.read_package({**head, **with_values({}, {slot: value})})
    except InputError as error:
        return error.problems
    return ()
