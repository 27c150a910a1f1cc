"""A proposed date of something outside the office satisfies no check, and one that decides money is asked for."""

from datetime import date

import pytest

from pbj_rules import InputError, Office, with_values
from pbj_rules.cli.init import write_office
from pbj_rules.runtime.resources import samples_directory
from tests.documents.reading_word import whole_text
from tests.office.outside_events import HANDOVER, LATE, LETTER
from tests.support.internals import get_view

FINE = "terlambat-tanpa-denda"


def prepare(values, office=None):
    office = office or Office.open()
    file = office.engine.read(samples_directory() / "pengadaan-langsung/spk-lengkap-konstruksi-diulang.yaml").to_dict()
    return office.prepare(with_values(file, values))


def list_lacking(prepared, paper, place):
    return [one.id for one in prepared.find_skipped(paper) if place in one.kurang]


def test_the_contractors_letter_is_asked_for_and_the_payment_says_that_its_fine_is_unchecked():
    prepared = prepare(LATE)
    (inspection,) = prepared.render(["ba-pemeriksaan-hasil"])
    assert LETTER in inspection.kosong
    assert LETTER not in inspection.usulan
    assert FINE in list_lacking(prepared, "ba-pembayaran", LETTER)


@pytest.mark.parametrize("payment", [{}, {"isian.ba-pembayaran": None}])
def test_a_late_handover_shows_its_fine_without_vat(payment):
    prepared = prepare({**LATE, LETTER: "2026-12-14", **payment})
    (finding,) = (finding for finding in get_view(prepared).findings if finding.id == FINE)
    assert "12 hari" in finding.pesan
    assert "Rp1.924.324" in finding.pesan


def test_the_payment_shows_the_fine_until_it_deducts_it():
    late = {**LATE, LETTER: "2026-12-14"}
    assert FINE in [one.id for one in prepare(late).form("ba-pembayaran").findings]
    fined = prepare({**late, "isian.perhitungan-denda": {"tanggal": "2026-12-14"}})
    assert FINE not in [one.id for one in get_view(fined).findings]
    assert "1.924.324" in whole_text(fined.render(["ba-pembayaran"])[0].content)


def test_a_check_that_passes_on_a_proposed_handover_has_not_run():
    paid = {"isian.ba-pembayaran.tanggal": "2026-12-14"}
    proposed = prepare({**paid, HANDOVER: None})
    assert list_lacking(proposed, "ba-pembayaran", HANDOVER)
    assert not list_lacking(proposed, "bast-pertama", HANDOVER)  # issuing it confirms its date
    assert not list_lacking(prepare({**paid, HANDOVER: "2026-11-20"}), "ba-pembayaran", HANDOVER)


def test_a_check_that_fails_on_a_proposed_handover_still_fails():
    values = {"isian.ba-pemeriksaan-hasil.tanggal": "2026-11-20", "isian.ba-pembayaran.tanggal": "2026-11-02"}
    prepared = prepare({**values, "isian.ba-pembayaran.kemajuan": 100, HANDOVER: None})
    failed = {one.id for one in prepared.findings if HANDOVER in one.tempat}
    assert failed
    assert failed.isdisjoint(list_lacking(prepared, "ba-pembayaran", HANDOVER))


def test_an_office_declares_its_own_outside_events(tmp_path):
    write_office(tmp_path)
    (tmp_path / "definisi.yaml").write_text("peristiwa_luar: {ditanyakan: [bast-pertama.tanggal]}\n")
    assert prepare({HANDOVER: None}).case.isian["bast-pertama"]["tanggal"] >= date(2026, 11, 1)
    assert HANDOVER in prepare({HANDOVER: None}, Office.open(tmp_path)).render(["bast-pertama"])[0].kosong
    (tmp_path / "definisi.yaml").write_text("peristiwa_luar: {ditanyakan: [bast-pertama.tempat]}\n")
    with pytest.raises(InputError, match=r"isian tanggal `bast-pertama\.tempat` tidak dikenal"):
        _ = Office.open(tmp_path).templates.definitions
