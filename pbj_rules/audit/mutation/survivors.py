"""The mutants that no test of the rules notices, and why."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from pbj_rules.analysis.enumerating import Enumeration
from pbj_rules.audit.mutation.mutants import Mutant
from pbj_rules.audit.mutation.scenarios import Scenarios
from pbj_rules.language.tree import Not
from pbj_rules.regulation.quotes import quote_problems

__all__ = ["explain_survivor", "find_survivors"]


def find_survivors(scenarios: Scenarios, mutants: Iterable[Mutant], folder: Path) -> list[Mutant]:
    """Return the mutants that pass loading, the scenarios, and the check of quotations against the folder's text."""
    unseen = (one for one in mutants if one.loads and not scenarios.notice(one.regulation, one.baris))
    return [mutant for mutant in unseen if not quote_problems(mutant.regulation, folder)]


def explain_survivor(mutant: Mutant, enumeration: Enumeration) -> str:
    """Return why no scenario can notice a mutant; empty if one could."""
    if mutant.tak_tampak or mutant.kondisi is None:
        return mutant.tak_tampak
    right, altered = mutant.kondisi
    equivalent = all(enumeration.solve(apart) is None for apart in ((right, Not(altered)), (Not(right), altered)))
    return "setara: kondisi yang diubah berlaku untuk nilai yang persis sama" if equivalent else ""
