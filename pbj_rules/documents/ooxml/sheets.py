"""Tables as Excel sheets: their common layout, and one written row by row. Text stays text."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from copy import copy
from typing import Any, Final

from openpyxl import Workbook
from openpyxl.cell.cell import ILLEGAL_CHARACTERS_RE, WriteOnlyCell
from openpyxl.styles import Alignment, Border, Font, PatternFill, Side
from openpyxl.utils import get_column_letter
from openpyxl.worksheet.properties import PageSetupProperties
from openpyxl.worksheet.worksheet import Worksheet

__all__ = ["BORDER", "HEAD_FILL", "INK", "add_sheet", "fit_row", "write_sheet"]

INK: Final = "1E3C5A"
HEAD_FILL: Final = PatternFill("solid", fgColor=INK)
_SIDE: Final = Side("thin", color="C5CCD3")
BORDER: Final = Border(left=_SIDE, right=_SIDE, top=_SIDE, bottom=_SIDE)
_LINE_HEIGHT: Final = 15
_MAX_LINES: Final = 12


def add_sheet(book: Workbook, title: str, widths: Iterable[int], head_row: int = 1) -> Worksheet:
    """Add an empty sheet that prints one landscape A4 page wide, with its head row on every page."""
    sheet: Worksheet = book.create_sheet(title)
    for number, width in enumerate(widths, 1):
        sheet.column_dimensions[get_column_letter(number)].width = width
    sheet.print_title_rows = f"{head_row}:{head_row}"
    sheet.page_setup.orientation, sheet.page_setup.paperSize, sheet.page_setup.fitToHeight = "landscape", 9, 0
    sheet.sheet_properties.pageSetUpPr = PageSetupProperties(fitToPage=True)
    return sheet


def fit_row(lines: float) -> int:
    """Return the height of a row whose longest text is so many times as long as its column is wide."""
    # LibreOffice does not fit these rows to their wrapped text; a fifth more allows for word breaks.
    return _LINE_HEIGHT * min(1 + int(1.2 * lines), _MAX_LINES)


def write_sheet(
    book: Workbook,
    title: str,
    columns: Mapping[str, int],
    rows: Iterable[Sequence[Any]],
    formats: Mapping[str, str] | None = None,
) -> None:
    """Add a sheet to a write-only workbook. ``columns`` holds widths and ``formats`` number formats, by heading."""
    sheet = add_sheet(book, title, columns.values())
    sheet.freeze_panes = "A2"
    # Styling a cell is slow, so every row reuses the same ones.
    heads, cells = [WriteOnlyCell(sheet, heading) for heading in columns], [WriteOnlyCell(sheet) for _ in columns]
    title_cell, body_cell = WriteOnlyCell(sheet), WriteOnlyCell(sheet)
    title_cell.font, title_cell.fill = Font("Calibri", 11, bold=True, color="FFFFFF"), HEAD_FILL
    title_cell.alignment = body_cell.alignment = Alignment(vertical="top", wrap_text=True)
    for head, cell in zip(heads, cells, strict=True):
        head._style, cell._style = copy(title_cell._style), copy(body_cell._style)  # type: ignore[attr-defined]
        cell.number_format = (formats or {}).get(str(head.value), "#,##0_)")
        if str(head.value) in (formats or {}) and cell.number_format.startswith("#"):  # above its amounts
            head.alignment = Alignment("right", "top", wrap_text=True, indent=2)  # clear of the filter's button
    sheet.row_dimensions[1].height = 2 * _LINE_HEIGHT
    sheet.append(heads)
    count = 1
    for row in rows:
        for cell, value in zip(cells, row, strict=False):
            cell.value = ILLEGAL_CHARACTERS_RE.sub(" ", value) if isinstance(value, str) else value
            if isinstance(value, str):
                cell.data_type = "s"  # never a formula, whatever it begins with
        count += 1
        lines = max(len(str(value)) / width for value, width in zip(row, columns.values(), strict=False))
        sheet.row_dimensions[count].height = fit_row(lines)
        sheet.append([None if value in (None, "") else cell for cell, value in zip(cells, row, strict=False)])
        del sheet.row_dimensions[count]  # written by now
    sheet.auto_filter.ref = f"A1:{get_column_letter(len(columns))}{count}"
