"""The grammar of numbers, with Indonesian or English separators."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Mapping
from decimal import Decimal
from typing import TYPE_CHECKING, Final

from pbj_rules.values.convention import FILE, FORM, Convention, ParseError
from pbj_rules.values.number_words import parse_words, split_words
from pbj_rules.values.text import MAX_LENGTH, normalize_text

if TYPE_CHECKING:
    from fractions import Fraction

__all__ = [
    "MAX_PLACES", "OTHER_SIGN", "ROUNDINGS", "drop_unit", "find_decimal_sign", "format_number", "is_ambiguous",
    "parse_count", "parse_decimal", "parse_figures", "parse_number", "round_decimal", "to_decimal", "write_decimal",
]  # fmt: skip

OTHER_SIGN: Final = {".": ",", ",": "."}
MAX_PLACES: Final = 10  # of a `bilangan` or `persen` in rules
_MAX_DIGITS: Final = 40
_AMBIGUOUS: Final = r"[-+]?[1-9][0-9]{0,2}[.,][0-9]{3}"
_FIGURES: Final = (
    r"(?P<sign>[-+]?)(?P<whole>[0-9]*|[1-9][0-9]{0,2}(?P<group>[., _'])[0-9]{3}(?:(?P=group)[0-9]{3})*)"
    r"(?:(?!(?P=group))(?P<point>[.,])(?P<fraction>[0-9]+))?(?<=[0-9])(?:e(?P<power>[-+]?[0-9]{1,2}))?"
)


def is_ambiguous(figures: str) -> bool:
    """Whether the only separator may be a decimal sign or a thousands sign, as in `1.250`."""
    return re.fullmatch(_AMBIGUOUS, figures) is not None


def find_decimal_sign(figures: str) -> str:
    """Return the decimal sign that a number proves its writer to use, or an empty string."""
    found = None if is_ambiguous(figures) else re.fullmatch(_FIGURES, figures)
    return (found["point"] or OTHER_SIGN.get(found["group"], "")) if found else ""


def parse_figures(figures: str, decimal: str, conflict: str = "") -> Decimal:
    """Read bare figures. ``decimal`` is used only where they have two meanings."""
    if is_ambiguous(figures):
        whole, sign, rest = figures[:-4], figures[-4], figures[-3:]
        if not decimal:
            fraction = f"{whole},{rest}".rstrip("0").rstrip(",") if rest.endswith("0") else f"{whole},{rest}0"
            cause = conflict or f"{'titik' if sign == '.' else 'koma'}nya pemisah ribuan atau tanda desimal"
            raise ParseError(f"dapat berarti dua: {cause}", f"tulis `{whole}{rest}` atau `{fraction}`")
        return Decimal(f"{whole}.{rest}" if sign == decimal else whole + rest)
    found = re.fullmatch(_FIGURES, figures) if len(figures) <= _MAX_DIGITS else None
    if found is None:
        raise ParseError
    whole = found["whole"].replace(found["group"], "") if found["group"] else found["whole"]
    return to_decimal(Decimal(f"{found['sign']}{whole or 0}.{found['fraction'] or ''}e{found['power'] or 0}"))


def to_decimal(raw: object) -> Decimal:
    """Convert a typed number. A float loses the noise of binary arithmetic, as it does on a spreadsheet's screen."""
    if isinstance(raw, bool) or not isinstance(raw, int | float | Decimal):
        raise ParseError
    if isinstance(raw, float):
        shortest = repr(float(raw)).removesuffix(".0")
        number = Decimal(shortest if len(shortest.partition(".")[2]) <= 2 else f"{raw:.15g}")
    else:
        number = Decimal(raw)
    if not number.is_finite() or abs(number.adjusted()) > _MAX_DIGITS:
        raise ParseError
    return number


def parse_number(raw: object, convention: Convention) -> Decimal:
    """Read a number that may have a fraction; `62,5 %` is 62.5."""
    if not isinstance(raw, str):
        return to_decimal(raw)
    figures = re.sub(r" ?(?:%|persen)$", "", normalize_text(raw))
    return parse_figures(figures, convention.decimal, convention.conflict)


def parse_decimal(raw: object, convention: Convention) -> int | Decimal:
    """Read a signed number with at most `MAX_PLACES` places. Its comma is decimal, unless a table says otherwise."""
    if isinstance(raw, str):
        raw = re.sub(r"^\s*[\u2212\u2013]", "-", raw)  # the minus signs of word processors
    if isinstance(raw, str) and not convention.table:
        convention = FORM if "," in raw else FILE
    exact = parse_number(raw, convention)
    number = round_decimal(exact)
    if number != exact:
        raise ParseError(f"memuat lebih dari {MAX_PLACES} angka di belakang koma", "bulatkan dahulu")
    return number


def drop_unit(raw: object, unit: str) -> object:
    """Return a typed number without its own unit, as in `12,5 liter`. Raises ParseError for a percentage of it."""
    if not isinstance(raw, str) or unit in ("", "%", "persen"):
        return raw
    if raw.strip().endswith("%"):
        raise ParseError(f"adalah persentase, padahal yang diminta {unit}", "tulis bilangannya saja")
    return raw.strip().casefold().removesuffix(unit.casefold())


def round_decimal(number: int | Decimal | Fraction, places: int = MAX_PLACES) -> int | Decimal:
    """Round a half away from zero. The result is an int where it is whole, and else has no trailing zero."""
    numerator, denominator = number.as_integer_ratio()
    steps = (2 * abs(numerator) * 10**places + denominator) // (2 * denominator)
    whole, rest = divmod(steps, 10**places)
    sign = "-" if numerator < 0 else ""
    if rest == 0:
        return int(f"{sign}{whole}")
    return Decimal(f"{sign}{whole}.{rest:0{places}}".rstrip("0"))


ROUNDINGS: Final[Mapping[str, Callable[[Fraction], int | Decimal]]] = {
    "ke-atas": math.ceil,
    "ke-bawah": math.floor,
    "terdekat": lambda number: round_decimal(number, places=0),
}


def write_decimal(number: Decimal) -> str:
    """Write a number as JSON holds it. 1.125 becomes `1.1250`, which nobody reads as a thousand and more."""
    text = f"{number:f}"
    return f"{text}0" if is_ambiguous(text) else text


def parse_count(raw: object, convention: Convention, unit: str = "") -> int:
    """Read a whole number: `3`, `3.0`, `tiga`, `3 (tiga)`, and `3 hari` where ``unit`` is `hari`."""
    number = _parse_count_text(raw, convention, unit) if isinstance(raw, str) else to_decimal(raw)
    if number != int(number):
        raise ParseError("bukan bilangan bulat")
    return int(number)


def _parse_count_text(raw: str, convention: Convention, unit: str) -> Decimal:
    if len(raw) > MAX_LENGTH:
        raise ParseError
    text, words = split_words(normalize_text(raw).removesuffix(unit.lower()).strip())
    if text[:1].isalpha() and convention != FILE:  # in a file, a word for a count is a wrong type
        number = Decimal(parse_words(text))
    elif convention.decimal and not convention.table and is_ambiguous(text):
        number = parse_figures(text, OTHER_SIGN[text[-4]])  # nobody types a count with three decimals
    else:
        number = parse_figures(text, convention.decimal, convention.conflict)
    if words and parse_words(words) != number:
        raise ParseError("berbeda antara angka dan terbilangnya")
    return number


def format_number(number: Decimal) -> str:
    """Write a number as a case stores it: a decimal comma and no thousands sign."""
    return f"{number:f}".replace(".", ",")
