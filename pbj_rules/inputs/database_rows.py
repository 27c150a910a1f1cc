"""Turns a database's rows into mappings, and its cursors and queries into lists. No driver is imported."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from contextlib import suppress
from inspect import GEN_CREATED, getgeneratorstate
from io import IOBase
from itertools import islice
from types import GeneratorType
from typing import Any, Final
from weakref import WeakKeyDictionary

from pbj_rules.errors import InputError
from pbj_rules.inputs.characters import one_line
from pbj_rules.inputs.nodes import MAX_NODES, too_many
from pbj_rules.runtime.host_warnings import warn_host

__all__ = ["read_rows", "unwrap_rows"]

_COMMON: Final = frozenset({str, int, bool, float, dict, list, tuple, type(None)})
# A sequence is a list already. A set has no order, and the lines of a file are no values of a case.
_LEFT_ALONE: Final = (Sequence, Set, IOBase)
# The cursors that gave rows, each with the description of its columns. Another query gives it a new description.
_READ_CURSORS: Final[WeakKeyDictionary[Any, Any]] = WeakKeyDictionary()


def unwrap_rows(value: Any) -> Any:
    """Return a row as a mapping, a cursor, query or generator as a list, and any other value as it is.

    Raises:
        InputError: There are more rows than a case may hold, or as in `read_rows`.
    """
    if type(value) in _COMMON or isinstance(value, Mapping | type):
        return value
    if callable(getattr(value, "keys", None)) and hasattr(value, "__getitem__"):  # such as `sqlite3.Row`
        columns = list(value.keys())
        return _name_cells(columns, [value[column] for column in columns])
    if isinstance(value, Sequence) and hasattr(value, "_fields"):  # a named tuple, or a row of SQLAlchemy
        return _name_cells(value._fields, value)
    if isinstance(value, _LEFT_ALONE) or not isinstance(value, Iterable):
        return value
    rows = list(islice(read_rows(value), MAX_NODES + 1))
    if len(rows) > MAX_NODES:
        raise too_many(None, None)
    return rows


def read_rows(rows: Iterable[Any]) -> Iterator[Any]:
    """Yield the rows of a cursor, query or generator. A cursor's plain tuples get the names of its columns.

    It warns where no row comes, and that may be because the rows were read before.

    Raises:
        InputError: A row names a column twice, or a generator or cursor was used up.
    """
    if _is_used_up(rows):  # else it would say that there are no rows
        remedy = "buat yang baru, atau simpan isinya dahulu dengan `list(…)`"
        raise InputError.of("generator atau kursor ini sudah habis dibaca", remedy=remedy, kode="jenis-tidak-dipakai")
    may_be_used_up = _may_be_used_up(rows)
    description = None
    for row in rows:
        may_be_used_up = False
        description = getattr(rows, "description", None)  # a server's cursor has it only after its first row
        if type(row) is tuple and isinstance(description, Sequence):
            yield _name_cells([column[0] for column in description], row)
        else:
            yield row
    if may_be_used_up:
        warn_host(
            f"`{type(rows).__name__}` ini dibaca sebagai daftar kosong, padahal mungkin isinya sudah habis dibaca; "
            "simpan isinya dengan `list(…)` begitu ia dibuat, lalu berikan daftar itu"
        )
    if description is not None:
        with suppress(TypeError):  # it cannot be remembered
            _READ_CURSORS[rows] = description


def _is_used_up(rows: Iterable[Any]) -> bool:
    """Return whether a generator or cursor is known to have given its last row."""
    if isinstance(rows, GeneratorType):
        return rows.gi_frame is None
    position = getattr(rows, "rownumber", None)
    if position:
        return bool(position == getattr(rows, "rowcount", None))
    # A cursor of SQLite does not tell its position, so it is known only if this module read it.
    description = getattr(rows, "description", None)
    if description is None:
        return False
    with suppress(TypeError):
        return _READ_CURSORS.get(rows) is description
    return False


def _may_be_used_up(rows: Iterable[Any]) -> bool:
    """Return whether something gives its rows only once, and does not show that it is still unread."""
    if isinstance(rows, GeneratorType):
        return getgeneratorstate(rows) != GEN_CREATED
    if getattr(rows, "rownumber", None) == 0:
        return False
    is_cursor = hasattr(rows, "fetchone")
    return is_cursor or isinstance(rows, Iterator)


def _name_cells(columns: Sequence[Any], cells: Iterable[Any]) -> dict[Any, Any]:
    row = dict(zip(columns, cells, strict=False))
    if len(row) < len(columns):  # as after a join of two tables
        ((column, _),) = Counter(columns).most_common(1)
        message = f"kolom `{one_line(str(column))}` ada dua kali dalam satu baris"
        raise InputError.of(message, remedy="hapus salah satunya dari kueri, atau beri nama lain", kode="kolom-ganda")
    return row
