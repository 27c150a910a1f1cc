"""Jinja's operators, filters and methods as papers need them: exact, bounded, and blank where an operand is."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Iterable, Iterator, MappingView
from datetime import date, timedelta
from decimal import ROUND_CEILING, ROUND_FLOOR, ROUND_HALF_UP, Decimal
from html import unescape
from itertools import islice
from typing import Any, Final

from jinja2.filters import FILTERS as JINJA_FILTERS

from pbj_rules.documents.fields.blanks import ABSENT, Blank, MissingList, PartlyBlank, Withheld
from pbj_rules.documents.templates.jinja.budget import MAX_DIGITS, MAX_ITEMS, check_format, check_growth, require_size
from pbj_rules.documents.templates.jinja.filters import RESPELLING, keep_blanks, respell_blanks, template_filters

__all__ = [
    "ATTRIBUTES", "FILTERS", "OPERATORS", "TAKE_BLANKS", "calculate", "check_filter", "find_unknown", "normalize",
    "read_captured",
]  # fmt: skip

OPERATORS: Final[dict[str, Callable[[Any, Any], Any]]] = {
    "+": operator.add, "-": operator.sub, "*": operator.mul, "/": operator.truediv, "//": operator.floordiv,
    "%": operator.mod, "**": operator.pow,
}  # fmt: skip
# All that a template may read or call on a plain value.
ATTRIBUTES: Final[dict[type, tuple[str, ...]]] = {
    str: (
        "capitalize", "casefold", "center", "count", "endswith", "find", "format", "index", "isalnum", "isalpha",
        "isdecimal", "isdigit", "islower", "isnumeric", "isspace", "istitle", "isupper", "join", "ljust", "lower",
        "lstrip", "partition", "removeprefix", "removesuffix", "replace", "rfind", "rjust", "rpartition", "rsplit",
        "rstrip", "split", "splitlines", "startswith", "strip", "swapcase", "title", "upper", "zfill",
    ),
    date: ("year", "month", "day", "isoformat", "isoweekday", "replace", "strftime", "weekday"),
    timedelta: ("days",),
    dict: ("get", "items", "keys", "values"),
    list: ("count", "index"),
    tuple: ("count", "index", "grouper", "list"),
}  # fmt: skip
# Any other filter gives back a blank that it is given.
TAKE_BLANKS: Final = frozenset({*RESPELLING, *template_filters()})
_ROUNDING: Final = {"common": ROUND_HALF_UP, "ceil": ROUND_CEILING, "floor": ROUND_FLOOR}
_LONGEST_REWRAPPED: Final = 20_000


def find_unknown(values: Iterable[Any]) -> Any:
    """Return the first value that is missing or withheld, else None."""
    for value in values:
        if isinstance(value, Blank | PartlyBlank | Withheld):
            return value
    return None


def normalize(value: Any) -> Any:
    """Return a result as a plain value: no float, no lazy sequence, no text that claims to be markup."""
    if isinstance(value, float):
        return Decimal(repr(value))
    if isinstance(value, Iterator | range | MappingView) and isinstance(value, Iterable):
        value = list(islice(value, MAX_ITEMS + 1))
        require_size(len(value), MAX_ITEMS)
    return str(value) if isinstance(value, str) and hasattr(value, "__html__") else value


def read_captured(xml: str) -> str:
    """Return the text of what a macro, or a `set` or `filter` block, has printed."""
    return unescape(re.sub("<[^<>]*>", "", xml.replace("<w:br/>", "\n")))


def calculate(sign: str, left: Any, right: Any) -> Any:
    """Apply an operator. Division is decimal, since amounts are."""
    if sign == "+" and all(isinstance(one, str | Blank | PartlyBlank) for one in (left, right)):
        return left + right if isinstance(left, Blank) or isinstance(right, Blank) else f"{left}{right}"
    if (unknown := find_unknown([left, *(right if isinstance(right, tuple) else [right])])) is not None:
        return unknown
    if (left is None or right is None) and not isinstance(left, str):  # an optional value that was left out
        return ABSENT
    if sign == "*":
        for items, times in ((left, right), (right, left)):
            if isinstance(items, str | list | tuple):
                check_growth(items, [times])
    elif sign == "%" and isinstance(left, str):
        check_format(left, right)
    elif sign == "**":
        require_size(abs(right), 4 * MAX_DIGITS)
    elif sign == "/" and isinstance(left, int):
        left = Decimal(left)
    return _simplify(normalize(OPERATORS[sign](left, right))) if sign not in "+-" else OPERATORS[sign](left, right)


def _simplify(number: Any) -> Any:
    if isinstance(number, Decimal) and number.adjusted() <= MAX_DIGITS and number == number.to_integral_value():
        return int(number)
    return number


def check_filter(name: str, value: Any, arguments: list[Any]) -> None:
    """Refuse a filter whose one call could exhaust time or memory."""
    if name in ("wordwrap", "striptags", "tojson"):  # quadratic at worst
        require_size(len(str(value)), _LONGEST_REWRAPPED)
    if name == "format":
        check_format(str(value), arguments)
    elif name in ("batch", "join", "slice"):
        check_growth(value, arguments)
    elif name in ("center", "indent", "replace", "trim", "wordwrap"):
        check_growth(str(value), arguments)
    elif name == "tojson" and arguments:
        raise TypeError("`tojson` tidak menerima argumen")
    elif name == "sum" and any(isinstance(one, list | tuple) for one in arguments):
        raise TypeError("`sum` hanya menjumlahkan bilangan")


def _round(value: Any, precision: int = 0, method: str = "common") -> Any:
    """Round half up, as derived values do; Python rounds half to even."""
    require_size(abs(precision), MAX_DIGITS)
    if method not in _ROUNDING or not isinstance(value, int | Decimal):
        raise TypeError(f"`round` membulatkan bilangan, dengan cara {', '.join(_ROUNDING)}")
    if isinstance(value, int) and precision >= 0:
        return value
    rounded = Decimal(value).quantize(Decimal(1).scaleb(-precision), _ROUNDING[method])
    return rounded if precision > 0 else int(rounded)


def _count(value: Any) -> Any:
    return value.blank if isinstance(value, MissingList) else len(value)


def _keep(value: Any) -> Any:
    return value


# Left out: what writes HTML, shows Python's objects, or differs between runs.
_OMITTED: Final = ("attr", "pprint", "random", "urlize", "xmlattr")
FILTERS: Final[dict[str, Callable[..., Any]]] = {
    **{name: function for name, function in JINJA_FILTERS.items() if name not in _OMITTED},
    **dict.fromkeys(("e", "escape", "forceescape", "safe"), _keep),  # every value is escaped once, when printed
    **{name: respell_blanks(JINJA_FILTERS[name]) for name in RESPELLING},
    **template_filters(),
    "round": keep_blanks(_round),
    **{name: keep_blanks(JINJA_FILTERS[name]) for name in ("abs", "float", "int")},
    **dict.fromkeys(("count", "length"), keep_blanks(_count)),
}
