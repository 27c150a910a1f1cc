"""Tells whether a store can save, without leaving anything."""

from __future__ import annotations

import os
from contextlib import suppress
from errno import EACCES
from pathlib import Path
from tempfile import TemporaryFile
from time import monotonic
from typing import Final

from sqlalchemy import false, update

from pbj_rules.errors import reason_of
from pbj_rules.store import Store
from pbj_rules.store.faults import LAST_WRITABLE, refused
from pbj_rules.store.tables import LAYOUT

__all__ = ["require_writable"]

_ROOM: Final = 2**18  # bytes; about what one save writes
_TURN_SECONDS: Final = 4  # for each of two locks, within the health check's own limit
_SECONDS: Final = 10  # between real writes to a healthy server, however often a stranger asks


def require_writable(store: Store) -> None:
    """Raise StoreUnavailableError if the store is unreachable, read-only, out of room or locked for long."""
    exists = store.exists()
    if not store.is_file:
        _probe_server(store, exists=exists)
    elif store.address.database:
        try:
            _probe_file(Path(store.name).resolve())
        except OSError as error:
            message, remedy = f"simpanan tidak dapat ditulis: {reason_of(error)}", "perbaiki izin atau ruang disknya"
            raise refused(store.address, message, remedy=remedy) from error
    if exists:
        store.require_turn(_TURN_SECONDS)


def _probe_file(file: Path) -> None:
    log = Path(f"{file}-wal")
    # Not by opening them: closing a handle would release this process's locks.
    for one in (file, log, Path(f"{file}-shm")):
        if not os.access(one, os.W_OK):
            with suppress(FileNotFoundError):
                before = one.stat()
                if not os.access(one, os.W_OK) and os.path.samestat(before, one.stat()):  # a log comes and goes
                    raise PermissionError(EACCES, "")
    with TemporaryFile(prefix=".", dir=file.parent) as probe:
        with suppress(FileNotFoundError):
            probe.seek(log.stat().st_size)  # where the next save writes, in case the size of files is limited
        probe.write(os.urandom(_ROOM))  # zeros would take no room on a disk that compresses


def _probe_server(store: Store, *, exists: bool) -> None:
    with store.connect_bare() as connection:  # rolled back
        if exists:  # changes no row, but needs the right to
            connection.execute(update(LAYOUT).where(false()).values(versi=LAYOUT.c.versi))
        if LAST_WRITABLE.get(store.address, -_SECONDS) + _SECONDS <= monotonic():
            if connection.exec_driver_sql("SELECT has_database_privilege(current_database(), 'TEMP')").scalar():
                connection.exec_driver_sql(f"CREATE TEMP TABLE uji AS SELECT generate_series(1, {_ROOM // 32})")
            LAST_WRITABLE[store.address] = monotonic()
