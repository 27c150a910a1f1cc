"""A script: reads a workbook of the named kind from standard input, and pickles its sheets to standard output."""

from __future__ import annotations

import io
import pickle
import sys
import zipfile
from collections.abc import Iterator
from itertools import product
from typing import Any, Final, TypeAlias

from python_calamine import CalamineWorkbook, CellError, SheetTypeEnum, SheetVisibleEnum

__all__: list[str] = []

_MAX_MEMORY: Final = 1 << 30
_FIRST_OWN_FORMAT: Final = 164
_TABLE: Final = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
_CURRENCY: Final = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}currency"

Formats: TypeAlias = dict[str, dict[tuple[int, int], str]]  # number formats by sheet, then by line and column


def _read_sheets(content: bytes, kind: str) -> Iterator[tuple[str, bool, Any, list[tuple[int, list[Any]]], Any]]:
    has_merges = kind != "ods"  # calamine refuses to be asked for those of an ODS
    book = CalamineWorkbook.from_filelike(io.BytesIO(content))
    formats = _read_ods_formats(content) if kind == "ods" else _read_xls_formats(content)
    for about in book.sheets_metadata:
        if about.typ == SheetTypeEnum.WorkSheet:
            sheet: Any = book.get_sheet_by_name(about.name, load_merged_cells=has_merges)
            merges = sheet.merged_cell_ranges if has_merges else None
            rows = enumerate(sheet.to_python(skip_empty_area=False, preserve_errors=True), 1)
            filled = [(line, list(map(_spell_error, row))) for line, row in rows if row.count("") < len(row)]
            is_hidden = about.visible != SheetVisibleEnum.Visible
            yield about.name, is_hidden, merges or (), filled, formats.get(about.name, {})


def _read_xls_formats(content: bytes) -> Formats:
    """Calamine tells no formats. The `$` of a built-in one stands for the reader's own currency."""
    import xlrd

    book = xlrd.open_workbook(file_contents=content, formatting_info=True, ragged_rows=True, logfile=io.StringIO())
    keys = [style.format_key for style in book.xf_list]
    codes = {style: book.format_map[key].format_str for style, key in enumerate(keys) if key >= _FIRST_OWN_FORMAT}
    formats: Formats = {}
    for sheet in book.sheets():
        for row in range(sheet.nrows):
            for column, cell in enumerate(sheet.row(row)):
                if cell.ctype == xlrd.XL_CELL_NUMBER and cell.xf_index in codes:
                    formats.setdefault(sheet.name, {})[row + 1, column] = codes[cell.xf_index]
    return formats


def _read_ods_formats(content: bytes) -> Formats:
    """An ODS names the currency on the cell itself, and writes equal neighbours once."""
    from lxml import etree

    formats: Formats = {}
    name, line = "", 1
    with zipfile.ZipFile(io.BytesIO(content)).open("content.xml") as part:
        for _, row in etree.iterparse(part, tag=f"{_TABLE}table-row", resolve_entities=False):
            sheet = next(row.iterancestors(f"{_TABLE}table")).get(f"{_TABLE}name")
            if sheet != name:
                name, line = sheet, 1
            column, height = 0, int(row.get(f"{_TABLE}number-rows-repeated", 1))
            for cell in row:
                width = int(cell.get(f"{_TABLE}number-columns-repeated", 1))
                if currency := cell.get(_CURRENCY):
                    places = product(range(line, line + height), range(column, column + width))
                    formats.setdefault(name, {}).update(dict.fromkeys(places, f"[${currency}]"))
                column += width
            line += height
            row.clear()
    return formats


def _spell_error(cell: Any) -> Any:
    """Return a formula's error as its text in a tuple, which can be pickled and which no other cell is."""
    return (cell.value,) if isinstance(cell, CellError) else cell


if __name__ == "__main__":
    if sys.platform == "linux":
        import resource

        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        if resource.getrlimit(resource.RLIMIT_AS)[1] == resource.RLIM_INFINITY:
            resource.setrlimit(resource.RLIMIT_AS, (_MAX_MEMORY, _MAX_MEMORY))
    pickle.dump(list(_read_sheets(sys.stdin.buffer.read(), sys.argv[1])), sys.stdout.buffer)
