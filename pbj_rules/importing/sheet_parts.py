"""Cuts a sheet that holds several tables into parts, each of which is then read as a sheet of its own."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from attrs import evolve

from pbj_rules.importing.bill_outlines import Outline
from pbj_rules.importing.bill_reader import Bill
from pbj_rules.importing.file_totals import adds_up
from pbj_rules.importing.tables.cells import Row, Sheet, cell_text, name_part
from pbj_rules.importing.tables.headings import Header, list_headers
from pbj_rules.importing.tables.layout import Layout
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.rows import fold_row, is_figure, is_ordinal

__all__ = ["cut_at_headings", "cut_at_summary"]

_MAX_PARTS: Final = 5  # a sheet with more is one of price analyses, whose headings vary
_TITLE_ROWS: Final = 10
_TRIED_GAPS: Final = 3  # at either end of a table, where a summary can stand


def cut_at_headings(sheet: Sheet, layout: Layout) -> list[Sheet]:
    """Return a sheet cut into one part per table, where new column headings follow rows of figures.

    Repeated headings only begin a page. The sheet stays whole if it would give more than `_MAX_PARTS` parts.
    """
    rows = list(sheet.rows())
    lines = [row.line for row in rows]
    starts = [0]
    current: Header | None = None
    for header in list_headers(rows, layout):
        if current and fold_row(header.rows[0]) in map(fold_row, current.rows):
            continue
        at = bisect_left(lines, header.rows[0].line)
        if current:
            body = bisect_left(lines, current.last_line + 1)
            filled = [position for position in range(body, at) if _has_figures(rows[position])]
            if filled:  # the new part takes the title rows above its headings with it
                starts.append(max(filled[-1] + 1, at - _TITLE_ROWS))
        current = header
    if not 1 < len(starts) <= _MAX_PARTS:
        return [sheet]
    return [_make_part(sheet, rows[start:end]) for start, end in pairwise([*starts, len(rows)])]


def cut_at_summary(table: Table, bill: Bill) -> list[Table]:
    """Return a table in two parts if it begins or ends with its own summary, or ends with its price analysis."""
    if bill.stated and adds_up(bill.stated, bill.total):
        return [table]
    rows = list(table.sheet.rows())
    first_line = fold_row(table.header.rows[0]) if table.header.rows else None
    repeated = [row.line for row in rows if row.line > table.line and fold_row(row) == first_line]
    cut = _find_cut(bill, repeated)
    if cut is None:
        return [table]
    above, below = [row for row in rows if row.line <= cut], [row for row in rows if row.line > cut]
    return [evolve(table, sheet=_make_part(table.sheet, part)) for part in (above, below)]


def _find_cut(bill: Bill, repeated: Sequence[int]) -> int | None:
    """Return the line after which a bill is best cut into two tables; None if no cut fits.

    A table may end at a total or tax row, or just above ``repeated`` headings (their lines).
    Only the first and last few such places are tried, and those at the first few tax rows.
    """
    item_lines = [item.record.line for item in bill.items if item.amount]
    gaps = _list_gaps(bill, repeated, item_lines)
    tax_lines = [row.line for row in bill.closing if row.is_tax][:_TRIED_GAPS]
    gaps_at_tax = {bisect_left(item_lines, line) for line in tax_lines} & gaps.keys()
    ordered = sorted(gaps)
    tried = {*gaps_at_tax, *ordered[:_TRIED_GAPS], *ordered[-_TRIED_GAPS:]}
    cuts = [_try_cut(bill, gaps[items_above], is_taxed=items_above in gaps_at_tax) for items_above in tried]
    best = max(filter(None, cuts), default=None)
    return best.line if best else None


def _list_gaps(bill: Bill, repeated: Sequence[int], item_lines: Sequence[int]) -> dict[int, int]:
    """Return each line between two items at which a table may end, by the number of items above it."""
    gaps = {}
    for row in bill.closing:
        gaps[bisect_left(item_lines, row.line)] = row.line
    for line in reversed(repeated):
        gaps[bisect_left(item_lines, line)] = line - 1
    return {count: line for count, line in gaps.items() if 0 < count < len(item_lines)}


class _Cut(NamedTuple):
    """A ``line`` at which a table parts, after what speaks for it: both parts have one total; a tax row is there."""

    has_equal_parts: bool
    is_taxed: bool
    line: int


def _try_cut(bill: Bill, line: int, *, is_taxed: bool) -> _Cut | None:
    """Return the cut after ``line`` if one part sums up the other; else None.

    At a tax row (``is_taxed``), it is enough that the upper part is lump sums with the same total as the lower,
    or that the lower part works out the upper one's unit prices.
    """
    above = Outline.from_bill(bill, until=line)
    below = Outline.from_bill(bill, after=line)
    has_equal_parts = above.has_total_of(below)
    is_summary = has_equal_parts and not above.is_measured
    is_closed = is_taxed and (is_summary or below.feeds(above))
    if is_closed or above.sums_up(below) or below.sums_up(above):
        return _Cut(has_equal_parts, is_taxed, line)
    return None


def _make_part(sheet: Sheet, rows: Sequence[Row]) -> Sheet:
    return evolve(sheet, name=name_part(sheet.name, rows[0].line, rows[-1].line), rows=rows.__iter__)


def _has_figures(row: Row) -> bool:
    """Return whether a row ends in an amount, as no title or row of column numbers does."""
    return any(is_figure(cell) and not (is_ordinal(cell) and len(cell_text(cell)) < 3) for cell in row.cells[1:])
