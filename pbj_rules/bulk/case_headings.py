"""What the headings of a table of cases mean: our own, an office's, or those of SIRUP and SPSE exports."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from functools import cached_property
from itertools import islice
from typing import Final

from attrs import Factory, evolve, frozen

from pbj_rules.bulk.columns import CaseColumns, is_nested
from pbj_rules.errors import Problem
from pbj_rules.importing.exports import PACKAGE_HELPERS, RECORDED, complete_portal_columns
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.headings import SEARCHED_ROWS
from pbj_rules.importing.tables.layout import Field, find_alias, normalize_heading
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.vocabulary import ALIAS_FILE, UNUSED, is_blank, load_aliases, read_alias_file
from pbj_rules.office.parts import OfficeParts

__all__ = ["CODES", "FIRM_NAME", "REQUIRED", "CaseHeadings", "describes_cases"]

CODES: Final = ("paket.kode_tender", "paket.kode_rup")
FIRM_NAME: Final = "penyedia[1].nama"
REQUIRED: Final = {"sop": "--sop tender-seleksi", "tanggal": "--tanggal 2026-02-03"}
_PACKAGE: Final = "paket"
_FIRM: Final = {"nama": FIRM_NAME, "npwp": "penyedia[1].npwp"}
# A failed tender is still a case, so its status is not used.
_HELPERS: Final = {field.place for field in PACKAGE_HELPERS} - {"_status"}


@frozen(slots=False)
class CaseHeadings:
    """The headings that an office knows. Its aliases are loaded only for a heading that spells no place."""

    office: OfficeParts
    _fields: dict[str, Field | None] = Factory(dict)

    @cached_property
    def columns(self) -> CaseColumns:
        return CaseColumns.of(self.office)

    @cached_property
    def own(self) -> dict[str, str]:
        """The places of a case that the office's own `impor.yaml` gives, by normalized heading."""
        places = {heading: self.find_mapped_place(place) for heading, place in self._mapped.items()}
        return {heading: place for heading, place in places.items() if place}

    @cached_property
    def _mapped(self) -> dict[str, str]:
        folder = self.office.folder
        mapped = read_alias_file(folder / ALIAS_FILE).get(_PACKAGE, {}) if folder else {}
        return {normalize_heading(heading): place for heading, place in mapped.items()}

    def is_dismissed(self, heading: str) -> bool:
        """Return whether the office says that a heading is not used."""
        return find_alias(self._mapped, heading) == UNUSED

    @cached_property
    def aliases(self) -> Mapping[str, str]:
        """Places by the normalized headings of exports; empty for a known heading that cases do not use."""
        from pbj_rules.importing.headings import headings_of_packages  # a clean typed table needs none of it

        folder = self.office.folder
        firms = {heading: _FIRM.get(place, "") for heading, place in load_aliases("penyedia", folder).items()}
        packages = load_aliases(_PACKAGE, folder)
        helpers = {heading: f"paket.{place}" for heading, place in packages.items() if place in _HELPERS}
        return firms | headings_of_packages(self.office) | helpers | self.own

    def find_mapped_place(self, mapped: str) -> str | None:
        """Return the place of a case that `impor.yaml` names: a key of the package, or a whole path."""
        return next(filter(self.columns.has_place, (f"{_PACKAGE}.{mapped}", mapped)), None)

    def find_stated_place(self, heading: str) -> str | None:
        """Return the place that a heading spells out, or that the office gave it."""
        own = find_alias(self.own, heading)
        if own and not own.startswith(f"{_PACKAGE}."):  # the page remembers only keys of the package
            return own
        return self.columns.find_place(heading) or own

    def find_field(self, heading: str) -> Field | None:
        if heading not in self._fields:
            place = self.find_stated_place(heading) or find_alias(self.aliases, heading)
            self._fields[heading] = self.columns.make_field(place) if place else None
        return self._fields[heading]

    def is_misspelt(self, heading: str) -> bool:
        """Return whether an unknown heading is a path or a key that was probably meant to be read."""
        is_known = self.find_field(heading) or find_alias(self.aliases, heading) is not None
        return not (is_known or self.columns.is_foreign(heading))

    def claim_misspelt(self, table: Table) -> Table:
        """Return a table that reads its misspelt columns too, so that a value under one refuses its row."""
        fields = list(table.fields)
        doubted = {at for _, rivals in table.header.doubts for at in rivals}
        for at, name in enumerate(table.headings):
            is_named = name and not name.startswith("__")  # pandas adds `__index_level_0__`
            if not fields[at] and at not in doubted and is_named and self.is_misspelt(name):
                fields[at] = self.columns.make_field(name)
        return Table(table.sheet, evolve(table.header, fields=tuple(fields)))

    def refine(self, table: Table, account: Account) -> Table:
        """Decide the headings whose meaning depends on their cells or on other columns."""
        table = self._settle_parts(table)
        if not table.unused:
            return table
        return complete_portal_columns(table, self.aliases, self._make_package_field, account)

    def _make_package_field(self, place: str) -> Field:
        return self.columns.make_field(f"paket.{place}")

    def _settle_parts(self, table: Table) -> Table:
        fields = list(table.fields)
        spelled = set()
        for at, heading in enumerate(table.headings):
            place = self.columns.find_place(heading)
            is_part = self.columns.schema["properties"].get(place, {}).get("type") in ("object", "array")
            alias = find_alias(self.aliases, heading) if is_part and not _holds_nested(table, at) else None
            if alias is None:
                spelled.add(place)
            else:
                # `Paket`, `Penyedia` and `Alasan` are parts of a case file, but plain text in an export.
                taken = not alias or alias in table.header.places
                fields[at] = None if taken else self.columns.make_field(alias)
        places = {field.place for field in fields if field}.union(dict(table.header.doubts))
        # `Peserta` may count a package's bidders, and an NPWP without a name is nobody's.
        if FIRM_NAME not in places or (_FIRM["npwp"] not in places and "paket.nama" in places):
            doubtful = set(_FIRM.values()) - spelled - set(self.own.values())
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
            return Problem(message + sheet, table.file, table.line or None, remedy=remedy, kode=kode)

        if not describes_cases(table):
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
                remedy = f"tambahkan kolomnya, atau sebutkan untuk semua baris, mis. {REQUIRED[place]}"
                yield problem(f"kolom `{place}` belum ada", remedy, "kunci-wajib-tidak-ada")

    def report_unused(self, table: Table, account: Account) -> None:
        account.ignore_columns(table.unused)
        for heading in filter(normalize_heading, table.unused):
            if fact := self.columns.find_place(f"fakta.{heading}"):
                account.note(f"Bila kolom {heading} adalah jawaban, ganti judulnya menjadi {fact}.")


def describes_cases(table: Table) -> bool:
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
    if table.header.is_plain and not sample:
        return True
    return any(is_nested(cell) and str(cell).lstrip("[ \n").startswith(("{", "]")) for cell in sample)
