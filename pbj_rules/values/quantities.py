"""Quantities: texts such as `90 orang bulan` that are printed as written and computed with as numbers."""

from __future__ import annotations

import re
import unicodedata
from decimal import Decimal
from functools import lru_cache
from math import prod
from typing import Final, NamedTuple

from pbj_rules.values.arithmetic import use_own_arithmetic
from pbj_rules.values.convention import Convention, ParseError
from pbj_rules.values.number_words import is_fraction_word, is_number_word, parse_words
from pbj_rules.values.numbers import find_decimal_sign, format_number, is_ambiguous, parse_figures

__all__ = [
    "Factor", "counts_each", "describe_ambiguity", "find_figures", "list_factors", "normalize_quantity",
    "quantity_amount", "quantity_unit",
]  # fmt: skip

# Not the digit of `m3`; but a unit may follow without a space.
# An atomic group, because in Python before 3.11.5 a possessive `(…)*+` keeps part of a failed repetition.
_NUMBER: Final = (
    r"(?<![\w.,^])(?:[1-9][0-9]{0,2}(?:\s[0-9]{3})+(?![0-9])|[0-9]+)(?>(?:[.,][0-9]+)*)(?:[eE][-+][0-9]{1,2})?"
)
_MINUS: Final = r"[-\u2212][0-9]"
_DASH: Final = r"[-\u2212\u2013\u2014]\s*(?=[0-9])"
_TIMES: Final = r"(?<![^\W\d])[xX\u00d7*](?![^\W\d])"
_FACTOR: Final = re.compile(rf"(?P<figures>(?>{_NUMBER}))?(?: ?(?P<fraction>[¼½¾⅛⅜⅝⅞]))?(?P<rest>.*)")
_SPELT: Final = re.compile(r" ?\((?P<words>(?P<first>[a-z]+)(?: [a-z]+)*)\)", re.IGNORECASE)
# What touches the figures has no digit but a metre's power, and is no zero that was typed as a letter.
_UNIT_START: Final = re.compile(
    r"$| ?(?:[%°'\"\u2019\u201d\u2032\u2033]|[(/] ?[^\W\d_])| [^\W\d_]"
    r"|(?!o+\b)(?:[^\W\d_]+|[a-z]?m[1-3])(?!\w|[.,]\d)",
    re.IGNORECASE,
)
# After a word, a number is a size if its own unit touches it: `sak 50kg`.
_SIZE: Final = re.compile(rf"(?<=[a-zA-Z])\W+(?>{_NUMBER})[a-zA-Z][a-zA-Z0-9]*")
_EACH: Final = re.compile(r"^masing-masing ", re.IGNORECASE)  # it says what is counted, and leaves the number alone
_NARROW: Final = {code + 0xFEE0: code for code in range(ord("!"), ord("~") + 1)}  # NFKC would also undo `½` and `m²`
_NAME: Final = re.compile(r"[a-z][a-z0-9]*", re.IGNORECASE)  # `A4` too


class Factor(NamedTuple):
    """A number of a quantity, and its unit, which may be empty."""

    number: Decimal
    unit: str


def find_figures(text: str) -> list[str]:
    """Return the numbers in a text, as written."""
    return [" ".join(figures.lower().split()) for figures in re.findall(_NUMBER, text)]


def counts_each(text: str) -> bool:
    """Return whether a quantity is that of each of several things, whose sum it does not give."""
    return _EACH.match(text.strip()) is not None


@lru_cache(1024)
@use_own_arithmetic
def quantity_amount(text: str) -> Decimal | None:
    """Return the number of a quantity; None unless every character is a number's or a unit's.

    >>> [str(quantity_amount(text)) for text in ("1.250,5 m2", "2½m3", "12 orang x 10 bulan", "3 atau 4", "2 ribu")]
    ['1250.5', '2.5', '120', 'None', 'None']
    """
    factors = list_factors(text)
    return prod((factor.number for factor in factors), start=Decimal(1)) if factors else None


@lru_cache(1024)
@use_own_arithmetic
def list_factors(text: str) -> tuple[Factor, ...]:
    """Return the factors of a quantity such as `12 orang x 10 bulan`; none if it cannot be read whole."""
    visible = text if text.isascii() else "".join(sign for sign in text if unicodedata.category(sign) != "Cf")
    written = _EACH.sub("", " ".join(visible.translate(_NARROW).split()).removeprefix("'"))
    is_negative = re.match(_MINUS, written) is not None
    written = re.sub(rf"^(?:{_DASH}|\+)|(?<=[0-9])\.$", "", written)
    parts = re.split(_TIMES, written)
    if not all(re.search(r"\d", part) for part in parts):  # `5 orang x bulan` has one factor
        parts = [written]
    try:
        first, *others = (_parse_factor(part.strip()) for part in parts)
    except ParseError:
        return ()
    return (first._replace(number=-first.number) if is_negative else first, *others)


def _parse_factor(text: str) -> Factor:
    found = _FACTOR.fullmatch(text)
    if found is None or not (found["figures"] or found["fraction"]):
        raise ParseError
    number = parse_figures(found["figures"].lower(), ",") if found["figures"] else Decimal(0)
    if found["fraction"]:
        if number != int(number):
            raise ParseError
        number += Decimal(unicodedata.numeric(found["fraction"]))
    rest = found["rest"]
    if (spelt := _SPELT.match(rest)) and is_number_word(spelt["first"].lower()):
        if parse_words(spelt["words"].lower()) != number:
            raise ParseError
        rest = rest[spelt.end() :]
    if not _is_unit(rest):
        raise ParseError
    return Factor(number, rest.strip())


def _is_unit(text: str) -> bool:
    """Return whether what follows a number can be no part of it."""
    text = re.sub(r"(?<=[a-zA-Z])(?:\^(?=[23])|[²³])", "", text)  # the power of a metre
    if not _UNIT_START.match(text):
        return False
    words = re.findall(r"[^\W\d_]+", text.lower())
    if (words and is_number_word(words[0])) or any(map(is_fraction_word, words)):
        return False
    signs = _NAME.sub("", _SIZE.sub("", text))
    return not any(sign.isnumeric() or sign in "+=<>~±\ufffd" for sign in signs)


def describe_ambiguity(text: str) -> str:
    """Name both readings of a quantity that has two; empty for any other.

    A decimal column writes `40.000` for forty, and the dash of `- 3` may be a minus or a bullet.
    """
    figures = text.strip()
    dash = re.match(_DASH, figures)
    if dash and not re.match(_MINUS, figures):
        plain = figures[dash.end() :]
        readings = f"dibaca {plain}, tetapi mungkin maksudnya minus"
        return f"“{figures}” dapat berarti dua: {readings}; tulis `{plain}` atau `-{plain}`"
    # A decimal comma is how cases store fractions, but never as `,000`.
    if not is_ambiguous(figures) or not ("." in figures or figures.endswith(",000")):
        return ""
    whole, rest = figures[:-4], figures[-3:]
    thousands, fraction = whole + rest, f"{whole},{rest}".rstrip("0").rstrip(",")
    read, other = (thousands, fraction) if "." in figures else (fraction, thousands)
    return (
        f"“{figures}” dapat berarti dua: dibaca {read}, tetapi mungkin maksudnya {other}; "
        f"tulis `{read}` atau `{other}`, atau sertakan satuannya"
    )


def quantity_unit(text: str) -> str | None:
    """Return `m3` for `10 m3`; None where there is no unit, or more than one number."""
    factors = list_factors(text)
    return (factors[0].unit or None) if len(factors) == 1 else None


def normalize_quantity(text: str, convention: Convention) -> str:
    """Rewrite numbers with English separators, so that the text keeps its meaning outside its column."""

    def rewrite(found: re.Match[str]) -> str:
        figures = " ".join(found[0].lower().split())
        indonesian = convention.decimal == "," if is_ambiguous(figures) else find_decimal_sign(figures) != "."
        if indonesian:
            return found[0]
        return format_number(parse_figures(figures, convention.decimal, convention.conflict))

    return re.sub(_NUMBER, rewrite, text.translate(_NARROW))
