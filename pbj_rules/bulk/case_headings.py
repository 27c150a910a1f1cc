"""Finds the sheets that hold cases, under our own headings or those of SIRUP and SPSE exports."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from functools import cache
from itertools import islice
from typing import Final

from attrs import evolve, frozen

from pbj_rules.bulk.columns import WHOLE_CASE, CaseColumns, is_nested
from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.headings import SEARCHED_ROWS, Header
from pbj_rules.documents.tables.layout import Field, Layout, find_alias, normalize_heading
from pbj_rules.documents.tables.reader import Table, find_tables
from pbj_rules.documents.tables.sources import Source
from pbj_rules.documents.tables.vocabulary import is_blank, load_aliases
from pbj_rules.errors import InputError, Problem
from pbj_rules.office.importing.exports import PACKAGE_HELPERS, RECORDED, complete_portal_columns
from pbj_rules.office.importing.headings import headings_of_packages
from pbj_rules.office.model import Office

__all__ = ["CODES", "FIRM_NAME", "find_case_tables"]

CODES: Final = ("paket.kode_tender", "paket.kode_rup")
FIRM_NAME: Final = "penyedia[1].nama"
_FIRM: Final = {"nama": FIRM_NAME, "npwp": "penyedia[1].npwp"}
_IDENTITIES: Final = frozenset({"kasus", *CODES, "paket", "paket.nama", FIRM_NAME})
# A failed tender is still a case, so its status is not used.
_HELPERS: Final = {field.place for field in PACKAGE_HELPERS} - {"_status"}
_REQUIRED: Final = {"sop": "--sop tender-seleksi", "tanggal": "--tanggal 2026-02-03"}


def find_case_tables(source: Source, office: Office, supplied: Collection[str], account: Account) -> list[Table]:
    """The sheets of cases; ``supplied`` places need no column. Raises InputError if there is none."""
    if whole := _find_whole_cases(source, account):
        return whole
    headings = _Headings.from_office(office)
    # The reader's own checks are off, because these name every fault at once, and the option that fixes it.
    found = find_tables(source, Layout(cache(headings.find_field), interactive=True), account)
    found = [
        complete_portal_columns(headings.refine(table), headings.aliases, headings.make_package_field, account)
        for table in found
    ]
    required = [place for place in _REQUIRED if place not in supplied]
    if "tanggal" in required:
        found = [headings.use_recorded_date(table, account) for table in found]
    complete = [table for table in found if _describes_cases(table) and table.header.places.issuperset(required)]
    tables = [table for table in complete if table.header.places & _IDENTITIES] or complete
    checked = tables or [max(found, key=lambda table: len(table.header.places))]
    if problems := [
        problem
        for table in checked
        for problem in (*headings.check(table, required), *table.list_questions(source.choice.how))
    ]:
        raise InputError(problems)
    account.unused.clear()
    for table in found:
        if table in tables:
            headings.report_unused(table, account)
        else:
            missing = ", ".join(place for place in required if place not in table.header.places)
            account.skip_sheet(table.sheet.name, f"tidak ada kolom {missing or 'nama atau kode paket'}")
    return tables


def _find_whole_cases(source: Source, account: Account) -> list[Table]:
    """Sheets with one column, of any name, whose cells are whole case files."""
    tables = []
    for sheet in source.sheets:
        rows = [] if sheet.hidden else list(islice(sheet.rows(), SEARCHED_ROWS))
        names = tuple(str(cell or "") for cell in rows[0].cells) if rows else ()
        used = [at for at, name in enumerate(names) if name and not name.startswith("__")]  # pandas adds its index
        filled = [row.cells[used[0]] for row in rows[1:] if used and used[0] < len(row.cells) <= len(names)]
        if len(used) == 1 and any(str(cell).startswith("{") for cell in filled):
            fields = tuple(WHOLE_CASE if at in used else None for at in range(len(names)))
            tables.append(Table(sheet, Header((rows[0],), names, fields), source.name))
    for sheet in source.sheets if tables else ():
        if all(table.sheet is not sheet for table in tables):
            account.skip_sheet(sheet.name, "lembar tersembunyi" if sheet.hidden else "tidak memuat berkas kasus")
    return tables


@frozen
class _Headings:
    """``aliases``: places by the normalized headings of exports; empty for a known heading that cases do not use."""

    columns: CaseColumns
    aliases: Mapping[str, str]

    @classmethod
    def from_office(cls, office: Office) -> _Headings:
        firms = {heading: _FIRM.get(place, "") for heading, place in load_aliases("penyedia", office.folder).items()}
        columns = CaseColumns.of(office)
        packages = load_aliases("paket", office.folder)
        helpers = {heading: f"paket.{place}" for heading, place in packages.items() if place in _HELPERS}
        return cls(columns, firms | headings_of_packages(office) | helpers)

    def find_field(self, heading: str) -> Field | None:
        place = self.columns.find_place(heading) or find_alias(self.aliases, heading)
        return self.columns.make_field(place) if place else None

    def make_package_field(self, place: str) -> Field:
        return self.columns.make_field(f"paket.{place}")

    def refine(self, table: Table) -> Table:
        """Decide the headings whose meaning depends on their cells or on other columns."""
        fields = list(table.fields)
        spelled = set()
        for at, heading in enumerate(table.headings):
            place, alias = self.columns.find_place(heading), find_alias(self.aliases, heading)
            is_part = self.columns.schema["properties"].get(place, {}).get("type") in ("object", "array")
            if is_part and alias is not None and not _holds_nested(table, at):
                # `Paket`, `Penyedia` and `Alasan` are parts of a case file, but plain text in an export.
                taken = not alias or alias in table.header.places
                fields[at] = None if taken else self.columns.make_field(alias)
            else:
                spelled.add(place)
        places = {field.place for field in fields if field}.union(dict(table.header.doubts))
        # `Peserta` may count a package's bidders, and an NPWP without a name is nobody's.
        if FIRM_NAME not in places or (_FIRM["npwp"] not in places and "paket.nama" in places):
            doubtful = set(_FIRM.values()) - spelled
            fields = [None if field and field.place in doubtful else field for field in fields]
            doubts = tuple(doubt for doubt in table.header.doubts if doubt[0] not in doubtful)
            table = evolve(table, header=evolve(table.header, doubts=doubts))
        return table.with_fields(fields)

    def use_recorded_date(self, table: Table, account: Account) -> Table:
        """Date the cases of an export without a `tanggal` column by the first date that SPSE recorded."""
        places = [field.place if field else "" for field in table.fields]
        recorded = [places.index(f"paket.{name}") for name in RECORDED if f"paket.{name}" in places]
        if "tanggal" in places or not recorded:
            return table
        fields = list(table.fields)
        fields[recorded[0]] = self.columns.make_field("tanggal")
        account.note(f"Kolom {table.headings[recorded[0]]} menjadi tanggal kasus, yang menentukan hukumnya.")
        return table.with_fields(fields)

    def check(self, table: Table, required: Collection[str]) -> Iterator[Problem]:
        """The faults of a table's headings that would affect every row."""

        def problem(message: str, remedy: str, kode: str) -> Problem:
            sheet = f" di lembar “{table.sheet.name}”" if table.sheet.name else ""
            return Problem(message + sheet, table.file, table.line, remedy=remedy, kode=kode)

        if not _describes_cases(table):
            yield problem("tidak ada judul kolom yang dikenal", "pakai judul seperti `Nama Paket`", "bukan-tabel")
        elif _lacks_header(table):
            remedy = "ekspor ulang beserta judul kolomnya, seperti `Nama Paket`"
            yield problem("baris pertama tabel berisi data, bukan judul kolom", remedy, "bukan-tabel")
        for heading in dict.fromkeys(map(str.lower, table.headings)):
            if not self.find_field(heading) and (meant := self.columns.suggest_place(heading)):
                remedy = f"mungkin maksudnya `{meant}`"
                yield problem(f"kolom `{heading:.60}` tidak dikenal", remedy, "kunci-tidak-dikenal")
        for place in required:
            if place not in table.header.places:
                remedy = f"tambahkan kolomnya, atau sebutkan untuk semua baris, mis. {_REQUIRED[place]}"
                yield problem(f"kolom `{place}` belum ada", remedy, "kunci-wajib-tidak-ada")

    def report_unused(self, table: Table, account: Account) -> None:
        account.ignore_columns(table.unused)
        for heading in filter(normalize_heading, table.unused):
            if fact := self.columns.find_place(f"fakta.{heading}"):
                account.note(f"Bila kolom {heading} adalah jawaban, ganti judulnya menjadi {fact}.")


def _describes_cases(table: Table) -> bool:
    """Any ledger has a `Tanggal` column."""
    return bool(table.header.places - {"tanggal"})


def _lacks_header(table: Table) -> bool:
    """Whether the only known heading is a value that recurs below it, as `Penyedia` does in a SIRUP export."""
    known = [at for at, field in enumerate(table.fields) if field]
    if len(known) != 1 or not any(heading.isdigit() for heading in table.headings):
        return False
    rows = islice(table.rows(Account()), SEARCHED_ROWS)
    return any(table.headings[known[0]] in row.cells for row in rows)


def _holds_nested(table: Table, column: int) -> bool:
    cells = (row.cells[column] for row in table.rows(Account()) if column < len(row.cells))
    sample = list(islice((cell for cell in cells if not is_blank(cell)), SEARCHED_ROWS))
    return any(is_nested(cell) and str(cell).lstrip("[ \n").startswith(("{", "]")) for cell in sample)
