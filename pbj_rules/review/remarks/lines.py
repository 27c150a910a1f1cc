"""A returned text as its paragraphs, and which of them a reviewer added whole."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby
from typing import NamedTuple

from attrs import frozen

from pbj_rules.review.remarks.stories import Char, Place, join_new, join_old

__all__ = ["Addition", "Line", "list_additions", "split_lines"]


class Line(NamedTuple):
    """A paragraph: its characters from ``start`` to ``end``, and its words before and after the revisions."""

    start: int
    end: int
    place: Place
    old: str
    new: str

    @property
    def is_new(self) -> bool:
        """Whether all its words were inserted."""
        return bool(self.new) and not self.old

    @property
    def is_gone(self) -> bool:
        """Whether all its words were deleted."""
        return bool(self.old) and not self.new


@frozen
class Addition:
    """New paragraphs that stand together, or one new row with all its cells. ``position``: of the first among all."""

    lines: tuple[Line, ...]
    position: int
    is_row: bool


def split_lines(chars: Sequence[Char]) -> list[Line]:
    """Return the paragraphs of a text, also those that a revision added or removed."""
    lines = []
    start = 0
    for position, char in enumerate(chars):
        if char.text == "\n":
            words = chars[start:position]
            standing = [word for word in words if not word.deleted]
            place = standing[-1].place if standing else char.place
            lines.append(Line(start, position, place, join_old(words).strip(), join_new(words).strip()))
            start = position + 1
    return lines


def list_additions(lines: Sequence[Line], chars: Sequence[Char], start: int, end: int) -> list[Addition]:
    """Return the rows and paragraphs that the edit from ``start`` to ``end`` adds whole."""
    touched = [position for position, line in enumerate(lines) if line.start < end and line.end > start]
    new_rows = _list_new_rows(lines, chars, [lines[position] for position in touched])
    additions = [_take_row(lines, row) for row in new_rows]
    others = [position for position in touched if lines[position].place.table_row not in new_rows]
    for _, in_cell in groupby(others, lambda position: lines[position].place.cell):
        additions += _list_new_paragraphs(lines, chars, list(in_cell))
    return sorted(additions, key=lambda addition: addition.position)


def _list_new_rows(lines: Sequence[Line], chars: Sequence[Char], touched: Sequence[Line]) -> list[str]:
    rows = dict.fromkeys(line.place.table_row for line in touched if line.is_new and line.place.row)
    for line in lines if rows else ():
        if line.old and not _is_from_original(line, chars):
            rows.pop(line.place.table_row, None)
    return list(rows)


def _is_from_original(line: Line, chars: Sequence[Char]) -> bool:
    """A paragraph that was deleted without tracking is placed as the original numbered its rows."""
    deletion = chars[line.start].deleted
    return line.is_gone and deletion is not None and not deletion.is_tracked


def _take_row(lines: Sequence[Line], row: str) -> Addition:
    positions = [position for position, line in enumerate(lines) if line.place.table_row == row and not line.old]
    return Addition(tuple(lines[position] for position in positions), positions[0], is_row=True)


def _list_new_paragraphs(lines: Sequence[Line], chars: Sequence[Char], positions: Sequence[int]) -> list[Addition]:
    """Each deleted paragraph is replaced by the new one beside it, and only the rest are additions."""
    worded = [position for position in positions if lines[position].old or lines[position].new]
    runs = [list(group) for _, group in groupby(worded, lambda position: lines[position].is_new)]
    unreplaced = [sum(lines[position].is_gone for position in run) for run in runs]
    additions = []
    for number, run in enumerate(runs):
        if not lines[run[0]].is_new:
            continue
        added = run[unreplaced[number - 1] :] if number else run
        if number + 1 < len(runs):
            replacing = min(unreplaced[number + 1], len(added))
            unreplaced[number + 1] -= replacing
            added = added[: len(added) - replacing]
        if added and _is_between_paragraphs(chars, lines[added[0]].start, lines[added[-1]].end):
            additions.append(Addition(tuple(lines[position] for position in added), added[0], is_row=False))
    return additions


def _is_between_paragraphs(chars: Sequence[Char], start: int, end: int) -> bool:
    """Pressing Enter within a paragraph puts the new one between its halves."""
    before = join_old(chars[:start]).rstrip(" ")
    after = join_old(chars[end:]).lstrip(" ")
    return before[-1:] in ("", "\n") or after[:1] in ("", "\n")
