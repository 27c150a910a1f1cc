"""One step of a walk: what fires at a stage, given the values that its rules read.

An evaluator only matches: it derives facts and says which conditions hold. What a stage waits for, what a firing rests
on and where the token goes are the same for both, and are decided here.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final, NamedTuple, TypeAlias

from pbj_rules.engine.evaluation.conventions import compile_calculation
from pbj_rules.engine.evaluation.program import FINISHED, Program, Rule, RuleKind, arrival, stage_after
from pbj_rules.engine.evaluation.stretches import Stretch
from pbj_rules.engine.evaluation.trace import Firing, Leg, overlap
from pbj_rules.engine.language.normal import count_alternatives
from pbj_rules.engine.language.python import Collections, Values, compile_condition
from pbj_rules.engine.language.tree import And, Condition, Not, Or, Source, Symbol, symbols_of
from pbj_rules.engine.regulation.decisions import CASE_FACTS, Branch
from pbj_rules.engine.regulation.derivations import list_derived
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.runtime.records import frozen

if TYPE_CHECKING:
    from pbj_rules.engine.language.calculations import Calculator

__all__ = ["Agenda", "Compiler", "Matcher", "Outcome", "Step"]

_NOTHING: Final[dict[str, Any]] = {}  # never changed


@frozen(cache_hash=True)
class Agenda:
    """What an evaluator is asked at one step. Every required name that it does not derive has a value.

    ``derivations``: facts by name, each after those that it reads, with its condition or its calculator.
    """

    derivations: tuple[tuple[str, Condition | Calculator], ...]
    conditions: tuple[Condition, ...]


# Returns the derived facts, and the positions of the conditions that hold. A calculation without a value is among the
# facts as None, and then nothing else of the answer counts.
Matcher: TypeAlias = "Callable[[Values, Collections], tuple[Mapping[str, Any], Collection[int]]]"
Compiler: TypeAlias = "Callable[[Agenda], Matcher]"


class Outcome(NamedTuple):
    """What fires at a stage, and how the token stands then, but for the visit of a row that it arrives at.

    ``stage``: empty where it does not move; ``missing`` is then what it waits for. ``stretch``: that which begins
    there, if any. ``branch``: that which holds, if any; ``decided``: its value, by name. ``reasons``: why a missing
    fact cannot be calculated.
    """

    leg: Leg
    missing: tuple[Symbol, ...] = ()
    stage: str = ""
    visit: int = 0
    status: str = ""
    caller: tuple[str, int] = ("", 0)
    following: str = ""
    stretch: Stretch | None = None
    branch: Branch | None = None
    decided: Mapping[str, str] = {}
    reasons: Mapping[str, str] = {}


@frozen(eq=False)
class _Candidate:
    """A rule that has all that it needs.

    ``position``: of its condition in the agenda, None without one. ``returns``: whether it ends a call; ``moves``,
    ``arrives`` and ``calls`` likewise tell its kind. ``premises``: the names that it rests on, unless they depend on
    the values, for which there is ``list_premises``. ``results``: each with the fact that is asked in its place.
    """

    rule: Rule
    position: int | None
    returns: bool
    moves: bool
    arrives: bool
    calls: bool
    premises: Sequence[str]
    list_premises: Callable[[Values], Iterable[str]] | None
    results: tuple[tuple[str, Calculator, Symbol | None], ...]
    target: str
    following: str
    decided: Mapping[str, str]


@frozen(eq=False)
class _Plan:
    """The rules of a stage that can fire when certain names have values. ``derived``: each with its rules."""

    match: Matcher | None
    derived: tuple[tuple[Fact, Mapping[bool, Rule]], ...]
    candidates: tuple[_Candidate, ...]


class Step:
    """The rules of one stage.

    ``asked``: the names that each visit has answers for. ``decisions``: earlier ones. ``constants``: the others.
    ``collections``: the lists that its conditions read, and ``lists`` those that it calculates from. ``counted``: its
    answers, if another decision reads one of them too.
    """

    def __init__(
        self, program: Program, stage: str, stretches: Mapping[tuple[str, str], Stretch], compile_agenda: Compiler
    ) -> None:
        self._program, self._stretches, self._compile_agenda = program, stretches, compile_agenda
        self._rules = program.rules_at.get(stage, ())
        self._plans: dict[tuple[str, ...] | None, _Plan] = {}  # by the names that have values; None: all
        self.decision = program.decision_at.get(stage)
        symbols = dict.fromkeys(symbol for rule in self._rules for symbol in rule.names)
        self._derived = list_derived(symbols, program.regulation.fakta)
        unstated = _list_never_stated(self._derived)
        results = [result for rule in self._rules if rule.branch for result in rule.branch.list_results()]
        self.asked = tuple(one.name for one in symbols if one.source is Source.ANSWER and one.name not in unstated)
        self.asked += tuple(stand_in.name for _, _, stand_in in results if stand_in is not None)
        self.constants = tuple(one.name for one in symbols if one.source not in (Source.ANSWER, Source.DECISION))
        self.decisions = tuple(one.name for one in symbols if one.source is Source.DECISION)
        self._names = self.asked + self.constants + self.decisions
        self.collections = tuple(dict.fromkeys(one.collection for fact in self._derived for one in fact.lookups))
        calculations = [fact.calculation for fact in self._derived if fact.calculation is not None]
        self._calculates = bool(calculations)
        calculations += [calculation for _, calculation, _ in results]
        self.lists = tuple(dict.fromkeys(name for calculation in calculations for name in calculation.lists))
        answers = program.regulation.list_answers(self.decision) if self.decision is not None else ()
        self.counted = answers if any(one.name in program.shared for one in answers) else ()

    def take(
        self,
        visit: int,
        status: str,
        caller: tuple[str, int],
        following: str,
        given: tuple[Any, ...],
        collections: Collections | None = None,
    ) -> Outcome:
        """Return what comes of the stage. ``given``: the values of ``asked``, ``constants`` and ``decisions``."""
        collections = collections or _NOTHING
        values = {}
        for at, name in enumerate(self._names):  # comprehensions are calls, and this runs at every step
            if given[at] is not None:
                values[name] = given[at]
        known = (*values, *collections) if collections or len(values) < len(given) else None
        plan = self._plans.get(known) or self._plans.setdefault(known, self._plan(set(values), collections))
        derived, holding = plan.match(values, collections) if plan.match is not None else (_NOTHING, ())
        if self._calculates and None in derived.values():
            plan, derived, holding = self._match_without_unknown(derived, values, collections)
        leg: Leg = ()
        if derived:
            values.update(derived)
            leg = tuple([_record_derivation(fact, rules, visit, values, collections) for fact, rules in plan.derived])
        moving: _Candidate | None = None
        for candidate in plan.candidates:
            if candidate.position is not None and candidate.position not in holding:
                continue
            rule = candidate.rule
            if candidate.returns and not _ends_call(rule, caller[0], status):
                continue
            if candidate.moves:
                if moving is not None:
                    raise overlap(moving.rule, rule)
                moving = candidate
            results = arrival(following) if candidate.arrives else _NOTHING
            premises: dict[str, Any] = {}
            for name in candidate.premises if candidate.list_premises is None else candidate.list_premises(values):
                if name in values:
                    premises[name] = values[name]
            if candidate.results:
                results, stand_ins = _compute_results(candidate, values, collections)
                if None in results.values():
                    return self._wait_for_results(leg, candidate, results, values, collections)
                premises |= stand_ins
            leg += (Firing(rule, visit, premises, results),)
        if moving is None:
            missing = self._list_missing(values, collections)
            return Outcome(leg, missing, reasons=self._explain_missing(missing, values, collections))
        rule, target = moving.rule, moving.target or following
        if moving.returns:
            visit, caller = caller[1], ("", 0)
        elif moving.calls:
            caller = (rule.caller, visit)
        stretch, status = self._stretches.get((target, moving.following)), rule.status or status
        return Outcome(leg, (), target, visit, status, caller, moving.following, stretch, rule.branch, moving.decided)

    def _match_without_unknown(
        self, derived: Values, values: Values, collections: Collections
    ) -> tuple[_Plan, Values, Collection[int]]:
        """Match again without the facts that have no value. An answer may stand in; else their readers wait."""
        unknown: list[str] = []
        while True:
            unknown += [name for name, value in derived.items() if value is None]
            known = (*values, *collections, "", *unknown)
            if known not in self._plans:
                self._plans.setdefault(known, self._plan(set(values), collections, unknown))
            plan = self._plans[known]
            derived, holding = plan.match(values, collections) if plan.match is not None else (_NOTHING, ())
            if None not in derived.values():
                return plan, derived, holding

    def prepare(self) -> None:
        """Compile the stage for a case that lacks nothing."""
        self._plan({*self._names}, self.collections + self.lists)

    def _plan(self, known: set[str], collections: Collection[str], unknown: Collection[str] = ()) -> _Plan:
        """A fact is derived once all its inputs are known; until then an answer to it may stand in.

        ``unknown``: the facts whose calculation has all its inputs, and no value.
        """
        derived = []
        inputs: dict[str, set[str]] = {}
        for fact in self._derived:
            has_lists = all(name in collections for name in fact.lists)
            has_inputs = all(symbol.name in known or not symbol.wajib for symbol in fact.needed_to_derive)
            if has_lists and has_inputs and fact.id not in unknown:
                known.add(fact.id)
                rules = {rule.condition is fact.condition: rule for rule in self._rules if rule.fact is fact}
                derived.append((fact, rules))
                if fact.turunan is None:  # a look-up tells its premises in its own firing alone
                    inputs[fact.id] = _add_inputs((one.name for one in fact.needed_to_derive), inputs)
        conditions: list[Condition] = []
        candidates = []
        for rule in self._rules:
            if rule.kind is not RuleKind.DERIVE and all(one.name in known for one in rule.needs):
                position = None if rule.condition is None else len(conditions)
                candidates.append(_make_candidate(rule, position, inputs, self._program))
                conditions += [] if rule.condition is None else [rule.condition]
        derivations = tuple((fact.id, fact.condition or self._get_calculator(fact)) for fact, _ in derived)
        match = self._compile_agenda(Agenda(derivations, tuple(conditions))) if derivations or conditions else None
        return _Plan(match, tuple(derived), tuple(candidates))

    def _get_calculator(self, fact: Fact) -> Calculator:
        assert fact.calculation is not None
        return compile_calculation(fact.calculation, self._program.conventions)

    def _explain_missing(self, missing: Iterable[Symbol], values: Values, collections: Collections) -> dict[str, str]:
        """Return why each calculated fact among the missing ones has no value."""
        return {
            fact.id: _explain_unknown(fact.judul, fact.id, self._get_calculator(fact), values, collections)
            for fact in self._derived
            if fact.calculation is not None and fact.symbol in missing
        }

    def _wait_for_results(
        self, leg: Leg, candidate: _Candidate, results: Values, values: Values, collections: Collections
    ) -> Outcome:
        """Return the outcome of a branch that holds, but some of whose `hasil` cannot be calculated."""
        missing, reasons = [], {}
        for name, calculator, stand_in in candidate.results:
            if stand_in is not None and results[name] is None:
                missing.append(stand_in)
                reasons[stand_in.name] = _explain_unknown(stand_in.title, name, calculator, values, collections)
        return Outcome(leg, tuple(missing), reasons=reasons)

    def _list_missing(self, values: Values, collections: Collections) -> tuple[Symbol, ...]:
        """Return the facts to ask for: a derived fact's inputs, or the fact itself where these do not give it."""
        if self.decision is None:
            return ()
        instead: dict[str, list[Symbol]] = {}

        def list_unknown(symbols: Iterable[Symbol]) -> list[Symbol]:
            unknown = [one for one in symbols if one.wajib and not _is_answer(one, values.get(one.name))]
            asked = (each for one in unknown if one.source in CASE_FACTS for each in instead.get(one.name, (one,)))
            return [*dict.fromkeys(asked)]

        for fact in self._derived:
            if fact.calculation is not None:
                instead[fact.id] = list_unknown(fact.needed_to_derive) or [fact.symbol]
            elif fact.turunan is None and all(lookup.collection in collections for lookup in fact.lookups):
                instead[fact.id] = list_unknown(fact.needed_to_derive)
        lazy, get_asked = self.decision.tanya_bila_perlu, self._program.regulation.get_asked
        missing = list_unknown(one for one in self.decision.fakta if get_asked(one.name).id not in lazy)
        return tuple(dict.fromkeys(get_asked(one.name).symbol for one in missing or list_unknown(self.decision.fakta)))


def _ends_call(rule: Rule, caller: str, status: str) -> bool:
    """Return whether a rule leads out of this call: one returns from a finished SOP, another aborts."""
    return caller == rule.caller and (status == FINISHED) is not (rule.kind is RuleKind.ABORT)


def _list_never_stated(derived: Sequence[Fact]) -> set[str]:
    """Return the conditions that rest on an answer. Stating one would skip a visit in the list of that answer.

    A calculation may always be stated, because it can lack a value whatever is answered.
    """
    names, found = {fact.id for fact in derived if not fact.lookups}, set[str]()
    for fact in (one for one in derived if not one.lookups):
        answers = (one.name for one in fact.needed_to_derive if one.source is Source.ANSWER)
        if any(name in found or name not in names for name in answers):
            found.add(fact.id)
    return found - {fact.id for fact in derived if fact.calculation is not None}


def _compute_results(candidate: _Candidate, values: Values, lists: Collections) -> tuple[dict[str, Any], Values]:
    """Return the `hasil` of a branch, with None for what is unknown, and the answers that stood in for any."""
    results, stand_ins = {}, {}
    for name, calculate, stand_in in candidate.results:
        results[name] = calculate(values, lists)
        if results[name] is None and stand_in is not None and stand_in.name in values:
            results[name] = stand_ins[stand_in.name] = values[stand_in.name]
    return results, stand_ins


def _explain_unknown(title: str, name: str, calculator: Calculator, values: Values, lists: Collections) -> str:
    from pbj_rules.engine.evaluation.lists import describe_absent_list

    absent = [describe_absent_list(listed) for listed in calculator.calculation.lists if listed not in lists]
    return f"“{title}” (`{name}`) belum dapat dihitung: {'; '.join(absent) or calculator.explain(values, lists)}"


def _is_answer(symbol: Symbol, value: Any) -> bool:
    """Whether a value answers the question of this law; a case of another law may choose a word that only that has."""
    words = symbol.type.values
    return value is not None and (not words or {*((value,) if isinstance(value, str) else value)} <= {*words})


def _record_derivation(
    fact: Fact, rules: Mapping[bool, Rule], visit: int, values: Values, collections: Collections
) -> Firing:
    premises = {name: values[name] for name in sorted(one.name for one in fact.needed_to_derive) if name in values}
    if fact.calculation is not None:
        premises |= {name: len(collections[name]) for name in fact.lists}
        return Firing(rules[True], visit, premises, {fact.id: values[fact.id]})
    matches = set()
    for lookup in fact.lookups:
        holds, name = compile_condition(lookup), lookup.collection
        matches |= {number for number, one in enumerate(collections[name], 1) if holds(values, {name: (one,)})}
    return Firing(rules[values[fact.id]], visit, premises, {fact.id: values[fact.id]}, tuple(sorted(matches)))


def _add_inputs(names: Iterable[str], inputs: Mapping[str, set[str]]) -> set[str]:
    return {each for name in names for each in (name, *inputs.get(name, ()))}


def _make_candidate(rule: Rule, position: int | None, inputs: Mapping[str, set[str]], program: Program) -> _Candidate:
    """A conclusion rests on the facts that its row asks for, on the way in which it held, and on their inputs."""
    terms = rule.branch.hasil if rule.branch is not None else {}
    results = rule.branch.list_results() if rule.branch is not None else ()
    fixed = {one.name for one in rule.needs if one.source is not Source.PARAMETER}
    fixed |= {one.name for term in terms.values() for one in symbols_of(term)}
    condition = rule.condition or And(())
    list_reasons, is_constant = _compile_reasons(condition, True, fixed), _has_one_way(condition, True, fixed)
    by_reasons: dict[tuple[str, ...], Sequence[str]] = {}

    def list_premises(values: Values) -> Sequence[str]:
        if (reasons := list_reasons(values)) not in by_reasons:
            by_reasons[reasons] = sorted(_add_inputs((*fixed, *reasons), inputs))
        return by_reasons[reasons]

    return _Candidate(
        rule,
        position,
        rule.kind in (RuleKind.RETURN, RuleKind.ABORT),
        rule.kind is not RuleKind.DOCUMENT,
        rule.kind is RuleKind.MOVE and rule.target is None,
        rule.kind is RuleKind.CALL,
        list_premises({}) if is_constant else (),
        None if is_constant else list_premises,
        tuple((name, compile_calculation(result, program.conventions), asked) for name, result, asked in results),
        str(rule.target) if rule.target is not None else "",
        stage_after(rule.row, rule.branch) if rule.branch is not None else "",
        {f"keputusan.{rule.decision.id}": rule.branch.nilai} if rule.decision and rule.branch else {},
    )


def _has_one_way(tree: Condition, truth: bool, fixed: set[str]) -> bool:
    """Return whether a tree is ``truth`` for the same reasons, whatever the values are."""
    if isinstance(tree, Not):
        return _has_one_way(tree.part, not truth, fixed)
    if not isinstance(tree, And | Or) or all(one.name in fixed for one in symbols_of(tree)):
        return True
    return count_alternatives(tree, truth) == 1


def _compile_reasons(tree: Condition, truth: bool, fixed: set[str]) -> Callable[[Values], tuple[str, ...]]:
    """Return a function that lists the names, beyond ``fixed``, of the first way in which a tree is ``truth``."""
    if isinstance(tree, Not):
        return _compile_reasons(tree.part, not truth, fixed)
    if _has_one_way(tree, truth, fixed) or not isinstance(tree, And | Or):
        names = tuple(one.name for one in symbols_of(tree) if one.name not in fixed)
        return lambda _: names
    parts = [(compile_condition(part), _compile_reasons(part, truth, fixed)) for part in tree.parts]
    if isinstance(tree, And) is truth:
        return lambda values: tuple(name for _, reasons in parts for name in reasons(values))

    def list_first(values: Values) -> tuple[str, ...]:
        for holds, reasons in parts[:-1]:
            if holds(values, {}) is truth:
                return reasons(values)
        return parts[-1][1](values)

    return list_first
