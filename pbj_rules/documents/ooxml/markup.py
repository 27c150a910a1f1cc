"""The XML of Word parts: its names, and strict parsing."""

from __future__ import annotations

from functools import cache
from typing import Any, Final

from lxml import etree

W: Final = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
WP: Final = "http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing"
A: Final = "http://schemas.openxmlformats.org/drawingml/2006/main"
R: Final = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
SPACE: Final = "{http://www.w3.org/XML/1998/namespace}space"
# The name by which the drawing of a paper's QR code is known.
QR: Final = "QR"
# Undoes Word's AutoCorrect, for `str.translate`.
STRAIGHT_QUOTES: Final = str.maketrans("\u2018\u2019\u201c\u201d", "''\"\"")
Element = Any


@cache
def w(name: str) -> str:
    """A name of the main Word namespace."""
    return f"{{{W}}}{name}"


def parse(data: bytes) -> Element:
    """The tree of a part. Strict: what is not well-formed is an error, never repaired in silence.

    Without comments, in which tags would be carried out unseen, and within the parser's own bounds of depth and size.
    """
    parser = etree.XMLParser(
        recover=False, resolve_entities=False, no_network=True, remove_comments=True, remove_pis=True, encoding="utf-8"
    )
    return etree.fromstring(data, parser)


def parse_rendered(data: bytes) -> Element:
    """Like `parse`, but keeps the processing instructions that anchor review comments in a rendered page."""
    return etree.fromstring(data, etree.XMLParser(resolve_entities=False, no_network=True, remove_comments=True))


def parse_whole(xml: str | bytes) -> Element:
    """Like `parse_rendered`, but keeps comments too, for a page that is written back."""
    return etree.fromstring(xml, etree.XMLParser(resolve_entities=False, no_network=True))
