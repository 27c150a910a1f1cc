"""The words of a page, as `shown_words.words_of` gives them: what the verification code vouches for."""

from __future__ import annotations

import re
from typing import Final, NamedTuple

__all__ = ["BLOCKS", "COUNTED", "MARK", "NOTE_KINDS", "PageText", "without_counters"]

# What begins a paragraph, a cell, a row.
BLOCKS: Final = {"p": "\n", "tc": "\x1f", "tr": "\x1e"}
# Around the name of what is no text: a noncharacter, as those of `blanks` and `seal`, so no text of a user's.
MARK: Final = "\ufdd3"
# Fields whose result a word processor counts anew; as long as it is a number, it is none of the words.
COUNTED: Final = ("PAGE", "NUMPAGES", "SECTION", "SECTIONPAGES")
NOTE_KINDS: Final = ("footnotes", "endnotes")

_RUN: Final = r"<w:r(?: [^>]*)?>(?:<w:rPr>(?:(?!</w:rPr>|anish|webHidden).)*</w:rPr>)?"
_SIGN: Final = _RUN + r'<w:fldChar w:fldCharType="{}"/></w:r>'
_COUNTER: Final = re.compile(
    _SIGN.format("begin")
    + _RUN
    + rf"<w:instrText(?: [^>]*)?>\s*({'|'.join(COUNTED)})(?:\s[^<]*)?</w:instrText></w:r>"
    + _SIGN.format("separate")
    + rf"(?:{_RUN}<w:t(?: [^>]*)?>[0-9]{{0,6}}</w:t></w:r>)?"
    + _SIGN.format("end"),
    re.DOTALL,
)


class PageText(NamedTuple):
    """The words of a page. ``kind``: its root element (document, hdr, ftr)."""

    kind: str
    words: str


def without_counters(xml: str) -> str:
    """The page with a mark in place of each field of a page number, as far as it is of the usual form."""
    return _COUNTER.sub(rf'<w:r><w:t xml:space="preserve">{MARK}\1{MARK}</w:t></w:r>', xml)
