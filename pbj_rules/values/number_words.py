"""Reads numbers that are written in Indonesian words."""

from __future__ import annotations

import re
from decimal import Decimal
from typing import Final

from pbj_rules.values.convention import ParseError
from pbj_rules.values.formatting import LARGEST, ONES, terbilang

__all__ = [
    "SCALES",
    "find_decimals",
    "find_numbers",
    "is_fraction_word",
    "is_number_word",
    "parse_words",
    "split_words",
]

SCALES: Final = {
    "ribu": 10**3, "rb": 10**3, "juta": 10**6, "jt": 10**6, "miliar": 10**9, "milyar": 10**9, "m": 10**9,
    "triliun": 10**12, "trilyun": 10**12,
}  # fmt: skip
_TIMES: Final = {"puluh": 10, "ratus": 100}
_NUMERAL: Final = re.compile(
    rf"(?:se)?(?:{'|'.join(scale for scale in SCALES if scale != 'm')}|puluh|belas|ratus)(?:an)?"
    rf"|{'|'.join(ONES)}|koma|k|hundred|thousand|million"
)
_FRACTION: Final = re.compile(rf"setengah|separuh|separo|half|(?:se)?per(?:{'|'.join(ONES)}|sepuluh)")


def is_number_word(word: str) -> bool:
    """Return whether a lower-case word can be part of a number. `m` is left to the metre."""
    return _NUMERAL.fullmatch(word) is not None or is_fraction_word(word)


def is_fraction_word(word: str) -> bool:
    """Return whether a lower-case word names a fraction, which may also follow the unit: `2 meter setengah`."""
    return _FRACTION.fullmatch(word) is not None


def split_words(text: str) -> tuple[str, str]:
    """Split `3 (tiga)` into its figures and its words; the words are empty where there are none."""
    found = re.fullmatch(r"(.+?) ?\(([a-z ]+)\)", text) if text.endswith(")") else None
    return (found[1], found[2].strip()) if found else (text, "")


def parse_words(text: str) -> int:
    """Read a lower-case text that is one whole number in words, and nothing else."""
    text = text.replace("milyar", "miliar").replace("trilyun", "triliun").replace("sejuta", "satu juta")
    for number in find_numbers(text):
        if number <= LARGEST and terbilang(number) == text:
            return number
    raise ParseError


def find_numbers(text: str) -> frozenset[int]:
    """The whole numbers that a text names, in figures or in words: `100 M`, `Rp1.000,00`, `dua belas`."""
    return frozenset(int(number) for number in find_decimals(text) if number == int(number))


def find_decimals(text: str) -> set[Decimal]:
    """Return all numbers that a text names, also those with a fraction such as `2,5`."""
    text = re.sub(r"\bse(puluh|belas|ratus|ribu|juta|miliar|milyar)\b", r"satu \1", text.casefold())
    found: set[Decimal] = set()
    total = group = last = Decimal(0)  # of millions and thousands; of the hundreds and tens before; the latest word
    reading = False
    for word in (*re.findall(r"\d+(?:\.\d{3})*(?:,\d+)?|[a-z]+|[,;:()]", text), ""):
        if reading and word in _TIMES:
            group, last = group + last * _TIMES[word], Decimal(0)
        elif reading and word == "belas":
            group, last = group + last + 10, Decimal(0)
        elif reading and word in SCALES:
            total = total + (group + last) * SCALES[word] if group + last else total * SCALES[word]
            group = last = Decimal(0)
        else:
            number = _number(word)
            if reading and (number is None or last or word[0].isdigit()):
                found.add(total + group + last)
                total = group = Decimal(0)
            reading, last = number is not None, number or Decimal(0)
    return found


def _number(word: str) -> Decimal | None:
    """What a word or a figure says by itself."""
    if word[:1].isdigit():
        return Decimal(word.replace(".", "").replace(",", "."))
    return Decimal(ONES.index(word)) if word in ONES else None
