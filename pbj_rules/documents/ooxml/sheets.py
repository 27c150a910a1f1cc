"""A table as an Excel sheet, written row by row. Text stays text."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final

from openpyxl import Workbook
from openpyxl.cell.cell import ILLEGAL_CHARACTERS_RE, WriteOnlyCell
from openpyxl.styles import Alignment, Font, PatternFill
from openpyxl.utils import get_column_letter
from openpyxl.worksheet.properties import PageSetupProperties

__all__ = ["write_sheet"]

_LINE_HEIGHT: Final = 15
_MAX_LINES: Final = 12


def write_sheet(
    book: Workbook,
    title: str,
    columns: Mapping[str, int],
    rows: Iterable[Sequence[Any]],
    formats: Mapping[str, str] | None = None,
) -> None:
    """Add a sheet to a write-only workbook. ``columns`` holds widths and ``formats`` number formats, by heading."""
    sheet = book.create_sheet(title)
    sheet.freeze_panes, sheet.print_title_rows = "A2", "1:1"
    sheet.page_setup.orientation, sheet.page_setup.paperSize, sheet.page_setup.fitToHeight = "landscape", 9, 0
    sheet.sheet_properties.pageSetUpPr = PageSetupProperties(fitToPage=True)
    # Styling a cell is slow, so every row reuses the same ones.
    heads, cells = [WriteOnlyCell(sheet, heading) for heading in columns], [WriteOnlyCell(sheet) for _ in columns]
    for number, (head, cell, width) in enumerate(zip(heads, cells, columns.values(), strict=True), 1):
        sheet.column_dimensions[get_column_letter(number)].width = width
        head.font, head.fill = Font("Calibri", 11, bold=True, color="FFFFFF"), PatternFill("solid", fgColor="1E3C5A")
        head.alignment = cell.alignment = Alignment(vertical="top", wrap_text=True)
        cell.number_format = (formats or {}).get(str(head.value), "#,##0_)")
    sheet.row_dimensions[1].height = 2 * _LINE_HEIGHT
    sheet.append(heads)
    count = 1
    for row in rows:
        for cell, value in zip(cells, row, strict=False):
            cell.value = ILLEGAL_CHARACTERS_RE.sub(" ", value) if isinstance(value, str) else value
            if isinstance(value, str):
                cell.data_type = "s"  # never a formula, whatever it begins with
        count += 1
        # LibreOffice does not fit these rows to their wrapped text; a fifth more allows for word breaks.
        lines = max(1.2 * len(str(value)) / width for value, width in zip(row, columns.values(), strict=False))
        sheet.row_dimensions[count].height = _LINE_HEIGHT * min(1 + int(lines), _MAX_LINES)
        sheet.append([None if value in (None, "") else cell for cell, value in zip(cells, row, strict=False)])
        del sheet.row_dimensions[count]  # written by now
    sheet.auto_filter.ref = f"A1:{get_column_letter(len(columns))}{count}"
