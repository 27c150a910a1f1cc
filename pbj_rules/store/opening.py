"""Opens the store: makes it at its first use, brings over that of an earlier version, and has one writer at a time."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from functools import cache
from os import PathLike, fspath, getpid
from os.path import abspath, exists
from typing import Any, Final

from attrs import field, frozen
from sqlalchemy import URL, Connection, Engine, NullPool, create_engine, make_url
from sqlalchemy.exc import ArgumentError

from pbj_rules.documents.letters import IssuedPaper
from pbj_rules.errors import InputError, explain_missing_extra
from pbj_rules.store.cases import CaseFiles
from pbj_rules.store.faults import saying
from pbj_rules.store.numbers import GivenNumber, Numbering
from pbj_rules.store.people import People
from pbj_rules.store.signoffs import SignOffs
from pbj_rules.store.upgrading import is_current, upgrade

__all__ = ["Kept", "Store"]

_TURN: Final = 0x70626A72  # "pbjr": the advisory lock that a writer holds in PostgreSQL


_MEMORY: Final = URL.create("sqlite")


def _address(given: str | PathLike[str] | URL) -> URL:
    """A file is named by its whole path: SQLite takes an empty name and `:memory:` for what it soon forgets."""
    if isinstance(given, URL):
        return given
    text = fspath(given)
    if "://" not in text:
        return URL.create("sqlite", database=abspath(text))
    try:
        url = make_url(text)
    except (ArgumentError, ValueError):  # the latter of a port that is none
        url = None
    if url is None or url.get_backend_name() not in ("postgresql", "postgres"):
        named = text.partition("://")[0] + "://…"  # there may be a password in the rest
        expected = "postgresql://PENGGUNA@HOST/DATABASE, atau nama berkas"
        raise InputError.of("alamat database ini tidak dikenal", named, expected=expected, kode="alamat-tidak-dikenal")
    return url.set(drivername="postgresql+psycopg")


@frozen
class Kept:
    """What is read together is of one moment; what is written together is kept together, or not at all."""

    connection: Connection

    @property
    def cases(self) -> CaseFiles:
        return CaseFiles(self.connection)

    @property
    def numbers(self) -> Numbering:
        return Numbering(self.connection)

    @property
    def people(self) -> People:
        return People(self.connection)

    @property
    def signoffs(self) -> SignOffs:
        return SignOffs(self.connection)


@frozen
class Store:
    """A store, made at its first use: a file on a disk of this machine, or a PostgreSQL database by its address.

    ``timeout``: how many seconds to wait for another writer.
    """

    address: URL = field(converter=_address)
    timeout: float = 30.0

    @classmethod
    def passing(cls) -> Store:
        """A store that forgets everything when a numbering ends."""
        return cls(_MEMORY)

    @property
    def is_file(self) -> bool:
        """Whether it is a file on this machine."""
        return self.address.drivername == "sqlite"

    @contextmanager
    def numbering(self) -> Iterator[Numbering]:
        """Gives numbers to papers, while others wait their turn::

            with store.numbering() as numbers:
                papers = office.render(case, final=True, numbers=numbers)
                write_papers(papers, folder, when_staged=numbers.keep)

        Left normally, the numbers are given; left with an error, or killed, none was. So they are kept after all
        that may fail and before the first paper lies in its place: a process that is killed in between finds the
        same numbers for the same papers.
        """
        with self._opened(to_write=True) as connection:
            self._take_turn(connection)
            numbers = Numbering(connection)
            yield numbers
            numbers.keep()

    @contextmanager
    def writing(self) -> Iterator[Kept]:
        """All of it, for one writer at a time: left normally, what was changed is kept; with an error, nothing."""
        with self._opened(to_write=True) as connection:
            self._take_turn(connection)
            yield Kept(connection)
            connection.commit()

    @contextmanager
    def reading(self) -> Iterator[Kept]:
        """All of it as it is at one moment, for whoever changes nothing."""
        with self._opened() as connection:
            connection.exec_driver_sql(
                "BEGIN" if self.is_file else "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY"
            )
            yield Kept(connection)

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
        if self.is_file and not exists(str(self.address.database)):
            yield None
            return
        with self._opened() as connection:
            yield Numbering(connection)

    @contextmanager
    def _opened(self, *, to_write: bool = False) -> Iterator[Connection]:
        """A connection to tables that are those of this version."""
        with saying(self.address), _engine(self, getpid(), to_write=to_write).connect() as connection:
            if not is_current(connection):
                self._take_turn(connection)
                upgrade(connection)
            connection.commit()
            yield connection

    def _take_turn(self, connection: Connection) -> None:
        """Begins a transaction that others, who would write too, wait for."""
        if self.is_file:
            connection.exec_driver_sql("PRAGMA synchronous = EXTRA")  # what is kept survives a power cut
            connection.exec_driver_sql("BEGIN IMMEDIATE")
        else:
            connection.exec_driver_sql(f"SET LOCAL lock_timeout = {int(self.timeout * 1000)}")
            connection.exec_driver_sql(f"SELECT pg_advisory_xact_lock({_TURN})")


@cache
def _engine(store: Store, _process: int, *, to_write: bool) -> Engine:
    """One for each process, which remembers how statements are said; forks make their own.

    A file is opened anew each time, so that one that was replaced is seen at once. To a server, connections are dear
    and few: those of a process who write wait for one.
    """
    if store.is_file:  # Python's module for SQLite is to begin no transactions of its own
        file = {"timeout": store.timeout, "isolation_level": None}
        return create_engine(store.address, poolclass=NullPool, connect_args=file)
    most: dict[str, Any] = (
        {"pool_size": 1, "max_overflow": 0, "pool_timeout": store.timeout} if to_write else {"max_overflow": -1}
    )
    try:
        return create_engine(store.address, pool_pre_ping=True, connect_args={"connect_timeout": 10}, **most)
    except ModuleNotFoundError:
        raise explain_missing_extra("PostgreSQL", "psycopg", "postgresql") from None
