"""The words of footnotes and endnotes, for the verification code."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.documents.ooxml.markup import parse, w
from pbj_rules.documents.ooxml.package import Package, write
from pbj_rules.documents.ooxml.page_text import NOTE_KINDS, PageText
from pbj_rules.documents.ooxml.shown_words import words_of

__all__ = ["read_notes"]


def read_notes(parts: dict[str, bytes], body: str) -> Iterator[PageText]:
    """Yield the notes that the body cites, in its order, because saving renumbers them and changes their spacing."""
    if b"noteReference" not in parts[body]:
        return
    for kind, name in Package(parts).related(body).values():
        if kind in NOTE_KINDS and name in parts:
            notes = {one.get(w("id")): " ".join(words_of(write(one)).words.split()) for one in parse(parts[name])}
            cited = parse(parts[body]).iter(w(f"{kind.removesuffix('s')}Reference"))
            keys = dict.fromkeys(one.get(w("id")) for one in cited)
            if words := "\n".join(dict.fromkeys(notes.get(key, "") for key in keys)):
                yield PageText(kind, words)
