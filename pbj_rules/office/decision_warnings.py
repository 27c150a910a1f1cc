"""Chooses, from all that a case is told, the warnings about one of its decisions."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING, Final

from attrs import evolve

from pbj_rules.engine.case.columns import BIDS
from pbj_rules.engine.case.notices import BLACKLIST
from pbj_rules.engine.evaluation.decision_days import collect_dated_decisions
from pbj_rules.engine.evaluation.lone_decision import list_read_facts
from pbj_rules.engine.result import SLIPS, Keputusan, Pemeriksaan, Result, annotate_decision
from pbj_rules.inputs.places import strip_indexes
from pbj_rules.office.checking.lone_decisions import try_decision
from pbj_rules.office.checking.unchosen_law import is_law_unchosen, warn_reversal
from pbj_rules.runtime.rule_caches import cache_with_rules
from pbj_rules.values.arithmetic import use_own_arithmetic

if TYPE_CHECKING:
    from pbj_rules.engine.regulation.model import Regulation
    from pbj_rules.office.case_view import CaseView

BIDDERS: Final = "penyedia"


@use_own_arithmetic
def report_findings(view: CaseView, result: Result, bound: CaseView | None = None) -> Result:
    """Return a checked result as callers get it: with one finding for each problem, and each decision's warnings.

    ``bound``: the view that was checked, if issued papers make it another.
    """
    checked = bound or view
    findings = result.pemeriksaan or ()
    latest = {decision.id: decision for decision in result.keputusan}
    decisions = []
    for decision in result.keputusan:
        warnings = list(decision.peringatan or ())
        if decision is latest[decision.id]:  # an earlier visit's answers were replaced
            own_findings = select_findings(view, findings, decision.id, is_whole=True) if findings else ()
            warnings += _list_warnings(view, result, decision, checked.merge_findings(own_findings))
        decisions.append(annotate_decision(decision, decision.naskah, tuple(dict.fromkeys(warnings))))
    return evolve(result, keputusan=tuple(decisions), pemeriksaan=checked.merge_findings(findings))


def _list_warnings(
    view: CaseView, result: Result, decision: Keputusan, findings: Iterable[Pemeriksaan]
) -> Iterator[str]:
    # The engine tells a lone decision nothing that the whole case is not told, except a firm's sanction.
    if result.peringatan or BLACKLIST in list_read_places(decision.id, view.regulation):
        yield from _ask_engine(view, decision)
    yield from map(describe_finding, findings)
    differences = [difference for difference in result.perbedaan or () if difference.keputusan == decision.id]
    if differences and differences[-1].nilai == decision.nilai and is_law_unchosen(view.office.engine, view.typed):
        yield from warn_reversal(view.office, view.typed, differences[-1])


def _ask_engine(view: CaseView, decision: Keputusan) -> Sequence[str]:
    """Return the engine's warnings about a lone decision. It may refuse one that a whole case takes."""
    alone = try_decision(view.office.engine, decision.id, view.typed)
    if alone is None or alone.nilai != decision.nilai:
        return ()
    return alone.peringatan or ()


@cache_with_rules()
def list_read_places(name: str, regulation: Regulation) -> frozenset[str]:
    """Return the places of a case that a decision reads, without the numbers of rows."""
    places: set[str] = set()
    for fact in map(regulation.fakta.__getitem__, list_read_facts(name, regulation)):
        places.update(fact.dari, [strip_indexes(fact.place)])
        if fact.lookups:  # the name decides a doubtful match
            places.update([BLACKLIST, f"{BIDDERS}.nama"])
        places.update(BIDDERS if name == BIDS else name for name in fact.lists if not fact.lookups)
    return frozenset(places)


def _list_dating_places(name: str, regulation: Regulation) -> frozenset[str]:
    """Return the date of the paper on whose day a decision is taken, if there is one."""
    rule = collect_dated_decisions(regulation).get(name)
    return frozenset(() if rule is None else [f"isian.{rule.naskah}.tanggal"])


def select_findings(view: CaseView, findings: Iterable[Pemeriksaan], name: str, *, is_whole: bool) -> list[Pemeriksaan]:
    """Return the findings about the values that a decision reads. ``is_whole``: the case's walk comes to it."""
    read = list_read_places(name, view.regulation) | _list_dating_places(name, view.regulation)
    counts_bidders = BIDDERS in read or view.office.checks(view.regulation).compares(read, BIDDERS)
    unanswered = set() if is_whole else _list_unanswered(view)
    about_procedure = view.office.templates.definitions.findings.about_procedure
    selected = []
    for finding in findings:
        places = {strip_indexes(place) for place in finding.tempat}
        is_about_bidders = bool(places) and all(place.startswith((BIDDERS, BLACKLIST)) for place in places)
        places |= {place.rpartition(".")[0] for place in places} & set(read) - {BIDDERS}  # the cells of a list
        is_related = not places.isdisjoint(read) or (counts_bidders and is_about_bidders)
        is_related |= finding.id in about_procedure or finding.tempat[:1] == ("tanggal",)
        # Earlier rows need no answers, so a finding that names one that is lacking may rest on just that.
        is_founded = places.isdisjoint(unanswered) or strip_indexes(finding.slip) in read
        if is_related and is_founded:
            selected.append(finding)
    return selected


def _list_unanswered(view: CaseView) -> set[str]:
    places = {fact.place for fact in view.regulation.fakta.values() if "." not in fact.id}
    return places - {f"fakta.{name}" for name in view.typed.fakta}


def describe_finding(finding: Pemeriksaan) -> str:
    """Return a finding as a decision's warning."""
    reason = f"; alasan: {finding.alasan}" if finding.alasan else ""
    place = f"{finding.tempat[0]}: " if finding.id in SLIPS else ""
    return f"{place}{finding.pesan} (pemeriksaan `{finding.id}`{reason})"
