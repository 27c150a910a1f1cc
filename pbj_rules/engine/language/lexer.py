"""Splits an expression into words, numbers, days and signs, each with its column."""

from __future__ import annotations

import re
from collections.abc import Iterable
from decimal import Decimal
from functools import lru_cache
from typing import Final

from pbj_rules.runtime.records import frozen

__all__ = ["BRACED", "END", "ConditionError", "Token", "read_figures", "spell_tokens", "tokens_of"]

END: Final = "end"
BRACED: Final = re.compile(r"\{([^{}]+)\}")  # a value within a text

_TOKEN: Final = re.compile(
    r"""(?P<text>"[^"]+")
      | (?P<day>[0-9]{4}-[0-9]{2}-[0-9]{2}(?![0-9]))
      | (?P<amount>(?:-Rp|Rp-?)(?:[0-9]{1,3}(?:\.[0-9]{3})+|[0-9]+)(?:,[0-9]{2}(?![0-9]))?)
      | (?P<share>-?[0-9]+(?:,[0-9]+)?%)
      | (?P<number>-?[0-9]+(?:,[0-9]+)?)
      | (?P<word>[a-z_][a-z0-9_]*(?:[.-][a-z0-9_]+)*)
      | (?P<sign><=|>=|!=|[=<>()\[\],+])
      | (?P<space>\s+)""",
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
    """``kind`` is text, day, amount, share, number, word, sign or end. ``column`` counts from 1."""

    kind: str
    text: str
    column: int


@lru_cache(maxsize=4096)  # every layer and every office repeats most conditions
def tokens_of(text: str, *, of_check: bool = False) -> tuple[Token, ...]:
    """Return the tokens of an expression, closed by one of the kind ``end``.

    ``of_check``: it may calculate, so an error for `*` names the word to write.
    """
    tokens: list[Token] = []
    position = 0
    is_in_list = False
    while position < len(text):
        found = _TOKEN.match(text, position)
        if found is None:
            raise _refuse_character(text, position, may_calculate=of_check)
        kind = str(found.lastgroup)
        written = found[0]
        if kind == "number" and is_in_list:  # there a comma separates
            written = written.partition(",")[0]
        if written in ("[", "]"):
            is_in_list = written == "["
        if kind != "space":
            tokens.append(Token(kind, written, position + 1))
        position += len(written)
    return (*tokens, Token(END, "", len(text) + 1))


def _refuse_character(text: str, position: int, *, may_calculate: bool) -> ConditionError:
    character = text[position]
    column = position + 1
    if character == "." and text[position - 1 : position].isdigit():
        remedy = "tulis uang sebagai Rp150.000, bilangan lain tanpa titik, dan pecahan dengan koma, mis. 12,5 atau 0,5%"
        return ConditionError("bilangan ini memuat titik", column, remedy=remedy)
    if text.startswith("Rp", position):
        return ConditionError("jumlah uang ini tidak dapat dibaca", column, expected="mis. Rp150.000")
    remedy = "pakai =, !=, <, <=, >, >=, kurung, koma dan kata"
    if may_calculate and character in _WORDS_FOR_SIGNS:
        remedy = f"tulis `{_WORDS_FOR_SIGNS[character]}`"
    return ConditionError(f"tanda `{character}` tidak dikenal", column, remedy=remedy)


def read_figures(token: Token) -> Decimal:
    """Return the figures of a number, an amount or a share: 1500.5 for `Rp1.500,50`, and 80 for `80%`."""
    figures = token.text.replace("Rp", "").removesuffix("%")
    return Decimal(figures.replace(".", "").replace(",", "."))


def spell_tokens(tokens: Iterable[Token]) -> str:
    """Return tokens as an author would write them."""
    text = " ".join(token.text for token in tokens)
    return text.replace("( ", "(").replace(" )", ")")
