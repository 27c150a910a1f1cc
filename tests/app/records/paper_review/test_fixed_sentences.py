"""Which sentences of the shipped papers can be reworded."""

import pytest

from tests.app.records.paper_review.wordings import SPK, find_refusal

TENDER = "proses-utama/pengadaan-lengkap-barang"
PURCHASE = "pembelian-langsung/pembelian-lengkap-kuitansi"


@pytest.mark.parametrize(
    ("sample", "paper", "words", "reason"),
    [
        (TENDER, "hps", "ini ditetapkan", "keputusan"),
        (TENDER, "adendum", "menetapkan Adendum", "keputusan"),
        (TENDER, "bahp", "yang lulus evaluasi", "keputusan"),
        (TENDER, "bahp", "Calon Pemenang", "keputusan"),
        (TENDER, "pengumuman-pemenang", "mengumumkan pemenang", "keputusan"),
        (TENDER, "sppbj", "kami beritahukan", "keputusan"),
        (TENDER, "bast", "KEDUA menerima", "keputusan"),
        (PURCHASE, "bast-pembelian", "telah memeriksa", "keputusan"),
        (TENDER, "hps", "Pajak Pertambahan Nilai", "dasar pajak"),
        (TENDER, "spp", "nilai sebelum", "dasar pajak"),
        (SPK, "ba-pembayaran", "PPN yang dipungut", "dasar pajak"),
        (PURCHASE, "nota-pesanan", "sudah termasuk", "dasar pajak"),
    ],
)
def test_a_decision_or_tax_basis_cannot_be_negated(sample, paper, words, reason):
    assert reason in find_refusal(sample, paper, words, words.replace(" ", " tidak ", 1))


def test_a_quotation_is_fixed():
    assert "kutipan" in find_refusal(TENDER, "ba-evaluasi", "“-”", "“x”")


@pytest.mark.parametrize(
    ("sample", "paper", "old", "new"),
    [
        (TENDER, "kontrak", "secara berkala", "setiap minggu"),
        (TENDER, "kontrak", "disebut lebih dahulu", "disebut lebih dahulu, dan yang lain dinyatakan tidak berlaku"),
        (TENDER, "sppbj", "tanpa alasan yang dapat diterima", "tanpa alasan yang sah"),
        (TENDER, "pengumuman-pemenang", "yang berkeberatan", "yang keberatan"),
        (TENDER, "sk-pokja", "perlu ditetapkan", "perlu dibentuk"),
        (PURCHASE, "nota-pesanan", "setelah serah terima", "segera setelah serah terima"),
    ],
)
def test_an_ordinary_sentence_can_be_changed(sample, paper, old, new):
    assert find_refusal(sample, paper, old, new) == ""
