"""`pbj serve --buka` and the shortcut's launcher, as real processes with a stand-in browser."""

import json
import os
import socket
import sqlite3
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from time import monotonic, sleep

import httpx2
import pytest

from pbj_rules import Desk, InputError, Office, restore
from pbj_rules.app.admin.upgrading import migrate_store, upgrade_files
from pbj_rules.cli import desktop, serve
from pbj_rules.cli.main import main
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.single_instance import Claim, claim_folder
from pbj_rules.store import upgrading
from pbj_rules.store.tables import LAYOUT
from tests.releases.fixtures import read_archive, unpack
from tests.releases.full_office import describe_office, open_desk
from tests.support.trials import subset

posix = pytest.mark.skipif(os.name == "nt", reason="the stand-in browser is a shell script")


def wait_for(find):
    deadline = monotonic() + 120
    while not (found := find()):
        assert monotonic() < deadline
        sleep(0.05)
    return found


class Computer:
    """A home folder, and a browser that notes each address and stays open until the test ends."""

    def __init__(self, home, stack):
        self.home, self.office, self._stack = home, home / "PBJ" / "kantor", stack
        self.browser = home / "peramban"
        script = 'echo "$1" >> "$HOME/dibuka"; echo "$1" >&2; while [ -e "$0" ]; do sleep 0.2; done'
        self.browser.write_text(f"#!/bin/sh\n{script}\n")
        self.browser.chmod(0o700)
        stack.callback(self.browser.unlink)

    def run(self, module, *arguments, **variables):
        variables = {"HOME": str(self.home), "BROWSER": str(self.browser), "PATH": os.environ["PATH"]} | variables
        variables |= {name: value for name, value in os.environ.items() if name.startswith(("PBJ_", "PYTHON"))}
        command = [sys.executable, "-m", f"pbj_rules.cli.{module}", *arguments]
        process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env=variables)
        self._stack.enter_context(process)
        self._stack.callback(process.kill)
        return process

    def serve(self, **variables):
        return self.run("main", "serve", "--kantor", str(self.office), "--buka", "--port", "0", **variables)

    def list_opened(self, count):
        file = self.home / "dibuka"
        wait_for(lambda: file.exists() and file.read_text().count("\n") >= count)
        return file.read_text().split()


@pytest.fixture
def computer(tmp_path):
    with ExitStack() as stack:
        yield Computer(tmp_path, stack)


@contextmanager
def browse(address):
    with httpx2.Client(base_url=address.partition("?")[0], follow_redirects=True, timeout=120) as client:
        client.get(address)
        yield client


@posix
def test_two_starts_at_once_share_a_server_that_the_page_stops(computer):
    both = computer.serve(), computer.serve()
    first, second = (one.stdout.readline().strip() for one in both)
    assert computer.list_opened(2) == [first, first] == [second, second]
    (ended,) = wait_for(lambda: [one for one in both if one.poll() is not None])
    assert (ended.communicate(timeout=60)[0], ended.returncode) == ("", 0)
    state = computer.office / ".server"
    assert [one.stat().st_mode & 0o077 for one in (state, state / "alamat")] == [0, 0]
    with browse(first) as page:
        assert 'href="/berhenti"' in page.get("/").text
        assert first.partition("kunci=")[2].encode() not in page.post("/cadangan").content
        assert "Ya, hentikan" in page.get("/berhenti").text
        assert page.post("/berhenti", headers={"Origin": "http://lain.invalid"}).status_code == 403
        stranger = httpx2.post(page.base_url.join("/berhenti"))
        assert (stranger.status_code, "Klik dua kali" in stranger.text) == (401, True)
        assert "Untuk memulai lagi" in page.post("/berhenti").text
    assert [one.wait(60) for one in both] == [0, 0]
    assert not list(computer.office.glob("*.sqlite-*"))
    assert (state / "alamat").read_text() == ""


@posix
def test_a_killed_server_and_a_missing_browser_stop_nothing(computer):
    killed = computer.serve()
    (old,) = computer.list_opened(1)
    killed.kill()
    killed.wait()
    server = computer.serve(BROWSER=str(computer.home / "tidak-ada"))
    address = server.stdout.readline().strip()
    assert address != old
    assert any("peramban tidak dapat dibuka" in line for line in server.stderr)
    with browse(address) as page:
        (computer.office / "profil.yaml").write_text("kantor: [")
        assert 'href="/berhenti"' in page.get("/").text, "a broken office can be stopped too"
        assert page.post("/berhenti").status_code == 200
    assert server.wait(60) == 0


@posix
def test_only_an_administrator_stops_it(computer):
    assert main(["init", str(computer.office)]) == 0
    accounts, keys = Desk.open(computer.office).accounts, {}
    for role in ("administrator", "ppk"):
        account = accounts.add(role, role, "sandi yang panjang sekali", [role])
        keys[role] = {"Authorization": f"Bearer {accounts.create_key(account.id)}"}
    server = computer.serve()
    home = server.stdout.readline().partition("?")[0]
    assert "/berhenti" not in httpx2.get(home, headers=keys["ppk"], timeout=120).text
    assert httpx2.post(f"{home}berhenti", headers=keys["ppk"]).status_code == 403
    assert httpx2.post(f"{home}berhenti", headers=keys["administrator"]).status_code == 200
    assert server.wait(60) == 0


@posix
def test_a_stop_lets_a_restore_finish_and_a_new_start_follows_it(computer):
    server = computer.serve()
    address, later = server.stdout.readline().strip(), []

    def send_slowly():
        yield b'--batas\r\nContent-Disposition: form-data; name="cadangan"; filename="a"\r\n\r\n'
        with browse(address) as other:
            other.post("/berhenti").raise_for_status()
        later.append(computer.serve())
        yield read_archive("e8163de/office.tar.xz")["cadangan.sqlite"] + b"\r\n--batas--\r\n"

    with browse(address) as page:
        kind = {"Content-Type": "multipart/form-data; boundary=batas"}
        assert "Kantor dipulihkan" in page.post("/cadangan/pulihkan", content=send_slowly(), headers=kind).text
    assert server.wait(60) == 0
    with browse(later[0].stdout.readline().strip()) as page:
        assert len(page.get("/api/kasus").json()["kasus"]) == 3


def test_a_start_waits_for_a_server_that_is_stopping(tmp_path):
    def start():
        with claim_folder(tmp_path) as found:
            return found

    with ThreadPoolExecutor() as pool:
        with claim_folder(tmp_path) as claim:
            claim.publish("http://alamat")
            assert start() == "http://alamat"
            claim.withdraw()
            waiting = pool.submit(start)
        assert isinstance(waiting.result(60), Claim)


def test_a_service_or_a_strangers_folder_is_not_opened(tmp_path, capsys):
    assert main(["serve", "--kantor", str(tmp_path), "--buka", "--layanan"]) == 2
    assert "--buka tidak dapat dipakai bersama" in capsys.readouterr().err
    (tmp_path / "surat.txt").touch()
    assert main(["serve", "--kantor", str(tmp_path), "--buka"]) == 2
    assert [one.name for one in tmp_path.iterdir()] == ["surat.txt"]


@pytest.mark.parametrize("number", [98, 10048, 10013])
def test_a_busy_or_reserved_port_gives_way_to_a_free_one(monkeypatch, number):
    def create_server(address):
        if address[1]:
            raise OSError(number, "dipakai")
        return socket.create_server(address)

    monkeypatch.setattr(serve, "create_server", create_server)
    with serve._listening("127.0.0.1", None) as door:
        assert door.getsockname()[1]


@posix
def test_the_launcher_serves_a_blank_office_and_logs_no_key(computer):
    log = computer.home / "PBJ" / "pbj.log"
    log.parent.mkdir()
    log.write_text("baris lama\n" * 200_000)
    launcher = computer.run("desktop")
    (address,) = computer.list_opened(1)
    with browse(address) as page:
        assert "Siapkan kantor Anda" in page.get("/").text
        page.post("/berhenti")
    assert (launcher.communicate(timeout=60), launcher.returncode) == (("", ""), 0)
    assert str(computer.office) in log.read_text()
    assert address.partition("kunci=")[2] not in log.read_text()
    assert log.stat().st_size < 1_000_000


def read_format(file):
    with closing(sqlite3.connect(file)) as database:
        return database.execute("SELECT versi FROM pbj_rules").fetchone()[0]


def list_backups(office):
    return sorted((office / "cadangan-otomatis").glob("*.sqlite"))


@posix
@pytest.mark.lama
def test_an_office_of_another_version_is_backed_up_once_and_opens(computer):
    home, office = unpack("e8163de/office.tar.xz", computer.office.parent), computer.office

    def visit():
        server = computer.serve()
        with browse(server.stdout.readline().strip()) as page:
            shown = page.get("/").text + page.get("/cadangan").text
            page.post("/berhenti")
        assert server.wait(60) == 0
        return shown

    (office / "dasar.json").write_text('{"aturan/parameter.yaml": "lain"}')
    shown = visit()
    (backup,) = list_backups(office)
    assert (read_format(backup), read_format(office / "berkas.sqlite") > 7) == (7, True)
    assert f"dicadangkan ke {backup}" in shown
    assert "Pemutakhiran program mengubah bawaan" in shown
    assert "Catatan saat PBJ dimulai" not in visit()
    assert list_backups(office) == [backup]
    (office / ".server" / "versi").write_text("0.0.1")
    assert "dicadangkan ke" in visit()
    assert len(list_backups(office)) == 2
    restore(backup, home / "pulih")
    for folder in (office, home / "pulih"):
        assert describe_office(open_desk(folder)) == json.loads((home / "expected.json").read_text())


def test_nothing_migrates_without_its_backup(tmp_path, capsys):
    office = unpack("e8163de/office.tar.xz", tmp_path) / "kantor"
    (office / "cadangan-otomatis").touch()
    assert main(["serve", "--kantor", str(office), "--port", "0"]) == 2
    assert "cadangannya tidak dapat dibuat" in capsys.readouterr().err
    assert read_format(office / "berkas.sqlite") == 7


def test_the_upgrade_command_says_why_its_backup_failed(tmp_path, capsys):
    office = unpack("e8163de/office.tar.xz", tmp_path) / "kantor"
    (office / "cadangan-otomatis").touch()
    assert main(["upgrade", str(office)]) == 1
    said = capsys.readouterr().out
    assert "basis data belum dimutakhirkan" in said
    assert "cadangan-otomatis: cadangan tidak dapat ditulis" in said
    assert read_format(office / "berkas.sqlite") == 7


def test_failing_migrations_keep_one_backup_of_the_same_data(tmp_path, monkeypatch):
    office = unpack("e8163de/office.tar.xz", tmp_path) / "kantor"
    monkeypatch.setitem(upgrading.STEPS, 9, lambda _: int("rusak"))

    def start():
        with pytest.raises(InputError):
            list(migrate_store(OfficeParts(office), always_back_up=False))
        return {file: file.read_bytes() for file in list_backups(office)}

    first = start()
    assert (len(first), start()) == (1, first)
    (office / "logo.png").unlink()  # work went on in the old release
    assert start().items() > first.items()


def test_an_upgrades_copy_has_no_key(tmp_path):
    office = unpack("0be4d61/files.tar.xz", tmp_path / "lama").parent / "kantor"
    assert main(["init", str(office)]) == 0
    (office / "naskah" / "hps.docx").write_bytes(next(tmp_path.glob("lama/doc_templates/hps.docx")).read_bytes())
    with claim_folder(office) as claim:
        claim.publish("http://alamat/?kunci=rahasia")
        assert any("Salinan yang lama" in note for note in upgrade_files(office, None, is_new_here=True))
    (copy,) = tmp_path.glob("kantor.sebelum-*/kantor")
    assert not (copy / ".server").exists()


def damage_profile(office, _monkeypatch):
    (office / "profil.yaml").write_text("kantor: [")


def advance_store(office, _monkeypatch):
    with Desk.open(office).office().store.writing() as kept:
        kept.connection.execute(LAYOUT.update().values(versi=999))


@pytest.mark.parametrize(
    ("damage", "words"),
    [
        (damage_profile, ["profil.yaml", "Notepad", "Pulihkan dari cadangan"]),
        (advance_store, ["lebih baru", "Pasang PBJ versi terbaru"]),
        (lambda _, patch: patch.setitem(sys.modules, "uvicorn", None), ["uvicorn", "Pasang ulang"]),
        (lambda _, patch: patch.setitem(sys.modules, "pbj_rules.cli.commands", None), ["Pasang ulang"]),
    ],
)
def test_the_launcher_says_why_it_cannot_start(tmp_path, monkeypatch, damage, words):
    office, shown = tmp_path / "PBJ" / "kantor", []
    assert main(["init", str(office)]) == 0
    for name in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(name, str(tmp_path))
    monkeypatch.setattr(desktop, "show_message", shown.append)
    damage(office, monkeypatch)
    assert desktop.main() == 1
    (message,) = shown
    assert [one for one in (*words, "pbj.log") if one not in message] == []
    assert "`pbj " not in message
    assert "pip" not in message.split()


@pytest.mark.parametrize("name", subset(["profil.yaml.txt", "Profil.yml", "profil.txt", "profil"], slice(1)))
def test_a_renamed_profile_does_not_become_the_example(tmp_path, name):
    assert main(["init", str(tmp_path / "k")]) == 0
    desk = Desk.open(tmp_path / "k")
    assert desk.office().profile
    (tmp_path / "k/profil.yaml").rename(tmp_path / "k" / name)
    for load in (desk.office, lambda: Office.open(tmp_path / "k").profile):
        with pytest.raises(InputError, match=f"profil kantor hilang.*Ganti nama {name} "):
            load()
    assert main(["check", "--kantor", str(tmp_path / "k")]) != 0
    (tmp_path / "k" / name).unlink()
    assert Office.open(tmp_path / "k").profile.examples.is_demo


@posix
def test_a_profile_that_was_served_may_not_vanish(computer):
    computer.serve()
    with browse(computer.list_opened(1)[0]) as client:
        (computer.office / "profil.yaml").unlink()
        refused = client.get("/")
    assert (refused.status_code, "profil kantor hilang" in refused.text) == (503, True)
