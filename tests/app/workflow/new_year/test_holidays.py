"""A year's holidays are known once they are shipped or the office has written the national ones."""

import pytest

from pbj_rules import Desk, Office
from pbj_rules.cli.init import write_office
from pbj_rules.engine.regulation.calendar import national_calendar
from tests.app.direct_contracts import build_contract, build_purchase

KNOWN = max(national_calendar().years)
UNKNOWN = KNOWN + 1
WARNING, LATE = "hari-libur-belum-dikenal", "kontrak-lebih-dari-empat-belas-hari-kerja"


@pytest.fixture(scope="module")
def informed(tmp_path_factory):
    """An office that has written the holidays of the first year that is not shipped."""
    folder = tmp_path_factory.mktemp("libur") / "kantor"
    write_office(folder)
    days = {f"{UNKNOWN}-01-01": "Tahun Baru", f"{UNKNOWN}-05-01": "Hari Buruh", f"{UNKNOWN}-08-17": "Proklamasi"}
    days |= {f"{UNKNOWN}-06-01": "Hari Lahir Pancasila", f"{UNKNOWN}-12-25": "Natal"}
    Desk.open(folder).settings.change({"kalender": {"libur": days}})
    return Office.open(folder)


def build_late_contract(year):
    return build_contract(f"{year}-06-02", signed=f"{year}-08-02")


def build_announcement(year):
    """Return a tender whose last day for objections is counted from 26 April."""
    return {
        "kasus": "Jalan",
        "sop": "tender-seleksi",
        "tanggal": f"{year}-04-03",
        "paket": {"jenis": "barang", "pagu": 2_000_000_000},
        "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 3, "ada_sanggah": False},
        "isian": {"jadwal": {}, "pengumuman-pemenang": {"tanggal": f"{year}-04-26"}},
    }


def list_warnings(office, case, name):
    (paper,) = office.prepare(case).render([name])
    return {warning.pemeriksaan or warning.kode for warning in paper.peringatan} & {WARNING, LATE}


def test_in_a_shipped_year_the_check_runs():
    assert list_warnings(Office.open(), build_late_contract(KNOWN), "spk") == {LATE}


def test_in_an_unknown_year_the_paper_says_that_it_cannot():
    assert list_warnings(Office.open(), build_late_contract(UNKNOWN), "spk") == {WARNING}


def test_the_offices_own_days_restore_the_check(informed):
    assert list_warnings(informed, build_late_contract(UNKNOWN), "spk") == {LATE}


def test_they_do_not_serve_the_year_after(informed):
    assert list_warnings(informed, build_late_contract(UNKNOWN + 1), "spk") == {WARNING}


def test_the_schedule_agrees(informed):
    case = build_late_contract(UNKNOWN)
    assert "belum dikenal" in str(Office.open().schedule(case).to_dict()["peringatan"])
    assert "belum dikenal" not in str(informed.schedule(case).to_dict()["peringatan"])


def test_a_proposed_deadline_in_an_unknown_year_is_marked(informed):
    name = "pengumuman-pemenang"
    assert list_warnings(Office.open(), build_announcement(UNKNOWN), name) == {WARNING}
    assert list_warnings(Office.open(), build_announcement(KNOWN), name) == set()
    assert list_warnings(informed, build_announcement(UNKNOWN), name) == set()


def test_a_paper_that_counts_no_working_days_is_not_warned():
    assert list_warnings(Office.open(), build_purchase(f"{UNKNOWN}-06-02"), "nota-pesanan") == set()
