"""Quantities: texts such as `90 orang bulan` that are printed as written and computed with as numbers."""

from __future__ import annotations

import re
from decimal import Decimal
from functools import lru_cache
from math import prod
from typing import Final

from pbj_rules.values.arithmetic import use_own_arithmetic
from pbj_rules.values.convention import Convention, ParseError
from pbj_rules.values.numbers import find_decimal_sign, format_number, is_ambiguous, parse_figures

__all__ = ["describe_ambiguity", "find_figures", "normalize_quantity", "quantity_amount", "quantity_unit"]

# Not the digit of `m3`; but a unit may follow without a space.
# An atomic group, because in Python before 3.11.5 a possessive `(…)*+` keeps part of a failed repetition.
_NUMBER: Final = (
    r"(?<![\w.,^])(?:[1-9][0-9]{0,2}(?:\s[0-9]{3})+(?![0-9])|[0-9]+)(?>(?:[.,][0-9]+)*)(?:[eE][-+][0-9]{1,2})?"
)
_MINUS: Final = r"[-\u2212][0-9]"
_DASH: Final = r"[-\u2212\u2013\u2014]\s*(?=[0-9])"
_TIMES: Final = r"(?<![^\W\d])[xX\u00d7*](?![^\W\d])"


def find_figures(text: str) -> list[str]:
    """Return the numbers in a text, as written."""
    return [" ".join(figures.lower().split()) for figures in re.findall(_NUMBER, text)]


@lru_cache(1024)
@use_own_arithmetic
def quantity_amount(text: str) -> Decimal | None:
    """Return the number of a quantity; None where it has none, or several that are no product.

    >>> [str(quantity_amount(text)) for text in ("1.250,5 m2", "2.5m3", "12 orang x 10 bulan", "3 atau 4")]
    ['1250.5', '2.5', '120', 'None']
    """
    parts = re.split(_TIMES, text)
    factors = [_find_factor(part) for part in (parts if all(map(find_figures, parts)) else [text])]
    if any(len(found) != 1 for found in factors):
        return None
    try:
        return prod(
            (parse_figures(found[0], ",") for found in factors), start=Decimal(-1 if re.match(_MINUS, text) else 1)
        )
    except ParseError:
        return None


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


def _find_factor(text: str) -> list[str]:
    """In `5 sak 50kg` the number that stands alone counts."""
    return find_figures(re.sub(rf"(?>{_NUMBER})\w+", "", text)) or find_figures(text)


@lru_cache(1024)
def quantity_unit(text: str) -> str | None:
    """Return `m3` for `10 m3`; None where there is no unit, or more than one number."""
    found = re.fullmatch(rf"(?>{_NUMBER})\s*+(.+)", text)
    return found[1] if found and not find_figures(re.sub(_TIMES, " ", found[1])) else None


def normalize_quantity(text: str, convention: Convention) -> str:
    """Rewrite numbers with English separators, so that the text keeps its meaning outside its column."""

    def rewrite(found: re.Match[str]) -> str:
        figures = " ".join(found[0].lower().split())
        indonesian = convention.decimal == "," if is_ambiguous(figures) else find_decimal_sign(figures) != "."
        if indonesian:
            return found[0]
        return format_number(parse_figures(figures, convention.decimal, convention.conflict))

    return re.sub(_NUMBER, rewrite, text)
