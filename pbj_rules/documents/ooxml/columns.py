"""Counts the columns that the cells of a Word table take."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.documents.ooxml.markup import Element, w
from pbj_rules.documents.ooxml.sections import read_number


def list_own(parent: Element, name: str) -> list[Element]:
    """Return the rows of a table or the cells of a row, also those inside content controls."""
    return [node for node in parent.iter(w(name)) if next(node.iterancestors(parent.tag)) is parent]


def iter_cell_ends(row: Element) -> Iterator[tuple[int, Element]]:
    """Yield each cell with the column at which it ends."""
    end = _count_skipped(row, "gridBefore")
    for cell in list_own(row, "tc"):
        end += _read_span(cell)
        yield end, cell


def count_columns(row: Element) -> int:
    """Return the columns that a row needs, with those that it skips at its ends."""
    filled = sum(map(_read_span, list_own(row, "tc")))
    return _count_skipped(row, "gridBefore") + filled + _count_skipped(row, "gridAfter")


def count_filled_columns(row: Element) -> int:
    """Return the columns of a row's direct cells. It equals the table's only for a row that is plain and complete."""
    return sum(map(_read_span, row.findall(w("tc"))))


def _read_span(cell: Element) -> int:
    return read_number(cell.find(f"{w('tcPr')}/{w('gridSpan')}"), "val") or 1


def _count_skipped(row: Element, side: str) -> int:
    return read_number(row.find(f"{w('trPr')}/{w(side)}"), "val")
