"""Matches the rules of a step by forward chaining on durable-rules.

Each alternative of a condition is a production. Those of a derived fact assert it, which fires the productions that
read it; the core finds the order. A calculated fact is one production, which waits for the derived facts that it reads
and asserts its value. Fact types (``t``) in a session:

=============  ================================================================================
masukan:GROUP  what the case says, as far as one derived fact or the step's own conditions read it
turunan:NAME   a derived fact
unsur:NAME     one element of a list
=============  ================================================================================

The core orders only whole numbers, so days and decimals are encoded as such. A step that is beyond the limits of the
core is matched by the plain evaluator, so every rule that loads also runs.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from pbj_rules.engine.evaluation.durable_core import (
    MAX_RULES_A_TYPE,
    CoreError,
    EncodedFact,
    Fact,
    Pattern,
    Production,
    RuleBase,
    encode_fact,
)
from pbj_rules.engine.evaluation.durable_patterns import PatternGroup, encode_value
from pbj_rules.engine.evaluation.plain import PlainEvaluator
from pbj_rules.engine.evaluation.steps import Agenda, Matcher
from pbj_rules.engine.evaluation.walking import Walker
from pbj_rules.engine.language.normal import alternatives, count_alternatives, list_tests
from pbj_rules.engine.language.python import Collections, Values
from pbj_rules.engine.language.tree import Condition, Kind, Not
from pbj_rules.runtime.rule_caches import cache_with_rules

if TYPE_CHECKING:
    from pbj_rules.engine.language.calculations import Calculator

__all__ = ["DurableEvaluator"]

_AGENDAS_KEPT: Final = 1_000  # the laws share most of their steps


class DurableEvaluator(Walker):
    """Walks a case on durable-rules' C core, through its guard."""

    @staticmethod
    @cache_with_rules(_AGENDAS_KEPT)
    def compile_agenda(agenda: Agenda) -> Matcher:
        try:
            return _Network(agenda).match
        except CoreError:
            return PlainEvaluator.compile_agenda(agenda)


class _Conclusion(NamedTuple):
    """What a production asserts: that a fact is true, is false, or has the value that a calculator gives."""

    fact: str
    kind: Kind
    source: bool | Calculator


class _Network:
    """An agenda as a rule base. Raises CoreError if the core cannot hold it."""

    def __init__(self, agenda: Agenda) -> None:
        self._agenda = agenda
        self._derived = {name for name, _ in agenda.derivations}
        self._groups: list[PatternGroup] = []
        self._columns: dict[str, dict[str, Kind]] = {}  # of each list, those that productions read
        self._productions: list[Production] = []
        # By the name of a production: the fact that it derives, or the position of the condition that it proves.
        self._conclusions: dict[str, _Conclusion] = {}
        self._positions: dict[str, int] = {}

        for name, derivation in agenda.derivations:
            self._add_derivation(name, derivation)
        group = self._add_group("")
        for position, condition in enumerate(agenda.conditions):
            for production in self._add_condition(group, condition):
                self._positions[production] = position
        self._base = RuleBase(tuple(self._productions))

    def _add_derivation(self, name: str, derivation: Condition | Calculator) -> None:
        group = self._add_group(name)
        if callable(derivation):
            calculation = derivation.calculation
            production = self._add_production(group.await_inputs(calculation.inputs))
            self._conclusions[production] = _Conclusion(name, calculation.kind, derivation)
            return
        for production in self._add_condition(group, derivation):
            self._conclusions[production] = _Conclusion(name, Kind.FLAG, True)
        for production in self._add_condition(group, Not(derivation)):
            self._conclusions[production] = _Conclusion(name, Kind.FLAG, False)

    def _add_group(self, name: str) -> PatternGroup:
        group = PatternGroup(name, self._derived, self._columns)
        self._groups.append(group)
        return group

    def _add_condition(self, group: PatternGroup, condition: Condition) -> list[str]:
        """Add a production for each alternative of a condition, and return their names."""
        for part in (condition, *list_tests(condition)):
            if count_alternatives(part) > MAX_RULES_A_TYPE:
                raise CoreError("a condition has too many alternatives")
        return [self._add_production(group.build_patterns(tests)) for tests in alternatives(condition)]

    def _add_production(self, patterns: tuple[Pattern, ...]) -> str:
        name = f"r{len(self._productions)}"
        self._productions.append(Production(name, priority=0, patterns=patterns))
        return name

    def match(self, values: Values, collections: Collections) -> tuple[Mapping[str, Any], Collection[int]]:
        """Return the derived facts, and the positions of the conditions that hold."""
        derived: dict[str, Any] = {}
        holding: list[int] = []

        def conclude(production: str) -> Sequence[EncodedFact]:
            if production in self._positions:
                holding.append(self._positions[production])
                return ()
            name, kind, source = self._conclusions[production]
            if name in derived:  # by another alternative, or another element
                return ()
            value = source({**values, **derived}, collections) if callable(source) else source
            derived[name] = value
            if value is None:
                return ()
            return (encode_fact("t nilai", f"turunan:{name}", encode_value(value, kind)),)

        try:
            elements = self._encode_elements(collections)
            inputs = [group.encode_input(values) for group in self._groups]
            max_firings = (len(elements) + 1) * len(self._productions) + 1
            if self._base.run(elements, inputs, conclude, max_firings):
                return derived, holding
        except CoreError:  # a text or a number that is too long for the core
            pass
        return PlainEvaluator.compile_agenda(self._agenda)(values, collections)

    def _encode_elements(self, collections: Collections) -> list[Fact]:
        facts: list[Fact] = []
        for name, columns in self._columns.items():
            for element in collections[name]:
                cells = {column: encode_value(element[column], kind) for column, kind in columns.items()}
                facts.append({"t": f"unsur:{name}", **cells})
        return facts
