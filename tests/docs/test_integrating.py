"""The example applications in docs/contoh work."""

from __future__ import annotations

import io
import json
import re
import sys
import zipfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest

from pbj_rules import Offices
from tests.docs.example_clients import BEGUN, answered, send
from tests.documents.reading_word import every_text

DOCS = Path(__file__).parents[2] / "docs"


@pytest.fixture(scope="module", autouse=True)
def data(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """Where the applications, which can be imported meanwhile, keep what they store."""
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(str(DOCS / "contoh"))
        patch.setattr(sys, "dont_write_bytecode", True)  # the folder is an example to be copied
        # A worker may come back to this module, and the applications keep the folder that they first saw.
        folder = tmp_path_factory.getbasetemp() / "applications"
        folder.mkdir(exist_ok=True)
        patch.setenv("DATA", str(folder))
        yield folder


@pytest.fixture(autouse=True)
def empty_register(data: Path) -> None:
    """Workers take tests in any order, so none may meet the numbers of another. Django's tests count from the last."""
    (data / "aplikasi.sqlite").unlink(missing_ok=True)


@pytest.fixture(scope="module")
def fastapi() -> Iterator[Any]:
    from fastapi.testclient import TestClient

    app = import_module("fastapi_app")
    with TestClient(app.app) as client, app.WORKERS:
        yield client
    del sys.modules["fastapi_app"]  # its workers are shut down


@pytest.fixture(scope="module")
def django() -> Any:
    app = import_module("django_proyek")
    app.tasks.conf.task_always_eager = True
    app.tasks.conf.task_eager_propagates = True
    from django.test import Client

    return Client(headers={"host": "localhost"})


@pytest.mark.parametrize("server", ["fastapi", "django"])
def test_a_refusal_says_what_is_wrong(server: str, request: pytest.FixtureRequest) -> None:
    client = request.getfixturevalue(server)
    send(client, "put", "/kecamatan-misal/ditolak", BEGUN)
    refused = send(client, "post", "/kecamatan-misal/ditolak/jawaban", {"fakta": "hari_diminta", "nilai": "tiga"})
    assert refused.status_code == 422
    assert refused.json()["skema"] == "pbj-kesalahan/1"
    assert [problem["tempat"] for problem in refused.json()["kesalahan"]] == ["fakta.hari_diminta"]
    for unknown in ("/kecamatan-misal/tidak-ada", "/kantor-lain/ditolak"):
        assert send(client, "post", f"{unknown}/jawaban", {"fakta": "x", "nilai": 1}).status_code == 404
    assert send(client, "put", "/kantor-lain/ditolak", BEGUN).status_code == 404


@pytest.mark.parametrize("server", ["fastapi", "django"])
def test_a_broken_rule_file_is_the_servers_fault(server, request, tmp_path, monkeypatch):
    client = request.getfixturevalue(server)
    (tmp_path / "rusak/aturan").mkdir(parents=True)
    (tmp_path / "rusak/aturan/parameter.yaml").write_text("parameter: [")
    monkeypatch.setattr(f"{server}_app.OFFICES", Offices(tmp_path))
    refused = send(client, "put", "/rusak/satu", BEGUN)
    assert (refused.status_code, refused.json()) == (503, "kantor sedang tidak dapat dipakai")


def test_fastapi_gives_papers_with_the_hosts_own_numbers(fastapi: Any) -> None:
    for name, number in [("satu", "1"), ("dua", "2"), ("satu", "1")]:
        answered(fastapi, name)
        with zipfile.ZipFile(io.BytesIO(fastapi.post(f"/kecamatan-misal/{name}/naskah").content)) as papers:
            (paper,) = set(papers.namelist()) - {"naskah.json"}
            assert f"851/{number}/2021" in every_text(papers.read(paper))


def test_a_paper_that_a_worker_refuses_is_a_refusal_of_the_server(fastapi: Any) -> None:
    incomplete = {**BEGUN, "isian": {}, "fakta": {"hari_diminta": 3, "camat_setuju": True}}
    incomplete["pegawai"] = {**BEGUN["pegawai"], "sisa_cuti": 8}  # type: ignore[dict-item]
    fastapi.put("/kecamatan-misal/kurang", json=incomplete)
    refused = fastapi.post("/kecamatan-misal/kurang/naskah")
    assert refused.status_code == 422
    assert {problem["kode"] for problem in refused.json()["kesalahan"]} == {"naskah-belum-lengkap"}


def test_django_hands_the_papers_to_celery(django: Any, data: Path) -> None:
    answered(django, "tiga")
    assert django.post("/kecamatan-misal/tiga/naskah").status_code == 202
    (paper,) = (data / "kecamatan-misal" / "tiga").glob("*.docx")
    assert re.search(r"851/\d+/2021", every_text(paper.read_bytes()))


def issue(client, name, data):
    """Return what the application says of the one paper that it issues, and its file."""
    response = client.post(f"/kecamatan-misal/{name}/naskah?hanya=surat-izin-cuti")
    folder = data / "kecamatan-misal" / name
    if response.status_code != 202:
        folder = zipfile.Path(io.BytesIO(response.content))
    (paper,) = json.loads((folder / "naskah.json").read_bytes())
    return paper, (folder / paper["berkas"]).read_bytes()


def refuse(client, name, data):
    """Return the problems with which the application refuses to issue a case's papers."""
    response = client.post(f"/kecamatan-misal/{name}/naskah")
    if response.status_code == 202:
        return json.loads((data / "kecamatan-misal" / name / "kesalahan.json").read_bytes())["kesalahan"]
    assert response.status_code == 422
    return response.json()["kesalahan"]


@pytest.mark.parametrize("server", ["fastapi", "django"])
def test_a_paper_is_issued_after_a_stop_and_an_ask(server, request, data):
    client, address = request.getfixturevalue(server), "/kecamatan-misal/ditanya"
    answered(client, "sebelum-ditanya")
    before, _ = issue(client, "sebelum-ditanya", data)
    answered(client, "ditanya")
    slips = {"isian.surat-izin-cuti.alamat": "None", "isian.surat-izin-cuti.selesai": "2022-06-16"}
    send(client, "patch", address, slips)
    stop, ask = refuse(client, "ditanya", data)
    assert (stop["kode"], ask["kode"]) == ("pemeriksaan-salah", "belum-dipastikan")

    send(client, "patch", address, {stop["tempat"]: "Desa Lain", ask["tempat"]: "Cutinya diambil bertahap"})
    paper, content = issue(client, "ditanya", data)
    assert "Desa Lain" in every_text(content)
    assert int(paper["nomor"].split("/")[1]) == int(before["nomor"].split("/")[1]) + 1
    assert not (data / "kecamatan-misal/ditanya/kesalahan.json").exists()


def list_codes(paper):
    return [warning["kode"] for warning in paper["peringatan"]]


@pytest.mark.parametrize("server", ["fastapi", "django"])
def test_an_issued_paper_stands_until_it_is_corrected(server, request, data):
    client, address = request.getfixturevalue(server), "/kecamatan-misal/koreksi"
    answered(client, "koreksi")
    old, content = issue(client, "koreksi", data)
    edited = send(client, "patch", address, {"isian.surat-izin-cuti.alamat": "Desa Lain"}).json()
    assert old["nomor"] in edited["peringatan"][0]
    assert "kasus-berubah" in list_codes(client.get(f"{address}/naskah").json()[0])
    assert [problem["kode"] for problem in refuse(client, "koreksi", data)] == ["kasus-berubah"]
    assert client.get(f"{address}/naskah/surat-izin-cuti").content == content

    send(client, "patch", address, {"isian.surat-izin-cuti.koreksi": {"nomor": old["nomor"], "sebab": "Salah alamat"}})
    new, corrected = issue(client, "koreksi", data)
    assert new["nomor"] != old["nomor"]
    assert "Desa Lain" in every_text(corrected)
    assert issue(client, "koreksi", data)[1] == corrected


@pytest.mark.parametrize(("server", "saving"), [("fastapi", "save_records"), ("django", "Record.objects.bulk_create")])
def test_a_record_that_cannot_be_saved_takes_its_number_back(server, saving, request, data, monkeypatch):
    def fail(*_):
        raise OSError("disk full")

    client = request.getfixturevalue(server)
    for name in "sebelum", "gagal", "sesudah":
        answered(client, name)
    before, _ = issue(client, "sebelum", data)
    with monkeypatch.context() as patch:
        patch.setattr(f"{server}_app.{saving}", fail)
        with pytest.raises(OSError, match="disk full"):
            import_module(f"{server}_app").issue("kecamatan-misal", "gagal", None)
    after, _ = issue(client, "sesudah", data)
    assert int(after["nomor"].split("/")[1]) == int(before["nomor"].split("/")[1]) + 1
    assert "dicetak-ulang" not in list_codes(issue(client, "gagal", data)[0])


def test_two_requests_at_once_keep_one_record(fastapi):
    answered(fastapi, "serentak")
    with ThreadPoolExecutor() as threads:
        list(threads.map(import_module("fastapi_app").issue, ["kecamatan-misal"] * 2, ["serentak"] * 2, [None] * 2))
    storage = import_module("basis_data")
    with storage.transaction() as database:
        assert len(storage.load_records(database, "kecamatan-misal", "serentak")) == 1


@pytest.mark.usefixtures("django")
def test_both_applications_wait_for_a_slow_paper():
    """A request holds the lock while it renders. On a busy server that takes longer than SQLite's own five seconds."""
    from django.db import connection

    with import_module("basis_data").transaction() as plain, connection.cursor() as orm:
        for database in plain, orm:
            assert database.execute("PRAGMA busy_timeout").fetchone() == (30_000,)
