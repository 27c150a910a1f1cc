"""A decision that is asked alone is warned of what a whole case would be."""

import pytest

from pbj_rules.engine.result import ODD_AMOUNT
from tests.office.hosting.cases import EXAMPLE, PERBUP

DAY = {"tanggal": "2026-03-09", "regulasi": PERBUP}


def decide_quorum(bids, **parts):
    return EXAMPLE.decide("kuorum-penawaran", {**DAY, "fakta": {"jumlah_penawaran": bids}, **parts})


def decide_award(**amounts):
    return EXAMPLE.decide("penetap-pemenang", {**DAY, "paket": {"jenis": "barang", **amounts}})


@pytest.mark.parametrize("law", [PERBUP, "berlaku"])
def test_two_ids_in_place_of_a_count_are_not_passed_over(law):
    decision = decide_quorum([101, 102], regulasi=law)
    (warning,) = decision.peringatan
    assert decision.nilai == "terpenuhi"
    assert "`fakta.jumlah_penawaran` memuat 2 jawaban, padahal hanya ditanyakan 1 kali" in warning


@pytest.mark.parametrize("bids", [3, [3]])
def test_one_answer_leaves_none_over(bids):
    assert decide_quorum(bids).peringatan == ()


def test_a_method_that_has_no_such_decision_is_named():
    decision = decide_quorum(1, paket={"metode_pemilihan": "Pengadaan Langsung"})
    (warning,) = decision.peringatan
    assert decision.nilai == "kurang"
    assert "Pengadaan Langsung" in warning
    assert "metode-lain-dari-yang-dijalani" in warning


def test_its_own_method_is_not():
    assert decide_quorum(1, paket={"metode_pemilihan": "Tender"}).peringatan == ()


@pytest.mark.parametrize(
    ("amounts", "words"),
    [
        ({"pagu": 0}, "tertulis Rp0"),
        ({"pagu": 120}, "Apakah angkanya dalam ribuan, jutaan, atau miliaran"),
        ({"pagu": 120_000_000_000, "hps": 11_000_000_000}, "jauh di atas HPS"),
    ],
)
def test_the_budget_that_it_reads_is_guarded(amounts, words):
    (warning,) = decide_award(**amounts).peringatan
    assert warning.startswith("paket.pagu: ")
    assert words in warning
    assert ODD_AMOUNT in warning


def test_a_budget_near_its_estimate_is_not_doubted():
    assert decide_award(pagu=120_000_000_000, hps=99_500_000_000).peringatan == ()


def test_a_budget_that_it_does_not_read_is_not_doubted():
    assert decide_quorum(3, paket={"pagu": 0}).peringatan == ()
