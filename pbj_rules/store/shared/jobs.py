"""Publishes jobs in the store, so that any process can answer for them."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import wait
from contextlib import AbstractContextManager
from contextvars import copy_context
from threading import Thread
from time import monotonic, sleep, time
from typing import Final

from attrs import frozen
from sqlalchemy import Connection, delete, insert, select

from pbj_rules.errors import InputError
from pbj_rules.runtime.jobs import KEPT_SECONDS, MAX_KEPT, MAX_RUNNING, Job, Report
from pbj_rules.store.opening import Store
from pbj_rules.store.shared.tables import JOBS

__all__ = ["JobBoard", "PublishedJob"]

_BEAT_SECONDS: Final = 1
_LEASE_SECONDS: Final = 30  # a running job that is not renewed for so long has lost its process


@frozen
class PublishedJob:
    """A job as last published. ``result`` is None while it runs."""

    id: str
    title: str
    progress: tuple[str, int, int]
    result: bytes | None


@frozen
class JobBoard:
    """The jobs of a PostgreSQL store. Only its owner finds a job."""

    store: Store

    def start(
        self, owner: str, title: str, work: Callable[[Report], object], pack: Callable[[Job], bytes]
    ) -> Job | None:
        """As `Jobs.start`, over all processes. ``pack`` gives the result to publish for the finished job."""
        job = Job(owner, title)
        with self._write() as connection:
            connection.execute(delete(JOBS).where(JOBS.c.sampai < int(time())))
            own = select(JOBS.c.id).where(JOBS.c.pemilik == job.owner).order_by(JOBS.c.sampai.desc())
            if len(connection.scalars(own.where(JOBS.c.hasil.is_(None))).all()) >= MAX_RUNNING:
                return None
            connection.execute(delete(JOBS).where(JOBS.c.id.in_(own.where(JOBS.c.hasil.is_not(None)).offset(MAX_KEPT))))
            _insert(connection, job, None)
        job.start(work)
        Thread(target=copy_context().run, args=(self._follow, job, pack), daemon=True).start()
        return job

    def find(self, owner: str, job: str) -> PublishedJob | None:
        if not job.isprintable():  # PostgreSQL refuses a null character
            return None
        query = select(JOBS).where(JOBS.c.id == job, JOBS.c.pemilik == owner, JOBS.c.sampai >= int(time()))
        with self.store.reading() as kept:
            row = kept.connection.execute(query).first()
        return None if row is None else PublishedJob(row.id, row.judul, tuple(row.kemajuan), row.hasil)

    def _follow(self, job: Job, pack: Callable[[Job], bytes]) -> None:
        while not wait([job.outcome], _BEAT_SECONDS).done:
            self._publish(job, None)
        result = pack(job)
        while not self._publish(job, result) and monotonic() < job.expires:
            sleep(_BEAT_SECONDS)

    def _publish(self, job: Job, result: bytes | None) -> bool:
        """Return False during an outage, which may outlast the job's row."""
        try:
            with self._write() as connection:
                connection.execute(delete(JOBS).where(JOBS.c.id == job.id))
                _insert(connection, job, result)
        except InputError:
            return False
        return True

    def _write(self) -> AbstractContextManager[Connection]:
        """A job's own import may hold the whole office."""
        return self.store.writing_aside(JOBS.name)


def _insert(connection: Connection, job: Job, result: bytes | None) -> None:
    until = int(time()) + (_LEASE_SECONDS if result is None else KEPT_SECONDS)
    row = {"id": job.id, "pemilik": job.owner, "judul": job.title, "kemajuan": job.progress}
    connection.execute(insert(JOBS), row | {"sampai": until, "hasil": result})
