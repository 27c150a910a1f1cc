"""A new year's papers do not print last year's source of funds unasked."""

from datetime import date

import pytest

from pbj_rules import Office, with_values
from pbj_rules.values.budget_years import list_source_years
from tests.app.direct_contracts import build_contract, build_purchase
from tests.app.packages_in_work import WHO
from tests.app.questions import issue_asked
from tests.app.web.workflow.purchases import Screen
from tests.support.staff import UNIT

OTHER_YEAR = "sumber-dana-tahun-lain"
SOURCE = "paket.sumber_dana"
JANUARY = "2027-01-06"


def list_findings(case):
    result = Office.open().prepare(case).result
    return {finding.id: finding.tingkat for finding in result.pemeriksaan if "umber dana" in finding.pesan}


@pytest.mark.parametrize(
    ("source", "years"),
    [
        ("APBD", []),
        ("APBD Kabupaten Balangan 2026", [2026]),
        ("APBD-P 2026", [2026]),
        ("DAU TA.2026", [2026]),
        ("APBD TA 2026-2028", [2026, 2028]),
        ("APBD 2026/2027", [2026, 2027]),
        ("BOS Tahap 1 Tahun 2026", [2026]),
        ("BOK Triwulan 4 Tahun 2026", [2026]),
        ("DAU menurut Perda Nomor 5 Tahun 2025", []),
        ("DAU menurut UU No. 1 Tahun 2022", []),
        ("DAK 2027 (Perpres 57/2024)", [2027]),
        ("DBH, PMK 12/PMK.07/2024", []),
        ("APBD, rekening 5.1.2024.01", []),
    ],
)
def test_every_year_counts_that_is_not_a_regulations(source, years):
    assert list_source_years(source) == years


@pytest.mark.parametrize(
    ("earlier", "proposed"),
    [("APBD Kabupaten Balangan 2026", None), ("APBD 2026", None), ("APBD", "APBD"), ("DAK 2026-2028", "DAK 2026-2028")],
)
def test_another_years_source_is_not_proposed(desk, program, earlier, proposed):
    desk.begin(build_contract("2026-11-02", earlier), WHO)
    typed = {"nama": "Laptop", "jenis": "barang", "pagu": "30 juta", "perangkat_daerah": UNIT}
    program.post("/baru", data=typed).raise_for_status()
    assert desk.package(2).stored.file["paket"]["usulan"].get("sumber_dana") == proposed


@pytest.mark.parametrize(
    ("earlier", "copied"),
    [
        ("APBD 2026", "APBD 2027"),
        ("APBD Kabupaten Balangan 2026", "APBD Kabupaten Balangan 2027"),
        ("BOK 2026", "BOK 2027"),
        ("BOK 2026, Perda 5 Tahun 2025", "BOK 2027, Perda 5 Tahun 2025"),
        ("APBD 2026-2028", "APBD 2026-2028"),
        ("APBD-P 2026", None),
        ("APBD Perubahan 2026", None),
        ("SiLPA 2025", None),
    ],
)
def test_a_copy_moves_the_year_or_leaves_the_source_open(desk, earlier, copied):
    desk.begin(build_contract("2026-11-02", earlier), WHO)
    copy = desk.copy(1, WHO, "Meja baru", date(2027, 1, 6))
    assert copy.case.paket.get("sumber_dana") == copied


@pytest.mark.parametrize(("earlier", "repeated"), [("APBD 2026", ""), ("BOK 2026", ""), ("APBD", "APBD")])
def test_a_repeated_purchase_leaves_last_years_source_behind(desk, program, earlier, repeated):
    desk.begin(build_purchase("2026-12-21", earlier), WHO)
    screen = Screen(program, "/belanja?seperti=1")
    assert screen.fields[SOURCE] == repeated


def test_a_purchase_repeated_for_december_keeps_decembers_source(desk, program):
    desk.begin(build_purchase("2026-12-21", "APBD 2026"), WHO)
    screen = Screen(program, "/belanja?seperti=1")
    screen.send("konsep", {"tanggal": "29/12/2026"})
    stored = desk.package(2).stored.file["paket"]
    assert "sumber_dana" not in stored
    assert stored["usulan"]["sumber_dana"] == "APBD 2026"


@pytest.mark.parametrize(
    ("source", "findings"),
    [
        ("APBD 2026", {OTHER_YEAR: "periksa"}),
        ("APBD Kabupaten Balangan 2026", {OTHER_YEAR: "periksa"}),
        ("BOK 2028", {OTHER_YEAR: "periksa"}),
        ("APBD Tahun Anggaran 2026", {"tahun-anggaran-berbeda": "salah"}),
        ("APBD 2027", {}),
        ("APBD 2026-2028", {}),
        ("APBD 2027 (SiLPA 2026)", {}),
        ("DAU menurut Perda 5 Tahun 2025", {}),
    ],
)
def test_a_typed_source_of_another_year_is_found(source, findings):
    assert list_findings(build_contract(JANUARY, source)) == findings


def test_it_is_asked_about_once_and_the_work_order_is_warned(desk):
    desk.begin(build_contract(JANUARY, "APBD 2026"), WHO)
    issue_asked(desk, 1, ["sppbj"], OTHER_YEAR)
    desk.fill(1, WHO, {"isian.spk.undangan": "1/UND tanggal 4 Januari 2027"})
    paper = desk.issue(1, WHO, "spk")
    assert OTHER_YEAR in [warning.pemeriksaan for warning in paper.peringatan]


def test_a_multi_year_package_may_name_another_year():
    case = with_values(build_contract(JANUARY, "APBD 2026"), {"paket.tahun_jamak": True})
    assert list_findings(case) == {}


@pytest.mark.parametrize(("source", "is_found"), [("APBD 2026", True), ("APBD 2027", False), ("APBD 2028", False)])
def test_without_a_budget_year_only_a_past_year_is_found(source, is_found):
    case = with_values(build_contract(JANUARY, source), {"paket.tahun_anggaran": None})
    assert (OTHER_YEAR in list_findings(case)) == is_found


@pytest.mark.parametrize(("source", "year"), [("APBD 2026-2040", 2040), ("DAU, Perda 5 Tahun 2025", None)])
def test_templates_read_the_last_year(source, year):
    prepared = Office.open().prepare(build_contract(JANUARY, source))
    assert prepared.context()["tahun_sumber_dana"] == year
