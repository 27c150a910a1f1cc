"""Which sentences of the shipped papers can be reworded."""

from functools import cache

import pytest

from pbj_rules import Office
from pbj_rules.documents.templates.rewording import Rewording
from tests.app.web.forms import load_sample

pytestmark = pytest.mark.slow

TENDER = "proses-utama/pengadaan-lengkap-barang"
SPK = "pengadaan-langsung/spk-lengkap-barang"
PURCHASE = "pembelian-langsung/pembelian-lengkap-kuitansi"


@cache
def load_papers(sample):
    return Office.open().prepare(load_sample(sample)).reference.papers


def find_refusal(sample, paper, old, new):
    wording = load_papers(sample).bind(f"{paper}.1").read_wording()
    wording.apply(Rewording(old, new, 1))
    return wording.outcomes[0][1]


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
