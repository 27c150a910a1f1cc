"""Reads `.xls` and `.ods` workbooks through python-calamine.

It loads a sheet as a full rectangle, and aborts when a damaged or far-flung one does not fit in memory. So it runs in a
process of its own: `calamine_worker.py`.
"""

from __future__ import annotations

import pickle
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from importlib.util import find_spec
from pathlib import Path
from typing import Any, BinaryIO, Final

from pbj_rules.errors import InputError, explain_missing_extra
from pbj_rules.importing.tables.cells import Cell, Limits, Merge, Row, Sheet, build_error_cell, clean_text, trim_cells
from pbj_rules.importing.tables.currencies import find_format_currency
from pbj_rules.runtime.processes import NO_WINDOW

__all__ = ["describe_limits", "read_sheets"]

_SECONDS: Final = 120
_RESAVE: Final = "simpan tabelnya sebagai .xlsx atau .csv"


def describe_limits(kind: str) -> str:
    """What calamine does not report, for the account."""
    merges = " serta sel gabungan" if kind == "ods" else ""
    return (
        f"Dalam berkas .{kind}, baris dan kolom tersembunyi{merges} tidak dapat dikenali: yang tersembunyi "
        "ikut dibaca. Coretan dan format ribuan juga tidak terbaca. Simpan sebagai .xlsx agar semuanya diperiksa."
    )


def read_sheets(open_file: Callable[[], BinaryIO], kind: str, limits: Limits) -> list[Sheet]:
    """All worksheets in order, held in memory."""
    for library in ("python_calamine", "openpyxl", "xlrd"):
        if not find_spec(library):
            raise explain_missing_extra("berkas .xls atau .ods", library.replace("_", "-"), "xlsx")
    command = [sys.executable, "-P", str(Path(__file__).with_name("calamine_worker.py")), kind]
    with open_file() as file:
        done = subprocess.run(
            command, input=file.read(), capture_output=True, timeout=_SECONDS, check=False, creationflags=NO_WINDOW
        )
    if done.returncode:
        is_locked = b"PasswordError" in done.stderr
        reason = "bersandi" if is_locked else "rusak, terlalu besar, atau bukan buku kerja"
        message = f"tabel ini tidak dapat dibaca: berkas Excel lama (.xls) atau .ods ini {reason}"
        raise InputError.of(message, remedy=_RESAVE + " tanpa sandi" * is_locked, kode="berkas-excel-rusak")
    return [
        Sheet(name, partial(_read_rows, rows, formats, limits), hidden, partial(_list_merges, merges))
        for name, hidden, merges, rows, formats in pickle.loads(done.stdout)
    ]


def _list_merges(ranges: Sequence[Any]) -> tuple[Merge, ...]:
    return tuple(sorted(Merge(top + 1, left, bottom + 1, right) for (top, left), (bottom, right) in ranges))


def _read_rows(
    rows: Sequence[tuple[int, list[Any]]], formats: Mapping[tuple[int, int], str], limits: Limits
) -> Iterator[Row]:
    from pbj_rules.importing.tables.workbook import read_number, simplify_date

    def read_cell(value: Any, line: int, column: int) -> Cell:
        if isinstance(value, str):
            return clean_text(value, line, column, limits.cell)
        if isinstance(value, tuple):
            return build_error_cell(value[0], line, column)
        return read_number(value, line, column) if type(value) in (int, float) else simplify_date(value)

    foreign = {code: currency for code in set(formats.values()) if (currency := find_format_currency(code))}
    for line, values in rows:
        cells = trim_cells([read_cell(value, line, at) for at, value in enumerate(values)])
        codes = [formats.get((line, at), "") for at in range(len(cells))] if foreign else []
        currencies = tuple((at, foreign[code]) for at, code in enumerate(codes) if code in foreign)
        yield Row(line, cells, hides_formats=True, currencies=currencies)
