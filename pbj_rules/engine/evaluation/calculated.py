"""What a decision has calculated, and where in a case the values stand that it was calculated from."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.engine.case.columns import BIDS
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.language.statements import Calculation
from pbj_rules.engine.language.tree import Kind, Source, get_kind
from pbj_rules.engine.regulation.decisions import Decision
from pbj_rules.engine.regulation.derivations import list_counted_from_day, list_derived, reads_day
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Keputusan, restore_day

__all__ = ["collect_result_kinds", "list_calculation_places", "list_following_days"]


def list_calculation_places(decision: Keputusan, regulation: Regulation, case: Case) -> Iterator[str]:
    """Yield the answers, the day, the fields and the lists of a case that a decision's calculations rest on."""
    calculations = _list_calculations(decision, regulation)
    if calculations:
        yield from _list_answers(decision, case)
    names = [name for calculation in calculations for name in calculation.lists]
    for symbol in regulation.with_inputs(symbol for calculation in calculations for symbol in calculation.inputs):
        if symbol.source in (Source.PACKAGE, Source.APPLICANT, Source.CASE):
            names += regulation.fakta[symbol.name].dari or (symbol.name,)
    for name in names:
        part = name.partition(".")[0]
        if part in (BIDS, "pemohon", "pemenang"):
            yield "penyedia"
        else:
            yield name if part in ("paket", "isian") else part


def list_following_days(decision: Keputusan, regulation: Regulation) -> dict[str, Calculation]:
    """Return the dates that a decision counts from a day of its own, by names such as ``hasil.batas``."""
    declared = regulation.find_decision_at(decision.baris, decision.id)
    if declared is None or declared.hari is None:
        return {}
    found = {f"fakta.{fact.id}": fact.calculation for fact in list_counted_from_day(declared.fakta, regulation.fakta)}
    for name, result in _collect_results(decision, declared).items():
        if reads_day(result.inputs, regulation.fakta):
            found[f"hasil.{name}"] = result
    return {name: counted for name, counted in found.items() if counted and counted.kind is Kind.DAY}


def collect_result_kinds(decision: Keputusan, regulation: Regulation) -> dict[str, Kind]:
    """Return the kind of each of a decision's results."""
    declared = regulation.find_decision_at(decision.baris, decision.id)
    results = _collect_results(decision, declared) if declared else {}
    return {name: get_kind(result.tree) for name, result in results.items()}


def _collect_results(decision: Keputusan, declared: Decision) -> dict[str, Calculation]:
    for branch in declared.cabang:
        if branch.aturan == decision.aturan:
            return {name: calculation for name, calculation, _ in branch.list_results()}
    return {}


def _list_answers(decision: Keputusan, case: Case) -> Iterator[str]:
    """Yield the place of each answer that a decision read. Those of other visits are not its own."""
    for name, value in decision.fakta.items():
        answers = case.fakta.get(name, ())
        for visit, answer in enumerate(answers, 1):
            if answer == (tuple(value) if isinstance(value, list) else restore_day(value)):
                yield f"fakta.{name}" if len(answers) == 1 else f"fakta.{name}[{visit}]"


def _list_calculations(decision: Keputusan, regulation: Regulation) -> list[Calculation]:
    """Leave out a day that is only handed on."""
    declared = regulation.find_decision_at(decision.baris, decision.id)
    if declared is None:
        return []
    facts = list_derived(declared.fakta, regulation.fakta)
    calculations = [fact.calculation for fact in facts if fact.calculation is not None]
    results = _collect_results(decision, declared).values()
    return calculations + [result for result in results if result.kind is not Kind.DAY or not result.is_certain]
