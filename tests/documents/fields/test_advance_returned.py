"""An advance that came back as a deposit, or from its bond, is not recovered again."""

import re

import pytest

from pbj_rules import with_values
from tests.app.workflow.money import read_amounts
from tests.documents.reading_word import whole_text
from tests.support.covering_samples import SAMPLES
from tests.support.office_fixtures import example_as_office  # noqa: F401

REMAINING = 47_520_000  # after the first instalment
CLAIM = {"tanggal": "2020-07-27", "jenis": "uang muka", "sebab_pencairan": "lalai", "nilai_pencairan": REMAINING}
CLAIMED = {"isian.surat-jaminan[3]": CLAIM}
UNCERTAIN = "pelunasan-uang-muka-belum-pasti"
NOTICES = "isian.pemutusan-kontrak"
TERMINATED = {
    NOTICES: [
        {"tanggal": "2020-07-23", "sebab": "lalai", "uraian": "Pekerjaan berhenti"},
        {"tanggal": "2020-08-07", "prestasi": 70},
    ],
    "isian.ba-pembayaran[2].tanggal": "2020-08-10",
}
TERMINATION = "isian.pemutusan-kontrak[2].uang_muka_dilunasi"
PAYMENT = "isian.ba-pembayaran[2].uang_muka_dilunasi"


def prepare(office, *changes):
    file = office.engine.read(SAMPLES["kontrak-sampai-pembayaran"]).to_dict()
    for change in changes:
        file = with_values(file, change)
    return office.prepare(file)


def draft(prepared, name):
    """Return a paper's Word file, and the places where it asks what came back."""
    (paper,) = prepared.render([name])
    asked = [warning.tempat[0] for warning in paper.peringatan if warning.kode == "belum-dipilih"]
    return paper.content, [place for place in asked if place.endswith("uang_muka_dilunasi")]


def read_remaining(content):
    amounts = re.findall(r"Uang muka yang belum dikembalikan\nRp([\d.]+)", whole_text(content))
    return int(amounts[0].replace(".", "")) if amounts else 0


@pytest.mark.parametrize("returned", [0, 10_000_000, REMAINING])
def test_a_payment_asks_what_came_back_and_deducts_the_rest(office, returned):
    content, asked = draft(prepare(office, CLAIMED), "ba-pembayaran.2")
    assert (read_amounts(content).advance, asked) == (REMAINING, [PAYMENT])
    prepared = prepare(office, CLAIMED, {PAYMENT: returned})
    content, asked = draft(prepared, "ba-pembayaran.2")
    assert (read_amounts(content).advance, asked) == (REMAINING - returned, [])
    assert not [finding for finding in prepared.findings if finding.tingkat == "salah"]
    retention, asked = draft(prepared, "ba-pembayaran.3")
    assert (read_amounts(retention).advance, asked) == (0, [])


def test_a_termination_asks_once_and_the_final_account_follows(office):
    content, asked = draft(prepare(office, CLAIMED, TERMINATED), "pemutusan-kontrak.2")
    assert (read_remaining(content), asked) == (REMAINING, [TERMINATION])
    prepared = prepare(office, CLAIMED, TERMINATED, {TERMINATION: REMAINING})
    content, asked = draft(prepared, "pemutusan-kontrak.2")
    assert (read_remaining(content), asked) == (0, [])
    content, asked = draft(prepared, "ba-pembayaran.2")
    assert (read_amounts(content).advance, asked) == (0, [])


@pytest.mark.parametrize("changes", [{}, {"isian.surat-jaminan[3]": CLAIM | {"jenis": "pelaksanaan"}}])
def test_nothing_is_asked_without_a_claim(office, changes):
    assert draft(prepare(office, changes), "ba-pembayaran.2")[1] == []


@pytest.mark.parametrize(
    ("changes", "paper", "place"),
    [
        ({"isian.ba-pembayaran[3]": None}, "ba-pembayaran.2", PAYMENT),
        (TERMINATED | {"isian.ba-pembayaran[3]": None}, "pemutusan-kontrak.2", TERMINATION),
        ({"isian.ba-pembayaran": None, NOTICES: TERMINATED[NOTICES]}, "pemutusan-kontrak.2", TERMINATION),
    ],
)
def test_a_deposit_that_no_payment_demanded_is_reported(office, changes, paper, place):
    for entered, is_reported in (("isian.kontrak.disetor", True), (place, False)):
        (letter,) = prepare(office, changes, {entered: REMAINING}).render([paper])
        assert (UNCERTAIN in {warning.pemeriksaan for warning in letter.peringatan}) is is_reported


def test_a_deposit_that_the_final_account_demanded_is_not(office):
    owing = {f"{NOTICES}[2].prestasi": 45, "isian.ba-pembayaran[3]": None, "isian.kontrak.disetor": 19_800_000}
    assert UNCERTAIN not in {finding.id for finding in prepare(office, TERMINATED, owing).findings}


@pytest.mark.parametrize("day", [None, "2020-08-07"])
def test_papers_without_an_order_may_read_each_other(office, day):
    letter = {"isian.surat-jaminan[3]": CLAIM | {"tanggal": day, "nilai_pencairan": None}}
    letter["isian.surat-jaminan[4]"] = CLAIM | {"tanggal": day, "jenis": "pelaksanaan", "nilai_pencairan": None}
    dates = {f"{NOTICES}[2].tanggal": day, "isian.ba-pembayaran[2].tanggal": day}
    prepared = prepare(office, TERMINATED, letter, dates)
    assert len(prepared.render(["surat-jaminan.3", "pemutusan-kontrak.2", "ba-pembayaran.2"])) == 3


def test_a_termination_counts_the_deposit_that_a_payment_recorded(office):
    deposit = {"isian.ba-pembayaran[1].potongan_uang_muka": 0, "isian.ba-pembayaran[1].uang_muka_disetor": 31_680_000}
    content, _ = draft(prepare(office, TERMINATED, deposit), "pemutusan-kontrak.2")
    assert read_remaining(content) == REMAINING


def test_a_final_account_names_no_maintenance_that_never_began(office):
    ended, _ = draft(prepare(office, TERMINATED), "ba-pembayaran.2")
    assert read_amounts(ended).released
    assert not any(words in whole_text(ended) for words in ("yang masanya sampai dengan", "telah berakhir pada"))
    assert "masa pemeliharaan telah berakhir pada" in whole_text(draft(prepare(office), "ba-pembayaran.3")[0])
