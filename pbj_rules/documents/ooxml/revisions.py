"""Accepts or rejects Word's tracked changes."""

from __future__ import annotations

from typing import Final

from lxml import etree

from pbj_rules.documents.ooxml.markup import Element, w

__all__ = ["CHANGED", "DELETED", "INSERTED", "goes", "mark_goes", "resolve_revisions"]

# Tags of what rejecting all changes takes out, of what accepting all takes out, and of earlier forms.
INSERTED: Final = frozenset(map(w, ("ins", "moveTo", "cellIns")))
DELETED: Final = frozenset(map(w, ("del", "moveFrom", "cellDel")))
CHANGED: Final = frozenset(
    map(w, ("pPrChange", "rPrChange", "tblPrChange", "trPrChange", "tcPrChange", "sectPrChange", "tblGridChange"))
)
_PROPERTIES: Final = {w("tr"): w("trPr"), w("tc"): w("tcPr")}
_MARK: Final = f"{w('pPr')}/{w('rPr')}/*"
# What the memory of an earlier form does not hold, so that it stays when that form comes back.
_NOT_FORM: Final = INSERTED | DELETED | {w("rPr"), w("sectPr")}
_RESTORED: Final = {w("delText"): w("t"), w("delInstrText"): w("instrText")}
_TRACES: Final = (
    *(w(f"move{side}Range{end}") for side in ("From", "To") for end in ("Start", "End")),
    *map(w, ("numberingChange", "tblPrExChange")),
)


def resolve_revisions(root: Element, gone: frozenset[str]) -> None:
    """Accept every change below ``root`` if ``gone`` is DELETED; reject them if it is INSERTED."""
    for change in list(root.iter(*CHANGED)):
        _settle_form(change, restore=gone is INSERTED)
    for mark in root.findall(f".//{w('numPr')}/{w('ins')}") if gone is INSERTED else ():
        numbering = mark.getparent()
        numbering.getparent().remove(numbering)
    for holder in [one for one in root.iterdescendants(w("tr"), w("tc")) if goes(one, gone)]:
        _remove_holder(holder, root)
    joined = [one for one in root.iter(w("p")) if mark_goes(one, gone)]
    etree.strip_elements(root, *gone, *_TRACES)
    etree.strip_tags(root, *INSERTED, *DELETED)
    for paragraph in reversed(joined):  # so that each run moves once
        _join(paragraph)
    for node in root.iter(*_RESTORED):
        node.tag = _RESTORED[node.tag]


def goes(holder: Element, gone: frozenset[str]) -> bool:
    """Whether a row or cell is marked as gone."""
    properties = _PROPERTIES.get(holder.tag)
    return properties is not None and any(mark.tag in gone for mark in holder.iterfind(f"{properties}/*"))


def mark_goes(paragraph: Element, gone: frozenset[str]) -> bool:
    """Whether the mark at the paragraph's end is gone: what it says then goes on in the next one."""
    return any(mark.tag in gone for mark in paragraph.iterfind(_MARK))


def _settle_form(change: Element, *, restore: bool) -> None:
    holder = change.getparent()
    holder.remove(change)
    if restore:
        for child in [child for child in holder if child.tag not in _NOT_FORM]:
            holder.remove(child)
        holder[:0] = [child for old in change for child in old]


def _remove_holder(holder: Element, root: Element) -> None:
    """Remove a cell or row, and the row or table that this empties."""
    parent = holder.getparent()
    if parent is not None:
        parent.remove(holder)
        if parent is not root and parent.tag in (w("tr"), w("tbl")) and parent.find(f".//{w('tc')}") is None:
            _remove_holder(parent, root)


def _join(paragraph: Element) -> None:
    """Move a paragraph's content to the start of the next one. The last of a cell stays."""
    following = next(paragraph.itersiblings(w("p"), w("tbl"), w("sdt")), None)
    content = [child for child in paragraph if child.tag != w("pPr")]
    if following is None or (content and following.tag != w("p")):
        return
    at = 0 if following.find(w("pPr")) is None else 1
    following[at:at] = content
    paragraph.getparent().remove(paragraph)
