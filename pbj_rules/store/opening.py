"""Opens the store: creates it at the first write, migrates an earlier version, and begins its transactions."""

from __future__ import annotations

import logging
import sqlite3
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from functools import cache, partial
from operator import call
from os import getpid, lstat
from threading import RLock
from typing import Any, Final, Protocol
from weakref import WeakValueDictionary

from attrs import evolve, field, frozen
from sqlalchemy import URL, Connection, Engine, NullPool, create_engine, event, inspect
from sqlalchemy.exc import OperationalError

from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.errors import InputError, explain_missing_extra
from pbj_rules.runtime.files import HALF_WRITTEN
from pbj_rules.runtime.open_files import IN_USE
from pbj_rules.runtime.sqlite_files import build_uri, create_private, guard_file, is_on_network
from pbj_rules.store.access import AccessRecords
from pbj_rules.store.addresses import describe_address, parse_address
from pbj_rules.store.attachments import AttachmentRecords
from pbj_rules.store.cases import CaseFiles
from pbj_rules.store.connections import connect, find_held, hold, keep_alive
from pbj_rules.store.events import Event, EventLog, commit_events, notify, subscribe
from pbj_rules.store.faults import busy, missing_store, saying
from pbj_rules.store.locks import MOST_NAMES, Lock, limit_wait, lock, lock_commit, lock_office, lock_unshared, try_lock
from pbj_rules.store.numbers import GivenNumber, Numbering
from pbj_rules.store.package_list.listing import Listing
from pbj_rules.store.package_list.purchases import PurchaseBook
from pbj_rules.store.people import People
from pbj_rules.store.requests import Requests
from pbj_rules.store.rule_changes import RuleChangeRecords
from pbj_rules.store.signoffs import SignOffs
from pbj_rules.store.snapshots import Snapshots
from pbj_rules.store.upgrading import is_current, upgrade

__all__ = ["CHECKSUMS", "Kept", "Store"]

CHECKSUMS: Final = "cadangan_sidik"  # a table that only backups have
_ENGINES: Final[dict[object, Engine]] = {}
_QUEUES: Final[WeakValueDictionary[object, RLock]] = WeakValueDictionary()
# Connections of one process to a server: those that stay open, and those that may be added.
_READERS: Final = 6, 4
_WRITERS: Final = 4, 2

_MEMORY: Final = URL.create("sqlite")


@frozen
class Kept:
    """What is read together is of one moment; what is written together is kept together, or not at all."""

    connection: Connection
    # At most one. It is given the commit, and does the rest of the act around it.
    committers: list[Callable[[Callable[[], object]], object]] = field(factory=list, init=False, eq=False)

    @property
    def cases(self) -> CaseFiles:
        return CaseFiles(self.connection)

    @property
    def numbers(self) -> Numbering:
        return Numbering(self.connection)

    @property
    def listing(self) -> Listing:
        return Listing(self.connection)

    @property
    def purchases(self) -> PurchaseBook:
        return PurchaseBook(self.connection)

    @property
    def access(self) -> AccessRecords:
        return AccessRecords(self.connection)

    @property
    def attachments(self) -> AttachmentRecords:
        return AttachmentRecords(self.connection)

    @property
    def events(self) -> EventLog:
        return EventLog(self.connection)

    def requests(self, case: int, caller: str) -> Requests:
        return Requests(self.connection, case, caller)

    @property
    def people(self) -> People:
        return People(self.connection)

    @property
    def rule_changes(self) -> RuleChangeRecords:
        return RuleChangeRecords(self.connection)

    @property
    def signoffs(self) -> SignOffs:
        return SignOffs(self.connection)

    @property
    def snapshots(self) -> Snapshots:
        return Snapshots(self.connection)


class Witness(Protocol):
    """What knows, outside a store, that it was made."""

    def has_seen(self) -> bool:
        """Return whether the store existed once."""

    def record(self, store: Store, /) -> None:
        """Note that it exists, if that can be noted."""


@frozen
class Store:
    """A store, made at its first write: a file on a disk of this machine, or a PostgreSQL database by its address.

    ``timeout``: how many seconds to wait for another writer. ``must_exist``: if it is gone, fail instead of
    starting an empty one, which would give the same numbers again. So it does once its ``witness`` has seen it.
    """

    address: URL = field(converter=parse_address, repr=describe_address)
    timeout: float = 30.0
    must_exist: bool = field(default=False, kw_only=True)
    witness: Witness | None = field(default=None, kw_only=True, eq=False, repr=False)

    @classmethod
    def passing(cls) -> Store:
        """A store that forgets everything when a numbering ends."""
        return cls(_MEMORY)

    @property
    def is_file(self) -> bool:
        """Whether it is a file on this machine."""
        return self.address.drivername == "sqlite"

    @property
    def name(self) -> str:
        """Its path or address, without credentials."""
        return describe_address(self.address)

    def exists(self) -> bool:
        """Whether it was created; changes nothing. Raises StoreUnavailableError if it cannot be used."""
        with self._connect(migrate=False) as connection:
            return connection is not None

    def needs_migration(self) -> bool:
        """Whether an earlier version wrote it; changes nothing."""
        with self._connect(migrate=False) as connection:
            return connection is not None and not is_current(connection)

    def create(self) -> None:
        """Create or migrate it now instead of at the first write."""
        with self._opened(to_write=True):
            pass

    def on_event(self, callback: Callable[[Event], object]) -> Callable[[], None]:
        """Call ``callback`` with each event that this process commits here. Return the function that stops it.

        It runs in the thread of the act, after the commit. An exception is logged and does not fail the act.
        """
        return subscribe(self.address, callback)

    @contextmanager
    def numbering(self, cases: Collection[str] | None = None) -> Iterator[Numbering]:
        """Provide the numbers of final papers, in one transaction.

        Left normally, the numbers are given; left with an error, or killed, none was. So they are kept after all
        that may fail and before the first paper lies in its place: a process that is killed in between finds the
        same numbers for the same papers.

        ``cases``: the names of all cases that will be issued. PostgreSQL then locks only them and their series.
        """
        if cases is not None and len(cases) > MOST_NAMES:
            cases = None
        committed: list[Event] = []
        try:
            with self._opened(to_write=True) as connection:
                self._take_turn(connection, None if cases is None else ())
                CaseFiles(connection).lock_named(cases or ())
                if len(cases or ()) > 1:
                    PurchaseBook(connection).lock_lines(cases or ())
                    lock(connection, Lock.WAITING)
                numbers = Numbering(connection, committed=committed)
                try:
                    yield numbers
                except InputError as error:
                    if connection.closed and self.address != _MEMORY and error.problems[-1:]:
                        _raise_if_unwritten(error)
                    raise
                numbers.keep()
        finally:  # an error after `keep` takes nothing back
            notify(self.address, committed)

    @contextmanager
    def writing(self, packages: Collection[int] | None = None) -> Iterator[Kept]:
        """A transaction: left normally, what was changed is kept; with an error, nothing.

        ``packages``: the ids of all stored packages that it will change, possibly none. PostgreSQL then locks only
        those. By default, and on SQLite, every other writer waits.
        """
        committed: list[Event] = []
        with self._queue(packages), self._opened(to_write=True) as connection:
            self._take_turn(connection, packages)
            yield (kept := Kept(connection))
            (committer,) = kept.committers or [call]
            committer(lambda: committed.extend(commit_events(connection)))
        notify(self.address, committed)

    @contextmanager
    def connect_bare(self) -> Iterator[Connection]:
        """Yield a writer's connection to PostgreSQL that has taken no lock and created no table."""
        with saying(self.address), self._open_connection(to_write=True) as connection:
            yield connection

    @contextmanager
    def writing_aside(self, table: str) -> Iterator[Connection]:
        """A transaction on PostgreSQL for one table of `shared`, which waits for no writer of the office."""
        with self._opened(to_write=True) as connection:
            lock_unshared(connection, Lock.SHARED, table)
            yield connection
            connection.commit()

    @contextmanager
    def claim(self, task: str) -> Iterator[bool]:
        """Yield whether no other process is doing a task; then none starts it during the block. True for a file."""
        if self.is_file:
            yield True
            return
        with saying(self.address), self._open_connection(to_write=False) as connection, keep_alive(connection):
            yield try_lock(connection, Lock.TASK, task)

    @contextmanager
    def reading(self) -> Iterator[Kept]:
        """All of it at one moment, to read. Within another transaction it joins that one, and sees its changes."""
        with self._opened() as connection:
            if not connection.in_transaction():
                snapshot = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY"
                connection.exec_driver_sql("BEGIN" if connection.dialect.name == "sqlite" else snapshot)
            yield Kept(connection)

    @contextmanager
    def inspecting(self) -> Iterator[Kept]:
        """Like `reading`, but a store of an earlier version stays as it is: its migration is rolled back.

        Until then the writers of that version wait. Reads within the block join it.
        """
        if not self.needs_migration():
            with self.reading() as kept:
                yield kept
            return
        with self.connect_bare() as connection, hold(connection):
            self._take_turn(connection)
            upgrade(connection)
            yield Kept(connection)

    def require_turn(self, seconds: float) -> None:
        """Raise StoreUnavailableError unless a writer would get its locks within this time. Changes nothing."""
        with evolve(self, timeout=seconds)._queue(()), self.connect_bare() as connection:
            if self.is_file:
                connection.exec_driver_sql(f"PRAGMA busy_timeout = {int(seconds * 1000)}")
                try:
                    connection.exec_driver_sql("BEGIN IMMEDIATE")
                finally:  # the request may use the connection again
                    connection.exec_driver_sql(f"PRAGMA busy_timeout = {int(self.timeout * 1000)}")
            else:
                lock_office(connection, seconds, ())
                is_current(connection)  # waits for a lock on the tables
                lock_commit(connection, has_events=True)

    def numbers(self) -> tuple[GivenNumber, ...]:
        """Every number that was given, by office, paper, year and number."""
        with self._read() as kept:
            return kept.given() if kept else ()

    def issued(self) -> tuple[IssuedPaper, ...]:
        """Every final paper that left, in that order."""
        with self._read() as kept:
            return kept.issued() if kept else ()

    def contents(self, papers: Iterable[IssuedPaper]) -> tuple[bytes, ...]:
        """The files of papers that left, to the byte."""
        with self._read() as kept:
            return tuple(kept.content_of(paper) for paper in papers) if kept else ()

    @contextmanager
    def _read(self) -> Iterator[Numbering | None]:
        """What is kept; None where there is no store yet."""
        with self._connect() as connection:
            yield Numbering(connection) if connection else None

    @contextmanager
    def _connect(self, *, to_write: bool = False, migrate: bool = True) -> Iterator[Connection | None]:
        """Yield a connection, or None to a reader of a store that does not exist yet."""
        if not to_write and (held := find_held(self.address)):
            with saying(self.address), held.begin_nested():  # or a failed read would abort PostgreSQL's transaction
                yield held
            return
        creates = to_write and not self._is_required()
        if creates or not self._lacks_file():
            with saying(self.address), self._open_connection(to_write=to_write) as connection:
                # A file's connection lasts one request, whose readers ask once. A writer always asks.
                is_known = self.is_file and not to_write and connection.info.get("current")
                current = connection.info["current"] = is_known or is_current(connection)
                if current or creates or inspect(connection).get_table_names():
                    if migrate and not current:
                        self._take_turn(connection)
                        upgrade(connection)
                    # Not at once in a new store: a restore would need room for all of it twice.
                    elif to_write and self.is_file and not connection.info["immutable"]:
                        _set_journal(connection, self.name)
                    connection.commit()
                    if creates and self.witness is not None:
                        self.witness.record(self)
                    with hold(connection):
                        yield connection
                    return
        if self._is_required():
            raise missing_store(self.address, is_remembered=self.witness is not None)
        yield None

    def _is_required(self) -> bool:
        return self.must_exist or (self.witness is not None and self.witness.has_seen())

    @contextmanager
    def _opened(self, *, to_write: bool = False) -> Iterator[Connection]:
        """A connection to tables of this version: empty ones in memory, for a reader of a store not yet made."""
        with (
            self._connect(to_write=to_write) as own,
            nullcontext(own) if own else Store.passing()._opened(to_write=True) as connection,
        ):
            yield connection

    @contextmanager
    def _open_connection(self, *, to_write: bool) -> Iterator[Connection]:
        is_on_disk = self.is_file and self.address.database
        if is_on_disk and to_write and not self._is_required():
            create_private(self.name)
        with guard_file(self.name, to_write=to_write) if is_on_disk else nullcontext(False) as immutable:
            engine = _get_engine(self, to_write=to_write and not self.is_file, immutable=immutable)
            with engine.connect() if immutable else connect(engine) as connection:  # its cached pages would go stale
                connection.info["immutable"] = immutable
                with keep_alive(connection) if to_write and not self.is_file else nullcontext():
                    yield connection

    @contextmanager
    def _queue(self, packages: Collection[int] | None) -> Iterator[None]:
        """Wait for those of this process's writers that the database would make us wait for.

        SQLite would poll, and oversleep by up to 100 ms. On PostgreSQL, waiters would use up the connections.
        """
        queue, held = RLock(), None if self.is_file or packages is None else frozenset(packages)
        if self.address != _MEMORY and held != frozenset():
            queue = _QUEUES.setdefault((self.address, getpid(), held), queue)
        if not queue.acquire(timeout=self.timeout):
            raise busy(self.address)
        try:
            yield
        finally:
            queue.release()

    def _lacks_file(self) -> bool:
        try:
            if self.is_file:
                lstat(self.name)
        except OSError as error:  # any other trouble is an outage, which opening it reports
            return isinstance(error, FileNotFoundError)
        return False

    def _take_turn(self, connection: Connection, packages: Collection[int] | None = None) -> None:
        """Begin a transaction that holds these packages, or the whole store."""
        if self.is_file:
            connection.exec_driver_sql("PRAGMA synchronous = EXTRA")  # what is kept survives a power cut
            connection.exec_driver_sql("BEGIN IMMEDIATE")
            connection.exec_driver_sql(f"DROP TABLE IF EXISTS {CHECKSUMS}")  # a backup in use is a plain store
        else:
            lock_office(connection, self.timeout, packages)


def _raise_if_unwritten(error: InputError) -> None:
    """A paper can be opened in the moment between the check and the move. Then say that the numbers stay."""
    *others, last = error.problems
    if last.kode in (IN_USE, HALF_WRITTEN, "berkas-tidak-dapat-ditulis"):
        note = "Naskahnya sudah tercatat terbit; perintah yang sama menulisnya dengan nomor yang sama"
        raise InputError([*others, evolve(last, remedy=f"{last.remedy}. {note}")]) from error


def _set_journal(connection: Connection, file: str) -> None:
    """Use WAL, so that readers and the writer never wait for each other. The file remembers the mode."""
    wanted = _choose_journal(file)
    with suppress(OperationalError):  # busy: the write reports that, and the next one tries again
        if connection.exec_driver_sql(f"PRAGMA journal_mode = {wanted}").scalar() != wanted:
            _warn_without_wal(file, "ditolak SQLite")


@cache
def _choose_journal(file: str) -> str:
    if not is_on_network(file):
        return "wal"
    _warn_without_wal(file, "berkasnya di folder jaringan")
    return "delete"


@cache  # once in a process
def _warn_without_wal(file: str, reason: str) -> None:
    logging.getLogger("pbj_rules").warning(
        "Simpanan %s berjalan tanpa WAL (%s): membaca dan menyimpan saling menunggu, dan berkasnya dapat rusak bila "
        "dibuka dari dua komputer. Pindahkan ke disk komputer ini, atau pakai PostgreSQL.", file, reason
    )  # fmt: skip


def _get_engine(store: Store, *, to_write: bool, immutable: bool) -> Engine:
    """Return this process's engine, which caches compiled statements; forks make their own."""
    key = store, getpid(), to_write, immutable
    # Not `functools.cache`: threads that miss it together would each use their own pool, and leak its connections.
    return _ENGINES.get(key) or _ENGINES.setdefault(key, _create_engine(store, to_write=to_write, immutable=immutable))


def _create_engine(store: Store, *, to_write: bool, immutable: bool) -> Engine:
    """A file has no pool, so that one that was replaced is seen at once. On a server, threads wait for a connection."""
    if immutable:
        creator = partial(sqlite3.connect, build_uri(store.name, immutable=True), isolation_level=None, uri=True)
        return create_engine(store.address, poolclass=NullPool, creator=partial(creator, check_same_thread=False))
    if store.is_file:  # Python's module for SQLite is to begin no transactions of its own
        file = {"timeout": store.timeout, "isolation_level": None, "check_same_thread": False}
        return create_engine(store.address, poolclass=NullPool, connect_args=file)
    size, overflow = _WRITERS if to_write else _READERS
    most: dict[str, Any] = {"pool_size": size, "max_overflow": overflow, "pool_timeout": store.timeout}
    if to_write:  # a stricter default would take its snapshot before the lock
        most["isolation_level"] = "READ COMMITTED"
    server: dict[str, Any] = {"client_encoding": "utf8"}  # from SQL_ASCII, psycopg would return bytes
    if "connect_timeout" not in store.address.query:  # these arguments override the address
        server["connect_timeout"] = 10
    try:
        engine = create_engine(store.address, pool_pre_ping=True, connect_args=server, **most)
    except ModuleNotFoundError:
        raise explain_missing_extra("PostgreSQL", "psycopg", "postgresql") from None
    # For each transaction, since a pooler in between keeps no setting of a session.
    event.listen(engine, "begin", lambda connection: connection.exec_driver_sql(limit_wait(store.timeout)))
    return engine
