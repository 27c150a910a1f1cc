"""A table as a source of cases, one a row, with the account of what became of each row."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.bulk.case_headings import CODES, FIRM_NAME, find_case_tables
from pbj_rules.bulk.columns import LIMITS, WHOLE_CASE, build_case
from pbj_rules.bulk.refusing import SHEET_SUFFIX
from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.cells import Row
from pbj_rules.documents.tables.conversion import Converter, Record
from pbj_rules.documents.tables.headings import Header
from pbj_rules.documents.tables.reader import Table
from pbj_rules.documents.tables.rivals import Choice
from pbj_rules.documents.tables.sources import open_source
from pbj_rules.errors import SCHEMA
from pbj_rules.office.importing.exports import Spellings, adjust_package, excuse_mixed_kind, list_method_spellings
from pbj_rules.office.importing.package_rows import read_package_rows
from pbj_rules.office.model import Office

__all__ = ["REFUSAL", "CaseTable"]

REFUSAL: Final = json.dumps({"skema": SCHEMA}).removesuffix("}").encode()
_NAME_LENGTH: Final = 80

SheetRow = tuple[str, Row]


@frozen
class CaseTable:
    """Headers and converters by sheet name. It holds no rows, so it is cheap to send to workers."""

    path: Path
    headers: Mapping[str, Header]
    converters: Mapping[str, Converter]
    account: Account
    methods: Spellings = ()

    @classmethod
    def open(
        cls, path: Path, office: Office, supplied: Collection[str] = (), choice: Choice | None = None
    ) -> CaseTable:
        """Scan the file for its headings and column conventions. Raises InputError."""
        account = Account(str(path))
        source = evolve(open_source(path, limits=LIMITS), choice=choice or Choice())
        tables = find_case_tables(source, office, supplied, account)
        for table in tables:
            account.take(table.sheet.name, 0)
            for note in table.converter.notes:
                account.note(note)
        headers = {table.sheet.name: table.header for table in tables}
        # Under its own name the column is the free text of a case file, which does not choose the procedure.
        is_own = any(one.lower() == "paket.metode_pemilihan" for table in tables for one in table.headings)
        methods = () if is_own else list_method_spellings(office.engine.regulation)
        return cls(path, headers, {table.sheet.name: table.converter for table in tables}, account, methods)

    def files(self) -> Iterable[Path]:
        return (self.path,)

    def pieces(self) -> Iterator[tuple[int, SheetRow]]:
        return ((row.line, (sheet, row)) for sheet, row in self._read_rows(self.account))

    def count(self) -> int | None:
        is_workbook = any(self.headers)  # too slow to read once more for a progress bar
        return None if is_workbook else sum(1 for _ in self._read_rows(Account()))

    def file(self, content: SheetRow) -> Mapping[str, Any]:
        record = excuse_mixed_kind(self.convert(content), self.headers[content[0]].fields, "paket.jenis")
        return self.build_file(evolve(record, values=adjust_package(record.values, "paket.", self.methods)[0]))

    def convert(self, content: SheetRow) -> Record:
        sheet, row = content
        return self.converters[sheet].convert(row)

    def build_file(self, record: Record) -> Mapping[str, Any]:
        """The case file of a row without helper columns. Raises InputError."""
        case = build_case(record)
        if "kasus" not in case and WHOLE_CASE.place not in record.values:
            case["kasus"] = _name_case(record)
        return case

    def record_outcome(self, content: SheetRow, line: bytes) -> None:
        """Count a row as taken or refused by its output line, which an earlier run may have written."""
        sheet, row = content
        if line.startswith(REFUSAL):
            first = json.loads(line)["kesalahan"][0]
            message = first["pesan"].removesuffix(SHEET_SUFFIX.format(sheet))
            self.account.refuse(row.line, ": ".join(filter(None, (first["tempat"], message))), sheet)
        else:
            self.account.take(sheet)

    def _read_rows(self, account: Account) -> Iterator[SheetRow]:
        for sheet in open_source(self.path, limits=LIMITS).sheets:
            if sheet.name not in self.headers:
                continue
            # Only the helper columns decide whether a row is skipped; workers convert the others.
            converter = self.converters[sheet.name]
            helpers = evolve(converter, columns=tuple(one for one in converter.columns if "._" in one.field.place))
            for row in read_package_rows(Table(sheet, self.headers[sheet.name]), converter, account, "paket."):
                if helpers.columns and (reason := adjust_package(helpers.convert(row).values, "paket.")[1]):
                    account.skip(row.line, reason, sheet.name)
                    continue
                if row.doubt:  # evaluating it stores nothing
                    account.doubt(row.line, row.doubt.reason, sheet.name)
                yield sheet.name, row


def _name_case(record: Record) -> str:
    """The package's code, else its name, else the row; a bidder's row adds the firm, as it shares the code."""
    values = record.values
    package = next((values[place] for place in (*CODES, "paket.nama") if place in values), None)
    firm = None if "paket.nama" in values or "paket.pagu" in values else values.get(FIRM_NAME)
    name = " ".join(" ".join(str(part).split())[:_NAME_LENGTH].strip() for part in (package, firm) if part)
    return name or f"{record.sheet} baris {record.line}".strip()
