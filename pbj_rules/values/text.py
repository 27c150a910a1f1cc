"""Normalises and compares texts."""

from __future__ import annotations

import re
from collections.abc import Iterable
from difflib import SequenceMatcher
from typing import Final
from unicodedata import normalize

__all__ = ["MAX_LENGTH", "drop_sizes", "drop_spaces", "fold_text", "match_words", "normalize_text"]

MAX_LENGTH: Final = 400  # the largest amount in figures and words fits
_MOST_WORDS: Final = 3000  # comparing all of them costs their square
_SIZE: Final = re.compile("[Ø×][¼½¾\xa0]")
_SIGNS: Final = {
    **dict.fromkeys(map(ord, "\u200b\u200c\u200d\u200e\u200f\u2060\ufeff\ufe0f\u00ad"), ""),
    **dict.fromkeys(map(ord, "\u2010\u2011\u2012\u2013\u2014\u2212"), "-"),
    **dict.fromkeys(map(ord, "\u2018\u2019"), "'"),
    # NFKC would turn these into digits: a footnote mark must not lengthen the number before it.
    **dict.fromkeys(map(ord, "⁰¹²³⁴⁵⁶⁷⁸⁹₀₁₂₃₄₅₆₇₈₉"), "^"),
    **{code: "^" for code in (*range(0x2460, 0x24FF), *range(0x3251, 0x32C0)) if chr(code).isnumeric()},  # circled
}


def normalize_text(text: str) -> str:
    """Return the text in lower case with plain spaces and dashes, without a spreadsheet's leading apostrophe."""
    if not text.isascii():
        text = normalize("NFKC", text.translate(_SIGNS))
    return " ".join(text.lower().split()).removeprefix("'")


def fold_text(value: object) -> str:
    """Return a value as a text in small letters and with single spaces."""
    return " ".join(str(value).casefold().split())


def drop_spaces(text: str) -> str:
    """Return a text without its spaces and line ends."""
    return "".join(text.split())


def drop_sizes(text: str) -> str:
    """Return a text without sizes such as `Ø½`, whose bytes in Windows-1252 happen to be a letter in UTF-8."""
    return _SIZE.sub("", text)


def match_words(old: Iterable[str], new: Iterable[str]) -> SequenceMatcher[str]:
    """Return the comparison of two texts' words. A space alone begins no match."""
    new_words = list(new)
    return SequenceMatcher(str.isspace, list(old), new_words, autojunk=len(new_words) > _MOST_WORDS)
