"""What SQLite, SQLAlchemy and PostgreSQL really do with locks, waits and addresses."""

import socket
import sqlite3
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from time import monotonic

import pytest

from pbj_rules import InputError, StoreUnavailableError
from pbj_rules.runtime.sqlite_files import copy_file
from pbj_rules.store import Store
from pbj_rules.store.addresses import parse_address
from tests.store.letters import letter, numbers_in

on_postgresql = pytest.mark.parametrize("address", ["postgresql"], indirect=True)
EXECUTE = "import sqlite3, sys; c = sqlite3.connect(sys.argv[1]); c.executescript(sys.argv[2]); c.close()"


@pytest.mark.parametrize("suffix", ["", "-wal", "-shm"])
def test_copying_an_open_database_loses_no_committed_row(tmp_path, suffix):
    file = tmp_path / "berkas.sqlite"

    def execute_elsewhere(statement):
        subprocess.run([sys.executable, "-c", EXECUTE, file, statement], check=True)

    with closing(sqlite3.connect(file, isolation_level=None)) as database:
        database.executescript("PRAGMA journal_mode = WAL; CREATE TABLE t (n)")
        copy_file(f"{file}{suffix}", tmp_path / "copy")
        execute_elsewhere("SELECT * FROM t")
        database.execute("INSERT INTO t VALUES (1)")
        execute_elsewhere("INSERT INTO t VALUES (2)")
    with closing(sqlite3.connect(file)) as database:
        assert database.execute("SELECT n FROM t").fetchall() == [(1,), (2,)]


@pytest.mark.parametrize("content", [b"", b"\n", b"a: b\n" * 500], ids=len)
def test_other_files_are_copied_and_left_alone(tmp_path, content):
    files = {"catatan #1": content, "catatan #1-wal": b"a", "catatan #1-journal": b"b", "jad-wal": b"c"}
    for name, data in files.items():
        (tmp_path / name).write_bytes(data)
    for name, data in files.items():
        copy_file(str(tmp_path / name), tmp_path / "copy")
        assert (tmp_path / "copy").read_bytes() == data


def test_the_address_sets_the_connect_timeout():
    with socket.create_server(("127.0.0.1", 0)) as silent:
        store = Store(f"postgresql://pbj@127.0.0.1:{silent.getsockname()[1]}/a?connect_timeout=2")
        start = monotonic()
        with pytest.raises(StoreUnavailableError):
            store.exists()
        assert monotonic() - start < 10


def enter(transaction):
    with transaction:
        pass


def test_a_timeout_of_zero_does_not_wait(store, address):
    store.create()
    with ThreadPoolExecutor(1) as pool, store.numbering(), pytest.raises(StoreUnavailableError):
        pool.submit(enter, Store(address, timeout=0).numbering()).result(20)


@on_postgresql
@pytest.mark.parametrize("timeout", [0, 0.2])
def test_writing_aside_keeps_the_timeout(store, address, timeout):
    store.create()
    with ThreadPoolExecutor(1) as pool, store.writing_aside("a"), pytest.raises(StoreUnavailableError):
        pool.submit(enter, Store(address, timeout=timeout).writing_aside("a")).result(20)


@on_postgresql
def test_a_batch_may_have_more_cases_than_the_server_has_locks(store):
    with store.numbering([str(number) for number in range(15_000)]) as numbers:
        with numbers.issue() as give:
            give(letter("7"))
        numbers.keep()
    assert len(numbers_in(store)) == 1


@pytest.mark.parametrize("user", ["", "pbj@", "pbj:rahasia@"])
def test_a_failover_address_is_told_its_spelling(user):
    with pytest.raises(InputError, match="host=HOST:PORT&host=") as caught:
        parse_address(f"postgresql://{user}a.invalid:5432,b.invalid:5433/kantor")
    assert "rahasia" not in str(caught.value)


@on_postgresql
def test_the_advised_spelling_reaches_the_second_server(store, address, tmp_path):
    store.create()
    assert Store(address.replace("?host=", f"?host={tmp_path}:5432&host=") + ":5432").exists()
