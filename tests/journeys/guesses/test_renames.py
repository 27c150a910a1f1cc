"""Two firms with names that are alike are still two firms."""

import pytest

from tests.journeys.guesses.cases import WHO, purchase
from tests.journeys.guesses.reading import read_words
from tests.journeys.guesses.stage import Stage
from tests.support.answering import ANSWER, plan_answers, refuse

NAME = "penyedia[1].nama"
NPWP = "penyedia[1].npwp"
OLD_NPWP = "00.222.333.4-735.000"
OLD_ACCOUNT = "Bank Contoh 000-41"
PAPERS = ["nota-pesanan", "bast-pembelian", "kuitansi"]
ALIKE = [("CV Karya Mandiri", "CV Surya Mandiri"), ("CV Borneo Mitra Konstruksi", "CV Borneo Putra Konstruksi")]


def rename(desk, old, new, further=None):
    """Store a purchase from one firm, type another name over it, and return the package's number."""
    package = desk.begin(purchase({NAME: old, "isian.kuitansi.rekening": OLD_ACCOUNT}), WHO)
    return desk.fill(package.id, WHO, {NAME: new} | (further or {})).id


def list_rename_warnings(paper):
    return [warning for warning in paper.peringatan if warning.kode == "penyedia"]


@pytest.mark.parametrize(("old", "new"), [*ALIKE, ("CV Karya Mandiri", "Warung Lain")])
def test_a_program_is_asked_whose_details_remain(desk, old, new):
    number = rename(desk, old, new)
    (question,) = refuse(lambda: desk.paper_sets.issue(number, WHO, PAPERS))
    desk.fill(number, WHO, plan_answers([question]))
    receipt = desk.paper_sets.issue(number, WHO, PAPERS)[-1]
    assert OLD_NPWP in read_words(receipt.content)
    (warning,) = list_rename_warnings(receipt)
    assert warning.tempat == (NPWP,)
    for words in (old, new, OLD_NPWP, "rekening"):
        assert words in question.message
        assert words in warning.pesan


def test_an_answer_about_one_name_does_not_serve_for_another(desk):
    number = rename(desk, *ALIKE[0])
    desk.fill(number, WHO, plan_answers(refuse(lambda: desk.paper_sets.issue(number, WHO, PAPERS))))
    desk.fill(number, WHO, {NAME: "Warung Lain"})
    (question,) = refuse(lambda: desk.paper_sets.issue(number, WHO, PAPERS))
    assert "Warung Lain" in question.message


@pytest.mark.parametrize(("old", "new"), ALIKE)
def test_the_page_wants_the_rename_confirmed(desk, client, old, new):
    number = rename(desk, old, new)
    stage = Stage(client, number, PAPERS)
    stage.press("terbitkan", value="periksa")
    assert f"diganti dari “{old}” menjadi “{new}”" in stage.text
    (question,) = stage.questions
    stage.press("terbitkan")
    assert desk.list_issued(number) == ()
    stage.press("terbitkan", {question: ANSWER})
    assert len(desk.list_issued(number)) == len(PAPERS)


def test_the_new_firms_own_details_settle_it(desk):
    details = {
        NPWP: "00.314.159.2-735.000",
        "penyedia[1].alamat": "Jalan Contoh 2",
        "penyedia[1].wakil.nama": "Pemilik Contoh",
        "isian.kuitansi.rekening": "Bank Lain 777-12",
    }
    number = rename(desk, *ALIKE[0], details)
    receipt = desk.paper_sets.issue(number, WHO, PAPERS)[-1]
    assert OLD_NPWP not in read_words(receipt.content)
    assert list_rename_warnings(receipt) == []


@pytest.mark.parametrize("new", ["CV. Karya Mandiri", "C.V. KARYA MANDIRI", "CV Karya-Mandiri", "CV  KaryaMandiri"])
def test_case_spacing_and_punctuation_raise_no_question(desk, new):
    number = rename(desk, "CV Karya Mandiri", new)
    assert [doubt for doubt in desk.paper_sets.preview(number, PAPERS).doubts if doubt.kind == "penyedia"] == []
    assert list_rename_warnings(desk.paper_sets.issue(number, WHO, PAPERS)[-1]) == []
