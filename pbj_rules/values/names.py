"""Comparison keys for names of units and for printed numbers. The store keeps them: a change needs a migration."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Final

from pbj_rules.values.text import normalize_text

__all__ = ["fold_name", "fold_number"]

_TOKEN: Final = re.compile(r"\d+|[^\W\d_]+")
# "dan" is dropped like the "&", "/" and "," that people write in its place.
_WORDS: Final = {"dan": "", "bag": "bagian", "kab": "kabupaten", "kec": "kecamatan", "kel": "kelurahan"}


@lru_cache(4096)
def fold_name(name: str) -> str:
    """Return a key that ignores case, spacing, punctuation, leading zeros and "dan"."""
    return _join([_WORDS.get(token, token) for token in _TOKEN.findall(normalize_text(name))])


def fold_number(number: str) -> str:
    """Return a key that ignores case, spacing, separators and leading zeros; empty if there is no digit."""
    tokens = _TOKEN.findall(normalize_text(number))
    return _join(tokens) if any(token.isdecimal() for token in tokens) else ""


def _join(tokens: list[str]) -> str:
    # The dot keeps 1/12 apart from 11/2.
    return "".join(f"{token.lstrip('0') or '0'}." if token.isdecimal() else token for token in tokens)
