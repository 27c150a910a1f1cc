"""Runs uvicorn in this process, or in several workers under uvicorn's supervisor."""

from __future__ import annotations

import gc
import logging
import signal
import threading
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from inspect import signature
from multiprocessing import parent_process
from os import getpid, kill
from socket import socket
from threading import Event, Thread
from time import monotonic, sleep
from typing import Any, Final

from attrs import Factory, frozen

from pbj_rules.errors import InputError
from pbj_rules.office.parts import OfficeParts

__all__ = ["MAX_WORKERS", "Lifetime", "require_shared_store", "run_server"]

MAX_WORKERS: Final = 32
_STARTUP_FAILURE: Final = 3  # uvicorn's status for a worker whose failure stops them all
_RETRY_SECONDS: Final = 3
# The supervisor's own 5 may kill a worker that starts on a busy machine. One that dies during a ping is missed so long.
_HUNG_SECONDS: Final = 12
_FINISH_SECONDS: Final = 300  # for what is under way when the page stops the server


@frozen
class Lifetime:
    """Follows a server of one process, and lets any thread stop it."""

    when_ready: Callable[[], object]
    when_closing: Callable[[], object]
    stopped: Event = Factory(Event)

    def stop(self) -> None:
        self.when_closing()  # before the page says so
        self.stopped.set()


def require_shared_store(office: OfficeParts, workers: int) -> None:
    """Raise InputError for several workers on SQLite, which has one writer however many there are."""
    if workers > 1 and office.store.is_file:
        remedy = "jalankan tanpa --proses, atau pindahkan dengan `pbj backup` lalu `pbj restore --database ALAMAT`"
        raise InputError.of("beberapa proses memerlukan PostgreSQL", remedy=remedy, kode="pemakaian-salah")


def run_server(
    build_app: Callable[[], Any], door: socket, workers: int, lifetime: Lifetime | None = None, **settings: Any
) -> int:
    """Serve until Ctrl-C, SIGTERM or `Lifetime.stop`, and return the exit status.

    ``build_app`` is pickled through a pipe to each worker, so no secret is in their arguments or environment.
    """
    from uvicorn import Config, Server
    from uvicorn.supervisors import Multiprocess

    if workers == 1:
        with suppress(KeyboardInterrupt):  # the server raises it again once it has ended
            config = Config(_prepare_app(build_app), workers=1, **settings)
            _run_alone(config, door, lifetime or Lifetime(lambda: None, lambda: None))
        return 0
    config = Config(partial(_start_worker, build_app), factory=True, workers=workers, **settings)
    config.timeout_worker_healthcheck = _HUNG_SECONDS
    # Older versions of uvicorn want to be told what to run.
    target: dict[str, Any] = {"target": Server(config).run} if "target" in signature(Multiprocess).parameters else {}

    class Supervisor(Multiprocess):
        def keep_subprocess_alive(self) -> None:
            before = {one.pid for one in self.processes}
            super().keep_subprocess_alive()
            for pid in before - {one.pid for one in self.processes}:
                logging.getLogger("pbj_rules").warning("Proses %s mati, dan diganti.", pid)

    supervisor = Supervisor(config, sockets=[door], **target)
    supervisor.run()
    return int(any(one.process.exitcode == _STARTUP_FAILURE for one in supervisor.processes))


def _run_alone(config: Any, door: socket, lifetime: Lifetime) -> None:
    from uvicorn import Server

    class FollowedServer(Server):
        async def main_loop(self) -> None:
            lifetime.when_ready()
            await super().main_loop()
            lifetime.when_closing()

        async def on_tick(self, counter: int) -> bool:
            if lifetime.stopped.is_set():
                config.timeout_graceful_shutdown = _FINISH_SECONDS
                return True
            return await super().on_tick(counter)

    FollowedServer(config).run(sockets=[door])
    if lifetime.stopped.is_set():
        _join_background_work()


def _join_background_work() -> None:
    """Jobs and the list's evaluation run in daemon threads. Cut off, they would leave the store's -wal file."""
    deadline = monotonic() + _FINISH_SECONDS
    for thread in threading.enumerate():
        if thread.name.startswith("pbj-"):
            thread.join(max(0, deadline - monotonic()))


def _start_worker(build_app: Callable[[], Any]) -> Any:
    Thread(target=_stop_with_parent, name="pbj-induk", daemon=True).start()
    try:
        return _prepare_app(build_app)
    except InputError as error:  # the office's files broke since the start; the supervisor tries again
        logging.getLogger("pbj_rules").error("%s", error)
        sleep(_RETRY_SECONDS)
        raise SystemExit(1) from None


def _stop_with_parent() -> None:
    """Workers of a killed supervisor would keep the port."""
    if parent := parent_process():
        parent.join()
        kill(getpid(), signal.SIGTERM)


def _prepare_app(build_app: Callable[[], Any]) -> Any:
    app = build_app()
    # Many short collections instead of the command line's rare ones, which would pause everybody for 100 ms.
    gc.freeze()
    gc.set_threshold(10_000, 2, 50)
    return app
