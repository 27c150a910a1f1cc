"""The office's append-only event log, and the callbacks that hear of it.

An act inserts its event without a position, so the event shares the fate of the act's transaction and savepoints.
`commit_events` gives the positions last, under a lock that only the commit releases. Positions therefore become
visible in ascending order however many writers there are, and a reader who continues after one misses nothing.
"""

from __future__ import annotations

import logging
import re
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from inspect import isawaitable
from typing import Any, Final
from zlib import crc32

from attrs import Factory, frozen
from sqlalchemy import (
    JSON,
    URL,
    BigInteger,
    Column,
    ColumnElement,
    Connection,
    Index,
    Integer,
    Row,
    Select,
    Table,
    Text,
    func,
    insert,
    select,
    text,
    true,
    update,
)

from pbj_rules.errors import InputError
from pbj_rules.store.callers import Credential, dump_credential, get_caller, load_credential
from pbj_rules.store.locks import lock_commit
from pbj_rules.store.tables import TABLES

__all__ = ["LIBRARY", "Actor", "Event", "EventLog", "EventPage", "Selection", "commit_events", "notify", "subscribe"]

LIBRARY: Final = "program (pustaka Python)"  # who acts where a caller names nobody
_START: Final = "0"
_PENDING: Final = "has_pending_events"
_FAILED: Final = "masuk-gagal"
_IS_FAILED: Final = text(f"jenis = '{_FAILED}'")  # a bound parameter would not match the partial index
_FAILURES_EACH: Final = 10  # logged in an hour, for each account and for all unknown names
_FAILURES_ALL: Final = 100
_EVENTS: Final = Table(
    "peristiwa",
    TABLES,
    Column("id", BigInteger().with_variant(Integer, "sqlite"), primary_key=True),
    Column("urut", BigInteger, unique=True),  # the position; null only until the commit
    Column("jenis", Text, nullable=False),
    Column("waktu", Text, nullable=False),
    Column("oleh", Text, nullable=False),
    Column("kunci", JSON(none_as_null=True)),
    Column("kasus", Integer),
    Column("rincian", JSON, nullable=False),
    Index("peristiwa_masuk_gagal", "id", sqlite_where=_IS_FAILED, postgresql_where=_IS_FAILED),
)
_ADD: Final = insert(_EVENTS)
_OTHERS: Final = _EVENTS.alias()
_LAST: Final = select(func.coalesce(func.max(_OTHERS.c.urut), 0)).scalar_subquery()
# `+ 0`: or the planner may walk the whole log by id instead of using the index on `urut`.
_FIRST_PENDING: Final = select(_OTHERS.c.id).where(_OTHERS.c.urut.is_(None)).order_by(_OTHERS.c.id + 0).limit(1)
_NUMBER: Final = (
    update(_EVENTS)
    .where(_EVENTS.c.urut.is_(None))
    .values(urut=_LAST + 1 + _EVENTS.c.id - _FIRST_PENDING.scalar_subquery())
    .returning(*_EVENTS.c)
)
_CALLBACKS: Final[dict[URL, dict[object, Callable[[Event], object]]]] = {}


@frozen
class Event:
    """Something that happened in the office.

    ``id`` is also the cursor that continues after it. ``kasus``: a package's id, or None. ``kunci``: what let
    ``oleh`` in, for an act over HTTP.
    """

    id: str
    jenis: str
    waktu: datetime
    oleh: str
    kasus: int | None
    rincian: Mapping[str, Any]
    kunci: Credential | None = None

    def to_dict(self) -> dict[str, Any]:
        """Return the event as the HTTP API gives it."""
        return {
            "id": self.id,
            "jenis": self.jenis,
            "waktu": self.waktu.isoformat(),
            "oleh": self.oleh,
            "kasus": None if self.kasus is None else str(self.kasus),
            "rincian": dict(self.rincian),
            **({"kunci": self.kunci.to_dict()} if self.kunci else {}),
        }


@frozen
class EventPage:
    """Events, oldest first, and the cursor to ask with next time."""

    peristiwa: tuple[Event, ...]
    berikut: str

    def to_dict(self) -> dict[str, Any]:
        """Return the page as the HTTP API gives it."""
        return {"peristiwa": [one.to_dict() for one in self.peristiwa], "berikut": self.berikut}


@frozen
class Actor:
    """Who acts on the office, when, and with which key."""

    who: str = LIBRARY
    when: datetime = Factory(lambda: datetime.now().astimezone())
    key: Credential | None = None

    def log(self, connection: Connection, kind: str, details: Mapping[str, Any], case: int | None = None) -> None:
        """Log an act in its transaction."""
        EventLog(connection).add(kind, self.who or LIBRARY, self.when, case, details, key=self.key)


@frozen
class Selection:
    """The events of some packages, and some of those without a package.

    ``cases``: a query for ids, or whether all packages count. ``kinds``: of the events without a package, those
    wanted, or with ``others`` those not wanted.
    """

    cases: Select[Any] | bool = True
    kinds: Sequence[str] = ()
    others: bool = True

    def match(self) -> ColumnElement[bool]:
        """Return the condition on the log."""
        of = _EVENTS.c
        loose = of.kasus.is_(None) & (of.jenis.not_in if self.others else of.jenis.in_)(self.kinds)
        if isinstance(self.cases, bool):
            return of.kasus.is_not(None) | loose if self.cases else loose
        return of.kasus.in_(self.cases) | loose


@frozen
class EventLog:
    """The log within one transaction."""

    connection: Connection

    def add(
        self,
        kind: str,
        who: str,
        when: datetime,
        case: int | None = None,
        details: Mapping[str, Any] | None = None,
        *,
        key: Credential | None = None,
    ) -> None:
        """Log an act. ``details`` are JSON values and hold no secret. ``key``: by default the transaction's."""
        used = dump_credential(key or get_caller(self.connection).key)
        row = {"jenis": kind, "oleh": who, "waktu": when.isoformat(), "kunci": used, "kasus": case}
        self.connection.execute(_ADD, row | {"rincian": dict(details or {})})
        self.connection.info[_PENDING] = True

    def identify_pending(self) -> tuple[int, str, str] | None:
        """Return what `has` knows this transaction's last event by; None if it has logged nothing."""
        of = _EVENTS.c
        pending = select(of.id, of.jenis, of.waktu).where(of.urut.is_(None)).order_by(of.id.desc())
        row = self.connection.execute(pending).first()
        return None if row is None else (row.id, row.jenis, row.waktu)

    def has(self, number: int, kind: str, when: str) -> bool:
        """Return whether an event was committed."""
        of = _EVENTS.c
        wanted = select(of.id).where(of.id == number, of.jenis == kind, of.waktu == when, of.urut.is_not(None))
        return self.connection.execute(wanted).first() is not None

    def add_failed_login(self, when: datetime, details: Mapping[str, Any]) -> None:
        """Log a wrong password, within limits: anybody can cause one. The last to be logged says so."""
        latest = select(_EVENTS).where(_IS_FAILED).order_by(_EVENTS.c.id.desc()).limit(_FAILURES_ALL)
        recent = [one for one in map(_load, self.connection.execute(latest)) if when - one.waktu < timedelta(hours=1)]
        same = sum(one.rincian.get("akun") == details.get("akun") for one in recent)
        if (room := min(_FAILURES_EACH - same, _FAILURES_ALL - len(recent))) > 0:
            self.add(_FAILED, "tidak dikenal", when, None, {**details, **({"dibatasi": True} if room == 1 else {})})

    def read_back(self, before: str | None, limit: int, *selections: Selection) -> tuple[Event, ...]:
        """Return the events before a cursor that all selections have, the latest first. Raises InputError."""
        of = _EVENTS.c
        earlier = of.urut < self._locate(before) if before else of.urut.is_not(None)
        wanted = select(_EVENTS).where(earlier, *(one.match() for one in selections))
        return tuple(map(_load, self.connection.execute(wanted.order_by(of.urut.desc()).limit(limit))))

    def read(self, after: str | None, limit: int, selection: Selection | None = None) -> EventPage:
        """Return the events after a cursor. Raises InputError for a cursor that this log never gave.

        The cursor passes those that ``selection`` leaves out.
        """
        of = _EVENTS.c
        wanted = select(_EVENTS).where(of.urut > self._locate(after)).order_by(of.urut).limit(limit)
        wanted = wanted.where(selection.match() if selection else true())
        # The end is read first: the query then sees all up to it, even without a snapshot.
        end = self.connection.execute(select(_EVENTS).where(of.urut == _LAST)).first()
        if end is None:
            return EventPage((), _START)
        events = tuple(map(_load, self.connection.execute(wanted.where(of.urut <= end.urut))))
        return EventPage(events, events[-1].id if len(events) == limit else _format_cursor(end))

    def _locate(self, cursor: str | None) -> int:
        if not cursor or cursor == _START:
            return 0
        if found := re.fullmatch(r"([0-9]{1,18})-[0-9a-f]{8}", cursor):
            row = self.connection.execute(select(_EVENTS).where(_EVENTS.c.urut == int(found[1]))).first()
            if row is not None and _format_cursor(row) == cursor:
                return int(row.urut)
        raise InputError.of(
            "penanda ini tidak ada dalam catatan peristiwa kantor ini",
            path="sesudah",
            expected="`berikut` dari jawaban sebelumnya",
            remedy="bila kantor dipulihkan dari cadangan, baca lagi dari awal",
            kode="nilai-tidak-dikenal",
        )


def commit_events(connection: Connection) -> list[Event]:
    """Commit a transaction, and return the events that it appended."""
    has_events = connection.info.pop(_PENDING, False)
    lock_commit(connection, has_events=has_events)
    rows = connection.execute(_NUMBER).all() if has_events else ()
    connection.commit()
    return [_load(row) for row in sorted(rows, key=lambda row: row.urut)]


def subscribe(address: URL, callback: Callable[[Event], object]) -> Callable[[], None]:
    """Register a callback for a store, and return the function that removes it."""
    callbacks, token = _CALLBACKS.setdefault(address, {}), object()
    callbacks[token] = callback

    def unsubscribe() -> None:
        callbacks.pop(token, None)

    return unsubscribe


def notify(address: URL, events: Iterable[Event]) -> None:
    """Run a store's callbacks. The caller has committed and holds no lock, so they may use the store."""
    for event in events:
        for callback in _CALLBACKS.get(address, {}).copy().values():
            try:
                if isawaitable(answer := callback(event)):
                    _await(answer)
            except Exception:
                logging.getLogger("pbj_rules").exception("Callback untuk peristiwa %s gagal", event.id)


def _await(answer: Awaitable[object]) -> None:
    """Run an async callback to its end. A thread that already runs a loop cannot start another."""
    import asyncio  # commands start without it
    from concurrent.futures import ThreadPoolExecutor

    async def wait() -> None:
        await answer

    with ThreadPoolExecutor(1) as thread:
        thread.submit(asyncio.run, wait()).result()


def _format_cursor(row: Row[Any]) -> str:
    """After a restore, another event takes a lost one's position. The checksum tells them apart."""
    return f"{row.urut}-{crc32(f'{row.waktu} {row.jenis} {row.kasus}'.encode()):08x}"


def _load(row: Row[Any]) -> Event:
    when = datetime.fromisoformat(row.waktu)
    return Event(_format_cursor(row), row.jenis, when, row.oleh, row.kasus, row.rincian, load_credential(row.kunci))
