"""Lays a table out in millimetres: widths of columns, heights of rows, pages, and the chart over each page."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Final

from attrs import frozen

from pbj_rules.documents.charts.chart import STRIP, Chart
from pbj_rules.documents.charts.drawing import Drawing
from pbj_rules.documents.charts.metrics import LINE_SPACING, MM_PER_POINT, wrapped
from pbj_rules.documents.charts.printed import Line, PlacedRow, PrintedTable
from pbj_rules.documents.charts.sop_flow import Edge, Node, Sign, flow_of
from pbj_rules.documents.ooxml.tables import PAD

__all__ = ["DEPARTED", "ENDED", "HEAD_POINTS", "MARKER", "POINTS", "Page", "Sheet", "cell_lines", "laid_out"]

POINTS: Final = 8.0
HEAD_POINTS: Final = 7.5
ENDED, DEPARTED = "EDEDED", "FFF0C2"  # the shades of what another law has ended, and of words that it departs from
MARKER: Final = 5.0  # the width of a marker's own column
_PAD_UPRIGHT: Final = 1.4
_LINE: Final = POINTS * LINE_SPACING * MM_PER_POINT
_HEAD_LINE: Final = HEAD_POINTS * LINE_SPACING * MM_PER_POINT
_SAFETY: Final = 0.96  # of a column's width: no two programs set a line quite alike
_NUMBER, _TIME, _BLANK_ROW = 9.0, 18.0, 7.0
_LEAST: Final = {Sign.CAPSULE: 13.0, Sign.BOX: 15.0, Sign.DIAMOND: 18.0}
_LANES: Final = {1: 30.0, 2: 30.0, 3: 27.0, 4: 24.0, 5: 23.0}
_MANY_LANES: Final = 20.5
_NOTES: Final = ((60, 24.0), (150, 32.0), (10_000, 40.0))  # the column Keterangan, by its longest text
_MARGIN: Final = 28.0  # for what another law says of the rows
_SHARES: Final = (0.42, 0.31, 0.27)  # of what is left: kegiatan, kelengkapan, output


@frozen
class Page:
    """A page of a table; heights count from the top of its head."""

    rows: tuple[PlacedRow, ...]
    drawing: Drawing


@frozen
class Sheet:
    """A table laid out: the widths of its columns, the heights of its head's rows, and its pages."""

    table: PrintedTable
    widths: tuple[float, ...]
    head: tuple[float, ...]
    pages: tuple[Page, ...]


def laid_out(table: PrintedTable, width: float, rooms: tuple[float, float] | None = None) -> Sheet:
    """The sheet of a table ``width`` millimetres wide.

    ``rooms``: the height for the table on its first page and on each later one; without, one page holds it all.
    """
    widths = _widths(table, width)
    head = _head_heights(table, widths)
    nodes, edges = flow_of(table.sop)
    signs = {node.row: node for node in nodes}
    heights = _row_heights(table, widths, signs)
    groups = [list(range(len(heights)))] if rooms is None else _pages(heights, [room - sum(head) for room in rooms])
    where = {row.id: page for page, group in enumerate(groups) for n in group if (row := table.rows[n].row) is not None}
    pages = []
    lefts = [sum(widths[: 2 + number]) for number in range(len(table.lanes) + 1)]
    for number, group in enumerate(groups):
        rows = _placed(table, group, heights, sum(head), _strips(edges, where, number))
        chart = Chart(rows, list(pairwise(lefts)), signs, edges, where, number)
        pages.append(Page(tuple(rows), chart.drawn()))
    return Sheet(table, widths, head, tuple(pages))


def _widths(table: PrintedTable, width: float) -> tuple[float, ...]:
    lane = _LANES.get(len(table.lanes), _MANY_LANES)
    longest = max((sum(len(line.text) for line in row.note) for row in table.rows), default=0)
    note = [next(room for length, room in _NOTES if longest <= length)] * table.sop.kolom_keterangan
    margin = [_MARGIN] * any(row.asides for row in table.rows)
    left = width - _NUMBER - _TIME - lane * len(table.lanes) - sum(note) - sum(margin)
    activity, needs, output = (round(left * share, 1) for share in _SHARES)
    widths = [_NUMBER, activity, *[lane] * len(table.lanes), needs, _TIME, output, *note, *margin]
    widths[1] = round(activity + width - sum(widths), 1)
    return tuple(widths)


def _head_heights(table: PrintedTable, widths: Sequence[float]) -> tuple[float, ...]:
    heights = [_HEAD_LINE + 2 * _PAD_UPRIGHT] * len(table.head.rows)
    for number, row in enumerate(table.head.rows):
        for cell in row:
            room = (sum(widths[cell.column : cell.column + cell.columns]) - 2 * PAD) * _SAFETY
            needed = len(wrapped(cell.text, room, HEAD_POINTS, bold=True)) * _HEAD_LINE + 2 * _PAD_UPRIGHT
            missing = needed - sum(heights[number : number + cell.rows])
            heights[number + cell.rows - 1] += max(0.0, missing)
    if table.head.numbers:
        heights.append(_HEAD_LINE + 1.0)
    return tuple(round(height, 2) for height in heights)


def cell_lines(lines: Sequence[Line], width: float) -> Iterator[tuple[str, str, bool]]:
    """The lines of a cell as they break: marker, text, and whether the text stands behind a marker."""
    for line in lines:
        room = (width - 2 * PAD - (MARKER if line.marker else 0.0)) * _SAFETY
        for number, text in enumerate(wrapped(line.text, room, POINTS)):
            yield line.marker if not number else "", text, bool(line.marker)


def _text_height(lines: Sequence[Line], width: float) -> float:
    return len(tuple(cell_lines(lines, width))) * _LINE + 2 * _PAD_UPRIGHT if lines else 0.0


def _row_heights(table: PrintedTable, widths: Sequence[float], nodes: dict[str, Node]) -> list[float]:
    """The height of each row; cells that several rows share are given the room that they lack by these rows."""
    start = 2 + len(table.lanes)
    heights: list[float] = []
    for row in table.rows:
        if row.row is None:
            heights.append(_BLANK_ROW)
            continue
        margin = _text_height([Line("", aside.text) for aside in row.asides], widths[-1])
        heights.append(max(_LEAST[nodes[row.row.id].sign], _text_height(row.charted, widths[1]), margin))
    firsts = [number for number, row in enumerate(table.rows) if not number or not row.shared]
    for first, last in pairwise([*firsts, len(table.rows)]):  # runs of rows whose quality cells are one
        needed = max(map(_text_height, table.rows[first].quality, widths[start : table.columns]))
        missing = needed - sum(heights[first:last])
        for number in range(first, last):
            heights[number] += max(0.0, missing) / (last - first)
    return [round(height, 2) for height in heights]


def _pages(heights: Sequence[float], rooms: Sequence[float]) -> list[list[int]]:
    """Rows by page: as few pages as can be, filled as evenly as can be."""
    count = len(heights)
    best: list[tuple[int, float, int]] = [(0, 0.0, 0)]  # for the rows before each: pages, raggedness, last break
    for end in range(1, count + 1):
        choices = []
        for start in range(end - 1, -1, -1):
            pages, ragged, _ = best[start]
            room = rooms[min(pages, len(rooms) - 1)]
            used = sum(heights[start:end]) + (0.0 if end - start == count else 2 * STRIP)
            if used > room and start < end - 1:
                break
            choices.append((pages + 1, ragged + ((room - used) / room) ** 2, start))
        best.append(min(choices))
    groups: list[list[int]] = []
    end = count
    while end:
        start = best[end][2]
        groups.insert(0, list(range(start, end)))
        end = start
    return groups


def _strips(edges: Sequence[Edge], where: dict[str, int], page: int) -> tuple[float, float]:
    """The room for connectors above a page's first row and below its last, where arrows come in or go out."""
    ends = [(where[edge.source], where[edge.target]) for edge in edges if where[edge.source] != where[edge.target]]
    return STRIP * any(target == page for _, target in ends), STRIP * any(source == page for source, _ in ends)


def _placed(
    table: PrintedTable, group: Sequence[int], heights: Sequence[float], top: float, strips: tuple[float, float]
) -> list[PlacedRow]:
    rows: list[PlacedRow] = []
    for position in group:
        above, below = strips[0] * (position == group[0]), strips[1] * (position == group[-1])
        height = heights[position] + above + below
        rows.append(PlacedRow(table.rows[position], top, height, above, below))
        top += height
    return rows
