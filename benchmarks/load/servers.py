"""The processes under load: a scratch PostgreSQL cluster and `pbj serve`."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http.client import HTTPConnection
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final

from attrs import frozen

from benchmarks.measuring import INSTALLED, PBJ

_DEBIAN: Final = sorted(Path("/usr/lib/postgresql").glob("*/bin/pg_ctl"), reverse=True)
PG_CTL: Final = next(filter(None, map(shutil.which, ("pg_ctl", *map(str, _DEBIAN)))), None)


@frozen
class Cluster:
    """PostgreSQL with its default settings, on a Unix socket."""

    folder: str

    @property
    def address(self) -> str:
        return f"postgresql://pbj@/postgres?host={self.folder}"

    def control(self, *arguments: str) -> None:
        command = [str(PG_CTL), "-D", f"{self.folder}/data", "-s", "-w", "-l", f"{self.folder}/log", *arguments]
        user = None if os.getuid() else "nobody"  # it refuses to run as root
        subprocess.run(command, check=True, user=user, cwd=self.folder, env={"LC_ALL": "C"})

    def read_cpu(self) -> float:
        pid = int(Path(self.folder, "data/postmaster.pid").read_text().split()[0])
        return sum(read_cpu(one, with_ended=True) for one in (pid, *list_children(pid)))


@contextmanager
def run_cluster() -> Iterator[Cluster]:
    with TemporaryDirectory(prefix="pg-") as folder:
        if not os.getuid():
            shutil.chown(folder, "nobody")
        cluster = Cluster(folder)
        cluster.control("initdb", "-o", "--auth=trust --username=pbj --encoding=UTF8 --no-sync")
        cluster.control("start", "-o", f"-k {folder} -c listen_addresses=")
        try:
            yield cluster
        finally:
            cluster.control("stop", "-m", "immediate")


@frozen
class Server:
    """A running `pbj serve`."""

    pid: int
    port: int
    key: str

    def list_workers(self) -> list[int]:
        """Return the supervisor's workers, or the one process that serves."""
        return list_spawned(self.pid) or [self.pid]

    def read_busy(self) -> float:
        """Return CPU seconds as part `batch` counts them: the supervisor's and the mean worker's."""
        workers = self.list_workers()
        return sum(map(read_cpu, workers)) / len(workers) + (0 if self.pid in workers else read_cpu(self.pid))

    def read_memory(self) -> int:
        statuses = (Path(f"/proc/{one}/status").read_text() for one in self.list_workers())
        return max(int(re.findall(r"VmHWM:\s+(\d+)", one)[0]) for one in statuses) * 1024

    def post(self, path: str, body: object = None) -> Any:
        connection = HTTPConnection("127.0.0.1", self.port, timeout=60)
        headers = {"Authorization": f"Bearer {self.key}", "Content-Type": "application/json"}
        connection.request("POST", path, None if body is None else json.dumps(body), headers)
        answer = connection.getresponse()
        content = answer.read()
        connection.close()
        assert answer.status < 300, content
        return json.loads(content)


@contextmanager
def run_server(office: Path, cluster: Cluster, workers: int) -> Iterator[Server]:
    options = ["--kantor", str(office), "--database", cluster.address, "--port", "0", "--proses", str(workers)]
    command, log = [sys.executable, "-c", PBJ, "serve", *options], office.with_name("server.log")
    with (
        log.open("a") as errors,
        subprocess.Popen(command, env=INSTALLED, stdout=subprocess.PIPE, stderr=errors, text=True) as process,
    ):
        try:
            assert process.stdout is not None
            found = re.search(r":(\d+)/\?kunci=(\S+)", process.stdout.readline())
            assert found, log.read_text()
            yield Server(process.pid, int(found[1]), found[2])
        finally:
            process.terminate()


def list_children(pid: int) -> list[int]:
    return [int(one) for one in Path(f"/proc/{pid}/task/{pid}/children").read_text().split()]


def list_spawned(pid: int) -> list[int]:
    """Return a supervisor's living workers."""
    found = []
    for child in list_children(pid):
        with suppress(FileNotFoundError, ProcessLookupError):
            if b"spawn_main" in Path(f"/proc/{child}/cmdline").read_bytes():
                found.append(child)
    return found


def read_cpu(pid: int, *, with_ended: bool = False) -> float:
    with suppress(FileNotFoundError, ProcessLookupError):
        ticks = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11 : 15 if with_ended else 13]
        return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")
    return 0
