"""What another law says at the rows that a case visited, with the same facts: only where it says something else.

Each row is looked at by itself, for the case goes on as its own law has it. Rows that only the other law has are looked
at after the row that leads to them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping

from attrs import evolve, field

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.memory import Memory, memory_of
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.evaluation.program import Program
from pbj_rules.engine.regulation.citations import Article
from pbj_rules.engine.regulation.decisions import Branch, Decision
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.result import Perbedaan, Result
from pbj_rules.runtime.records import frozen

__all__ = ["differences"]


def differences(case: Case, result: Result, own: Regulation, other: Program) -> Iterator[Perbedaan]:
    """Where the law of ``other`` decides otherwise than ``own``, under which the case had this result.

    Numbers that the case set for itself are no part of the other law.
    """
    reading = _Reading(own, other, memory_of(evolve(case, parameter={}), other.regulation))
    decisions = list(result.keputusan)
    visits: Counter[str] = Counter()
    for name in result.jalur:
        visits[name] += 1
        made: dict[str, str] = {}
        while decisions and decisions[0].baris == name and decisions[0].id not in made:
            decision = decisions.pop(0)
            made[decision.id] = decision.nilai
        yield from reading.visited(own.row(name), visits[name], made)


@frozen
class _Reading:
    """The other law beside a case's own. ``decided``: every decision so far; ``followed``: the new rows looked at."""

    own: Regulation
    other: Program
    memory: Memory
    decided: dict[str, str] = field(factory=dict)
    followed: set[tuple[str, int]] = field(factory=set)
    ruled_out: set[str] = field(factory=set)

    def visited(self, row: Row, visit: int, made: Mapping[str, str]) -> Iterator[Perbedaan]:
        """What differs at a visited row, where these decisions were made, and at the new rows that it leads to."""
        law = self.other.regulation
        asked = [decision.id for decision in row.keputusan if not decision.is_occasional]
        there = law.find_row(row.id)
        kept = [decision.id for decision in there.keputusan] if there is not None else []
        gone: list[Decision | None] = [one for one in row.keputusan if one.id in made and one.id not in kept]
        moved = {decision.id for decision in self.other.decision_at.values()} if gone else ()
        gone = [decision for decision in gone if decision and not (decision.is_occasional and decision.id in moved)]
        for one in gone or ([None] if there is None else []):
            name = one.id if one is not None else ""
            if (point := law.ditiadakan.get(name) or law.ditiadakan.get(row.id)) is not None:
                yield self.told(one, row.id, visit, made.get(name), None, point.menurut[0])
        walked = [sop.id for sop in self.other.sops]  # an office may call others
        while there is not None:
            following = there.lanjut.baris if there.lanjut is not None else ""
            for decision in there.keputusan if there.sop in walked else ():
                branch = self.decide(decision, visit)
                value, following = (branch.nilai, branch.lanjut) if branch is not None else ("", "")
                before = made.get(decision.id)
                awaited = decision.id in asked and before is None  # the case itself has not decided it yet
                article = _article(decision, branch)
                is_silent = decision.is_occasional and before is None and not (branch and branch.dicatat)
                if value != before and not awaited and not is_silent and article is not None:
                    yield self.told(decision, there.id, visit, before, value, article)
                if before or value:
                    self.decided[decision.id] = before or value
            is_new = self.own.find_row(following) is None and (following, visit) not in self.followed
            self.followed.add((following, visit))
            there = law.find_row(following) if is_new else None

    def decide(self, decision: Decision, visit: int) -> Branch | None:
        """Return the branch that holds. What an earlier branch ruled out counts as answered with no."""
        answers = dict(self.memory.answers)
        for name in self.ruled_out:
            answers[name] = (*answers.get(name, ()), *[False] * visit)
        memory = evolve(self.memory, answers=answers) if self.ruled_out else self.memory
        branch = PlainEvaluator().decide(self.other, memory, decision, visit, self.decided)
        self.ruled_out.update(branch.meniadakan if branch else ())
        return branch

    def told(
        self, decision: Decision | None, row: str, visit: int, here: str | None, there: str | None, article: Article
    ) -> Perbedaan:
        name, title = (decision.id, decision.judul) if decision is not None else (None, None)
        law = self.other.regulation.nama
        return Perbedaan(name, title, row, visit, here, law, article.pasal, article.kutipan, nilai_berlaku=there)


def _article(decision: Decision, branch: Branch | None) -> Article | None:
    """The words of the law that a decision rests on; None where that law leaves it to the regulation beneath."""
    if branch is not None and branch.citation.sumber is not None:
        return branch.citation.sumber.article(branch.citation.kutipan)
    points = (one.citation.sumber for one in decision.cabang)
    return next((point.menurut[0] for point in points if point is not None), None)
