"""What a case says, as the rules read it: answers by visit, constants by name, lists, and what follows from these."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from attrs import evolve, field

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.conventions import Conventions, compile_calculation
from pbj_rules.engine.evaluation.decision_days import (
    asks_conflicts,
    collect_dated_decisions,
    find_implied_answers,
    list_applicant_checks,
    list_visits,
)
from pbj_rules.engine.evaluation.fallbacks import fill_fallbacks
from pbj_rules.engine.language.python import Collections, compile_condition
from pbj_rules.engine.language.tree import Source, Symbol
from pbj_rules.engine.regulation.derivations import list_derived
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.vocabulary import Fact
from pbj_rules.engine.sanctions.screening import entries_for_rules, is_contested
from pbj_rules.runtime.records import frozen
from pbj_rules.runtime.rule_caches import cache_with_rules
from pbj_rules.values.npwp import canonical_npwp

__all__ = ["Memory", "derive_answer", "memory_of", "view_fact"]


@frozen
class Memory:
    """The facts of one case.

    ``answers``: the answers to each fact, one a visit. ``constants``: what serves every visit, by name;
    a name without a value is absent. ``collections``: the blacklist, if the case gives one; absent is not empty.
    ``visits``: for a decision that is taken on another day than the case's, the memory of each visit.
    ``implied``: the answers that a paper's date gave, which a person may still give.
    """

    answers: Mapping[str, tuple[Any, ...]]
    constants: Mapping[str, Any]
    collections: Mapping[str, tuple[Mapping[str, Any], ...]]
    visits: Mapping[str, tuple[Memory, ...]] | None = None
    implied: tuple[str, ...] = ()
    case: Case = field(kw_only=True, eq=False)

    def add_lists(self, names: Sequence[str], conventions: Conventions) -> Collections:
        """Return ``collections`` with those of the named lists that the case gives in full."""
        from pbj_rules.engine.evaluation.lists import read_lists  # most rules calculate nothing

        return {**self.collections, **read_lists(self.case, names, conventions)}

    def get_visit(self, decision: str, visit: int) -> Memory:
        """Return the facts as one visit to a decision reads them."""
        own = self.visits.get(decision) if self.visits else None
        return own[min(visit, len(own)) - 1] if own else self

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

    def infer(self, name: str, regulation: Regulation, conventions: Conventions) -> Any:
        """Return a derived fact by the latest answers, outside any walk. It may rest on no decision or look-up."""
        values = {**self.constants, **{fact: answers[-1] for fact, answers in self.answers.items() if answers}}
        for fact in list_derived((regulation.fakta[name].symbol,), regulation.fakta):
            has_inputs = all(symbol.name in values or not symbol.wajib for symbol in fact.needed_to_derive)
            if has_inputs and fact.condition is not None:
                values[fact.id] = compile_condition(fact.condition)(values, {})
            elif calculation := fact.calculation if has_inputs else fact.settling:
                calculate = compile_calculation(calculation, conventions)
                if (value := calculate(values, self.add_lists(fact.lists, conventions))) is not None:
                    values[fact.id] = value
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
    memory = _read_case(case, regulation)
    if not case.isian and not case.sumber_daftar_hitam:
        return memory
    if implied := find_implied_answers(case, regulation):
        memory = evolve(memory, answers={**memory.answers, **implied}, implied=tuple(implied))
    visits = {}
    for decision, rule in collect_dated_decisions(regulation).items():
        views = list_visits(case, rule)
        if any(view is not case for view in views):
            visits[decision] = tuple(_read_case(view, regulation) for view in views)
    return evolve(memory, visits=visits) if visits else memory


def derive_answer(case: Case, regulation: Regulation, fact: Fact, visit: int) -> bool | None:
    """Return what the case's own lists say of a fact at a visit, whatever was answered; None if they leave it open."""
    view = view_fact(case, regulation, fact, visit)
    return _read_case(evolve(view, fakta={}), regulation).derived(regulation).get(fact.id)


def view_fact(case: Case, regulation: Regulation, fact: Fact, visit: int) -> Case:
    """Return the case as it stands when a fact is looked up in its lists for the n-th time."""
    checks = list_applicant_checks(case, regulation, fact.baris[:1] * visit)
    return checks[-1] if checks else case


def _read_case(case: Case, regulation: Regulation) -> Memory:
    constants = {**_settings(regulation), **case.parameter, "tanggal": case.tanggal}
    applicant = [("pemohon", case.penyedia[0])] if case.penyedia else []
    for part, fields in (("paket", case.paket), *case.bagian.items(), *applicant):
        for key, value in fields.items():
            if value is not None:
                constants[f"{part}.{key}"] = value
    fill_fallbacks(constants, case, regulation)
    if "pemohon.npwp" in constants:
        constants["pemohon.npwp"] = canonical_npwp(constants["pemohon.npwp"])
    if (entries := entries_for_rules(case, asks_conflicts=asks_conflicts(regulation))) is None:
        return Memory(case.fakta, constants, {}, case=case)
    memory = Memory(case.fakta, constants, {"daftar_hitam": entries}, case=case)
    # An answer that the case's own lists decide is left out (a contradiction was refused).
    decided = [name for name in case.fakta if name in regulation.fakta and memory.decides(regulation.fakta[name])]
    if any(True in case.fakta[name] and not memory.derived(regulation)[name] for name in decided):
        return evolve(memory, collections={})  # the officer may know of a sanction that the list lacks
    is_denied = any(False in case.fakta[name] and memory.derived(regulation)[name] for name in decided)
    if is_denied and is_contested(case, asks_conflicts=asks_conflicts(regulation)):
        return evolve(memory, collections={})
    return evolve(memory, answers={**case.fakta, **dict.fromkeys(decided, ())}) if decided else memory
