"""Finds the papers of a case that contradict one of its decisions, or that run ahead of one.

Premises stand in the field files, not in the rules, so they also hold for packages that are pinned to older rules.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import TYPE_CHECKING, Final

from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.outcomes import Premise, has_outcome
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.papers.checked_values import CheckedGraph
from pbj_rules.documents.papers.graph import ValueGraph
from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.regulation.decisions import Decision
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import AWAITED_ANSWER, FALSE_PREMISE, Bunyi, Keputusan, Pemeriksaan, Result

if TYPE_CHECKING:
    from pbj_rules.documents.schedule.stages import Dianggap

__all__ = [
    "find_awaited_answers",
    "find_false_premises",
    "is_unperformed",
    "is_void",
    "list_undecided",
    "waits_for_answer",
]

_GOING_ON: Final = ("selesai", "menunggu")


def find_false_premises(values: CheckedGraph, regulation: Regulation) -> Iterator[Pemeriksaan]:
    """Yield a finding for each paper that is false under the decisions that stood when it was made."""
    for paper in values.graph.papers:
        for decision, premise in _match_premises(values.graph.fields, paper):
            fault = _find_fault(values, paper, decision, premise)
            if fault is not None:
                yield _describe(values, regulation, paper, decision, fault)
                break
        else:
            yield from _doubt_after_own_ending(values, regulation, paper)


def _doubt_after_own_ending(values: CheckedGraph, regulation: Regulation, paper: Production) -> Iterator[Pemeriksaan]:
    """Doubt a paper of a stage once an office's own decision has ended the case: no stage's premises know of that."""
    fields = values.graph.fields
    status = paper.conclusions.status
    if status in _GOING_ON or not fields.stages.get(fields.papers[paper.id].stage):
        return
    known = {name for name, _ in SHIPPED.fields.declared_outcomes} | fields.collect_premises(paper.id).keys()
    for decision in paper.conclusions.standing.values():
        if decision.id in known:
            continue
        declared = next(own for own in regulation.row(decision.baris).keputusan if own.id == decision.id)
        if any(branch.nilai == decision.nilai and branch.status == status for branch in declared.cabang):
            message = (
                f"{paper.title} belum tentu benar: keputusan “{declared.judul}” (`{decision.id}`) hasilnya "
                f"{decision.nilai}, sehingga kasus ini {status}."
            )
            places = (values.graph.typed.locate(paper.id, paper.number),)
            yield Pemeriksaan(
                FALSE_PREMISE, "periksa", message, places, (Bunyi(decision.baris, decision.rumusan),), None
            )
            return


def find_awaited_answers(
    values: CheckedGraph, regulation: Regulation, result: Result, list_coming: Callable[[], Sequence[Dianggap]]
) -> Iterator[Pemeriksaan]:
    """Yield a `periksa` finding for each paper that a decision still to come could make false.

    ``list_coming``: gives the decisions that a waiting case has before it.
    """
    graph = values.graph
    for paper in graph.papers:
        undecided = () if paper.is_unasked else _list_awaited(graph, paper)
        for coming in list_coming() if undecided else ():
            decision = _get_decision(regulation, coming) if coming.keputusan in undecided else None
            if decision is None or not _could_refute(values, paper, decision):
                continue
            awaited = regulation.fakta[result.menunggu[0].fakta]
            message = (
                f"{paper.title} bergantung pada keputusan “{decision.judul}”, yang belum diambil. "
                f"Jawab dahulu “{awaited.pertanyaan}” (`{awaited.id}`)."
            )
            places = (graph.typed.locate(paper.id, paper.number), awaited.place)
            yield Pemeriksaan(AWAITED_ANSWER, "periksa", message, places, (Bunyi(coming.baris, decision.judul),), None)
            break


def waits_for_answer(
    values: CheckedGraph, regulation: Regulation, paper: Production, list_coming: Callable[[], Sequence[Dianggap]]
) -> bool:
    """Return whether a decision still to come is one that a paper states, or can make it needless or false."""
    undecided = list_undecided(values.graph, paper)
    for coming in list_coming() if undecided else ():
        decision = _get_decision(regulation, coming) if coming.keputusan in undecided else None
        if decision is not None and _depends_on(values, paper, decision):
            return True
    return False


def _depends_on(values: CheckedGraph, paper: Production, decision: Decision) -> bool:
    declared = values.graph.fields.papers[paper.id]
    premises = values.graph.fields.collect_premises(paper.id).get(decision.id, ())
    if decision.id in declared.skipped_after or any(premise.void_if for premise in premises):
        return True
    return bool(premises) and (decision.id in declared.following or _could_refute(values, paper, decision))


def _get_decision(regulation: Regulation, coming: Dianggap) -> Decision | None:
    decisions = regulation.row(coming.baris).keputusan
    return next((decision for decision in decisions if decision.id == coming.keputusan), None)


def is_void(values: CheckedGraph, paper: Production) -> bool:
    """Return whether a decision rules a paper out, so that mending its draft cannot help."""
    standing = _match_premises(values.graph.fields, paper)
    is_refuted = any(premise is None and not _is_new_outcome(decision) for decision, premise in standing)
    return is_refuted or is_unperformed(values, paper)


def is_unperformed(values: CheckedGraph, paper: Production) -> bool:
    """Return whether a premise says that the act which a paper records did not take place."""
    standing = _match_premises(values.graph.fields, paper)
    names = [premise.void_if for _, premise in standing if premise is not None and premise.void_if]
    return any(values.read(paper.id, paper.number, name) for name in names)


def _match_premises(fields: Fields, paper: Production) -> Iterator[tuple[Keputusan, Premise | None]]:
    """Yield each decision that a paper presumes, with the premise for its outcome; None if there is none."""
    premises = _list_premises(fields, paper)
    for name, decision in paper.conclusions.standing.items():
        # An equivalent decision stands under two names.
        if name == decision.id and name in premises:
            yield decision, next((premise for premise in premises[name] if premise.value == decision.nilai), None)


def list_undecided(graph: ValueGraph, paper: Production) -> tuple[str, ...]:
    """Return the decisions that a paper depends on, and that its waiting case has not taken."""
    following = graph.fields.papers[paper.id].following if paper.conclusions.status == "menunggu" else ()
    later = (name for name in following if name not in paper.conclusions.decisions)
    return tuple(dict.fromkeys((*_list_awaited(graph, paper), *later)))


def _list_awaited(graph: ValueGraph, paper: Production) -> tuple[str, ...]:
    """Return the undecided ones that it asserts or presupposes. It may lawfully precede the others."""
    if paper.conclusions.status != "menunggu":
        return ()
    names = graph.profile.templates.definitions.papers.awaits.get(paper.id, ())
    if paper.index is None:  # no row fixes its place on the path, so it can be asked for too early
        names = (*names, *_list_premises(graph.fields, paper))
    return tuple(name for name in names if name not in paper.conclusions.decisions)


def _could_refute(values: CheckedGraph, paper: Production, decision: Decision) -> bool:
    premises = {one.value: one for one in values.graph.fields.collect_premises(paper.id).get(decision.id, ())}
    for branch in decision.cabang:
        premise = premises.get(branch.nilai)
        if premise is None or premise.until or premise.needs_branch:
            return True
        if _find_exception(values, paper, premise):
            return True
    return False


def _find_exception(values: CheckedGraph, paper: Production, premise: Premise) -> str:
    """Return the name of the value that makes a paper false under a premise; else an empty text."""
    return next((name for name in premise.exceptions if values.read(paper.id, paper.number, name)), "")


def _list_premises(fields: Fields, paper: Production) -> dict[str, tuple[Premise, ...]]:
    """A triggered paper records its outcome, whatever was decided before: only its branches must be there."""
    premises = dict(fields.collect_premises(paper.id))
    extra = fields.papers[paper.id].extra
    decisions = paper.conclusions.decisions
    if extra is None or not has_outcome(decisions, extra.triggers):
        return premises
    return {name: one for name, one in premises.items() if decisions.get(name) in extra.triggers.get(name, ())}


def _find_fault(values: CheckedGraph, paper: Production, decision: Keputusan, premise: Premise | None) -> str | None:
    """Return None if the paper is true; else the end of a sentence that says why not, which may be empty."""
    if premise is None:
        return ""
    if premise.until and paper.conclusions.decisions.keys().isdisjoint(premise.until):
        return ", dan kelanjutannya belum diputuskan"
    is_served = decision.nilai in values.graph.fields.papers[paper.id].serves.get(decision.id, ())
    if premise.needs_branch and not is_served and not _reads_decision(values, paper, decision):
        return ", sedangkan templatnya belum mempunyai kalimat untuk itu"
    if exception := _find_exception(values, paper, premise):
        declared = values.graph.fields.papers[paper.id]
        titles = {one.name: one.title for one in declared.derived} | {one.name: one.title for one in declared.entries}
        return f", padahal {titles[exception]}"
    return None


def _reads_decision(values: CheckedGraph, paper: Production, decision: Keputusan) -> bool:
    """An office's copy of a template may be older than the decision."""
    from pbj_rules.documents.papers.contradicting import match_printed  # few cases get here
    from pbj_rules.documents.papers.rendering import make_loader

    profile = values.graph.profile
    template = make_loader(profile)(paper)
    return match_printed(paper, template, profile.templates)(f"keputusan.{decision.id}")


def _describe(
    values: CheckedGraph, regulation: Regulation, paper: Production, decision: Keputusan, fault: str
) -> Pemeriksaan:
    title = next(one.judul for one in regulation.row(decision.baris).keputusan if one.id == decision.id)
    named = f"keputusan “{title}” (`{decision.id}`)"
    outcome = f"hasilnya {decision.nilai}"
    message = f"{paper.title} bertentangan dengan {named}: {outcome}{fault}."
    level = "salah"
    if not fault and _is_new_outcome(decision) and paper.conclusions.status in _GOING_ON:
        level = "periksa"
        message = f"{paper.title} belum tentu benar untuk {named}: {outcome}."
    facts = [regulation.fakta[name].place for name in decision.fakta if name in regulation.fakta]
    places = (values.graph.typed.locate(paper.id, paper.number), *facts)
    return Pemeriksaan(FALSE_PREMISE, level, message, places, (Bunyi(decision.baris, decision.rumusan),), None)


def _is_new_outcome(decision: Keputusan) -> bool:
    """Return whether an office added this value to a shipped decision: no shipped premise can have meant it."""
    values = {value for name, value in SHIPPED.fields.declared_outcomes if name == decision.id}
    return bool(values) and decision.nilai not in values
