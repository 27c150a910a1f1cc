"""Turns the paragraphs and rows that a reviewer added into changes that print them between the same neighbours."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby
from typing import Final

from pbj_rules.documents.templates.body_words import VALUE_SIGN
from pbj_rules.documents.templates.changes import Rewording
from pbj_rules.documents.templates.insertions import AFTER, AFTER_ROW, AFTER_TABLE, BEFORE, BEFORE_ROW, join_cells
from pbj_rules.documents.templates.labels import ARTICLE, drop_list_number, read_label
from pbj_rules.documents.templates.looks import NUMBERED, drop_numbering, hang_number
from pbj_rules.documents.templates.rewording import NotChangeableError, Wording
from pbj_rules.review.remarks.lines import Addition, Line
from pbj_rules.review.remarks.stories import BREAK

__all__ = ["describe_additions", "is_article"]

_NO_NEIGHBOUR: Final = "sel yang kosong dan tabel yang baru diisi pada isiannya atau di halaman Templat"
_STOPS: Final = (".", ";", ":", ",")


def describe_additions(wording: Wording, lines: Sequence[Line], additions: Sequence[Addition]) -> list[Rewording]:
    """Return the changes in the order in which to make them. Raises NotChangeableError."""
    changes = [_describe_addition(wording, lines, addition) for addition in additions]
    before = [change for change in changes if change.sisip in (BEFORE, BEFORE_ROW)]
    after = [change for change in changes if change not in before]
    return [*before, *reversed(after)]  # each goes directly beside its neighbour


def is_article(paragraph: str) -> bool:
    """Return whether a paragraph heads an article."""
    label = read_label(paragraph)
    return label is not None and label.kind == ARTICLE


def _describe_addition(wording: Wording, lines: Sequence[Line], addition: Addition) -> Rewording:
    if addition.is_row:
        text, looks = _read_row(lines, addition)
        neighbours = _list_row_neighbours(lines, addition)
    else:
        texts, looks = _read_paragraphs(lines, addition.lines)
        text = "\n".join(texts)
        neighbours = _list_neighbours(lines, addition)
    refusals = []
    anchored: list[Rewording] = []
    for neighbour, side in neighbours:
        is_under_header = side == AFTER_ROW and neighbour.place.row == 1
        if anchored and is_under_header:
            break
        above = [line for line in lines if line.start < neighbour.start]
        twins = sum(line.old.split() == neighbour.old.split() for line in above)
        try:
            change = wording.describe_insertion(neighbour.old, twins, side, text, looks)
        except NotChangeableError as refusal:
            refusals.append(refusal)
            continue
        # Any cell places a row. One with words of its own is also found in the contract that follows a draft.
        if not addition.is_row or (change.jangkar is None and VALUE_SIGN not in change.semula):
            return change
        anchored.append(change)
    if anchored:
        return anchored[0]
    raise refusals[0] if refusals else NotChangeableError(_NO_NEIGHBOUR)


def _list_neighbours(lines: Sequence[Line], addition: Addition) -> list[tuple[Line, str]]:
    """Return the paragraphs beside which new ones can be put, the likeliest first."""
    first, last = addition.lines[0], addition.lines[-1]
    above = [line for line in reversed(lines[: addition.position]) if line.old]
    below = [line for line in lines[addition.position :] if line.old]
    ranked = []
    if above and above[0].place.cell == first.place.cell:
        is_apart = first.start - above[0].end > 1
        ranked.append(((is_apart, not _is_alike(above[0], first)), above[0], AFTER))
    if below and below[0].place.cell == first.place.cell:
        is_apart = below[0].start - last.end > 1
        ranked.append(((is_apart, not _is_alike(below[0], last)), below[0], BEFORE))
    neighbours = [(line, side) for _, line, side in sorted(ranked, key=lambda choice: choice[0])]
    if above and above[0].place.cell != first.place.cell and above[0].place.cell.startswith(first.place.cell):
        in_table = [line for line in above if line.place.table.rpartition("tabel")[0].rstrip(", ") == first.place.cell]
        neighbours += ((line, AFTER_TABLE) for line in in_table[:1] if line.place.row)
    return neighbours


def _is_alike(neighbour: Line, added: Line) -> bool:
    return (neighbour.place.look, neighbour.place.list_id) == (added.place.look, added.place.list_id)


def _list_row_neighbours(lines: Sequence[Line], addition: Addition) -> list[tuple[Line, str]]:
    """Return the paragraphs of the row above and of the row below. A first row is often a header, and no model."""
    table = addition.lines[0].place.table
    above = [line for line in lines[: addition.position] if line.old and line.place.table == table]
    below = [line for line in lines[addition.position :] if line.old and line.place.table == table]
    after = [(line, AFTER_ROW) for line in _sort_row(above, above[-1].place.row)] if above else []
    before = [(line, BEFORE_ROW) for line in _sort_row(below, below[0].place.row)] if below else []
    return [*before, *after] if above and above[-1].place.row == 1 else [*after, *before]


def _sort_row(lines: Sequence[Line], row: int) -> list[Line]:
    """Return a row's paragraphs, the longest first: its label may be renumbered, and its colon is like any other."""
    in_row = [line for line in lines if line.place.row == row]
    return sorted(in_row, key=lambda line: -len(line.old))


def _read_row(lines: Sequence[Line], addition: Addition) -> tuple[str, list[str]]:
    """Return a row's text, and the looks of its paragraphs."""
    cells, looks = [], []
    for _, group in groupby(addition.lines, lambda line: line.place.column):
        in_cell = list(group)
        texts, cell_looks = _read_paragraphs(lines, [line for line in in_cell if line.new])
        cells.append("\n".join(texts))
        looks += cell_looks or [drop_numbering(in_cell[0].place.look)]
    return join_cells(cells), looks


def _read_paragraphs(lines: Sequence[Line], added: Sequence[Line]) -> tuple[list[str], list[str]]:
    """Return the texts of new paragraphs, and their looks."""
    texts: list[str] = []
    looks = []
    article_look = next((line.place.look for line in lines if is_article(line.old)), "")
    items_of_article = None  # counted once a new article has begun
    for line in added:
        for number, part in enumerate(filter(str.strip, line.new.split(BREAK))):
            text, look = " ".join(part.split()), line.place.look
            is_title = bool(texts) and _is_bare_article(texts[-1]) and not text.endswith(_STOPS)
            if is_article(text) or is_title:
                look = article_look or drop_numbering(look)
                items_of_article = 0
            elif NUMBERED not in look or number > 0:
                look = drop_numbering(look)
            elif not _continues_list(lines, line):
                text, look = _write_number(line.place.number, text), hang_number(look)
            elif items_of_article is None:
                text = drop_list_number(text)  # Word prints the number
            else:  # an article does not go on with the list of the one before
                items_of_article += 1
                text, look = _write_number(f"{items_of_article}.", text), hang_number(look)
            texts.append(text)
            looks.append(look)
    return texts, looks


def _continues_list(lines: Sequence[Line], added: Line) -> bool:
    """Return whether a new item is in the list of the paragraph that it will be formatted like: the nearest one."""
    above = [line for line in reversed(lines) if line.old and line.start < added.start]
    below = [line for line in lines if line.old and line.start > added.start]
    beside = [line for line in (*above[:1], *below[:1]) if line.place.cell == added.place.cell]
    alike = [line.place.list_id for line in beside if line.place.look == added.place.look]
    if alike:
        return added.place.list_id in alike
    in_cell = [line for line in above if line.place.cell == added.place.cell and line.place.look == added.place.look]
    return bool(in_cell) and in_cell[0].place.list_id == added.place.list_id


def _write_number(number: str, text: str) -> str:
    """The paper has no such list, so the number that the reviewer saw is written out."""
    return f"{number} {drop_list_number(text)}".strip() if number else text


def _is_bare_article(paragraph: str) -> bool:
    return is_article(paragraph) and len(paragraph.split()) == 2
