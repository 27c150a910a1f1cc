"""What to ask for where a step lacks a value, and why a calculation has none."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any

from pbj_rules.engine.evaluation.conventions import compile_calculation
from pbj_rules.engine.evaluation.program import Program
from pbj_rules.engine.language.python import Collections, Values
from pbj_rules.engine.language.tree import Symbol, symbols_of
from pbj_rules.engine.regulation.decisions import CASE_FACTS, Decision
from pbj_rules.engine.regulation.vocabulary import Fact

if TYPE_CHECKING:
    from pbj_rules.engine.language.calculations import Calculator

__all__ = ["Lacking", "explain_calculation"]


class Lacking:
    """What a step lacks, given its ``values`` and ``lists``. ``derived``: its facts, each after those that it reads."""

    def __init__(self, program: Program, derived: Sequence[Fact], values: Values, lists: Collections) -> None:
        self._regulation = program.regulation
        self._conventions = program.conventions
        self._values = values
        self._lists = lists
        # A derived fact is asked for by its inputs, or by itself where these do not give it.
        self._instead: dict[str, list[Symbol]] = {}
        for fact in derived:
            inputs: Iterable[Symbol] = fact.needed_to_derive
            if fact.settling is not None:
                inputs = compile_calculation(fact.settling, program.conventions).list_open(values, lists)
            if fact.calculation is not None:
                self._instead[fact.id] = self.list_unknown(inputs) or [fact.symbol]
            elif fact.turunan is None and all(lookup.collection in lists for lookup in fact.lookups):
                self._instead[fact.id] = self.list_unknown(inputs)

    def list_unknown(self, symbols: Iterable[Symbol]) -> list[Symbol]:
        """Return the facts that must be answered before these names have values."""
        unknown: list[Symbol] = []
        for symbol in symbols:
            if symbol.wajib and symbol.source in CASE_FACTS and not _is_answer(symbol, self._values.get(symbol.name)):
                unknown += self._instead.get(symbol.name, [symbol])
        return list(dict.fromkeys(unknown))

    def list_asked(self, unknown: Iterable[Symbol]) -> tuple[Symbol, ...]:
        """Return the questions for some unknown facts. One with `dari` is asked at its last source."""
        return tuple(dict.fromkeys(self._regulation.get_asked(symbol.name).symbol for symbol in unknown))

    def list_undecided(self, decision: Decision) -> list[Symbol]:
        """Return what a decision waits for while none of its branches holds."""
        if decision.is_ordered:
            return self._list_for_next_branch(decision)
        compared = {symbol for branch in decision.cabang for symbol in symbols_of(branch.jika)}
        tested = [fact for fact in decision.fakta if fact in compared]
        at_once = []
        for fact in decision.fakta:
            if self._regulation.get_asked(fact.name).id not in decision.tanya_bila_perlu:
                at_once.append(fact)
        unknown = self.list_unknown(fact for fact in at_once if fact in compared)
        if not unknown:
            return self.list_unknown(tested)
        # The inputs of results come last. The case goes on without those that its branch does not need.
        for symbol in self.list_unknown(at_once):
            if symbol not in unknown and not self._regulation.fakta[symbol.name].is_calculated:
                unknown.append(symbol)
        return unknown

    def _list_for_next_branch(self, decision: Decision) -> list[Symbol]:
        for branch in decision.cabang:
            unknown = self.list_unknown(symbols_of(branch.written))
            if unknown:
                return unknown
        return []

    def explain(self, symbols: Iterable[Symbol]) -> dict[str, str]:
        """Return why each calculated fact among some unknown ones has no value."""
        reasons = {}
        for symbol in symbols:
            fact = self._regulation.fakta[symbol.name]
            if fact.calculation is not None:
                calculator = compile_calculation(fact.calculation, self._conventions)
                reasons[fact.id] = explain_calculation(fact.judul, fact.id, calculator, self._values, self._lists)
        return reasons


def explain_calculation(title: str, name: str, calculator: Calculator, values: Values, lists: Collections) -> str:
    """Return why a calculation has no value, although all the single values that it reads are known."""
    from pbj_rules.engine.evaluation.lists import describe_absent_list

    absent = [describe_absent_list(listed) for listed in calculator.calculation.lists if listed not in lists]
    reason = "; ".join(absent) or calculator.explain(values, lists)
    return f"“{title}” (`{name}`) belum dapat dihitung: {reason}"


def _is_answer(symbol: Symbol, value: Any) -> bool:
    """Whether a value answers the question of this law; a case of another law may choose a word that only that has."""
    words = symbol.type.values
    return value is not None and (not words or {*((value,) if isinstance(value, str) else value)} <= {*words})
