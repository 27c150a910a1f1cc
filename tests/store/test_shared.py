"""Servers on one store know the same jobs and wrong passwords, and refuse folders that differ."""

import shutil
from threading import Event
from time import time

import pytest
from starlette.testclient import TestClient

from pbj_rules import Desk, Office, back_up, create_app
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.errors import StoreUnavailableError
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.jobs import MAX_RUNNING
from pbj_rules.store.copying import count_rows
from pbj_rules.store.shared.jobs import JobBoard
from tests.app.web.admin.imports import SIRUP, fields
from tests.app.web.application import KEY
from tests.office.stores import PATTERN, poll
from tests.store.conftest import quick_on

postgresql_only = pytest.mark.parametrize("address", ["postgresql"], indirect=True)


@pytest.fixture
def folder(tmp_path):
    write_office(tmp_path / "a")
    return tmp_path / "a"


@pytest.fixture
def first(folder, address):
    desk = Desk.open(folder, database=address)
    desk.begin({"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01"}, "A")
    desk.package(1)
    return desk


def copy(folder, address):
    return Desk.open(shutil.copytree(folder, folder.with_name("b")), database=address)


def edit(folder, name="profil.yaml"):
    (folder / name).parent.mkdir(exist_ok=True)
    with (folder / name).open("a") as file:
        file.write("\n# diubah\n")


def serve(folder, address):
    app = create_app(Desk.open(folder, database=address), KEY)
    return TestClient(app, "http://127.0.0.1", headers={"Authorization": f"Bearer {KEY}"}, follow_redirects=False)


@quick_on("postgresql")
def test_a_copy_serves_only_while_it_is_the_same(first, folder, address):
    second = copy(folder, address)
    assert second.package(1).id == 1
    first.settings.change(PATTERN)
    for act in (lambda: second.package(1), lambda: second.fill(1, "B", {"paket.nama": "b"})):
        with pytest.raises(StoreUnavailableError, match=r"berbeda dari .*: profil\.yaml"):
            act()
    edit(folder.with_name("b"))
    with pytest.raises(StoreUnavailableError):
        second.package(1)
    shutil.copy(folder / "profil.yaml", folder.with_name("b"))
    assert second.package(1).stored.revision == first.package(1).stored.revision == 1


@postgresql_only
@pytest.mark.parametrize("name", ["aturan/parameter.yaml", "naskah/hps.docx"])
def test_commands_refuse_a_copy_that_differs_from_the_start(name, first, folder, address, capsys):
    other = shutil.copytree(folder, folder.with_name("b"))
    (other / name).parent.mkdir(exist_ok=True)
    rule = b"parameter: [{id: kuorum_penawaran, nilai: 2}]"
    (other / name).write_bytes(Office.open().templates.files["hps"].read_bytes() if "hps" in name else rule)
    with pytest.raises(StoreUnavailableError, match=name):
        get_parts(Office.open(other, register=address)).numbering(final=True)
    assert main(["serve", "--kantor", str(other), "--database", address, "--port", "0"]) == 2
    assert "--folder-utama" in capsys.readouterr().err
    first.package(1)
    get_parts(Office.open(other, register=address)).folder_guard.verify(adopt=True)
    with pytest.raises(StoreUnavailableError, match=name):
        first.package(1)


@quick_on("postgresql")
def test_the_one_folder_may_be_edited_and_moved(first, folder, address):
    edit(folder)
    first.package(1)
    moved = folder.rename(folder.with_name("pindah"))
    edit(moved)
    assert Desk.open(moved, database=address).package(1).id == 1


def test_a_file_inside_an_office_goes_by_that_office(folder):
    Desk.open(folder).begin({"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01"}, "A")
    second = copy(folder, str(folder / "berkas.sqlite"))
    second.package(1)
    edit(folder)
    with pytest.raises(StoreUnavailableError, match="berbeda dari"):
        second.package(1)
    assert Desk.open(folder.with_name("b")).package(1).id == 1  # on its own copy of the store


@postgresql_only
def test_an_office_with_its_own_series_may_share_the_database(first, folder, address):
    second = copy(folder, address)
    Desk.open(folder.with_name("b")).settings.change({"nomor": {"deret_sendiri": True}})
    assert second.office().profile.nomor.deret_sendiri
    assert second.package(1).id == first.package(1).id


@postgresql_only
def test_any_server_answers_for_a_job(folder, address, monkeypatch):
    one, other = serve(folder, address), serve(folder, address)

    def finish(started):
        return poll(lambda: (job := other.get(started.headers["location"]).json())["keadaan"] != "berjalan" and job)

    assert finish(one.post("/api/impor?ambil=tidak", content=SIRUP))["hasil"]["baru"] == 2
    assert len(finish(one.post("/api/impor", content=b""))["kesalahan"]) == 1
    monkeypatch.setattr("pbj_rules.app.web.jobs._WAIT_SECONDS", 0)
    form = fields(other.post("/impor", data={"tabel": SIRUP}).text) | {"ambil": "baru"}
    answer = one.post("/impor", data=form, headers={"Accept": "text/html"})
    assert poll(lambda: other.get(answer.headers["location"]).headers.get("location")) == "/"
    assert len(other.get("/api/kasus").json()["kasus"]) == 2
    assert [other.get(f"/api/proses/{job}").status_code for job in ("x", "%00")] == [404, 404]


@postgresql_only
def test_jobs_are_private_few_and_lapse_with_their_process(store, monkeypatch):
    board, gate = JobBoard(store), Event()
    with store.writing() as kept:  # as an import does
        first, *_, last = (
            board.start("ani", "", lambda _: gate.wait(60), lambda _: b"ya") for _ in range(MAX_RUNNING + 1)
        )
        assert not any(count_rows(kept.connection).values())  # so a restore may still fill it
    assert (board.find("ani", first.id).result, board.find("budi", first.id), last) == (None, None, None)
    with monkeypatch.context() as patch:
        patch.setattr(JobBoard, "_publish", lambda *_: False)
        patch.setattr("pbj_rules.store.shared.jobs.time", lambda: time() + 60)
        assert board.find("ani", first.id) is None
    gate.set()
    assert poll(lambda: board.find("ani", first.id).result) == b"ya"


@quick_on("postgresql")
def test_wrong_passwords_add_up_over_servers(folder, address, monkeypatch):
    monkeypatch.setattr("pbj_rules.store.shared.attempts._MOST", 2)
    servers = [serve(folder, address) for _ in range(2)]
    answers = [one.post("/masuk", data={"nama": "ani", "sandi": "salah"}).text for one in servers * 2]
    assert ["banyak percobaan" in one for one in answers] == [False, False, True, True]


@postgresql_only
def test_a_takeover_is_logged_fails_the_health_check_and_ends_with_its_folder(first, folder, address, tmp_path):
    second, server = copy(folder, address), serve(folder, address)
    second.package(1)
    edit(folder.with_name("b"))
    second.package(1)
    assert server.get("/api/sehat").status_code == 503
    assert "berbeda dari" in back_up(Office(first.office()), tmp_path / "cadangan").notes[-1]
    shutil.rmtree(folder.with_name("b"))
    assert server.get("/api/sehat").status_code == 200
    taken = [one.rincian["folder"][-2:] for one in first.events().peristiwa if one.jenis == "folder-berlaku"]
    assert taken == ["/b", "/a"]
