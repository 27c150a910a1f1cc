"""What a case says, as the rules read it: answers by visit, constants by name, lists, and what follows from these."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from attrs import evolve

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.fallbacks import fill_fallbacks
from pbj_rules.engine.language.python import compile_condition
from pbj_rules.engine.language.tree import Source, Symbol
from pbj_rules.engine.regulation.derivations import list_derived
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.engine.sanctions.screening import can_be_contested, entries_for_rules
from pbj_rules.runtime.records import frozen
from pbj_rules.runtime.rule_caches import cache_with_rules
from pbj_rules.values.npwp import canonical_npwp

__all__ = ["Memory", "memory_of"]


@frozen
class Memory:
    """The facts of one case.

    ``answers``: the answers to each fact, one a visit. ``constants``: what serves every visit, by name;
    a name without a value is absent. ``collections``: the lists that the case gives; absent is not empty.
    """

    answers: Mapping[str, tuple[Any, ...]]
    constants: Mapping[str, Any]
    collections: Mapping[str, tuple[Mapping[str, Any], ...]]

    def value(self, symbol: Symbol, visit: int) -> Any:
        """The value of a name at a visit of its row (from 1), or None, as where the answers run out."""
        if symbol.source is not Source.ANSWER:
            return self.constants.get(symbol.name)
        answers = self.answers.get(symbol.name, ())
        return answers[visit - 1] if visit <= len(answers) else None

    def decides(self, fact: Fact) -> bool:
        """Whether the case's own lists say what the fact is, so that nobody need answer."""
        return (
            fact.turunan is not None
            and fact.turunan.collection in self.collections
            and all(symbol.name in self.constants for symbol in fact.needed_to_derive)
        )

    def infer(self, name: str, regulation: Regulation) -> bool | None:
        """Return a derived fact by the latest answers, outside any walk. It may rest on no decision or list."""
        values = {**self.constants, **{fact: answers[-1] for fact, answers in self.answers.items() if answers}}
        for fact in list_derived((regulation.fakta[name].symbol,), regulation.fakta):
            if fact.condition and all(one.name in values or not one.wajib for one in fact.needed_to_derive):
                values[fact.id] = compile_condition(fact.condition)(values, {})
        return values.get(name)

    def derived(self, regulation: Regulation) -> dict[str, bool]:
        """Every fact that the case's own lists decide."""
        return {
            fact.id: compile_condition(fact.turunan)(self.constants, self.collections)
            for fact in regulation.fakta.values()
            if fact.turunan is not None and self.decides(fact)
        }


@cache_with_rules()
def _settings(regulation: Regulation) -> Mapping[str, Any]:
    return {name: item.nilai for name, item in regulation.parameter.items()}


def memory_of(case: Case, regulation: Regulation) -> Memory:
    """The memory of a case under a regulation; NPWP are in the form that is compared."""
    constants = {**_settings(regulation), **case.parameter, "tanggal": case.tanggal}
    applicant = [("pemohon", case.penyedia[0])] if case.penyedia else []
    for part, fields in (("paket", case.paket), *case.bagian.items(), *applicant):
        for key, value in fields.items():
            if value is not None:
                constants[f"{part}.{key}"] = value
    fill_fallbacks(constants, case, regulation)
    if "pemohon.npwp" in constants:
        constants["pemohon.npwp"] = canonical_npwp(constants["pemohon.npwp"])
    if (entries := entries_for_rules(case)) is None:
        return Memory(case.fakta, constants, {})
    memory = Memory(case.fakta, constants, {"daftar_hitam": entries})
    # An answer that the case's own lists decide is left out (a contradiction was refused).
    decided = [name for name in case.fakta if name in regulation.fakta and memory.decides(regulation.fakta[name])]
    if any(True in case.fakta[name] and not memory.derived(regulation)[name] for name in decided):
        return evolve(memory, collections={})  # the officer may know of a sanction that the list lacks
    if any(False in case.fakta[name] for name in decided) and can_be_contested(case):
        return evolve(memory, collections={})  # reading the case made sure of the officer's reason
    return evolve(memory, answers={**case.fakta, **dict.fromkeys(decided, ())}) if decided else memory
