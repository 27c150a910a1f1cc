"""Sheets, rows and typed cells: what every table format is read into."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from datetime import date, datetime, time
from decimal import Decimal
from typing import Any, Final, NamedTuple, TypeAlias

from attrs import frozen

from pbj_rules.errors import InputError, Problem
from pbj_rules.values.formatting import angka, ya_tidak

__all__ = [
    "BadCell",
    "Cell",
    "Doubt",
    "Limits",
    "Merge",
    "Row",
    "Sheet",
    "build_error_cell",
    "cell_name",
    "cell_text",
    "clean_text",
    "fill_merged",
    "join_note",
    "name_part",
    "name_sheet",
    "trim_cells",
]

_MAX_NOTE_CELLS: Final = 3  # `Satuan | : | juta rupiah`
_ERROR: Final = re.compile(r"#(?:N/A|REF!|VALUE!|NAME\?|DIV/0!|NUM!|NULL!|SPILL!|CALC!|#{3,})|Err:5[0-9]{2}")
_SCIENTIFIC: Final = re.compile(r"[0-9](?:[.,]([0-9]+))?E\+([0-9]{1,3})")  # how Excel saves a long number in CSV
_CONTROL: Final = re.compile(r"[\x01-\x08\x0b\x0c]")  # invisible in Excel; text copied from PDF or Word brings them
_FORMULA: Final = re.compile(r"=[\w(+$'\"@-]")
_LINES: Final = re.compile(r"(?:^|, )baris [0-9]+-[0-9]+$")
_FORCED_TEXT: Final = re.compile(r'="([^"]*)"')  # how exports keep leading zeros


@frozen
class BadCell:
    """A cell whose value is lost. It is an error only where its column is used."""

    text: str
    message: str
    remedy: str = "format kolomnya sebagai teks, atau salin sebagai nilai"

    def problem(self, path: str = "", file: str | None = None, line: int | None = None) -> Problem:
        return Problem(self.message, file, line, path, remedy=self.remedy, kode="sel-tidak-utuh")


Cell: TypeAlias = str | bool | int | float | Decimal | date | time | list[Any] | dict[str, Any] | BadCell | None


class Doubt(NamedTuple):
    """Why a row may not be meant. Unless ``is_taken``, it is left out until a person ticks it.

    ``is_proved``: the file's total bears that out, so nobody need check.
    """

    reason: str
    is_taken: bool = False
    is_proved: bool = False


class Row(NamedTuple):
    """``line`` counts from 1. ``problem`` says why the row is unreadable; ``hidden`` is Excel's hide or filter.

    ``width`` counts trailing empty cells too, in formats where a stray separator can shift cells; elsewhere it is 0.
    ``added``: values by place that other rows give it, such as the agency of its section.
    ``struck``: the columns that are struck through. ``scaled``: those whose format shows thousands or millions.
    ``hides_formats``: its file has cell formats that cannot be read.
    ``currencies``: each column whose format shows a foreign currency, with that currency.
    """

    line: int
    cells: tuple[Cell, ...]
    problem: Problem | None = None
    hidden: bool = False
    width: int = 0
    added: dict[str, Any] | None = None
    struck: tuple[int, ...] = ()
    scaled: tuple[int, ...] = ()
    doubt: Doubt | None = None
    hides_formats: bool = False
    currencies: tuple[tuple[int, str], ...] = ()


class Merge(NamedTuple):
    """A merged range, inclusive: lines count from 1, columns from 0. Only its first cell has a value."""

    top: int
    left: int
    bottom: int
    right: int


@frozen
class Sheet:
    """Each call of ``rows`` starts a new stream, without blank rows or trailing empty cells."""

    name: str
    rows: Callable[[], Iterator[Row]]
    hidden: bool = False
    merged: Callable[[], tuple[Merge, ...]] = tuple
    hidden_columns: Callable[[], frozenset[int]] = frozenset


@frozen
class Limits:
    """Rows and columns per sheet, characters per cell, and bytes of an unpacked workbook. None is unlimited."""

    rows: int | None = None
    columns: int = 500
    cell: int = 32_767
    unpacked: int | None = None

    def check_size(self, rows: int, columns: int) -> None:
        """Raises InputError for a table that is too long or too wide."""
        if self.rows is not None and rows > self.rows:
            raise _too_large(f"{angka(self.rows)} baris")
        if columns > self.columns:
            raise _too_large(f"{angka(self.columns)} kolom")

    def check_unpacked(self, size: int) -> None:
        """Raises InputError for a compressed file that holds too much."""
        if self.unpacked is not None and size > self.unpacked:
            raise _too_large(f"{angka(self.unpacked // 1_000_000)} MB setelah dibuka")


def _too_large(limit: str) -> InputError:
    expected, remedy = f"paling banyak {limit}", "bagi menjadi beberapa tabel"
    return InputError.of("tabel ini terlalu besar", expected=expected, remedy=remedy, kode="berkas-terlalu-besar")


def cell_name(line: int, column: int) -> str:
    """The spreadsheet name of a cell.

    >>> cell_name(2, 5), cell_name(1, 26)
    ('F2', 'AA1')
    """
    letters = ""
    while column >= 0:
        letters = chr(ord("A") + column % 26) + letters
        column = column // 26 - 1
    return f"{letters}{line}"


def name_part(sheet: str, first: int, last: int) -> str:
    """Return the name of some lines of a sheet that hold a table of their own."""
    return f"{name_sheet(sheet)}, baris {first}-{last}".removeprefix(", ")


def name_sheet(part: str) -> str:
    """Return the name of the sheet that a part was cut from.

    >>> name_sheet("RAB, baris 1-10"), name_sheet("baris 1-10"), name_sheet("RAB")
    ('RAB', '', 'RAB')
    """
    return _LINES.sub("", part)


def build_error_cell(text: str, line: int, column: int) -> BadCell:
    """Return the cell of a formula's error, such as `#REF!`."""
    message = f"“{text:.40}” bukan isi sel yang utuh (sel {cell_name(line, column)})"
    return BadCell(text, message, "perbaiki rumusnya, atau tulis nilainya")


def clean_text(text: str, line: int, column: int, limit: int) -> Cell:
    """Strips a text cell, and recognises what spreadsheets leave in place of a value."""
    text = text.strip()
    if not text.isprintable():
        text = _CONTROL.sub(" ", text).strip("\ufeff\u200b\u200e\u200f").strip()
    if not text:
        return None
    if len(text) > limit:
        return BadCell(text[:40], f"sel {cell_name(line, column)} lebih dari {angka(limit)} huruf", "pendekkan isinya")
    if text.startswith(("=", "#", "Err:")) or "E+" in text:
        if forced := _FORCED_TEXT.fullmatch(text):
            return forced[1].strip() or None
        scientific = _SCIENTIFIC.fullmatch(text)
        if scientific and len(scientific[1] or "") >= int(scientific[2]):  # every whole digit is still there
            return Decimal(text.replace(",", "."))
        if _ERROR.fullmatch(text):
            return build_error_cell(text, line, column)
        if scientific or _FORMULA.match(text):
            return BadCell(text, f"“{text:.40}” bukan isi sel yang utuh (sel {cell_name(line, column)})")
    return text.replace("\r\n", "\n").replace("\r", "\n") if "\r" in text else text


def trim_cells(cells: list[Cell]) -> tuple[Cell, ...]:
    """Drops trailing empty cells."""
    while cells and cells[-1] is None:
        cells.pop()
    return tuple(cells)


def cell_text(cell: Cell) -> str:
    """A cell for display or as a heading. Values are parsed from the cell itself, which keeps its type."""
    match cell:
        case str():
            return cell
        case None:
            return ""
        case BadCell():
            return cell.text
        case bool():
            return ya_tidak(cell)
        case float() | Decimal():
            return f"{Decimal(str(cell)):f}".replace(".", ",")
        case datetime() if cell.time() == time.min:
            return cell.date().isoformat()
    return str(cell)


def join_note(row: Row) -> str:
    """Return the text of a row that has few enough cells to be a note; else an empty text."""
    cells = [cell for cell in row.cells if cell is not None]
    return " ".join(map(cell_text, cells)) if len(cells) <= _MAX_NOTE_CELLS else ""


def fill_merged(rows: Iterable[Row], merges: Iterable[Merge]) -> Iterator[Row]:
    """Copies the value of each vertical merge down to the other rows that it covers."""
    starts: dict[int, list[Merge]] = {}
    for merge in merges:
        if merge.bottom > merge.top:
            starts.setdefault(merge.top, []).append(merge)
    active: dict[int, tuple[int, Cell]] = {}
    for row in rows:
        active = {column: held for column, held in active.items() if held[0] >= row.line}
        if active:
            cells = [*row.cells, *[None] * (max(active) + 1 - len(row.cells))]
            for column, (_, value) in active.items():
                cells[column] = value
            yield row._replace(cells=trim_cells(cells))
        else:
            yield row
        for merge in starts.get(row.line, ()):
            if merge.left < len(row.cells):
                active[merge.left] = merge.bottom, row.cells[merge.left]
