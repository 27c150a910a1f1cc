"""Tells the data rows of a table from sections, totals, taxes, notes and signatures."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from string import ascii_lowercase
from typing import Final

from pbj_rules.errors import Problem
from pbj_rules.importing.tables.cells import Cell, Row, cell_text
from pbj_rules.importing.tables.currencies import find_currency_note
from pbj_rules.importing.tables.headings import Header
from pbj_rules.importing.tables.layout import Role, is_unit
from pbj_rules.importing.tables.scales import find_unit_note
from pbj_rules.importing.tables.vocabulary import is_blank, matches
from pbj_rules.values.parse import SIGNED

__all__ = [
    "NUMBER_KINDS",
    "REPEATED_HEADINGS",
    "SECTION",
    "TAX",
    "TOTAL",
    "UNIT_NOTE",
    "UNUSED_CELLS",
    "classify_rows",
    "fold_row",
    "is_figure",
    "is_ordinal",
    "is_section_number",
    "lacks_figures",
    "list_number_columns",
]

NUMBER_KINDS: Final = frozenset({"rupiah", "jumlah", "bilangan", "ukuran", SIGNED})
TOTAL: Final = "baris jumlah"
SECTION: Final = "judul bagian atau catatan"
REPEATED_HEADINGS: Final = "judul kolom yang diulang"
UNUSED_CELLS: Final = "tidak ada isi di kolom yang dipakai"
UNIT_NOTE: Final = "keterangan satuan angka"
TAX: Final = "baris pajak, yang dihitung sendiri oleh naskah"
_SIGNATURE: Final = "tanda tangan"

_FIGURE: Final = re.compile(r"[-\u2212(=' ]*(?:(?:rp|idr)[. \xa0]*)?[0-9*]", re.IGNORECASE)
_ZERO: Final = re.compile(r"(?:rp[. ]*)?0(?:[.,]0+)?", re.IGNORECASE)
_ORDINAL: Final = re.compile(r"\(?(?:[IVX]{1,5}|[A-Za-z]|[0-9]{1,5})(?:\.[0-9a-z]{1,2})*[.)]?")
_SECTION_NUMBER: Final = re.compile(r"(?:[IVX]{1,5}|[A-Z])[.)]?")
_LEADING_NUMBER: Final = re.compile(r"^(?:[IVX]{1,5}|[A-Z])[.)] ")
_DATELINE: Final = re.compile(r"[A-Za-z ]{3,30}, [0-9. …]*[A-Za-z.…]+ [0-9]{4}")
_MAX_SIGNERS: Final = 3


def classify_rows(rows: Iterable[Row], header: Header) -> Iterator[tuple[Row, str]]:
    """Each row below the headings with the reason to skip it, which is empty for data.

    A data row whose cells may stand under the wrong headings gets a problem.
    """
    if header.is_plain:
        yield from ((row, "") for row in rows)
        return
    classifier = _Classifier(header)
    for row in rows:
        reason = "" if row.problem else classifier.classify(row)
        problem = None if reason or row.problem else classifier.check_alignment(row)
        yield row._replace(problem=problem) if problem else row, reason


def is_figure(cell: Cell) -> bool:
    """Whether a cell is typed, or begins like a number, a date or a masked number."""
    return _FIGURE.match(cell) is not None if isinstance(cell, str) else cell is not None


def list_number_columns(header: Header) -> list[int]:
    return [at for at, field in enumerate(header.fields) if field and field.kind in NUMBER_KINDS]


def lacks_figures(row: Row, columns: Collection[int]) -> bool:
    """Return whether a table has columns of numbers, and a row has a figure in none. Only such a row can be a note."""
    cells = [row.cells[at] for at in columns if at < len(row.cells)]
    return bool(columns) and not any(is_figure(cell) and not is_blank(cell) for cell in cells)


def is_ordinal(cell: Cell) -> bool:
    """Whether a cell could number a row: `3`, `b.`, `II.1`."""
    return _ORDINAL.fullmatch(cell_text(cell)) is not None


def is_section_number(cell: Cell) -> bool:
    """Whether a cell numbers a section: `II`, `B.`."""
    return isinstance(cell, str) and _SECTION_NUMBER.fullmatch(cell) is not None


class _Classifier:
    """Classifies the rows of one table in order."""

    def __init__(self, header: Header) -> None:
        self.fields = {at: field for at, field in enumerate(header.fields) if field}
        self.roles = {field.role: at for at, field in self.fields.items() if field.role}
        self.numbers = set(list_number_columns(header))
        self.is_bill = Role.DESCRIPTION in self.roles and len(self.roles) > 1
        self.heading_lines = [fold_row(row) for row in header.rows]
        self.heading_words = {text for line in self.heading_lines for text in line if text}
        self.width = max((row.width for row in header.rows), default=0)
        self.narrowest = 0
        self.after_total = False
        self.after_headings = bool(header.rows)
        self.in_signatures = False
        self.other_table = 0  # the line of headings that differ from the table's own

    def classify(self, row: Row) -> str:
        if self._is_plain_data(row):
            self.in_signatures = False
            return ""
        cells = {at: cell for at, cell in enumerate(row.cells) if not is_blank(cell)}
        after_headings, self.after_headings = self.after_headings, False
        if self._repeats_headings(row, cells):
            self.after_headings, self.in_signatures = True, False
            return REPEATED_HEADINGS
        used = {at: cell for at, cell in cells.items() if at <= max(self.fields, default=0)}
        if (after_headings and _numbers_columns(cells)) or (self.is_bill and len(used) > 4 and _numbers_columns(used)):
            return "nomor kolom"
        if lacks_figures(row, self.numbers) and (find_unit_note(row) or find_currency_note(row)):
            return UNIT_NOTE
        if self.other_table:
            return ""
        if self.fields and self.fields.keys().isdisjoint(cells):
            self._is_signature(cells)
            return UNUSED_CELLS
        if len(cells) == 1 and not cell_text(*cells.values()).strip("`-=_. "):
            return "garis pemisah"
        if self._is_signature(cells):
            return _SIGNATURE
        reason = self._classify_bill_row(cells) if self.is_bill else self._classify_list_row(cells)
        if reason != SECTION:
            self.after_total = bool(reason)
        return reason

    def check_alignment(self, row: Row) -> Problem | None:
        if self.other_table:
            message = f"baris ini termasuk tabel lain, yang judul kolomnya di baris {self.other_table}"
            remedy = "pindahkan tabel itu ke lembar atau berkas sendiri"
        elif self._is_too_wide(row):
            message = f"selnya lebih banyak ({row.width}) daripada judul kolomnya ({self.width})"
            remedy = "apit isi yang memuat koma atau titik koma dengan tanda petik"
        else:
            return None
        return Problem(message, line=row.line, remedy=remedy, kode="tulisan-rusak")

    def _is_plain_data(self, row: Row) -> bool:
        """A shortcut for nearly every row of an export: it leads with a figure and fills a used column."""
        if self.is_bill or self.after_headings or not any(map(is_figure, row.cells[:1])):
            return False
        return len(row.cells) > 1 and any(at < len(row.cells) and not is_blank(row.cells[at]) for at in self.fields)

    def _is_too_wide(self, row: Row) -> bool:
        """Extra empty cells betray a stray separator too, unless every row ends with them."""
        if not self.width:
            return False
        self.narrowest = min(self.narrowest or row.width, row.width)
        return len(row.cells) > self.width or row.width > max(self.width, self.narrowest)

    def _repeats_headings(self, row: Row, cells: Mapping[int, Cell]) -> bool:
        known = {cell.lower() for cell in cells.values() if isinstance(cell, str)} & self.heading_words
        if not known:
            return False
        if fold_row(row) in self.heading_lines:
            self.other_table = 0
            return True
        if len(known) > max(1, len(cells) // 2) and not any(map(is_figure, cells.values())):
            self.other_table = row.line
            return True
        return False

    def _is_signature(self, cells: Mapping[int, Cell]) -> bool:
        """A signature block runs from its opening words to the next row that has figures or fills the table."""
        if len(cells) > _MAX_SIGNERS or len(self.fields) < 2 or any(map(is_figure, cells.values())):
            self.in_signatures = False
        elif all(matches("tanda_tangan", text) or _DATELINE.fullmatch(text) for text in map(cell_text, cells.values())):
            self.in_signatures = True
        elif cells.keys() >= self.fields.keys():
            self.in_signatures = False
        return self.in_signatures

    def _classify_bill_row(self, cells: Mapping[int, Cell]) -> str:
        label_at, label = _find_label(cells)
        given = {
            role: cells[at]
            for role, at in self.roles.items()
            if role is not Role.DESCRIPTION and at in cells and at != label_at
        }
        figures = {role for role, cell in given.items() if is_figure(cell) and not _ZERO.fullmatch(cell_text(cell))}
        has_unit = cell_text(given.get(Role.UNIT)).lower() not in ("", "%", "ls", "x")
        if matches("pajak", label) and not (has_unit and Role.PRICE in figures):
            return TAX
        # A SUM may be dragged over every column, but a total has no unit.
        if matches("jumlah", label) and not (Role.QUANTITY in figures and Role.UNIT in given and " " in label):
            return TOTAL
        described = self.roles[Role.DESCRIPTION] in cells
        has_numbers = figures or any(is_figure(cells.get(at)) for at in self.numbers if not self.fields[at].role)
        has_words = any(not is_figure(cell) and cell_text(cell)[0] != ":" for cell in given.values())
        is_footer = self.after_total and not any(map(is_ordinal, cells.values()))
        return "" if has_numbers or (described and has_words and not is_footer) else SECTION

    def _classify_list_row(self, cells: Mapping[int, Cell]) -> str:
        label_at, label = _find_label(cells)
        others = [at for at in self.fields if at in cells and at != label_at]
        first = next(iter(cells.values()))
        # A star also begins a masked number, but that stands in a column of numbers, or in the blacklist.
        if len(cells) == 1 and self.numbers and self.numbers.isdisjoint(cells) and cell_text(first).startswith("*"):
            return SECTION
        # A row with a running number, a code or other text is data, whatever it is called.
        if not label or is_figure(first) or not all(at in self.numbers or _is_number(cells[at]) for at in others):
            return ""
        sums = self.numbers.issuperset(others) and any(map(is_figure, cells.values()))
        if matches("jumlah", label) and (" " not in label or ":" in label or sums):
            return TOTAL
        if others or len(self.fields) < 2:
            return ""
        is_note = label.startswith(("*", "#")) or (":" in label and matches("catatan", label.partition(":")[0]))
        is_section = is_section_number(first) and len(cells) == 2 and label.isupper()
        return SECTION if is_note or is_section else ""


def _is_number(cell: Cell) -> bool:
    return not cell_text(cell).strip("0123456789.,")


def fold_row(row: Row) -> tuple[str, ...]:
    """Return the texts by which a row is recognised as repeating the headings."""
    return tuple(cell_text(cell).lower() for cell in row.cells)


def _find_label(cells: Mapping[int, Cell]) -> tuple[int, str]:
    """The column and text of the first cell that holds words."""
    for at, cell in cells.items():
        if isinstance(cell, str) and not (is_figure(cell) or is_ordinal(cell) or is_unit(cell)):
            return at, _LEADING_NUMBER.sub("", cell)
    return -1, ""


def _numbers_columns(cells: Mapping[int, Cell]) -> bool:
    """Whether a row reads (1) (2) (3=1x2) or a b c. Excel stores a typed `(1)` as -1."""
    marks = [re.split(r"[ =(]", cell_text(cell).lower().lstrip("([- "))[0].rstrip(")].") for cell in cells.values()]
    counted = [str(number) for number in range(1, len(marks) + 1)]
    return len(marks) > 1 and marks in (counted, list(ascii_lowercase[: len(marks)]))
