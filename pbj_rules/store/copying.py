"""Copies every table of a store into an empty one, from SQLite or PostgreSQL to either, in bounded memory."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterable, Iterator, Sequence
from hashlib import sha256
from itertools import chain, count
from typing import Any, Final

from sqlalchemy import (
    JSON,
    Column,
    ColumnElement,
    Connection,
    LargeBinary,
    Table,
    Text,
    case,
    cast,
    func,
    insert,
    select,
    sql,
)
from sqlalchemy.exc import DBAPIError

from pbj_rules.errors import InputError
from pbj_rules.store.faults import saying
from pbj_rules.store.tables import LAYOUT, TABLES

__all__ = [
    "advance_sequence",
    "clear_tables",
    "copy_tables",
    "count_rows",
    "read_blob",
    "require_empty",
    "stream_blob",
    "sum_rows",
]

_BATCH: Final = 100  # rows; those that hold a file go one at a time
_PIECE: Final = 2**20  # bytes


def count_rows(connection: Connection) -> dict[str, int]:
    """Return the number of rows in each table."""
    return {table.name: connection.scalar(select(func.count()).select_from(table)) or 0 for table in _list_tables()}


def require_empty(target: Connection) -> None:
    """Raise InputError if a store holds anything."""
    if any(count_rows(target).values()):
        message, remedy = "simpanan tujuan sudah berisi", "pindahkan berkasnya, atau sebutkan database baru yang kosong"
        raise InputError.of(message, remedy=remedy, kode="simpanan-sudah-berisi")


def clear_tables(connection: Connection) -> None:
    for table in reversed(_list_tables()):
        connection.execute(table.delete())


def stream_blob(connection: Connection, column: Column[bytes], *row: ColumnElement[bool]) -> Iterator[bytes]:
    """Yield a large value in pieces; none without it. PostgreSQL's driver would hold a whole one five times over."""
    if connection.dialect.name == "postgresql":
        for start in count(1, _PIECE):
            piece = connection.scalar(select(func.substr(column, start, _PIECE)).where(*row))
            if piece is not None:
                yield piece
            if piece is None or len(piece) < _PIECE:
                return
    rowid = connection.scalar(select(sql.column("rowid")).select_from(column.table).where(column.is_not(None), *row))
    if rowid is not None:
        database: Any = connection.connection.driver_connection
        try:
            with database.blobopen(column.table.name, column.name, rowid, readonly=True) as blob:
                yield blob.read(_PIECE)
                yield from iter(lambda: blob.read(_PIECE), b"")
        except sqlite3.Error as error:
            raise DBAPIError(None, None, error) from error


def read_blob(connection: Connection, column: Column[bytes], *row: ColumnElement[bool]) -> bytes | None:
    """Return a large value, or None without it."""
    pieces = list(stream_blob(connection, column, *row))
    return b"".join(pieces) if pieces else None


def copy_tables(source: Connection, target: Connection) -> None:
    """Copy all rows and read them back. Raises InputError if they differ, or if the target holds anything."""
    require_empty(target)
    for table in _list_tables():
        if sum_rows(_copy_rows(table, source, target)) != sum_rows(chain.from_iterable(_read_batches(table, target))):
            message, remedy = f"salinan tabel `{table.name}` berbeda dari aslinya", "periksa tujuannya, lalu ulangi"
            raise InputError.of(message, remedy=remedy, kode="cadangan-rusak")
        if target.dialect.name == "postgresql":
            advance_sequence(table, target)


def sum_rows(rows: Iterable[Sequence[Any]]) -> str:
    """Return a checksum that ignores row order, since databases sort text differently. Backups store it.

    >>> sum_rows([(1, "é"), (None, b"x")])[:16]
    '160b0f7e01b86bda'
    """
    return f"{sum(map(_sum_row, rows)):x}"  # a loop would hold the last row while the next is read


def _sum_row(row: Sequence[Any]) -> int:
    cells = (sha256(cell if isinstance(cell, bytes) else ascii(cell).encode()).digest() for cell in row)
    return int.from_bytes(sha256(b"".join(cells)).digest())


def _list_tables() -> list[Table]:
    return [table for table in TABLES.sorted_tables if table is not LAYOUT]


def _read_batches(table: Table, connection: Connection) -> Iterator[Sequence[Sequence[Any]]]:
    """JSON is read as text: parsing it would turn SQL's NULL into JSON's."""
    columns: list[ColumnElement[Any]] = [
        cast(column, Text) if isinstance(column.type, JSON) else column for column in table.c
    ]
    blobs = {at: column for at, column in enumerate(table.c) if isinstance(column.type, LargeBinary)}
    for at, column in blobs.items():
        columns[at] = case((func.length(column) <= _PIECE, column))
    size = 1 if blobs else _BATCH
    query = select(*columns).order_by(*table.primary_key)  # a row may refer to an earlier one
    with saying(connection.engine.url), connection.execute(query, execution_options={"yield_per": size}) as rows:
        for batch in rows.partitions(size):
            if not blobs:
                yield batch
                continue
            row = list(batch[0])
            key = [column == value for column, value in zip(table.c, row, strict=True) if column.primary_key]
            for at, column in blobs.items():
                row[at] = read_blob(connection, column, *key) if row[at] is None else row[at]
            yield [row]
            row.clear()  # callers still refer to it while the next is read


def _copy_rows(table: Table, source: Connection, target: Connection) -> Iterator[Sequence[Any]]:
    columns = (sql.column(one.name, None if isinstance(one.type, JSON) else one.type) for one in table.c)
    statement = insert(sql.table(table.name, *columns))
    for batch in _read_batches(table, source):
        target.execute(statement, [dict(zip(table.c.keys(), row, strict=True)) for row in batch])
        yield from batch


def advance_sequence(table: Table, connection: Connection) -> None:
    """PostgreSQL continues from the last id that it gave, not from the highest in the table."""
    if (column := table.autoincrement_column) is not None:
        last = connection.scalar(select(func.max(column)))
        sequence = func.pg_get_serial_sequence(table.name, column.name)
        connection.execute(select(func.setval(sequence, last or 1, last is not None)))
