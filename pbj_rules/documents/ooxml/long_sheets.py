"""Workbooks of long tables. openpyxl lays out the sheets; their rows are written as XML, over ten times as fast."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from itertools import count, repeat
from typing import Any, Final

from attrs import field, frozen
from openpyxl import Workbook
from openpyxl.utils import get_column_letter

from pbj_rules.documents.ooxml.packing import pack
from pbj_rules.documents.ooxml.sheets import fit_row, write_sheet
from pbj_rules.documents.ooxml.workbooks import save_parts

__all__ = ["LongSheet", "pack_sheets"]

_SAMPLE: Final = re.compile(r'<row r="2".*?</row>', re.DOTALL)
_STYLE: Final = re.compile(r' s="\d+"')
_DAY_ZERO: Final = date(1899, 12, 30)  # as Excel counts from March 1900 on
_LONGEST_TEXT: Final = 32_767
_SPECIAL: Final = re.compile(r"[&<>\x00-\x08\x0b-\x1f\ufffe\uffff]")  # markup, and what XML forbids
_ESCAPES: Final = {"&": "&amp;", "<": "&lt;", ">": "&gt;"}


@frozen
class LongSheet:
    """The arguments of `write_sheet`. A value is text, a number, a date or None; text is never a formula."""

    title: str
    columns: Mapping[str, int]
    rows: Sequence[Sequence[Any]]
    formats: Mapping[str, str] = field(factory=dict)


def pack_sheets(sheets: Sequence[LongSheet], title: str, day: date) -> bytes:
    """Return the Excel file of some tables."""
    book = Workbook(write_only=True)
    for one in sheets:
        write_sheet(book, one.title, one.columns, [[0] * len(one.columns)], one.formats)  # a sample, for its styles
        book[one.title].auto_filter.ref = f"A1:{get_column_letter(len(one.columns))}{len(one.rows) + 1}"
    parts = save_parts(book, title, day)
    for number, one in enumerate(sheets, 1):
        name = f"xl/worksheets/sheet{number}.xml"
        markup = parts[name].decode()
        (sample,) = _SAMPLE.findall(markup)
        parts[name] = markup.replace(sample, "".join(_format_rows(one, _STYLE.findall(sample)))).encode()
    return pack(parts)


def _format_rows(sheet: LongSheet, styles: Sequence[str]) -> Iterator[str]:
    """Most values recur, so each is formatted once for its column."""
    columns, heights = [], []
    for values, style, width in zip(zip(*sheet.rows, strict=True), styles, sheet.columns.values(), strict=False):
        cells = {value: _format_cell(value, style) for value in set(values)}
        columns.append(map(cells.__getitem__, values))
        if texts := {value: fit_row(len(value) / width) for value in cells if type(value) is str}:
            heights.append(map(texts.get, values, repeat(0)))
    rows = map("".join, zip(*columns, strict=True))
    for number, row, fitting in zip(count(2), rows, zip(repeat(fit_row(0)), *heights)):
        yield f'<row r="{number}" ht="{max(fitting)}" customHeight="1">{row}</row>'


def _format_cell(value: Any, style: str) -> str:
    if type(value) is int:  # nearly every cell that differs
        return f"<c{style}><v>{value}</v></c>"
    if value is None or value == "":
        return "<c/>"
    if isinstance(value, str):
        text = _SPECIAL.sub(lambda sign: _ESCAPES.get(sign[0], " "), value[:_LONGEST_TEXT])
        return f'<c{style} t="inlineStr"><is><t xml:space="preserve">{text}</t></is></c>'
    return f"<c{style}><v>{(value - _DAY_ZERO).days if isinstance(value, date) else value}</v></c>"
