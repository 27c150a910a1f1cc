"""Lets the transactions of one request share a SQLite connection, as each new one parses the whole schema.

No connection outlives its request, so the last one folds the WAL into the file, which is whole while nobody works.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from os import getpid
from pathlib import Path
from threading import Event, Lock, Thread, get_ident
from typing import Any, Final

from sqlalchemy import URL, Connection, Engine

from pbj_rules.store import locks

__all__ = ["connect", "find_held", "hold", "keep_alive", "share_connections"]


class _Idle:
    """The connections that no transaction uses now, by file. A request moves between threads."""

    def __init__(self) -> None:
        self._lock = Lock()
        self._connections: dict[object, Connection] | None = {}
        self._engine: Engine | None = None

    def accepts(self, engine: Engine) -> bool:
        """Only the first store is shared: a later one may be a backup that must be closed before it is moved."""
        self._engine = self._engine or engine
        return engine is self._engine

    def take(self, key: object) -> Connection | None:
        with self._lock:
            return self._connections.pop(key, None) if self._connections else None

    def put(self, key: object, connection: Connection) -> None:
        with self._lock:
            if self._connections is None or self._connections.setdefault(key, connection) is not connection:
                connection.close()

    def close(self) -> None:
        with self._lock:
            connections, self._connections = self._connections or {}, None
        for connection in connections.values():
            connection.close()


_IDLE: Final[ContextVar[_Idle | None]] = ContextVar("idle_connections", default=None)
_HELD: Final[ContextVar[tuple[dict[object, Connection], ...]]] = ContextVar("held_connections", default=())


@contextmanager
def hold(connection: Connection) -> Iterator[Connection]:
    """Offer a connection to the reads that this thread starts within the block."""
    entry: dict[object, Connection] = {(connection.engine.url, getpid(), get_ident()): connection}
    _HELD.set((entry, *filter(None, _HELD.get())))
    try:
        yield connection
    finally:
        entry.clear()  # not `reset`: a web framework may leave the block in another context


def find_held(address: URL) -> Connection | None:
    """Return the connection of the innermost transaction that the caller has open on a store."""
    held = (entry.get((address, getpid(), get_ident())) for entry in _HELD.get())
    return next((one for one in held if one is not None and one.in_transaction()), None)


@contextmanager
def share_connections() -> Iterator[None]:
    """Reuse the connection to the store file until the block ends."""
    idle = _Idle()
    token = _IDLE.set(idle)
    try:
        yield
    finally:
        _IDLE.reset(token)
        idle.close()


@contextmanager
def connect(engine: Engine) -> Iterator[Connection]:
    """Yield a connection that nobody else is using, and roll back what it leaves uncommitted."""
    idle = _IDLE.get()
    if idle is None or not idle.accepts(engine) or (key := _identify_file(engine)) is None:
        with engine.connect() as connection:
            yield connection
        return
    connection = idle.take(key) or engine.connect()
    try:
        yield connection
        connection.rollback()
    except BaseException:
        connection.close()
        raise
    if not connection.closed:  # by `Numbering.keep`
        idle.put(key, connection)


@contextmanager
def keep_alive(connection: Connection) -> Iterator[None]:
    """Renew the lease of a PostgreSQL transaction while this process works on something else, such as rendering."""
    done = Event()
    arguments = connection.connection.driver_connection, done
    Thread(target=_renew_lease, args=arguments, name="pbj-sewa", daemon=True).start()
    try:
        yield
    finally:
        done.set()


def _renew_lease(driver: Any, done: Event) -> None:
    while not done.wait(locks.LEASE_SECONDS / 4):
        # Beneath the driver's `execute`, which would begin a transaction if this one has just ended.
        with suppress(Exception), driver.lock:
            if driver.info.transaction_status.name == "INTRANS":
                driver.pgconn.exec_(b"SELECT 1")


def _identify_file(engine: Engine) -> object:
    """Return a key that changes when the file is replaced or its permissions change; None without a file."""
    if engine.dialect.name != "sqlite" or not engine.url.database:
        return None
    try:
        found = Path(engine.url.database).stat()
    except OSError:  # opening it reports the cause
        return None
    return found.st_dev, found.st_ino, found.st_mode
