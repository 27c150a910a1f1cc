"""Doubts about failed checks and slips."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import starmap
from typing import Literal

from attrs import evolve

from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.definitions import FindingTerms
from pbj_rules.documents.fields.levels import Level
from pbj_rules.documents.papers.contradicting import match_printed
from pbj_rules.documents.papers.homes import Prints, select_findings
from pbj_rules.documents.papers.paper import Peringatan
from pbj_rules.documents.papers.parties import find_signers
from pbj_rules.documents.papers.printed_values import index_place, read_place
from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.result import (
    EVERY_PAPER,
    Pemeriksaan,
)
from pbj_rules.engine.sanctions.revocations import cites_decree
from pbj_rules.inputs.paper_keys import PaperKey, find_paper
from pbj_rules.office.case_view import CaseView
from pbj_rules.office.checking.questions import list_slipped_days, name_slipped_day
from pbj_rules.office.issuing.doubts import (
    BLOCKED_STEP,
    FINDING,
    SANCTION,
    Candidate,
    Doubt,
    Subject,
)


def find_findings(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each finding that a paper's signer can act on. An issued paper is not judged again."""
    terms, new = subject.templates.definitions.findings, subject.new
    for paper in subject.papers:
        view = subject.get_view(paper)
        weighed = list(_weigh_findings(view, paper, terms))
        merged = view.merge_findings(finding for finding, _ in weighed)
        told = {(finding.id, finding.pesan): finding for finding in merged}
        for finding, level in weighed:
            # A repeat is left out, unless it is an error: a reason for the finding that tells it does not lift that.
            shown = told.get((finding.id, finding.pesan))
            if paper not in new:
                level = Level.NOTE
            if shown is not None or (level is Level.STOP and (finding.tingkat == "salah" or finding.is_certain)):
                yield _build_doubt(subject, paper, shown or finding, level, is_shown=shown is not None)
            if paper in new and finding.id in terms.sanctions and finding.tingkat == "salah" and finding.alasan:
                yield _doubt_lifted_sanction(subject, paper, finding, finding.alasan)


def _weigh_findings(view: CaseView, paper: Candidate, terms: FindingTerms) -> Iterator[tuple[Pemeriksaan, Level]]:
    """Yield the findings that reach a paper, each as it stands there and with its level."""
    if not view.findings:
        return
    production = paper.made.production
    signers = find_signers(view.case, view.profile, production, paper.made.context["tanggal"])
    prints = match_printed(production, paper.made.compiled, view.profile.templates, signers)
    for finding in view.findings:
        listed = _find_listed_level(finding, view, paper, terms)
        is_impossible = (
            listed is Level.ASK and finding.id in terms.impossible and _has_proposed_day(view, paper, finding)
        )
        if is_impossible or (listed is Level.STOP and _is_stopped(view, paper, finding, prints)):
            yield finding, Level.STOP
            continue
        for shown in select_findings([finding], production, prints, view.papers, view.weigh_finding):
            has_slip = bool(finding.slip) and (finding.slip == EVERY_PAPER or prints(finding.slip))
            asks = listed is Level.ASK and not view.is_later_matter(finding, production, prints)
            yield shown, _weigh_shown(shown, has_slip=has_slip, asks=asks and not _is_about_absent(view, finding))


def _is_about_absent(view: CaseView, finding: Pemeriksaan) -> bool:
    """Return whether a finding is only about blanks of papers that the case does not make, as of an earlier stage."""
    made = {production.id for production in view.productions} | view.profile.templates.fields.shared.keys()
    entries = {place: key for place in finding.tempat if (key := find_paper(place))}
    absent = [place for place, key in entries.items() if key.id not in made and read_place(view.entered, place) is None]
    return bool(entries) and len(absent) == len(entries)


def _is_stopped(view: CaseView, paper: Candidate, finding: Pemeriksaan, prints: Prints) -> bool:
    """Return whether a warning that stops reaches a paper.

    One about a paper's own entry stops that paper, and those that print or read the entry, as a receipt reads what
    arrived. Any other reaches as far as an error.
    """
    place = next(iter(finding.tempat), "")
    owner = find_paper(place)
    if owner is None or owner.id in view.profile.templates.fields.shared or not finding.takes_reason:
        error = evolve(finding, tingkat="salah", alasan=None)
        selected = select_findings([error], paper.made.production, prints, view.papers, view.weigh_finding)
        return any(shown.tingkat == "salah" for shown in selected)
    if owner == paper.key:
        return True
    entry = index_place(place)
    read = (index_place(source.place) for source in paper.sources)
    return any(entry == source or entry.startswith(f"{source}[") for source in read)


def _find_listed_level(finding: Pemeriksaan, view: CaseView, paper: Candidate, terms: FindingTerms) -> Level:
    """Return the level that the definitions give a warning on one paper. An error has none there."""
    if finding.tingkat != "periksa" or paper.key.id in terms.noted_on.get(finding.id, ()):
        return Level.NOTE
    charged = f"{paper.key.place}.{view.profile.templates.definitions.payments.charged}"
    if finding.id in terms.about_year and read_place(view.entered, charged) is not None:
        return Level.NOTE  # typing the year that is charged was the answer
    return terms.get_level(finding.id)


def _has_proposed_day(view: CaseView, paper: Candidate, finding: Pemeriksaan) -> bool:
    """Return whether a finding compares a paper's own date, which nobody typed."""
    own_days = [place for place in finding.tempat if find_paper(place, "tanggal") == paper.key]
    return bool(own_days) and read_place(view.entered, own_days[0]) is None


def _weigh_shown(finding: Pemeriksaan, *, has_slip: bool, asks: bool) -> Level:
    """``has_slip``: the paper rests on the slip that the finding tells. ``asks``: its check asks on this paper."""
    if finding.tingkat == "salah" and finding.alasan is None:
        return Level.STOP
    if finding.is_certain:  # it takes no answer
        return Level.STOP if has_slip or (asks and not finding.slip) else Level.NOTE
    return Level.ASK if finding.tingkat == "periksa" and (has_slip or asks) else Level.NOTE


def _build_doubt(subject: Subject, paper: Candidate, finding: Pemeriksaan, level: Level, *, is_shown: bool) -> Doubt:
    terms, text = subject.templates.definitions.findings, subject.quote(finding)
    is_own = finding.alasan is None and paper.key in map(find_paper, finding.tempat[:1])
    blocks = finding.tingkat == "salah" and finding.alasan is None
    tingkat: Literal["salah", "periksa"] = "salah" if blocks else "periksa"
    warning = Peringatan(FINDING, text if is_shown else "", tingkat, finding.tempat, finding.id, is_noted=is_own)
    doubt = Doubt(FINDING, text, (paper.name,), places=finding.tempat, level=level, finding=finding, source=warning)
    if level is Level.NOTE:
        return doubt
    is_open = level is Level.STOP or finding.alasan is None
    if is_open and subject.is_secret(finding):  # its key would give the value away
        return evolve(doubt, level=Level.STOP, remedy="minta pejabat yang dapat melihat nilai itu menyelesaikannya")
    view = subject.get_view(paper)
    is_error = any(other.tingkat == "salah" and other.question == finding.question for other in view.findings)
    takes_tick = not is_error and (bool(finding.slip) or terms.takes_tick(finding.id))
    covers = "".join(starmap(name_slipped_day, list_slipped_days([finding], view.entered).items()))
    return evolve(doubt, key=finding.question, covers=covers, answer=finding.alasan or "", takes_tick=takes_tick)


def find_blocked_steps(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for papers that are issued while an error holds back the record of an earlier decision."""
    issued = {*subject.binding.in_force, *(paper.key for paper in subject.papers)}
    if all(paper.index is None or paper.key in issued for paper in subject.binding.prepared.productions):
        return  # spares a correction the other view's checks
    fields, view = subject.templates.fields, subject.binding.bound
    productions = {production.key: production for production in view.productions}
    for finding in view.findings:
        key = _find_blocked_paper(finding)
        if key is None or key in issued or key not in productions:
            continue
        blocked = productions[key]
        records_decision = blocked.index is not None and fields.papers[blocked.id].premises
        if not records_decision or blocked in view.papers.list_unperformed():
            continue
        produced = [paper for paper in subject.new if paper.key in productions]
        later = [paper.name for paper in produced if _follows(productions[paper.key], blocked, fields)]
        if later and not _stops_any(subject, finding):  # else the refusal names it already
            text = f"Naskah sebelumnya, {blocked.title}, masih tertahan: {subject.quote(finding)}"
            warning = f"{text}. Minta penanda tangannya membereskan itu sebelum Anda menandatangani naskah ini"
            yield Doubt(BLOCKED_STEP, text, tuple(later), warning=warning)


def _stops_any(subject: Subject, error: Pemeriksaan) -> bool:
    terms = subject.templates.definitions.findings
    weighed = (pair for paper in subject.new for pair in _weigh_findings(subject.get_view(paper), paper, terms))
    return any(finding.question == error.question and level is Level.STOP for finding, level in weighed)


def _find_blocked_paper(finding: Pemeriksaan) -> PaperKey | None:
    """Return the paper that an error without a reason is about, if its places lie in just one."""
    if finding.tingkat != "salah" or finding.alasan is not None:
        return None
    papers = {find_paper(place) for place in finding.tempat} - {None}
    return papers.pop() if len(papers) == 1 else None


def _follows(paper: Production, earlier: Production, fields: Fields) -> bool:
    """Return whether a paper comes after another: on the path, or, for a supplementary one, by sharing a premise."""
    if paper.index is not None:
        return paper.order > earlier.order
    return not fields.collect_premises(paper.id).keys().isdisjoint(fields.papers[earlier.id].premises)


def _doubt_lifted_sanction(subject: Subject, paper: Candidate, finding: Pemeriksaan, reason: str) -> Doubt:
    """Return the doubt about a sanction that a reason set aside. The reason must cite the decree."""
    text = f"{subject.quote(finding)}. Alasan yang ditulis: “{reason}”"
    if cites_decree(reason, subject.templates.definitions.findings.decree_words):
        return Doubt(SANCTION, text, (paper.name,), level=Level.NOTE)
    advice = "Sebutkan dalam alasan itu keputusan yang mencabut sanksinya, dengan nomor dan tanggalnya"
    return Doubt(SANCTION, f"{text}. {advice}", (paper.name,), places=(f"alasan.{finding.id}",))
