"""A template's `strftime`, with the same text on every system and in every locale: that of Linux in the C locale.

Python leaves it to the C library, and that of Windows refuses `%-d` and reads `%#d` and `%c` otherwise.
"""

from __future__ import annotations

import re
from calendar import timegm
from collections.abc import Callable
from datetime import date, datetime, time
from typing import Final

from pbj_rules.documents.templates.jinja.budget import require_size
from pbj_rules.values.provisional import mark_provisional

__all__ = ["ENGLISH_DAYS", "ENGLISH_MONTHS", "format_date"]

_WIDEST: Final = 999
_DIRECTIVE: Final = re.compile(r"%([-_0^#]*)([0-9]*)[EO]?(.?)", re.DOTALL)
ENGLISH_DAYS: Final = ("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday")
ENGLISH_MONTHS: Final = (
    "January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November",
    "December",
)  # fmt: skip
_SHORTHANDS: Final = {
    "c": "%a %b %e %T %Y", "D": "%m/%d/%y", "F": "%Y-%m-%d", "r": "%I:%M:%S %p", "R": "%H:%M", "T": "%H:%M:%S",
    "x": "%m/%d/%y", "X": "%H:%M:%S",
}  # fmt: skip
# Each with its usual number of digits.
_NUMBERS: Final[dict[str, tuple[int, Callable[[datetime], int]]]] = {
    "C": (2, lambda when: when.year // 100),
    "f": (6, lambda when: when.microsecond),
    "g": (2, lambda when: when.isocalendar().year % 100),
    "G": (1, lambda when: when.isocalendar().year),
    "j": (3, lambda when: when.timetuple().tm_yday),
    "m": (2, lambda when: when.month),
    "M": (2, lambda when: when.minute),
    "s": (1, lambda when: timegm(when.utctimetuple())),
    "S": (2, lambda when: when.second),
    "u": (1, datetime.isoweekday),
    "U": (2, lambda when: (when.timetuple().tm_yday + 6 - when.isoweekday() % 7) // 7),
    "V": (2, lambda when: when.isocalendar().week),
    "w": (1, lambda when: when.isoweekday() % 7),
    "W": (2, lambda when: (when.timetuple().tm_yday + 6 - when.weekday()) // 7),
    "y": (2, lambda when: when.year % 100),
    "Y": (1, lambda when: when.year),
    **dict.fromkeys("de", (2, lambda when: when.day)),
    **dict.fromkeys("Hk", (2, lambda when: when.hour)),
    **dict.fromkeys("Il", (2, lambda when: when.hour % 12 or 12)),
}
_TEXTS: Final[dict[str, Callable[[datetime], str]]] = {
    "a": lambda when: ENGLISH_DAYS[when.weekday()][:3],
    "A": lambda when: ENGLISH_DAYS[when.weekday()],
    "B": lambda when: ENGLISH_MONTHS[when.month - 1],
    "n": lambda _: "\n",
    "t": lambda _: "\t",
    "z": lambda when: when.strftime("%z"),  # Python itself writes this one
    "Z": lambda when: when.tzname() or "",
    "%": lambda _: "%",
    **dict.fromkeys("bh", lambda when: ENGLISH_MONTHS[when.month - 1][:3]),
    **dict.fromkeys("pP", lambda when: "AM" if when.hour < 12 else "PM"),
}


@mark_provisional
def format_date(day: date, format: str) -> str:  # noqa: A002  # a template may name it, as for `strftime`
    """Return ``day.strftime(format)``; an unknown directive stays as written. Raises LimitError for a huge width."""
    when = day if isinstance(day, datetime) else datetime.combine(day, time())
    return _DIRECTIVE.sub(lambda found: _expand(when, found), format)


def _expand(when: datetime, found: re.Match[str]) -> str:
    flags, width, letter = found[1], int(found[2] or 0), found[3]
    require_size(width, _WIDEST)
    padding = flags.replace("^", "").replace("#", "")[-1:]
    if letter in _NUMBERS:
        digits, read = _NUMBERS[letter]
        padding = padding or ("_" if letter in "ekls" else "0")
        text, width = str(read(when)), width if padding == "-" else max(width, digits)
    elif letter in _TEXTS:
        text = _TEXTS[letter](when)
    else:
        text = format_date(when, _SHORTHANDS[letter]) if letter in _SHORTHANDS else found[0]
    if letter == "P" or ("#" in flags and letter in ("p", "Z")):
        text = text.lower()
    elif "^" in flags or ("#" in flags and letter in ("a", "A", "b", "B", "h")):
        text = text.upper()
    return text.rjust(width, "0" if padding == "0" else " ")
