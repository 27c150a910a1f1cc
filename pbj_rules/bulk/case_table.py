"""A table as a source of cases, one a row, with the account of what became of each row."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from itertools import chain, islice
from pathlib import Path
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.bulk.case_headings import CaseHeadings
from pbj_rules.bulk.case_rows import RowReader, name_case
from pbj_rules.bulk.case_sheets import find_case_tables, list_required, read_typed_table, require_sound
from pbj_rules.bulk.columns import LIMITS, WHOLE_CASE
from pbj_rules.bulk.parquet_files import open_part
from pbj_rules.bulk.refusing import SHEET_SUFFIX, refused
from pbj_rules.errors import SCHEMA
from pbj_rules.importing.exports import adjust_package
from pbj_rules.importing.package_rows import read_package_rows
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Row, Sheet
from pbj_rules.importing.tables.conversion import Record
from pbj_rules.importing.tables.headings import Header
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.rivals import Choice
from pbj_rules.importing.tables.sources import open_source
from pbj_rules.office.parts import OfficeParts
from pbj_rules.values.convention import FILE, Convention

__all__ = ["REFUSAL", "CaseTable"]

REFUSAL: Final = json.dumps({"skema": SCHEMA}).removesuffix("}").encode()

SheetRow = tuple[str, Row]


@frozen
class CaseTable:
    """Headers and readers by sheet name. It holds no rows, so it is cheap to send to workers.

    ``parts``: the Parquet files, each of which is a sheet. Those with the same columns share a header and a reader.
    """

    path: Path
    headers: Mapping[str, Header]
    readers: Mapping[str, RowReader]
    account: Account
    parts: Mapping[str, Path]

    @classmethod
    def open(
        cls,
        path: Path,
        office: OfficeParts,
        supplied: Collection[str] = (),
        choice: Choice | None = None,
        stated: Convention = FILE,
        files: Sequence[Path] = (),
    ) -> CaseTable:
        """Scan a file, or the Parquet ``files`` of a folder, for headings and column conventions. Raises InputError."""
        account = Account(str(path), part="Berkas" if files else "Lembar")
        headings, required, choice = CaseHeadings(office), list_required(supplied), choice or Choice()
        parts = {file.relative_to(path).as_posix(): file for file in files}
        if not parts and (source := open_source(path, limits=LIMITS)).kind != "parquet":
            tables = find_case_tables(evolve(source, choice=choice), headings, required, account)
            found = [(table, [table.sheet.name]) for table in tables]
        else:
            parts = parts or {"": path}
            found = _read_parts(parts, headings, required, choice, account)
        headers: dict[str, Header] = {}
        readers: dict[str, RowReader] = {}
        for unstated, sheets in found:
            table = evolve(unstated, header=evolve(unstated.header, stated=stated))
            if "kasus" in table.header.places:  # an export has many columns that are nearly a key
                table = headings.claim_misspelt(table)
            reader = RowReader.from_table(table, headings)
            headers |= dict.fromkeys(sheets, table.header)
            readers |= dict.fromkeys(sheets, reader)
            account.take(table.sheet.name, 0)
            headings.report_unused(table, account)
            for note in reader.converter.notes:
                account.note(note)
        return cls(path, headers, readers, account, parts)

    def files(self) -> Iterable[Path]:
        return self.parts.values() or (self.path,)

    def pieces(self) -> Iterator[tuple[int, SheetRow]]:
        return ((row.line, (sheet, row)) for sheet, row in self._read_rows(self.account))

    def count(self) -> int | None:
        is_slow = any(self.headers)  # to read a workbook or a folder once more for a progress bar
        return None if is_slow else sum(1 for _ in self._read_rows(Account()))

    def file(self, content: SheetRow) -> Mapping[str, Any]:
        return self.read_case(content)[0]

    def read_case(self, content: SheetRow) -> tuple[Mapping[str, Any], list[str]]:
        """Return the case file of a row, and its warnings. Raises InputError."""
        return self.readers[content[0]].read_case(self.convert(content), _name_row(content))

    def build_case(self, content: SheetRow, record: Record) -> tuple[Mapping[str, Any], list[str]]:
        """Like `read_case`, for the row as the plan check has prepared it."""
        return self.readers[content[0]].build_case(record, _name_row(content))

    def convert(self, content: SheetRow) -> Record:
        sheet, row = content
        record = self.readers[sheet].converter.convert(row)
        return record if record.sheet == sheet else evolve(record, sheet=sheet)

    def format_refusal(self, error: Exception, content: SheetRow) -> str:
        """Return the line of a refused row, which names its file, its row and its case."""
        sheet, row = content
        name = name_case(self.convert(content))
        if self.parts:
            return refused(error, str(self.parts[sheet]), row.line, name=name)
        return refused(error, str(self.path), row.line, sheet, name)

    def record_outcome(self, content: SheetRow, line: bytes) -> None:
        """Count a row as taken or refused by its output line, which an earlier run may have written."""
        sheet, row = content
        if line.startswith(REFUSAL):
            first = json.loads(line)["kesalahan"][0]
            message = first["pesan"].removesuffix(SHEET_SUFFIX.format(sheet))
            self.account.refuse(row.line, ": ".join(filter(None, (first["tempat"], message))), sheet)
        else:
            self.account.take("" if self.parts else sheet)

    def _open_sheets(self, account: Account) -> Iterator[Sheet]:
        for name, file in self.parts.items():
            yield open_part(file, name, _count_blanks(account, name, 0))
        if not self.parts:
            top = self.headers[""].last_line if "" in self.headers else 0
            yield from open_source(self.path, limits=LIMITS, on_blank=_count_blanks(account, "", top)).sheets

    def _read_rows(self, account: Account) -> Iterator[SheetRow]:
        for sheet in self._open_sheets(account):
            if sheet.name not in self.headers:
                continue
            # Only the helper columns decide whether a row is skipped; workers convert the others.
            converter = self.readers[sheet.name].converter
            helper_columns = tuple(column for column in converter.columns if "._" in column.field.place)
            helpers = evolve(converter, columns=helper_columns)
            table = Table(sheet, self.headers[sheet.name])
            is_list = not _holds_whole_cases(table)
            for row in read_package_rows(table, converter, account, "paket.") if is_list else table.rows(account):
                if helpers.columns and (reason := adjust_package(helpers.convert(row).values, "paket.")[1]):
                    account.skip(row.line, reason, sheet.name)
                    continue
                if row.doubt:  # evaluating it stores nothing
                    account.doubt(row.line, row.doubt.reason, sheet.name)
                yield sheet.name, row


def _read_parts(
    parts: Mapping[str, Path], headings: CaseHeadings, required: Sequence[str], choice: Choice, account: Account
) -> list[tuple[Table, list[str]]]:
    """Return one table for each set of columns, with the names of its files. Raises InputError."""
    groups: dict[str, list[Sheet]] = {}
    for name, file in parts.items():
        sheet = open_part(file, name)
        groups.setdefault(repr(next(sheet.rows()).cells), []).append(sheet)
    found = []
    for sheets in groups.values():
        table = read_typed_table(_join_sheets(sheets), headings, required, choice, account)
        found.append((table, [sheet.name for sheet in sheets]))
    flat = [evolve(table, file=str(parts[names[0]])) for table, names in found if not _holds_whole_cases(table)]
    if len(flat) == len(found) and not any(table.header.places.issuperset(required) for table in flat):
        require_sound(flat[:1], headings, required, choice)
    # Where only some files lack a column that cases need, their rows are refused one by one.
    require_sound([table for table in flat if table.header.places.issuperset(required)], headings, required, choice)
    return found


def _join_sheets(sheets: Sequence[Sheet]) -> Sheet:
    """Return files with the same columns as one sheet, which has those names once."""

    def read_rows() -> Iterator[Row]:
        later = (islice(sheet.rows(), 1, None) for sheet in sheets[1:])
        return chain(sheets[0].rows(), chain.from_iterable(later))

    return Sheet("", read_rows)


def _holds_whole_cases(table: Table) -> bool:
    return WHOLE_CASE in table.fields


def _count_blanks(account: Account, sheet: str, top: int) -> Callable[[int], None]:
    """Return a function that counts each empty row below line ``top`` once, however often the sheet is read."""
    last = top

    def count_blank(line: int) -> None:
        nonlocal last
        if line > last:
            account.skip(line, "baris kosong", sheet)
            last = line

    return count_blank


def _name_row(content: SheetRow) -> str:
    sheet, row = content
    return f"{sheet} baris {row.line}".strip()
