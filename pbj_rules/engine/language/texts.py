"""How checks and calculations compare texts."""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import lru_cache
from typing import Any, Final

from pbj_rules.engine.language.tree import Kind
from pbj_rules.values.npwp import canonical_npwp

__all__ = ["TEXT_KINDS", "choose_normal_form", "contains_part", "contains_word", "list_signs"]

TEXT_KINDS: Final = frozenset({Kind.TEXT, Kind.PERSON, Kind.IDENTITY, Kind.CHOICE})
_TITLES: Final = re.compile(r"((prof|dr|drs|dra|drg|drh|ir|apt|h|hj|kh) )+")
# Not the punctuation of `PT. Maju` or `III/a`, and not a dash between two words.
_SIGN: Final = re.compile(r"[+#%*<>=±≤≥]|(?<=\w)-(?!\w)|(?<!\w)-(?=\w)")
_KEPT: Final = 1024


def choose_normal_form(kinds: set[Kind]) -> Callable[[str], str]:
    """Return the function that makes two texts of these kinds equal where they say the same."""
    if Kind.PERSON in kinds:
        return _normalize_person
    if Kind.IDENTITY in kinds:
        return canonical_npwp
    return _normalize_text


@lru_cache(_KEPT)
def _normalize_text(written: str) -> str:
    """Return a text by its letters and figures alone."""
    return re.sub(r"[\W_]+", " ", written).strip().casefold()


@lru_cache(_KEPT)
def _normalize_person(written: str) -> str:
    """Return a name without the titles before and behind it."""
    name = written.partition(",")[0]
    return _TITLES.sub("", _normalize_text(name))


def list_signs(written: str) -> list[str]:
    """Return the signs that a comparison ignores, although they can tell two values apart, as in `A+` and `A-`."""
    return _SIGN.findall(written)


def contains_part(text: Any, *words: Any) -> bool:
    """Return whether a text has one of the words, also inside a longer one; or a list of choices one of them."""
    if isinstance(text, str):
        return any(_normalize_spaces(str(word)) in _normalize_spaces(text) for word in words)
    return any(word in text for word in words)


def contains_word(text: Any, *words: Any) -> bool:
    """Do `contains_part` for whole words: `ban` is in `Ban mobil`, and not in `Bantal`."""
    if not isinstance(text, str):
        return contains_part(text, *words)
    for word in words:
        phrase = re.escape(_normalize_spaces(str(word)))
        if re.search(rf"(?<![^\W_]){phrase}(?![^\W_])", _normalize_spaces(text)):
            return True
    return False


@lru_cache(_KEPT)
def _normalize_spaces(written: str) -> str:
    return " ".join(written.casefold().split())
