"""Which of a fact's answers a decision reads."""

from __future__ import annotations

from collections.abc import Sequence

from pbj_rules.engine.language.tree import Symbol
from pbj_rules.engine.regulation.decisions import Decision

__all__ = ["AnswerCounter"]


class AnswerCounter:
    """Counts the answers that one walk has used.

    The first decision that reads a fact asks for it at each of its visits, and every other reads the latest answer.
    But a decision that chooses the way round a loop asks anew when it would otherwise have nothing new to read.

    ``latest``: the number of each fact's latest answer, from 1.
    """

    def __init__(self) -> None:
        self.latest: dict[str, int] = {}
        self._askers: dict[str, Decision] = {}
        self._last_read: dict[Decision, list[int]] = {}

    def enter(self, decision: Decision, facts: Sequence[Symbol]) -> None:
        """Note a visit of a decision that reads these facts."""
        for fact in facts:
            if self._askers.setdefault(fact.name, decision) is decision:
                self.latest[fact.name] = self.latest.get(fact.name, 0) + 1
        required = [fact.name for fact in facts if fact.wajib]
        is_repeated = self._last_read.get(decision) == [self.latest[name] for name in required]
        if is_repeated and len({branch.lanjut for branch in decision.cabang}) > 1:
            for name in required:
                self._askers[name] = decision
                self.latest[name] += 1
        self._last_read[decision] = [self.latest[name] for name in required]
