"""The oracle: the same program compiled to plain Python, without an engine beneath it.

It shares the program, its stretches and the trace with the durable evaluator and nothing else, so that a
difference between the two is a defect of one of them. Everything that does not depend on the case is prepared
once a program, and what a stage comes to once for all cases that say the same there: the shape that bulk work needs.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any, Final

from attrs import field

from pbj_rules.engine.evaluation.memory import Memory
from pbj_rules.engine.evaluation.program import FINISHED, Program, Rule, RuleKind, arrival, stage_after
from pbj_rules.engine.evaluation.stretches import Stretch, stretches_of
from pbj_rules.engine.evaluation.trace import (
    MAX_LEGS,
    PARTS_KEPT,
    PROGRAMS_KEPT,
    Firing,
    Leg,
    Trace,
    looping,
    overlap,
    premise_names,
    premises_of,
)
from pbj_rules.engine.language.normal import alternatives
from pbj_rules.engine.language.python import Predicate, TermFunction, compile_condition, compile_term
from pbj_rules.engine.language.tree import And, Source
from pbj_rules.engine.regulation.decisions import Branch, Decision
from pbj_rules.runtime.records import frozen

__all__ = ["PlainEvaluator"]


class PlainEvaluator:
    """Walks a case by compiled Python functions."""

    def prepare(self, program: Program) -> None:
        """Compiles the program."""
        for stage in program.rules_at:
            _stages(program)[stage]

    def run(self, program: Program, memory: Memory) -> Trace:
        """The trace of the case. Raises EvaluationError where two branches hold, or rules loop."""
        return _Walk(program, memory).run()

    def decide(
        self, program: Program, memory: Memory, decision: Decision, visit: int, decided: Mapping[str, str]
    ) -> Branch | None:
        """What one decision comes to at a visit of its row, after those ``decided``; None while a fact is missing."""
        walk = _Walk(program, memory)
        walk.constants |= {f"keputusan.{name}": value for name, value in decided.items()}
        walk.stage = next(stage for stage, due in program.decision_at.items() if due is decision)
        walk.visit = visit
        return walk.outcome().branch


@frozen(eq=False)
class _Step:
    """A rule with its compiled parts. ``needs``: the names without which it cannot fire.

    ``ways``: how its condition can hold, each with the names it then rests on. ``target``: the stage that the token
    moves to, "" where a branch before it said that; ``following``: the stage that its own branch leads to, once the row
    is done.
    """

    rule: Rule
    needs: frozenset[str]
    holds: Predicate
    ways: tuple[tuple[Predicate, tuple[str, ...]], ...]
    results: tuple[tuple[str, TermFunction], ...]
    target: str
    following: str


@frozen(eq=False)
class _Stage:
    """The rules of a stage: those that derive facts, and the others; and the names that they read.

    ``asked``: those that each visit has answers of its own for. ``constants``: the others, decisions among them.
    """

    deriving: tuple[_Step, ...]
    others: tuple[_Step, ...]
    asked: tuple[str, ...]
    constants: tuple[str, ...]

    def values(self, given: Iterable[Any]) -> dict[str, Any]:
        """What is given for its names, in their order; one without a value is absent."""
        names = zip((*self.asked, *self.constants), given, strict=True)
        return {name: value for name, value in names if value is not None}


class _Stages(dict[str, _Stage]):
    """The stages of a program, compiled when a walk first comes there, and the stretches between them."""

    def __init__(self, program: Program) -> None:
        super().__init__()
        self.program, self.stretches = program, stretches_of(program)
        self.first, self.end = f"di:{program.start.first.id}", f"akhir:{program.start.id}"

    def __missing__(self, stage: str) -> _Stage:
        rules = self.program.rules_at.get(stage, ())
        deriving = tuple(_step(rule) for rule in rules if rule.kind is RuleKind.DERIVE)
        others = tuple(_step(rule) for rule in rules if rule.kind is not RuleKind.DERIVE)
        names = dict.fromkeys(symbol for rule in rules for symbol in rule.names)
        asked = tuple(symbol.name for symbol in names if symbol.source is Source.ANSWER)
        constants = tuple(symbol.name for symbol in names if symbol.source is not Source.ANSWER)
        made = self[stage] = _Stage(deriving, others, asked, constants)
        return made


_stages: Final = lru_cache(PROGRAMS_KEPT)(_Stages)


def _step(rule: Rule) -> _Step:
    condition = rule.condition if rule.condition is not None else And(())
    terms = rule.branch.hasil if rule.branch is not None else {}
    return _Step(
        rule,
        frozenset(symbol.name for symbol in rule.needs),
        compile_condition(condition),
        tuple((compile_condition(And(way)), premise_names(rule, way)) for way in alternatives(condition)),
        tuple((name, compile_term(term)) for name, term in terms.items()),
        str(rule.target) if rule.target is not None else "",
        stage_after(rule.row, rule.branch) if rule.branch is not None else "",
    )


class _Walk:
    """One case on its way.

    The token stands at ``stage``, at ``visit`` of its row. ``caller``: the call to return to, and the visit of its row.
    ``following``: the stage that a branch leads to, once the row is done. ``constants``: what serves every visit, and
    what was decided.
    """

    def __init__(self, program: Program, memory: Memory) -> None:
        self.program, self.memory, self.stages = program, memory, _stages(program)
        self.stage, self.visits = self.stages.first, {self.stages.first: 1}
        self.visit, self.status, self.caller, self.following = 1, FINISHED, ("", 0), ""
        self.constants = {**memory.constants}
        self.legs: list[Leg] = []

    def run(self) -> Trace:
        self.go(self.stages.stretches.get((self.stage, "")))
        while self.stage != self.stages.end and self.advance(self.outcome()):
            if len(self.legs) > MAX_LEGS:
                raise looping(self.stage)
        return Trace(tuple(self.legs), self.stage, self.visit, self.status)

    def go(self, stretch: Stretch | None) -> None:
        """Goes a whole stretch at once, where one begins."""
        if stretch is not None:
            self.visit = stretch.go(self.visit, self.visits, self.legs)
            self.stage, self.following, self.status = stretch.end, "", stretch.status or self.status

    def outcome(self) -> _Outcome:
        """What comes of the stage at this visit."""
        stage, visit, answers = self.stages[self.stage], self.visit, self.memory.answers
        given = []
        for name in stage.asked:
            each = answers.get(name, ())
            given.append(each[visit - 1] if visit <= len(each) else None)
        for name in stage.constants:
            given.append(self.constants.get(name))
        for step in stage.deriving:
            self.derive(step, stage, given)
        return _outcome(self.program, self.stage, visit, self.status, self.caller, self.following, tuple(given))

    def advance(self, outcome: _Outcome) -> bool:
        """Notes what fired, and goes where that moves the token; whether it does."""
        if outcome.leg:
            self.legs.append(outcome.leg)
        if not outcome.stage:
            return False
        self.constants |= outcome.decided
        self.stage, self.following, self.status = outcome.stage, outcome.following, outcome.status
        self.visit, self.caller = outcome.visit, outcome.caller
        if self.stage.startswith("di:"):
            self.visit = self.visits[self.stage] = self.visits.get(self.stage, 0) + 1
        self.go(outcome.stretch)
        return True

    def derive(self, step: _Step, stage: _Stage, given: list[Any]) -> None:
        """Notes a fact that follows from a list of the case, with the elements that support it."""
        fact, values = step.rule.fact, stage.values(given)
        assert fact is not None  # so every deriving rule has it
        assert fact.turunan is not None
        if not self.memory.decides(fact) or not step.holds(values, self.memory.collections):
            return
        name = fact.turunan.collection
        truth = step.rule.condition is fact.turunan
        matches = tuple(
            number
            for number, element in enumerate(self.memory.collections[name], 1)
            if truth and step.holds(values, {name: (element,)})
        )
        premises = premises_of(values, sorted(step.needs))
        self.legs.append((Firing(step.rule, self.visit, premises, {fact.id: truth}, matches),))
        given[stage.asked.index(fact.id)] = truth


@frozen(eq=False)
class _Outcome:
    """What fires at a stage, and how the token stands then, but for the visit of a row that it arrives at.

    ``stage``: empty where it does not move. ``stretch``: that which begins there, if any. ``branch``: that which holds,
    if any; ``decided``: its value, by name.
    """

    leg: Leg
    stage: str = ""
    visit: int = 0
    status: str = ""
    caller: tuple[str, int] = ("", 0)
    following: str = ""
    stretch: Stretch | None = None
    branch: Branch | None = None
    decided: Mapping[str, str] = field(factory=dict)


@lru_cache(PARTS_KEPT)
def _outcome(
    program: Program,
    name: str,
    visit: int,
    status: str,
    caller: tuple[str, int],
    following: str,
    given: tuple[Any, ...],
) -> _Outcome:
    """What comes of a stage for all cases that say the same there."""
    stages = _stages(program)
    stage = stages[name]
    values = stage.values(given)
    firing = [step for step in stage.others if _applies(step, status, caller[0], values)]
    moving = [step for step in firing if step.rule.kind is not RuleKind.DOCUMENT]
    if not moving:
        return _Outcome(tuple([_fired(step, visit, following, values) for step in firing]))
    if len(moving) > 1:
        raise overlap(moving[0].rule, moving[1].rule)
    (step,) = moving
    rule, target = step.rule, step.target or following
    if rule.kind is RuleKind.RETURN or rule.kind is RuleKind.ABORT:
        visit, caller = caller[1], ("", 0)
    return _Outcome(
        tuple([_fired(step, visit, following, values) for step in firing]),
        target,
        visit,
        rule.status or status,
        (rule.caller, visit) if rule.kind is RuleKind.CALL else caller,
        step.following,
        stages.stretches.get((target, step.following)),
        rule.branch,
        {f"keputusan.{rule.decision.id}": rule.branch.nilai} if rule.decision and rule.branch else {},
    )


def _applies(step: _Step, status: str, caller: str, values: Mapping[str, Any]) -> bool:
    """Whether a rule is about the call that the token is in, all that it needs is there, and its condition holds."""
    rule = step.rule
    if rule.kind is RuleKind.RETURN or rule.kind is RuleKind.ABORT:
        return caller == rule.caller and (status == FINISHED) is (rule.kind is RuleKind.RETURN)
    return step.needs <= values.keys() and step.holds(values, {})


def _fired(step: _Step, visit: int, following: str, values: Mapping[str, Any]) -> Firing:
    """The firing of a rule, with the names of the first way in which its condition holds."""
    names = next(names for holds, names in step.ways if holds(values, {}))
    results = {name: compute(values, {}) for name, compute in step.results}
    if step.rule.kind is RuleKind.MOVE and not step.target:
        results |= arrival(following)
    return Firing(step.rule, visit, premises_of(values, names), results)
