"""Reads plain Python values into the tree of a file, within the same limits, with paths in place of lines."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any, Final

from pbj_rules.errors import Problem
from pbj_rules.inputs.characters import UNPRINTABLE, one_line
from pbj_rules.inputs.node_builder import Builder
from pbj_rules.inputs.nodes import LONGEST_INTEGER, MAX_DEPTH, Node, format_path, too_deep, unprintable_text

__all__ = ["node_from_python"]

# Whether a class is a Mapping takes long to find out, so what most values are comes first.
_SCALARS: Final = (int, float, Decimal, date, type(None), bytes, bytearray, memoryview)
_MAPPINGS: Final = (dict, Mapping)
_SEQUENCES: Final = (list, tuple, Sequence)
_LARGEST_INTEGER: Final = 10**LONGEST_INTEGER


def node_from_python(value: Any) -> Node:
    """The tree of plain Python values (mappings, sequences, scalars), without lines."""
    reader = _Reader(None)
    return reader.finish(lambda: reader.place(reader.read(value)))


class _Reader(Builder):
    """``keys``: those that lead to the value that is read now, an item's number among them; None before the first."""

    def __init__(self, name: str | None) -> None:
        super().__init__(name)
        self.keys: list[str | int | None] = []

    def read(self, value: Any) -> Node:
        if isinstance(value, str):
            if not value.isprintable():
                self._check(value)
            return Node(str(value))
        if not isinstance(value, _SCALARS):
            if isinstance(value, _MAPPINGS):
                return Node(self._mapping(value))
            if isinstance(value, _SEQUENCES):
                return Node(self._sequence(value))
        return Node(self._scalar(value))

    def path(self, key: str | None = None) -> str:
        return format_path((*self.keys, key))

    def _mapping(self, mapping: Mapping[Any, Any]) -> dict[str, Node]:
        self._enter(2 * len(mapping))
        nodes = {}
        for key, item in mapping.items():
            if isinstance(key, str):
                self.keys[-1] = key
                if not key.isprintable():
                    self._check(key, is_key=True)
                nodes[str(key)] = self.read(item)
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
