"""A host's floats, read as the decimals that they are written as. A letter computes with no other fraction."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, MappingView
from decimal import Decimal
from math import isfinite
from types import GeneratorType
from typing import Any, Final

__all__ = ["read_floats", "restore_floats"]

_COLLECTIONS: Final = (list, tuple, set, frozenset, deque)


class _HostFloat(Decimal):
    """A decimal that came as a float, and goes back to the host's own code as one."""

    __slots__ = ()


def read_floats(value: Any) -> Any:
    """Return a value with a decimal for each float in it. What holds none is returned itself."""
    return _convert(value, float, _read_float)


def restore_floats(value: Any) -> Any:
    """Undo `read_floats` for a function of the host, which may mix the value with floats of its own."""
    return _convert(value, _HostFloat, float)


def _read_float(number: float) -> Decimal | float:
    # NumPy's floats have another `repr`. NaN stays, because a decimal one cannot be compared.
    return _HostFloat(float.__repr__(number)) if isfinite(number) else number


def _convert(value: Any, kind: type, convert: Callable[[Any], Any]) -> Any:
    """The values of a mapping and the attributes of an object are converted when a template reads them."""
    if isinstance(value, kind):
        return convert(value)
    if isinstance(value, GeneratorType | map | zip):
        return (_convert(member, kind, convert) for member in value)
    if isinstance(value, dict) and any(isinstance(key, kind) for key in value):
        return {_convert(key, kind, convert): member for key, member in value.items()}
    if not isinstance(value, (*_COLLECTIONS, MappingView)):
        return value
    originals = list(value)  # type: ignore[arg-type]  # every view is iterable
    members = [_convert(member, kind, convert) for member in originals]
    if all(member is original for member, original in zip(members, originals, strict=True)):
        return value
    if hasattr(value, "_make"):  # a named tuple
        return value._make(members)
    return type(value)(members) if type(value) in _COLLECTIONS else members
