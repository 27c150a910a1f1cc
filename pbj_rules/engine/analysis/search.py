"""Backtracking search for values that satisfy conditions.

Each value is substituted at once. What remains is split into independent parts and cached, so a decision with many
thresholds costs about the sum of their domains rather than the product.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any, Final, NamedTuple, TypeAlias

from pbj_rules.engine.analysis.domains import ABSENT, names_of
from pbj_rules.engine.language.python import Predicate, compile_condition
from pbj_rules.engine.language.tree import And, Condition, Kind, Not, Or, Source, Symbol
from pbj_rules.errors import PbjError

__all__ = ["Search", "build_formula", "join_formulas", "substitute"]

_MOST_STEPS: Final = 2_000_000


class _Test(NamedTuple):
    """A comparison that must come out as ``truth``; ``names`` still lack a value."""

    names: frozenset[str]
    predicate: Predicate
    truth: bool
    values: tuple[tuple[str, Any], ...] = ()


class _Junction(NamedTuple):
    names: frozenset[str]
    is_and: bool
    parts: tuple[_Test | _Junction, ...]


Formula: TypeAlias = "bool | _Test | _Junction"


def build_formula(tree: Condition, truth: bool = True) -> Formula:
    """Return the formula that holds where the condition is ``truth``."""
    if isinstance(tree, Not):
        return build_formula(tree.part, not truth)
    if isinstance(tree, And | Or):
        return join_formulas((build_formula(part, truth) for part in tree.parts), isinstance(tree, And) is truth)
    return _Test(frozenset(name.name for name in names_of((tree,))), compile_condition(tree), truth)


def join_formulas(formulas: Iterable[Formula], is_and: bool = True) -> Formula:
    """Return their conjunction or disjunction, flattened and without constants."""
    parts: list[_Test | _Junction] = []
    for one in formulas:
        if not isinstance(one, bool):
            parts += one.parts if isinstance(one, _Junction) and one.is_and is is_and else (one,)
        elif one is not is_and:
            return one
    if len(parts) < 2:
        return parts[0] if parts else is_and
    return _Junction(frozenset[str]().union(*(one.names for one in parts)), is_and, tuple(parts))


def substitute(formula: Formula, name: str, value: Any) -> Formula:
    """Return what remains of a formula once a name has a value."""
    if isinstance(formula, bool) or name not in formula.names:
        return formula
    if isinstance(formula, _Junction):
        return join_formulas((substitute(part, name, value) for part in formula.parts), formula.is_and)
    values = formula.values if value is ABSENT else (*formula.values, (name, value))
    if len(formula.names) == 1:
        return formula.predicate(dict(values), {}) == formula.truth
    return _Test(formula.names - {name}, formula.predicate, formula.truth, values)


class Search:
    """Tries the values of a domain in their order."""

    def __init__(self, domain: Mapping[Symbol, tuple[Any, ...]]) -> None:
        self._domain = domain
        self._solved: dict[Formula, dict[Symbol, Any] | None] = {}
        self._steps = 0

    def solve(self, formula: Formula) -> dict[Symbol, Any] | None:
        """Return values for the names that matter, or None if there are none. Raises PbjError if it takes too long."""
        if isinstance(formula, bool):
            return {} if formula else None
        found: dict[Symbol, Any] = {}
        for parts in _split_independent(formula):
            joined = join_formulas(parts)
            if joined not in self._solved:
                self._solved[joined] = self._try_values(joined, self._choose_name(parts))
            if (values := self._solved[joined]) is None:
                return None
            found |= values
        return found

    def _choose_name(self, parts: Iterable[_Test | _Junction]) -> Symbol:
        """Choices rule out most, and thresholds fall apart once the amount is known."""
        uses = Counter(name for part in parts for name in part.names)
        return min(
            (one for one in self._domain if one.name in uses),
            key=lambda one: (
                len(self._domain[one]) > 1,
                one.source is Source.PARAMETER,
                one.type.kind not in (Kind.CHOICE, Kind.FLAG),
                -uses[one.name],
            ),
        )

    def _try_values(self, formula: Formula, name: Symbol) -> dict[Symbol, Any] | None:
        for value in self._domain[name]:
            self._steps += 1
            if self._steps > _MOST_STEPS:
                raise PbjError("satu kondisi membandingkan terlalu banyak nama untuk dicacah: pecah kondisinya")
            if (found := self.solve(substitute(formula, name.name, value))) is not None:
                return {name: value, **found}
        return None


def _split_independent(formula: _Test | _Junction) -> list[list[_Test | _Junction]]:
    """Group the parts of a conjunction so that no two groups share a name."""
    groups: dict[frozenset[str], list[_Test | _Junction]] = {}
    for part in formula.parts if isinstance(formula, _Junction) and formula.is_and else (formula,):
        linked = [names for names in groups if not names.isdisjoint(part.names)]
        groups[part.names.union(*linked)] = [*(one for names in linked for one in groups.pop(names)), part]
    return sorted(groups.values(), key=len)
