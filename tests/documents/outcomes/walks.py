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
from pbj_rules.engine.result import Result
from tests.documents.outcomes.stories import NEEDS, Story

OFFICE = Office.open()
_ENGINE = evolve(OFFICE.engine, evaluator=PlainEvaluator())  # the faster one
_MOST_ANSWERS = 60
_EXTENDED = "_perpanjangan"


@frozen(eq=False)
class Walk:
    """A case that has ended, with nothing typed but its answers. ``detours``: how many of them are unusual."""

    law: str
    story: Story
    detours: int
    case: Case = field(repr=False)
    result: Result = field(repr=False)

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
    detours: int = 0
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
        walks.append(Walk(law, story, start.detours, case, result))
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
        starts = []
        for answer in story.list_answers(fact, law):
            if answer is None:
                starts.append(evolve(start, declined=(*start.declined, fact.id)))
                continue
            value = tuple(answer) if isinstance(answer, list) else answer
            if _agrees(start.case, fact.id, value):
                starts.append(evolve(start, case=start.case.with_answer(fact.symbol, question.kunjungan, value)))
        start = starts[0]
        if question.kunjungan == 1:  # a second round is always ordinary, so that every loop ends
            forks += [evolve(one, detours=one.detours + 1) for one in starts[1:]]
    raise AssertionError(f"the ordinary answers never end {story} under {law}")


def _agrees(case: Case, fact: str, answer: Any) -> bool:
    """Return whether an answer can be true after the earlier ones."""
    if fact.endswith(_EXTENDED):  # nobody withdraws during an extension
        return answer >= case.fakta[fact.removesuffix(_EXTENDED)][0]
    needed = NEEDS.get(answer, {})
    return all(case.fakta.get(earlier) == (value,) for earlier, value in needed.items())


def _find_question(start: _Start) -> Question | None:
    for question in _ENGINE.questions(start.case, optional=True):
        if question.fakta not in start.declined:
            return question
    return None
