"""What a doubt of each level does to a refusal, and what answers it."""

import pytest
from attrs import evolve

from pbj_rules import with_values
from pbj_rules.documents.fields.levels import Level
from pbj_rules.engine.case.reasons import name_question
from pbj_rules.errors import Problem
from pbj_rules.office.issuing.doubts import DATE, NUMBER, OVERDRAFT, SUPPLIER, UNSTATED, Doubt, weigh_doubt
from pbj_rules.office.issuing.refusal import (
    describe_answers,
    list_problems,
    list_questions,
    require_settled,
    select_questions,
)
from tests.office.issuing.cases import OFFICE, purchase
from tests.support.answering import ANSWER, UNCONFIRMED, refuse

RESULT = "penyedia[1].penawaran.memenuhi"


def weigh(doubt, answers=None):
    """Return a doubt as the gate sees it in a case with these answers, by path."""
    case = OFFICE.engine.read(with_values(purchase(), answers or {}))
    return weigh_doubt(doubt, OFFICE.templates.definitions.findings, case)


MONDAY = weigh(Doubt(DATE, "bertanggal Senin", ("spk", "spmk"), day="2026-10-05"))
TUESDAY = weigh(Doubt(DATE, "bertanggal Selasa", ("bast",), day="2026-10-06"))
JUMP = weigh(Doubt(NUMBER, "Nomor melompat", ("spk",)))
RENAMED = weigh(Doubt(SUPPLIER, "Nama diganti. Bila keliru, perbaiki"))
OVERDRAWN = weigh(Doubt(OVERDRAFT, "Melebihi sisa"))
UNJUDGED = weigh(Doubt(UNSTATED, "Belum dinilai", places=(RESULT,)))


def list_left(doubts, answers):
    """Return the paths of the problems that these answers leave."""
    return [problem.path for problem in list_problems([weigh(doubt, answers) for doubt in doubts])]


@pytest.mark.parametrize(
    ("level", "unanswered", "answered"),
    [(Level.NOTE, [], []), (Level.ASK, [UNCONFIRMED], []), (Level.STOP, ["uji"], ["uji"])],
)
def test_what_a_level_refuses_without_and_with_an_answer(level, unanswered, answered):
    doubt = Doubt("uji", "Ragu", level=level, key=name_question("uji", "Ragu"))
    assert [problem.kode for problem in list_problems([doubt])] == unanswered
    assert [problem.kode for problem in list_problems([evolve(doubt, answer=ANSWER)])] == answered


def test_a_question_names_its_papers_and_the_place_of_its_answer():
    (problem,) = refuse(lambda: require_settled([MONDAY]))
    assert (problem.kode, problem.message) == (UNCONFIRMED, "`spk`, `spmk` bertanggal Senin")
    assert problem.path == f"alasan.{MONDAY.key}"
    assert f"`alasan: {{{MONDAY.key}: …}}`" in problem.remedy


def test_an_answer_settles_only_its_own_date():
    answers = {TUESDAY.path: ANSWER}
    assert list_left([MONDAY, TUESDAY, JUMP], answers) == [MONDAY.path, JUMP.path]


def test_the_questions_are_picked_from_a_refusal_by_their_keys():
    problems = [*list_problems([MONDAY, JUMP, UNJUDGED]), Problem("lain"), Problem("lain", path="paket")]
    assert select_questions(problems) == {MONDAY.key: "`spk`, `spmk` bertanggal Senin", JUMP.key: "Nomor melompat"}


@pytest.mark.parametrize("spare", [{}, {TUESDAY.path: ANSWER}])
def test_answers_lift_their_doubts(spare):
    answers = {MONDAY.path: ANSWER, JUMP.path: ANSWER, **spare}
    require_settled([weigh(MONDAY, answers), weigh(JUMP, answers)])


@pytest.mark.parametrize(
    ("doubt", "answers", "path"),
    [
        (JUMP, {OVERDRAWN.path: "Perlu"}, JUMP.path),
        (RENAMED, {RENAMED.path: "."}, RENAMED.path),
        (UNJUDGED, {f"alasan.{name_question(UNSTATED, UNJUDGED.text)}": "Perlu"}, RESULT),
    ],
    ids=["of another question", "without a word", "to a stop"],
)
def test_another_answer_does_not_help(doubt, answers, path):
    assert list_left([doubt], answers) == [path]


def test_an_answer_lapses_with_the_doubted_values():
    further = weigh(Doubt(NUMBER, "Nomor melompat lebih jauh", ("spk",)))
    assert list_left([JUMP, further], {JUMP.path: ANSWER}) == [further.path]


def test_the_history_gets_each_doubt_with_its_own_answer_and_no_advice():
    answers = {RENAMED.path: "Akta baru", OVERDRAWN.path: "Pagu direvisi"}
    doubts = [weigh(doubt, answers) for doubt in (RENAMED, OVERDRAWN, JUMP)]
    assert describe_answers(doubts) == "Nama diganti. Alasan: Akta baru · Melebihi sisa. Alasan: Pagu direvisi"


def test_one_refusal_holds_the_stops_and_then_every_question():
    problems = refuse(lambda: require_settled([MONDAY, RENAMED, OVERDRAWN, UNJUDGED]))
    assert [(problem.kode, problem.path) for problem in problems] == [
        (UNSTATED, RESULT),
        (UNCONFIRMED, MONDAY.path),
        (UNCONFIRMED, RENAMED.path),
        (UNCONFIRMED, OVERDRAWN.path),
    ]


def test_a_tick_answers_only_the_light_questions():
    questions = list_questions([MONDAY, JUMP, RENAMED, OVERDRAWN])
    assert [question.takes_tick for question in questions] == [True, True, False, False]


def test_doubts_with_one_key_are_one_question_that_begins_with_the_finding():
    slip = evolve(RENAMED, text="Tahunnya janggal", papers=("bast",), key=MONDAY.key)
    (question,) = list_questions([MONDAY, slip])
    assert question.text == "Tahunnya janggal. Naskahnya bertanggal Senin"
    assert question.papers == ("spk", "spmk", "bast")
    assert not question.takes_tick


def test_what_stops_is_not_asked_about_too():
    stop = evolve(UNJUDGED, key=MONDAY.key)
    assert [problem.kode for problem in list_problems([MONDAY, stop])] == [UNSTATED]
