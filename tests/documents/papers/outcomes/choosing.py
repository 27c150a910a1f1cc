"""Lists the outcomes of a law, and chooses the walk that shows each."""

from __future__ import annotations

from collections import Counter
from functools import cache

from attrs import frozen

from pbj_rules.documents.fields.required_papers import add_required_papers
from pbj_rules.documents.papers.production import Production, productions
from pbj_rules.engine.result import Keputusan
from tests.documents.papers.outcomes.stories import CAUSES, STORIES
from tests.documents.papers.outcomes.walks import OFFICE, Walk, search_walks

FIELDS = OFFICE.templates.fields


@frozen
class Outcome:
    """A value of a decision. ``cause``: the answer behind it, where several give it other words."""

    decision: str
    value: str
    cause: str = ""

    def __str__(self) -> str:
        return f"{self.value} ({self.cause})" if self.cause else self.value

    @property
    def reason(self) -> str:
        """Why it needs no paper; empty if it needs one."""
        return FIELDS.paperless.get(self.decision, {}).get(self.value, "")

    def triggers(self, paper: str) -> bool:
        return paper in dict(FIELDS.triggered_by.get((self.decision, self.value), ()))

    def is_premise_of(self, paper: str) -> bool:
        """Return whether a paper lists it in its own ``premis``. One exception for all outcomes records none."""
        premises = FIELDS.papers[paper].premises.get(self.decision, ())
        exceptions = {premise.void_if or premise.unless for premise in premises}
        if len(premises) > 1 and len(exceptions) == 1 and exceptions != {""}:
            return False
        return any(one.value == self.value for one in premises)

    def is_recorded_by(self, paper: Production) -> bool:
        """Return whether a paper declares it, and was made while it stood."""
        if paper.conclusions.decisions.get(self.decision) != self.value:
            return False
        return self.triggers(paper.id) or self.is_premise_of(paper.id)


def list_values(law: str, sop: str) -> dict[str, list[str]]:
    """Return the values of each decision of an SOP, in the order of the rules."""
    values: dict[str, list[str]] = {}
    table = OFFICE.engine.regulations[law].sop.get(sop)
    for row in table.baris.values() if table else ():
        for decision in row.keputusan:
            values[decision.id] = list(dict.fromkeys(branch.nilai for branch in decision.cabang if branch.dicatat))
    return values


@cache
def list_papers(walk: Walk) -> tuple[Production, ...]:
    """Return the papers that the rows of a walk name, and those that its decisions trigger."""
    named = [one.id for one in walk.result.dokumen]
    if not walk.story.method:  # in a tender, staff ask for one of each supplementary paper
        named = list(dict.fromkeys(named))
    case = add_required_papers(walk.case, FIELDS, named)
    return productions(walk.result, FIELDS, frozenset(OFFICE.templates.files), case.isian)


def choose_walks(law: str, decision: str) -> dict[Outcome, Walk]:
    """Return a walk for each outcome of a decision that a story reaches.

    A walk with a paper on the outcome wins. Then come the story and the kind of package that show most outcomes, so
    that the cases of one decision differ little; then the most ordinary walk.
    """
    reaching = _index_walks(law).get(decision, {})
    candidates = {}
    coverage = Counter()
    for outcome, walks in reaching.items():
        recording = [walk for walk in walks if any(map(outcome.is_recorded_by, list_papers(walk)))]
        candidates[outcome] = recording or walks
        coverage.update({walk.story for walk in candidates[outcome]})
        coverage.update({walk.story.kind for walk in candidates[outcome]})

    def rank(walk: Walk) -> tuple[int, ...]:
        return -coverage[walk.story], -coverage[walk.story.kind], STORIES.index(walk.story), walk.detours

    return {outcome: min(walks, key=rank) for outcome, walks in candidates.items()}


@cache
def _index_walks(law: str) -> dict[str, dict[Outcome, list[Walk]]]:
    """Return the walks that reach each outcome, by decision."""
    index: dict[str, dict[Outcome, list[Walk]]] = {}
    for story in STORIES:
        for walk in search_walks(law, story):
            for decision in walk.result.keputusan:
                outcomes = index.setdefault(decision.id, {})
                outcomes.setdefault(name_outcome(decision), []).append(walk)
    return index


def name_outcome(decision: Keputusan) -> Outcome:
    cause = decision.fakta.get(CAUSES.get(decision.id, ""), "")
    return Outcome(decision.id, decision.nilai, "" if cause in (decision.nilai, "tidak-ada") else cause)
