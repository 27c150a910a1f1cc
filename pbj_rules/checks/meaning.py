"""How checks compare texts: by letters and digits, a name without its titles."""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import lru_cache
from typing import Any, Final

from pbj_rules.language.tree import Kind
from pbj_rules.values.npwp import canonical_npwp

__all__ = ["contains", "sameness"]

_TITLES: Final = re.compile(r"((prof|dr|drs|dra|drg|drh|ir|apt|h|hj|kh) )+")
_KEPT: Final = 1024


@lru_cache(_KEPT)
def _text(written: str) -> str:
    """A text by its letters and figures alone."""
    return re.sub(r"[\W_]+", " ", written).strip().casefold()


@lru_cache(_KEPT)
def _person(written: str) -> str:
    """A name without the titles before and behind it."""
    return _TITLES.sub("", _text(written.partition(",")[0]))


def sameness(kinds: set[Kind]) -> Callable[[str], str]:
    """What two texts of these kinds have in common where they say the same."""
    if Kind.PERSON in kinds:
        return _person
    return canonical_npwp if Kind.IDENTITY in kinds else _text


def contains(text: Any, words: tuple[Any, ...]) -> bool:
    """Whether a text has one of these words in it, or a list of choices one of these choices."""
    if isinstance(text, str):
        return any(_spaced(str(word)) in _spaced(text) for word in words)
    return any(word in text for word in words)


@lru_cache(_KEPT)
def _spaced(written: str) -> str:
    return " ".join(written.casefold().split())
