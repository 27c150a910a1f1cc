"""Files that Word holds, with Windows' refusals imitated."""

from __future__ import annotations

import builtins
import errno
import io
import os
import sqlite3
from pathlib import Path
from threading import Event, Thread
from types import SimpleNamespace

import pytest

from pbj_rules import InputError
from pbj_rules.cli.main import main
from pbj_rules.runtime import open_files, staging
from pbj_rules.runtime.files import write_files
from pbj_rules.store import backup_file
from tests.runtime.held_files import HeldFileTests, make_files, read_tree


@pytest.fixture
def hold(monkeypatch):
    held: dict[int, bool] = {}  # by inode, which hard links share: whether others may read

    def refuse(module, name, paths, *, reads=False):
        original = getattr(module, name)

        def refusing(*given, **named):
            for path in given[:paths]:
                try:
                    inode = os.stat(path, dir_fd=named.get("dir_fd")).st_ino
                except OSError:
                    continue
                if inode in held and not (reads and held[inode]):
                    raise PermissionError(errno.EACCES, "Permission denied", str(path))
            return original(*given, **named)

        monkeypatch.setattr(module, name, refusing)

    for name, paths in (("replace", 2), ("rename", 2), ("unlink", 1)):
        refuse(os, name, paths)
    for module in (builtins, io):
        refuse(module, "open", 1, reads=True)

    def open_file(file, readable=True):
        held[inode := file.stat().st_ino] = readable
        return lambda: held.pop(inode)

    return open_file


class TestImitated(HeldFileTests):
    def test_an_old_file_that_cannot_be_moved_at_all_is_never_swept(self, hold, tmp_path, monkeypatch):
        files, replace = make_files(tmp_path, "a.docx", "b.docx"), os.replace

        def open_once_placed(source, target):
            replace(source, target)
            if Path(source).name == "baru-0" and target == files[0]:
                closers.extend(hold(one) for one in (files[1], source.with_name("lama-0")))

        closers = []
        monkeypatch.setattr(os, "replace", open_once_placed)
        with pytest.raises(InputError, match=r"isinya yang lama ada di .*lama-0"):
            write_files([(one, b"baru") for one in files])
        for close in closers:
            close()
        write_files([(tmp_path / "c.docx", b"")])
        assert [one.read_bytes() for one in tmp_path.glob(".pbj-*/lama-0")] == [b"lama"]

    def test_our_own_readers_make_way_for_a_waiting_writer(self, tmp_path, monkeypatch):
        (file,) = make_files(tmp_path, "profil.yaml")
        is_waiting, read = Event(), []
        reader = Thread(target=lambda: read.append(open_files.read_whole(file)))
        monkeypatch.setattr(open_files, "PATIENCE", 60)
        monkeypatch.setattr(open_files.time, "sleep", lambda _: is_waiting.set())

        def change():
            reader.start()
            assert is_waiting.wait(30)
            file.write_bytes(b"baru")

        open_files.retry(change, file)
        reader.join()
        assert read == [b"baru"]

    def test_windows_sweeps_only_what_has_no_living_writer(self, hold, tmp_path, monkeypatch):
        make_files(tmp_path, ".pbj-mati/dipakai", ".pbj-mati/baru-0", ".pbj-sementara-x/cadangan")
        hold(make_files(tmp_path, ".pbj-hidup/dipakai", ".pbj-hidup/baru-0", ".pbj-catatan/milik orang")[0])
        monkeypatch.setattr(staging, "sys", SimpleNamespace(platform="win32"))
        write_files([(tmp_path / "a.txt", b"a")])
        assert sorted(os.listdir(tmp_path)) == [".pbj-catatan", ".pbj-hidup", "a.txt"]
        assert len(read_tree(tmp_path / ".pbj-hidup")) == 2

    def test_a_place_that_sqlite_cannot_open_is_neither_damage_nor_the_stores_fault(self, monkeypatch, capsys):
        assert main(["init", "kantor"]) == main(["template", "bapp", "--kantor", "kantor"]) == 0
        assert main(["backup", "utuh.sqlite", "--kantor", "kantor"]) == 0
        capsys.readouterr()
        monkeypatch.setattr(backup_file, "open_database", lambda _: sqlite3.connect("tidak/ada"))
        assert main(["backup", "lain.sqlite", "--kantor", "kantor"]) == 2
        assert main(["restore", "utuh.sqlite", "--kantor", "baru"]) == 2
        said = capsys.readouterr().err
        assert "lain.sqlite: cadangan tidak dapat ditulis: tidak dapat dibuka" in said
        assert "utuh.sqlite: cadangan ini belum dapat diperiksa: tidak dapat dibuka" in said
        assert "rusak" not in said
        assert "berkas.sqlite" not in said
