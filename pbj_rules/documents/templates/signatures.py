"""No signature stands alone on its page: lines before it go along, as many as its paper turns out to have there."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Final

__all__ = ["lacks_company", "with_company"]

_LINES: Final = 6  # with a signature about a quarter of a page
_PANEL_LINES: Final = 4  # a table of signers is taller
_SHORT_TABLE: Final = 8  # rows of a table that goes along whole, rather than split
_ROWS: Final = 3  # so that no total stands without a row above it
_WIDTH: Final = 85  # characters of a line in the type of the shipped papers
_END: Final = "</w:p>"
_SIGNED: Final = '<w:pStyle w:val="TandaTangan"/>'
_TABLE_HEAD: Final = '<w:pStyle w:val="SelKepala"/>'
_STYLE: Final = re.compile(r'(<w:pStyle w:val="[^"]*"/>)(?!<w:keepNext)')
_ROW: Final = re.compile("<w:tr[ >]")
_TAG: Final = re.compile(r"<[^>]*>")


def with_company(xml: str) -> str:
    """The page with the paragraphs and rows before each signature kept on the page of what follows them."""
    if _SIGNED not in xml:
        return xml
    paragraphs = xml.split(_END)
    for signature in _find_signatures(paragraphs):
        for at in range(_find_company(paragraphs, signature), signature):
            paragraphs[at] = _STYLE.sub(r"\1<w:keepNext/>", paragraphs[at])
    return _END.join(paragraphs)


def lacks_company(xml: str) -> bool:
    """Return whether a signature is not tied to the paragraphs right before it, as in the first release's papers."""
    paragraphs = xml.split(_END)
    # Only the nearest few, which every later release ties.
    nearest = (paragraphs[_find_company(paragraphs, at) : at][-4:] for at in _find_signatures(paragraphs))
    return any(_STYLE.search(paragraph) for company in nearest for paragraph in company)


def _find_signatures(paragraphs: Sequence[str]) -> list[int]:
    signed = [_SIGNED in paragraph for paragraph in paragraphs]
    return [at for at in range(1, len(signed)) if signed[at] and not signed[at - 1]]


def _find_company(paragraphs: Sequence[str], signature: int) -> int:
    """Return the first paragraph that goes along with a signature: more than needed leaves a gap on the page before."""
    is_panel = any(_TABLE_HEAD in paragraph for paragraph in paragraphs[signature : signature + 4])
    needed, at = _PANEL_LINES if is_panel else _LINES, signature
    while at > 0 and needed > 0:
        if "</w:tbl>" in paragraphs[at] and (rows := list(islice(_list_rows(paragraphs, at), _SHORT_TABLE + 1))):
            taken = len(rows) if len(rows) <= _SHORT_TABLE else max(_ROWS, needed)
            needed, at = needed - taken, rows[taken - 1]
        else:
            at -= 1
            text = _TAG.sub("", paragraphs[at])
            needed -= 1 + len(text) // _WIDTH if text else 0
    return at


def _list_rows(paragraphs: Sequence[str], end: int) -> Iterator[int]:
    """Yield the first paragraph of each row of the table that ends before ``end``, last row first."""
    for at in range(end - 1, -1, -1):
        if _ROW.search(paragraphs[at]):
            yield at
        if "<w:tbl>" in paragraphs[at]:
            return
