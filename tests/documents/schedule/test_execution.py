"""The proposed handover follows addenda, progress inspections and interim payments."""

from datetime import date

import pytest

from pbj_rules.documents.schedule.execution import read_execution
from pbj_rules.inputs.places import value_at
from pbj_rules.office.model import Office
from pbj_rules.runtime.resources import samples_directory


@pytest.fixture(scope="module")
def plan():
    office = Office.open()

    def plan(papers, **contract):
        file = office.engine.read(
            samples_directory() / "pengadaan-langsung/spk-lengkap-konstruksi-diulang.yaml"
        ).to_dict()
        del file["isian"]["ba-pemeriksaan-hasil"]["permohonan_tanggal"]  # it would hold the handover in place
        del file["isian"]["bast-pertama"]["tanggal"]
        file["isian"] |= papers
        file["isian"]["kontrak"] |= contract
        file["isian"]["spk"] = {**file["isian"].get("spk", {}), "tanggal": "2026-10-20"}
        planned = office.planned(office.engine.read(file)).isian
        return value_at(planned, "kontrak.selesai"), value_at(planned, "bast-pertama[1].tanggal")

    return plan


def amend(day, end):
    return {"tanggal": day, "sebab": "perubahan jadwal", "selesai_baru": end}


@pytest.mark.parametrize(
    ("addenda", "handover"),
    [
        (amend("2026-11-02", "2027-01-12"), date(2027, 1, 12)),
        ([amend("2026-11-09", "2027-01-12"), amend("2026-11-02", "2027-01-19")], date(2027, 1, 12)),
        ([amend("2026-11-02", "2027-01-19"), {"tanggal": "2026-11-09", "sebab": "administrasi"}], date(2027, 1, 19)),
        (amend("2026-10-26", "2026-11-03"), date(2026, 11, 3)),
    ],
)
def test_the_latest_addendum_moves_the_handover_but_not_the_signed_contract(plan, addenda, handover):
    assert plan({"adendum-kontrak": addenda}) == (plan({})[0], handover)


@pytest.mark.parametrize("progress", [{"kemajuan": 60}, {"pekerjaan": [{"kini": 100}, {"kini": "99,5"}]}])
def test_the_handover_follows_the_interim_payment_and_precedes_the_last(plan, progress):
    papers = {"ba-pemeriksaan-termin": {"tanggal": "2027-01-11", **progress}}
    assert plan(papers)[1] == date(2027, 1, 12)
    papers["ba-pembayaran"] = [{"tanggal": "2027-01-13"}, {"tanggal": "2027-02-01"}]
    assert plan(papers) == (plan({})[0], date(2027, 1, 14))


def test_a_payment_may_state_its_own_progress(plan):
    assert plan({"ba-pembayaran": {"tanggal": "2027-01-13", "kemajuan": 50}})[1] == date(2027, 1, 14)


def test_paying_for_finished_work_moves_nothing(plan):
    papers = {
        "ba-pemeriksaan-termin": {"tanggal": "2026-11-02", "kemajuan": 100},
        "ba-pembayaran": [{"tanggal": "2027-01-13"}, {"tanggal": "2027-07-13"}],
    }
    assert plan(papers) == plan({})


def test_an_early_instalment_does_not_shorten_the_contract(plan):
    stages = [{"tahapan": "Termin", "persen": share} for share in (30, 65, 5)]
    payments = [{"tanggal": "2026-11-03"}, {"tanggal": "2027-01-13"}]
    assert plan({"ba-pembayaran": payments[0]}, termin=stages) == plan({})
    assert plan({"ba-pembayaran": payments}, termin=stages) == plan({})


@pytest.mark.parametrize(("day", "paid_on"), [(11, None), (12, date(2027, 1, 12)), (13, date(2027, 1, 13))])
def test_a_payment_is_interim_from_the_day_on_which_the_work_was_found_unfinished(engine, day, paid_on):
    papers = {
        "ba-pemeriksaan-termin": {"tanggal": "2027-01-12", "kemajuan": 60},
        "ba-pembayaran": {"tanggal": date(2027, 1, day)},
    }
    case = engine.read({"kasus": "uji", "sop": "pelaksanaan-kontrak", "tanggal": "2027-01-04", "isian": papers})
    assert read_execution(case, Office.open().templates.definitions.stages.execution).paid_on == paid_on
