"""A paper that presupposes an answer: the page asks first, and a program is warned."""

import pytest

from pbj_rules.engine.result import AWAITED_ANSWER, FALSE_PREMISE
from tests.app.workflow.money import Story, contract, read_amounts
from tests.documents.reading_word import whole_text
from tests.journeys.awaited_answers.routes import (
    AWARD,
    BEFORE_AWARD,
    CHOSEN,
    PAYMENT,
    WHO,
    list_levels,
    list_tasks,
    load,
)

AFTER_HANDOVER = [PAYMENT, "penyerahan-ke-pa"]


@pytest.mark.parametrize(
    ("name", "papers", "fact"), [("award", [AWARD], "jawaban_pa"), ("payment", AFTER_HANDOVER, "hasil_sesuai")]
)
def test_a_program_issues_and_hears_the_question(office, issue, name, papers, fact):
    found = [(one.tingkat, one.tempat[1]) for one in office.check(load(name)) if one.id == AWAITED_ANSWER]
    assert found == [("periksa", f"fakta.{fact}")] * len(papers)
    assert [one.id for one in issue(load(name)).values() if fact in one.catatan] == papers


def test_the_page_issues_the_award_only_after_the_answer(desk, page):
    (question,) = desk.begin(load("award"), WHO).questions
    desk.paper_sets.issue(1, WHO, BEFORE_AWARD)
    assert question.pertanyaan in page.read_doubts(AWARD)
    assert question.pertanyaan in page.read(f"/naskah/{AWARD}")
    assert not page.issue(AWARD)
    desk.answer(1, WHO, "jawaban_pa", "menetapkan")
    assert page.issue(AWARD)


def test_the_page_asks_before_paying_for_goods_that_nobody_accepted(desk, page):
    (question,) = desk.begin(load("payment", CHOSEN), WHO).questions
    assert question.pertanyaan in page.read_doubts(PAYMENT)
    assert not page.issue(PAYMENT)


def test_a_refusal_is_a_task_and_a_finding_until_the_award_is_corrected(desk, page):
    desk.begin(load("award"), WHO)
    desk.paper_sets.issue(1, WHO, [*BEFORE_AWARD, AWARD])
    package = desk.answer(1, WHO, "jawaban_pa", "menolak")
    assert [one.naskah for one in package.pending] == [AWARD]
    assert list_levels(package.result, FALSE_PREMISE) == ["salah"]
    assert "koreksi" in list_tasks(desk, 1)
    assert "terbit sebelum ada jawabannya" in page.read()

    desk.corrections.begin(1, WHO, AWARD, "PA menolak")
    assert "menolak" in whole_text(desk.issue(1, WHO, AWARD).content).lower()
    assert not list_levels(desk.package(1).result, FALSE_PREMISE)
    assert "koreksi" not in list_tasks(desk, 1)


def test_a_file_that_gains_the_refusal_gets_its_old_award_with_a_note(office):
    old = office.render(load("award"), only=[*BEFORE_AWARD, AWARD], final=True)[-1]
    (again,) = office.render(load("award", {"fakta.jawaban_pa": "menolak"}), only=[AWARD], final=True)
    assert again.content == old.content
    assert "koreksi" in again.catatan.lower()


@pytest.mark.parametrize(
    ("name", "fact", "answer", "refuted"),
    [
        ("award", "jawaban_pa", "menetapkan", []),
        ("payment", "hasil_sesuai", True, []),
        ("payment", "hasil_sesuai", False, AFTER_HANDOVER),
    ],
)
def test_only_a_contradicting_answer_calls_for_a_correction(desk, name, fact, answer, refuted):
    package = desk.begin(load(name), WHO)
    desk.paper_sets.issue(1, WHO, [one.id for one in package.papers if one.id != "ba-pemeriksaan-hasil"])
    package = desk.answer(1, WHO, fact, answer)
    assert [one.naskah for one in package.pending] == refuted
    assert not list_levels(package.result, AWAITED_ANSWER)


def test_an_answer_that_no_bid_passed_overrules_an_issued_ranking(desk):
    desk.begin(load("award", {"fakta.sebab_gagal": None}), WHO)
    assert desk.issue(1, WHO, "ba-evaluasi").catatan == ""
    package = desk.answer(1, WHO, "sebab_gagal", "tidak-ada-yang-lulus")
    assert "salah" in list_levels(package.result, FALSE_PREMISE)
    assert "koreksi" in list_tasks(desk, 1)


def test_an_award_before_the_objections_draws_nothing(issue):
    papers = issue(load("mulai/pemenang-oleh-pokja", {"fakta.ada_sanggah": None}))
    assert papers[AWARD].catatan == papers["pengumuman-pemenang"].catatan == ""


def test_an_interim_payment_draws_nothing(desk):
    story = Story(desk, contract("Lemari", 88_800_000, CHOSEN, cara_bayar="bulanan"))
    story.progress("2026-07-27", 35)
    story.add(PAYMENT, "2026-08-12")
    assert AWAITED_ANSWER not in story.list_findings()
    paper = desk.issue(1, WHO, PAYMENT)
    assert (read_amounts(paper.content).total, paper.catatan) == (31_080_000, "")
