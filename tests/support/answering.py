"""The loop of the manual: issue, read the questions, save the answers, and issue again."""

import pytest

from pbj_rules import InputError, with_values

ANSWER = "Sudah diperiksa, dan memang benar"
UNCONFIRMED = "belum-dipastikan"


def refuse(call):
    """Return the problems with which a call is refused."""
    with pytest.raises(InputError) as refusal:
        call()
    return refusal.value.problems


def plan_answers(problems, text=ANSWER):
    """Return an answer for each question of a refusal, by path. The refusal must hold nothing else."""
    assert [problem for problem in problems if problem.kode != UNCONFIRMED] == []
    return {problem.path: text for problem in problems}


def answer_case(case, issue, text=ANSWER):
    """Return a case with answers to the questions with which `issue(case)` must be refused."""
    return with_values(case, plan_answers(refuse(lambda: issue(case)), text))


def issue_answering(case, issue):
    """Return `issue(case)`, after answering whatever it asks. For a test that is not about those questions."""
    try:
        return issue(case)
    except InputError as error:
        if any(problem.kode != UNCONFIRMED for problem in error.problems):
            raise
        return issue(with_values(case, plan_answers(error.problems)))


def issue_stored(desk, number, who, papers, text=ANSWER):
    """Return a stored package's papers, after answering whatever issuing them asks."""
    try:
        return desk.paper_sets.issue(number, who, papers)
    except InputError as error:
        if any(problem.kode != UNCONFIRMED for problem in error.problems):
            raise
        desk.fill(number, who, plan_answers(error.problems, text))
    return desk.paper_sets.issue(number, who, papers)
