"""What another law says at the rows that a case visited, with the same facts: only where it says something else.

Each row is looked at by itself, for the case goes on as its own law has it. Rows that only the other law has are looked
at after the row that leads to them.
"""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from attrs import Factory, define, evolve

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.memory import Memory, memory_of
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.evaluation.program import Program
from pbj_rules.engine.regulation.citations import Article
from pbj_rules.engine.regulation.decisions import Branch, Decision
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.result import Keputusan, Perbedaan, Result

__all__ = ["compare_decision", "differences"]


class _Visit(NamedTuple):
    """A visit of the case to a row of its own law. ``decided``: the outcomes there, by decision."""

    row: Row
    number: int
    decided: Mapping[str, str]


class _Verdict(NamedTuple):
    """What the other law decides at one of its rows. ``branch``: None if it cannot decide."""

    row: Row
    decision: Decision
    branch: Branch | None

    @property
    def value(self) -> str:
        return self.branch.nilai if self.branch else ""


class _Difference(NamedTuple):
    """``decision``: None for a whole row. ``other_value``: None if the other law has abolished it."""

    decision: Decision | None
    row_id: str
    other_value: str | None
    article: Article


def differences(case: Case, result: Result, own: Regulation, other: Program) -> Iterator[Perbedaan]:
    """Yield each point on the path of ``result`` where the law of ``other`` decides differently or abolishes a step.

    ``own``: the law that gave that result. The case's own parameter values are ignored, so the other law uses its own.
    """
    return _compare_visits(case, _list_visits(result, own), own, other)


def compare_decision(
    case: Case, decided: Sequence[tuple[Keputusan, int]], own: Regulation, other: Program
) -> list[Perbedaan]:
    """Return the `differences` in one decision that was taken alone.

    ``decided``: the decisions whose outcomes it read, and last itself, each with the number of its visit.
    """
    visits = [_Visit(own.row(taken.baris), number, {taken.id: taken.nilai}) for taken, number in decided]
    asked = decided[-1][0].id
    found = [difference for difference in _compare_visits(case, visits, own, other) if difference.keputusan == asked]
    return [difference for difference in found if difference.nilai is not None]


def _compare_visits(case: Case, visits: Iterable[_Visit], own: Regulation, other: Program) -> Iterator[Perbedaan]:
    memory = memory_of(evolve(case, parameter={}), other.regulation)
    replay = _Replay(own, other, memory)
    for visit in visits:
        found = _list_abolished(visit, other)
        for verdict in replay.decide_rows(visit):
            found += _compare_verdict(verdict, visit)
        for difference in found:
            yield _describe(difference, visit, other.regulation)


def _list_visits(result: Result, own: Regulation) -> Iterator[_Visit]:
    """Yield each row of a result's path with the decisions made there."""
    decisions = deque(result.keputusan)
    counts: Counter[str] = Counter()
    for row_id in result.jalur:
        counts[row_id] += 1
        decided: dict[str, str] = {}
        # A decision that comes again belongs to the next visit to the same row.
        while decisions and decisions[0].baris == row_id and decisions[0].id not in decided:
            decision = decisions.popleft()
            decided[decision.id] = decision.nilai
        yield _Visit(own.row(row_id), counts[row_id], decided)


def _list_abolished(visit: _Visit, other: Program) -> list[_Difference]:
    """Return a difference for each decision of a visit that the other law lacks, else for the row if it lacks that.

    Only what a point of that law expressly abolishes (``ditiadakan``) is reported, citing that point's first article.
    """
    law = other.regulation
    missing: list[Decision | None] = [*_list_missing_decisions(visit, other)]
    if not missing and law.find_row(visit.row.id) is None:
        missing = [None]  # the whole row
    abolished = []
    for decision in missing:
        decision_id = decision.id if decision else ""
        point = law.ditiadakan.get(decision_id) or law.ditiadakan.get(visit.row.id)
        if point is not None:
            abolished.append(_Difference(decision, visit.row.id, None, point.menurut[0]))
    return abolished


def _list_missing_decisions(visit: _Visit, other: Program) -> Iterator[Decision]:
    """Yield the decisions made at a visit that the other law does not have at that row."""
    other_row = other.regulation.find_row(visit.row.id)
    kept = {decision.id for decision in other_row.keputusan} if other_row else set()
    for decision in visit.row.keputusan:
        if decision.id in visit.decided and decision.id not in kept and not _has_moved(decision, other):
            yield decision


def _has_moved(decision: Decision, other: Program) -> bool:
    """Return whether an occasional decision stands at another row of the other law."""
    return decision.is_occasional and any(moved.id == decision.id for moved in other.decision_at.values())


def _compare_verdict(verdict: _Verdict, visit: _Visit) -> list[_Difference]:
    """Return the difference between the other law's verdict and the case's own outcome, as a list of one or none.

    None is reported if they agree, if the other law has no article for it, or if the case has no outcome and
    either has yet to make that decision or would not have it recorded under the other law.
    """
    own_value = visit.decided.get(verdict.decision.id)
    if verdict.value == own_value:
        return []
    if own_value is None and (_is_awaited(verdict.decision, visit.row) or _is_unrecorded(verdict)):
        return []
    article = _find_article(verdict)
    if article is None:
        return []
    return [_Difference(verdict.decision, verdict.row.id, verdict.value, article)]


def _is_awaited(decision: Decision, own_row: Row) -> bool:
    """Return whether the case's own row must make this decision too."""
    return any(own.id == decision.id and not own.is_occasional for own in own_row.keputusan)


def _is_unrecorded(verdict: _Verdict) -> bool:
    """Return whether an occasional decision did not arise, so that a result would not list it."""
    is_recorded = verdict.branch is not None and verdict.branch.dicatat
    return verdict.decision.is_occasional and not is_recorded


def _find_article(verdict: _Verdict) -> Article | None:
    """Return the article that the chosen branch cites, else the first that any branch of the decision cites.

    None if no branch cites the other law, which then leaves the decision to the regulation beneath it.
    """
    if verdict.branch is not None and verdict.branch.citation.sumber is not None:
        return verdict.branch.citation.sumber.article(verdict.branch.citation.kutipan)
    for branch in verdict.decision.cabang:
        if branch.citation.sumber is not None:
            return branch.citation.sumber.menurut[0]
    return None


def _describe(difference: _Difference, visit: _Visit, law: Regulation) -> Perbedaan:
    """Return a difference as a result reports it."""
    decision = difference.decision
    return Perbedaan(
        decision.id if decision else None,
        decision.judul if decision else None,
        difference.row_id,
        visit.number,
        visit.decided.get(decision.id) if decision else None,
        law.nama,
        difference.article.pasal,
        difference.article.kutipan,
        nilai_berlaku=difference.other_value,
    )


@define
class _Replay:
    """Makes the other law's decisions along the case's own path.

    Attributes:
        decided: Every outcome so far: the case's own, else the other law's.
        ruled_out: The questions that an earlier branch has made moot.
        followed: The rows that were gone on to, each with the number of the visit.
    """

    own: Regulation
    other: Program
    memory: Memory
    decided: dict[str, str] = Factory(dict)
    ruled_out: set[str] = Factory(set)
    followed: set[tuple[str, int]] = Factory(set)

    def decide_rows(self, visit: _Visit) -> Iterator[_Verdict]:
        """Yield the verdicts at a visited row, then at the rows after it that only the other law has."""
        row = self.other.regulation.find_row(visit.row.id)
        while row is not None:
            verdicts = self._decide_row(row, visit)
            yield from verdicts
            row = self._go_on(_find_following(row, verdicts), visit.number)

    def _decide_row(self, row: Row, visit: _Visit) -> list[_Verdict]:
        """Return the other law's verdict on each decision of a row; none if its program does not include the row's SOP.

        Each verdict is recorded at once, as later decisions may read it or have their questions ruled out by it.
        """
        is_in_program = any(sop.id == row.sop for sop in self.other.sops)
        if not is_in_program:  # an office's rules may call SOPs that the other law does not
            return []
        verdicts = []
        for decision in row.keputusan:
            memory = _answer_no(self.memory, self.ruled_out, visit.number)
            branch = PlainEvaluator().decide(self.other, memory, decision, visit.number, self.decided)
            verdict = _Verdict(row, decision, branch)
            self._record(verdict, visit)
            verdicts.append(verdict)
        return verdicts

    def _record(self, verdict: _Verdict, visit: _Visit) -> None:
        """Remember a decision's outcome, and the questions that the verdict rules out, for the decisions after it.

        The case's own outcome is preferred to the verdict's, because the replay follows the case's own path.
        """
        if verdict.branch is not None:
            self.ruled_out.update(verdict.branch.meniadakan)
        outcome = visit.decided.get(verdict.decision.id) or verdict.value
        if outcome:
            self.decided[verdict.decision.id] = outcome

    def _go_on(self, row_id: str, visit_number: int) -> Row | None:
        """Return the row ``row_id`` if only the other law has it; None ends the replay of this visit.

        Each row is returned once per visit number, so it is not reported twice and a loop of such rows ends.
        """
        was_followed = (row_id, visit_number) in self.followed
        self.followed.add((row_id, visit_number))
        if was_followed or self.own.find_row(row_id) is not None:
            return None
        return self.other.regulation.find_row(row_id)


def _find_following(row: Row, verdicts: list[_Verdict]) -> str:
    """Return the id of the row after this one: by its last decision, else by its own arrow. Empty if unknown."""
    if verdicts:
        branch = verdicts[-1].branch
        return branch.lanjut if branch else ""
    return row.lanjut.baris if row.lanjut else ""


def _answer_no(memory: Memory, questions: set[str], visit_number: int) -> Memory:
    """Return a memory in which these questions default to no, at least up to this visit. Given answers are kept."""
    if not questions:
        return memory
    answers = dict(memory.answers)
    for question in questions:
        given = answers.get(question, ())
        answers[question] = (*given, *[False] * visit_number)
    return evolve(memory, answers=answers)
