"""A letter of award grants fourteen working days, whenever the contract is signed."""

from datetime import date

import pytest

from pbj_rules import Desk, PlannedDay, with_values
from pbj_rules.office.model import get_parts
from tests.documents.schedule.deadlines.scenes import EXAMPLE, PERBUP, SCENES, Scene, date_case
from tests.office.hosting.cases import create_office

LAW = "peraturan-lkpp-3-2026"
TENDER = SCENES["kontrak"].build_case(LAW, date(2026, 10, 5))
DIRECT = Scene("proses-utama", "", "", "", {}, {"metode": "penunjukan-langsung"})
CASES = {
    "tender": TENDER,
    "tender under the Perbup": SCENES["kontrak"].build_case(PERBUP, date(2026, 10, 5)),
    "direct appointment": DIRECT.build_case(LAW, date(2026, 10, 5)),
}


def read_deadline(case, office=EXAMPLE):
    return office.prepare(case, issued=()).context("sppbj")["batas_tanda_tangan"]


@pytest.mark.parametrize("is_scheduled", [True, False])
@pytest.mark.parametrize("name", CASES)
@pytest.mark.parametrize(
    ("awarded", "deadline"), [("2026-11-18", date(2026, 12, 8)), ("2026-12-09", date(2026, 12, 31))]
)
def test_the_time_is_granted_in_full_with_the_contract_signed_on_the_same_day(name, is_scheduled, awarded, deadline):
    days = {"sppbj.tanggal": awarded, "kontrak.tanggal": awarded}
    assert read_deadline(date_case(CASES[name], days, is_scheduled=is_scheduled)) == deadline


@pytest.mark.parametrize("signed", ["2027-01-04", "2027-03-01"])
def test_an_early_tenders_time_runs_from_its_budget_year(signed):
    case = date_case(TENDER, {"sppbj.tanggal": "2026-12-01", "kontrak.tanggal": signed})
    assert read_deadline(with_values(case, {"paket.tahun_anggaran": 2027})) == date(2027, 1, 22)


def test_the_offices_days_off_and_older_rules_leave_the_time_whole(tmp_path):
    tie = "hari_naskah: {sppbj.batas_tanda_tangan: batas pelaksanaan-kontrak/9}"  # as in the rules of 0.9.0
    office = create_office(tmp_path, "kalender: {libur: {2026-11-23: Hari jadi}}\n", waktu=tie)
    case = date_case(TENDER, {"sppbj.tanggal": "2026-11-18", "kontrak.tanggal": "2026-11-18"})
    assert read_deadline(case, office) == date(2026, 12, 9)


def test_a_program_reads_that_day_from_the_scheduled_case_on_every_route(tmp_path):
    office, case = create_office(tmp_path), date_case(TENDER, {"sppbj.tanggal": "2026-11-18"})
    package = Desk.open(get_parts(office).folder).begin(case, "Sari")
    for planned in (office.prepare(case).case, office.planned(office.engine.read(case)), package.case):
        deadline = planned.isian["sppbj"]["batas_tanda_tangan"]
        assert (deadline, isinstance(deadline, PlannedDay)) == (date(2026, 12, 8), True)
        assert planned.as_typed().isian["sppbj"].get("batas_tanda_tangan") is None
