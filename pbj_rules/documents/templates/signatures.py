"""No signature stands alone on its page: lines before it go along, as many as its paper turns out to have there."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final

__all__ = ["with_company"]

_LINES: Final = 10  # with a signature about a third of a page
_ROWS: Final = 3  # so that no total stands without a row above it
_WIDTH: Final = 85  # characters of a line in the type of the shipped papers
_END: Final = "</w:p>"
_SIGNED: Final = '<w:pStyle w:val="TandaTangan"/>'
_STYLE: Final = re.compile(r'(<w:pStyle w:val="[^"]*"/>)(?!<w:keepNext)')
_ROW: Final = re.compile("<w:tr[ >]")
_TAG: Final = re.compile(r"<[^>]*>")


def with_company(xml: str) -> str:
    """The page with the paragraphs and rows before each signature kept on the page of what follows them."""
    if _SIGNED not in xml:
        return xml
    paragraphs = xml.split(_END)
    signed = [_SIGNED in paragraph for paragraph in paragraphs]
    for first in range(1, len(paragraphs)):
        if signed[first] and not signed[first - 1]:
            for at in _company(paragraphs, first):
                paragraphs[at] = _STYLE.sub(r"\1<w:keepNext/>", paragraphs[at])
    return _END.join(paragraphs)


def _company(paragraphs: Sequence[str], signature: int) -> Iterator[int]:
    """The paragraphs that go along with a signature, the nearest first."""
    lines = rows = 0
    for at in range(signature - 1, -1, -1):
        if lines >= _LINES and not 0 < rows < _ROWS:
            return
        yield at
        if "<w:tc>" not in paragraphs[at]:
            text = _TAG.sub("", paragraphs[at])
            lines, rows = lines + (1 + len(text) // _WIDTH if text else 0), 0
        elif _ROW.search(paragraphs[at]):
            lines, rows = lines + 1, rows + 1
