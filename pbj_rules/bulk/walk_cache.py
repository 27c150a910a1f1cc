"""Evaluates once for all packages whose amounts lie on the same side of every limit.

Where rules only compare amounts, such results differ in nothing but the name of the case and the amounts that they
quote. The engine's own caches miss here, because nearly every row has another budget.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any, Final

from attrs import Factory, evolve, frozen

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.memory import memory_of
from pbj_rules.engine.evaluation.program import Program
from pbj_rules.engine.language.normal import list_tests
from pbj_rules.engine.language.python import Predicate, compile_condition
from pbj_rules.engine.language.tree import Kind, Source, symbols_of
from pbj_rules.engine.model import Engine
from pbj_rules.engine.result import Result

__all__ = ["Walk", "WalkCache"]

_KEPT: Final = 500
_encode: Final = json.JSONEncoder(ensure_ascii=False, default=str).encode


@frozen(slots=False)
class Walk:
    """``result``: that of the first such case. ``varying``: the keys in its JSON whose values differ for others."""

    result: Result
    varying: tuple[str, ...] = ()

    def format_line(self, values: Mapping[str, Any]) -> str:
        """Return the JSON of the result for a case with these values."""
        if not self.varying:
            return self.result.to_json()
        parts, texts = [*self._parts], {name: f'"{name}": {_encode(values.get(name))}' for name in self.varying}
        parts[1::2] = [texts[name] for name in parts[1::2]]
        return "".join(parts)

    @cached_property
    def _parts(self) -> list[str]:
        names = "|".join(map(re.escape, self.varying))
        return re.split(rf'"({names})": (?:"(?:[^"\\]|\\.)*"|[0-9]+)', self.result.to_json())


@frozen
class _Inputs:
    """What a program reads. ``tests``: each comparison of an amount, with the names that it needs."""

    amounts: tuple[str, ...]
    others: tuple[str, ...]
    tests: Sequence[tuple[Predicate, set[str]]]

    def classify(self, values: Mapping[str, Any]) -> tuple[Any, ...]:
        known = values.keys()
        outcomes = [known >= names and test(values, {}) for test, names in self.tests]
        return (*map(values.get, self.others), *[name in values for name in self.amounts], *outcomes)


@frozen
class WalkCache:
    """Holds a bounded number of walks."""

    engine: Engine
    _inputs: dict[tuple[str, str], _Inputs | None] = Factory(dict)
    _walks: dict[tuple[Any, ...], Walk] = Factory(dict)

    def evaluate(self, case: Case, warnings: tuple[str, ...] = ()) -> tuple[Walk, Mapping[str, Any]]:
        """Return the walk of a case with further warnings, and the values for `Walk.format_line`."""
        if case.berlanjut:
            return Walk(self._evaluate(case, warnings)), {}
        ruling = self.engine.ruling(case)
        program = (ruling.regulation.versi, ruling.sop or case.sop)
        if program not in self._inputs:
            self._inputs[program] = _find_inputs(self.engine.choose_program(case, ruling))
        inputs = self._inputs[program]
        if inputs is None or case.parameter or case.penyedia or case.daftar_hitam:
            return Walk(self._evaluate(case, warnings)), {}
        memory = memory_of(case, ruling.regulation)
        if memory.visits or (case.isian and case.sumber_daftar_hitam):  # the dates of its papers count too
            return Walk(self._evaluate(case, warnings)), {}
        values = memory.constants
        context = (case.sop, case.tanggal, ruling.peringatan, repr((case.daftar_hitam, case.sumber_daftar_hitam)))
        key = (program, context, warnings, case.doubts, tuple(case.fakta.items()), inputs.classify(values))
        if (walk := self._walks.get(key)) is None:
            if len(self._walks) >= _KEPT:
                self._walks.clear()
            walk = self._walks[key] = Walk(self._evaluate(case, warnings), ("kasus", *inputs.amounts))
        return walk, {**values, "kasus": case.kasus}

    def _evaluate(self, case: Case, warnings: tuple[str, ...]) -> Result:
        result = self.engine.evaluate(case)
        return evolve(result, peringatan=(*result.peringatan, *warnings))


def _find_inputs(program: Program) -> _Inputs | None:
    """None if a rule calculates or hands on an amount, or compares one with what is only known during the walk."""
    rules = [rule for stage in program.rules_at.values() for rule in stage]
    results = [result for rule in rules if rule.branch for _, result, _ in rule.branch.list_results()]
    if any(rule.lists or (rule.fact and rule.fact.calculation) for rule in rules):
        return None
    if any(result.kind is not Kind.DAY or not result.is_certain for result in results):
        return None
    read = {one for rule in rules for one in (*rule.names, *rule.needs) if one.source is Source.PACKAGE}
    amounts = {one for one in read if one.type.kind is Kind.RUPIAH}
    leaves = {leaf for rule in rules if rule.condition is not None for leaf in list_tests(rule.condition)}
    tests = [leaf for leaf in leaves if amounts.intersection(symbols_of(leaf))]
    if any(one.source not in (Source.PACKAGE, Source.PARAMETER) for leaf in tests for one in symbols_of(leaf)):
        return None
    compiled = [(compile_condition(leaf), {one.name for one in symbols_of(leaf)}) for leaf in tests]
    return _Inputs(tuple(one.name for one in amounts), tuple(one.name for one in read - amounts), compiled)
