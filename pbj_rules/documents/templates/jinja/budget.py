"""Bounds on the time and memory of one docxtpl rendering.

They need no signal, process or rlimit, so they hold in any thread and on Windows. Every operation checks the clock
and has its result measured. One that could multiply its input is estimated before it runs.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sized
from decimal import Decimal
from string import Formatter
from time import monotonic, thread_time
from typing import Any, Final

__all__ = ["MAX_DIGITS", "MAX_ITEMS", "Budget", "LimitError", "check_format", "check_growth", "require_size"]

MAX_SECONDS: Final = 5
MAX_ITEMS: Final = 100_000
MAX_DIGITS: Final = 100
MAX_CALL_DEPTH: Final = 30
# In characters; an item of a list counts as `_ITEM` more.
MAX_TEXT: Final = 200_000
MAX_VALUE: Final = 5_000_000
MAX_TOTAL: Final = 30_000_000
_ITEM: Final = 16
_LARGEST: Final = 10**MAX_DIGITS
_LONGEST_FORMAT: Final = 2_000
_WIDE_FIELD: Final = re.compile(r"[%)][-+ #.\d]*?(?:\*|\d{4})")


class LimitError(Exception):
    """A template exceeds a bound. Not a ValueError, which some of Jinja's filters swallow."""


class Budget:
    """What a rendering may still spend."""

    def __init__(self) -> None:
        self.depth = 0
        self._left = MAX_TOTAL
        self._earliest = monotonic() + MAX_SECONDS
        self._deadline = thread_time() + MAX_SECONDS

    def spend(self, size: int = 0) -> None:
        """Raise LimitError once time or memory is used up. Processor time decides, so a busy server fails no paper."""
        self._left -= size
        if self._left < 0:
            raise LimitError(f"templat mengolah lebih dari {MAX_TOTAL} huruf; kurangi perulangannya")
        if self.depth > MAX_CALL_DEPTH:
            raise LimitError(f"makro saling memanggil lebih dari {MAX_CALL_DEPTH} tingkat")
        if monotonic() > self._earliest and thread_time() > self._deadline:
            raise LimitError(f"templat berjalan lebih dari {MAX_SECONDS} detik; kurangi perulangannya")

    def charge(self, value: Any) -> Any:
        """Return a computed value after paying for it."""
        self.spend(_measure(value))
        return value


def require_size(size: int | Decimal, most: int = MAX_VALUE) -> None:
    """Raise LimitError if ``size`` is above ``most``."""
    if size > most:
        raise LimitError(f"rumus menghasilkan teks, daftar, atau bilangan yang terlalu besar (batasnya {most})")


def _measure(value: Any) -> int:
    """A shared item counts each time it occurs, as it would when printed or compared."""
    size, waiting = _ITEM, [value]
    while waiting:
        one = waiting.pop()
        if isinstance(one, str):
            require_size(len(one), MAX_TEXT)
            size += len(one)
        elif isinstance(one, list | tuple | dict):
            size += _ITEM * len(one)
            require_size(size)
            # Slicing does not note a missing list, as iterating would.
            waiting += [*one, *one.values()] if isinstance(one, dict) else one[:]
        elif isinstance(one, Decimal):
            require_size(abs(one.adjusted()) if one.is_finite() else _LARGEST, MAX_DIGITS)
        elif isinstance(one, int) and abs(one) > _LARGEST:
            require_size(_LARGEST, MAX_DIGITS)
    require_size(size)
    return size


def check_growth(subject: Any, arguments: Iterable[Any]) -> None:
    """Refuse an operation that is too large if it repeats its arguments for each item; a number counts as a width."""
    each = sum(abs(one) if isinstance(one, int) else _measure(one) - _ITEM for one in arguments)
    require_size(max(1, len(subject) if isinstance(subject, Sized) else MAX_DIGITS) * each)


def check_format(pattern: str, arguments: Any, *, braces: bool = False) -> None:
    """Refuse a format that pads or repeats its arguments without bound."""
    require_size(len(pattern), _LONGEST_FORMAT)
    require_size(pattern.count("{" if braces else "%") * _measure(arguments))
    if braces:
        is_wide = any(re.search(r"\{|\d{4}", spec or "") for _, _, spec, _ in Formatter().parse(pattern))
    else:
        is_wide = _WIDE_FIELD.search(pattern) is not None
    if is_wide:
        raise LimitError("lebar dalam format terlalu besar; tulis sebagai angka, paling besar 999")
