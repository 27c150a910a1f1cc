"""PostgreSQL's advisory locks, which let writers of different packages run at once.

A writer holds either the whole office, or a share of it and the locks of what it changes. All last until the commit.
They are taken in the order of `Lock`. On SQLite, and for a writer that holds the
whole office, the functions here lock nothing.

`Store.writing()` locks the whole office: for imports, settings, accounts, rule changes, series, migrations and
restores. `Store.writing(ids)` and `Store.numbering(names)` take a share of it, then these, each kind sorted by key:

- PACKAGE, for every change and list refresh: its revisions, papers, list row and idempotency keys.
- SNAPSHOT, for the first package under new rules: one copy of each rule file.
- NAME, for creating, renaming and issuing by name: unique case names.
- PLAN_LINE, for issuing, storing or reopening a purchase on it: what remains of its budget.
- WAITING, for an issue that has several cases or found a series taken. An issue cannot know its series beforehand,
  so `run_issue` first tries without waiting, and otherwise rolls back and runs again under this lock.
- UNITS, shared by issues and rounds: the unit that a name's numbers belong to.
- SERIES: running and printed numbers without gaps or repeats.
- INVOICE, taken like a series: of two who pay one invoice, the second sees the first.
- PRINTED, for at most half a second: the warning that another series prints the same number.
- The commit lock, for events or deferred writes: event positions, the list's totals, the supplier word index.

Write a row that packages share with `defer`, or one slow save blocks the others. A writer that waits for the whole
office holds up all later writers, so frequent acts such as logging in use ``writing(())``. Writers use READ COMMITTED
whatever the database's default, and a thread renews their lease. Reads and backups use a snapshot and take no lock,
but writers wait while `Store.inspecting` reads an older store in a migration that it rolls back. The health check
takes a writer's locks, so it notices when nobody can save.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress
from enum import IntEnum, auto
from time import sleep
from typing import Final, TypeVar
from zlib import crc32

from attrs import Factory, define
from sqlalchemy import Connection

__all__ = [
    "LEASE_SECONDS",
    "MOST_NAMES",
    "Lock",
    "defer",
    "is_shared",
    "limit_wait",
    "lock",
    "lock_briefly",
    "lock_commit",
    "lock_office",
    "lock_unshared",
    "run_issue",
    "try_lock",
]

_T = TypeVar("_T")
_OFFICE: Final = 0x70626A72  # "pbjr"; earlier releases take it too
_COMMIT: Final = 0x70626A65  # "pbje"
# The server ends a transaction that is silent for this long, and with it the locks of a frozen process.
LEASE_SECONDS: Final = 40
# The server has a few thousand locks, and each printed number takes one. A larger batch locks the whole office.
MOST_NAMES: Final = 50
_SHARE: Final = "share"
_POLLS: Final = 25
_POLL_SECONDS: Final = 0.02


class Lock(IntEnum):
    """What a lock guards, with its key in brackets."""

    PACKAGE = 0x70620001  # (id)
    SNAPSHOT = auto()  # storing new rules
    NAME = auto()  # (case name)
    WAITING = auto()  # the right to wait for a series while holding another
    UNITS = auto()  # shared by those who write numbers; exclusive for adding or regrouping units
    SERIES = auto()  # (unit and kind of paper), and (form of the numbers) for those that share a counter
    PRINTED = auto()  # (printed number)
    SHARED = auto()  # (table) one of the tables in `shared`
    TASK = auto()  # (name) work that only one process may do, under no other lock
    PLAN_LINE = auto()  # (id) taken between NAME and WAITING; listed last, as running servers share the numbers
    INVOICE = auto()  # (a mark of it)


class _ContendedError(BaseException):
    """Not an Exception, which rendering would report as a fault of the paper."""


@define
class _Share:
    """The state of a transaction that shares the office. A pooled connection outlives it."""

    transaction: object
    waits: bool = True
    deferred: dict[object, Callable[[], object]] = Factory(dict)


def lock_office(connection: Connection, timeout: float, packages: Iterable[int] | None = None) -> None:
    """Begin a transaction that holds these packages, or with None the whole office."""
    calls = [f"pg_advisory_xact_lock{'' if packages is None else '_shared'}({_OFFICE})"]
    calls += (f"pg_advisory_xact_lock({Lock.PACKAGE:d}, {key})" for key in _sort_keys(packages or ()))
    limits = f"{limit_wait(timeout)}; SELECT {_set_lease()}"
    connection.exec_driver_sql("; SELECT ".join((limits, *calls)))
    connection.info[_SHARE] = None if packages is None else _Share(connection.get_transaction())


def is_shared(connection: Connection) -> bool:
    """Return whether other writers may be at work."""
    return _find_share(connection) is not None


def lock(connection: Connection, kind: Lock, keys: Iterable[int | str] = (0,), *, shared: bool = False) -> None:
    """Wait for locks of one kind. Read what they guard afterwards."""
    if share := _find_share(connection):
        for key in _sort_keys(keys):
            call = f"advisory_xact_lock{'_shared' if shared else ''}({kind:d}, {key})"
            if share.waits:
                connection.exec_driver_sql(f"SELECT pg_{call}")
            elif not connection.exec_driver_sql(f"SELECT pg_try_{call}").scalar():
                raise _ContendedError


def lock_unshared(connection: Connection, kind: Lock, key: str) -> None:
    """Wait for a lock in a transaction on PostgreSQL that holds nothing of the office."""
    connection.exec_driver_sql(f"SELECT pg_advisory_xact_lock({kind:d}, {_sort_keys([key])[0]}), {_set_lease()}")


def try_lock(connection: Connection, kind: Lock, key: str) -> bool:
    """Take a lock if it is free, in any transaction on PostgreSQL."""
    query = f"SELECT pg_try_advisory_xact_lock({kind:d}, {_sort_keys([key])[0]}), {_set_lease()}"
    return bool(connection.exec_driver_sql(query).scalar())


def lock_briefly(connection: Connection, kind: Lock, key: str) -> None:
    """Wait half a second for a lock that only a warning depends on, then go on without it."""
    for _ in range(_POLLS if is_shared(connection) else 0):
        if try_lock(connection, kind, key):
            return
        sleep(_POLL_SECONDS)


def run_issue(connection: Connection, issue: Callable[[], _T]) -> _T:
    """Run work that meets its series in no fixed order, as a paper also notes the typed numbers that it cites.

    It first runs without waiting. If a series is taken, a rollback frees those that it has, and it runs again as
    the only writer that may wait. So no two wait for each other.
    """
    if share := _find_share(connection):
        share.waits = False
        try:
            with suppress(_ContendedError), connection.begin_nested():
                return issue()
        finally:
            share.waits = True
        lock(connection, Lock.WAITING)
    return issue()


def defer(connection: Connection, key: object, write: Callable[[], object]) -> None:
    """Write rows that packages share: at once if alone, else just before the commit and once for each ``key``.

    A savepoint's rollback does not cancel it.
    """
    if share := _find_share(connection):
        share.deferred.setdefault(key, write)
    else:
        write()


def lock_commit(connection: Connection, *, has_events: bool) -> None:
    """Take the last lock, if anything needs it, and run the deferred writes."""
    share = _find_share(connection)
    writes = list(share.deferred.values()) if share else []
    if connection.dialect.name == "postgresql" and (has_events or writes):
        connection.exec_driver_sql(f"SELECT pg_advisory_xact_lock({_COMMIT})")
    for write in writes:
        write()
    connection.info.pop(_SHARE, None)


def limit_wait(timeout: float) -> str:
    """Return the statement that limits every wait for a lock, until the transaction ends."""
    return f"SET LOCAL lock_timeout = {max(int(timeout * 1000), 1)}"  # 0 would wait for ever


def _set_lease() -> str:
    return f"set_config('idle_in_transaction_session_timeout', '{int(LEASE_SECONDS * 1000)}', true)"


def _find_share(connection: Connection) -> _Share | None:
    share: _Share | None = connection.info.get(_SHARE)
    return share if share and share.transaction is connection.get_transaction() else None


def _sort_keys(keys: Iterable[int | str]) -> list[int]:
    """Keys have 31 bits. Two that collide only wait for each other."""
    return sorted({(crc32(ascii(key).encode()) if isinstance(key, str) else key) % 2**31 for key in keys})
