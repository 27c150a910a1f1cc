"""A backup or ZIP of 1 GB adds at most 100 MB, and a save beside it takes at most three times as long.

It needs 4 GB of disk. Run it with `-s` on a quiet machine to see the figures.
"""

import os
import re
import shutil
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median

import httpx2
import pytest

from pbj_rules import Desk
from pbj_rules.cli.init import write_office
from pbj_rules.office.location import remember_store
from pbj_rules.store import Store
from tests.app.web.records.cases import CASE

pytestmark = [
    pytest.mark.lama,
    pytest.mark.full_only,
    pytest.mark.skipif(not Path("/proc").is_dir(), reason="memory is read in /proc"),
]
MEASURED = "import sys; from pbj_rules.cli.main import main; assert not main(); print(open('/proc/self/status').read())"


def parse_megabytes(status, kind="VmHWM"):
    return int(re.search(rf"{kind}:\s+(\d+)", status)[1]) / 1024


def back_up(folder):
    """Return the peak memory of `pbj backup`."""
    command = [sys.executable, "-c", MEASURED, "backup", folder.parent / "b", "--kantor", folder]
    status = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout
    (folder.parent / "b").unlink()
    return parse_megabytes(status)


@pytest.fixture
def folder(address, tmp_path):
    write_office(tmp_path / "k")
    Store(address).create()
    remember_store(tmp_path / "k", Store(address))
    yield tmp_path / "k"
    shutil.rmtree(tmp_path)


def measure_all(client, status, folder, idle):
    """Yield each job with the megabytes that it added, and the ratio of a save beside it to one alone."""

    def save():
        time.sleep(0.1)
        start = time.perf_counter()
        client.patch("/api/kasus/2", json={"paket.lokasi": str(start)}).raise_for_status()
        return time.perf_counter() - start

    def download(method, path):
        status.with_name("clear_refs").write_text("5")  # resets the peak
        before = parse_megabytes(status.read_text(), "VmRSS")
        with client.stream(method, path) as answer:
            assert sum(map(len, answer.iter_raw())) > 10**9
        return parse_megabytes(status.read_text()) - before

    jobs = {
        "ZIP": lambda: download("GET", "/api/kasus/1/arsip.zip"),
        "pbj backup": lambda: back_up(folder) - idle,
        "POST /api/cadangan": lambda: download("POST", "/api/cadangan"),
    }
    for name, job in jobs.items():
        alone, beside = median(save() for _ in range(11)), []
        with ThreadPoolExecutor() as pool:
            running = pool.submit(job)
            while not running.done():
                beside.append(save())
        times = f"alone {alone:.3f} s, beside it {median(beside):.3f} s, longest of {len(beside)} {max(beside):.3f} s"
        print(f"{name}: +{running.result():.0f} MB; a save {times}")
        yield name, running.result(), median(beside) / alone


@pytest.mark.posix
def test_a_gigabyte_blocks_nobody(folder):
    desk, scan = Desk.open(folder), b"%PDF-" + os.urandom(20 * 2**20 - 5)
    desk.begin({"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01"}, "Ani")
    desk.begin(CASE, "Ani")
    idle = back_up(folder)
    for number in range(50):
        desk.attachments.add(1, "Ani", str(number), scan)
    command = [sys.executable, "-m", "pbj_rules.cli.main", "serve", "--kantor", folder, "--port", "0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            address, key = server.stdout.readline().strip().split("?kunci=")
            headers = {"Authorization": f"Bearer {key}"}
            with httpx2.Client(base_url=address, headers=headers, timeout=600, trust_env=False) as client:
                figures = list(measure_all(client, Path(f"/proc/{server.pid}/status"), folder, idle))
        finally:
            server.terminate()
    assert [(name, added, ratio) for name, added, ratio in figures if added > 100 or ratio > 3] == []
