"""Finds the given answer that leads a case past a decision, or out of its loop before the visit that is asked.

It follows the steps of a walk. Where a value is lacking a walk waits; here the case may go either way.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from attrs import define

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.decision_days import list_paper_dates
from pbj_rules.engine.evaluation.memory import Memory
from pbj_rules.engine.evaluation.program import Program, Rule, RuleKind, stage_after
from pbj_rules.engine.evaluation.trace import PARTS_KEPT, PROGRAMS_KEPT, Firing
from pbj_rules.engine.evaluation.walking import Walker
from pbj_rules.engine.language.tree import And, Or, Source
from pbj_rules.engine.regulation.decisions import CASE_FACTS, Decision
from pbj_rules.engine.regulation.flow import find_reachable
from pbj_rules.runtime.rule_caches import cache_with_rules

__all__ = ["GivenWay", "count_visits"]


class _Token(NamedTuple):
    """Where a walk stands. ``following``: where a branch has sent it. ``caller``: the call that it is in."""

    stage: str
    following: str = ""
    caller: str = ""
    has_status: bool = False


@define
class GivenWay:
    """The way through a program, as far as the values of a case fix it."""

    program: Program
    case: Case
    memory: Memory
    walker: Walker

    def find_bypass(self, decision: Decision) -> Firing | None:
        """Return a firing after which the case cannot come to a decision; None if it may."""
        goal = self.program.stage_of[decision]
        blamed = []
        for stage, (facts, exits) in _list_exits(self.program, goal).items():
            if self._gives_any(facts):
                blamed += [firing for firing in self.follow(stage)[-1:] if firing.rule in exits]
        if not blamed:
            return None
        # An answer counts only if the case comes to its row: five bids are not undone by a 0 for the extension.
        reached = find_reachable([_get_start(self.program)], self._list_following)
        stages = {token.stage for token in reached}
        if goal in stages:
            return None
        return next((firing for firing in blamed if str(firing.rule.stage) in stages), blamed[0])

    def follow(self, stage: str) -> list[Firing]:
        """Return what moves the case at each visit of a stage, until it leaves for good. Empty if that is open."""
        decision = self.program.decision_at.get(stage)
        answers = _list_answers(self.program, stage)
        visits = count_visits(decision, answers, self.case, self.memory) if decision else 1
        if visits > 1 and not self.program.shared.isdisjoint(answers):
            return []  # only a whole walk knows which of its visits reads which answer
        firings = []
        for visit in range(1, visits + 1):
            firing = self._take(stage, visit)
            if firing is None:
                return []
            firings.append(firing)
            if firing.rule in _list_leaving(self.program, stage):
                return firings
        return []

    def _gives_any(self, facts: Sequence[str]) -> bool:
        return any(name in self.memory.answers or name in self.memory.constants for name in facts)

    def _take(self, stage: str, visit: int) -> Firing | None:
        """Return the firing that moves the case at one visit; None unless given values decide it."""
        decided = {}
        for earlier in _list_earlier(self.program, stage):
            firings = self.follow(self.program.stage_of[earlier])
            if not firings or firings[-1].rule.branch is None:
                return None
            decided[earlier.id] = firings[-1].rule.branch.nilai
        outcome = self.walker.take_step(self.program, self.memory, stage, visit, decided)
        if not outcome.stage or self._is_presumed(outcome.leg[-1], visit):
            return None
        return outcome.leg[-1]

    def _is_presumed(self, firing: Firing, visit: int) -> bool:
        """Return whether a firing rests on silence: a default, or an optional fact that was left out."""
        regulation = self.program.regulation
        for symbol in regulation.with_inputs(firing.rule.names):
            if symbol.source not in CASE_FACTS:
                continue
            if not symbol.wajib and self.memory.value(symbol, visit) is None:
                return True
            default = regulation.fakta[symbol.name].bawaan
            part, _, name = symbol.name.partition(".")
            if default is not None and self.memory.value(symbol, visit) == default and name not in self.case.part(part):
                return True
        return False

    def _list_following(self, token: _Token) -> list[_Token]:
        moves = _map_moves(self.program)[token]
        if len(moves) > 1 and (firings := self.follow(token.stage)):
            return [moves[firing.rule] for firing in firings]
        return [target for rule, target in moves.items() if not self._follows_other_branch(rule)]

    def _follows_other_branch(self, rule: Rule) -> bool:
        """Return whether a branch only passes on a way that the decision before it in its row did not take."""
        if rule.decision is None or not isinstance(rule.condition, And):
            return False
        inherited = rule.condition.parts[-1]
        position = rule.row.keputusan.index(rule.decision)
        if position == 0 or not isinstance(inherited, Or):
            return False
        earlier = rule.row.keputusan[position - 1]
        if not set(inherited.parts) <= {branch.jika for branch in earlier.cabang}:
            return False
        firings = self.follow(self.program.stage_of[earlier])
        return bool(firings) and all(firing.rule.condition not in inherited.parts for firing in firings)


def count_visits(decision: Decision, answers: Sequence[str], case: Case, memory: Memory) -> int:
    """Return how often a case says that it has come to a decision, which reads these answers."""
    visits = 1
    for name in answers:
        visits = max(visits, len(memory.answers.get(name, ())))
    if decision.hari is not None:
        visits = max(visits, len(list_paper_dates(case, decision.hari.naskah)))
    return visits


def _get_start(program: Program) -> _Token:
    return _Token(f"di:{program.start.first.id}")


@cache_with_rules(PROGRAMS_KEPT)
def _map_moves(program: Program) -> Mapping[_Token, Mapping[Rule, _Token]]:
    """Return every place that some case can stand at, with where each of its rules leads."""
    moves: dict[_Token, dict[Rule, _Token]] = {}

    def list_targets(token: _Token) -> list[_Token]:
        moves[token] = {}
        for rule in program.rules_at.get(token.stage, ()):
            if (target := _move(token, rule)) is not None:
                moves[token][rule] = target
        return list(moves[token].values())

    find_reachable([_get_start(program)], list_targets)
    return moves


def _move(token: _Token, rule: Rule) -> _Token | None:
    """Return where a rule takes a token, as `Step.take` does; None if it does not move it."""
    if rule.kind in (RuleKind.DERIVE, RuleKind.DOCUMENT):
        return None
    caller = rule.caller if rule.kind is RuleKind.CALL else token.caller
    if rule.kind in (RuleKind.RETURN, RuleKind.ABORT):
        if rule.caller != token.caller or token.has_status is not (rule.kind is RuleKind.ABORT):
            return None
        caller = ""
    stage = token.following if rule.target is None else str(rule.target)
    following = "" if rule.branch is None else stage_after(rule.row, rule.branch)
    return _Token(stage, following, caller, token.has_status or rule.status is not None)


@cache_with_rules(PARTS_KEPT)
def _find_leading(program: Program, stage: str) -> set[_Token]:
    """Return the places from which some case comes to a stage."""
    sources: dict[_Token, list[_Token]] = {}
    for token, moves in _map_moves(program).items():
        for target in moves.values():
            sources.setdefault(target, []).append(token)
    arrived = [token for token in _map_moves(program) if token.stage == stage]
    return find_reachable(arrived, lambda token: sources.get(token, ()))


@cache_with_rules(PARTS_KEPT)
def _list_leaving(program: Program, stage: str) -> set[Rule]:
    """Return the rules of a stage after which no case comes back to it."""
    leading = _find_leading(program, stage)
    leaving = set(program.rules_at[stage])
    for token, moves in _map_moves(program).items():
        if token.stage == stage:
            leaving -= {rule for rule, target in moves.items() if target in leading}
    return leaving


@cache_with_rules(PARTS_KEPT)
def _list_exits(program: Program, goal: str) -> dict[str, tuple[list[str], set[Rule]]]:
    """Return the stages at which a case can leave the way to a goal: the facts that they rest on, and those rules."""
    leading = _find_leading(program, goal)
    exits: dict[str, set[Rule]] = {}
    for token, moves in _map_moves(program).items():
        if token.stage == goal or token not in leading:
            continue
        for rule, target in moves.items():
            for cause in () if target in leading else (rule, *_list_same_way(program, rule)):
                exits.setdefault(str(cause.stage), set()).add(cause)
    return {stage: (_list_facts(program, stage), rules) for stage, rules in exits.items()}


def _list_same_way(program: Program, rule: Rule) -> list[Rule]:
    """Return the branches of a row's earlier decisions that lead where a branch does: it may only pass that on."""
    if rule.decision is None or rule.branch is None:
        return []
    same = []
    for earlier in rule.row.keputusan[: rule.row.keputusan.index(rule.decision)]:
        for other in program.rules_at[program.stage_of[earlier]]:
            if other.branch is not None and other.branch.lanjut == rule.branch.lanjut:
                same.append(other)
    return same


def _list_facts(program: Program, stage: str) -> list[str]:
    """Return the facts that a stage reads, also through earlier decisions."""
    symbols = program.regulation.with_inputs(symbol for rule in program.rules_at[stage] for symbol in rule.names)
    facts = [symbol.name for symbol in symbols if symbol.source in CASE_FACTS]
    for earlier in _list_earlier(program, stage):
        facts += _list_facts(program, program.stage_of[earlier])
    return facts


@cache_with_rules(PARTS_KEPT)
def _list_earlier(program: Program, stage: str) -> list[Decision]:
    """Return the decisions of the program whose outcomes a stage reads."""
    symbols = (symbol for rule in program.rules_at[stage] for symbol in rule.names)
    read = {symbol.name for symbol in symbols if symbol.source is Source.DECISION}
    return [decision for decision in program.stage_of if f"keputusan.{decision.id}" in read]


@cache_with_rules(PARTS_KEPT)
def _list_answers(program: Program, stage: str) -> list[str]:
    decision = program.decision_at.get(stage)
    return [] if decision is None else [symbol.name for symbol in program.regulation.list_answers(decision)]
