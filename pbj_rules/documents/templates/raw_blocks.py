"""Rewrites Jinja's `raw` blocks as plain tags: docxtpl and the template checks would still see tags inside them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from pbj_rules.documents.ooxml.markup import SPACE, Element, w

__all__ = ["expand_raw_blocks"]

_DELIMITER: Final = re.compile(r"\{%(?:(?P<scope>p|tr|tc)\s|r\s|-)?\s*(?P<end>end)?raw\s*-?%\}")
_BRACES: Final = {"{": r"{{ '\x7b' }}", "}": r"{{ '\x7d' }}"}


def expand_raw_blocks(root: Element) -> Iterator[Element]:
    """Make the braces in each block print themselves, and yield the text node where the block starts."""
    nodes = [node for node in root.iter(w("t")) if node.text]
    text = "".join(node.text for node in nodes)
    blocks = list(_find_blocks(text))
    if not blocks:
        return
    # One entry for each character typed, so that it stays in its run.
    pieces, owners = list(text), [node for node in nodes for _ in node.text]
    for opening, closing in blocks:
        yield owners[opening.start()]
        inside = slice(opening.end(), closing.start())
        pieces[inside] = [_BRACES.get(char, char) for char in text[inside]]
        for tag in (opening, closing):
            pieces[tag.start() : tag.end()] = [""] * len(tag[0])
            if tag["scope"]:  # a comment removes its paragraph, row or cell too
                pieces[tag.start()] = f"{{#{tag['scope']} raw #}}"
    at = 0
    for node in nodes:
        start, at = at, at + len(node.text)
        if (new := "".join(pieces[start:at])) != node.text:
            node.text = new
            node.set(SPACE, "preserve")


def _find_blocks(text: str) -> Iterator[tuple[re.Match[str], re.Match[str]]]:
    opening = None
    for found in _DELIMITER.finditer(text):
        if not found["end"]:
            opening = opening or found
        elif opening:
            yield opening, found
            opening = None
