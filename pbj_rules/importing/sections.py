"""Finds the section that each item of a bill stands in."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from pbj_rules.importing.bill_columns import locate_roles
from pbj_rules.importing.products import includes_tax
from pbj_rules.importing.subtotals import number_style
from pbj_rules.importing.tables.cells import Cell, cell_text
from pbj_rules.importing.tables.layout import Role, is_unit
from pbj_rules.importing.tables.reader import ABOVE_HEADINGS, Table
from pbj_rules.importing.tables.rows import REPEATED_HEADINGS, SECTION, TOTAL, UNUSED_CELLS, is_figure, is_ordinal
from pbj_rules.importing.tables.vocabulary import matches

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
    """Return the section titles above each item, by line, the outermost first.

    ``numbers``: the running numbers. ``reasons``: why rows are no items. ``used``: lines joined into descriptions.
    ``switched_off``: hidden, uncharged lines; a heading among them stands only over hidden items.
    """
    roles = locate_roles(table)
    description_column = roles[Role.DESCRIPTION]
    title_width = min((at for at in roles.values() if at > description_column), default=len(table.headings))
    entries = []
    for row in table.sheet.rows():
        kind = _ITEM if row.line in items else reasons.get(row.line, REPEATED_HEADINGS)
        entries.append(
            _read_entry(row.line, row.cells[:title_width], description_column, kind, numbers.get(row.line, ""))
        )
    sections = _list_titles([entry for entry in entries if entry.kind == _ITEM or entry.line not in switched_off], used)
    if switched_off:
        sections |= {line: titles for line, titles in _list_titles(entries, used).items() if line in switched_off}
    return sections


def _list_titles(entries: Sequence[_Entry], used: Collection[int]) -> dict[int, tuple[str, ...]]:
    """Return the titles above each item. ``used``: the lines that went into descriptions, and so head no section."""
    sections = _walk_outline([entry for entry in entries if entry.line not in used])
    has_subtotals = sum(entry.kind == TOTAL for entry in entries) > 2
    if has_subtotals and not any(sections.values()):
        # A parent of sub-items is a section too where the file gives it a subtotal.
        sections = _walk_outline(_keep_outer_parents(entries, used))
    while _have_one_root(sections.values()):  # that is the name of the whole work
        sections = {line: titles[1:] for line, titles in sections.items()}
    return sections


def _keep_outer_parents(entries: Sequence[_Entry], used: Collection[int]) -> list[_Entry]:
    """Return the entries without the ``used`` ones, except those that are numbered like the first numbered of them."""
    styles = [number_style(entry.number) for entry in entries if entry.line in used and entry.number]
    return [entry for entry in entries if entry.line not in used or number_style(entry.number) in styles[:1]]


def _have_one_root(paths: Collection[tuple[str, ...]]) -> bool:
    """Return whether all paths of titles begin with the same one, and go on below it."""
    roots = {titles[:1] for titles in paths}
    return len(roots) == 1 and all(len(titles) > 1 for titles in paths)


def _read_entry(line: int, cells: Sequence[Cell], described: int, kind: str, number: str) -> _Entry:
    """Return a row as an outline entry, with a title only if it may head a section.

    A title is no note, and has a number or, below the table's headings, a capital. `II. Atap` gives `II` and `Atap`.
    ``cells``: those to the left of the figures. ``described``: the column of descriptions.
    """
    title = _find_title(cells, described) if kind in (SECTION, UNUSED_CELLS, ABOVE_HEADINGS) else ""
    if not title:
        return _Entry(line, kind, number, "")
    if numbered_title := _LEADING_NUMBER.fullmatch(title):
        number, title = numbered_title.groups()
    looks_like_name = kind != ABOVE_HEADINGS and title[:1].isupper() and not is_figure(title)
    if _is_note(title) or not (number or looks_like_name):
        return _Entry(line, kind, number, "")
    return _Entry(line, kind, number, title.rstrip(": "))


def _find_title(cells: Sequence[Cell], described: int) -> str:
    """Return the words in the column of descriptions, else the row's first words. A labelled value is no title."""
    if any(cell_text(cell).startswith(":") for cell in cells):  # `Lokasi | : | Desa Contoh`
        return ""
    for cell in (*cells[described : described + 1], *cells):
        if isinstance(cell, str) and _has_words(cell):
            return " ".join(cell.split())
    return ""


def _is_note(text: str) -> bool:
    return includes_tax(text) or matches("catatan", text.partition(":")[0]) or text[:1] in "-*("


def _has_words(text: str) -> bool:
    return re.search(r"[^\W\d]{3}", text) is not None and not (is_ordinal(text) or is_unit(text))


def _walk_outline(entries: Sequence[_Entry]) -> dict[int, tuple[str, ...]]:
    """Go down the rows, and return the titles of the sections that are open at each item."""
    sections: dict[int, tuple[str, ...]] = {}
    outline: list[_Entry] = []
    rows_above: list[_Entry] = []  # since the last item
    for entry in entries:
        if entry.kind != _ITEM:
            rows_above.append(entry)
            continue
        headings = _select_headings(rows_above, entry, outline, follows_item=bool(sections))
        follows_total = any(row.kind == TOTAL for row in rows_above)
        if follows_total:
            outline = _close_at_total(outline, headings, entry)
        outline = _open_sections(outline, headings)
        if entry.number[:1].isupper():  # it is numbered like the sections, so it stands beside them
            outline = _close_sections(outline, entry.number)
        sections[entry.line] = tuple(heading.title for heading in outline)
        rows_above = []
    return sections


def _close_at_total(outline: list[_Entry], headings: Sequence[_Entry], item: _Entry) -> list[_Entry]:
    """Return the sections that stay open after a total, given the ``headings`` and the ``item`` that follow it."""
    if not headings:
        return outline if _continues(item) else []
    are_numbered = all(heading.number for heading in (*outline[-1:], headings[0]))
    closes_none = _close_sections(outline, headings[0].number) == outline
    if are_numbered and closes_none:  # the total closed a section that is numbered in another way
        return outline[:-1]
    return outline


def _continues(item: _Entry) -> bool:
    """Return whether an item's number goes on from those above, as after the subtotal of a page."""
    last = item.number.rpartition(".")[2]
    return last.isdecimal() and int(last) > 1


def _select_headings(
    rows: Sequence[_Entry], item: _Entry, outline: Sequence[_Entry], *, follows_item: bool
) -> list[_Entry]:
    """Return the section headings among the ``rows`` between an item and the one before it.

    An unnumbered title not in capitals may be a remark, so it counts only where a section is likely to begin.
    Repeated column headings begin a page, so unnumbered titles above them are dropped as that page's title.
    """
    headings: list[_Entry] = []
    expects_heading = not follows_item or item.number == "1" or any(not heading.number for heading in outline)
    for row in rows:
        if row.title and (row.number or row.title.isupper() or expects_heading):
            headings.append(row)
        elif row.kind == REPEATED_HEADINGS:
            headings = [heading for heading in headings if heading.number]
        elif row.kind == TOTAL:
            headings = headings[:-1]  # a section without items
        expects_heading = expects_heading or row.kind == TOTAL or bool(headings)
    return headings


def _open_sections(outline: Sequence[_Entry], headings: Sequence[_Entry]) -> list[_Entry]:
    """Return the open sections (``outline``, the outermost first) after these new headings.

    A numbered heading replaces the open one numbered alike, and all within it.
    New unnumbered headings replace as many of the innermost unnumbered ones, and all within those.
    """
    opened, headings = list(outline), list(headings)
    for at, (heading, below) in enumerate(pairwise(headings)):
        # `II Lokasi B` right above `I Persiapan` is a site. It loses its number, or its own sections would close it.
        if heading.number and below.number in (heading.number, "I", "A") and _are_peers(heading.number, below.number):
            opened = _close_sections(opened, heading.number)
            headings[at] = heading._replace(number="")
    unnumbered = [at for at, heading in enumerate(opened) if not heading.number]
    count = sum(not heading.number for heading in headings)
    if count and unnumbered:
        opened = opened[: unnumbered[-count:][0]]
    for heading in headings:
        opened = [*_close_sections(opened, heading.number), heading]
    return opened


def _close_sections(outline: Sequence[_Entry], number: str) -> list[_Entry]:
    """Return the sections that stay open when one with this ``number`` begins: those outside its predecessor.

    That is the one with the previous letter, else one numbered alike; so `I` after `H` is a letter, not a Roman one.
    All stay open if there is no number or no predecessor.
    """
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
