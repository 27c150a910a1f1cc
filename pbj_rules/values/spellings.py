"""Finds a choice by its other spellings, as a whole text or within one."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from functools import cache, lru_cache
from pathlib import Path
from typing import Any

__all__ = ["describe_uncovered", "find_mention", "find_mistyped", "list_spellings", "match_spelling"]

_WORD = re.compile(r"[^\W_]+")
_SIMILAR = 0.75  # one letter in four may differ
_SHORTEST = 4  # letters of an abbreviation


def list_spellings(choices: Iterable[str]) -> list[tuple[str, str]]:
    """Return the official names and synonyms of choices, each with its choice."""
    synonyms = _load_synonyms()
    return [(spelling, choice) for choice in choices for spelling in synonyms.get(choice, ())]


@lru_cache(maxsize=256)  # a table repeats its few choices in every row
def describe_uncovered(text: str) -> str:
    """Return the warning about a spelling that says more than its choice, such as integrated works; else empty."""
    warnings = _load_synonyms()["_tidak_dicakup"].items()
    for part in re.split("[;,]", text[:200]):  # SIRUP repeats a choice for each budget line
        if warning := match_spelling(part, warnings):
            return warning
    return ""


def find_mistyped(text: str, spellings: Iterable[tuple[str, str]]) -> str | None:
    """Return the one choice that a text misspells. A word more or less may change the meaning, so that gives None."""
    from difflib import SequenceMatcher  # valid input never needs it

    typed = _split_words(text[:200])
    scores: dict[str, float] = {}
    for spelling, choice in spellings:
        words = _split_words(spelling)
        if words and len(words) == len(typed):
            # A word may also be cut short.
            pairs = [(one, other[: max(len(one), _SHORTEST)]) for one, other in zip(typed, words, strict=True)]
            score = min(SequenceMatcher(None, *pair).ratio() for pair in pairs)
            scores[choice] = max(score, scores.get(choice, 0))
    best = [choice for choice, score in scores.items() if score == max(_SIMILAR, *scores.values())]
    return best[0] if len(best) == 1 else None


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


@cache
def _load_synonyms() -> Mapping[str, Any]:
    import yaml  # most inputs use the program's own words

    return dict(yaml.safe_load(Path(__file__).with_name("pilihan.yaml").read_bytes()))
