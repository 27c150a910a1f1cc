"""An own formula below zero asks, as a rule's result does, unless a formula beside it expects that."""

import pytest

from pbj_rules import InputError, Office, with_values
from tests.documents.fields.formulas.offices import build_case, read_line, render_paper, write_trial_office

AMOUNT = "turunan:\n  x: {nilai: fakta.volume kali Rp12.950}\n"
TABLE = """isian:
  rincian: {tipe: daftar, judul: rincian, kolom: {harga: {tipe: rupiah, judul: harga}}}
turunan:
  rincian: {setiap: {dari: rincian, turunan: {x: {nilai: harga kali fakta.volume}}}}
"""
ASKED = {
    "langsung": ("{{ x | rupiah }}", AMOUNT),
    "lanjutan": ("{{ y | rupiah }}", AMOUNT + "  y: {nilai: x + Rp1.000.000}\n"),
    "lama": ("{{ x | rupiah }}", "turunan:\n  x: {hitung: {kali: [fakta.harga, fakta.volume]}}\n"),
    "kolom": ("{% for b in rincian %}{{ b.x | rupiah }}{% endfor %}", TABLE),
}
ISSUED = {
    "diuji": ("{{ x | rupiah }}", AMOUNT + "  rugi: {nilai: x < Rp0}\n"),
    "dibatasi": ("{{ y | rupiah }}", AMOUNT + "  y: {nilai: terbesar x dan Rp0}\n"),
    "tak-tercetak": ("{{ fakta.harga | rupiah }}", AMOUNT),
    "bertanda": ("{{ x | angka }}", "turunan:\n  x: {nilai: fakta.volume kali 2}\n"),
}


@pytest.fixture(scope="module")
def office(tmp_path_factory):
    return Office.open(write_trial_office(tmp_path_factory.mktemp("negatif") / "kantor", ASKED | ISSUED))


@pytest.mark.parametrize("paper", ASKED)
def test_a_negative_amount_waits_for_a_reason(office, paper):
    entries = {"rincian": [{"harga": 12_950}]} if paper == "kolom" else None
    assert render_paper(office, paper, final=True, volume=3, entries=entries)

    case = build_case(paper, volume=-3, entries=entries)
    with pytest.raises(InputError, match="`x` memberi hasil kurang dari nol, yaitu -Rp") as refusal:
        office.render(case, only=[paper], final=True)
    (question,) = refusal.value.problems
    (draft,) = office.render(case, only=[paper])
    assert "hitungan-diragukan" in [warning.kode for warning in draft.peringatan]

    answered = with_values(case, {question.path: "Koreksi kelebihan bayar"})
    assert office.render(answered, only=[paper], final=True)


@pytest.mark.parametrize("paper", ISSUED)
def test_an_expected_or_unprinted_negative_asks_nothing(office, paper):
    assert read_line(render_paper(office, paper, final=True, volume=-3))
