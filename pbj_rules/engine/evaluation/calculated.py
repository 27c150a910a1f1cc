"""Where in a case the values stand that a decision was calculated from."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.engine.case.columns import BIDS
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.language.statements import Calculation
from pbj_rules.engine.language.tree import Kind, Source
from pbj_rules.engine.regulation.derivations import list_derived
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Keputusan, restore_day

__all__ = ["list_calculation_places"]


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


def _list_answers(decision: Keputusan, case: Case) -> Iterator[str]:
    """Yield the place of each answer that a decision read. Those of other visits are not its own."""
    for name, value in decision.fakta.items():
        answers = case.fakta.get(name, ())
        for visit, answer in enumerate(answers, 1):
            if answer == (tuple(value) if isinstance(value, list) else restore_day(value)):
                yield f"fakta.{name}" if len(answers) == 1 else f"fakta.{name}[{visit}]"


def _list_calculations(decision: Keputusan, regulation: Regulation) -> list[Calculation]:
    """Return none for a decision that other rules took, and leave out a day that is only handed on."""
    row = regulation.find_row(decision.baris)
    calculations = []
    for declared in (declared for declared in (row.keputusan if row else ()) if declared.id == decision.id):
        facts = list_derived(declared.fakta, regulation.fakta)
        calculations += [fact.calculation for fact in facts if fact.calculation is not None]
        for branch in (branch for branch in declared.cabang if branch.aturan == decision.aturan):
            results = (calculation for _, calculation, _ in branch.list_results())
            calculations += [result for result in results if result.kind is not Kind.DAY or not result.is_certain]
    return calculations
