"""Undoes what an editor adds to a template by itself. Papers and a host's letters both pass here."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from pbj_rules.documents.ooxml.markup import STRAIGHT_QUOTES, Element, W, w
from pbj_rules.documents.ooxml.word_fields import remove_node
from pbj_rules.documents.templates.jinja.tags import BrokenTagError, tags_of
from pbj_rules.documents.templates.signposts import own_nodes

__all__ = ["undo_editor_marks"]

# What AutoCorrect prints, with what was typed.
_TYPED_SIGNS: Final = {
    "\u2013": "-", "\u2014": "-", "\u2212": "-", "≤": "<=", "≥": ">=", "≠": "!=", "½": "1/2", "¼": "1/4", "¾": "3/4",
}  # fmt: skip
_STRING_OR_SIGN: Final = re.compile(rf""""(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|([{"".join(_TYPED_SIGNS)}])""")
_GOOGLE_CONTROLS: Final = ".//w:sdt[starts-with(w:sdtPr/w:tag/@w:val, 'goog_rdk')]"


def undo_editor_marks(root: Element) -> Iterator[tuple[Element, str]]:
    """Change a part in place. Yield each node before it changes, with what to tell its author, if anything."""
    yield from _unwrap_google_controls(root)
    yield from _straighten_tags(root)


def _unwrap_google_controls(root: Element) -> Iterator[tuple[Element, str]]:
    """Google Docs exports invisible controls, which an `if` would cut in two."""
    for control in root.xpath(_GOOGLE_CONTROLS, namespaces={"w": W}):
        yield control, ""
        for child in control.findall(f"{w('sdtContent')}/*"):
            control.addprevious(child)
        remove_node(control)


def _straighten_tags(root: Element) -> Iterator[tuple[Element, str]]:
    """Undo AutoCorrect inside tags. Prose keeps its curly quotes, and a string in a tag its dashes."""
    curly = (node for node in root.iter(w("t")) if node.text and not node.text.isascii())
    for paragraph in dict.fromkeys(above for node in curly for above in node.iterancestors(w("p"))):
        nodes = [node for node in own_nodes(paragraph) if node.tag == w("t") and node.text]
        text = "".join(node.text for node in nodes)
        try:
            letters = _list_typed_letters(text)
        except BrokenTagError:
            continue  # the template checks report it
        typed = "".join(letters)
        if typed == text:
            continue
        has_only_quotes = typed.translate(STRAIGHT_QUOTES) == text.translate(STRAIGHT_QUOTES)
        what = "tanda petik lengkung" if has_only_quotes else "tanda baca dari koreksi otomatis"
        yield nodes[0], f"{what} di dalam tanda templat diluruskan"
        start = 0
        for node in nodes:
            end = start + len(node.text)
            node.text = "".join(letters[start:end])
            start = end


def _list_typed_letters(text: str) -> list[str]:
    """Return what was typed for each character of a paragraph. Raises BrokenTagError."""
    letters = list(text)
    for tag in tags_of(text):
        code = text[tag.start : tag.end].translate(STRAIGHT_QUOTES)
        letters[tag.start : tag.end] = code
        for found in _STRING_OR_SIGN.finditer(code):
            if found[1]:
                letters[tag.start + found.start()] = _TYPED_SIGNS[found[1]]
    return letters
