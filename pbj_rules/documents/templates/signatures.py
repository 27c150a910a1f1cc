"""Page breaks: a signature takes some text along, and a total takes a row of its table."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import chain, islice
from typing import Final

from pbj_rules.documents.ooxml.text import strip_tags

__all__ = ["lacks_company", "with_company"]

_LINES: Final = 6  # with a signature about a quarter of a page
_PANEL_LINES: Final = 4  # a table of signers is taller
_CLOSING_LINES: Final = 2  # enough company to leave the table before them where it is
_ROWS: Final = 2
_WIDTH: Final = 85  # characters of a line in the type of the shipped papers
_END: Final = "</w:p>"
_SIGNED: Final = '<w:pStyle w:val="TandaTangan"/>'
_TABLE_HEAD: Final = '<w:pStyle w:val="SelKepala"/>'
_CELL: Final = '<w:pStyle w:val="Sel'  # the shipped cell styles; an office's own tables keep their layout
_TABLE_END: Final = "</w:tbl>"
_SPAN: Final = "<w:gridSpan "
_KEEP: Final = "<w:keepNext/>"
_STYLE: Final = re.compile(r'(<w:pStyle w:val="[^"]*"/>)(?!<w:keepNext)')
_ROW: Final = re.compile("<w:tr[ >]")


def with_company(xml: str) -> str:
    """The page with the paragraphs and rows before each signature kept on the page of what follows them."""
    if _SIGNED not in xml:
        return xml
    paragraphs = xml.split(_END)
    kept = [range(_find_company(paragraphs, at), at) for at in _find_signatures(paragraphs)]
    for above, last, end in _find_totals(paragraphs) if _SPAN in xml else ():
        # A total belongs with the row above it, not with the text below.
        paragraphs[last:end] = [paragraph.replace(_KEEP, "") for paragraph in paragraphs[last:end]]
        kept.append(range(above, last))
    for at in chain(*kept):
        paragraphs[at] = _STYLE.sub(lambda style: style[0] + _KEEP, paragraphs[at])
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
    needed, lines, at = _PANEL_LINES if is_panel else _LINES, 0, signature
    while at > 0 and lines < needed:
        if _TABLE_END in paragraphs[at]:
            return at if lines >= _CLOSING_LINES else min(islice(_list_rows(paragraphs, at), _ROWS), default=at)
        at -= 1
        text = strip_tags(paragraphs[at])
        lines += 1 + len(text) // _WIDTH if text else 0
    return at


def _find_totals(paragraphs: Sequence[str]) -> Iterator[tuple[int, int, int]]:
    """Yield, for each table that ends in totals, where its last item starts, where its last row starts, and its end."""
    for end in [at for at, paragraph in enumerate(paragraphs) if _TABLE_END in paragraph]:
        totals: list[int] = []
        for row in _list_rows(paragraphs, end):
            if _SPAN not in paragraphs[row] or _CELL not in paragraphs[row]:
                if totals:
                    yield row, totals[0], end
                break
            totals.append(row)


def _list_rows(paragraphs: Sequence[str], end: int) -> Iterator[int]:
    """Yield the first paragraph of each row of the table that ends before ``end``, last row first."""
    for at in range(end - 1, -1, -1):
        if _ROW.search(paragraphs[at]):
            yield at
        if "<w:tbl>" in paragraphs[at]:
            return
