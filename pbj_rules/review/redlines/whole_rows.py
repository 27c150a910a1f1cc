"""Table rows of which a redline inserts or deletes single cells, made into a deleted row and an inserted one.

The engine pairs rows by what they say, also a row of five cells with one of two. Such a row holds more cells
than its table has columns: it is drawn askew, and LibreOffice cannot reject the change.
"""

from __future__ import annotations

from copy import deepcopy
from itertools import count
from typing import Final

from lxml import etree

from pbj_rules.documents.ooxml.markup import Element, w
from pbj_rules.documents.ooxml.revisions import CHANGED, DELETED, INSERTED, resolve_revisions

__all__ = ["with_whole_rows"]

_CELL_MARKS: Final = (w("cellIns"), w("cellDel"))
_DELETED_TEXT: Final = {w("t"): w("delText"), w("instrText"): w("delInstrText")}


def with_whole_rows(root: Element) -> bool:
    """Changes the rows of a part in place; says whether there were any."""
    rows = [row for row in root.iter(w("tr")) if any(mark.tag in _CELL_MARKS for mark in row.iterfind("*/*/*"))]
    numbers = count(
        1 + max((int(mark.get(w("id"), 0)) for mark in root.iter(*INSERTED, *DELETED, *CHANGED)), default=0)
    )
    for row in rows:
        stamp = {name: next(row.iter(*_CELL_MARKS)).get(name) for name in (w("author"), w("date"))}
        before, after = deepcopy(row), deepcopy(row)
        resolve_revisions(before, INSERTED)
        resolve_revisions(after, DELETED)
        _mark(before, w("del"), stamp, numbers)
        _mark(after, w("ins"), stamp, numbers)
        place = row.getparent()
        at = place.index(row)
        # A row that one version does not have at all says nothing there.
        place[at : at + 1] = [version for version in (before, after) if version.find(w("tc")) is not None]
    return _with_settings(root) or bool(rows)


def _with_settings(root: Element) -> bool:
    """Gives a row that says nothing of itself but its mark the setting that holds anyway.

    Word writes such rows, but the schema wants a setting before the mark.
    """
    alone = {*INSERTED, *DELETED, *CHANGED}
    bare = [properties for properties in root.iter(w("trPr")) if alone.issuperset(child.tag for child in properties)]
    for properties in bare:
        properties.insert(0, etree.Element(w("cantSplit"), {w("val"): "off"}))
    return bool(bare)


def _mark(row: Element, kind: str, stamp: dict[str, str], numbers: count[int]) -> None:
    """Makes the row, and all that it says, inserted or deleted."""

    def mark() -> Element:
        return etree.Element(kind, {w("id"): str(next(numbers)), **stamp})

    _first(row, w("trPr"), after=w("tblPrEx")).append(mark())
    for paragraph in row.iter(w("p")):
        properties = _first(paragraph, w("pPr"))
        own = properties.find(w("rPr"))
        if own is None:
            own = etree.SubElement(properties, w("rPr"))
        own.insert(0, mark())
    for run in [run for run in row.iter(w("r")) if next(run.iterancestors(w("r")), None) is None]:
        place, around = run.getparent(), mark()
        place.replace(run, around)
        around.append(run)
    if kind == w("del"):
        for node in row.iter(*_DELETED_TEXT):
            node.tag = _DELETED_TEXT[node.tag]


def _first(parent: Element, tag: str, after: str = "") -> Element:
    """The child that holds the parent's properties, made where there is none."""
    found = parent.find(tag)
    if found is None:
        found = etree.Element(tag)
        parent.insert(int(bool(after) and parent.find(after) is not None), found)
    return found
