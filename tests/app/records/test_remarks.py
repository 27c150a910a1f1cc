"""The points of a review in a stored package."""

import json
from io import BytesIO
from zipfile import ZipFile

import docx
import pytest
from attrs import evolve
from starlette.testclient import TestClient

from pbj_rules import Desk
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.refusals import NotAllowedError, ReasonRequiredError
from pbj_rules.cli.main import main
from tests.app.offices import borrow_office
from tests.app.records.refusals import refuse
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.support.desk_fixtures import JANUARY
from tests.support.reviewer import Draft, load_short_case
from tests.support.staff import staff_office


@pytest.fixture
def desk(tmp_path_factory, monkeypatch):
    with borrow_office(tmp_path_factory) as office:
        desk = evolve(staff_office(office, monkeypatch), now=lambda: JANUARY)
        desk.begin(load_short_case(), "Staf")
        yield desk


@pytest.fixture
def draft(desk):
    return Draft(desk.download(1, "hps")).edit("Rp2.<4>00", "5")


def upload(desk, draft):
    return desk.remarks.upload(1, "Sari", "hps.docx", draft.save())


def test_open_points_block_approval_only(desk, draft):
    seal = desk.sign(1, "Sari", desk.review(1).seal, agreed=True).seal
    upload(desk, draft)
    assert not desk.review(1).has_changed
    assert refuse(desk.sign, 1, "Sari", seal, agreed=True) == "catatan-masih-terbuka"
    desk.sign(1, "Sari", seal, agreed=False, note="Lihat catatan")
    assert refuse(desk.remarks.decline, 1, "Staf", 1, " ") == "teks-kosong"
    desk.remarks.decline(1, "Staf", 1, "Sesuai DPA")
    assert refuse(desk.remarks.accept, 1, "Staf", 1) == "catatan-sudah-ditutup"
    assert desk.sign(1, "Sari", seal, agreed=True).signed[0].agreed


def test_accepting_spares_issued_papers_and_can_be_undone(desk, draft):
    issued = desk.issue(1, "Staf", "hps").content
    upload(desk, draft.edit("transpor", "darat"))
    assert "sudah terbit dengan nilai lama, jadi perlu dikoreksi" in desk.remarks.preview(1)[1][0]
    desk.remarks.accept(1, "Staf", 1)
    package = desk.package(1)
    assert (package.typed.paket["pagu"], [one.naskah for one in package.pending]) == (2_500_000_000, ["hps"])
    assert "dua miliar empat ratus juta" in Sheet(package, "laporan-reviu-spek-rab").html
    assert desk.download(1, "hps") == issued
    assert refuse(desk.remarks.accept, 1, "Staf", 2) == "usulan-naskah-terbit"
    assert desk.undo(1, "Staf").case.paket["pagu"] == 2_400_000_000
    assert desk.remarks.list(1)[0].is_open
    commented = Draft(issued).comment("Lokasi", "Cek")
    assert desk.verify(commented.save()).catatan_kantor == "tulisan-sama"
    assert [one.remark.teks for one in upload(desk, commented)[1]] == ["Cek"]


def test_a_copy_with_one_more_comment_adds_only_that(desk, draft):
    upload(desk, draft.comment("Lokasi", "Cek"))
    desk.remarks.accept(1, "Staf", 2)
    assert [one.remark.kutipan for one in upload(desk, draft.comment("Volume", "Cek"))[1]] == ["Volume"]
    revision = desk.package(1).revision
    assert (upload(desk, draft)[1], desk.package(1).revision) == ((), revision)


def test_an_older_draft_is_compared_with_its_own_state(desk, draft):
    desk.fill(1, "Staf", {"paket.pagu": 2_600_000_000, "kasus": "nama-baru"})
    desk.fill(1, "Staf", {"isian.hps.rincian[1]": None})
    found, added = upload(desk, draft.edit("Gudang", "Aula", None).edit("3 <unit>", "buah"))
    places = [one.remark.sumber[0].tempat for one in added]
    assert (found.keadaan, places) == ("lama", ["paket.lokasi", "paket.pagu", "isian.hps.rincian[1].volume"])
    assert desk.remarks.accept(1, "Staf", 1).keadaan == "diterima"
    assert [refuse(desk.remarks.accept, 1, "Staf", point) for point in (2, 3)] == ["usulan-usang"] * 2


def test_foreign_files_are_refused(desk):
    desk.begin(load_short_case() | {"kasus": "lain"}, "Staf")
    docx.Document().save(letter := BytesIO())
    files = (desk.download(2, "hps"), letter.getvalue(), b"%PDF")
    refused = [refuse(desk.remarks.upload, 1, "Sari", "a.docx", one) for one in files]
    assert refused == ["draf-paket-lain", "draf-tidak-dikenal", "berkas-word-rusak"]


def test_duties_secrets_and_records(desk, draft, tmp_path):
    upload(desk, draft.comment("Volume", "Kemahalan"))
    desk.accounts.separate_duties("administrator")
    pokja = desk.as_account("pokja")
    with pytest.raises(ReasonRequiredError):
        pokja.remarks.accept(1, "", 2)
    with pytest.raises(ReasonRequiredError):
        pokja.remarks.decline(1, "", 1, "Wajar")
    with pytest.raises(NotAllowedError):
        desk.as_account("ukpbj").remarks.list(1)
    pokja.acting_for("ppk", "Cuti").remarks.decline(1, "", 1, "Sudah ditawar")
    for login, sees in (("auditor", True), ("ukpbj", False)):
        archive = ZipFile(BytesIO(desk.as_account(login).attachments.export(1)))
        for name in ("indeks.html", "riwayat.json"):
            assert [words in archive.read(name) for words in (b"Kemahalan", b"Sudah ditawar")] == [sees] * 2
    desk.back_up(tmp_path / "cadangan.zip")
    assert main(["restore", str(tmp_path / "cadangan.zip"), "--kantor", str(tmp_path / "pulih")]) == 0
    assert [one.keadaan for one in Desk.open(tmp_path / "pulih").remarks.list(1)] == ["ditolak", "terbuka"]


def test_command_line_and_api_agree(desk, draft, tmp_path, capsys):
    (file := tmp_path / "hps.docx").write_bytes(draft.save())
    assert main(["review", "--catatan", "--json", str(file), "--kantor", str(desk.office().folder)]) == 0
    api = TestClient(create_app(desk), f"{ADDRESS}/api/kasus/1", headers={"Authorization": f"Bearer {KEY}"})
    uploaded = api.post("catatan/unggah", content=file.read_bytes()).json()
    assert uploaded["catatan"] == json.loads(capsys.readouterr().out)["catatan"]
    assert api.post("catatan/1", json={"keadaan": "diterima"}).json()["usulan"] == "2.500.000.000"
    written = api.post("catatan", json={"teks": "Cek", "naskah": "hps", "kutipan": "gudang  dinas"}).json()
    assert written["sumber"][0]["tempat"] == "paket.lokasi"
    assert api.post("catatan", json={"teks": "Cek", "naskah": "bukan"}).status_code in (404, 422)
    assert api.get("tinjauan").json()["catatan_terbuka"] == 1
