"""Paragraphs and tables of exact measures: what a chart is drawn over must stand where the layout put it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from pbj_rules.documents.ooxml.ooxml import element, twips, words

__all__ = ["GREY", "PAD", "cell", "grid", "paragraph", "table_row"]

PAD: Final = 1.2  # millimetres inside a cell, left and right
_BORDERS: Final = ("top", "left", "bottom", "right", "insideH", "insideV")
_OUTER: Final = ("top", "bottom", "right")
GREY: Final = "E7E6E6"


def paragraph(
    style: str, text: str = "", *, run: str = "", breaks: bool = False, after: float = 0.0, look: str = ""
) -> str:
    """A paragraph of a text or of a run that is XML already; ``breaks``: it opens a page; ``look``: more properties."""
    properties = element("w:pStyle", {"w:val": style})
    if breaks:
        properties += element("w:pageBreakBefore")
    if after:
        properties += element("w:spacing", {"w:after": twips(after)})
    return element("w:p", element("w:pPr", properties, look), words(text) if text else run)


def grid(
    widths: Sequence[float],
    rows: Sequence[str],
    *,
    colour: str = "000000",
    pad: float = PAD,
    padded: Sequence[str] = ("left", "right"),
) -> str:
    """A table of fixed columns, of rows that are XML already, with lines of a colour and room at sides of its cells."""
    line: dict[str, str | int] = {"w:val": "single", "w:sz": 4, "w:space": 0, "w:color": colour}
    margins = (element(f"w:{side}", {"w:w": twips(pad), "w:type": "dxa"}) for side in padded)
    return element(
        "w:tbl",
        element(
            "w:tblPr",
            element("w:tblW", {"w:w": sum(map(twips, widths)), "w:type": "dxa"}),
            element("w:tblBorders", *(element(f"w:{side}", line) for side in _BORDERS)),
            element("w:tblLayout", {"w:type": "fixed"}),
            element("w:tblCellMar", *margins),
        ),
        element("w:tblGrid", *(element("w:gridCol", {"w:w": twips(width)}) for width in widths)),
        *rows,
    )


def table_row(height: float, cells: Sequence[str], *, head: bool = False) -> str:
    """A row at least so high: a text that a program sets longer than foreseen is never cut."""
    properties = element("w:cantSplit") + element("w:trHeight", {"w:val": twips(height), "w:hRule": "atLeast"})
    return element("w:tr", element("w:trPr", properties, element("w:tblHeader") if head else ""), *cells)


def cell(
    width: float, content: str, *, columns: int = 1, merge: str = "", fill: str = "", outside: bool = False
) -> str:
    """A cell; ``merge``: whether it opens or goes on a cell over several rows; ``outside``: beside the drawn table."""
    properties = element("w:tcW", {"w:w": twips(width), "w:type": "dxa"})
    if columns > 1:
        properties += element("w:gridSpan", {"w:val": columns})
    if merge:
        properties += element("w:vMerge", {"w:val": merge})
    if outside:
        properties += element("w:tcBorders", *(element(f"w:{side}", {"w:val": "nil"}) for side in _OUTER))
    if fill:
        properties += element("w:shd", {"w:val": "clear", "w:color": "auto", "w:fill": fill})
    properties += element("w:vAlign", {"w:val": "center"})
    return element("w:tc", element("w:tcPr", properties), content)
