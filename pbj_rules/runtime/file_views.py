"""Reads that repeat: while a view is open, each file and each folder listing stays as it was first read."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from pathlib import Path
from typing import Any, TypeVar

from pbj_rules.runtime.open_files import open_to_read

__all__ = ["View", "get_views", "open_views", "read_bytes", "recall"]

T = TypeVar("T")
View = dict[tuple[str, str], Any]  # by the kind of read and the absolute path

_views: ContextVar[tuple[View, ...]] = ContextVar("views", default=())
get_views = _views.get


@contextmanager
def open_views(*views: View) -> Iterator[None]:
    """Read through these views alone: the first that has an answer gives it, and all of them record it."""
    token = _views.set(views)
    try:
        yield
    finally:
        _views.reset(token)


def recall(kind: str, path: Path, read: Callable[[], T]) -> T:
    """Return what the open views hold for a path, else what ``read`` finds now."""
    if not (views := get_views()):
        return read()
    name = kind, os.path.abspath(path)
    known = [view[name] for view in views if name in view]
    found: T = known[0] if known else read()
    for view in views:
        view.setdefault(name, found)
    return found


def read_bytes(path: Path, limit: int = -1) -> bytes:
    """Return a file's content; from the disk, at most ``limit`` bytes. Raises OSError."""

    def read() -> bytes:
        with open_to_read(path, 0 if limit < 0 else -1) as file:  # a buffer doubles the cost of a small file
            return file.read(limit)

    return recall("content", path, read)
