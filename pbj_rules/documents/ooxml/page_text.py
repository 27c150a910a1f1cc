"""The words of a rendered page, read quickly: what the verification code vouches for.

`shown_words.words_of` says what the words of any Word file are. This gives the same for a page of which its template
says that it is plain (`shown_words.are_plain`), at a fraction of the time and without an XML parser.
"""

from __future__ import annotations

import re
from typing import Final, NamedTuple

__all__ = ["BLOCKS", "COUNTED", "MARK", "NOTE_KINDS", "PageText", "page_text", "without_counters"]

# What begins a paragraph, a cell, a row.
BLOCKS: Final = {"p": "\n", "tc": "\x1f", "tr": "\x1e"}
# Around the name of what is no text: a noncharacter, as those of `blanks` and `seal`, so no text of a user's.
MARK: Final = "\ufdd3"
# Fields whose result a word processor counts anew; as long as it is a number, it is none of the words.
COUNTED: Final = ("PAGE", "NUMPAGES", "SECTION", "SECTIONPAGES")
NOTE_KINDS: Final = ("footnotes", "endnotes")

_PIECES: Final = re.compile(r"<w:(?:t(?:>| [^>]*+>)([^<]*+)</w:t>|(p[ />]|t[cr][ />]|br/>|tab/>))")
_SIGNS: Final = {tag + end: sign for tag, sign in BLOCKS.items() for end in " />"} | {
    "br/>": "\v",
    "tab/>": "\t",
    "": "",
}
_ROOT: Final = re.compile(r"<w:(document|hdr|ftr)[ >]")
_ESCAPED: Final = (
    ("&lt;", "<"),
    ("&gt;", ">"),
    ("&#34;", '"'),
    ("&quot;", '"'),
    ("&#39;", "'"),
    ("&apos;", "'"),
    ("&amp;", "&"),
)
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


def page_text(xml: str) -> PageText:
    """The words of a page that is plain."""
    if "fldChar" in xml:
        xml = without_counters(xml)
    words = "".join([text or _SIGNS[tag] for text, tag in _PIECES.findall(xml)])
    if "&" in words:
        for written, sign in _ESCAPED:
            words = words.replace(written, sign)
    root = _ROOT.search(xml)
    return PageText(root[1] if root else "", words)


def without_counters(xml: str) -> str:
    """The page with a mark in place of each field of a page number, as far as it is of the usual form."""
    return _COUNTER.sub(rf'<w:r><w:t xml:space="preserve">{MARK}\1{MARK}</w:t></w:r>', xml)
