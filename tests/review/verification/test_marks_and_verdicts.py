"""A draft cannot pass for a final paper, nor a sample for a real one. Valid means issued here and not replaced."""

import pytest

from pbj_rules import with_values
from pbj_rules.documents import verify_paper
from pbj_rules.documents.ooxml.packing import BODY
from tests.documents.reading_word import MARK_HEADER, list_watermarks, whole_text
from tests.documents.tampering import edited
from tests.office.hosting.cases import ACCOUNT, AUDIT, EXAMPLE, create_office, prepare_hosted, write_letter

ENTRIES = f"isian.{ACCOUNT}"
# Its draft has no blank, and so has all the words of the final paper.
CASE = with_values(AUDIT, {f"{ENTRIES}.nomor": "000.3/1/AKUN/2026", f"{ENTRIES}.tanggal": "2026-03-09"})


def issue(office, case=CASE):
    (paper,) = office.prepare(case).render([ACCOUNT], final=True)
    return paper


@pytest.fixture(scope="module")
def office(tmp_path_factory):
    return create_office(tmp_path_factory.mktemp("kantor"))


@pytest.fixture(scope="module")
def draft(office):
    (paper,) = office.render(CASE, only=[ACCOUNT])
    return paper


@pytest.fixture(scope="module")
def final(office):
    return issue(office)


def test_a_draft_differs_from_the_final_paper_by_its_mark_alone(draft, final):
    assert draft.kosong == ()
    assert draft.content != final.content
    assert (list_watermarks(draft.content), list_watermarks(final.content)) == (["KONSEP"], [])
    assert (whole_text(draft.content), draft.kode) == (whole_text(final.content), final.kode)


def test_the_examples_papers_are_marked_as_drafts_and_then_as_samples():
    prepared = prepare_hosted(AUDIT)
    assert [list_watermarks(paper.content) for paper in prepared.render([ACCOUNT])] == [["KONSEP"]]
    (sample,) = prepared.render([ACCOUNT], final=True)
    assert list_watermarks(sample.content) == ["NASKAH CONTOH"]
    assert verify_paper(sample.content).alasan == ("ini naskah contoh, dengan kop kantor contoh",)


def test_an_issued_paper_is_valid(office, final):
    for verdict in (office.verify(final.content), office.prepare(CASE).verify(final.content)):
        assert (bool(verdict), verdict.is_valid, verdict.catatan_kantor, verdict.alasan) == (True, True, "terbit", ())


@pytest.mark.usefixtures("final")
def test_a_draft_with_the_words_of_an_issued_paper_is_not_valid(office, draft):
    verdict = office.verify(draft.content)
    assert (bool(verdict), verdict.putusan, verdict.catatan_kantor) == (False, "konsep", "tidak-pernah-terbit")
    assert not office.prepare(CASE).verify(draft.content)


def test_a_hosts_record_vouches_for_its_paper_and_not_for_the_draft(office, draft):
    (paper,) = prepare_hosted(CASE, office).render([ACCOUNT], final=True)
    recorded = office.prepare(CASE, issued=[paper.record])
    assert recorded.verify(paper.content)
    assert not recorded.verify(draft.content)


def test_a_replaced_paper_is_not_valid_and_its_correction_is(tmp_path):
    office = create_office(tmp_path)
    old = issue(office, AUDIT)
    correction = {"nomor": old.nomor, "sebab": "Salah ketik"}
    new = issue(office, with_values(AUDIT, {f"{ENTRIES}.user_id": "AUD2", f"{ENTRIES}.koreksi": correction}))
    verdict = office.verify(old.content)
    assert (bool(verdict), verdict.catatan_kantor, verdict.pengganti) == (False, "diganti", new.nomor)
    assert office.verify(new.content)


@pytest.mark.usefixtures("final")
def test_a_draft_without_its_mark_is_not_valid(office, draft):
    assert not office.verify(edited(draft.content, MARK_HEADER, 'string="KONSEP"', 'string=""'))


def test_a_changed_paper_is_not_valid(office, final):
    verdict = office.verify(edited(final.content, BODY, "AUD1", "AUD2"))
    assert (bool(verdict), verdict.putusan, verdict.catatan_kantor) == (False, "berubah", "diubah")


def test_another_offices_paper_and_a_plain_letter_are_not_valid(final, tmp_path):
    other = create_office(tmp_path)
    issue(other, with_values(CASE, {f"{ENTRIES}.user_id": "AUD2"}))
    for content in (final.content, write_letter("Surat biasa")):
        verdict = other.verify(content)
        assert (bool(verdict), verdict.is_valid) == (False, False)


def test_an_intact_paper_is_not_valid_where_nothing_can_be_compared(final):
    for verdict in (verify_paper(final.content), EXAMPLE.verify(final.content)):
        assert (bool(verdict), verdict.putusan, verdict.catatan_kantor) == (False, "asli", "")
    assert "terbit" in EXAMPLE.verify(final.content).alasan[-1]
