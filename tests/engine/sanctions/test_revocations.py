"""A revocation counts from its date."""

import pytest

from pbj_rules import Office, with_values
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from tests.documents.guards.cases import BLACKLIST, issue_paper
from tests.engine.sanctions.firms import ENTRY, FIRM, OFFICE, registration, verdict
from tests.office.hosting.cases import CLEARANCE, read_text

REVOKED = {**ENTRY, "status": "dicabut", "tanggal_status": "2026-06-15"}
DAYS = [
    ("2026-02-09", "tidak-masuk"),
    ("2026-06-14", "masuk"),
    ("2026-06-15", "tidak-masuk"),
    ("2026-06-16", "tidak-masuk"),
]
TABLE = f"""\
penyedia,npwp_penyedia,tanggal_berlaku,tanggal_selesai,status,tanggal_status
{FIRM["nama"]},{FIRM["npwp"]},2026-02-10,2027-02-09,dicabut,2026-06-15
"""


@pytest.fixture(scope="module")
def office_with_list(tmp_path_factory):
    home = tmp_path_factory.mktemp("hitam")
    write_office(home / "kantor")
    (home / "hitam.csv").write_text(TABLE, "utf-8")
    options = ["--tanggal", "2026-06-20", "--kantor", str(home / "kantor")]
    assert main(["blacklist", str(home / "hitam.csv"), *options]) == 0
    return Office.open(home / "kantor")


@pytest.mark.parametrize(("day", "expected"), DAYS)
def test_both_evaluators_list_a_firm_until_the_day_of_its_revocation(engine, oracle, day, expected):
    case = registration(tanggal=day, daftar_hitam=[REVOKED])
    assert verdict(engine.evaluate(case).to_dict()) == expected
    assert verdict(oracle.evaluate(case).to_dict()) == expected
    assert OFFICE.decide("daftar-hitam", case).nilai == expected


@pytest.mark.parametrize(("day", "expected"), DAYS)
def test_so_does_an_imported_list(office_with_list, day, expected):
    assert verdict(office_with_list.evaluate(registration(tanggal=day)).to_dict()) == expected


def test_a_revocation_without_a_date_counts_from_the_start():
    case = registration(daftar_hitam=[{**ENTRY, "status": "dicabut"}])
    assert verdict(OFFICE.evaluate(case).to_dict()) == "tidak-masuk"


def test_a_revocation_nine_months_later_clears_no_applicant():
    revocation = {"daftar_hitam[1].status": "dicabut", "daftar_hitam[1].tanggal_status": "2026-12-20"}
    case = with_values(BLACKLIST, revocation)
    assert verdict(OFFICE.evaluate(case).to_dict()) == "masuk"
    assert "tidak masuk" not in read_text(issue_paper(case, CLEARANCE))


def test_the_warning_about_a_listed_firm_says_from_when_it_is_revoked():
    case = registration(tanggal="2026-06-14", daftar_hitam=[REVOKED])
    assert any("status dicabut sejak 15 Juni 2026" in text for text in OFFICE.decide("daftar-hitam", case).peringatan)
