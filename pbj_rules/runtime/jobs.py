"""Long work in background threads, with progress. A job ends with its process."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import Future
from contextvars import copy_context
from secrets import token_urlsafe
from threading import Lock, Thread
from time import monotonic
from typing import Any, Final

from attrs import Factory, define, frozen

__all__ = ["KEPT_SECONDS", "MAX_KEPT", "MAX_RUNNING", "Job", "Jobs", "Report", "ignore_progress"]

MAX_RUNNING: Final = 3  # for each owner
MAX_KEPT: Final = 10  # for each owner
KEPT_SECONDS: Final = 3600

Report = Callable[[str, int, int], None]  # the step in words, how much is done, and the total (0 if unknown)


def ignore_progress(_step: str, _done: int, _total: int) -> None:
    """The `Report` of work that nobody watches."""


@define
class Job:
    """One piece of work. ``outcome`` gets its result or its exception."""

    owner: str
    title: str
    id: str = Factory(lambda: token_urlsafe(12))
    progress: tuple[str, int, int] = ("Memulai", 0, 0)
    outcome: Future[Any] = Factory(Future)
    expires: float = float("inf")

    def report(self, step: str, done: int, total: int) -> None:
        self.progress = step, done, total

    def start(self, work: Callable[[Report], object]) -> None:
        """Run the work in a thread, in the caller's context."""
        Thread(target=copy_context().run, args=(self.run, work), name="pbj-proses", daemon=True).start()

    def run(self, work: Callable[[Report], object]) -> None:
        try:
            self.outcome.set_result(work(self.report))
        except Exception as error:  # raised again for whoever asks for the result
            self.outcome.set_exception(error)
        self.expires = monotonic() + KEPT_SECONDS


@frozen
class Jobs:
    """The jobs of one process. Only its owner finds a job."""

    _jobs: dict[str, Job] = Factory(dict)
    _lock: Lock = Factory(Lock)

    def start(self, owner: str, title: str, work: Callable[[Report], object]) -> Job | None:
        """Start work in the caller's context. Return None if the owner has `MAX_RUNNING` jobs running."""
        with self._lock:
            own = [one for one in self._jobs.values() if one.owner == owner]
            finished = [one.id for one in own if one.outcome.done()]
            if len(own) - len(finished) >= MAX_RUNNING:
                return None
            for old in {*finished[:-MAX_KEPT], *(one.id for one in self._jobs.values() if one.expires < monotonic())}:
                del self._jobs[old]
            job = Job(owner, title)
            self._jobs[job.id] = job
        job.start(work)
        return job

    def find(self, owner: str, job: str) -> Job | None:
        found = self._jobs.get(job)
        return found if found is not None and found.owner == owner and found.expires >= monotonic() else None

    def forget(self, job: Job) -> None:
        with self._lock:
            self._jobs.pop(job.id, None)
