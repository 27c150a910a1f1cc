"""Puts whole paragraphs and table rows into a rendered body, beside a paragraph that it has."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import chain, repeat
from typing import Final

from pbj_rules.documents.templates.body_words import Paragraph, read_paragraphs
from pbj_rules.documents.templates.looks import write_like

__all__ = [
    "AFTER",
    "AFTER_ROW",
    "AFTER_TABLE",
    "BEFORE",
    "BEFORE_ROW",
    "NoPlaceError",
    "count_opened",
    "insert_text",
    "join_cells",
    "list_lines",
]

AFTER: Final = "sesudah"
BEFORE: Final = "sebelum"
AFTER_ROW: Final = "sesudah-baris"
BEFORE_ROW: Final = "sebelum-baris"
AFTER_TABLE: Final = "sesudah-tabel"

_CELL_BORDER: Final = re.compile(r"(?<!\\)\|")
_CELL_PROPERTIES: Final = re.compile(r"<w:tcPr>.*?</w:tcPr>", re.DOTALL)
_ROW_PROPERTIES: Final = re.compile(r"<w:trPr>.*?</w:trPr>", re.DOTALL)
_NOT_COPIED: Final = re.compile(r"<w:(?:vMerge|tblHeader)\b[^>]*/>")
_NO_TABLE: Final = "alinea di sebelahnya tidak berada dalam tabel"
_FILLED_TABLE: Final = "tabel ini dicetak dari isian; tambahkan barisnya di isian naskah"
_OTHER_COLUMNS: Final = "kolom baris itu tidak sama dengan kolom baris di sebelahnya"


class NoPlaceError(Exception):
    """Says in Indonesian why a text cannot stand where it is wanted."""


def join_cells(cells: Sequence[str]) -> str:
    """Return a row as a case stores it, with a bar between its cells."""
    return " | ".join(cell.replace("|", r"\|") for cell in cells)


def list_lines(text: str, side: str) -> list[str]:
    """Return the paragraphs of an inserted text, cell after cell."""
    return [line for cell in _split_cells(text, side) for line in cell if line]


def insert_text(
    paragraphs: list[Paragraph], neighbour: Paragraph, side: str, text: str, looks: Sequence[str]
) -> tuple[int, list[Paragraph]]:
    """Return where a text belongs among a body's ``paragraphs``, and the paragraphs that print it.

    ``looks``: of its paragraphs, in order. Raises NoPlaceError.
    """
    position = paragraphs.index(neighbour)
    nearest_first = [*reversed(paragraphs[: position + 1]), *paragraphs[position + 1 :]]
    models = [paragraph for paragraph in nearest_first if paragraph.is_whole and paragraph.versions[0]]
    cells = _split_cells(text, side)
    wanted_looks = chain(looks, repeat(""))
    if side in (AFTER_ROW, BEFORE_ROW):
        _refuse_filled_table(paragraphs, neighbour)
        start, end = _isolate(paragraphs, neighbour, "tr")
        row = _write_row(cells, wanted_looks, paragraphs[start:end], models)
        return (end if side == AFTER_ROW else start), read_paragraphs(row)
    written = [write_like(line, next(wanted_looks), [neighbour, *models]) for line in cells[0]]
    if side == AFTER_TABLE:
        position = _find_room_below(paragraphs, _isolate(paragraphs, neighbour, "tbl")[1])
    elif side == AFTER:
        position += 1
    return position, read_paragraphs("".join(written))


def _split_cells(text: str, side: str) -> list[list[str]]:
    """Return the paragraphs of each cell. Text outside a row counts as one cell."""
    cells = [text]
    if side in (AFTER_ROW, BEFORE_ROW):
        cells = [cell.replace(r"\|", "|") for cell in _CELL_BORDER.split(text)]
    split = []
    for cell in cells:
        lines = [" ".join(line.split()) for line in cell.splitlines() if line.strip()]
        split.append(lines or [""])
    return split


def _refuse_filled_table(paragraphs: list[Paragraph], neighbour: Paragraph) -> None:
    """A row of a list of items, people or bids would be in no total and no check."""
    start, end = _isolate(paragraphs, neighbour, "tbl")
    pieces = [piece for paragraph in paragraphs[start:end] for piece in paragraph.pieces]
    has_header = any(piece.xml.startswith("<w:tblHeader") for piece in pieces)
    if has_header and any(piece.is_listed for piece in pieces):
        raise NoPlaceError(_FILLED_TABLE)


def _isolate(paragraphs: list[Paragraph], inner: Paragraph, name: str) -> tuple[int, int]:
    """Return the slice of ``paragraphs`` that is the row or table around one of them."""
    start = _cut_at_edge(paragraphs, inner, name, is_forward=False)
    end = _cut_at_edge(paragraphs, inner, name, is_forward=True)
    return start, end


def _cut_at_edge(paragraphs: list[Paragraph], inner: Paragraph, name: str, *, is_forward: bool) -> int:
    """Split the markup where the element around a paragraph begins or ends. Return the position after the cut."""
    origin = paragraphs.index(inner)
    step = 1 if is_forward else -1
    depth = 0
    for position in range(origin + step, len(paragraphs) if is_forward else -1, step):
        paragraph = paragraphs[position]
        if paragraph.is_whole:
            continue
        for index, piece in list(enumerate(paragraph.pieces))[::step]:
            depth += step * count_opened(piece.xml, name)
            if depth < 0:
                cut = index + 1 if is_forward else index
                paragraphs.insert(position + 1, Paragraph(paragraph.pieces[cut:], [[]]))
                del paragraph.pieces[cut:]
                return position + 1
    raise NoPlaceError(_NO_TABLE)


def count_opened(tag: str, name: str) -> int:
    """Return 1 for the tag that opens an element, -1 for the one that closes it, and else 0."""
    if tag == f"</w:{name}>":
        return -1
    return int(tag.startswith((f"<w:{name}>", f"<w:{name} ")))


def _find_room_below(paragraphs: Sequence[Paragraph], end: int) -> int:
    """Return the position after a table's end, and after the empty paragraph that keeps text away from it."""
    for position in range(end, len(paragraphs)):
        paragraph = paragraphs[position]
        if paragraph.pieces:
            return position + 1 if paragraph.is_whole and not paragraph.text else end
    return end


def _write_row(
    cells: Sequence[Sequence[str]], looks: Iterator[str], row: Sequence[Paragraph], models: Sequence[Paragraph]
) -> str:
    """Return a new row that is formatted like ``row``."""
    model_cells = _list_cells(row)
    if len(cells) != len(model_cells):
        raise NoPlaceError(_OTHER_COLUMNS)
    written = [_copy_first(_ROW_PROPERTIES, row[:1])]
    for lines, model_cell in zip(cells, model_cells, strict=True):
        own_models = [paragraph for paragraph in model_cell if paragraph.is_whole]
        content = [write_like(line, next(looks), [*own_models, *models]) for line in lines]
        written.append(f"<w:tc>{_copy_first(_CELL_PROPERTIES, model_cell[:1])}{''.join(content)}</w:tc>")
    return f"<w:tr>{''.join(written)}</w:tr>"


def _list_cells(row: Sequence[Paragraph]) -> list[list[Paragraph]]:
    """Return each cell's opening markup and paragraphs, without those of the tables inside it."""
    cells: list[list[Paragraph]] = []
    depth = 0
    for paragraph in row:
        if paragraph.is_whole:
            if depth == 0:
                cells[-1].append(paragraph)
            continue
        for index, piece in enumerate(paragraph.pieces):
            depth += count_opened(piece.xml, "tbl")
            if depth == 0 and count_opened(piece.xml, "tc") > 0:
                cells.append([Paragraph(paragraph.pieces[index:], [[]])])
    return cells


def _copy_first(pattern: re.Pattern[str], markup: Sequence[Paragraph]) -> str:
    found = pattern.search("".join(paragraph.write() for paragraph in markup))
    return _NOT_COPIED.sub("", found[0]) if found else ""
