"""Finds the place in one paper that answers to a place in another paper with the same terms.

A draft contract has dots for values and rows for whatever may come, so its words alone do not lead there.
"""

from __future__ import annotations

from collections.abc import Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from pbj_rules.documents.templates.body_words import VALUE_SIGN, Paragraph, spell
from pbj_rules.documents.templates.insertions import (
    AFTER,
    AFTER_ROW,
    AFTER_TABLE,
    BEFORE_ROW,
    count_opened,
)

__all__ = ["Place", "find_nearest", "find_twin"]


class Place(NamedTuple):
    """Where a change belongs. An insertion stands on a side of a paragraph, of its row or of its table."""

    neighbour: Paragraph
    side: str


class _Line(NamedTuple):
    """A paragraph, or those of a row. ``table``: its number, or 0 outside the tables."""

    table: int
    paragraphs: list[Paragraph]


def find_twin(place: Place, source: Sequence[Paragraph], target: Sequence[Paragraph]) -> Place | None:
    """Return the same place in ``target``; None if it lacks that paragraph."""
    for line, twin in _pair_lines(source, target):
        if twin is None or place.neighbour not in line.paragraphs:
            continue
        pairs = _pair(list(map(_spell_paragraph, line.paragraphs)), list(map(_spell_paragraph, twin.paragraphs)))
        position = pairs.get(line.paragraphs.index(place.neighbour))
        if position is not None:
            return Place(twin.paragraphs[position], place.side)
    return None


def find_nearest(place: Place, source: Sequence[Paragraph], target: Sequence[Paragraph]) -> Place | None:
    """Return a place in ``target`` after the nearest line that both have. A row stays in its table."""
    lines = _pair_lines(source, target)
    position = next((number for number, (line, _) in enumerate(lines) if place.neighbour in line.paragraphs), None)
    if position is None:
        return None
    if place.side in (AFTER_ROW, BEFORE_ROW):
        return _place_row(place.side, lines, position)
    above = [twin for _, twin in lines[: position + 1] if twin]
    if not above:
        return None
    return Place(above[-1].paragraphs[-1], AFTER_TABLE if above[-1].table else AFTER)


def _place_row(side: str, lines: Sequence[tuple[_Line, _Line | None]], position: int) -> Place | None:
    row, own_twin = lines[position]
    if own_twin:
        return Place(own_twin.paragraphs[0], side)
    above = [twin for line, twin in lines[:position] if twin and line.table == row.table]
    if above:
        return Place(above[-1].paragraphs[0], AFTER_ROW)
    below = [twin for line, twin in lines[position:] if twin and line.table == row.table]
    return Place(below[0].paragraphs[0], BEFORE_ROW) if below else None


def _pair_lines(source: Sequence[Paragraph], target: Sequence[Paragraph]) -> list[tuple[_Line, _Line | None]]:
    """Return each line of ``source`` with its twin."""
    lines, others = _list_lines(source), _list_lines(target)
    pairs = _pair(list(map(_spell_line, lines)), list(map(_spell_line, others)))
    return [(line, others[pairs[number]] if number in pairs else None) for number, line in enumerate(lines)]


def _list_lines(paragraphs: Sequence[Paragraph]) -> list[_Line]:
    """Return what the template prints, without what changes inserted. A table in a cell is part of its row."""
    lines: list[_Line] = []
    depth, table, begins_row = 0, 0, False
    for paragraph in paragraphs:
        if not paragraph.is_whole:
            for piece in paragraph.pieces:
                opened = count_opened(piece.xml, "tbl")
                depth += opened
                if depth == 1 and opened > 0:
                    table += 1
                if depth == 1 and count_opened(piece.xml, "tr") > 0:
                    begins_row = True
        elif paragraph.versions[0]:
            if depth == 0 or begins_row or not lines:
                lines.append(_Line(table if depth else 0, []))
            lines[-1].paragraphs.append(paragraph)
            begins_row = False
    return lines


def _spell_line(line: _Line) -> str:
    return "|".join(map(_spell_paragraph, line.paragraphs))


def _spell_paragraph(paragraph: Paragraph) -> str:
    """Return its template's words. One value of a contract may be several rows of dots in the draft."""
    return " ".join(spell(paragraph.versions[0]).replace(VALUE_SIGN, " ").split())


def _pair(texts: Sequence[str], others: Sequence[str]) -> dict[int, int]:
    """Return the position of each text's twin: its equal, or the one that stands in its place."""
    pairs: dict[int, int] = {}
    for _, start, end, other_start, other_end in SequenceMatcher(None, texts, others, autojunk=False).get_opcodes():
        if end - start == other_end - other_start:
            pairs.update(zip(range(start, end), range(other_start, other_end), strict=True))
    return pairs
