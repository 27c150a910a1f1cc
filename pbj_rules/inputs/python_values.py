"""Reads plain Python values into the tree of a file, within the same limits, with paths in place of lines."""

from __future__ import annotations

from collections import UserString
from collections.abc import Mapping, Sequence
from datetime import date, time
from decimal import Decimal
from enum import Enum
from typing import Any, Final

from attrs import evolve

from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.characters import UNPRINTABLE, one_line
from pbj_rules.inputs.database_rows import unwrap_rows
from pbj_rules.inputs.node_builder import Builder
from pbj_rules.inputs.nodes import (
    LONGEST_INTEGER,
    MAX_DEPTH,
    Node,
    WrittenNumber,
    format_path,
    too_deep,
    unprintable_text,
)

__all__ = ["node_from_python", "unwrap_nested_rows", "unwrap_value"]

_PLAIN: Final = frozenset({str, int, bool, dict, list, tuple, date, type(None), WrittenNumber})
# By name, so that no framework is imported: Django's and Babel's lazy texts, and a primary key.
_TEXT_CLASSES: Final = frozenset({"Promise", "LazyString", "LazyProxy", "UUID"})
# Whether a class is a Mapping takes long to find out, so what most values are comes first.
_SCALARS: Final = (int, float, Decimal, date, type(None), bytes, bytearray, memoryview)
_MAPPINGS: Final = (dict, Mapping)
_SEQUENCES: Final = (list, tuple, Sequence)
_LARGEST_INTEGER: Final = 10**LONGEST_INTEGER


def node_from_python(value: Any) -> Node:
    """The tree of Python values (mappings, sequences, scalars, and the rows of a database), without lines."""
    reader = _Reader(None)
    return reader.finish(lambda: reader.place(reader.read(value)))


def unwrap_value(value: Any) -> Any:
    """Return the plain value that an enum, a lazy text, or a value of numpy or pandas stands for."""
    if isinstance(value, Enum):
        return unwrap_value(value.value)
    if isinstance(value, str):
        return str.__str__(value)  # the text itself, whatever its class prints
    kind = type(value)
    if kind.__module__ == "numpy" and hasattr(value, "dtype"):
        if value.ndim:
            return list(value)
        if value.dtype.kind == "M":  # `item` would give nanoseconds
            return None if value != value else str(value)
        if value.dtype.kind == "f":  # through its shortest text, since a float32 is noisy as a float
            return unwrap_value(float(str(value)))
        return value if value.dtype.kind == "m" else value.item()
    if isinstance(value, Decimal):
        return None if value.is_nan() else value
    if isinstance(value, float | date):
        return None if value != value else value  # NaN and NaT
    if kind.__name__ == "NAType":
        return None
    is_text = isinstance(value, UserString) or any(one.__name__ in _TEXT_CLASSES for one in kind.__mro__)
    return str.__str__(str(value)) if is_text else value


def unwrap_nested_rows(value: Any) -> Any:
    """Do `unwrap_rows` at every depth, for a caller that edits the value or reads it twice. Raises InputError."""
    return _unwrap_nested(value, {}, MAX_DEPTH)


def _unwrap_nested(value: Any, seen: dict[int, tuple[Any, Any]], depth: int) -> Any:
    """``seen``: each collection by its id, with what it became. A plain one that holds no rows stays itself."""
    if id(value) in seen:
        return seen[id(value)][1]
    plain = value if type(value) in _PLAIN else unwrap_rows(unwrap_value(value))
    if depth == 0 or not isinstance(plain, Mapping | list | tuple):
        return value
    if isinstance(plain, Mapping) and not isinstance(plain, dict):
        plain = dict(plain)
    seen[id(value)] = value, plain  # it may hold itself
    parts = list(plain.values() if isinstance(plain, dict) else plain)
    unwrapped = [_unwrap_nested(part, seen, depth - 1) for part in parts]
    if any(new is not old for new, old in zip(unwrapped, parts, strict=True)):
        plain = dict(zip(plain, unwrapped, strict=True)) if isinstance(plain, dict) else unwrapped
        seen[id(value)] = value, plain
    return plain


class _Reader(Builder):
    """``keys``: those that lead to the value that is read now, an item's number among them; None before the first."""

    def __init__(self, name: str | None) -> None:
        super().__init__(name)
        self.keys: list[str | int | None] = []

    def read(self, value: Any) -> Node:
        if type(value) not in _PLAIN:
            value = self._unwrap(value)
        if isinstance(value, str):
            if not value.isprintable():
                self._check(value)
            return Node(value)
        if not isinstance(value, _SCALARS):
            if isinstance(value, _MAPPINGS):
                return Node(self._mapping(value))
            if isinstance(value, _SEQUENCES):
                return Node(self._sequence(value))
        return Node(self._scalar(value))

    def path(self, key: str | None = None) -> str:
        return format_path((*self.keys, key))

    def _unwrap(self, value: Any) -> Any:
        value = unwrap_value(value)
        if isinstance(value, _SCALARS):
            return value
        try:
            return unwrap_rows(value)
        except InputError as error:
            raise InputError(evolve(problem, path=self.path()) for problem in error.problems) from None

    def _mapping(self, mapping: Mapping[Any, Any]) -> dict[str, Node]:
        self._enter(2 * len(mapping))
        nodes = {}
        for given, item in mapping.items():
            key = given if type(given) is str else unwrap_value(given)
            if isinstance(key, str):
                self.keys[-1] = key
                if not key.isprintable():
                    self._check(key, is_key=True)
                nodes[key] = self.read(item)
            else:
                self.keys[-1] = None
                message = f"kunci harus teks, bukan `{type(key).__name__}`"
                self.add(Problem(message, path=self.path(), remedy="tulis kunci sebagai teks", kode="kunci-bukan-teks"))
        self.keys.pop()
        return nodes

    def _sequence(self, sequence: Sequence[Any]) -> list[Node]:
        self._enter(len(sequence))
        nodes = []
        for number, item in enumerate(sequence, 1):
            self.keys[-1] = number
            nodes.append(self.read(item))
        self.keys.pop()
        return nodes

    def _enter(self, size: int) -> None:
        """Begins a collection of so many nodes."""
        self.keys.append(None)
        if len(self.keys) > MAX_DEPTH:
            raise too_deep(self.name, None)
        self.count(size, None)

    def _check(self, text: str, *, is_key: bool = False) -> None:
        """Notes a text that no paper can print."""
        if UNPRINTABLE.search(text):
            self.add(unprintable_text(text, self.name, None, self.path(), is_key=is_key))

    def _scalar(self, value: Any) -> Any:
        if value is None or isinstance(value, (bool, float, Decimal)):
            return value
        if isinstance(value, int):
            return int(value) if abs(value) < _LARGEST_INTEGER else float("inf")
        if isinstance(value, date):
            return value.isoformat()
        if isinstance(value, time):
            return f"{value:%H.%M}" if value.utcoffset() is None else f"T{value.isoformat()}"
        message = f"nilai berjenis `{one_line(type(value).__name__)}` tidak dipakai di sini"
        self.add(
            Problem(
                message,
                path=self.path(),
                expected="teks, bilangan, true/false, tanggal, daftar atau isian berkunci",
                kode="jenis-tidak-dipakai",
            )
        )
        return None
