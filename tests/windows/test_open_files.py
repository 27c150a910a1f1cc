"""Open files, network paths, wildcards and long paths, on Windows itself."""

from __future__ import annotations

import ctypes
import os
import shutil
import stat
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Event

import pytest

from pbj_rules import InputError
from pbj_rules.cli.main import main
from pbj_rules.runtime import file_names
from pbj_rules.runtime.file_views import read_bytes
from pbj_rules.runtime.files import open_scratch, write_files
from pbj_rules.runtime.sqlite_files import is_on_network
from tests.runtime.held_files import HeldFileTests, make_files

pytestmark = pytest.mark.skipif(sys.platform != "win32", reason="needs Windows")


@pytest.fixture
def hold():
    kernel, handles = ctypes.WinDLL("kernel32", use_last_error=True), []
    kernel.CreateFileW.restype = ctypes.c_void_p

    def close(handle):
        handles.remove(handle)
        kernel.CloseHandle(ctypes.c_void_p(handle))

    def open_file(file, readable=True):
        # As Word does: to read and write, sharing only reads.
        handle = kernel.CreateFileW(str(file), ctypes.c_uint32(0xC0000000), int(readable), None, 3, 0, None)
        assert handle != ctypes.c_void_p(-1).value, ctypes.get_last_error()
        handles.append(handle)
        return lambda: close(handle)

    yield open_file
    for handle in handles[:]:
        close(handle)


class TestOnWindows(HeldFileTests):
    pass


def test_saving_goes_on_while_others_read(tmp_path):
    (file,) = make_files(tmp_path, "profil.yaml")
    done = Event()

    def read():
        while not done.wait(0.005):
            assert read_bytes(file) in (b"lama", b"baru")

    with ThreadPoolExecutor(4) as pool:
        readers = [pool.submit(read) for _ in range(4)]
        try:
            for _ in range(60):
                write_files([(file, b"baru")])
        finally:
            done.set()
    assert [reader.exception() for reader in readers] == [None] * 4
    assert os.listdir(tmp_path) == ["profil.yaml"]


def test_leftovers_are_swept_but_not_a_living_writers(tmp_path):
    with open_scratch(tmp_path) as scratch:
        make_files(tmp_path, ".pbj-mati/dipakai", ".pbj-mati/baru-0")
        make_files(tmp_path, "a.txt")
        assert sorted(os.listdir(tmp_path)) == [scratch.name, "a.txt"]
    assert os.listdir(tmp_path) == ["a.txt"]


def test_a_read_only_file_is_refused_before_anything_is_kept(tmp_path):
    (file,) = make_files(tmp_path, "a.docx")
    file.chmod(stat.S_IREAD)
    with pytest.raises(InputError, match="Read-only"):
        write_files([(file, b"baru")], when_staged=pytest.fail)


def test_a_path_that_windows_cannot_take_is_refused_in_words(tmp_path, monkeypatch):
    monkeypatch.setattr(file_names, "_allows_long_paths", lambda: False)
    for name, said in (("x" * 230, "terlalu panjang"), ("aux/a.docx", "`aux` tidak"), ("nul.docx", "`nul.docx`")):
        with pytest.raises(InputError, match=said):
            write_files([(tmp_path / name, b"")])
    assert os.listdir(tmp_path) == []


@pytest.fixture
def share():
    """A network path to a local folder: Wine takes its shares from a folder of its prefix."""
    home = os.environ.get("WINECONFIGDIR", "").removeprefix("\\??\\")
    if not home:
        pytest.skip("needs Wine, to make a share")
    name = f"pbj-{os.urandom(4).hex()}"
    folder = Path(home, "dosdevices", "unc", name, "arsip")
    folder.mkdir(parents=True)
    yield Path(f"\\\\{name}\\arsip\\")
    shutil.rmtree(folder.parent)


def test_a_backup_goes_to_a_share_and_comes_back(share, tmp_path):
    office, file = str(tmp_path / "kantor"), str(share / "c #1.sqlite")
    assert main(["init", office]) == main(["template", "bapp", "--kantor", office]) == 0
    assert main(["backup", file, "--kantor", office]) == 0
    assert main(["restore", file, "--kantor", str(tmp_path / "baru")]) == 0
    assert (tmp_path / "baru" / "naskah" / "bapp.docx").is_file()
    assert os.listdir(share) == ["c #1.sqlite"]
    assert is_on_network(file)
    assert not is_on_network(office)


@pytest.mark.parametrize("name", ["kantor web", "Barang & Jasa (1)", "C:\\a b\\", "50% jadi"])
def test_a_quoted_path_survives_cmd(name):
    line = f'"{sys.executable}" -c "import sys; print(sys.argv[1:])" {file_names.quote_path(name)}'
    ran = subprocess.run(line, shell=True, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60)
    assert ran.stdout.strip() == str([name])
