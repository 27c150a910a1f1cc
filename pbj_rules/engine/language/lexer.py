"""Splits a condition into words, numbers, days and signs, each with its column."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Final

from pbj_rules.runtime.records import frozen

__all__ = ["ConditionError", "Token", "tokens_of"]

_TOKEN: Final = r"""(?P<day>[0-9]{4}-[0-9]{2}-[0-9]{2}(?![0-9]))
      | (?P<amount>Rp(?:[0-9]{1,3}(?:\.[0-9]{3})+|[0-9]+)(?:,[0-9]{2}(?![0-9]))?)
      | (?P<number>[0-9]+)
      | (?P<word>[a-z_][a-z0-9_]*(?:[.-][a-z0-9_]+)*)
      | (?P<sign><=|>=|!=|[=<>()\[\],+])
      | (?P<space>\s+)"""
_RULES: Final = re.compile(_TOKEN, re.VERBOSE)
# What only checks and calculations write: words of a text, and shares as people write them.
_CHECKS: Final = re.compile(
    rf"""(?P<text>"[^"]+")
      | (?P<share>[0-9]+(?:,[0-9]+)?%)
      | {_TOKEN}""",
    re.VERBOSE,
)
_WORDS_FOR_SIGNS: Final = {"*": "kali", "\u00d7": "kali", "/": "dibagi", ":": "dibagi", "-": "dikurangi"}


class ConditionError(Exception):
    """A condition that cannot be read, with the column (from 1) where reading stopped."""

    def __init__(self, message: str, column: int, expected: str = "", remedy: str = "") -> None:
        super().__init__(message)
        self.message = message
        self.column = column
        self.expected = expected
        self.remedy = remedy

    def describe(self, condition: str) -> str:
        return f"{self.message}, di kolom {self.column} dari `{condition}`"


@frozen
class Token:
    """``kind`` is day, number, amount, word, sign or end, in checks also text or share; ``column`` counts from 1."""

    kind: str
    text: str
    column: int


@lru_cache(maxsize=4096)  # every layer and every office repeats most conditions
def tokens_of(text: str, *, of_check: bool = False) -> tuple[Token, ...]:
    """The tokens of a condition, closed by one of kind ``end``."""
    pattern = _CHECKS if of_check else _RULES
    tokens: list[Token] = []
    position = 0
    while position < len(text):
        found = pattern.match(text, position)
        if found is None and text[position] == "." and text[position - 1 : position].isdigit():
            remedy = "tulis bilangan tanpa titik, mis. 2500000000, atau uang sebagai Rp2.500.000.000"
            if of_check:
                remedy = (
                    "tulis uang sebagai Rp150.000, bilangan lain tanpa titik, dan pecahan sebagai persen, mis. 0,5%"
                )
            raise ConditionError("bilangan ini memuat titik", position + 1, remedy=remedy)
        if found is None and text.startswith("Rp", position):
            raise ConditionError("jumlah uang ini tidak dapat dibaca", position + 1, expected="mis. Rp150.000")
        if found is None and of_check and text[position] in _WORDS_FOR_SIGNS:
            remedy = f"tulis `{_WORDS_FOR_SIGNS[text[position]]}`"
            raise ConditionError(f"tanda `{text[position]}` tidak dikenal", position + 1, remedy=remedy)
        if found is None:
            raise ConditionError(
                f"tanda `{text[position]}` tidak dikenal",
                position + 1,
                remedy="pakai =, !=, <, <=, >, >=, kurung, koma dan kata",
            )
        if found.lastgroup != "space":
            tokens.append(Token(str(found.lastgroup), found[0], position + 1))
        position = found.end()
    return (*tokens, Token("end", "", len(text) + 1))
