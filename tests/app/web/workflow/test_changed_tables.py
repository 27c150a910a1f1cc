"""New tax rates and holidays move the due dates of open packages, and leave closed packages as they were."""

import io
import json
from datetime import UTC, date, datetime
from zipfile import ZipFile

import pytest
from attrs import evolve
from sqlalchemy import update

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.runtime.resources import templates_directory
from pbj_rules.store.tables import CLOSED
from tests.app.packages_in_work import PURCHASE, WHO, issue_all, load_unnumbered
from tests.app.web.accounts import connect
from tests.app.web.application import NOW
from tests.app.web.pages import words_of
from tests.support.staff import load_tender, staff_office
from tests.support.trials import subset

HOLIDAY = "naskah-bertanggal-hari-libur"
WAITING = {"sop": "prakualifikasi", "tanggal": "2026-04-13", "fakta": {"jumlah_peserta": 5}}


@pytest.fixture
def desk(own_folder):
    """One that notices edited files."""
    return Desk(Desk.open(own_folder).office, lambda: NOW)


def change_tables(desk, folder):
    table = (templates_directory() / "isian/bagian/tarif-ppn.yaml").read_text()
    (folder / "isian/bagian").mkdir(parents=True, exist_ok=True)
    (folder / "isian/bagian/tarif-ppn.yaml").write_text(table.replace('11, sumber: "12%', '12, sumber: "12%'))
    day = desk.package(1).case.isian["nota-pesanan"]["tanggal"]
    desk.settings.change({"kalender": {"libur": {str(day): "Hari Jadi"}}})


def list_findings(desk):
    return [one.id for one in desk.package(1).result.pemeriksaan]


def read_everything(program):
    state = program.get("/api/kasus/1").json()
    archive = ZipFile(io.BytesIO(program.get("/api/kasus/1/arsip.zip").content))
    pages = [words_of(program.get(page).text, "body") for page in ("/paket/1", "/paket/1/naskah/nota-pesanan")]
    return state, archive.read("SHA256SUMS"), pages


@pytest.mark.parametrize("act", subset(["archive", "cancel"], slice(1)))
def test_a_closed_package_keeps_its_findings_until_it_is_reopened(desk, program, own_folder, act):
    desk.begin(load_unnumbered(PURCHASE), WHO)
    assert issue_all(evolve(desk, now=lambda: datetime(2026, 10, 13, 3, tzinfo=UTC)), 1) == []
    getattr(desk.closing, act)(1, WHO, "sudah selesai")
    before = read_everything(program)
    change_tables(desk, own_folder)
    assert read_everything(program) == before
    assert "temuan_dihitung" not in before[0]
    desk.closing.reopen(1, WHO, "ada koreksi")
    assert {HOLIDAY} < set(list_findings(desk))


def test_findings_of_a_package_that_a_release_closed_are_dated_and_then_kept(desk, program, own_folder):
    desk.begin(load_unnumbered(PURCHASE), WHO)
    desk.closing.archive(1, WHO, "sudah selesai")
    with desk.office().store.writing() as kept:
        kept.connection.execute(update(CLOSED).values(temuan=None))
    assert program.get("/api/kasus/1").json()["temuan_dihitung"] == "2020-04-01"
    change_tables(desk, own_folder)
    assert list_findings(desk) == []
    assert "diperiksa lagi pada 1 April 2020" in words_of(program.get("/paket/1").text, "temuan-dihitung")


def test_stored_findings_keep_secrets(desk, monkeypatch):
    desk = staff_office(Office(desk.office()), monkeypatch)
    file = load_tender()
    file["isian"]["hps"]["rincian"][0]["jumlah"] = 987_654_321
    file["isian"]["hps"]["tanggal"] = "2020-06-06"
    desk.begin(file, WHO)
    connect(desk, "administrator").post("/pemisahan-tugas", data={"aktif": "true"})
    readers = [connect(desk, login) for login in ("ppk", "pjphp-pphp")]
    before = [one.get("/api/kasus/1").json()["hasil"] for one in readers]
    assert ["987.654.321" in json.dumps(one) for one in before] == [True, False]
    assert HOLIDAY in [one["id"] for one in before[1]["pemeriksaan"]]
    assert readers[0].post("/api/kasus/1/keadaan", json={"keadaan": "diarsipkan", "alasan": "sudah selesai"}).is_success
    assert [one.get("/api/kasus/1").json()["hasil"] for one in readers] == before


@pytest.mark.parametrize("by_hand", [False, True])
def test_due_dates_follow_a_new_holiday(desk, own_folder, by_hand):
    for name in "abcdefg":  # more than one request evaluates otherwise
        desk.begin({"kasus": name, **WAITING}, WHO)
    assert len(desk.search(tenggat=date(2026, 5, 8)).kasus) == 7
    if by_hand:
        with (own_folder / "profil.yaml").open("a") as profile:
            profile.write("\nkalender: {libur: {2026-05-08: Hari Jadi}}\n")
    else:
        desk.settings.change({"kalender": {"libur": {"2026-05-08": "Hari Jadi"}}})
    assert desk.search(tenggat=date(2026, 5, 8)).kasus == ()
    assert [one.tenggat for one in desk.search().kasus] == [date(2026, 5, 11)] * 7
    assert not desk.search().belum_dinilai
