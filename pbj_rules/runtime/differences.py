"""How two things differ: name by name, what each has where the other has something else."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TypeVar

__all__ = ["differing"]

Name = TypeVar("Name")
Value = TypeVar("Value")


def differing(
    left: Mapping[Name, Value], right: Mapping[Name, Value]
) -> Iterator[tuple[Name, Value | None, Value | None]]:
    """The names under which the two have not the same, with both values; None where one has nothing.

    >>> list(differing({"status": "gagal", "sop": "x"}, {"status": "selesai", "sop": "x", "menunggu": "y"}))
    [('status', 'gagal', 'selesai'), ('menunggu', None, 'y')]
    """
    for name in {**left, **right}:
        one, other = left.get(name), right.get(name)
        if one != other:
            yield name, one, other
