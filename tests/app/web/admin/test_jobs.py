"""Long imports show progress and let others work."""

from threading import Event

import pytest
from lxml.html import fromstring

from pbj_rules import Office
from pbj_rules.app.admin.importing import import_packages
from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.runtime.jobs import MAX_RUNNING, Jobs, ignore_progress
from tests.app.web.admin.imports import CASE, SIRUP, fields, finish
from tests.support.staff import UNIT, staff_office


@pytest.fixture(autouse=True)
def small_batches(monkeypatch):
    monkeypatch.setattr("pbj_rules.app.admin.import_batches._BATCH", 1)


def test_only_the_owner_finds_a_job_and_few_run_at_once():
    jobs, gate = Jobs(), Event()
    first, *_, last = [jobs.start("ani", "", lambda _: gate.wait(60)) for _ in range(MAX_RUNNING + 1)]
    gate.set()
    assert (jobs.find("ani", first.id), jobs.find("budi", first.id), last) == (first, None, None)


def test_a_browser_sees_progress_while_a_colleague_adds_one_of_the_packages(desk, program, monkeypatch):
    preview = program.post("/impor", data={"tabel": SIRUP}).text
    assert fromstring(preview).xpath("//main//form/@action") == ["/impor"]
    paused, gate = Event(), Event()
    monkeypatch.setattr("pbj_rules.app.web.jobs._WAIT_SECONDS", 0)
    monkeypatch.setattr(
        "pbj_rules.app.admin.import_batches.sleep", lambda pause: pause and (paused.set(), gate.wait(60))
    )
    form = fields(preview) | {"ambil": "baru"}
    started = program.post("/impor", data=form, headers={"Accept": "text/html"}, follow_redirects=False)
    assert paused.wait(60)
    assert "Menyimpan paket: 1 dari 2" in program.get(started.headers["location"]).text
    desk.begin(CASE | {"paket": {"kode_rup": "45000002"}}, "Rekan")
    gate.set()
    assert finish(program, started, "page/").headers["location"] == "/"
    assert [one.file["paket"]["kode_rup"] for one in desk.packages()] == ["45000002", "45000001"]


def test_a_program_follows_its_import(desk, program):
    for take, new, stored in (("tidak", 2, 0), ("baru", 2, 2), ("baru", 0, 2)):
        result = finish(program, program.post(f"/api/impor?ambil={take}", content=SIRUP), "api/").json()["hasil"]
        assert (result["baru"], len(result["ditolak"]), len(desk.packages())) == (new, 1, stored)
    failed = finish(program, program.post("/api/impor", content=b""), "api/").json()
    assert (failed["keadaan"], len(failed["kesalahan"])) == ("gagal", 1)


def test_a_refusal_in_a_later_batch_stores_nothing(desk, monkeypatch):
    desk = staff_office(Office(desk.office()), monkeypatch)
    desk.accounts.separate_duties("administrator")
    own = f"Nama Paket;Satuan Kerja\nMeja;{UNIT}\nKursi;{UNIT}\n".encode()
    with pytest.raises(NotAllowedError):
        import_packages(desk.as_account("ppk"), own + b"Lemari;Dinas Lain\n", "", "baru", ignore_progress)
    assert desk.packages() == ()
    import_packages(desk.as_account("ppk"), own, "", "baru", ignore_progress)
    assert len(desk.packages()) == 2
