"""A host's values in a letter, read as those of a case are. Each stands in for its original, and keeps its methods."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, MappingView
from contextlib import contextmanager
from contextvars import ContextVar
from decimal import Decimal
from enum import Enum
from math import isfinite
from types import GeneratorType
from typing import Any, Final

from pbj_rules.documents.fields.blanks import ABSENT, Missing
from pbj_rules.inputs.python_values import unwrap_value

__all__ = ["AbsentValue", "read_members", "read_once", "read_value", "restore_value"]

_COLLECTIONS: Final = (list, tuple, set, frozenset, deque)
# What each collection was read as, by its identity. The original is kept, so that no other gets that identity, and
# its length, because a function of the host may add to it.
_READ: Final[ContextVar[dict[int, tuple[Any, int, Any]] | None]] = ContextVar("read", default=None)


class _StandIn:
    """A plain value that stands for one of the host's."""

    _original: Any

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):  # Jinja asks for `__html__`, and must not get the original's
            raise AttributeError(name)
        return getattr(self._original, name)


class _Whole(_StandIn, int):
    pass


class _Fraction(_StandIn, Decimal):
    def __repr__(self) -> str:
        return str(self)  # a printed list shows its members so


class _Text(_StandIn, str):
    __slots__ = ()


class AbsentValue(_StandIn, Missing):
    """An empty cell of a data frame: a blank that, like NaN, equals nothing."""

    __slots__ = ()

    def __eq__(self, other: object) -> bool:
        return False

    def __ne__(self, other: object) -> bool:
        return True

    __hash__ = str.__hash__


@contextmanager
def read_once() -> Iterator[None]:
    """Within this block each collection is read once, so that a loop need not copy it, and an addition stays."""
    token = _READ.set({}) if _READ.get() is None else None
    try:
        yield
    finally:
        if token is not None:
            _READ.reset(token)


def read_value(value: Any) -> Any:
    """Return a value as a letter computes with it. What needs no reading is returned itself."""
    if value is None or isinstance(value, _StandIn) or type(value) in (str, int, bool):
        return value
    known = _READ.get()
    if known is None or not isinstance(value, (*_COLLECTIONS, dict)):
        return _convert(value, read_value, _read_scalar)
    _, length, read = known.get(id(value), (None, None, None))
    if read is not value and length != len(value):
        read = _convert(value, read_value, _read_scalar)
        known[id(value)] = value, len(value), read
        known[id(read)] = read, len(read), read
    return read


def read_members(value: Any) -> Any:
    """Return the members of any other iterable, such as a column of a data frame, as a list of read values."""
    is_other = isinstance(value, Iterable) and not isinstance(value, (*_COLLECTIONS, str, Mapping))
    return [read_value(member) for member in value] if is_other else value


def restore_value(value: Any) -> Any:
    """Undo `read_value` for a function of the host, which may mix the value with others of its own."""
    if isinstance(value, _StandIn):
        return value._original
    return _convert(value, restore_value, lambda plain: plain)


def _read_scalar(original: Any) -> Any:
    if isinstance(original, str) and not isinstance(original, Enum):  # it may be markup, or a blank
        return original
    plain = unwrap_value(original)
    stand_in: _StandIn
    if plain is None:
        stand_in = AbsentValue(ABSENT)
    elif isinstance(plain, float) and isfinite(plain):
        # A column with a gap holds its whole numbers as floats. NumPy's floats have another `repr`.
        written = Decimal(float.__repr__(plain))
        stand_in = _Whole(written) if plain.is_integer() else _Fraction(written)
    elif plain is original or isinstance(plain, bool):
        return plain
    elif isinstance(plain, int):
        stand_in = _Whole(plain)
    elif isinstance(plain, str):
        stand_in = _Text(plain)
    else:  # also an array, which keeps its own arithmetic
        return original
    stand_in._original = original
    return stand_in


def _convert(value: Any, convert: Callable[[Any], Any], convert_scalar: Callable[[Any], Any]) -> Any:
    """The values of a mapping and the attributes of an object are converted when a template reads them."""
    if isinstance(value, GeneratorType | map | zip):
        return (convert(member) for member in value)
    if isinstance(value, dict):
        keys = [convert(key) for key in value]
        is_same = all(key is original for key, original in zip(keys, value, strict=True))
        return value if is_same else dict(zip(keys, value.values(), strict=True))
    if not isinstance(value, (*_COLLECTIONS, MappingView)):
        return convert_scalar(value)
    originals = list(value)  # type: ignore[arg-type]  # every view is iterable
    members = [convert(member) for member in originals]
    if all(member is original for member, original in zip(members, originals, strict=True)):
        return value
    if hasattr(value, "_make"):  # a named tuple
        return value._make(members)
    return type(value)(members) if type(value) in _COLLECTIONS else members
