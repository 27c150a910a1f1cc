"""Evaluates by forward chaining on durable-rules: whatever depends on the case is a rule there.

Fact types (``t``) in a session:

=================  ==========================================================================
di:… tahap:… …     the token at a stage (see ``program``)
jawab:NAME         an answer: its visit ``ke`` and ``nilai``, or for a list of words ``banyak``
isi:NAME           one word of a list answer
tetap:SOP:NAME     a constant: property of the package, parameter, day, applicant; told to each SOP that reads it,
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
from itertools import product
from typing import Any, Final

from attrs import define, evolve

from pbj_rules.evaluation.durable_core import (
    Comparison,
    Fact,
    Pattern,
    Production,
    Reference,
    RuleBase,
)
from pbj_rules.evaluation.memory import Memory
from pbj_rules.evaluation.program import FINISHED, Program, Rule, RuleKind, arrival, stage_after
from pbj_rules.evaluation.stretches import Stretch, stretches_of
from pbj_rules.evaluation.trace import (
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
from pbj_rules.language.normal import (
    Absent,
    Alternative,
    HasElement,
    Lacks,
    NotEmpty,
    NothingIn,
    Test,
    alternatives,
)
from pbj_rules.language.python import TermFunction, compile_term
from pbj_rules.language.tree import (
    Compare,
    Contains,
    IsEmpty,
    Kind,
    Literal,
    Operator,
    Present,
    Source,
    Symbol,
    Term,
    flipped,
    symbols_of,
)
from pbj_rules.support.records import frozen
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
    its own branch leads to, once the row is done.
    """

    rule: Rule
    names: Mapping[str, Symbol]
    premises: tuple[str, ...]
    results: Mapping[str, TermFunction]
    target: str
    following: str


@frozen(eq=False)
class _Compiled:
    """A program's rule base, and what each production concludes, by name.

    ``constants``: those that the patterns read, by fact type. ``stretches``: what lies between its choices, which no
    production need go.
    """

    base: RuleBase
    made: Mapping[str, _Made]
    constants: Mapping[str, Symbol]
    stretches: Mapping[tuple[str, str], Stretch]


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
                made[name] = _Made(rule, patterns.names, premise_names(rule, way), results, target, following)
                constants |= patterns.constants
    return _Compiled(RuleBase(tuple(productions)), made, constants, stretches)


def _sources(program: Program, rule: Rule) -> Iterator[Mapping[str, bool]]:
    """For each fact that the case may answer or derive: both ways, as two productions."""
    names = sorted(
        {
            symbol.name
            for symbol in rule.needs
            if symbol.name in program.regulation.fakta and program.regulation.fakta[symbol.name].turunan is not None
        }
    )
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
        kind = f"tetap:{self.rule.row.sop}:{symbol.name}"
        self.constants[kind] = symbol
        return kind, ()

    def add(self, test: Test, number: int) -> None:
        alias = f"u{number}"
        match test:
            case Compare(left, operator, right):
                self.compare(left, operator, right)
            case IsEmpty(name):
                self.extend(self.bind(name), Comparison("banyak", "=", 0))
            case NotEmpty(empty):
                self.extend(self.bind(empty.name), Comparison("banyak", ">", 0))
            case Contains(name, values):
                self.word(alias, name, values[0], denied=False)  # `alternatives` leaves one
            case Lacks(contains):
                for value_number, value in enumerate(contains.values):
                    self.word(f"{alias}x{value_number}", contains.name, value, denied=True)
            case Present(name):
                self.bind(name)
            case Absent(present):
                self.patterns[alias] = Pattern(alias, f"jawab:{present.name.name}", (_SAME_VISIT,), denied=True)
            case HasElement(element, collection, tests):
                self.element(alias, element, collection, tests, denied=False)
            case NothingIn(element, collection, tests):
                self.element(alias, element, collection, tests, denied=True)

    def compare(self, left: Term, operator: Operator, right: Term) -> None:
        if isinstance(left, Literal):
            left, operator, right = right, flipped(operator), left
        assert isinstance(left, Symbol)  # the parser admits no comparison of two literals, nor of sums
        alias = self.bind(left)
        if isinstance(right, Symbol):
            other = self.bind(right)
            if list(self.patterns).index(other) > list(self.patterns).index(alias):
                alias, other, operator = other, alias, flipped(operator)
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

    def element(self, alias: str, element: str, collection: str, tests: Sequence[Compare], *, denied: bool) -> None:
        made = []
        for test in tests:
            left, operator, right = test.left, test.operator, test.right
            if not _is_column(left, element):
                left, operator, right = right, flipped(operator), left
            assert isinstance(left, Symbol)  # so the parser has it
            assert isinstance(right, Symbol | Literal)
            operand = Reference(self.bind(right), "nilai") if isinstance(right, Symbol) else _coded(right.value)
            made.append(Comparison(left.name.partition(".")[2], operator.value, operand))
        self.patterns[alias] = Pattern(alias, f"unsur:{collection}", tuple(made), denied)


def _is_column(term: Term, element: str) -> bool:
    return isinstance(term, Symbol) and term.source is Source.ELEMENT and term.name.startswith(f"{element}.")


def _coded(value: Any) -> bool | int | str:
    """A value as the core compares it: a day as its ordinal, any number in hundredths, so that sen count."""
    if type(value) is int or isinstance(value, Decimal):
        return int(value * 100)
    coded: bool | int | str = value.toordinal() if isinstance(value, date) else value
    return coded


def _decoded(symbol: Symbol, value: Any) -> Any:
    if symbol.type.kind is Kind.DAY:
        return date.fromordinal(value)
    if type(value) is int:
        return value * SEN if value % 100 else value // 100
    return value


@define
class _Token:
    """Where the walk stands. The core knows of it what its rules test: see `told`.

    ``step``: the number of the row on the way, which tells its visits apart across rows. ``caller``: the call to return
    to, and where that stood. ``following``: the stage that a branch leads to, once the row is done.
    """

    stage: str
    visit: int = 0
    step: int = 0
    status: str = FINISHED
    caller: str = ""
    calling: tuple[int, int] = (0, 0)
    following: str = ""

    def told(self) -> Fact:
        at: dict[str, int | str] = {"t": self.stage, "urut": self.step, "ke": self.visit}
        if self.stage.startswith("akhir:"):
            at |= {"pemanggil": self.caller, "status": self.status}
        return at


class _Walk:
    """One case on its way through the core."""

    def __init__(self, program: Program, compiled: _Compiled, memory: Memory) -> None:
        self.program, self.compiled, self.memory = program, compiled, memory
        self.legs: list[Leg] = []
        self.visits: dict[str, int] = {}
        self.steps = 0
        self.token = _Token("")
        self.concluded: dict[tuple[str, int], Rule] = {}
        self.matches: dict[tuple[str, int], tuple[int, list[int]]] = {}

    def run(self) -> Trace:
        start = self.arrive(f"di:{self.program.start.first.id}")
        if not self.compiled.base.run(self.facts(), start, self.conclude, MAX_LEGS):
            raise looping(self.token.stage)
        return Trace(self.record(), self.token.stage, self.token.visit, self.token.status)

    def arrive(self, stage: str) -> Fact:
        """The token at a stage, or where the stretch from there ends; each row on the way is a new step and visit."""
        token = self.token
        token.stage = stage
        if stage.startswith("di:"):
            self.steps += 1
            self.visits[stage] = self.visits.get(stage, 0) + 1
            token.step, token.visit = self.steps, self.visits[stage]
        while (stretch := self.compiled.stretches.get((token.stage, token.following))) is not None:
            token.visit = stretch.go(token.visit, self.visits, self.legs)
            if stretch.arrivals:
                self.steps += 1
                token.step = self.steps
            token.stage, token.following, token.status = stretch.end, "", stretch.status or token.status
            if len(self.legs) > MAX_LEGS:
                raise looping(stretch.end)
        return token.told()

    def facts(self) -> Iterator[Fact]:
        """The case as facts; only names that some rule of the program reads."""
        for symbol in self.program.symbols:
            if symbol.source is Source.ANSWER:
                yield from self.answers(symbol)
        for kind, symbol in self.compiled.constants.items():
            if symbol.name in self.memory.constants:
                yield {"t": kind, "nilai": _coded(self.memory.constants[symbol.name])}
        for name, columns in self.program.collections.items():
            if name in self.memory.collections:
                yield {"t": f"daftar:{name}"}
                for number, element in enumerate(self.memory.collections[name], 1):
                    yield {
                        "t": f"unsur:{name}",
                        "nomor": number,
                        **{column: _coded(element[column]) for column in columns},
                    }

    def answers(self, symbol: Symbol) -> Iterator[Fact]:
        for visit, answer in enumerate(self.memory.answers.get(symbol.name, ()), 1):
            if symbol.type.kind is Kind.CHOICES:
                yield {"t": f"jawab:{symbol.name}", "ke": visit, "banyak": len(answer)}
                for word in dict.fromkeys(answer):
                    yield {"t": f"isi:{symbol.name}", "ke": visit, "nilai": word}
            else:
                yield {"t": f"jawab:{symbol.name}", "ke": visit, "nilai": _coded(answer)}

    def conclude(self, name: str, matched: Mapping[str, Fact]) -> Sequence[Fact]:
        """What a production concludes from the facts that it matched."""
        made = self.compiled.made[name]
        rule = made.rule
        step, visit = int(matched[_TOKEN]["urut"]), int(matched[_TOKEN]["ke"])
        if rule.kind is RuleKind.DERIVE:
            return self.derive(made, step, visit, matched)
        # An alternative or a repeated match of what has been concluded says nothing new.
        key = (rule.decision.id if rule.decision is not None else rule.id, step)
        if key in self.concluded:
            if rule.decision is not None and self.concluded[key] is not rule:
                raise overlap(self.concluded[key], rule)
            return ()
        self.concluded[key] = rule
        values = {symbol.name: self.decode(symbol, matched[alias], visit) for alias, symbol in made.names.items()}
        if rule.document is not None:
            self.note(made, values, {})
            return ()
        return self.move(made, values)

    def decode(self, symbol: Symbol, fact: Fact, visit: int) -> Any:
        if symbol.type.kind is Kind.CHOICES:
            return self.memory.value(symbol, visit)
        return _decoded(symbol, fact["nilai"])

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

    def move(self, made: _Made, values: Mapping[str, Any]) -> Sequence[Fact]:
        rule, token = made.rule, self.token
        if rule.kind in (RuleKind.RETURN, RuleKind.ABORT):
            token.caller, (token.step, token.visit) = "", token.calling
        results: dict[str, Any] = {name: compute(values, {}) for name, compute in made.results.items()}
        if rule.kind is RuleKind.MOVE and not made.target:
            results |= arrival(token.following)
        self.note(made, values, results)
        if rule.kind is RuleKind.CALL:
            token.caller, token.calling = rule.caller, (token.step, token.visit)
        target, token.following = made.target or token.following, made.following
        token.status = rule.status or token.status
        told: list[Fact] = []
        if rule.branch is not None and rule.decision is not None:
            told.append({"t": f"putus:{rule.decision.id}", "urut": token.step, "nilai": rule.branch.nilai})
        return (*told, self.arrive(target))

    def note(self, made: _Made, values: Mapping[str, Any], results: Mapping[str, Any]) -> None:
        self.legs.append((fired(made.rule, self.token.visit, premises_of(values, made.premises), results),))
