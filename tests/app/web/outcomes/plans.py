"""Chooses the walks of the clerk: for each outcome, the one with the fewest unusual answers."""

from __future__ import annotations

from datetime import date
from functools import cache
from typing import Any

from attrs import field, frozen

from pbj_rules.engine.result import Result
from tests.app.web.outcomes.stories import PROCEDURES, ClerkStory, Procedure
from tests.documents.papers.outcomes.choosing import list_values, name_outcome
from tests.documents.papers.outcomes.walks import Walk, search_walks


@frozen(eq=False)
class Plan:
    """A walk for the clerk to take. ``outcomes``: those that no more ordinary walk of its procedure reaches."""

    procedure: Procedure = field(repr=False)
    walk: Walk = field(repr=False)
    outcomes: tuple[str, ...]

    @property
    def name(self) -> str:
        """A name that `pytest -k` accepts. It ends in a full stop, so that it is no part of another."""
        answers = [f"{fact}:{spell(answer)}" for fact, answer in self.walk.unusual]
        way = "+".join(answers).replace("/", "-") or "usual"
        return f"{self.procedure.name}-{self.story}-{way}."

    @property
    def story(self) -> ClerkStory:
        return self.walk.story

    def get_answer(self, *facts: str, visit: int = 1, default: Any = None) -> Any:
        """Return the answer at a visit to the first of these facts that was asked."""
        for fact in facts:
            answers = self.walk.case.fakta.get(fact, ())
            if len(answers) >= visit:
                return answers[visit - 1]
        return default


def spell(value: Any) -> str:
    """Return a value as a clerk types it."""
    if isinstance(value, bool):
        return "ya" if value else "tidak"
    if isinstance(value, date):
        return f"{value:%d/%m/%Y}"
    if isinstance(value, tuple):
        return ",".join(value)
    return str(value)


def list_reached(result: Result) -> list[str]:
    """Return the outcomes of a result, each as ``decision=value``, and ``(cause)`` where causes differ."""
    names = [f"{decision.id}={name_outcome(decision)}" for decision in result.keputusan]
    return list(dict.fromkeys(names))


def list_declared(procedure: Procedure) -> set[str]:
    """Return the outcomes that the rules declare for the SOPs of a procedure, without causes."""
    declared = set()
    for sop in procedure.sops:
        for decision, values in list_values(procedure.law, sop).items():
            declared.update(f"{decision}={value}" for value in values)
    return declared


def drop_cause(outcome: str) -> str:
    return outcome.partition(" ")[0]


@cache
def choose_plans(procedure: Procedure) -> tuple[Plan, ...]:
    """Return the usual walk of each story, and enough others to reach every outcome."""
    walks = []
    for story in procedure.stories:
        walks += search_walks(procedure.law, story)
    walks.sort(key=_rank_walk)
    declared = list_declared(procedure)
    covered = set()
    plans = []
    for walk in walks:
        outcomes = [name for name in list_reached(walk.result) if drop_cause(name) in declared and name not in covered]
        covered.update(outcomes)
        if outcomes or not walk.unusual:
            plans.append(Plan(procedure, walk, tuple(outcomes)))
    # The walks of one story share their beginnings, so they run together.
    plans.sort(key=lambda plan: procedure.stories.index(plan.story))
    return tuple(plans)


def _rank_walk(walk: Walk) -> tuple[bool, int]:
    # A seleksi always prequalifies. It comes last, so that goods show what follows the choice to prequalify.
    return walk.story.method == "seleksi", walk.detours


def list_plans() -> list[Plan]:
    plans = []
    for procedure in PROCEDURES:
        plans += choose_plans(procedure)
    return plans


def find_plan(name: str) -> Plan:
    """Return the plan of that name. Only its own procedure is searched."""
    for procedure in PROCEDURES:
        if any(name.startswith(f"{procedure.name}-{story}-") for story in procedure.stories):
            for plan in choose_plans(procedure):
                if plan.name == name:
                    return plan
    raise LookupError(f"the rules no longer lead to the walk {name}")
