"""Better wording in a later release asks for no correction, and leaves approvals of the same words alone."""

import pytest

from tests.documents.reading_word import whole_text
from tests.releases.fixtures import unpack
from tests.releases.full_office import LATER, open_desk

APPROVED = 2


@pytest.fixture(scope="module")
def desk(tmp_path_factory):
    return open_desk(unpack("7244589/office.tar.xz", tmp_path_factory.mktemp("kantor")) / "kantor", LATER)


@pytest.mark.parametrize(
    ("number", "paper", "old_words"),
    [
        (5, "pengumuman-tender", "sampai 10.00\n"),
        (6, "undangan-langsung", "pukul 10.00 waktu setempat"),
        (3, "penilaian-katalog", "sebagaimana diubah dengan"),
    ],
)
def test_a_paper_issued_in_the_old_words_needs_no_correction(desk, number, paper, old_words):
    assert old_words in whole_text(desk.download(number, paper))
    assert not desk.package(number).pending


def test_only_the_papers_whose_words_changed_are_to_be_reviewed_again(desk):
    reworded, *others = desk.review(APPROVED).list_reworded()
    assert (reworded.title, reworded.now) == ("Pengumuman tender/seleksi", "09.00-11.00 WITA")
    assert [paper.title for paper in others] == [
        "BA pemberian penjelasan (BAPP)",
        "Usulan perubahan dokumen pemilihan",
        "Adendum dokumen pemilihan",
        "BA hasil pemilihan (BAHP)",
    ]


@pytest.mark.parametrize("paper", ["hps", "sk-pokja", "kontrak"])
def test_an_approval_outlasts_a_new_signature_block_that_prints_the_same_words(desk, paper):
    review = desk.review(APPROVED, [paper])
    assert (review.state, review.list_reworded()) == ("disetujui", [])
