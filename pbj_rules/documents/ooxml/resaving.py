"""What a word processor changes merely by saving a file, and how to compare words regardless."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Final

from pbj_rules.documents.ooxml.page_text import MARK, PageText

__all__ = ["drop_empty_lines", "is_restructured", "list_unpadded", "trim_pages"]

_TRAILING_SPACE: Final = re.compile(r"[ \t](?<![ \t]{2})[ \t]*+(?![^\n\v\x1e\x1f])")
_PADDED_ENDS: Final = tuple(space + end for space in " \t" for end in "\n\v\x1e\x1f")
# Word pads multi-level lists with hidden empty paragraphs.
_EMPTY_LINE: Final = re.compile(rf"\n(?>(?:[ \t\v]|{MARK}(?:vanish|specVanish|webHidden) {MARK})*)(?![^\n\x1e\x1f])")
_LAST_CELLS: Final = re.compile(r"\x1f(?<!\x1f\x1f)\x1f*+(?![^\x1e])")
_RESTRUCTURED: Final = re.compile(
    rb'<w:br [^>]*w:type="(?:page|column)"|</w:sectPr>\s*</w:pPr>|<w:(?:framePr|txbxContent|sdt|vMerge|gridAfter)\b'
    rb"|</w:tbl>\s*(?:<w:tbl>|</w:hdr>|</w:ftr>)"
)


def trim_pages(pages: Iterable[PageText]) -> list[PageText]:
    """Drop spaces and tabs at the end of lines, and blank headers and footers. The body comes first."""
    body, *others = (PageText(kind, _trim_lines(words)) for kind, words in pages)
    return [body, *(page for page in others if page.words.strip())]


def _trim_lines(words: str) -> str:
    # Most pages have none, and a plain search tells that much sooner than the pattern.
    if any(end in words for end in _PADDED_ENDS):
        return _TRAILING_SPACE.sub("", words)
    return words.rstrip(" \t")


def drop_empty_lines(pages: Iterable[PageText]) -> list[PageText]:
    """Drop empty paragraphs, and empty cells that end a row. Others stay: a value's column is part of its meaning."""
    return [PageText(kind, _LAST_CELLS.sub("", _EMPTY_LINE.sub("", words))) for kind, words in pages]


def list_unpadded(pages: Sequence[PageText]) -> list[list[PageText]]:
    """Return the pages with and without the empty paragraph that saving puts before a first table or after a last."""
    (kind, words), *others = pages
    bodies = {body for one in (words, words.removeprefix("\n")) for body in (one, one.removesuffix("\n"))}
    return [[PageText(kind, body), *others] for body in bodies]


def is_restructured(part: bytes) -> bool:
    """Return whether saving may add or remove empty paragraphs: around breaks, frames, merged cells and tables."""
    return _RESTRUCTURED.search(part) is not None
