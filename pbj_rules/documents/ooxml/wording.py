"""Where two Word files read differently, told paragraph by paragraph."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from typing import Final

from pbj_rules.documents.ooxml.opened import OpenedPaper
from pbj_rules.documents.ooxml.shown_words import paragraphs_of

__all__ = ["TOLD", "likeness", "paragraphs_in", "quote_difference"]

# Differences that are told one by one; a person who sees these has seen enough.
TOLD: Final = 10
_LONGEST: Final = 160
_BEFORE: Final = 20
_MOST_PARAGRAPHS: Final = 5_000


def paragraphs_in(paper: OpenedPaper) -> Iterator[str]:
    for page in paper.pages:
        yield from paragraphs_of(page.words)


def likeness(
    true: Sequence[str], found: Sequence[str], most: int = TOLD, source: str = ""
) -> tuple[float, tuple[str, ...]]:
    """How many paragraphs of a file read as the case has them, and those that do not; ``most``: so many one by one.

    ``source``: what to call the true text, where it is not the case's.
    """
    whole = source or "hasil kasus"
    if max(len(true), len(found)) > _MOST_PARAGRAPHS:
        return 0, (f"tulisannya bukan {whole}",)
    matcher = SequenceMatcher(None, true, found, autojunk=False)
    told = []
    for kind, a, b, c, d in matcher.get_opcodes():
        if kind != "equal":
            told += list(_told(true[a:b], found[c:d], source or "kasus"))
    if not told:
        told = [f"kata-katanya sama dengan {whole}, susunannya tidak: alinea kosong, batas sel, atau bidang"]
    more = [f"dan {len(told) - most} alinea lain"] if len(told) > most else []
    return matcher.ratio(), (*told[:most], *more)


def _told(true: Sequence[str], found: Sequence[str], source: str) -> Iterator[str]:
    for number in range(max(len(true), len(found))):
        if number >= len(true):
            yield f"ditambahkan: “{_short(found[number])}”"
        elif number >= len(found):
            yield f"hilang: “{_short(true[number])}”"
        else:
            old, new = quote_difference(true[number], found[number])
            yield f"tertulis “{new}”, menurut {source} “{old}”"


def quote_difference(old: str, new: str) -> tuple[str, str]:
    """Return both paragraphs, shortened to where they begin to differ."""
    pairs = enumerate(zip(old, new, strict=False))
    same = next((at for at, (ours, theirs) in pairs if ours != theirs), min(len(old), len(new)))
    return _short(old, same), _short(new, same)


def _short(text: str, same: int = 0) -> str:
    """The text as far as there is room; ``same``: how much of its beginning may go, but for a few words."""
    if len(text) <= _LONGEST:
        return text
    begin = text.rfind(" ", 0, max(same - _BEFORE, 0)) + 1
    end = begin + _LONGEST
    return ("…" if begin else "") + text[begin:end] + ("…" if end < len(text) else "")
