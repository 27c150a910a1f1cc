"""What values that people write mean, for whoever compares them: `90 orang bulan` is 90, a name has no titles."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import date
from decimal import Decimal
from functools import lru_cache
from math import prod
from typing import Any, Final

from pbj_rules.formatting import MONTHS, desimal
from pbj_rules.language.tree import Kind
from pbj_rules.values.npwp import canonical_npwp

__all__ = ["amount_of", "contains", "day_in", "sameness", "unit_of"]

_NUMBER: Final = r"[0-9]{1,3}(?:\.[0-9]{3})+(?:,[0-9]+)?|[0-9]+(?:,[0-9]+)?"
_ALONE: Final = re.compile(rf"(?<![\w.,])(?:{_NUMBER})(?!\w)")
_COUNTED: Final = re.compile(rf"(?:{_NUMBER}) +([^0-9]+)")
_DAY: Final = re.compile(rf"([0-9]{{1,2}}) ({'|'.join(MONTHS)}) ([0-9]{{4}})")
_TITLES: Final = re.compile(r"((prof|dr|drs|dra|drg|drh|ir|apt|h|hj|kh) )+")
_KEPT: Final = 1024


@lru_cache(_KEPT)
def amount_of(written: str) -> Decimal | None:
    """The number of a quantity: `85,25`, `1.250,5 m2`, `masing-masing 5 eksemplar`; `12 orang x 10 bulan` is 120.

    One with several numbers that are no product could mean any of them.
    """
    factors = [_ALONE.findall(part) for part in re.split(r"\sx\s", written)]
    if any(len(found) != 1 for found in factors):
        return None
    return prod((desimal(found[0]) for found in factors), start=Decimal(1))


def unit_of(written: str) -> str | None:
    """What a quantity counts: `unit` in `3 unit`; nothing where more than one number is written."""
    found = _COUNTED.fullmatch(written)
    return found[1] if found else None


def day_in(written: str) -> date | None:
    """The day that a text tells: `44/CTP/VIII/2020 tanggal 19 Agustus 2020`."""
    found = _DAY.search(written)
    return date(int(found[3]), MONTHS.index(found[2]) + 1, int(found[1])) if found else None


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
