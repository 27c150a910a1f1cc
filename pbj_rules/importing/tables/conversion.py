"""Converts rows to values. Each column is read as a whole: its heading's unit, its date order, its separators."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final

from attrs import Factory, evolve, frozen

from pbj_rules.errors import InputError, Problem
from pbj_rules.importing.tables.cells import BadCell, Cell, Row, cell_text
from pbj_rules.importing.tables.currencies import refuse_currency
from pbj_rules.importing.tables.foreign_money import ForeignMoney
from pbj_rules.importing.tables.headings import Header
from pbj_rules.importing.tables.layout import RAW, Field, normalize_heading
from pbj_rules.importing.tables.scales import select_unit
from pbj_rules.importing.tables.vocabulary import is_blank
from pbj_rules.values.columns import SCANNED_KINDS, ColumnScanner, describe_guess, find_scale
from pbj_rules.values.convention import Convention
from pbj_rules.values.npwp import has_assumed_zeros
from pbj_rules.values.parse import parse_value
from pbj_rules.values.spellings import describe_uncovered

__all__ = ["Converter", "Record", "restore_code"]

_CACHED_CELLS: Final = 400  # per column: dates, choices and counts repeat
_CACHED_LENGTH: Final = 100
# Spreadsheets and pandas format a package's code as a number: `60.000.001`, `60000001.0`.
_CODE_PLACES: Final = ("kode_rup", "kode_tender")


@frozen
class Record:
    """A data row: its readable ``values`` and raw ``cells`` by place, and a problem for each unreadable one."""

    sheet: str
    line: int
    values: Mapping[str, Any]
    problems: tuple[Problem, ...]
    cells: Mapping[str, Cell]


@frozen
class _Column:
    """``doubt``: what to check about its cells."""

    index: int
    heading: str
    field: Field
    convention: Convention
    doubt: str = ""
    cache: dict[str, Any] = Factory(dict)

    def parse(self, cell: Cell) -> Any:
        if not isinstance(cell, str):
            return self._parse(cell)
        if (value := self.cache.get(cell)) is None:
            value = self._parse(cell)
            if len(self.cache) < _CACHED_CELLS and len(cell) <= _CACHED_LENGTH:
                self.cache[cell] = value
        return value

    def parse_unscaled(self, cell: Cell) -> Any:
        """Read a cell whose format, and not its value, is in the column's unit."""
        return evolve(self, convention=self.convention._replace(scale=1))._parse(cell)

    def _parse(self, cell: Cell) -> Any:
        field = self.field
        if field.kind == RAW:
            return cell
        if field.place.endswith(_CODE_PLACES) and isinstance(cell, str) and (code := restore_code(cell)) != cell:
            return code
        if field.choices and isinstance(cell, str):
            if choice := field.choices.get(normalize_heading(cell)):
                return choice
            # SIRUP repeats a choice for each budget line: `Barang;Barang`.
            parts = {field.choices.get(normalize_heading(part)) for part in re.split("[;,]", cell) if part}
            if len(parts) == 1 and None not in parts:
                return parts.pop()
        choices = list(field.choices.values())
        return parse_value(
            field.kind, cell, choices, place=field.place, convention=self.convention, is_signed=field.is_signed
        )


@frozen
class Converter:
    """Converts the rows of one table. It can be pickled for worker processes.

    ``scaled``: the headings that name a unit although their cells' format already scales them.
    ``unsure``: those that name one in a file whose formats cannot be read.
    ``foreign``: where its table names a foreign currency.
    """

    columns: tuple[_Column, ...]
    sheet: str = ""
    file: str | None = None
    scaled: tuple[str, ...] = ()
    multiplies: bool | None = None
    unsure: tuple[str, ...] = ()
    foreign: ForeignMoney | None = None

    @classmethod
    def from_rows(cls, header: Header, rows: Iterable[Row], sheet: str = "", file: str | None = None) -> Converter:
        """Learn each column's convention from the data rows, in constant memory."""
        used = [(at, header.headings[at], field) for at, field in enumerate(header.fields) if field]
        names = {at: field.place.rpartition(".")[2] for at, _, field in used if field.kind == "rupiah"}
        units = {
            at: select_unit(header.units, name, names.values())
            for at, name in names.items()
            if find_scale(header.headings[at]) == 1
        }
        scanners = {}
        for at, heading, field in used:
            scanners[at] = ColumnScanner(field.kind, units.get(at, heading), field.zone, field.place)
        scanned = [(at, scanner) for at, scanner in scanners.items() if scanner.kind in SCANNED_KINDS]
        multiplied, scaled = {at for at, scanner in scanned if scanner.scale > 1}, set[int]()
        plain, unsure = set[int](), set[int]()
        texts = {at: field for at, _, field in used if field.kind not in SCANNED_KINDS}
        doubts: dict[int, str] = {}
        for row in rows if scanned or texts else ():
            doubts |= _doubt_cells(row, texts)
            for at in multiplied:
                if at in row.scaled:
                    scaled.add(at)
                elif any(row.cells[at : at + 1]):
                    (unsure if row.hides_formats else plain).add(at)
            for at, scanner in () if row.problem else scanned:
                if at < len(row.cells) and not isinstance(row.cells[at], BadCell):
                    scanner.add(row.cells[at])
        for at in () if header.multiplies else scaled - plain:
            scanners[at].scale = 1
        for at in unsure if header.multiplies is False else ():
            scanners[at].scale = 1
        conventions = [scanner.convention(scanners.values(), header.stated) for scanner in scanners.values()]
        columns = []
        for (at, heading, field), convention in zip(used, conventions, strict=True):
            columns.append(_Column(at, heading, field, convention, doubts.get(at, "")))
        shown, hidden = (tuple(header.headings[at] for at in sorted(some)) for some in (scaled, unsure))
        return cls(tuple(columns), sheet, file, shown, header.multiplies, hidden)

    @property
    def notes(self) -> list[str]:
        """What was assumed or changed, for the account."""
        notes = [f"Kolom {column.heading}: {note}." for column in self.columns for note in column.convention.notes]
        notes += [f"Kolom {column.heading}: {column.doubt}." for column in self.columns if column.doubt]
        doubt = "format selnya tidak terbaca, jadi isinya mungkin sudah dalam rupiah; periksa jumlahnya"
        notes += [f"Kolom {heading}: {doubt}." for heading in self.unsure if self.multiplies is None]
        doubt = "sel yang formatnya sudah menampilkan satuan itu tidak dikalikan lagi; periksa jumlahnya"
        return notes + [f"Kolom {heading}: {doubt}." for heading in self.scaled if self.multiplies is None]

    def list_guesses(self, record: Record) -> Iterator[tuple[Field, str]]:
        """Yield each field whose cell in a row has two meanings, with a sentence on which was taken."""
        for column in self.columns:
            cell = record.cells.get(column.field.place)
            if not isinstance(cell, str) or column.field.kind not in SCANNED_KINDS:
                continue
            if guess := describe_guess(column.field.kind, cell, column.convention):
                yield column.field, f"kolom `{column.heading:.80}`: {guess}"

    def list_doubts(self, record: Record) -> Iterator[str]:
        """Yield what `notes` doubts about the cells of one row."""
        for column in self.columns:
            cell = record.cells.get(column.field.place) if column.doubt else None
            if cell is not None and _doubt_text(column.field, cell):
                yield f"kolom `{column.heading:.80}`: {column.doubt}"

    def convert(self, row: Row) -> Record:
        values: dict[str, Any] = {}
        cells: dict[str, Cell] = {}
        problems = [row.problem] if row.problem else []
        for column in self.columns:
            cell = row.cells[column.index] if column.index < len(row.cells) else None
            if is_blank(cell):
                continue
            place, parse = column.field.place, column.field.parse
            cells[place] = cell
            if row.problem:
                continue
            if isinstance(cell, BadCell):
                problems.append(cell.problem(place))
                continue
            if self.foreign is not None and (mention := self.foreign.find(row, column.index)):
                problems.append(refuse_currency(mention, place))
                continue
            read = column.parse_unscaled if column.index in row.scaled and not self.multiplies else column.parse
            try:
                if (value := parse(cell, read) if parse else read(cell)) is not None:
                    values[place] = value
            except InputError as error:
                problems += (evolve(one, path=one.path or place) for one in error.problems)
        if row.added and not row.problem:
            values |= row.added
        located = tuple(evolve(one, file=self.file, line=row.line) for one in problems)
        return Record(self.sheet, row.line, values, located, cells)


def _doubt_cells(row: Row, texts: Mapping[int, Field]) -> dict[int, str]:
    """Return, by column, the doubts about a row's texts."""
    doubts = {}
    for at, field in texts.items():
        if at < len(row.cells) and (doubt := _doubt_text(field, row.cells[at])):
            doubts[at] = doubt
    return doubts


def _doubt_text(field: Field, cell: Cell) -> str:
    """Return the doubt about lost letters, an NPWP that gets leading zeros, or a choice that is not covered."""
    if isinstance(cell, str) and "\ufffd" in cell:
        return "ada huruf yang hilang waktu berkasnya disimpan (\ufffd); periksa, dan ketik ulang huruf itu"
    if field.kind == "npwp" and has_assumed_zeros(cell_text(cell)):
        return "NPWP yang kurang angkanya diberi nol di depannya; pastikan bukan angka lain yang hilang"
    if field.choices and isinstance(cell, str):
        return describe_uncovered(cell)
    return ""


def restore_code(code: object) -> str:
    """Undo the number format that a program gave to a RUP or tender code.

    >>> [restore_code(code) for code in ("60000001.0", "60,000,001", "60000001,60000002")]
    ['60000001', '60000001', '60000001,60000002']
    """
    number = re.fullmatch(r"([0-9]+|[1-9][0-9]{0,2}(?:[.,\s][0-9]{3}){2,})(?:[.,]00?)?", str(code))
    return re.sub("[^0-9]", "", number[1]) if number else str(code)
