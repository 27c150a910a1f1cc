"""One step of a walk: what fires at a stage, given the values that its rules read.

An evaluator only matches: it derives facts and says which conditions hold. What a stage waits for, what a firing rests
on and where the token goes are the same for both, and are decided here.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final, NamedTuple, TypeAlias

from attrs import evolve

from pbj_rules.engine.evaluation.conventions import compile_calculation
from pbj_rules.engine.evaluation.lacking import Lacking, explain_calculation
from pbj_rules.engine.evaluation.negatives import is_negative
from pbj_rules.engine.evaluation.premises import add_inputs, compile_reasons, has_one_way
from pbj_rules.engine.evaluation.printed_facts import flatten_rows
from pbj_rules.engine.evaluation.program import FINISHED, Program, Rule, RuleKind, arrival, stage_after
from pbj_rules.engine.evaluation.trace import Firing, Leg, overlap
from pbj_rules.engine.language.python import Collections, Values, compile_condition
from pbj_rules.engine.language.tree import And, Condition, Source, Symbol, symbols_of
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

    ``stage``: empty where it does not move; ``missing`` is then what it waits for. ``branch``: that which holds,
    if any; ``decided``: its value, by name. ``reasons``: why a missing fact cannot be calculated.
    """

    leg: Leg
    missing: tuple[Symbol, ...] = ()
    stage: str = ""
    visit: int = 0
    status: str = ""
    caller: tuple[str, int] = ("", 0)
    following: str = ""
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

    def __init__(self, program: Program, stage: str, compile_agenda: Compiler) -> None:
        self._program, self._compile_agenda = program, compile_agenda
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
        self._calculates = bool(calculations) or any(fact.settling is not None for fact in self._derived)
        self._uses = any(rule.uses for rule in self._rules)
        self._may_warn = program.regulation.calculates or bool(program.regulation.unclear)
        calculations += [calculation for _, calculation, _ in results]
        calculations += [rows for rule in self._rules for rows, _ in rule.lists]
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
        if self._calculates:
            plan, derived, firing = self._match_calculating(values, collections, caller[0], status)
        else:
            known = (*values, *collections) if collections or len(values) < len(given) else None
            plan = self._plans.get(known) or self._plans.setdefault(known, self._plan(set(values), collections))
            derived, holding = plan.match(values, collections) if plan.match is not None else (_NOTHING, ())
            firing = _list_firing(plan, holding, caller[0], status)
        derivations: Leg = ()
        if derived:
            values.update(derived)
            derivations = tuple([_record_derivation(*entry, visit, values, collections) for entry in plan.derived])
        moving = _find_moving(firing)
        if moving is None or (self._uses and _lacks_value(firing, values)):
            return self._wait(derivations, firing if moving else (), values, collections)
        leg: Leg = ()
        for candidate in firing:
            results = arrival(following) if candidate.arrives else _NOTHING
            premises = _collect_premises(candidate, values)
            if candidate.results:
                results, stand_ins = _compute_results(candidate, values, collections)
                if None in results.values():
                    return self._wait_for_results(derivations, candidate, results, values, collections)
                premises |= stand_ins
            for listed, is_awaited in candidate.rule.lists:
                make_rows = compile_calculation(listed, self._program.conventions)
                if (rows := make_rows(values, collections)) is not None:
                    premises |= flatten_rows(next(iter(listed.rule_lists)), rows)
                elif is_awaited and (waiting := self._wait_for_inputs(derivations, [make_rows], values, collections)):
                    return waiting
            leg += (Firing(candidate.rule, visit, premises, results),)
        if self._may_warn:
            derivations, leg = self._review(derivations, leg, plan, values, collections)
        leg = derivations + leg
        rule, target = moving.rule, moving.target or following
        if moving.returns:
            visit, caller = caller[1], ("", 0)
        elif moving.calls:
            caller = (rule.caller, visit)
        status = rule.status or status
        return Outcome(leg, (), target, visit, status, caller, moving.following, rule.branch, moving.decided)

    def _match_calculating(
        self, values: dict[str, Any], collections: Collections, caller: str, status: str
    ) -> tuple[_Plan, Values, list[_Candidate]]:
        """Match, and again without each fact that has no usable value. An answer may stand in; else its readers wait.

        A number below zero is usable only if a branch holds for it.
        """
        unknown: list[str] = []
        while True:
            known = (*values, *collections, "", *unknown)
            if known not in self._plans:
                self._plans.setdefault(known, self._plan(set(values), collections, unknown))
            plan = self._plans[known]
            derived, holding = plan.match(values, collections) if plan.match is not None else (_NOTHING, ())
            if None in derived.values():
                unknown += [name for name, value in derived.items() if value is None]
                self._drop_stated_totals(values, derived, collections)
                continue
            firing = _list_firing(plan, holding, caller, status)
            negative = "" if firing else self._find_untaken_negative({**values, **derived}, derived, collections)
            if not negative:
                return plan, derived, firing
            unknown.append(negative)

    def _drop_stated_totals(self, values: dict[str, Any], derived: Values, collections: Collections) -> None:
        """A case cannot type a list of rules, so no answer stands in for what its rows' own answers would give."""
        known = values | {name: value for name, value in derived.items() if value is not None}
        for fact in self._derived:
            if fact.calculation is None or fact.id not in values or derived.get(fact.id) is not None:
                continue
            behind = list_derived([fact.symbol], self._program.regulation.fakta)
            reads_rules = any(other.calculation and other.calculation.rule_lists for other in behind)
            if reads_rules and _lacks_answer(self._get_calculator(fact.calculation), known, collections):
                del values[fact.id]

    def _find_untaken_negative(self, values: Values, derived: Values, collections: Collections) -> str:
        """Return the first negative fact that the conditions rest on, if the decision lacks nothing else."""
        regulation = self._program.regulation
        lacking = Lacking(self._program, self._derived, values, collections)
        if self.decision is None or lacking.list_undecided(self.decision):
            return ""
        compared = [symbol for branch in self.decision.cabang for symbol in symbols_of(branch.jika)]
        for fact in list_derived(compared, regulation.fakta):
            if is_negative(derived.get(fact.id)):
                return fact.id
        return ""

    def _wait(
        self, derivations: Leg, firing: Sequence[_Candidate], values: Values, collections: Collections
    ) -> Outcome:
        """Return the outcome of a stage at which no branch holds yet, or whose ``firing`` rules lack what they use."""
        if self.decision is None:
            return Outcome(derivations)
        lacking = Lacking(self._program, self._derived, values, collections)
        if firing:
            unknown = lacking.list_unknown(symbol for candidate in firing for symbol in candidate.rule.uses)
        else:
            unknown = lacking.list_undecided(self.decision)
        missing = lacking.list_asked(unknown)
        return Outcome(derivations, missing, reasons=lacking.explain(missing))

    def _wait_for_inputs(
        self, leg: Leg, calculators: Iterable[Calculator], values: Values, lists: Collections
    ) -> Outcome | None:
        """Return the outcome that asks for what some calculations still depend on; None if no answer would help."""
        lacking = Lacking(self._program, self._derived, values, lists)
        inputs = [symbol for calculator in calculators for symbol in calculator.list_open(values, lists)]
        missing = lacking.list_asked(lacking.list_unknown(inputs))
        return Outcome(leg, missing, reasons=lacking.explain(missing)) if missing else None

    def _wait_for_results(
        self, leg: Leg, candidate: _Candidate, results: Values, values: Values, lists: Collections
    ) -> Outcome:
        """Return the outcome of a branch that holds, but some of whose `hasil` cannot be calculated."""
        unknown = [calculator for name, calculator, _ in candidate.results if results[name] is None]
        if waiting := self._wait_for_inputs(leg, unknown, values, lists):
            return waiting
        missing, reasons = [], {}
        for name, calculator, stand_in in candidate.results:
            if stand_in is not None and results[name] is None:
                missing.append(stand_in)
                reasons[stand_in.name] = explain_calculation(stand_in.title, name, calculator, values, lists)
        return Outcome(leg, tuple(missing), reasons=reasons)

    def _review(
        self, derivations: Leg, leg: Leg, plan: _Plan, values: Values, collections: Collections
    ) -> tuple[Leg, Leg]:
        """Return the derivations that something needed, and the other firings with the step's warnings on the last.

        The last firing moves the token. It also lists what the row's papers print, since papers read their facts there.
        """
        from pbj_rules.engine.evaluation.step_warnings import StepWarnings  # the shipped rules need none

        facts = self._program.regulation.fakta
        printed = facts.keys() | self._program.regulation.koleksi.keys()
        *papers, last = leg
        needed = list_derived(_list_needed(plan, leg), facts)
        premises = dict(last.premises)
        for paper in papers:
            if paper.rule.uses or paper.rule.reads or paper.rule.lists:
                premises |= {name: value for name, value in paper.premises.items() if name.partition("[")[0] in printed}
        for fact in self._derived:
            if fact not in needed and is_negative(premises.get(fact.id)):  # it belongs to a branch that does not hold
                del premises[fact.id]
        kept = []
        for derivation in derivations:
            if derivation.rule.fact in needed or derivation.results.keys() <= premises.keys():
                kept.append(derivation)

        warner = StepWarnings(self._program, values, collections, {fact.id for fact, _ in plan.derived})
        warnings = (
            *warner.list_for_facts(needed),
            *warner.list_for_conditions(_list_tested(plan, last.rule)),
            *warner.list_for_papers(leg),
            *warner.list_for_decision(last, needed),
        )
        return tuple(kept), (*papers, evolve(last, premises=premises, warnings=warnings))

    def prepare(self) -> None:
        """Compile the stage for a case that lacks nothing."""
        self._plan({*self._names}, self.collections + self.lists)

    def _plan(self, known: set[str], collections: Collection[str], unknown: Collection[str] = ()) -> _Plan:
        """A fact is derived once its inputs settle it; until then an answer to it may stand in.

        ``unknown``: the facts that were tried, and have no value.
        """
        derived = []
        derivations: list[tuple[str, Condition | Calculator]] = []
        inputs: dict[str, set[str]] = {}
        for fact in self._derived:
            has_lists = all(name in collections for name in fact.lists)
            has_inputs = all(symbol.name in known or not symbol.wajib for symbol in fact.needed_to_derive)
            way = (fact.condition or fact.calculation) if has_lists and has_inputs else fact.settling
            if way is not None and fact.id not in unknown:
                known.add(fact.id)
                derivations.append((fact.id, way if way is fact.condition else self._get_calculator(way)))
                rules = {rule.condition is fact.condition: rule for rule in self._rules if rule.fact is fact}
                derived.append((fact, rules))
                if fact.turunan is None:  # a look-up tells its premises in its own firing alone
                    inputs[fact.id] = add_inputs((one.name for one in fact.needed_to_derive), inputs)
        conditions: list[Condition] = []
        candidates = []
        for rule in self._rules:
            if rule.kind is not RuleKind.DERIVE and all(one.name in known for one in rule.needs):
                position = None if rule.condition is None else len(conditions)
                candidates.append(_make_candidate(rule, position, inputs, self._program))
                conditions += [] if rule.condition is None else [rule.condition]
        agenda = Agenda(tuple(derivations), tuple(conditions))
        match = self._compile_agenda(agenda) if derivations or conditions else None
        return _Plan(match, tuple(derived), tuple(candidates))

    def _get_calculator(self, calculation: Any) -> Calculator:
        return compile_calculation(calculation, self._program.conventions)


def _list_firing(plan: _Plan, holding: Collection[int], caller: str, status: str) -> list[_Candidate]:
    """Return the candidates whose conditions hold."""
    firing = []
    for candidate in plan.candidates:
        if candidate.position is not None and candidate.position not in holding:
            continue
        if not candidate.returns or _ends_call(candidate.rule, caller, status):
            firing.append(candidate)
    return firing


def _find_moving(firing: Iterable[_Candidate]) -> _Candidate | None:
    """Return the candidate that moves the token. Raises EvaluationError if two do."""
    moving = None
    for candidate in firing:
        if candidate.moves and moving is not None:
            raise overlap(moving.rule, candidate.rule)
        if candidate.moves:
            moving = candidate
    return moving


def _lacks_value(firing: Iterable[_Candidate], values: Values) -> bool:
    return any(symbol.name not in values for candidate in firing for symbol in candidate.rule.uses)


def _lacks_answer(calculator: Calculator, values: Values, lists: Collections) -> bool:
    """Return whether a calculation still depends on a fact that staff would be asked for."""
    return any(symbol.wajib and symbol.source in CASE_FACTS for symbol in calculator.list_open(values, lists))


def _collect_premises(candidate: _Candidate, values: Values) -> dict[str, Any]:
    premises = {}
    for name in candidate.premises if candidate.list_premises is None else candidate.list_premises(values):
        if name in values:
            premises[name] = values[name]
    return premises


def _list_tested(plan: _Plan, moving: Rule) -> list[Rule]:
    """Return the rules whose conditions counted. Under `pilih: pertama`, those after the taken one did not."""
    rules = [candidate.rule for candidate in plan.candidates]
    if moving.decision and moving.decision.is_ordered and moving.branch and not moving.branch.is_otherwise:
        return rules[: rules.index(moving) + 1]
    return rules


def _list_needed(plan: _Plan, leg: Leg) -> list[Symbol]:
    """Return the names that the conditions of a step read, and those that its results and papers use."""
    needed: list[Symbol] = []
    for rule in _list_tested(plan, leg[-1].rule):
        needed += symbols_of(rule.condition) if rule.condition is not None else ()
    for firing in leg:
        needed += firing.rule.uses
        if firing.rule.branch is None:
            needed += firing.rule.reads
        else:
            needed += (symbol for tree in firing.rule.branch.hasil.values() for symbol in symbols_of(tree))
    return needed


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
        if results[name] is not None or stand_in is None or stand_in.name not in values:
            continue
        if not _lacks_answer(calculate, values, lists):
            results[name] = stand_ins[stand_in.name] = values[stand_in.name]
    return results, stand_ins


def _record_derivation(
    fact: Fact, rules: Mapping[bool, Rule], visit: int, values: Values, collections: Collections
) -> Firing:
    premises = {name: values[name] for name in sorted(one.name for one in fact.needed_to_derive) if name in values}
    if fact.calculation is not None:
        premises |= {name: len(collections[name]) for name in fact.lists if name in collections}
        return Firing(rules[True], visit, premises, {fact.id: values[fact.id]})
    matches = set()
    for lookup in fact.lookups:
        holds, name = compile_condition(lookup), lookup.collection
        matches |= {number for number, one in enumerate(collections[name], 1) if holds(values, {name: (one,)})}
    return Firing(rules[values[fact.id]], visit, premises, {fact.id: values[fact.id]}, tuple(sorted(matches)))


def _make_candidate(rule: Rule, position: int | None, inputs: Mapping[str, set[str]], program: Program) -> _Candidate:
    """A conclusion rests on the facts that its row asks for, on the way in which it held, and on their inputs."""
    terms = rule.branch.hasil if rule.branch is not None else {}
    results = rule.branch.list_results() if rule.branch is not None else ()
    fixed = {symbol.name for symbol in (*rule.needs, *rule.uses, *rule.reads) if symbol.source is not Source.PARAMETER}
    fixed |= {symbol.name for term in terms.values() for symbol in symbols_of(term)}
    condition = rule.condition or And(())
    list_reasons, is_constant = compile_reasons(condition, True, fixed), has_one_way(condition, True, fixed)
    by_reasons: dict[tuple[str, ...], Sequence[str]] = {}

    def list_premises(values: Values) -> Sequence[str]:
        if (reasons := list_reasons(values)) not in by_reasons:
            by_reasons[reasons] = sorted(add_inputs((*fixed, *reasons), inputs))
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
