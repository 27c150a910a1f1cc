"""Word's fields (PAGE, MERGEFIELD, DATE): finding them and replacing them by what they show."""

from __future__ import annotations

import re
from typing import Final

from attrs import define, field

from pbj_rules.documents.ooxml.markup import Element, w

__all__ = ["UNRESOLVED", "WordField", "find_fields", "read_text", "remove_node", "unwrap_node"]

# Begins what a draft prints for a field without a result. Such a paper is not issued.
UNRESOLVED: Final = "[bidang Word tanpa hasil: "
# What a form puts around its values.
_VALUE_MARKS: Final = re.compile("\ufdd9[0-9]+\ufdda|\ufddb")
_SIGNS: Final = {w("tab"): " ", w("br"): " ", w("cr"): " ", w("noBreakHyphen"): "-", w("p"): " "}


@define
class WordField:
    """A field. ``markup``: its delimiters and instruction; ``result``: the content that it shows."""

    start: Element
    code: str = ""
    markup: list[Element] = field(factory=list)
    result: list[Element] = field(factory=list)
    separated: bool = False
    closed: bool = False

    @property
    def kind(self) -> str:
        found = re.match(r'\s*(=|[^\s\\"]+)', self.code)
        return found[1].upper() if found else ""

    @property
    def text(self) -> str:
        return "".join(node.text or "" for node in self.result if node.tag == w("t"))

    def unlink(self) -> None:
        """Leave only the result, as Ctrl+Shift+F9 does in Word."""
        if self.start.tag == w("fldSimple"):
            unwrap_node(self.start)
        for node in self.markup:
            remove_node(node)


def find_fields(root: Element, deepest: int = 20) -> list[WordField]:
    """Return the fields of a part, outer before inner. Word nests them at most 20 deep."""
    content = (w("t"), w("drawing"), w("pict"))
    found: list[WordField] = []
    stack: list[WordField] = []
    for node in root.iter(w("fldSimple"), w("fldChar"), w("instrText"), *content):
        step = node.get(w("fldCharType"))
        is_code = node.tag == w("instrText")
        if step == "begin" or (is_code and all(one.separated for one in stack[-deepest:])):
            stack.append(WordField(node))
            found.append(stack[-1])
        for one in stack[-deepest:]:
            (one.markup if not one.separated or (step and one is stack[-1]) else one.result).append(node)
        if node.tag == w("fldSimple"):
            found.append(WordField(node, node.get(w("instr"), ""), result=list(node.iter(*content)), closed=True))
        if not stack:
            continue
        if is_code and not stack[-1].separated:
            stack[-1].code += node.text or ""
        elif step == "separate":
            stack[-1].separated = True
        elif step == "end":
            stack.pop().closed = True
        if stack and not stack[-1].separated and (step == "end" or node.tag == w("fldSimple")):
            stack[-1].code += "…"  # a name that an inner field computes must never pass as a known one
    return found


def read_text(element: Element) -> str:
    """Return the text of an element of a rendered page, on one line."""
    pieces = (
        (node.text or "") + "".join(mark.tail or "" for mark in node) if node.tag == w("t") else _SIGNS[node.tag]
        for node in element.iter(w("t"), *_SIGNS)
        if node.getparent().tag != w("tabs")
    )
    return _VALUE_MARKS.sub("", "".join(pieces))


def remove_node(node: Element) -> None:
    """Remove an element, and its run if that leaves the run empty."""
    parent = node.getparent()
    if parent is not None:
        parent.remove(node)
        if parent.tag == w("r") and all(child.tag == w("rPr") for child in parent):
            remove_node(parent)


def unwrap_node(node: Element) -> None:
    """Replace an element by its children."""
    if node.getparent() is not None:
        for child in list(node):
            node.addprevious(child)
        remove_node(node)
