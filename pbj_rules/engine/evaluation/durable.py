"""Matches the rules of a step by forward chaining on durable-rules.

Each alternative of a condition is a production. Those of a derived fact assert it, which fires the productions that
read it; the core finds the order. A calculated fact is one production, which waits for the derived facts that it reads
and asserts its value. Fact types (``t``) in a session:

=============  ================================================================================
masukan:GROUP  what the case says, as far as one derived fact or the step's own conditions read it
turunan:NAME   a derived fact
unsur:NAME     one element of a list
=============  ================================================================================

Days are ordinals and numbers are hundredths: the core orders whole numbers correctly, and text not. A step that is
beyond the limits of the core is matched by the plain evaluator, so every rule that loads also runs.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from itertools import product
from string import ascii_lowercase
from typing import TYPE_CHECKING, Any, Final

from pbj_rules.engine.evaluation.durable_core import (
    MAX_RULES_A_TYPE,
    Comparison,
    CoreError,
    EncodedFact,
    Pattern,
    Production,
    Reference,
    RuleBase,
    encode_fact,
)
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.evaluation.steps import Agenda, Matcher
from pbj_rules.engine.evaluation.walking import Walker
from pbj_rules.engine.language.normal import Alternative, Test, alternatives, count_alternatives, list_tests
from pbj_rules.engine.language.python import Collections, Values
from pbj_rules.engine.language.tree import (
    FLIPPED,
    And,
    Compare,
    Condition,
    Contains,
    Exists,
    IsEmpty,
    Literal,
    Not,
    Present,
    Source,
    Symbol,
    Term,
)
from pbj_rules.runtime.rule_caches import cache_with_rules

if TYPE_CHECKING:
    from pbj_rules.engine.language.calculations import Calculator

__all__ = ["DurableEvaluator"]

_AGENDAS_KEPT: Final = 1_000  # the laws share most of their steps
_INPUT: Final = "s"
_PROPERTIES: Final = tuple(f"v{first}{second}" for first, second in product(ascii_lowercase, repeat=2))


class DurableEvaluator(Walker):
    """Walks a case on durable-rules' C core, through its guard."""

    @staticmethod
    @cache_with_rules(_AGENDAS_KEPT)
    def compile_agenda(agenda: Agenda) -> Matcher:
        try:
            return _Network(agenda).match
        except CoreError:
            return PlainEvaluator.compile_agenda(agenda)


class _Network:
    """An agenda as a rule base. Raises CoreError if the core cannot hold it."""

    def __init__(self, agenda: Agenda) -> None:
        self._agenda = agenda
        derived = {name for name, _ in agenda.derivations}
        # By production: the fact that it derives with its value or its calculator, or the position of its condition.
        self._derives: dict[str, tuple[str, bool | Calculator]] = {}
        self._positions: dict[str, int] = {}
        self._columns: dict[str, dict[str, None]] = {}
        self._groups: list[_Group] = []
        productions: list[Production] = []

        def add(group: _Group, tree: Condition) -> Iterator[str]:
            if max(map(count_alternatives, (tree, *list_tests(tree)))) > MAX_RULES_A_TYPE:
                raise CoreError("a condition has too many alternatives")
            for way in alternatives(tree):
                productions.append(Production(f"r{len(productions)}", 0, group.build_patterns(way)))
                yield productions[-1].name

        for name, tree in agenda.derivations:
            self._groups.append(group := _Group(name, derived, self._columns))
            if callable(tree):
                productions.append(Production(f"r{len(productions)}", 0, group.await_inputs(tree.calculation.inputs)))
                self._derives[productions[-1].name] = name, tree
                continue
            self._derives |= dict.fromkeys(add(group, tree), (name, True))
            self._derives |= dict.fromkeys(add(group, Not(tree)), (name, False))
        self._groups.append(group := _Group("", derived, self._columns))
        for position, tree in enumerate(agenda.conditions):
            self._positions |= dict.fromkeys(add(group, tree), position)
        self._base = RuleBase(tuple(productions))

    def match(self, values: Values, collections: Collections) -> tuple[Mapping[str, Any], Collection[int]]:
        derived: dict[str, Any] = {}
        holding: list[int] = []

        def conclude(production: str) -> Sequence[EncodedFact]:
            if production in self._positions:
                holding.append(self._positions[production])
                return ()
            name, how = self._derives[production]
            if name in derived:  # by another alternative, or another element
                return ()
            value = derived[name] = how({**values, **derived}, collections) if callable(how) else how
            return () if value is None else (encode_fact("t nilai", f"turunan:{name}", _encode(value)),)

        try:
            elements = [
                {"t": f"unsur:{name}", **{column: _encode(element[column]) for column in columns}}
                for name, columns in self._columns.items()
                for element in collections[name]
            ]
            inputs = [group.encode_input(values) for group in self._groups]
            if self._base.run(elements, inputs, conclude, (len(elements) + 1) * len(self._base.productions) + 1):
                return derived, holding
        except CoreError:  # a text that is too long for the core
            pass
        return PlainEvaluator.compile_agenda(self._agenda)(values, collections)


class _Group:
    """The productions that read one input fact: the core bears only so many that look at one type.

    ``columns``: gathers those of each list that its productions read.
    """

    def __init__(self, name: str, derived: Collection[str], columns: dict[str, dict[str, None]]) -> None:
        self._type, self._derived, self._columns = f"masukan:{name}", derived, columns
        self._properties: dict[object, str] = {}
        self._names = "t"
        self._readers: list[Callable[[Values], Any]] = []
        self._patterns: dict[str, tuple[str, list[Comparison], bool]] = {}

    def encode_input(self, values: Values) -> EncodedFact:
        return encode_fact(self._names, self._type, *[read(values) for read in self._readers])

    def build_patterns(self, way: Alternative) -> tuple[Pattern, ...]:
        self._patterns = {_INPUT: (self._type, [], False)}
        for test in way:
            self._add(test)
        return self._list_patterns()

    def await_inputs(self, inputs: Sequence[Symbol]) -> tuple[Pattern, ...]:
        """Return the patterns that match once the derived facts among some names are asserted."""
        self._patterns = {_INPUT: (self._type, [], False)}
        for symbol in inputs:
            if symbol.name in self._derived:
                self._bind(symbol)
        return self._list_patterns()

    def _list_patterns(self) -> tuple[Pattern, ...]:
        return tuple(Pattern(alias, kind, (*tests,), denied) for alias, (kind, tests, denied) in self._patterns.items())

    def _add(self, test: Test) -> None:
        part, truth = (test.part, False) if isinstance(test, Not) else (test, True)
        tests = self._patterns[_INPUT][1]
        match part:
            case Compare():
                self._add_comparison(part)
            case IsEmpty(Symbol(name)):
                tests.append(Comparison(self._declare(part, lambda values: not values[name]), "=", truth))
            case Present(Symbol(name)):
                tests.append(Comparison(self._declare(part, lambda values: name in values), "=", truth))
            case Contains(Symbol(name), words):
                tests += (Comparison(self._declare_word(name, word.value), "=", truth) for word in words)
            case Exists():
                self._add_element(part, denied=not truth)

    def _add_comparison(self, test: Compare) -> None:
        left, operator, right = self._bind(test.left), test.operator, self._bind(test.right)
        order = [*self._patterns]
        if not isinstance(left, Reference) or (
            isinstance(right, Reference) and order.index(right.alias) > order.index(left.alias)
        ):
            left, operator, right = right, FLIPPED[operator], left
        assert isinstance(left, Reference)  # the parser admits no comparison of two literals
        self._patterns[left.alias][1].append(Comparison(left.name, operator.value, right))

    def _add_element(self, exists: Exists, *, denied: bool) -> None:
        assert isinstance(exists.condition, And)  # as `alternatives` leaves it
        tests = []
        for test in exists.condition.parts:
            assert isinstance(test, Compare)
            left, operator, right = test.left, test.operator, test.right
            if not isinstance(left, Symbol) or left.source is not Source.ELEMENT:
                left, operator, right = right, FLIPPED[operator], left
            assert isinstance(left, Symbol)  # so the parser has it
            column = left.name.partition(".")[2]
            self._columns.setdefault(exists.collection, {})[column] = None
            tests.append(Comparison(column, operator.value, self._bind(right)))
        self._patterns[f"u{len(self._patterns)}"] = (f"unsur:{exists.collection}", tests, denied)

    def _bind(self, term: Term) -> bool | int | str | Reference:
        """Return a constant, or the property of a matched fact that holds a name's value."""
        if isinstance(term, Literal):
            return _encode(term.value)
        name = term.name
        if name not in self._derived:
            return Reference(_INPUT, self._declare(name, lambda values: _encode(values.get(name, ""))))
        kind = f"turunan:{name}"
        alias = next((alias for alias, one in self._patterns.items() if one[0] == kind), f"f{len(self._patterns)}")
        self._patterns.setdefault(alias, (kind, [], False))
        return Reference(alias, "nilai")

    def _declare_word(self, name: str, word: object) -> str:
        return self._declare((name, word), lambda values: word in values[name])

    def _declare(self, key: object, read: Callable[[Values], Any]) -> str:
        """Return the property of the input fact that holds what ``read`` gives."""
        if key not in self._properties:
            if len(self._properties) == len(_PROPERTIES):
                raise CoreError("a condition reads too many names")
            self._properties[key] = _PROPERTIES[len(self._properties)]
            self._names += f" {self._properties[key]}"
            self._readers.append(read)
        return self._properties[key]


def _encode(value: Any) -> bool | int | str:
    """Return a value as the core compares it: a day as its ordinal, any number in hundredths, so that sen count."""
    if type(value) is int or isinstance(value, Decimal):
        return int(value * 100)
    encoded: bool | int | str = value.toordinal() if isinstance(value, date) else value
    return encoded
