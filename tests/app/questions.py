"""Answers to the questions that a test expects of issuing. Any other problem fails the test."""

from pbj_rules import InputError
from tests.support.answering import plan_answers, refuse

CHANGED, NEW_WINNER, FOLLOWS_ISSUED = "nilai-berubah", "pemenang-berganti", "mengikuti-yang-terbit"
RENAMED = "penyedia"


def name_cause(problem):
    """Return the kind or check of a question, and the code of any other problem."""
    if problem.kode != "belum-dipastikan":
        return problem.kode
    return problem.path.removeprefix("alasan.").rpartition("-k")[0]


def answer(issue, fill, *kinds):
    """Answer the questions with which `issue()` must be refused, which are of these kinds. Return their words."""
    problems = refuse(issue)
    assert set(map(name_cause, problems)) == set(kinds), problems
    fill(plan_answers(problems))
    return " ".join(problem.message for problem in problems)


def confirm(issue, fill, *kinds):
    """Return `issue()`, after answering its questions if it asks any, and all are of these kinds."""
    try:
        return issue()
    except InputError as error:
        if not set(map(name_cause, error.problems)) <= set(kinds):
            raise
        fill(plan_answers(error.problems))
    return issue()


def issue_asked(desk, number, papers, *kinds, who="Staf"):
    """Return a stored package's papers, which must first be refused with questions of these kinds."""
    issue, fill = _bind(desk, number, papers, who)
    answer(issue, fill, *kinds)
    return issue()


def issue_confirming(desk, number, papers, *kinds, who="Staf"):
    """Return a stored package's papers, after answering any question of these kinds."""
    return confirm(*_bind(desk, number, papers, who), *kinds)


def _bind(desk, number, papers, who):
    return lambda: desk.paper_sets.issue(number, who, papers), lambda values: desk.fill(number, who, values)
