"""Reads the HTML that many applications save as `.xls`. As in Excel, the whole page becomes one sheet."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import Any, BinaryIO, Final

from lxml import etree

from pbj_rules.errors import InputError
from pbj_rules.importing.tables.cells import Cell, Limits, Merge, Row, Sheet, clean_text, trim_cells

__all__ = ["LIMITATIONS", "read_sheet"]

LIMITATIONS: Final = "Berkas ini halaman web: semua tabelnya dibaca sebagai satu lembar, juga baris yang tersembunyi."
_MAX_BYTES: Final = 30_000_000
_MAX_CELLS: Final = 5_000_000  # a few bytes of `colspan` can claim many
_MAX_SPAN: Final = 65_534  # HTML's own limit
_BREAK: Final = "\u2028"  # a line break that the page shows; those of its source are only spaces


def read_sheet(open_file: Callable[[], BinaryIO], encoding: str, limits: Limits) -> Sheet:
    """The rows of the innermost tables, and each text between them as a row. Nothing is fetched or run."""
    with open_file() as file:
        content = file.read(_MAX_BYTES + 1)
    Limits(unpacked=_MAX_BYTES).check_unpacked(len(content))
    text = content.decode(encoding, "replace")
    parser = etree.HTMLParser(encoding="utf-8", remove_comments=True, remove_pis=True, no_network=True)
    root = etree.fromstring(text.lstrip("\ufeff").encode(), parser)
    is_cut_short = any(error.level_name == "FATAL" for error in parser.error_log)
    if root is None or root.find(".//tr") is None or is_cut_short:
        message = "tabel ini tidak dapat dibaca: isinya halaman web tanpa tabel yang utuh"
        raise InputError.of(message, remedy="buka di Excel, lalu simpan sebagai .xlsx", kode="bukan-tabel")
    etree.strip_elements(root, "title", "script", "style", "xml", with_tail=False)
    for element in root.iter("br", "p", "div", "li"):
        if element.tag != "br":
            element.text = f"{_BREAK}{element.text or ''}"
        element.tail = f"{_BREAK}{element.tail or ''}"
    rows, merges = _lay_out(root, limits)
    return Sheet("", rows.__iter__, merged=lambda: merges)


def _lay_out(root: Any, limits: Limits) -> tuple[list[Row], tuple[Merge, ...]]:
    rows: list[Row] = []
    merges = []
    covered: dict[int, int] = {}  # by column, the last line of a `rowspan`
    total = 0
    for line, found in enumerate(_find_rows(root), 1):
        cells: list[Cell] = []
        for text, height, width in found:
            while covered.get(len(cells), 0) >= line:
                cells.append(None)
            left = len(cells)
            limits.check_size(0, left + width)
            cells += [clean_text(_join_lines(text), line, left, limits.cell), *[None] * (width - 1)]
            if height > 1:
                merges.append(Merge(line, left, line + height - 1, left + width - 1))
                covered |= dict.fromkeys(range(left, left + width), line + height - 1)
        if (total := total + len(cells)) > _MAX_CELLS:
            expected, remedy = "paling banyak 5 juta sel", "bagi menjadi beberapa tabel"
            raise InputError.of(
                "tabel ini terlalu besar", expected=expected, remedy=remedy, kode="berkas-terlalu-besar"
            )
        rows.append(Row(line, trim_cells(cells)))
    return rows, tuple(merges)


def _join_lines(text: str) -> str:
    lines = (" ".join(line.split()) for line in text.split(_BREAK))
    return "\n".join(filter(None, lines))


def _find_rows(element: Any) -> Iterator[list[tuple[str, int, int]]]:
    """Each row's cells: their text, height and width."""
    if element.find(".//tr") is not None:
        for part in (element.text, *(one for child in element for one in (child, child.tail))):
            if not isinstance(part, str | None):
                yield from _find_rows(part)
            elif part and part.strip():
                yield [(part, 1, 1)]
    elif element.tag == "tr" or element.find("th") is not None:  # some exports omit the `tr` of their headings
        cells = element.iter("td", "th")
        yield [("".join(one.itertext()), _read_span(one, "rowspan"), _read_span(one, "colspan")) for one in cells]
    elif (text := "".join(element.itertext())).strip():
        yield [(text, 1, 1)]


def _read_span(cell: Any, name: str) -> int:
    found = re.match("[0-9]{1,5}", cell.get(name, "").strip())
    return min(max(int(found[0]), 1), _MAX_SPAN) if found else 1
