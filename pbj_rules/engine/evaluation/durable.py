"""Evaluates by forward chaining on durable-rules: whatever depends on the case is a rule there.

Fact types (``t``) in a session:

=================  ==========================================================================
di:… tahap:… …     the token at a stage (see ``program``)
jawab:NAME         an answer: its visit ``ke`` and ``nilai``, or for a list of words ``banyak``
isi:NAME           one word of a list answer
tetap:ROW:NAME     a constant: property of the package, parameter, day, applicant; told to each row that reads it,
                   for the core bears only so many rules that look at one type
daftar:NAME        the case gives this collection;  unsur:NAME: one element of it
turunan:NAME       a fact derived at a visit;  putus:ID: a decision made at a visit
=================  ==========================================================================

Days are ordinals and numbers are hundredths: the core orders whole numbers correctly, and text not.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from functools import lru_cache
from itertools import product, repeat
from typing import Any, Final

from attrs import evolve

from pbj_rules.engine.evaluation.durable_core import (
    MATCHES_KEPT,
    Comparison,
    EncodedFact,
    Fact,
    Match,
    Pattern,
    Production,
    Reference,
    RuleBase,
    encode_fact,
)
from pbj_rules.engine.evaluation.memory import Memory
from pbj_rules.engine.evaluation.program import FINISHED, Program, Rule, RuleKind, arrival, stage_after
from pbj_rules.engine.evaluation.stretches import Stretch, stretches_of
from pbj_rules.engine.evaluation.trace import (
    MAX_LEGS,
    PROGRAMS_KEPT,
    Leg,
    Trace,
    fired,
    looping,
    overlap,
    premise_names,
    premises_of,
)
from pbj_rules.engine.language.normal import Alternative, Test, alternatives
from pbj_rules.engine.language.python import TermFunction, compile_term
from pbj_rules.engine.language.tree import (
    FLIPPED,
    And,
    Compare,
    Contains,
    Exists,
    IsEmpty,
    Kind,
    Literal,
    Not,
    Operator,
    Present,
    Source,
    Symbol,
    Term,
    symbols_of,
)
from pbj_rules.runtime.records import frozen
from pbj_rules.values.money import SEN

__all__ = ["DurableEvaluator"]

_PRIORITY: Final = {kind: number for number, kind in enumerate(RuleKind)}
_TOKEN: Final = "s"
_SAME_VISIT: Final = Comparison("ke", "=", Reference(_TOKEN, "ke"))
_SAME_STEP: Final = Comparison("urut", "=", Reference(_TOKEN, "urut"))


@frozen(eq=False)
class _Made:
    """What a production concludes: its rule, the names that its patterns bind, by alias, and those that it rests on.

    ``target``: the stage that the token moves to, "" where a branch before it said that. ``following``: the stage that
    its own branch leads to, once the row is done. ``lists``: the list answers among the names.
    """

    rule: Rule
    names: Mapping[str, Symbol]
    premises: tuple[str, ...]
    results: Mapping[str, TermFunction]
    target: str
    following: str
    lists: tuple[Symbol, ...]


@frozen(eq=False)
class _Compiled:
    """A program's rule base, and what each production concludes, by name.

    ``constants``: those that the patterns read, by fact type. ``stretches``: what lies between its choices, which no
    production need go. ``answers``: each answer that is read, with its fact type and whether it is a list.
    """

    base: RuleBase
    made: Mapping[str, _Made]
    constants: Mapping[str, Symbol]
    stretches: Mapping[tuple[str, str], Stretch]
    answers: tuple[tuple[str, str, bool], ...]
    decisions: frozenset[str]  # those that other rules read


class DurableEvaluator:
    """Walks a case on durable-rules' C core, through its guard."""

    def prepare(self, program: Program) -> None:
        """Compiles the program. Raises CoreError for rules that the core cannot hold."""
        _compile(program)

    def run(self, program: Program, memory: Memory) -> Trace:
        """The trace of the case. Raises EvaluationError where two branches hold, or rules loop."""
        return _Walk(program, _compile(program), memory).run()


@lru_cache(PROGRAMS_KEPT)
def _compile(program: Program) -> _Compiled:
    productions: list[Production] = []
    made: dict[str, _Made] = {}
    constants: dict[str, Symbol] = {}
    stretches = stretches_of(program)
    gone = {stage for stage, _ in stretches}
    for rule in (rule for rule in program.rules if str(rule.stage) not in gone):
        branch = rule.branch
        results = {name: compile_term(term) for name, term in branch.hasil.items()} if branch is not None else {}
        target = str(rule.target) if rule.target is not None else ""
        following = stage_after(rule.row, branch) if branch is not None else ""
        for number, way in enumerate(alternatives(rule.condition) if rule.condition is not None else ((),)):
            for variant, sources in enumerate(_sources(program, rule)):
                name = f"{rule.id}@{number}.{variant}"
                patterns = _Patterns(rule, sources)
                productions.append(Production(name, _PRIORITY[rule.kind], patterns.build(way)))
                lists = tuple(one for one in patterns.names.values() if one.type.kind is Kind.CHOICES)
                made[name] = _Made(rule, patterns.names, premise_names(rule, way), results, target, following, lists)
                constants |= patterns.constants
    asked = (one for one in program.symbols if one.source is Source.ANSWER)
    answers = tuple((one.name, f"jawab:{one.name}", one.type.kind is Kind.CHOICES) for one in asked)
    read = frozenset(one.name.removeprefix("keputusan.") for one in program.symbols if one.source is Source.DECISION)
    return _Compiled(RuleBase(tuple(productions)), made, constants, stretches, answers, read)


def _sources(program: Program, rule: Rule) -> Iterator[Mapping[str, bool]]:
    """For each fact that the case may answer or derive: both ways, as two productions."""
    facts = program.regulation.fakta
    names = sorted({one.name for one in rule.needs if one.name in facts and facts[one.name].turunan is not None})
    for choice in product((True, False), repeat=len(names)):
        yield dict(zip(names, choice, strict=True))


class _Patterns:
    """Builds the patterns of one alternative of a rule's condition."""

    def __init__(self, rule: Rule, derived: Mapping[str, bool]) -> None:
        self.rule, self.derived = rule, derived
        self.patterns: dict[str, Pattern] = {}
        self.aliases: dict[Symbol, str] = {}
        self.names: dict[str, Symbol] = {}
        self.constants: dict[str, Symbol] = {}

    def build(self, way: Alternative) -> tuple[Pattern, ...]:
        self.patterns[_TOKEN] = Pattern(_TOKEN, str(self.rule.stage), self.token_tests())
        if self.rule.fact is not None and self.rule.fact.turunan is not None:
            self.patterns["d"] = Pattern("d", f"daftar:{self.rule.fact.turunan.collection}")
        terms = self.rule.branch.hasil.values() if self.rule.branch is not None else ()
        computed = {symbol for term in terms for symbol in symbols_of(term)}
        for symbol in self.rule.needs:
            if symbol.source is not Source.PARAMETER or symbol in computed:  # a parameter always has a value
                self.bind(symbol)
        for number, test in enumerate(way):
            self.add(test, number)
        return tuple(self.patterns.values())

    def token_tests(self) -> tuple[Comparison, ...]:
        if self.rule.kind is RuleKind.RETURN:
            return Comparison("pemanggil", "=", self.rule.caller), Comparison("status", "=", FINISHED)
        if self.rule.kind is RuleKind.ABORT:
            return Comparison("pemanggil", "=", self.rule.caller), Comparison("status", "!=", FINISHED)
        return ()

    def bind(self, symbol: Symbol) -> str:
        """The alias of the pattern that holds the value of a name."""
        if symbol not in self.aliases:
            alias = f"f{len(self.aliases)}"
            self.aliases[symbol] = alias
            self.names[alias] = symbol
            self.patterns[alias] = Pattern(alias, *self.place(symbol))
        return self.aliases[symbol]

    def place(self, symbol: Symbol) -> tuple[str, tuple[Comparison, ...]]:
        """The fact type that holds a name's value, and how it joins the token."""
        if self.derived.get(symbol.name):
            return f"turunan:{symbol.name}", (_SAME_STEP,)
        if symbol.source is Source.ANSWER:
            return f"jawab:{symbol.name}", (_SAME_VISIT,)
        if symbol.source is Source.DECISION:
            name = symbol.name.removeprefix("keputusan.")
            own = any(decision.id == name for decision in self.rule.row.keputusan)
            return f"putus:{name}", (_SAME_STEP,) if own else ()
        kind = f"tetap:{self.rule.row.id}:{symbol.name}"
        self.constants[kind] = symbol
        return kind, ()

    def add(self, test: Test, number: int) -> None:
        alias = f"u{number}"
        match test:
            case Compare(left, operator, right):
                self.compare(left, operator, right)
            case IsEmpty(name):
                self.extend(self.bind(name), Comparison("banyak", "=", 0))
            case Not(IsEmpty() as empty):
                self.extend(self.bind(empty.name), Comparison("banyak", ">", 0))
            case Contains(name, values):
                self.word(alias, name, values[0], denied=False)  # `alternatives` leaves one
            case Not(Contains() as contains):
                for value_number, value in enumerate(contains.values):
                    self.word(f"{alias}x{value_number}", contains.name, value, denied=True)
            case Present(name):
                self.bind(name)
            case Not(Present() as present):
                self.patterns[alias] = Pattern(alias, f"jawab:{present.name.name}", (_SAME_VISIT,), denied=True)
            case Exists():
                self.element(alias, test, denied=False)
            case Not(Exists() as exists):
                self.element(alias, exists, denied=True)

    def compare(self, left: Term, operator: Operator, right: Term) -> None:
        if isinstance(left, Literal):
            left, operator, right = right, FLIPPED[operator], left
        assert isinstance(left, Symbol)  # the parser admits no comparison of two literals, nor of sums
        alias = self.bind(left)
        if isinstance(right, Symbol):
            other = self.bind(right)
            if list(self.patterns).index(other) > list(self.patterns).index(alias):
                alias, other, operator = other, alias, FLIPPED[operator]
            self.extend(alias, Comparison("nilai", operator.value, Reference(other, "nilai")))
        else:
            assert isinstance(right, Literal)
            self.extend(alias, Comparison("nilai", operator.value, _coded(right.value)))

    def extend(self, alias: str, test: Comparison) -> None:
        pattern = self.patterns[alias]
        self.patterns[alias] = evolve(pattern, tests=(*pattern.tests, test))

    def word(self, alias: str, name: Symbol, value: Literal, *, denied: bool) -> None:
        self.bind(name)
        tests = (_SAME_VISIT, Comparison("nilai", "=", _coded(value.value)))
        self.patterns[alias] = Pattern(alias, f"isi:{name.name}", tests, denied)

    def element(self, alias: str, exists: Exists, *, denied: bool) -> None:
        assert isinstance(exists.condition, And)  # as `alternatives` leaves it
        made = []
        for test in exists.condition.parts:
            assert isinstance(test, Compare)
            left, operator, right = test.left, test.operator, test.right
            if not isinstance(left, Symbol) or left.source is not Source.ELEMENT:
                left, operator, right = right, FLIPPED[operator], left
            assert isinstance(left, Symbol)  # so the parser has it
            assert isinstance(right, Symbol | Literal)
            operand = Reference(self.bind(right), "nilai") if isinstance(right, Symbol) else _coded(right.value)
            made.append(Comparison(left.name.partition(".")[2], operator.value, operand))
        self.patterns[alias] = Pattern(alias, f"unsur:{exists.collection}", tuple(made), denied)


def _coded(value: Any) -> bool | int | str:
    """A value as the core compares it: a day as its ordinal, any number in hundredths, so that sen count."""
    if type(value) is int:
        return value * 100
    if isinstance(value, Decimal):
        return int(value * 100)
    coded: bool | int | str = value.toordinal() if isinstance(value, date) else value
    return coded


def _decoded(symbol: Symbol, value: Any) -> Any:
    if symbol.type.kind is Kind.DAY:
        return date.fromordinal(value)
    if type(value) is int:
        return value * SEN if value % 100 else value // 100
    return value


@lru_cache(MATCHES_KEPT)
def _describe_match(made: _Made, matched: Match, visit: int, following: str, lists: tuple[Any, ...]) -> Leg:
    """Return the trace entry for a match that the core reported. ``lists``: the values of ``made.lists``."""
    values = {symbol.name: value for symbol, value in zip(made.lists, lists, strict=True)}
    for alias, symbol in made.names.items():
        if symbol.name not in values:
            values[symbol.name] = _decoded(symbol, matched[alias]["nilai"])
    results: dict[str, Any] = {name: compute(values, {}) for name, compute in made.results.items()}
    if not made.target and made.rule.kind is RuleKind.MOVE:
        results |= arrival(following)
    return (fired(made.rule, visit, premises_of(values, made.premises), results),)


class _Walk:
    """One case on its way through the core. The token stands at ``stage``, at ``visit`` of its row.

    ``step``: the number of the row on the way, which tells its visits apart across rows. ``caller``: the call to return
    to, and where that stood. ``following``: the stage that a branch leads to, once the row is done.
    """

    def __init__(self, program: Program, compiled: _Compiled, memory: Memory) -> None:
        self.program, self.compiled, self.memory = program, compiled, memory
        self.legs: list[Leg] = []
        self.visits: dict[str, int] = {}
        self.steps = self.step = self.visit = 0
        self.stage = self.caller = self.following = ""
        self.status, self.calling = FINISHED, (0, 0)
        self.concluded: dict[tuple[str, object], Rule] = {}
        self.matches: dict[tuple[str, int], tuple[int, list[int]]] = {}

    def run(self) -> Trace:
        start = self.arrive(f"di:{self.program.start.first.id}")
        if not self.compiled.base.run(self.facts(), start, self.conclude, MAX_LEGS):
            raise looping(self.stage)
        return Trace(self.record(), self.stage, self.visit, self.status)

    def arrive(self, stage: str) -> EncodedFact:
        """The token at a stage, or where the stretch from there ends; each row on the way is a new step and visit."""
        if stage.startswith("di:"):
            self.step = self.steps = self.steps + 1
            self.visit = self.visits[stage] = self.visits.get(stage, 0) + 1
        while (stretch := self.compiled.stretches.get((stage, self.following))) is not None:
            self.visit = stretch.go(self.visit, self.visits, self.legs)
            if stretch.arrivals:
                self.step = self.steps = self.steps + 1
            stage, self.following, self.status = stretch.end, "", stretch.status or self.status
            if len(self.legs) > MAX_LEGS:
                raise looping(stage)
        self.stage = stage
        if stage.startswith("akhir:"):
            return encode_fact("t urut ke pemanggil status", stage, self.step, self.visit, self.caller, self.status)
        return encode_fact("t urut ke", stage, self.step, self.visit)

    def facts(self) -> list[EncodedFact]:
        """The case as facts; only names that some rule of the program reads."""
        memory, facts = self.memory, []
        for name, kind, is_list in self.compiled.answers:
            for visit, answer in enumerate(memory.answers[name], 1) if name in memory.answers else ():
                if is_list:
                    facts.append(encode_fact("t ke banyak", kind, visit, len(answer)))
                    facts += [encode_fact("t ke nilai", f"isi:{name}", visit, word) for word in dict.fromkeys(answer)]
                else:
                    facts.append(encode_fact("t ke nilai", kind, visit, _coded(answer)))
        for kind, symbol in self.compiled.constants.items():
            if symbol.name in memory.constants:
                facts.append(encode_fact("t nilai", kind, _coded(memory.constants[symbol.name])))
        for name, columns in self.program.collections.items():
            if name in memory.collections:
                facts.append(encode_fact("t", f"daftar:{name}"))
                for number, element in enumerate(memory.collections[name], 1):
                    cells = [_coded(element[column]) for column in columns]
                    facts.append(encode_fact(f"t nomor {' '.join(columns)}", f"unsur:{name}", number, *cells))
        return facts

    def conclude(self, name: str, matched: Match) -> Sequence[Fact | EncodedFact]:
        """What a production concludes from the facts that it matched."""
        made, token = self.compiled.made[name], matched[_TOKEN]
        rule, decision = made.rule, made.rule.decision
        if rule.fact is not None:
            return self.derive(made, int(token["urut"]), int(token["ke"]), matched)
        # An alternative or a repeated match of what has been concluded says nothing new.
        key = (decision.id if decision is not None else rule.id, token["urut"])
        if key in self.concluded:
            if decision is not None and self.concluded[key] is not rule:
                raise overlap(self.concluded[key], rule)
            return ()
        self.concluded[key] = rule
        if rule.caller and rule.kind is RuleKind.CALL:
            self.caller, self.calling = rule.caller, (self.step, self.visit)
        elif rule.caller:
            self.caller, (self.step, self.visit) = "", self.calling
        lists = made.lists and tuple(map(self.memory.value, made.lists, repeat(int(token["ke"]))))
        self.legs.append(_describe_match(made, matched, self.visit, self.following, lists))
        if rule.document is not None:
            return ()
        target, self.following = made.target or self.following, made.following
        self.status = rule.status or self.status
        if rule.branch is None or decision is None or decision.id not in self.compiled.decisions:
            return (self.arrive(target),)
        return encode_fact("t urut nilai", f"putus:{decision.id}", self.step, rule.branch.nilai), self.arrive(target)

    def derive(self, made: _Made, step: int, visit: int, matched: Mapping[str, Fact]) -> Sequence[Fact]:
        """A derived fact is told at its first match; every further match is another element that supports it."""
        rule, fact = made.rule, made.rule.fact
        assert fact is not None  # only deriving rules come here
        numbers = [int(one["nomor"]) for one in matched.values() if "nomor" in one]
        if (fact.id, step) in self.matches:
            self.matches[fact.id, step][1].extend(numbers)
            return ()
        self.matches[fact.id, step] = len(self.legs), numbers
        truth = rule.condition is fact.turunan
        values = {symbol.name: _decoded(symbol, matched[alias]["nilai"]) for alias, symbol in made.names.items()}
        self.legs.append((fired(rule, visit, premises_of(values, made.premises), {fact.id: truth}),))
        return ({"t": f"turunan:{fact.id}", "urut": step, "nilai": truth},)

    def record(self) -> tuple[Leg, ...]:
        """What fired; a derived fact with every element that supported it."""
        for index, numbers in self.matches.values():
            (one,) = self.legs[index]
            self.legs[index] = (fired(one.rule, one.visit, one.premises, one.results, tuple(sorted(numbers))),)
        return tuple(self.legs)
