"""Writes the tests of a condition as patterns of durable-rules, and a case's values as the facts that these match."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from datetime import date
from decimal import Decimal
from itertools import product
from string import ascii_lowercase
from typing import Any, Final, NamedTuple

from pbj_rules.engine.evaluation.durable_core import Comparison, CoreError, EncodedFact, Pattern, Reference, encode_fact
from pbj_rules.engine.language.normal import Alternative, Test
from pbj_rules.engine.language.python import Values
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
    Present,
    Source,
    Symbol,
    Term,
)
from pbj_rules.values.numbers import MAX_PLACES

__all__ = ["PatternGroup", "encode_value"]

_INPUT: Final = "s"  # the alias of the input fact
_PROPERTIES: Final = tuple(f"v{first}{second}" for first, second in product(ascii_lowercase, repeat=2))
_SEN: Final = 100
_FINEST: Final = 10**MAX_PLACES


def encode_value(value: Any, kind: Kind) -> bool | int | str:
    """Return a value as the core compares it: a day as its ordinal, and a number in its smallest steps.

    An amount meets only amounts, so it counts sen. Any other number may meet a decimal.
    """
    if type(value) is int or isinstance(value, Decimal):
        return int(value * (_SEN if kind is Kind.RUPIAH else _FINEST))
    encoded: bool | int | str = value.toordinal() if isinstance(value, date) else value
    return encoded


class _OpenPattern(NamedTuple):
    """A pattern that still gains tests."""

    type: str
    tests: list[Comparison]
    is_denied: bool = False


class PatternGroup:
    """The productions that read one input fact: the core bears only so many that look at one type.

    ``derived``: the names that are facts of their own. ``columns``: gathers those of each list that are read.
    """

    def __init__(self, name: str, derived: Collection[str], columns: dict[str, dict[str, Kind]]) -> None:
        self._type = f"masukan:{name}"
        self._derived = derived
        self._columns = columns
        self._properties: dict[object, str] = {}
        self._property_names = "t"
        self._readers: list[Callable[[Values], Any]] = []
        self._patterns: dict[str, _OpenPattern] = {}  # of the production that is being built, by alias

    def encode_input(self, values: Values) -> EncodedFact:
        """Return the input fact, with a property for everything that the group's productions test."""
        return encode_fact(self._property_names, self._type, *[read(values) for read in self._readers])

    def build_patterns(self, tests: Alternative) -> tuple[Pattern, ...]:
        """Return the patterns that match if all the tests hold."""
        self._patterns = {_INPUT: _OpenPattern(self._type, [])}
        for test in tests:
            self._add_test(test)
        return self._close_patterns()

    def await_inputs(self, inputs: Sequence[Symbol]) -> tuple[Pattern, ...]:
        """Return the patterns that match once the derived facts among some names are asserted."""
        self._patterns = {_INPUT: _OpenPattern(self._type, [])}
        for symbol in inputs:
            if symbol.name in self._derived:
                self._bind_derived(symbol.name)
        return self._close_patterns()

    def _close_patterns(self) -> tuple[Pattern, ...]:
        patterns = []
        for alias, pattern in self._patterns.items():
            patterns.append(Pattern(alias, pattern.type, tuple(pattern.tests), pattern.is_denied))
        return tuple(patterns)

    def _add_test(self, test: Test) -> None:
        truth = not isinstance(test, Not)
        part = test.part if isinstance(test, Not) else test
        match part:
            case Compare():
                self._add_comparison(part)
            case IsEmpty(Symbol(name)):
                self._add_flag(part, lambda values: not values[name], truth)
            case Present(Symbol(name)):
                self._add_flag(part, lambda values: name in values, truth)
            case Contains(Symbol(name), words):
                for word in words:
                    self._add_word(name, word.value, truth)
            case Exists():
                self._add_element(part, is_denied=not truth)

    def _add_word(self, name: str, word: object, truth: bool) -> None:
        self._add_flag((name, word), lambda values: word in values[name], truth)

    def _add_flag(self, key: object, read: Callable[[Values], bool], truth: bool) -> None:
        """The core has no lists and no absent values, so the input fact holds the answer of such a test."""
        self._patterns[_INPUT].tests.append(Comparison(self._declare(key, read), "=", truth))

    def _add_comparison(self, test: Compare) -> None:
        """A pattern can refer only to those before it, so the test goes to the later of its two sides."""
        left = self._bind(test.left)
        right = self._bind(test.right)
        operator = test.operator
        if self._get_position(right) > self._get_position(left):
            left, right = right, left
            operator = FLIPPED[operator]
        assert isinstance(left, Reference)  # the parser admits no comparison of two literals
        self._patterns[left.alias].tests.append(Comparison(left.name, operator.value, right))

    def _get_position(self, operand: bool | int | str | Reference) -> int:
        """Return the position of the pattern that holds an operand. A constant comes before all."""
        return list(self._patterns).index(operand.alias) if isinstance(operand, Reference) else -1

    def _add_element(self, exists: Exists, *, is_denied: bool) -> None:
        assert isinstance(exists.condition, And)  # as `alternatives` leaves it
        tests = []
        for test in exists.condition.parts:
            assert isinstance(test, Compare)
            cell, operator, other = test.left, test.operator, test.right
            if not isinstance(cell, Symbol) or cell.source is not Source.ELEMENT:
                cell, other = other, cell
                operator = FLIPPED[operator]
            assert isinstance(cell, Symbol)  # so the parser has it
            column = cell.name.partition(".")[2]
            self._columns.setdefault(exists.collection, {})[column] = cell.type.kind
            tests.append(Comparison(column, operator.value, self._bind(other)))
        self._patterns[f"u{len(self._patterns)}"] = _OpenPattern(f"unsur:{exists.collection}", tests, is_denied)

    def _bind(self, term: Term) -> bool | int | str | Reference:
        """Return a constant, or the property of a matched fact that holds a name's value."""
        kind = term.type.kind
        if isinstance(term, Literal):
            return encode_value(term.value, kind)
        name = term.name
        if name in self._derived:
            return self._bind_derived(name)
        return Reference(_INPUT, self._declare(name, lambda values: encode_value(values.get(name, ""), kind)))

    def _bind_derived(self, name: str) -> Reference:
        """Return the value of a derived fact. The production gains a pattern for it, unless it has one."""
        fact_type = f"turunan:{name}"
        for alias, pattern in self._patterns.items():
            if pattern.type == fact_type:
                return Reference(alias, "nilai")
        alias = f"f{len(self._patterns)}"
        self._patterns[alias] = _OpenPattern(fact_type, [])
        return Reference(alias, "nilai")

    def _declare(self, key: object, read: Callable[[Values], Any]) -> str:
        """Return the property of the input fact that holds what ``read`` gives."""
        if key not in self._properties:
            if len(self._properties) == len(_PROPERTIES):
                raise CoreError("a condition reads too many names")
            self._properties[key] = _PROPERTIES[len(self._properties)]
            self._property_names += f" {self._properties[key]}"
            self._readers.append(read)
        return self._properties[key]
