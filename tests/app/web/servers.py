"""Servers for the tests in a browser: in a process of their own, or in this one."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from socket import IPPROTO_TCP, TCP_NODELAY, create_server
from threading import Thread

from uvicorn import Config, Server

from pbj_rules.cli.init import write_office
from tests.app.web.application import create_app
from tests.app.web.clock import PBJ


@contextmanager
def serving(home: Path) -> Iterator[str]:
    """What `pbj serve` prints for a new office; its first package is the example."""
    write_office(home / "kantor")
    command = [*PBJ, "serve", "--kantor", home / "kantor", "--port", "0", "--contoh"]
    owner = {**os.environ, "LOGNAME": "Staf Contoh"}
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=owner) as server:
        try:
            assert server.stdout
            yield server.stdout.readline().strip()
        finally:
            server.terminate()


@contextmanager
def serve(desk):
    """Serve a desk in this process, and yield its address."""
    # Unlike a browser, `page.request` does not retry when the server closes an idle connection just as it is reused.
    server = Server(Config(create_app(desk), log_config=None, timeout_keep_alive=3600))
    with create_server(("127.0.0.1", 0)) as door:
        door.setsockopt(IPPROTO_TCP, TCP_NODELAY, 1)  # as `pbj serve` does; else a body may wait 40 ms
        thread = Thread(target=server.run, args=([door],))
        thread.start()
        try:
            yield f"http://127.0.0.1:{door.getsockname()[1]}"
        finally:
            server.should_exit = True
            thread.join()
