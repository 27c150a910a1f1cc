"""The filters and tests of the papers' templates, which leave a missing value as its blank."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from jinja2 import Undefined

from pbj_rules.documents.fields.blanks import ABSENT, Blank, Missing, PartlyBlank, RespelledBlank, Withheld
from pbj_rules.documents.templates.jinja.printing import told
from pbj_rules.values.formatting import FILTERS, pilih, ya_tidak
from pbj_rules.values.provisional import END, START, ProvisionalNumber

__all__ = ["IS_BLANK", "OF_OPTIONAL", "RESPELLING", "TESTS", "keep_blanks", "respell_blanks", "template_filters"]

IS_BLANK: Final = "kosong"
_NUMBER_SPELLINGS: Final = (FILTERS["angka"], FILTERS["terbilang"], FILTERS["jumlah_terbilang"])
RESPELLING: Final = ("capitalize", "lower", "trim", "upper")


def _is_divisible(value: Any, num: Any = 2) -> bool:
    """Jinja's own would apply `%` to a text, and so format it to any width."""
    if isinstance(value, str):
        raise TypeError("genap, ganjil, dan habis dibagi hanya untuk bilangan")
    return bool(value) if isinstance(value, Blank) else bool(value % num == 0)


TESTS: Final[dict[str, Any]] = {
    "divisibleby": _is_divisible,
    "even": _is_divisible,
    "odd": lambda value: not _is_divisible(value),
    IS_BLANK: lambda value: isinstance(value, Blank),
}


def _default(value: Any, default_value: Any = "", boolean: bool = False) -> Any:
    """A field that was left out is None or a blank here, where docxtpl's users have an undefined name."""
    is_missing = value is None or isinstance(value, Undefined | Blank | Missing)
    return default_value if is_missing or (boolean and not value) else value


def _or_else(value: Any, other: Any) -> Any:
    """Unlike `default`, it leaves a required value on the list of what the paper lacks."""
    return value or other


def _introduce(value: Any, words: str = "", ending: str = "") -> str:
    """Return a value between its words, or nothing without it. A space comes first, unless punctuation does."""
    if not value:
        return ""
    before = "" if words.startswith((",", ";", ".", ":")) else " "
    between = "" if not words or words.endswith(("(", " ")) else " "
    return f"{before}{words}{between}{told(value)[0]}{ending}"


def _cite_number(number: Any) -> Any:
    """Return nothing for a number that the register has not given, so that a final paper need not wait for it."""
    pieces = number.pieces if isinstance(number, PartlyBlank) else ()
    is_ungiven = any(isinstance(piece, Blank) and piece.reason for piece in pieces)
    return "" if is_ungiven else PartlyBlank((" Nomor ", *pieces)) if pieces else f" Nomor {number}"


OF_OPTIONAL: Final[dict[str, Callable[..., Any]]] = {
    "atau": _or_else,
    "diawali": _introduce,
    "nomor_bila_terbit": _cite_number,
}


def template_filters() -> dict[str, Callable[..., Any]]:
    """Return the papers' Jinja filters by name. They leave a missing value as its blank."""
    formats = {name: keep_blanks(function) for name, function in FILTERS.items()}
    return formats | OF_OPTIONAL | {"d": _default, "default": _default}


def keep_blanks(function: Callable[..., Any]) -> Callable[..., Any]:
    """The filter that says so where its value is undefined, and leaves blanks alone."""

    def filtered(value: Any, *arguments: Any, **named: Any) -> Any:
        if isinstance(value, Undefined):
            str(value)  # StrictUndefined raises here, with the variable's name
        if value is None and function not in (pilih, ya_tidak):
            return ABSENT
        if type(value) is ProvisionalNumber and function in _NUMBER_SPELLINGS:
            return START + function(int(value), *arguments, **named) + END
        return value if isinstance(value, Blank | Withheld) else function(value, *arguments, **named)

    return filtered


def respell_blanks(function: Callable[..., Any]) -> Callable[..., Any]:
    """Return a text filter after which a blank is still a blank, so that forms go on asking for it."""

    def filtered(value: Any, *arguments: Any, **named: Any) -> Any:
        pieces = value.pieces if isinstance(value, PartlyBlank) else (value,)
        blank = next((piece for piece in pieces if isinstance(piece, Blank)), None)
        if blank is None:
            return function(value, *arguments, **named)
        return RespelledBlank(blank, function(str(value), *arguments, **named))

    return filtered
