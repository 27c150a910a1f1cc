"""Backup and restore: everything that a store keeps goes into an empty one, from a file or a server to either."""

from __future__ import annotations

import os
from pathlib import Path

from sqlalchemy import Connection, func, insert, select

from pbj_rules.errors import InputError
from pbj_rules.store.opening import Store
from pbj_rules.store.tables import LAYOUT, TABLES

__all__ = ["back_up", "restore"]

_ROWS = 100  # read and written at once: an issued paper is a row, too


def back_up(store: Store, file: Path) -> None:
    """Writes all of it into a new file, which is a store itself; a killed backup leaves none that looks like one."""
    if file.exists():
        raise InputError.of("berkas ini sudah ada", str(file), remedy="sebutkan berkas baru", kode="berkas-sudah-ada")
    unfinished = file.with_name(f"{file.name}.belum-selesai")
    unfinished.unlink(missing_ok=True)
    try:
        _copy(store, Store(unfinished))
        os.replace(unfinished, file)
    finally:
        unfinished.unlink(missing_ok=True)


def restore(file: Path, store: Store) -> None:
    """Takes in all of a backup. Raises InputError for a store that holds anything: nothing is ever overwritten."""
    if not file.is_file():
        raise InputError.of("salinan cadangan tidak ditemukan", str(file), kode="berkas-tidak-ditemukan")
    _copy(Store(file), store)


def _copy(source: Store, target: Store) -> None:
    with source.reading() as kept, target.writing() as made:
        tables = [table for table in TABLES.sorted_tables if table is not LAYOUT]
        if any(made.connection.execute(select(table).limit(1)).first() for table in tables):
            message, remedy = "simpanan tujuan sudah berisi", "pindahkan dulu, atau sebutkan yang kosong"
            raise InputError.of(message, remedy=remedy, kode="simpanan-sudah-berisi")
        for table in tables:
            rows = kept.connection.execute(select(table), execution_options={"yield_per": _ROWS})
            for some in rows.mappings().partitions():
                made.connection.execute(insert(table), [dict(row) for row in some])
        if not target.is_file:
            _count_on(made.connection)


def _count_on(connection: Connection) -> None:
    """PostgreSQL gives new rows the next number that it gave, not the next after those that are there."""
    for table in TABLES.sorted_tables:
        if (column := table.autoincrement_column) is not None:
            last = connection.scalar(select(func.max(column)))
            connection.execute(
                select(func.setval(func.pg_get_serial_sequence(table.name, column.name), last or 1, last is not None))
            )
