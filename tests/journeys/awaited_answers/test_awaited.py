"""A paper that presupposes an answer: it waits for that answer, unless its office has lowered this to a note."""

import pytest

from pbj_rules import Desk, Office
from pbj_rules.cli.init import write_office
from pbj_rules.engine.result import AWAITED_ANSWER, FALSE_PREMISE
from tests.app.workflow.money import Story, contract, read_amounts
from tests.documents.reading_word import whole_text
from tests.journeys.awaited_answers.routes import (
    AWARD,
    BEFORE_AWARD,
    CHOSEN,
    PAYMENT,
    WHO,
    Page,
    list_levels,
    list_tasks,
    load,
)
from tests.support.answering import refuse

AFTER_HANDOVER = [PAYMENT, "penyerahan-ke-pa"]


@pytest.fixture
def lenient(same_path):
    """The folder of an office that issues a paper before its answer, as earlier releases did."""
    folder = same_path / "kantor"
    write_office(folder)
    (folder / "definisi.yaml").write_text(f"temuan: {{tingkat: {{{AWAITED_ANSWER}: catat}}}}", "utf-8")
    return folder


@pytest.mark.parametrize(
    ("name", "papers", "fact", "answer"),
    [("award", [AWARD], "jawaban_pa", "menetapkan"), ("payment", AFTER_HANDOVER, "hasil_sesuai", True)],
)
def test_a_program_is_refused_until_it_answers(office, issue, name, papers, fact, answer):
    found = [(one.tingkat, one.tempat[1]) for one in office.check(load(name)) if one.id == AWAITED_ANSWER]
    assert found == [("periksa", f"fakta.{fact}")] * len(papers)
    problems = refuse(lambda: issue(load(name)))
    assert [problem.kode for problem in problems] == ["pemeriksaan-salah"] * len(papers)
    for problem, paper in zip(problems, papers, strict=True):
        assert f"`{fact}`" in problem.message
        assert f"`{paper}`" in problem.message
    assert set(papers) <= issue(load(name), None, {f"fakta.{fact}": answer}).keys()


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


def test_a_refusal_is_a_task_and_a_finding_until_the_award_is_corrected(lenient):
    desk = Desk.open(lenient)
    desk.begin(load("award"), WHO)
    desk.paper_sets.issue(1, WHO, [*BEFORE_AWARD, AWARD])
    package = desk.answer(1, WHO, "jawaban_pa", "menolak")
    assert [one.naskah for one in package.pending] == [AWARD]
    assert list_levels(package.result, FALSE_PREMISE) == ["salah"]
    assert "koreksi" in list_tasks(desk, 1)
    assert "terbit sebelum ada jawabannya" in Page(desk).read()

    desk.corrections.begin(1, WHO, AWARD, "PA menolak")
    desk.fill(1, WHO, {f"isian.{AWARD}.alasan_penolakan": "Evaluasinya tidak menurut dokumen pemilihan"})
    assert "menolak" in whole_text(desk.issue(1, WHO, AWARD).content).lower()
    assert not list_levels(desk.package(1).result, FALSE_PREMISE)
    assert "koreksi" not in list_tasks(desk, 1)


def test_a_file_that_gains_the_refusal_can_only_fetch_its_old_award(lenient):
    office, refused = Office.open(lenient), load("award", {"fakta.jawaban_pa": "menolak"})
    old = office.render(load("award"), only=[*BEFORE_AWARD, AWARD], final=True)[-1]
    (problem,) = refuse(lambda: office.render(refused, only=[AWARD], final=True))
    assert problem.kode == "kasus-berubah"
    (again,) = office.prepare(refused).render([AWARD])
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
def test_only_a_contradicting_answer_calls_for_a_correction(lenient, name, fact, answer, refuted):
    desk = Desk.open(lenient)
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
