"""What is told, before a screen, a page or a Word file shows it: paragraphs of spans, and tables of paragraphs."""

from __future__ import annotations

import enum
import re
from collections.abc import Iterable
from itertools import chain
from typing import Final
from zlib import crc32

from attrs import frozen

__all__ = ["Look", "Paragraph", "Span", "Style", "Table", "TableRow", "anchor_of", "join_spans", "plain"]

_LONGEST: Final = 40


class Look(enum.Enum):
    """How a span looks."""

    PLAIN = ""
    STRONG = "tebal"
    FAINT = "pudar"
    TEXT = "tersurat"
    READ = "tafsir"
    LAW = "nasional"


class Style(enum.Enum):
    """What a paragraph is."""

    TITLE = "judul"
    SUBTITLE = "subjudul"
    CHAPTER = "bab"
    SECTION = "bagian"
    BODY = "isi"
    BULLET = "butir"
    QUOTE = "kutipan"
    NOTE = "catatan"
    CONTENTS = "daftar-isi"


@frozen
class Span:
    """A stretch of text; ``link``: the anchor that it leads to."""

    text: str
    look: Look = Look.PLAIN
    link: str = ""


@frozen
class Paragraph:
    """A paragraph; ``anchor``: the name under which others lead to it."""

    spans: tuple[Span, ...]
    style: Style = Style.BODY
    anchor: str = ""

    def __str__(self) -> str:
        return "".join(span.text for span in self.spans)


@frozen
class TableRow:
    """A row of a table: the paragraphs of its cells; ``read``: that it holds an interpretation."""

    cells: tuple[tuple[Paragraph, ...], ...]
    anchor: str = ""
    read: bool = False


@frozen
class Table:
    """A table: the words of its head, the shares of its columns in a hundred, its rows."""

    head: tuple[str, ...]
    shares: tuple[int, ...]
    rows: tuple[TableRow, ...]


def plain(text: str, style: Style = Style.BODY, look: Look = Look.PLAIN) -> Paragraph:
    """A paragraph of one span."""
    return Paragraph((Span(text, look),), style)


def anchor_of(kind: str, name: str) -> str:
    """The anchor of a thing of the regulation, which Word and HTML both take; Word cuts off what is longer than this.

    >>> anchor_of("baris", "prakualifikasi/7")
    'baris_prakualifikasi_7'
    """
    anchor = f"{kind}_{re.sub('[^a-zA-Z0-9]', '_', name)}"
    return anchor if len(anchor) <= _LONGEST else f"{anchor[: _LONGEST - 9]}_{crc32(name.encode()):08x}"


def join_spans(spans: Iterable[Span]) -> tuple[Span, ...]:
    return tuple(chain.from_iterable((Span(", "), span) for span in spans))[1:]
