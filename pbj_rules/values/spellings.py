"""Finds a choice by its other spellings, as a whole text or within one."""

from __future__ import annotations

import re
from collections.abc import Iterable

__all__ = ["find_mention", "match_spelling"]

_WORD = re.compile(r"[^\W_]+")


def match_spelling(text: str, spellings: Iterable[tuple[str, str]]) -> str | None:
    """Return the choice that the whole text spells. ``spellings``: pairs of a spelling and its choice."""
    letters = "".join(_split_words(text))
    return next((choice for spelling, choice in spellings if "".join(_split_words(spelling)) == letters), None)


def find_mention(text: str, spellings: Iterable[tuple[str, str]]) -> str | None:
    """Return the choice that a text names first; of two that start at the same word, the longer."""
    words = " ".join(_split_words(text))
    letters = words.replace(" ", "")
    # Compiling a pattern for every spelling would slow start-up.
    possible = ((one, choice) for one, choice in spellings if "".join(_split_words(one)) in letters)
    found = ((re.search(rf"\b{' ?'.join(_split_words(one))}\b", words), choice) for one, choice in possible)
    ranked = [(match.start(), -match.end(), choice) for match, choice in found if match and match[0]]
    return min(ranked)[2] if ranked else None


def _split_words(text: str) -> list[str]:
    return _WORD.findall(text.casefold())
