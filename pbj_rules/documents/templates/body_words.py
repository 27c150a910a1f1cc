"""A rendered body as paragraphs of words, each known to be the template's own or a value."""

from __future__ import annotations

import re
from collections.abc import Iterable
from html import escape, unescape
from typing import Final

from attrs import Factory, define

from pbj_rules.documents.fields.blanks import DOTS
from pbj_rules.documents.templates.jinja.printout import GUARD
from pbj_rules.documents.templates.labels import DICTUM, read_label
from pbj_rules.values.text import drop_spaces

VALUE_SIGN: Final = "…"
EMBEDDED: Final = "_pbj_dimuat"  # the bookmark at which another paper's template begins
_PLAIN_LISTS: Final = ("dasar_hukum", "tembusan")
_BLANK: Final = re.compile(rf"\[[^\[\]\n]* {re.escape(DOTS)}\]")
WORD: Final = re.compile(r"\w+|\s+|.", re.DOTALL)
_TOKEN: Final = re.compile(r"<[^<>]*>|[^<]+")
_GUARD: Final = re.compile(re.escape(GUARD).replace(r"\{\}", r"(\w+)( diputuskan)?( berulang)?(?: =(.*))?"))
_TAG: Final = re.compile(r"<(/?)w:(p|t|br|tab)(?: [^>]*?)?(/?)>")
_MARKS: Final = re.compile("\ufdd9[0-9]+\ufdda|[\ufdd0-\ufdef]")  # of blanks, and of a form's values


@define(eq=False)
class Piece:
    """A word, a sign, a space, a whole value, or the markup between them.

    Attributes:
        text: What it prints.
        is_decided: A decision chose or gave it.
        in_run: Text may be written beside it.
        names: What a value is made of.
        is_listed: It is a value in a loop, so its names do not tell it from its like.
    """

    xml: str
    text: str = ""
    is_value: bool = False
    is_decided: bool = False
    in_run: bool = False
    is_deleted: bool = False
    names: str = ""
    is_listed: bool = False


@define(eq=False)
class Paragraph:
    """``versions``: its words after each change, the template's first. ``is_whole``: it holds no other paragraph.

    ``origin``: for one that a change inserted, what tells it from others with its words.
    """

    pieces: list[Piece] = Factory(list)
    versions: list[list[Piece]] = Factory(list)
    is_whole: bool = False
    origin: str = ""

    @property
    def original(self) -> str:
        """What its template prints."""
        return "".join(word.text for word in self.versions[0])

    @property
    def text(self) -> str:
        """What it prints now."""
        return "".join(word.text for word in self.versions[-1])

    def write(self) -> str:
        """Return its XML."""
        return "".join(piece.xml for piece in self.pieces if not piece.is_deleted)

    def add_version(self) -> None:
        """Note its present words, with single spaces between them."""
        words: list[Piece] = []
        for piece in self.pieces:
            is_spare = piece.text.isspace() and (not words or words[-1].text.isspace())
            if piece.text and not piece.is_deleted and not is_spare:
                words.append(piece)
        self.versions.append(words)


def open_plain_values(paragraphs: Iterable[Paragraph]) -> bool:
    """Turn legal bases, copy recipients and the labels of dicta into words, like the template's own.

    Nothing is computed from these values. Return whether there was any.
    """
    is_opened = False
    for paragraph in paragraphs:
        values = [piece for piece in paragraph.pieces if piece.is_value]
        if not (values and _is_dictum_label(paragraph)):
            values = [value for value in values if value.names in _PLAIN_LISTS]
        for value in values:
            words = split_words(value.text, is_decided=value.is_decided)
            for pieces in (paragraph.pieces, *paragraph.versions):
                if value in pieces:
                    position = pieces.index(value)
                    pieces[position : position + 1] = words
            is_opened = True
    return is_opened


def _is_dictum_label(paragraph: Paragraph) -> bool:
    label = read_label(paragraph.text)
    return label is not None and label.kind == DICTUM and label.text == paragraph.text.strip()


def squeeze(text: str) -> str:
    """Leave out what nobody approves: where lines and cells break, and what a blank is called."""
    return drop_spaces(_BLANK.sub("[]", text))


def spell(words: Iterable[Piece]) -> str:
    """Return words as a change quotes them: a value is only a sign, so the change outlasts it."""
    return "".join(VALUE_SIGN if word.is_value else word.text for word in words)


def read_paragraphs(body: str) -> list[Paragraph]:
    """Return all of a body, in order and without its `GUARD` marks. Markup between paragraphs has no words."""
    reader = _Reader()
    for token in _TOKEN.findall(body):
        reader.read(token)
    for paragraph in reader.paragraphs:
        paragraph.add_version()
    return reader.paragraphs


@define
class _Reader:
    paragraphs: list[Paragraph] = Factory(lambda: [Paragraph()])
    decided: list[bool] = Factory(list)  # of each open mark
    value: Piece | None = None
    in_run: bool = False
    is_open: bool = False

    def read(self, token: str) -> None:
        if mark := _GUARD.fullmatch(token):
            self._read_mark(mark[1], mark[4] or "", is_decided=bool(mark[2]), is_listed=bool(mark[3]))
            return
        tag = _TAG.fullmatch(token)
        name = "".join(tag.groups()) if tag else ""
        if name in ("t", "/t"):
            self.in_run = name == "t"
            token = '<w:t xml:space="preserve">' if self.in_run else token
        text = unescape(token) if self.in_run and not token.startswith("<") else ""
        if self.value is not None:
            self.value.xml += token
            self.value.text += " " if name == "br/" else _MARKS.sub("", text.replace("\ufdd7", " "))
        elif text:
            self.paragraphs[-1].pieces += split_words(text, is_decided=any(self.decided))
        else:
            self._read_markup(token, name)

    def _read_mark(self, kind: str, names: str, *, is_decided: bool, is_listed: bool) -> None:
        if kind == "akhir":
            self.decided.pop()
            self.value = None
            return
        self.decided.append(is_decided)
        if kind == "nilai":
            self.value = Piece("", is_value=True, is_decided=any(self.decided), in_run=self.in_run)
            self.value.names, self.value.is_listed = names, is_listed
            self.paragraphs[-1].pieces.append(self.value)

    def _read_markup(self, token: str, name: str) -> None:
        if name == "p":
            self.paragraphs.append(Paragraph())
            self.is_open = True
        self.paragraphs[-1].pieces.append(Piece(token, " " if token in ("<w:br/>", "<w:tab/>") else ""))
        if name == "/p":
            self.paragraphs[-1].is_whole = self.is_open
            self.paragraphs.append(Paragraph())
            self.is_open = False


def split_words(text: str, *, is_decided: bool = False) -> list[Piece]:
    """Return plain text as pieces, escaped."""
    return [
        Piece(escape(word, quote=False), " " if word.isspace() else word, is_decided=is_decided, in_run=True)
        for word in WORD.findall(text)
    ]
