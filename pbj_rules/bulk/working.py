"""Work on all cores: in order, with little of it in memory at a time, and nothing left behind by whoever is killed."""

from __future__ import annotations

import errno
import os
import signal
import sys
import threading
from collections import deque
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from contextlib import contextmanager
from multiprocessing import get_context, parent_process
from typing import Final, TypeVar

from attrs import frozen

__all__ = ["Workers", "cores"]

_WAITING: Final = 2  # pieces of work for each worker: the one in hand, and one that it need not wait for
_MOST_ON_WINDOWS: Final = 61  # a larger pool is refused there

Work = TypeVar("Work")
Done = TypeVar("Done")


def cores() -> int:
    """How many cores this process may use."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


@frozen
class Workers:
    """Processes that begin anew, on any system: none inherits a thread, a lock or an open file.

    ``pool``: None for a single one, which is this process itself.
    """

    pool: ProcessPoolExecutor | None
    number: int

    @classmethod
    @contextmanager
    def called(cls, number: int, prepare: Callable[[Work], object], given: Work) -> Iterator[Workers]:
        """``prepare``: what each does first, with what it is ``given``."""
        if number == 1:
            prepare(given)
            yield cls(None, number)
            return
        if sys.platform == "win32":
            number = min(number, _MOST_ON_WINDOWS)
        pool = ProcessPoolExecutor(number, get_context("spawn"), _begin, (prepare, given))
        try:
            yield cls(pool, number)
        finally:
            pool.shutdown(cancel_futures=True)

    def ordered(self, do: Callable[[Work], Done], work: Iterable[Work]) -> Iterator[Done]:
        """What they make of each piece of work, in its order. Raises ChildProcessError where one of them is killed."""
        if self.pool is None:
            yield from map(do, work)
            return
        waiting: deque[Future[Done]] = deque()
        try:
            for piece in work:
                waiting.append(_given(self.pool, do, piece))
                if len(waiting) >= _WAITING * self.number:
                    yield waiting.popleft().result()
            while waiting:
                yield waiting.popleft().result()
        except BrokenProcessPool as error:
            message = "satu proses dimatikan, biasanya karena memori habis; coba dengan --proses 1"
            raise ChildProcessError(errno.ECHILD, message) from error


def _given(pool: ProcessPoolExecutor, do: Callable[[Work], Done], piece: Work) -> Future[Done]:
    """Ctrl-C reaches every process of a terminal; one that is begun while it is ignored never hears it."""
    if threading.current_thread() is not threading.main_thread():
        return pool.submit(do, piece)
    heard = signal.signal(signal.SIGINT, signal.SIG_IGN)
    try:
        return pool.submit(do, piece)
    finally:
        signal.signal(signal.SIGINT, heard)


def _begin(prepare: Callable[[Work], object], given: Work) -> None:
    threading.Thread(target=_end_with_parent, daemon=True).start()
    prepare(given)


def _end_with_parent() -> None:
    """A worker whose parent was killed would wait for work for ever."""
    parent = parent_process()
    assert parent is not None
    parent.join()
    os._exit(1)
