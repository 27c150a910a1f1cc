"""A lawyer's words reach the paper, or the record says that they did not."""

from datetime import UTC, datetime
from io import BytesIO

import docx
import pytest

from pbj_rules import Desk
from tests.app.offices import borrow_office
from tests.documents.papers.samples import load_sample
from tests.documents.reading_word import whole_text
from tests.support.reviewer import Draft
from tests.support.trials import subset

TRAINING = "Penyedia melatih tiga teknisi sebelum serah terima."
END = "sanksi daftar hitam<.>"


@pytest.fixture
def desk(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        desk = Desk(lambda: office, lambda: datetime(2026, 12, 1, tzinfo=UTC))
        desk.begin(load_sample("spk-lengkap-barang"), "Staf")
        yield desk


def return_draft(desk, words, new):
    draft = Draft(desk.download(1, "spk")).edit(words, new)
    (point,) = desk.remarks.upload(1, "Sari", "spk.docx", draft.save())[1]
    return point


def approve(desk):
    return desk.sign(1, "Sari", desk.review(1).seal, agreed=True, note="Setuju").signed[0].note


def test_an_inserted_sentence_becomes_a_clause(desk):
    assert return_draft(desk, END, f". {TRAINING}").remark.usulan == TRAINING
    desk.remarks.accept(1, "Staf", 1)
    assert TRAINING in whole_text(desk.download(1, "spk"))
    assert approve(desk) == "Setuju"


def test_an_additional_term_is_the_sentence_as_it_was_typed(desk):
    clause = return_draft(desk, END, ". Denda tersebut paling tinggi lima persen.").remark.usulan
    assert clause == "Denda tersebut paling tinggi lima persen."


def test_a_question_is_no_clause(desk):
    assert return_draft(desk, END, ". Mohon dicek lagi, Pak?").remark.usulan == ""


@pytest.mark.parametrize(
    ("words", "new"), subset([(END, f". {TRAINING}"), ("hari pemutusan <ditagih>", "dihapuskan")], slice(1))
)
def test_an_approval_names_the_change_that_was_closed_unapplied(desk, words, new):
    return_draft(desk, words, new)
    desk.remarks.resolve(1, "Staf", 1, "Sudah")
    assert [one.id for one in desk.review(1).unapplied] == [1]
    note = approve(desk)
    assert "tanpa perubahan kata yang diminta dalam catatan 1" in note
    assert new.strip(". ") in note


def test_the_sheet_opens_with_what_needs_a_lawyer(desk):
    lines = [one.text for one in docx.Document(BytesIO(desk.review(1).sheet().content)).paragraphs]
    opening = " ".join(lines[:40])
    for heading in ("Temuan", "Berbeda dari hukum nasional", "Tafsir", "Usulan yang belum dipastikan", "LKPP"):
        assert heading in opening
    assert "_" not in opening


@pytest.mark.parametrize(
    ("text", "cited"),
    [
        (
            "Pasal 38 ayat (3) Perpres 12/2021",
            "Pasal 38 ayat (3) Perpres 16/2018 sebagaimana diubah dengan Perpres 12/2021",
        ),
        ("Pasal 9 Perpres 16/2018", "Pasal 9 Perpres 16/2018"),
    ],
)
def test_an_article_is_cited_from_the_law_that_holds_it(desk, text, cited):
    assert desk.office().templates.definitions.cite_as_amended(text) == cited
