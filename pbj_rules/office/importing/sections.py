"""Finds the section that each item of a bill stands in."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from itertools import groupby, pairwise
from typing import Final, NamedTuple

from pbj_rules.documents.tables.cells import Cell, cell_text
from pbj_rules.documents.tables.layout import Role, is_unit
from pbj_rules.documents.tables.reader import ABOVE_HEADINGS, Table
from pbj_rules.documents.tables.rows import REPEATED_HEADINGS, SECTION, TOTAL, UNUSED_CELLS, is_figure, is_ordinal
from pbj_rules.documents.tables.vocabulary import matches
from pbj_rules.office.importing.bill_columns import locate_roles
from pbj_rules.office.importing.products import includes_tax
from pbj_rules.office.importing.subtotals import number_style

__all__ = ["find_sections"]

_ITEM: Final = "butir"
_ROMAN: Final = re.compile(r"[IVX]+")
_LEADING_NUMBER: Final = re.compile(r"((?:[IVX]{1,5}|[A-Z]|[0-9]{1,2})(?:\.[0-9]{1,2})*)[.)] +(.*)", re.DOTALL)


class _Entry(NamedTuple):
    """A row as the outline sees it. ``kind``: an item, or why the row is none. ``title``: if it may head a section."""

    line: int
    kind: str
    number: str
    title: str


def find_sections(
    table: Table,
    numbers: Mapping[int, str],
    items: Collection[int],
    reasons: Mapping[int, str],
    used: Collection[int],
    switched_off: Collection[int],
) -> dict[int, tuple[str, ...]]:
    """Return the titles above each item by line, the outermost first.

    ``numbers``: of the rows. ``reasons``: why the others are no items. ``used``: those that went into a description.
    ``switched_off``: hidden rows, none of which is charged. Their headings do not stand over the other rows.
    """
    roles = locate_roles(table)
    described = roles[Role.DESCRIPTION]
    width = min((at for at in roles.values() if at > described), default=len(table.headings))
    entries = []
    for row in table.sheet.rows():
        kind = _ITEM if row.line in items else reasons.get(row.line, REPEATED_HEADINGS)
        entries.append(_read_entry(row.line, row.cells[:width], described, kind, numbers.get(row.line, "")))
    sections = _list_titles([entry for entry in entries if entry.kind == _ITEM or entry.line not in switched_off], used)
    if switched_off:
        sections |= {line: titles for line, titles in _list_titles(entries, used).items() if line in switched_off}
    return sections


def _list_titles(entries: Sequence[_Entry], used: Collection[int]) -> dict[int, tuple[str, ...]]:
    sections = _walk_outline([entry for entry in entries if entry.line not in used])
    if not any(sections.values()) and sum(entry.kind == TOTAL for entry in entries) > 2:
        # A parent of sub-items is a section too where the file gives it a subtotal.
        outer = next((number_style(entry.number) for entry in entries if entry.line in used and entry.number), None)
        kept = [entry for entry in entries if entry.line not in used or number_style(entry.number) == outer]
        sections = _walk_outline(kept)
    while len({titles[:1] for titles in sections.values()}) == 1 and all(titles[1:] for titles in sections.values()):
        sections = {line: titles[1:] for line, titles in sections.items()}  # the name of the whole work
    return sections


def _read_entry(line: int, cells: Sequence[Cell], described: int, kind: str, number: str) -> _Entry:
    """``cells``: those to the left of the figures. ``described``: the column of descriptions."""
    words = {at: " ".join(cell.split()) for at, cell in enumerate(cells) if isinstance(cell, str) and _has_words(cell)}
    is_labelled = any(cell_text(cell).startswith(":") for cell in cells)  # `Lokasi | : | Desa Contoh`
    if kind not in (SECTION, UNUSED_CELLS, ABOVE_HEADINGS) or not words or is_labelled:
        return _Entry(line, kind, number, "")
    title = words.get(described) or words[min(words)]
    if lead := _LEADING_NUMBER.fullmatch(title):
        number, title = lead.groups()
    is_note = includes_tax(title) or matches("catatan", title.partition(":")[0]) or title[:1] in "-*("
    is_named = bool(number) or (kind != ABOVE_HEADINGS and title[:1].isupper() and not is_figure(title))
    return _Entry(line, kind, number, title.rstrip(": ") if is_named and not is_note else "")


def _has_words(text: str) -> bool:
    return re.search(r"[^\W\d]{3}", text) is not None and not (is_ordinal(text) or is_unit(text))


def _walk_outline(entries: Sequence[_Entry]) -> dict[int, tuple[str, ...]]:
    sections: dict[int, tuple[str, ...]] = {}
    outline: list[_Entry] = []
    runs = [list(run) for _, run in groupby(entries, key=lambda entry: entry.kind == _ITEM)]
    for before, run in zip([[], *runs], runs, strict=False):
        if run[0].kind != _ITEM:
            continue
        headings = _select_headings(before, run[0], outline, follows_item=bool(sections))
        is_closed = any(entry.kind == TOTAL for entry in before)
        if headings:
            is_numbered = all(heading.number for heading in (*outline[-1:], headings[0]))
            if is_closed and is_numbered and _close_sections(outline, headings[0].number) == outline:
                outline = outline[:-1]  # the total closed a section that is numbered in another way
            outline = _open_sections(outline, headings)
        elif is_closed and not _continues(run[0]):
            outline = []
        for item in run:
            if item.number[:1].isupper():  # it is numbered like the sections, so it stands beside them
                outline = _close_sections(outline, item.number)
            sections[item.line] = tuple(heading.title for heading in outline)
    return sections


def _continues(item: _Entry) -> bool:
    """Return whether an item's number goes on from those above, as after the subtotal of a page."""
    last = item.number.rpartition(".")[2]
    return last.isdecimal() and int(last) > 1


def _select_headings(
    rows: Sequence[_Entry], item: _Entry, outline: Sequence[_Entry], *, follows_item: bool
) -> list[_Entry]:
    """Return the headings among the rows above an item. An unnumbered one may be a page's title, or a remark."""
    headings: list[_Entry] = []
    is_open = not follows_item or item.number == "1" or any(not heading.number for heading in outline)
    for row in rows:
        if row.title and (row.number or row.title.isupper() or is_open):
            headings.append(row)
        elif row.kind == REPEATED_HEADINGS:
            headings = [heading for heading in headings if heading.number]
        elif row.kind == TOTAL:
            headings = headings[:-1]  # a section without items
        is_open = is_open or row.kind == TOTAL or bool(headings)
    return headings


def _open_sections(outline: Sequence[_Entry], headings: Sequence[_Entry]) -> list[_Entry]:
    """A numbered heading replaces the one that is numbered alike. Unnumbered ones replace as many of their kind."""
    opened, headings = list(outline), list(headings)
    for at, (heading, below) in enumerate(pairwise(headings)):
        if heading.number and below.number in (heading.number, "I", "A") and _are_peers(heading.number, below.number):
            opened = _close_sections(opened, heading.number)  # a site, numbered like the sections in it
            headings[at] = heading._replace(number="")
    unnumbered = [at for at, heading in enumerate(opened) if not heading.number]
    count = sum(not heading.number for heading in headings)
    if count and unnumbered:
        opened = opened[: unnumbered[-count:][0]]
    for heading in headings:
        opened = [*_close_sections(opened, heading.number), heading]
    return opened


def _close_sections(outline: Sequence[_Entry], number: str) -> list[_Entry]:
    """Return the outline above the section that a number follows. `II` follows `I`, but `I` follows `H` too."""
    for follows in (_is_next_letter, _are_peers) if number else ():
        for at, heading in enumerate(outline):
            if follows(heading.number, number):
                return list(outline[:at])
    return list(outline)


def _is_next_letter(earlier: str, later: str) -> bool:
    return len(earlier) == len(later) == 1 and later.isalpha() and ord(later) == ord(earlier) + 1


def _are_peers(earlier: str, later: str) -> bool:
    are_roman = [bool(_ROMAN.fullmatch(number.partition(".")[0])) for number in (earlier, later)]
    return number_style(earlier) == number_style(later) and are_roman[0] == are_roman[1]
