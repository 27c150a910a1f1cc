"""A meaning that changes money has its own field. The page asks for it, and a program is refused while it is empty."""

import pytest

from pbj_rules import with_values
from pbj_rules.documents.papers.printed_values import index_place
from tests.journeys.guesses.cases import (
    WHO,
)
from tests.journeys.guesses.questions import PLAIN, QUESTIONS
from tests.journeys.guesses.reading import (
    UNCHOSEN,
    draft_up_to,
    issue_up_to,
    list_papers_up_to,
    list_stopped_places,
    list_warned_places,
    refuse_up_to,
)
from tests.journeys.guesses.stage import Stage
from tests.support.trials import subset

each_question = pytest.mark.parametrize("question", QUESTIONS.values(), ids=QUESTIONS)


@each_question
def test_only_a_draft_has_the_guess_and_the_refusal_names_the_field(desk, question):
    package, place = desk.begin(question.case, WHO), index_place(question.place)
    papers = draft_up_to(desk, package, question.paper)
    assert question.read(papers[-1].content) == question.guessed
    latest = {paper.id: paper for paper in papers}
    warned = latest[question.warned_on or papers[-1].id]
    assert list_warned_places(warned, UNCHOSEN) == [place]
    assert list_stopped_places(refuse_up_to(desk, package, question.paper)) == [place]


@each_question
def test_a_program_that_answers_gets_the_right_paper_without_that_warning(desk, question):
    package = desk.begin(with_values(question.case, question.answers), WHO)
    papers = issue_up_to(desk, package, question.paper)
    assert question.read(papers[-1].content) == question.right
    for paper in papers:
        assert list_warned_places(paper, UNCHOSEN) == []


@pytest.mark.parametrize("question", subset(QUESTIONS.values(), slice(None, None, 4)), ids=QUESTIONS)
def test_the_page_issues_only_after_the_answer(desk, client, question):
    package = desk.begin(question.case, WHO)
    place = index_place(question.place)
    names = list_papers_up_to(package, question.paper)
    stage = Stage(client, package.id, names)
    assert stage.required == [place]
    assert stage.open_inputs[place] == ""

    assert not stage.issue()
    assert stage.refused == [place]
    assert desk.list_issued(package.id) == ()

    is_issued = stage.issue({question.place: question.answer})
    if question.further:
        assert not is_issued
        desk.fill(package.id, WHO, question.further)
        is_issued = Stage(client, package.id, names).issue()
    assert is_issued, stage.text
    assert question.read(desk.download(package.id, question.paper)) == question.right


@pytest.mark.parametrize(("case", "name", "read", "right"), subset(PLAIN.values(), slice(None, None, 2)), ids=PLAIN)
def test_nothing_is_asked_where_it_does_not_matter(desk, client, case, name, read, right):
    package = desk.begin(case, WHO)
    names = list_papers_up_to(package, name)
    assert Stage(client, package.id, names).required == []

    papers = desk.paper_sets.issue(package.id, WHO, names)
    assert read(papers[-1].content) == right
    for paper in papers:
        assert list_warned_places(paper, UNCHOSEN) == []
