"""Opens a file, an upload or clipboard text as sheets of rows. The content decides the format, not the name."""

from __future__ import annotations

import io
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import BinaryIO, Final, Literal
from zipfile import ZipFile

from attrs import Factory, evolve, frozen

from pbj_rules.errors import InputError, explain_missing_extra
from pbj_rules.importing.tables import calamine, delimited
from pbj_rules.importing.tables.cells import Limits, Merge, Row, Sheet
from pbj_rules.importing.tables.decoding import describe_encoding, find_encoding
from pbj_rules.importing.tables.rivals import Choice
from pbj_rules.runtime.open_files import FileInUseError, describe_in_use, open_to_read

__all__ = ["SUFFIXES", "Source", "open_parquet", "open_source"]

Kind = Literal["text", "xlsx", "xls", "ods", "html", "parquet"]
OnBlank = Callable[[int], None]
SUFFIXES: Final = (".csv", ".tsv", ".txt", ".xlsx", ".xlsm", ".xls", ".ods", ".html", ".htm", ".parquet")
_DEFAULT_LIMITS: Final = Limits()
_MAX_BLANK_ROWS: Final = 1 << 20  # a whole Excel sheet
_HTML: Final = re.compile(r"(?is)\s*(?=<[!?a-z])(?!.*<(?:\w+:)?workbook\b).*<(?:html|table|style|!doctype html)\b")
_CONTROL: Final = re.compile(r"[\x00-\x08\x0e-\x19]")
_UNSUPPORTED: Final = {
    rb"%PDF-": "berkas PDF",
    rb"(?i)(?:\xef\xbb\xbf)?\s*<(?:!doctype|\?xml)": "XML",
    rb"\x1f\x8b|Rar!|7z\xbc\xaf": "arsip yang dipadatkan",
}


@frozen
class Source:
    """An opened table. It holds no file open: each pass over a sheet opens its own, or reads from memory."""

    name: str
    kind: Kind
    sheets: tuple[Sheet, ...]
    choice: Choice = Factory(Choice)
    notes: tuple[str, ...] = ()  # what its format does not show


def open_source(
    content: Path | bytes | str,
    *,
    name: str = "",
    limits: Limits = _DEFAULT_LIMITS,
    separator: str = "",
    on_blank: OnBlank | None = None,
) -> Source:
    """Opens a table; a ``str`` is its text. ``separator`` overrides the detection for delimited text.

    ``on_blank`` gets the line of each empty row of delimited text, on every pass.
    Raises InputError, now or while rows are read, if it is damaged, is no table or exceeds the limits.
    """
    name = name or (str(content) if isinstance(content, Path) else "")
    open_file = partial(_open_binary, content.encode(errors="replace") if isinstance(content, str) else content)
    head = b""
    if not isinstance(content, str):
        with _explain_errors(name, "text"), open_file() as file:
            head = file.read(4096)
    kind = _detect_kind(head)
    with _explain_errors(name, kind):
        if kind == "xlsx":
            with open_file() as file, ZipFile(file) as archive:
                limits.check_unpacked(sum(member.file_size for member in archive.infolist()))
                kind = "ods" if "content.xml" in archive.namelist() else "xlsx"
        if isinstance(content, str):
            source = Source(
                name, kind, (Sheet("", partial(delimited.read_rows, open_file, "utf_8", limits, separator)),)
            )
        elif kind == "text":
            source = _open_text(name, open_file, head, limits, separator)
        else:
            source = _open_workbook(name, open_file, kind, limits)
    on_blank = on_blank if source.kind == "text" else None  # a workbook does not store its empty rows
    sheets = tuple(_guard_sheet(sheet, name, source.kind, limits, on_blank) for sheet in source.sheets)
    return evolve(source, sheets=sheets)


def open_parquet(path: Path, limits: Limits, on_blank: OnBlank | None = None) -> Sheet:
    """Open a Parquet file whose rows count from 1, as its writer's do. Its column names are line 0."""
    with _explain_errors(str(path), "parquet"):
        from pbj_rules.importing.tables import parquet

    sheet = Sheet("", partial(parquet.read_rows, partial(open_to_read, path), limits, 1))
    return _guard_sheet(sheet, str(path), "parquet", limits, on_blank)


def _open_binary(content: Path | bytes) -> BinaryIO:
    return open_to_read(content) if isinstance(content, Path) else io.BytesIO(content)


def _detect_kind(head: bytes) -> Kind:
    if head.startswith((b"PK\3\4", b"PK\5\6")):
        return "xlsx"
    if head.startswith(b"\xd0\xcf\x11\xe0"):
        return "xls"
    return "parquet" if head.startswith(b"PAR1") else "text"


def _open_workbook(name: str, open_file: Callable[[], BinaryIO], kind: Kind, limits: Limits) -> Source:
    if kind == "xlsx":
        from pbj_rules.importing.tables import workbook

        return Source(name, kind, tuple(workbook.read_sheets(open_file, limits)))
    if kind == "parquet":
        from pbj_rules.importing.tables import parquet

        return Source(name, kind, (Sheet("", partial(parquet.read_rows, open_file, limits)),))
    sheets = calamine.read_sheets(open_file, kind, limits)
    return Source(name, kind, tuple(sheets), notes=(calamine.describe_limits(kind),))


def _open_text(name: str, open_file: Callable[[], BinaryIO], head: bytes, limits: Limits, separator: str) -> Source:
    """Return delimited text or a web page. Raises InputError for any other content."""
    with open_file() as file:
        encoding = find_encoding(file)
    start = head.decode(encoding or "ascii", "ignore").lstrip("\ufeff")
    if encoding and _HTML.match(start):
        from pbj_rules.importing.tables import webpage

        sheet = webpage.read_sheet(open_file, encoding, limits)
        return Source(name, "html", (sheet,), notes=(webpage.LIMITATIONS, describe_encoding(encoding)))
    other = next((what for signature, what in _UNSUPPORTED.items() if re.match(signature, head)), "")
    if other or encoding is None or _is_binary(start):
        message = f"tabel ini tidak dapat dibaca: isinya {other or 'bukan teks Unicode atau Windows-1252'}"
        raise InputError.of(message, remedy="simpan tabelnya sebagai .xlsx atau “CSV UTF-8”", kode="bukan-tabel")
    sheet = Sheet("", partial(delimited.read_rows, open_file, encoding, limits, separator))
    return Source(name, "text", (sheet,), notes=(describe_encoding(encoding),))


def _is_binary(start: str) -> bool:
    """Return whether decoded bytes are no text. Old programs pad a text with zeros."""
    return len(_CONTROL.findall(start.rstrip("\0") or start)) > 1 + len(start) / 50


def _guard_sheet(sheet: Sheet, name: str, kind: Kind, limits: Limits, on_blank: OnBlank | None) -> Sheet:
    """Adds what all formats share: no blank rows, the limits, and errors that name the file."""

    def rows() -> Iterator[Row]:
        count = 0
        with _explain_errors(name, kind):
            for seen, row in enumerate(sheet.rows(), 1):
                if row.cells or row.problem:
                    count += 1
                    limits.check_size(count, len(row.cells))
                    yield row._replace(problem=evolve(row.problem, file=name or None)) if row.problem else row
                else:
                    limits.check_size(seen - _MAX_BLANK_ROWS, 0)
                    if on_blank:
                        on_blank(row.line)

    def merged() -> tuple[Merge, ...]:
        with _explain_errors(name, kind):
            return sheet.merged()

    def hidden_columns() -> frozenset[int]:
        with _explain_errors(name, kind):
            return sheet.hidden_columns()

    return evolve(sheet, rows=rows, merged=merged, hidden_columns=hidden_columns)


@contextmanager
def _explain_errors(name: str, kind: Kind) -> Iterator[None]:
    file = name or None
    try:
        yield
    except InputError as error:
        raise InputError(evolve(problem, file=file) for problem in error.problems) from None
    except FileNotFoundError:
        message, remedy = "berkas tidak ditemukan", "periksa nama dan foldernya"
        raise InputError.of(message, file, remedy=remedy, kode="berkas-tidak-ditemukan") from None
    except FileInUseError as error:
        raise InputError([describe_in_use(error.filename)]) from None
    except ImportError as error:
        raise explain_missing_extra(file or "berkas ini", error.name, "bulk" if kind == "parquet" else "xlsx") from None
    except Exception as error:  # parsers raise almost anything for a damaged file
        if kind == "text" or isinstance(error, MemoryError | PermissionError):
            raise
        what, kode = ("Parquet", "bukan-tabel") if kind == "parquet" else ("Excel", "berkas-excel-rusak")
        message = f"tabel ini tidak dapat dibaca: berkas {what} ini rusak"
        raise InputError.of(message, file, remedy="unduh atau simpan ulang berkasnya", kode=kode) from error
