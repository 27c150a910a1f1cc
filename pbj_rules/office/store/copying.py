"""Copies every table of a store into an empty one, from SQLite or PostgreSQL to either, in bounded memory."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from hashlib import sha256
from itertools import chain
from typing import Any, Final

from sqlalchemy import JSON, Connection, LargeBinary, Table, Text, cast, func, insert, select, sql

from pbj_rules.errors import InputError
from pbj_rules.office.store.faults import saying
from pbj_rules.office.store.tables import LAYOUT, TABLES
from pbj_rules.runtime.deprecation import forward_old_names

__all__ = ["advance_sequence", "copy_tables", "count_rows", "sum_rows"]
__getattr__ = forward_old_names(__name__)

_BATCH: Final = 100  # rows; those that hold a file go one at a time


def count_rows(connection: Connection) -> dict[str, int]:
    """Return the number of rows in each table."""
    return {table.name: connection.scalar(select(func.count()).select_from(table)) or 0 for table in _list_tables()}


def copy_tables(source: Connection, target: Connection) -> None:
    """Copy all rows and read them back. Raises InputError if they differ, or if the target holds anything."""
    if any(count_rows(target).values()):
        message, remedy = "simpanan tujuan sudah berisi", "pindahkan dulu, atau sebutkan yang kosong"
        raise InputError.of(message, remedy=remedy, kode="simpanan-sudah-berisi")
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
    total = 0
    for row in rows:
        cells = (sha256(cell if isinstance(cell, bytes) else ascii(cell).encode()).digest() for cell in row)
        total += int.from_bytes(sha256(b"".join(cells)).digest())
    return f"{total:x}"


def _list_tables() -> list[Table]:
    return [table for table in TABLES.sorted_tables if table is not LAYOUT]


def _read_batches(table: Table, connection: Connection) -> Iterator[Sequence[Sequence[Any]]]:
    """JSON is read as text: parsing it would turn SQL's NULL into JSON's."""
    columns = [cast(column, Text) if isinstance(column.type, JSON) else column for column in table.c]
    size = 1 if any(isinstance(column.type, LargeBinary) for column in table.c) else _BATCH
    query = select(*columns).order_by(*table.primary_key)  # a row may refer to an earlier one
    with saying(connection.engine.url), connection.execute(query, execution_options={"yield_per": size}) as rows:
        yield from rows.partitions(size)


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
