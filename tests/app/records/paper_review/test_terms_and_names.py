"""New words may change neither the terms of payment nor a person's name."""

import pytest

from pbj_rules import InputError
from tests.app.records.paper_review.steps import propose
from tests.app.records.paper_review.wordings import SPK, find_refusal
from tests.app.web.forms import load_sample

NO_RETENTION = "tanpa masa pemeliharaan, sehingga tidak ada retensi yang ditahan"


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (NO_RETENTION, "dengan masa pemeliharaan 90 hari, sehingga retensi 5% ditahan"),
        ("tidak ada retensi", "ada retensi"),
        ("sekaligus setelah pekerjaan selesai dan diterima", "dalam dua termin"),
        ("sekaligus setelah", "dalam dua tahap setelah"),
    ],
)
def test_the_terms_of_payment_cannot_be_reworded(old, new):
    assert "ubah pada isian kontraknya" in find_refusal(SPK, "spk", old, new)


@pytest.mark.parametrize(
    ("old", "new"),
    [("sehingga tidak ada retensi", "maka tidak ada retensi"), ("sekaligus setelah", "sekaligus sesudah")],
)
def test_other_words_of_those_sentences_can_be_changed(old, new):
    assert find_refusal(SPK, "spk", old, new) == ""


@pytest.mark.parametrize("words", ["diwakili Nama Wakil Mebel<>, Direktur", "Nama PPK Contoh<>, Kepala"])
def test_a_degree_after_a_name_is_no_rewording(desk, client, words):
    desk.begin(load_sample(SPK), "Staf")
    point = propose(desk, "spk", words, ", S.T.")
    page = client.get("/paket/1/tinjauan?hanya=spk").text
    assert "S.T." in page
    assert "Ubah kata di naskah ini saja" not in page
    with pytest.raises(InputError):
        desk.remarks.accept(1, "Sari", point.id, only_here=True)
