"""Finds the headings of a sheet: below any titles, and on up to three lines."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import zip_longest
from typing import Final

from attrs import Factory, evolve, frozen

from pbj_rules.importing.tables.cells import Row, cell_text
from pbj_rules.importing.tables.currencies import Mention, find_mention
from pbj_rules.importing.tables.layout import Field, Layout, Role, is_unit, normalize_heading
from pbj_rules.importing.tables.scales import find_unit
from pbj_rules.values.columns import find_scale
from pbj_rules.values.convention import FILE, Convention

__all__ = ["SEARCHED_ROWS", "Header", "find_header", "list_headers"]

SEARCHED_ROWS: Final = 40
_MAX_LINES: Final = 3
_MAX_LENGTH: Final = 200


@frozen
class Header:
    """The heading ``rows`` of a table, and each column's heading and field.

    ``units``: the titles and footnotes that state the scale of amounts, as `(dalam juta rupiah)` does.
    ``currency``: a foreign one that a title names. ``is_rupiah``: somebody said that every amount is rupiah.
    ``doubts``: the places that several columns claim, with those columns. None of them has the field.
    ``shared``: for a column that adds to an earlier one's value, that column.
    ``multiplies``: whether the unit applies to amounts that their format already scales; None if nobody said.
    ``stated``: how the table spells dates and numbers, as far as somebody said.
    ``is_plain``: a program wrote the table, so no row of it is a title, a total or a note.
    """

    rows: tuple[Row, ...]
    headings: tuple[str, ...]
    fields: tuple[Field | None, ...]
    units: tuple[str, ...] = ()
    doubts: tuple[tuple[str, tuple[int, ...]], ...] = ()
    shared: Mapping[int, int] = Factory(dict)
    multiplies: bool | None = None
    stated: Convention = FILE
    is_plain: bool = False
    currency: Mention | None = None
    is_rupiah: bool = False

    @property
    def places(self) -> frozenset[str]:
        return frozenset(field.place for field in self.fields if field).union(place for place, _ in self.doubts)

    @property
    def last_line(self) -> int:
        return self.rows[-1].line if self.rows else 0


def find_header(rows: Sequence[Row], layout: Layout) -> Header | None:
    """The first of a sheet's top rows that names the most fields; if none names any, the widest row of words."""
    candidates = [_read_header(rows[at : at + _MAX_LINES], layout) for at, row in enumerate(rows) if _may_head(row)]
    header = max(candidates, key=_rank, default=None)
    if header is None or not (header.places or _count_words(header.rows[0]) > 1):
        return None
    titles = [row for row in rows if row.line < header.rows[0].line]
    units = tuple(text for row in titles for text in _texts(row) if find_unit(text))
    currency = next(filter(None, (find_mention(row.cells) for row in titles)), None)
    return evolve(header, units=units, currency=currency)


def list_headers(rows: Sequence[Row], layout: Layout) -> Iterator[Header]:
    """Yield the headings of every table among a sheet's rows: those that name at least two fields."""
    last = 0
    for at, row in enumerate(rows):
        is_words = all(cell is None or isinstance(cell, str) for cell in row.cells)
        if row.line <= last or not is_words or not _may_head(row) or _count_words(row) < 2:
            continue
        header = _read_header(rows[at : at + _MAX_LINES], layout)
        if len(header.places) > 1:
            last = header.last_line
            yield header


def _rank(header: Header) -> tuple[int, int]:
    known = len(header.places)
    if {one.role for one in header.fields if one} == {Role.AMOUNT} and not _count_words(header.rows[0]):
        return 0, 0  # `Jumlah` beside a figure is a bill's total
    return known, _count_words(header.rows[0]) if known < 2 else 0


def _texts(row: Row) -> list[str]:
    return [" ".join(cell_text(cell)[:_MAX_LENGTH].split()) for cell in row.cells]


def _may_head(row: Row) -> bool:
    """A title such as `Pekerjaan | : | Jalan` uses the words of headings too."""
    return row.problem is None and not any(text.startswith(":") for text in _texts(row))


def _count_words(row: Row) -> int:
    """The number of filled cells, or 0 if any holds a figure."""
    texts = [text for text in _texts(row) if text]
    figures = any(re.search(r"\d", normalize_heading(text)) and not is_unit(text) for text in texts)
    return 0 if figures else len(texts)


def _read_header(rows: Sequence[Row], layout: Layout) -> Header:
    headings = tuple(_texts(rows[0]))
    header = Header((rows[0],), headings, tuple(layout.find_field(text) if text else None for text in headings))
    for row in rows[1:]:
        if len(headings) < 2 or row.line > header.last_line + _MAX_LINES or not _count_words(row):
            break
        names, fields = zip(*_join_line(header, _texts(row), layout), strict=True)
        joined = Header((*header.rows, row), names, fields)
        if not _continues(header, joined, layout):
            break
        header = joined
    return header


def _join_line(header: Header, line: Sequence[str], layout: Layout) -> Iterator[tuple[str, Field | None]]:
    """Each column's heading and field with one more line. A merged heading covers the blank ones to its right."""
    columns = list(zip_longest(header.headings, line, fillvalue=""))
    group = ""
    for (upper, lower), (next_upper, next_lower) in zip(columns, [*columns[1:], ("", "")], strict=True):
        if not lower or lower == upper:
            group = ""
            yield upper, layout.find_field(upper) if upper else None
            continue
        grouped = upper in ("", group) or (next_upper in ("", upper) and bool(next_lower))
        group = upper or group
        heading = f"{group} {lower}".strip()
        yield heading, layout.find_field(heading) or layout.find_field(lower if grouped else upper)


def _continues(header: Header, joined: Header, layout: Layout) -> bool:
    """Whether the last line of ``joined`` is part of the headings, rather than a first row or section."""
    line = _texts(joined.rows[-1])
    filled = [at for at, text in enumerate(line) if text]
    alone = {field.place for at in filled if (field := layout.find_field(line[at]))}
    named = [at for at in filled if normalize_heading(line[at]) and layout.find_field(joined.headings[at])]
    completed = {field.place for at, field in enumerate(joined.fields) if field and (at in named or at not in filled)}
    if len(alone) > len(header.places) and alone >= completed:
        # The lower line heads the table by itself; the upper one matters only for a unit, or to tell columns apart.
        known = [field.place for at in filled if (field := layout.find_field(line[at])) and not field.role]
        has_rivals = len(set(known)) < len(known) and any(header.headings[1:])
        return has_rivals or any(find_scale(heading) > 1 for heading in header.headings)
    if len(joined.places) > len(header.places):
        return True
    if all(at in named or is_unit(line[at]) for at in filled):
        return True
    first = next((at for at, field in enumerate(header.fields) if field), len(line))
    uppers = [*header.headings, *[""] * len(line)]
    splits = any(uppers[at] and not uppers[at + 1] and at + 1 in filled for at in filled)
    return filled[0] > first and (splits or bool(named) or any(is_unit(line[at]) for at in filled))
