"""An office's own `salah` holds back the papers that print its values, or all if none does."""

import json

import pytest
from starlette.testclient import TestClient

from pbj_rules import InputError, Office, with_values
from pbj_rules.app.desk import Desk
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.documents.guards.cases import issue_paper, list_warned
from tests.journeys.calculating.offices import write_files
from tests.office.issuing.cases import NOW, load

DATED = """
sejak: 2020-01-02
dasar_hukum: Perbup 11/2020
isian_kasus: [{id: paket.tkdn, judul: TKDN, tipe: jumlah}]
pemeriksaan: [{id: tkdn-kurang, tingkat: salah, dasar: [naskah], bila: paket.tkdn < 25, pesan: TKDN kurang.}]
"""
UNDATED_FIELDS = "isian_kasus: [{id: paket.bmp, judul: BMP, tipe: jumlah}]"
UNDATED_CHECKS = """
pemeriksaan:
  - {id: bmp-kurang, tingkat: salah, dasar: [naskah], bila: paket.bmp < 10, pesan: BMP kurang.}
  - {id: penjelasan-malam, tingkat: salah, dasar: [naskah], bila: bapp.waktu memuat "malam", pesan: Bukan jam kerja.}
  - {id: bmp-paket-besar, tingkat: salah, dasar: [naskah], bila: pemenang.harga > 1 dan paket.bmp = 11, pesan: Kurang.}
"""
FIRST, LAST = "pengumuman-tender", "laporan-hasil-pemilihan"
TENDER = load("mulai/pemenang-oleh-pokja", {"paket.tkdn": 25, "paket.bmp": 10})
LOW_CONTENT = with_values(TENDER, {"paket.tkdn": 24})
UNPRINTED = {"tkdn-kurang": LOW_CONTENT, "bmp-kurang": with_values(TENDER, {"paket.bmp": 9})}


@pytest.fixture(scope="module")
def strict_office(tmp_path_factory):
    folder = tmp_path_factory.mktemp("ketat") / "kantor"
    write_office(folder)
    files = {
        "aturan/tkdn.yaml": DATED,
        "aturan/isian-kasus.yaml": UNDATED_FIELDS,
        "aturan/pemeriksaan.yaml": UNDATED_CHECKS,
    }
    return Office.open(write_files(folder, files))


@pytest.mark.parametrize("paper", [FIRST, LAST])
@pytest.mark.parametrize("check", UNPRINTED)
def test_an_error_that_no_paper_prints_holds_every_paper(strict_office, check, paper):
    with pytest.raises(InputError, match=check):
        issue_paper(UNPRINTED[check], paper, strict_office)


def test_a_case_at_the_limit_issues(strict_office):
    assert issue_paper(TENDER, FIRST, strict_office).nomor


def test_an_error_that_a_paper_prints_holds_that_paper_alone(strict_office):
    case = with_values(TENDER, {"isian.bapp.waktu": "pukul 20.00 malam"})
    with pytest.raises(InputError, match="penjelasan-malam"):
        issue_paper(case, "bapp", strict_office)
    assert issue_paper(case, FIRST, strict_office).nomor


def test_an_error_that_papers_print_in_part_warns_the_other_papers(strict_office):
    drafts = strict_office.prepare(with_values(TENDER, {"paket.bmp": 11}), issued=()).render()
    levels = [dict(list_warned(draft)).get("bmp-paket-besar") for draft in drafts]
    assert set(levels) == {"salah", "periksa"}


@pytest.mark.parametrize("check", UNPRINTED)
def test_a_reason_lifts_the_hold(strict_office, check):
    case = with_values(UNPRINTED[check], {"alasan": {check: "Belum ada produk dalam negeri"}})
    assert list_warned(issue_paper(case, FIRST, strict_office)) == [(check, "periksa")]


def test_the_command_writes_no_final_paper(strict_office, tmp_path, capsys):
    file, out = tmp_path / "kasus.json", tmp_path / "jadi"
    file.write_text(json.dumps(LOW_CONTENT, default=str), "utf-8")
    assert main(["run", str(file), "--kantor", str(get_parts(strict_office).folder), "--final", "--out", str(out)]) == 2
    assert "TKDN kurang" in capsys.readouterr().err
    assert list(out.glob("*.docx")) == []


def test_the_api_holds_only_the_papers_that_are_not_yet_issued(strict_office):
    desk = Desk(lambda: strict_office, lambda: NOW)
    program = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    case = strict_office.engine.read(TENDER).to_dict()
    number = program.post("/api/kasus", json=case).json()["id"]
    address = f"/api/kasus/{number}"
    assert program.post(f"{address}/naskah/{FIRST}/terbit").is_success
    issued = program.get(f"{address}/naskah/{FIRST}.docx").content

    assert program.patch(address, json={"paket.tkdn": 24}).is_success
    refused = program.post(f"{address}/naskah/bapp/terbit")

    assert refused.status_code == 422
    assert "TKDN kurang" in refused.text
    assert program.get(f"{address}/naskah/{FIRST}.docx").content == issued
    assert program.patch(address, json={"alasan.tkdn-kurang": "Belum ada produk dalam negeri"}).is_success
    assert program.post(f"{address}/naskah/bapp/terbit").is_success
