"""The WAL loses nothing in a copy, and the store works where there can be none."""

import os
import shutil
import sqlite3
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import pytest

from pbj_rules import InputError, Office, back_up, restore
from pbj_rules.inputs.migrations.folders import _copy_folders
from pbj_rules.runtime import sqlite_files
from pbj_rules.store import Store
from pbj_rules.store.connections import share_connections
from tests.store.letters import letter, take

FILE = "k/berkas.sqlite"


@pytest.fixture(autouse=True)
def store(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("k").mkdir()
    Store(FILE).create()
    return Store(FILE)


@pytest.fixture
def crashed(store):
    """The folder of a server that was killed with its only number in the WAL."""
    with share_connections():
        with store.writing() as kept:
            kept.numbers.write(letter("a"), 2020)
        shutil.copytree("k", "mati")
    shutil.copy("mati/berkas.sqlite", "tanpa-wal")
    assert Store("tanpa-wal").numbers() == ()
    return Path("mati")


def read_mode(file):
    with closing(sqlite3.connect(file)) as database:
        return database.execute("PRAGMA journal_mode").fetchone()[0]


def list_names(folder):
    return sorted(file.name for file in Path(folder).iterdir())


def test_writes_are_synced_and_an_idle_store_is_one_file(store):
    with store.writing() as kept:
        assert kept.connection.exec_driver_sql("PRAGMA synchronous").scalar() >= 2  # FULL syncs the WAL at each commit
    back_up(Office.open("k"), "b")
    assert (list_names("k"), read_mode(FILE)) == (["berkas.sqlite", "simpanan.json"], "wal")


def test_backup_is_one_file_with_what_the_wal_held(crashed):
    Path("aman").mkdir()
    with closing(sqlite3.connect(crashed / "berkas.sqlite")) as other:
        other.execute("SELECT * FROM nomor")  # keeps the WAL from being folded in
        back_up(Office.open(crashed), "aman/b")
    assert restore("aman/b", "baru").counts["nomor"] == 1
    assert (list_names("aman"), read_mode("aman/b")) == (["b"], "delete")


def test_upgrade_copies_what_the_wal_held(crashed):
    (crashed / "jad-wal").write_text("bukan WAL")
    _copy_folders([crashed], Path("salinan"))
    assert list_names("salinan/mati") == ["berkas.sqlite", "jad-wal"]
    assert len(Store("salinan/mati/berkas.sqlite").numbers()) == 1


def test_restore_ignores_the_wal_of_a_lost_store(store, crashed):
    take(store, letter("b"))
    back_up(Office.open("k"), "b")
    (crashed / "berkas.sqlite").unlink()
    restore("b", crashed)
    assert take(Office.open(crashed).store, letter("c")) == ["3"]


@pytest.mark.parametrize(("kind", "mode"), [("cifs", "delete"), ("fuse.sshfs", "delete"), ("fuseblk", "wal")])
@pytest.mark.posix
def test_a_network_drive_gets_no_wal_and_one_warning(kind, mode, store, tmp_path, monkeypatch, caplog):
    take(store, letter("a"))
    moved = Store(Path("k").rename("di sana") / "berkas.sqlite")
    Path("mounts").write_text(f"a / nfs4 rw 0 0\nb {tmp_path}/di\\040sana {kind} rw 0 0\nc {tmp_path} ext4 rw 0 0\n")
    monkeypatch.setattr(sqlite_files, "_MOUNTS", Path("mounts"))
    assert take(moved, letter("b")) + take(moved, letter("c")) == ["2", "3"]
    assert (read_mode(moved.name), caplog.text.count("folder jaringan")) == (mode, mode == "delete")


@pytest.mark.parametrize("obstacle", ["read-only", "full"])
def test_a_store_is_read_where_no_wal_can_be_created(obstacle, store, monkeypatch):
    take(store, letter("a"))
    if obstacle == "full":
        monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=0))
    else:  # permissions would not stop root
        monkeypatch.setattr(os, "access", lambda path, mode: (Path(path).name, mode) != ("k", os.W_OK))
        with pytest.raises(InputError, match="hanya dapat dibaca"):
            take(store, letter("b"))
    assert back_up(Office.open("k"), "b").counts["nomor"] == 1
    with store.reading() as kept:
        assert (len(kept.numbers.given()), list_names("k")) == (1, ["berkas.sqlite", "simpanan.json"])
    with pytest.raises(InputError, match="berubah selagi dibaca"), store.reading():
        os.utime(FILE, (0, 0))
