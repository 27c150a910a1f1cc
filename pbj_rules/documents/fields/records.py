"""Records whose values are computed when they are read."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping
from typing import Any

__all__ = ["Concluded", "LazyRecord", "widen_record"]


class LazyRecord(dict[str, Any]):
    """A read-only record that stores nothing, so that every read reaches ``read`` and can be tracked.

    It is a dict only because formulas and the template sandboxes know records by that type.
    """

    __slots__ = ("_names", "_read")

    def __init__(self, names: Collection[str], read: Callable[[str], Any]) -> None:
        self._names, self._read = names, read

    def __missing__(self, name: str) -> Any:
        return self._read(name)

    def __contains__(self, name: object) -> bool:
        return name in self._names

    def __iter__(self) -> Iterator[str]:
        return iter(self._names)

    def __len__(self) -> int:
        return len(self._names)

    def get(self, name: str, default: Any = None) -> Any:
        return self._read(name) if name in self._names else default

    def keys(self) -> Any:
        return dict.fromkeys(self._names).keys()

    def values(self) -> Any:
        return map(self._read, self._names)

    def items(self) -> Any:
        return zip(self._names, self.values(), strict=True)


def widen_record(record: dict[str, Any], values: dict[str, Any]) -> dict[str, Any]:
    """Return the record with more values. A lazy one stays unread, or its reader would depend on all of it."""
    if not isinstance(record, LazyRecord):
        return record | values
    names = dict.fromkeys((*record, *values))
    return LazyRecord(names, lambda name: values[name] if name in values else record[name])


class Concluded(dict[str, Any]):
    """The decisions or facts so far. ``read_open`` gives the blank of any other, or raises KeyError."""

    __slots__ = ("_read_open",)

    def __init__(self, known: Mapping[str, Any], read_open: Callable[[str], Any]) -> None:
        super().__init__(known)
        self._read_open = read_open

    def __missing__(self, name: str) -> Any:
        return self._read_open(name)
