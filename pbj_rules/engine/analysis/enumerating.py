"""Answers questions about conditions by trying every value that can make a difference.

The values come from ``domains``; the conditions are run by the same compiled functions that evaluate cases.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from itertools import product
from math import prod
from typing import Any, Final

from pbj_rules.engine.analysis.domains import Assignment, Domains, names_of
from pbj_rules.engine.analysis.search import Search, build_formula, join_formulas, substitute
from pbj_rules.engine.language.tree import And, Condition, Source, Symbol
from pbj_rules.engine.regulation.derivations import list_definitions
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import PbjError

__all__ = ["Enumeration"]

_MOST: Final = 5_000_000


class Enumeration:
    """Finds assignments by trying all; an answer of None is a proof that there is none."""

    def __init__(self, regulation: Regulation) -> None:
        self.domains = Domains(regulation)
        self._known: dict[tuple[Condition, ...], Assignment | None] = {}
        self._parts: dict[tuple[Condition, ...], Assignment | None] = {}

    def solve(self, trees: Collection[Condition]) -> Assignment | None:
        """Values under which all conditions hold, the most ordinary that there are; None if there are none."""
        question = tuple(trees)
        if question not in self._known:
            self._known[question] = self.solve_alone((*question, *self.list_definitions(question)))
        return self._known[question]

    def list_definitions(self, trees: Iterable[Condition]) -> tuple[Condition, ...]:
        """Return what ties the derived facts of these conditions to their inputs."""
        return list_definitions(names_of(trees), self.domains.regulation.fakta)

    def solve_alone(self, trees: Iterable[Condition]) -> Assignment | None:
        """As `solve`, for conditions that bring the definitions of their derived facts."""
        found: dict[Symbol, Any] = {}
        for part in _independent(tuple(_conjuncts(trees))):
            if part not in self._parts:  # the ways to the rows of one SOP share most of their conditions
                self._parts[part] = self._first(part)
            if (solution := self._parts[part]) is None:
                return None
            found.update(solution)
        return found

    def always_answerable(self, tree: Condition, given: Collection[Symbol]) -> bool:
        """Whether, whatever the ``given`` names are, the others have values under which the condition holds."""
        domain = self.domains.of((tree,), answering=True)
        fixed = {name: values for name, values in domain.items() if name in given}
        free = {name: values for name, values in domain.items() if name not in given}
        _bound(free.values())
        failing = build_formula(tree, truth=False)
        failures = []
        for answers in _assignments(free):
            failure = failing
            for name, value in answers.items():
                failure = substitute(failure, name.name, value)
            failures.append(failure)
        return Search(fixed).solve(join_formulas(dict.fromkeys(failures))) is None

    def _first(self, trees: tuple[Condition, ...]) -> Assignment | None:
        """The first assignment in the order of the domains."""
        domain, formula = self.domains.of(trees), build_formula(And(trees))
        usual = {name: values[:1] if name.source is Source.PARAMETER else values for name, values in domain.items()}
        # Under the regulation's own settings, if that can be: a case need not set what it need not.
        for tried in (usual,) if usual == domain else (usual, domain):
            if (found := Search(tried).solve(formula)) is not None:
                return {name: found.get(name, values[0]) for name, values in domain.items()}
        return None


def _assignments(domain: dict[Symbol, tuple[Any, ...]]) -> Iterator[dict[Symbol, Any]]:
    for values in product(*domain.values()):
        yield dict(zip(domain, values, strict=True))


def _bound(domains: Collection[tuple[Any, ...]]) -> None:
    if prod(len(values) for values in domains) > _MOST:
        raise PbjError("satu kondisi membandingkan terlalu banyak nama untuk dicacah: pecah kondisinya")


def _conjuncts(trees: Iterable[Condition]) -> Iterator[Condition]:
    for tree in trees:
        if isinstance(tree, And) and tree.parts:
            yield from _conjuncts(tree.parts)
        else:
            yield tree


def _independent(trees: tuple[Condition, ...]) -> list[tuple[Condition, ...]]:
    """The conditions in groups that share no name, so that each can be solved by itself."""
    groups: list[tuple[set[Symbol], list[Condition]]] = []
    for tree in trees:
        names, members = set(names_of((tree,))), [tree]
        apart = []
        for other in groups:
            if other[0] & names:
                names |= other[0]
                members = [*other[1], *members]
            else:
                apart.append(other)
        groups = [*apart, (names, members)]
    return [tuple(members) for _, members in groups]
