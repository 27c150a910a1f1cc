"""No role hides a value of the case, and a package whose drafts cannot be made says so."""

import pytest
from starlette.testclient import TestClient

from pbj_rules import Desk, Office
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.pages import words
from tests.journeys.customised_office.observations import read_lines
from tests.journeys.customised_office.office import read_profile, write_profile
from tests.journeys.own_material.offices import EXTRA, build_template
from tests.support.office_fixtures import folder_at_same_path  # noqa: F401
from tests.support.reviewer import load_short_case
from tests.support.staff import load_tender

HEADING = "sejak: 2020-04-01\ndasar_hukum: Peraturan Bupati Nomor 14\n"
TERMS = [
    {"nama": "Pejabat Lama", "nip": "000000000000000002", "selesai": "2026-06-30"},
    {"nama": "Pejabat Baru", "nip": "000000000000000099", "mulai": "2026-07-01"},
]


def add_successor(folder):
    profile = read_profile(folder)
    profile["pejabat"]["kasubbag_lpse"] = TERMS
    write_profile(folder, profile)


def read_papers(folder, case, only=None):
    return [read_lines(paper.content) for paper in Office.open(folder).prepare(case).render(only)]


def test_a_rule_file_and_a_successor_leave_a_tenders_papers_as_they_were(folder):
    expected = read_papers(folder, load_tender())
    amendment = HEADING.replace("2020-04-01", "2027-01-01") + "parameter: [{id: masa_sanggah_hari, nilai: 7}]"
    (folder / "aturan/ubah.yaml").write_text(amendment, encoding="utf-8")
    add_successor(folder)
    assert read_papers(folder, load_tender()) == expected


@pytest.mark.parametrize("has_successor", [False, True])
def test_an_own_role_hides_neither_a_shipped_value_nor_an_own_part(folder, has_successor):
    declarations = """
peran: [{id: lokasi, nama: Petugas Lokasi}, {id: gudang, nama: Petugas Gudang}, {id: kurir, nama: Kurir}]
isian_kasus: [{id: gudang.nama, judul: nama gudang}]
"""
    (folder / "aturan/ubah.yaml").write_text(HEADING + declarations, encoding="utf-8")
    (folder / "naskah/nota.docx").write_bytes(build_template("{{ lokasi }}; {{ gudang.nama }}; {{ kurir.nama }}"))
    (folder / "isian/nota.yaml").write_text(EXTRA, encoding="utf-8")
    if has_successor:
        add_successor(folder)
    case = load_short_case()
    case["paket"]["lokasi"] = "Lampihong"
    case["gudang"] = {"nama": "Gudang Timur"}
    case["pejabat"] = {"gudang": {"nama": "Penjaga Rekaan"}, "kurir": {"nama": "Kurir Rekaan"}}
    case["isian"]["nota"] = {}
    assert read_papers(folder, case, ["nota"]) == [["Lampihong; Gudang Timur; Kurir Rekaan"]]


def test_a_stored_package_whose_drafts_cannot_be_made_says_so(folder):
    Desk.open(folder).begin(load_short_case(), "Staf")
    (folder / "naskah/hps.docx").write_bytes(build_template("{{ pagu.tidak_ada + 1 }}"))
    desk = Desk.open(folder)
    client = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})

    (warning,) = desk.package(1).warnings
    assert warning.startswith("Konsep naskah paket ini tidak dapat dibuat")
    assert "hps.docx" in warning
    assert "hps.docx" in words(client.get("/paket/1").text)
    assert "Tidak terbaca:" in words(client.get("/").text)
