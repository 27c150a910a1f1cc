"""Restoring a backup on the page."""

import json
import re
import sqlite3
import subprocess
import sys
import tracemalloc
from contextlib import closing
from datetime import datetime, timedelta, timezone

import anyio
import httpx2
import pytest
from starlette.testclient import TestClient

from pbj_rules import Desk, InputError, Office, restore
from pbj_rules.app.admin.uploaded_backups import settle_restore
from pbj_rules.cli.main import main
from pbj_rules.office.layout import UNFINISHED
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.setup import create_blank_office
from pbj_rules.store.backup_file import read_label
from tests.app.web.admin.settings_forms import ANSWERS
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.releases.fixtures import read_archive
from tests.releases.full_office import describe_office, open_desk
from tests.support.trials import subset

RELEASED = read_archive("e8163de/office.tar.xz")
BACKUP, EXPECTED = RELEASED["cadangan.sqlite"], json.loads(RELEASED["expected.json"])
KILLED = """
import importlib, os, sys
from pbj_rules import Office
from pbj_rules.app.admin.uploaded_backups import restore_upload
from pbj_rules.office.model import get_parts
setattr(importlib.import_module(sys.argv[2]), sys.argv[3], lambda *_, **__: os._exit(9))
restore_upload(get_parts(Office.open(sys.argv[1])), "cadangan.sqlite", sys.stdin.buffer, "Sari")
"""


@pytest.fixture
def folder(tmp_path):
    create_blank_office(tmp_path / "kantor")
    Office.open(tmp_path / "kantor").store.create()
    return tmp_path / "kantor"


@pytest.fixture
def client(folder):
    return TestClient(create_app(Desk.open(folder)), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})


def upload(client, content=BACKUP, name="cadangan.sqlite", **options):
    return client.post("/cadangan/pulihkan", files={"cadangan": (name, content)}, **options)


def test_a_blank_office_takes_a_released_backup_and_works_at_once(client, folder):
    assert 'action="/cadangan/pulihkan"' in client.get("/").text
    shown = upload(client, name="aux.sqlite").text
    words = "3 paket", "tidak mencatat tanggalnya", "pengumuman-tender: 2", "Hukum Contoh", "dapat terulang"
    assert [one for one in words if one not in shown] == []
    assert "pbj re" not in shown + client.get("/cadangan").text
    assert len(client.get("/api/kasus").json()["kasus"]) == 3
    assert describe_office(open_desk(folder)) == EXPECTED
    assert not (folder / "cadangan-otomatis").exists()
    refused = upload(client)
    assert (refused.status_code, "ganti nama folder kantor" in refused.text) == (422, True)
    assert describe_office(open_desk(folder)) == EXPECTED


def test_an_office_that_was_only_set_up_is_saved_and_replaced(client, folder, tmp_path):
    client.post("/api/kantor/mulai", json=ANSWERS | {"berikut": 40}).raise_for_status()
    (folder / "impor.yaml").write_text("{}")
    profile, accounts = (folder / "profil.yaml").read_bytes(), Desk.open(folder).accounts
    key = accounts.create_key(accounts.add("admin", "Admin", "sandi yang panjang", ["administrator"]).id)
    assert "mengganti semua akun" in upload(client, headers={"Authorization": f"Bearer {key}"}).text
    assert 'action="/cadangan/pulihkan"' in client.get("/cadangan").text
    assert "yang digantikan dicadangkan" in upload(client).text
    assert describe_office(open_desk(folder)) == EXPECTED
    assert not (folder / "impor.yaml").exists()
    restore(next(folder.glob("cadangan-otomatis/*.sqlite")), tmp_path / "semula")
    assert (tmp_path / "semula" / "profil.yaml").read_bytes() == profile


def build_newer(tmp_path):
    (tmp_path / "baru").write_bytes(BACKUP)
    with closing(sqlite3.connect(tmp_path / "baru")) as database:
        database.executescript("UPDATE pbj_rules SET versi = 999; DROP TABLE cadangan_sidik")
    return (tmp_path / "baru").read_bytes()


def test_a_bad_file_is_refused_in_words_and_another_can_be_tried(client, folder, tmp_path):
    bad = {b"": "kosong", b"PK surat" * 99: "bukan buatan", BACKUP[:-9000]: "terpotong"}
    for content, words in (bad | {build_newer(tmp_path): "lebih baru"}).items():
        refused = upload(client, content)
        assert (refused.status_code, words in refused.text, 'type="file"' in refused.text) == (422, True, True)
        assert not any(one in refused.text for one in ("pbj restore", ".server"))
        assert "Siapkan kantor Anda" in client.get("/").text
    assert "belum dipilih" in client.post("/cadangan/pulihkan").text
    assert not (folder / ".server" / "unggahan").exists()
    assert upload(client).status_code == 200


def test_a_large_upload_is_not_held_in_memory(client):
    async def stream():
        yield b'--batas\r\nContent-Disposition: form-data; name="cadangan"; filename="a"\r\n\r\n'
        for _ in range(100):
            yield bytes(1_000_000)
        yield b"\r\n--batas--\r\n"

    async def send():
        headers = {**client.headers, "content-type": "multipart/form-data; boundary=batas"}
        async with httpx2.AsyncClient(transport=httpx2.ASGITransport(client.app), headers=headers) as sender:
            return await sender.post(f"{ADDRESS}/cadangan/pulihkan", content=stream())

    upload(client, b"")  # loads the office
    tracemalloc.start()
    try:
        assert "tidak dapat dipulihkan" in anyio.run(send).text
        assert tracemalloc.get_traced_memory()[1] < 30_000_000
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize(
    ("module", "step", "is_filled"),
    subset([("office.backup", "record_restore", False), ("runtime.files", "_exchange", True)], slice(1)),
)
def test_the_next_start_settles_a_killed_restore(folder, module, step, is_filled):
    command = [sys.executable, "-c", KILLED, str(folder), f"pbj_rules.{module}", step]
    assert subprocess.run(command, input=BACKUP, check=False).returncode == 9
    assert (folder / UNFINISHED).exists()
    notes = settle_restore(OfficeParts(folder), has_terminal=True)
    if is_filled:
        assert "kini selesai" in notes[0]
        assert describe_office(open_desk(folder)) == EXPECTED
    else:
        assert "Ulangi" in notes[0]
        assert Office.open(folder).profile.belum_disiapkan


def test_the_commands_mark_on_a_blank_office_is_lifted_only_without_a_terminal(folder, tmp_path):
    (tmp_path / "rusak").write_bytes(BACKUP[:9000])
    with pytest.raises(InputError):
        restore(tmp_path / "rusak", folder)
    assert settle_restore(OfficeParts(folder), has_terminal=True) == []
    assert (folder / UNFINISHED).exists()
    assert settle_restore(OfficeParts(folder), has_terminal=False)
    assert Office.open(folder).profile.belum_disiapkan


def test_a_store_or_a_backup_without_a_profile_leaves_a_blank_office_blank(client):
    assert "bukan cadangannya" in upload(client, name="berkas.sqlite").text
    assert "tidak memuat profil" in upload(client, RELEASED["kantor/berkas.sqlite"]).text
    assert upload(client).status_code == 200


def test_a_backups_time_is_shown_in_the_offices_zone(client, tmp_path, capsys):
    client.post("/api/kantor/mulai", json=ANSWERS | {"zona_waktu": "WIT"}).raise_for_status()
    (tmp_path / "c").write_bytes(client.post("/cadangan").content)
    made = datetime.fromisoformat(read_label(tmp_path / "c")["waktu"]).astimezone(timezone(timedelta(hours=9)))
    assert f"pukul {made:%H.%M}" in upload(client, (tmp_path / "c").read_bytes()).text
    assert main(["restore", str(tmp_path / "c"), "--kantor", str(tmp_path / "baru")]) == 0
    assert f"pukul {made:%H.%M} ({made:%Y-%m-%dT%H:%M:%S}+0900)" in capsys.readouterr().out


def test_automatic_backups_are_listed_by_their_time_and_not_by_their_version(client, folder):
    client.post("/api/kantor/mulai", json=ANSWERS).raise_for_status()
    names = [
        "sebelum-0.9.0-2026-12-31-080000-ffffffff.sqlite",
        "sebelum-pemulihan-2027-01-01-090000-eeeeeeee.sqlite",
        "sebelum-0.10.0-2027-01-02-070000-00000000.sqlite",
    ]
    (folder / "cadangan-otomatis").mkdir()
    for name in reversed(names):
        (folder / "cadangan-otomatis" / name).touch()
    assert re.findall(r"sebelum-\S+?\.sqlite", client.get("/cadangan").text) == names
