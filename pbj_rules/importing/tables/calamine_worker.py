"""A script: reads a workbook of the named kind from standard input, and pickles its sheets to standard output."""

from __future__ import annotations

import io
import pickle
import sys
from collections.abc import Iterator
from typing import Any, Final

__all__: list[str] = []

_MAX_MEMORY: Final = 1 << 30


def _read_sheets(content: bytes, has_merges: bool) -> Iterator[tuple[str, bool, Any, list[tuple[int, list[Any]]]]]:
    from python_calamine import CalamineWorkbook, SheetTypeEnum, SheetVisibleEnum

    book = CalamineWorkbook.from_filelike(io.BytesIO(content))
    for about in book.sheets_metadata:
        if about.typ == SheetTypeEnum.WorkSheet:
            sheet = _open_sheet(book, about.name, has_merges)
            merges = sheet.merged_cell_ranges if has_merges else None
            rows = enumerate(sheet.to_python(skip_empty_area=False), 1)
            filled = [(line, row) for line, row in rows if row.count("") < len(row)]
            yield about.name, about.visible != SheetVisibleEnum.Visible, merges or (), filled


def _open_sheet(book: Any, name: str, has_merges: bool) -> Any:
    try:
        return book.get_sheet_by_name(name, load_merged_cells=has_merges)
    except TypeError:  # python-calamine 0.11 lacks the argument, and always loads them
        return book.get_sheet_by_name(name)


if __name__ == "__main__":
    if sys.platform == "linux":
        import resource

        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        if resource.getrlimit(resource.RLIMIT_AS)[1] == resource.RLIM_INFINITY:
            resource.setrlimit(resource.RLIMIT_AS, (_MAX_MEMORY, _MAX_MEMORY))
    has_merges = sys.argv[1] != "ods"  # calamine refuses to be asked for those of an ODS
    pickle.dump(list(_read_sheets(sys.stdin.buffer.read(), has_merges)), sys.stdout.buffer)
