"""A script: reads a workbook from standard input, and pickles its sheets to standard output."""

from __future__ import annotations

import io
import pickle
import sys
from collections.abc import Iterator
from typing import Any, Final

__all__: list[str] = []

_MAX_MEMORY: Final = 1 << 30


def _read_sheets(content: bytes) -> Iterator[tuple[str, bool, Any, list[tuple[int, list[Any]]]]]:
    from python_calamine import CalamineWorkbook, SheetTypeEnum, SheetVisibleEnum

    book = CalamineWorkbook.from_filelike(io.BytesIO(content))
    for about in book.sheets_metadata:
        if about.typ == SheetTypeEnum.WorkSheet:
            sheet = book.get_sheet_by_name(about.name)
            rows = enumerate(sheet.to_python(skip_empty_area=False), 1)
            filled = [(line, row) for line, row in rows if row.count("") < len(row)]
            yield about.name, about.visible != SheetVisibleEnum.Visible, sheet.merged_cell_ranges or (), filled


if __name__ == "__main__":
    if sys.platform == "linux":
        import resource

        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        if resource.getrlimit(resource.RLIMIT_AS)[1] == resource.RLIM_INFINITY:
            resource.setrlimit(resource.RLIMIT_AS, (_MAX_MEMORY, _MAX_MEMORY))
    pickle.dump(list(_read_sheets(sys.stdin.buffer.read())), sys.stdout.buffer)
