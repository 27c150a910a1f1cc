"""Repairs tables that conditions have emptied: Word calls a cell without a paragraph a damaged file."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from lxml import etree

from pbj_rules.documents.ooxml.markup import Element, parse_whole, w
from pbj_rules.documents.ooxml.structure import lacks_paragraph, may_be_hollow
from pbj_rules.documents.ooxml.text import join_text

_CONTAINERS: Final = (w("tc"), w("hdr"), w("ftr"), w("txbxContent"))
_CHILDREN: Final = {w("tbl"): "tr", w("tr"): "tc", **dict.fromkeys(_CONTAINERS, "p")}


def may_empty_table(root: Element) -> bool:
    """Return whether a template has a row, cell or text box whose whole content is conditional."""
    for parent in root.iter(w("tr"), *_CONTAINERS):
        kind = _CHILDREN[parent.tag]
        if not _keeps_child(parent.iterchildren(w(kind), w("tbl")), kind)[0] and not _is_guarded(parent):
            return True
    return False


def _is_guarded(cell: Element) -> bool:
    """Return whether a cell's only condition is also that of its row, and leaves a paragraph when it holds."""
    before = cell.getparent().getprevious() if cell.tag == w("tc") else None
    if before is None or not (guard := join_text(before)).startswith("{%tr if "):
        return False
    children = cell.iterchildren(w("p"), w("tbl"))
    first = join_text(next(children, cell))
    return first == guard.replace("{%tr", "{%p") and _keeps_child(children, "p")[0]


def _keeps_child(children: Iterator[Element], kind: str) -> tuple[bool, str]:
    """Read one branch. Return whether it always leaves a child, and the tag that ends it."""
    kept = False
    for child in children:
        tag = re.search(rf"\{{[%#{{]{kind}\s+(\w*)", join_text(child))
        if tag is None or child.tag == w("tbl"):
            kept = child.tag != w("tbl")  # a paragraph must follow an inner table
        elif tag[1] in ("elif", "else", "endif", "endfor"):
            return kept, tag[1]
        elif tag[1] in ("if", "for"):
            branches = [_keeps_child(children, kind)]
            while branches[-1][1] in ("elif", "else"):
                branches.append(_keeps_child(children, kind))
            kept |= all(keeps for keeps, _ in branches) and any(end == "else" for _, end in branches)
    return kept, ""


def repair_tables(xml: str) -> str:
    """Drop rows without cells and tables without rows, and give every emptied cell an empty paragraph."""
    if not may_be_hollow(xml):
        return xml
    root = parse_whole(xml.encode())  # a review draft's anchors are processing instructions at this point
    changed = False
    for element in reversed(list(root.iter(*_CHILDREN))):  # inner ones first
        if element.tag in _CONTAINERS:
            if lacks_paragraph(element):
                etree.SubElement(element, w("p")).text = ""
                changed = True
        elif element.find(f".//{w('tc')}") is None:
            element.getparent().remove(element)
            changed = True
    return str(etree.tostring(root, encoding="unicode")) if changed else xml
