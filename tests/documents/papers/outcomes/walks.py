"""Searches the walks of a story: the ordinary one, then those with one unusual answer, then with two."""

from __future__ import annotations

from collections import deque
from functools import cache
from typing import Any

from attrs import evolve, field, frozen

from pbj_rules import Office
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.evaluation.question import Question
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.engine.result import Result
from tests.documents.papers.outcomes.stories import Story

OFFICE = Office.open()
_ENGINE = evolve(OFFICE.engine, evaluator=PlainEvaluator())  # the faster one
_MOST_ANSWERS = 60


@frozen(eq=False)
class Walk:
    """A case that has ended, with nothing typed but its answers. ``unusual``: the unusual ones, each with its fact."""

    law: str
    story: Story
    unusual: tuple[tuple[str, Any], ...]
    case: Case = field(repr=False)
    result: Result = field(repr=False)

    @property
    def detours(self) -> int:
        return len(self.unusual)

    def get_answer(self, *facts: str, default: Any = None) -> Any:
        """Return the first answer to the first of these facts that was asked."""
        for fact in facts:
            if fact in self.case.fakta:
                return self.case.fakta[fact][0]
        return default


@frozen
class _Start:
    """A case that is answered as far as its last unusual answer. ``declined``: the optional facts left out."""

    case: Case
    unusual: tuple[tuple[str, Any], ...] = ()
    declined: tuple[str, ...] = ()


@cache
def search_walks(law: str, story: Story) -> tuple[Walk, ...]:
    """Return the walks that each decide something in a new way, the most ordinary first."""
    if story.law not in ("", law) or story.sop not in _ENGINE.regulations[law].sop:
        return ()
    waiting = deque([_Start(_ENGINE.read(story.start_case(law)))])
    seen = set()
    walks = []
    while waiting:
        start = waiting.popleft()
        case, forks = _finish(law, story, start)
        result = _ENGINE.evaluate(case)
        decided = {(one.aturan, repr(one.fakta)) for one in result.keputusan}
        if decided <= seen:
            continue
        seen |= decided
        walks.append(Walk(law, story, start.unusual, case, result))
        waiting.extend(forks)
    return tuple(walks)


def _finish(law: str, story: Story, start: _Start) -> tuple[Case, list[_Start]]:
    """Give ordinary answers to the end. Also return the starts that another answer would have given."""
    forks = []
    for _ in range(_MOST_ANSWERS):
        question = _find_question(start)
        if question is None:
            return start.case, forks
        fact = _ENGINE.regulations[law].fakta[question.fakta]
        usual, *others = story.list_possible_answers(fact, law, start.case)
        if question.kunjungan == 1:  # a second round is always ordinary, so that every loop ends
            for answer in others:
                fork = _give_answer(start, fact, question.kunjungan, answer)
                forks.append(evolve(fork, unusual=(*start.unusual, (fact.id, answer))))
        start = _give_answer(start, fact, question.kunjungan, usual)
    raise AssertionError(f"the ordinary answers never end {story} under {law}")


def _give_answer(start: _Start, fact: Fact, visit: int, answer: Any) -> _Start:
    if answer is None:
        return evolve(start, declined=(*start.declined, fact.id))
    return evolve(start, case=start.case.with_answer(fact.symbol, visit, answer))


def _find_question(start: _Start) -> Question | None:
    for question in _ENGINE.questions(start.case, optional=True):
        if question.fakta not in start.declined:
            return question
    return None
