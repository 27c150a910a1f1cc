"""Minutes record what was decided, and conclude nothing that their rows do not bear out."""

from datetime import date

import pytest

from tests.documents.cases import full_case
from tests.documents.papers.premises import OFFICE, assert_kept_back, change, list_false, load, read
from tests.documents.papers.samples import load_input
from tests.documents.reading_word import whole_text


@pytest.mark.parametrize(
    ("outcome", "words"), [("ditolerir", "dapat ditoleransi"), ("penanganan-lanjutan", "penanganan lanjutan")]
)
def test_an_escalation_has_its_record(outcome, words):
    case = load_input("escalation")
    case["fakta"]["keputusan_eskalasi"] = outcome
    assert words in read(case, "catatan-eskalasi")
    assert "Tidak ada risiko" not in read(case, "laporan-konsolidasi-risiko")
    case["isian"]["catatan-eskalasi"] = {"nomor": "1", "tanggal": date(2020, 6, 24)}
    (record,) = OFFICE.render(case, only=["catatan-eskalasi"], final=True)
    assert "tanggal 22 Juni 2020" in whole_text(record.content)


def test_the_record_names_the_risks_of_its_own_round():
    text = read(full_case("risiko"), "catatan-eskalasi")
    assert "R-PBJ-01" in text
    assert "R-PBJ-02" not in text


def test_the_review_of_a_quick_tender_is_not_complete_over_a_row_that_says_no():
    case = load("tender-cepat-lengkap")
    assert list_false(case) == {}
    assert_kept_back(change(case, {"isian.ba-reviu-dpp.butir_reviu[3].sesuai": False}), "ba-reviu-dpp", "cepat-syarat")


def test_a_ranking_by_quality_without_technical_scores_warns():
    case = full_case("tender-tanpa-perubahan-pa")
    del case["isian"]["penetapan-metode"]
    case["paket"]["metode_pemilihan"] = "Seleksi, kualitas dan biaya"
    bids = [one["penawaran"] for one in case["penyedia"] if "peringkat" in one.get("penawaran", {})]
    for bid in bids:
        bid["nilai_teknis"] = "80"
    assert list_false(case) == {}
    del bids[-1]["nilai_teknis"]
    (found,) = (one for one in OFFICE.prepare(case).findings if one.id == "peringkat-tanpa-nilai-teknis")
    assert (found.tingkat, found.tempat[0]) == ("periksa", "isian.ba-evaluasi")
