"""Many at one package, killed at any moment: what was acknowledged is there, once and in order."""

from __future__ import annotations

import os
import random
import signal
import time
import traceback
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import UTC, datetime
from itertools import pairwise
from pathlib import Path

import pytest

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.errors import InputError
from pbj_rules.store import Change
from tests.support.databases import postgresql_program
from tests.support.trials import scale

NOW = datetime(2020, 4, 1, 9, 30, tzinfo=UTC)
pytestmark = [
    pytest.mark.skipif(not hasattr(os, "fork"), reason="no fork on this system"),
    pytest.mark.filterwarnings("ignore:.*multi-threaded.*fork:DeprecationWarning"),
]


@pytest.fixture
def desk(address: str) -> Desk:
    """An office with one package, whose id is 1."""
    office = Office.open(register=address)
    desk = Desk(lambda: office, lambda: NOW)
    desk.begin({"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01", "paket": {"nama": "0"}}, "awal")
    return desk


def write(desk: Desk, who: str) -> tuple[int, str]:
    """Puts a name of their own where everybody does; gives the revision that was acknowledged."""
    return desk.fill(1, who, {"paket.nama": who}).stored.revision, who


def are_in_order(history: tuple[Change, ...]) -> bool:
    """Whether each change begins where the one before it ended."""
    names = [change.values["paket.nama"] for change in history]
    revisions = [change.revision for change in history]
    return revisions == list(range(len(history), 0, -1)) and all(new[0] == old[1] for new, old in pairwise(names))


@pytest.mark.parametrize("writers", [40, pytest.param(200, marks=pytest.mark.lama)])
def test_of_many_writers_nobody_is_lost(writers: int, desk: Desk) -> None:
    with ThreadPoolExecutor(writers) as pool:
        acknowledged = list(pool.map(lambda number: write(desk, f"penulis {number}"), range(writers)))
    history = desk.history(1)
    assert sorted(acknowledged) == [(change.revision, change.who) for change in reversed(history[:-1])]
    assert are_in_order(history)


@contextmanager
def writer(desk: Desk, name: str, acknowledged: Path) -> Iterator[None]:
    """Another process that writes without end, and notes what was acknowledged; killed when this is left."""
    child = os.fork()
    if child == 0:
        try:
            with acknowledged.open("a", buffering=1) as notes:
                for number in range(1_000_000):
                    try:
                        revision, who = write(desk, f"{name}-{number}")
                        notes.write(f"{revision} {who}\n")
                    except InputError:  # the server is away
                        time.sleep(0.05)
        except BaseException:
            traceback.print_exc()  # or the test could only say that the writer died
        finally:
            os._exit(1)
    try:
        yield
    finally:
        os.kill(child, signal.SIGKILL)
        assert os.waitpid(child, 0)[1] == signal.SIGKILL


def check(desk: Desk, acknowledged: Path) -> None:
    """Whether all that was acknowledged is there; the last line of a killed writer may be torn."""
    history = desk.history(1)
    kept = {f"{change.revision} {change.who}\n" for change in history}
    noted = [line for line in acknowledged.read_text().splitlines(keepends=True) if line.endswith("\n")]
    assert noted
    assert set(noted) <= kept
    assert are_in_order(history)


@pytest.mark.parametrize("kills", [5, pytest.param(scale(30, 300), marks=pytest.mark.lama)])
@pytest.mark.posix
def test_whoever_is_killed_loses_nothing_that_was_acknowledged(kills: int, desk: Desk, tmp_path: Path) -> None:
    notes, chance = tmp_path / "diakui", random.Random(7)
    with writer(desk, "tetap", notes):
        for number in range(kills):
            with writer(desk, f"dibunuh-{number}", notes):
                time.sleep(chance.uniform(0.05, 0.3))
    check(desk, notes)


@pytest.mark.lama
@pytest.mark.parametrize("address", ["postgresql"], indirect=True)
@pytest.mark.posix
def test_a_server_that_is_restarted_loses_nothing_that_was_acknowledged(
    desk: Desk, address: str, tmp_path: Path
) -> None:
    notes, folder = tmp_path / "diakui", address.partition("host=")[2]
    with writer(desk, "satu", notes), writer(desk, "dua", notes):
        for _ in range(10):
            time.sleep(0.5)
            postgresql_program(folder, "pg_ctl", "restart", "-m", "immediate", "-w", "-s", "-l", f"{folder}/log")
        time.sleep(0.5)
    check(desk, notes)
