"""Streams the sheets of an Excel workbook.

openpyxl's streaming mode reports neither merged ranges nor hidden rows, and cannot tell an uncalculated formula from
an empty cell. So the sheet XML is read here, and openpyxl interprets references, number formats and dates.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterator, Mapping, Sequence, Set
from datetime import datetime, time, timedelta
from functools import cache, partial
from typing import Any, BinaryIO, Final
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile

from attrs import frozen
from lxml import etree
from openpyxl.styles.numbers import BUILTIN_FORMATS, is_date_format
from openpyxl.utils.cell import column_index_from_string
from openpyxl.utils.datetime import MAC_EPOCH, WINDOWS_EPOCH, from_excel, from_ISO8601

from pbj_rules.documents.ooxml.packing import not_plain_xml
from pbj_rules.errors import InputError
from pbj_rules.importing.tables.cells import (
    BadCell,
    Cell,
    Limits,
    Merge,
    Row,
    Sheet,
    build_error_cell,
    cell_name,
    cell_text,
    clean_text,
    trim_cells,
)
from pbj_rules.importing.tables.currencies import find_format_currency

__all__ = ["read_number", "read_sheets", "simplify_date"]

_WORKBOOK: Final = "xl/workbook.xml"
_BLOCK: Final = 1 << 16
_MAX_ELEMENT: Final = 16_000_000  # bytes of XML held at once
_DIGITS: Final = 15  # Excel keeps no more of a number
_MAX_COLUMNS: Final = 16_384
_TRUE: Final = ("1", "true")
_SCALED: Final = ","
_RAISED: Final = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")
_AMOUNT: Final = re.compile(r"(?i)(?:rp\.? ?)?[0-9][0-9.,]{3,}-? ?")
_MERGE: Final = re.compile(rb"""<(?:\w+:)?mergeCell\s+ref=["']([A-Z]{1,3})(\d{1,7}):([A-Z]{1,3})(\d{1,7})["']""")
_ESCAPE: Final = re.compile(r"_x(00[0-9A-Fa-f]{2})_")
_LITERAL: Final = re.compile(r'"[^"]*"|[\\_*].|\[[^\]]*\]')  # of a number format


def read_sheets(open_file: Callable[[], BinaryIO], limits: Limits) -> list[Sheet]:
    """All worksheets in order. Only the shared strings and number formats stay in memory."""
    with open_file() as file, ZipFile(file) as archive:
        names = {_part_name("", name): name for name in archive.namelist()}
    parts = _Parts(open_file, names)
    main = dict(_read_links(parts, "").values()).get("officeDocument", _WORKBOOK)
    links = _read_links(parts, main) if main in names and main.endswith(".xml") else {}
    if not any(kind.endswith("sheet") for kind, _ in links.values()):
        raise _damaged("bukan berkas Excel (.xlsx)")
    by_type = dict(links.values())
    if by_type.get("sharedStrings") not in names:  # some exporters link this part, but write all text inline
        by_type.pop("sharedStrings", None)
    strings = parts.elements(by_type["sharedStrings"], "si") if "sharedStrings" in by_type else ()
    mac = any(one.get("date1904") in _TRUE for one in parts.elements(main, "workbookPr", until="sheets"))
    formats, currencies = _read_formats(parts, by_type["styles"]) if "styles" in by_type else ({}, {})
    texts, struck_texts = [], set()
    for at, string in enumerate(strings):
        texts.append(_join_text(string))
        if len(string) and len(string[0]) and _has_strike(string):  # only a text with runs has a font
            struck_texts.add(str(at))
    struck = _Strikes(_read_struck_styles(parts, by_type["styles"]) if "styles" in by_type else set(), struck_texts)
    book = _Workbook(parts, texts, formats, currencies, MAC_EPOCH if mac else WINDOWS_EPOCH, limits, struck)
    sheets = []
    for sheet in parts.elements(main, "sheet", until="sheets"):
        kind, part = links.get(next(value for key, value in sheet.items() if key.endswith("}id")), ("", ""))
        if kind == "worksheet":
            hidden = sheet.get("state", "visible") != "visible"
            merged = cache(partial(_read_merges, parts, part))
            columns = partial(_read_hidden_columns, parts, part)
            sheets.append(Sheet(sheet.get("name"), partial(book.read_rows, part), hidden, merged, columns))
    return sheets


@frozen
class _Parts:
    """The XML files in the archive. ``names``: as it spells them, by `_part_name`."""

    open_file: Callable[[], BinaryIO]
    names: Mapping[str, str]

    def blocks(self, part: str) -> Iterator[bytes]:
        with self.open_file() as file, ZipFile(file) as archive:
            if archive.getinfo(self.names[part]).compress_type not in (
                ZIP_STORED,
                ZIP_DEFLATED,
            ):  # others are unbounded
                raise _damaged("berkas Excel ini dipadatkan dengan cara yang tidak dipakai Excel")
            with archive.open(self.names[part]) as stream:
                yield from iter(partial(stream.read, _BLOCK), b"")

    def elements(self, part: str, *tags: str, until: str = "sheetData") -> Iterator[Any]:
        """The elements with these tags, up to the end of ``until``. Each is freed after use."""
        wanted = [f"{{*}}{tag}" for tag in (*tags, until)]
        parser: Any = etree.XMLPullParser(tag=wanted, resolve_entities=False, remove_comments=True, remove_pis=True)
        held, tail = 0, b"  "
        for block in self.blocks(part):
            held += len(block)
            if not_plain_xml(tail + block) or held > _MAX_ELEMENT:
                raise _damaged("berkas Excel ini memuat XML yang tidak aman dibuka")
            tail = block[-10:]
            parser.feed(block)
            for _, element in parser.read_events():
                if element.tag.endswith(until):
                    return
                yield element
                held = 0
                element.clear()
                while element.getprevious() is not None:
                    del element.getparent()[0]
        parser.close()


@frozen
class _Strikes:
    """The numbers of the styles, and of the shared strings, that are struck through."""

    styles: Set[str]
    strings: Set[str]

    def is_struck(self, cell: Any) -> bool:
        return cell.get("s", "0") in self.styles or (cell.get("t") == "s" and cell.findtext("{*}v") in self.strings)


@frozen
class _Workbook:
    """``formats``: by style number, ``date``, ``%``, ``,`` or a run of zeros, where the format changes a number.

    ``currencies``: by style number, the foreign currency that a format shows.
    """

    parts: _Parts
    strings: Sequence[str]
    formats: Mapping[str, str]
    currencies: Mapping[str, str]
    epoch: datetime
    limits: Limits
    strikes: _Strikes

    def read_rows(self, part: str) -> Iterator[Row]:
        line, has_strikes = 0, self.strikes.styles or self.strikes.strings
        for row in self.parts.elements(part, "row"):
            line = int(float(row.get("r", line + 1)))
            cells: list[Cell] = []
            column, scaled, struck, foreign = -1, [], [], []
            for element in row:
                reference = element.get("r")
                column = column_index_from_string(reference.rstrip("0123456789")) - 1 if reference else column + 1
                if len(element):
                    cells += [None] * (column + 1 - len(cells))
                    cells[column] = self._read_cell(element, line, column)
                    style = element.get("s", "0")
                    if self.formats.get(style) == _SCALED:
                        scaled.append(column)
                    if style in self.currencies:
                        foreign.append((column, self.currencies[style]))
                    if has_strikes and self.strikes.is_struck(element):
                        struck.append(column)
            is_hidden = row.get("hidden") in _TRUE
            yield Row(
                line,
                trim_cells(cells),
                hidden=is_hidden,
                struck=tuple(struck),
                scaled=tuple(scaled),
                currencies=tuple(foreign),
            )

    def _read_cell(self, element: Any, line: int, column: int) -> Cell:
        kind, text, formula = element.get("t", "n"), None, None
        for child in element:
            tag = child.tag.rpartition("}")[2]
            if tag == "v":
                text = child.text or ""
            elif tag == "is":
                text = _join_text(child)
            elif tag == "f":
                formula = f"={child.text or ''}"
        if not text:
            if formula is None or (kind == "str" and text == ""):
                return None
            if formula.startswith('="'):  # ="0012" needs no calculation
                return clean_text(formula, line, column, self.limits.cell)
            message = f"rumus di sel {cell_name(line, column)} belum mempunyai nilai"
            return BadCell(formula, message, "buka berkasnya di Excel atau LibreOffice, lalu simpan lagi")
        match kind:
            case "s":
                text = self.strings[int(text)]
            case "n":
                return self._read_number(text, self.formats.get(element.get("s", "0"), ""), line, column)
            case "b":
                return text in _TRUE
            case "d":
                return simplify_date(from_ISO8601(text))
            case "e":
                return build_error_cell(text, line, column)
        return clean_text(text, line, column, self.limits.cell)

    def _read_number(self, text: str, style: str, line: int, column: int) -> Cell:
        number = float(text)
        if not style or not abs(number) < 10**_DIGITS:
            return read_number(number, line, column)
        if style == "date":
            try:
                return simplify_date(from_excel(number, self.epoch))
            except (OverflowError, ValueError):
                message = f"sel {cell_name(line, column)} berformat tanggal, tetapi isinya bukan tanggal"
                return BadCell(text, message, "ubah format selnya")
        if style == "%":
            return f"{cell_text(_round_number(number * 100))}%"
        if text.isdigit() and len(text) < len(style):
            return text.zfill(len(style))
        return _round_number(number)


def read_number(number: float, line: int, column: int) -> Cell:
    """A spreadsheet's number, unless it is too long to have kept its digits."""
    if not abs(number) < 10**_DIGITS:
        message = f"“{number:.5E}” bukan isi sel yang utuh (sel {cell_name(line, column)})"
        return BadCell(f"{number:.5E}", message, "Excel hanya menyimpan 15 angka; ketik ulang sebagai teks")
    return _round_number(float(number))


def _round_number(number: float) -> int | float:
    """Drops the binary noise that Excel does not show either."""
    if not number.is_integer():
        number = float(f"{number:.{_DIGITS}g}")
    return int(number) if number.is_integer() else number


def simplify_date(value: Any) -> Cell:
    """Midnight is a date, and a duration is text."""
    if isinstance(value, datetime) and value.time() == time.min:
        return value.date()
    return str(value) if isinstance(value, timedelta) else value


def _join_text(element: Any) -> str:
    """A string with all its runs, without phonetic hints."""
    if len(element) == 1 and not len(first := element[0]):
        text: str = first.text or ""
    else:
        text = ""
        for run in (one for one in element.iter("{*}t") if not one.getparent().tag.endswith("rPh")):
            is_raised = run.getparent().find("{*}rPr/{*}vertAlign[@val='superscript']") is not None
            if not is_raised or text[-1:].isalpha():  # the 2 of m2 is no footnote
                text += run.text or ""
            elif not _AMOUNT.fullmatch(text):
                text += (run.text or "").translate(_RAISED)
    return _ESCAPE.sub(lambda found: chr(int(found[1], 16)), text) if "_x" in text else text


def _read_formats(parts: _Parts, part: str) -> tuple[dict[str, str], dict[str, str]]:
    """Return `_Workbook.formats` and `_Workbook.currencies`."""
    codes = dict(BUILTIN_FORMATS)
    styles = []
    for element in parts.elements(part, "numFmt", "xf", until="cellXfs"):
        if element.tag.endswith("numFmt"):
            codes[int(element.get("numFmtId"))] = element.get("formatCode", "")
        elif element.getparent().tag.endswith("cellXfs"):
            styles.append(int(element.get("numFmtId", 0)))
    kinds = {number: _classify_format(code[:255]) for number, code in codes.items()}
    formats, currencies = {}, {}
    for at, number in enumerate(styles):
        if kinds.get(number):
            formats[str(at)] = kinds[number]
        # The `$` of a built-in format stands for the reader's own currency.
        if number not in BUILTIN_FORMATS and (currency := find_format_currency(codes.get(number, "")[:255])):
            currencies[str(at)] = currency
    return formats, currencies


def _read_struck_styles(parts: _Parts, part: str) -> set[str]:
    fonts, styles = [], []
    for element in parts.elements(part, "font", "xf", until="cellXfs"):
        if element.tag.endswith("font"):
            fonts.append(_has_strike(element))
        elif element.getparent().tag.endswith("cellXfs"):
            styles.append(int(element.get("fontId", 0)))
    return {str(at) for at, font in enumerate(styles) if font < len(fonts) and fonts[font]}


def _has_strike(element: Any) -> bool:
    return any(one.get("val", "1") in _TRUE for one in element.iter("{*}strike"))


def _classify_format(code: str) -> str:
    bare = _LITERAL.sub("", code)
    if is_date_format(bare):
        return "date"
    if "%" in bare:
        return "%"
    if re.search("[0#?],+(?![0#?,])", bare):  # each trailing comma hides three digits
        return _SCALED
    return bare if re.fullmatch("00+", bare) else ""


def _read_merges(parts: _Parts, part: str) -> tuple[Merge, ...]:
    """Merged ranges follow the last row, so searching the bytes saves parsing the whole sheet."""
    found, tail = set(), b""
    for block in parts.blocks(part):
        text = tail + block
        if b"mergeCell" in text:
            for left, top, right, bottom in _MERGE.findall(text):
                first, last = (column_index_from_string(letters.decode()) - 1 for letters in (left, right))
                found.add(Merge(int(top), first, int(bottom), last))
        tail = text[-100:]
    return tuple(sorted(found))


def _read_hidden_columns(parts: _Parts, part: str) -> frozenset[int]:
    hidden: set[int] = set()
    for element in parts.elements(part, "col", until="row"):
        if element.get("hidden") in _TRUE or float(element.get("width", 1)) == 0:
            hidden.update(range(max(int(element.get("min")), 1) - 1, min(int(element.get("max")), _MAX_COLUMNS)))
    return frozenset(hidden)


def _read_links(parts: _Parts, part: str) -> dict[str, tuple[str, str]]:
    """The type and the part of each link from a part, by id. The empty name stands for the archive."""
    folder, name = posixpath.split(part)
    listing = posixpath.join(folder, "_rels", f"{name}.rels")
    return {
        link.get("Id"): (link.get("Type").rpartition("/")[2], _part_name(folder, link.get("Target")))
        for link in (parts.elements(listing, "Relationship") if listing in parts.names else ())
    }


def _part_name(folder: str, target: str) -> str:
    """Part names ignore case, and some exporters write them with backslashes."""
    return posixpath.normpath(posixpath.join("/", folder, target.replace("\\", "/"))).lstrip("/").lower()


def _damaged(message: str) -> InputError:
    return InputError.of(message, remedy="simpan ulang sebagai .xlsx atau .csv", kode="berkas-excel-rusak")
