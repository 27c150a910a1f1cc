"""A termination letter cashes the performance bond that is in force, or says why it cannot."""

import re

import pytest

from pbj_rules import with_values
from tests.app.workflow.money import bond
from tests.documents.reading_word import whole_text
from tests.support.answering import refuse
from tests.support.covering_samples import SAMPLES
from tests.support.office_fixtures import example_as_office  # noqa: F401

LETTER = "pemutusan-kontrak.2"
CASHED = "Jaminan pelaksanaan dicairkan"
UNRECORDED = "pemutusan-tanpa-pencairan-jaminan"
AMOUNT = "isian.pemutusan-kontrak[2].pencairan"


def issue_letter(office, changes):
    """Return the letter's text, and what it waits for. While it waits, that is its draft's."""
    file = office.engine.read(SAMPLES["kontrak-diputus"]).to_dict()
    prepared = office.prepare(with_values(file, changes))
    (letter,) = prepared.render([LETTER])
    awaited = {warning.pemeriksaan or warning.kode for warning in letter.peringatan} & {"belum-dipilih", UNRECORDED}
    if awaited:
        problems = refuse(lambda: prepared.render([LETTER], final=True))
        assert {UNRECORDED if UNRECORDED in problem.path else problem.kode for problem in problems} == awaited
    else:
        (letter,) = prepared.render([LETTER], final=True)
    return whole_text(letter.content), awaited


@pytest.mark.parametrize(
    ("changes", "is_cashed", "warnings"),
    [
        ({}, True, set()),
        ({"isian.kontrak.jaminan[1].jenis": None}, False, {"belum-dipilih", UNRECORDED}),
        ({"isian.kontrak.jaminan": None}, False, {UNRECORDED}),
        ({"isian.kontrak.jaminan": None, AMOUNT: 138_435_000}, True, set()),
        ({"isian.kontrak.jaminan": None, AMOUNT: 0}, False, set()),
    ],
)
def test_a_bond_is_cashed_or_asked_for(office, changes, is_cashed, warnings):
    text, found = issue_letter(office, changes)
    assert (CASHED in text) is is_cashed
    assert ("Rp138.435.000,00" in text) is is_cashed
    assert found == warnings


def test_a_second_bond_is_lawful_and_its_share_is_asked(office):
    top_up = bond("pelaksanaan", 1_000_000, "2020-08-03", "2020-12-31")
    assert issue_letter(office, {"isian.kontrak.jaminan[2]": top_up})[1] == {"belum-dipilih"}
    text, warnings = issue_letter(office, {"isian.kontrak.jaminan[2]": top_up, AMOUNT: 139_435_000})
    assert "Rp139.435.000,00" in text
    assert not warnings


@pytest.mark.parametrize("changes", [{}, {"isian.kontrak.jaminan": None}])
def test_the_bond_has_ended_once_maintenance_begins(office, changes):
    file = office.engine.read(SAMPLES["pengadaan-lengkap-jalan"]).to_dict()
    notice = {"tanggal": "2020-12-01", "sebab": "lalai", "uraian": "Cacat tidak diperbaiki"}
    terminated = {"isian.bast-akhir": None, "isian.pemutusan-kontrak": [notice, {"tanggal": "2020-12-21"}]}
    prepared = office.prepare(with_values(file, terminated | changes))
    (letter,) = prepared.render([LETTER])
    text = whole_text(letter.content)
    assert CASHED not in text
    assert "Retensi tidak dibayarkan, atau jaminan pemeliharaan dicairkan" in text
    assert UNRECORDED not in {finding.id for finding in prepared.findings}


@pytest.mark.parametrize(("days", "retention"), [(90, ["7.920.000"]), (0, [])])
def test_retention_that_is_still_held_does_not_pass_for_paid(office, days, retention):
    file = office.engine.read(SAMPLES["kontrak-sampai-pembayaran"]).to_dict()
    notice = {"tanggal": "2020-07-23", "sebab": "lalai", "uraian": "Pekerjaan berhenti"}
    changes = {"isian.kontrak.pemeliharaan_hari": days, "isian.pemutusan-kontrak": [notice, {"tanggal": "2020-08-07"}]}
    (letter,) = office.prepare(with_values(file, changes)).render([LETTER])
    assert re.findall(r"termasuk retensi Rp([\d.]+),00 yang masih ditahan", whole_text(letter.content)) == retention
