"""Doubts about failed checks and slips."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import starmap
from typing import Literal

from attrs import evolve

from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.levels import Level
from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.case.notices import Peringatan
from pbj_rules.engine.case.reasons import name_question
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.engine.sanctions.revocations import cites_decree
from pbj_rules.inputs.paper_keys import PaperKey, find_paper
from pbj_rules.office.checking.questions import list_slipped_days, name_slipped_day
from pbj_rules.office.issuing.doubts import (
    BLOCKED_STEP,
    FINDING,
    SANCTION,
    Candidate,
    Doubt,
    Subject,
)
from pbj_rules.office.issuing.finders.unstated import is_closed
from pbj_rules.office.issuing.finding_levels import weigh_findings


def find_findings(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each finding that a paper's signer can act on. An issued paper is not judged again."""
    terms, new = subject.templates.definitions.findings, subject.new
    for paper in subject.papers:
        view = subject.get_view(paper)
        weighed = list(weigh_findings(view, paper, terms))
        merged = view.merge_findings(finding for finding, _ in weighed)
        told = {(finding.id, finding.pesan): finding for finding in merged}
        for finding, level in weighed:
            # A repeat is left out, unless it is an error: a reason for the finding that tells it does not lift that.
            shown = told.get((finding.id, finding.pesan))
            if paper not in new or (level is Level.ASK and _is_about_issued(subject, finding)):
                level = Level.NOTE
            if shown is not None or (level is Level.STOP and (finding.tingkat == "salah" or finding.is_certain)):
                yield _build_doubt(subject, paper, shown or finding, level, is_shown=shown is not None)
            if paper in new and finding.id in terms.sanctions and finding.tingkat == "salah" and finding.alasan:
                yield _doubt_lifted_sanction(subject, paper, finding, finding.alasan)


def _is_about_issued(subject: Subject, finding: Pemeriksaan) -> bool:
    """Return whether a finding doubts only the entries of issued papers. A slip in them would be printed again."""
    shared = subject.templates.fields.shared
    entries = [place for place in finding.tempat if (key := find_paper(place)) and key.id not in shared]
    return bool(entries) and not finding.slip and all(is_closed(subject.binding, place) for place in entries)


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
    slip = "".join(starmap(name_slipped_day, list_slipped_days([finding], view.entered).items()))
    if slip and level is Level.ASK:  # also where a later paper's error tells the slip, only the date is asked here
        answer = finding.alasan or view.entered.find_reason(slip) or ""
        return evolve(doubt, key=slip, answer=answer, takes_tick=True)
    covers = (slip, _name_blocked_step(subject, finding))
    is_error = any(other.tingkat == "salah" and other.question == finding.question for other in view.findings)
    takes_tick = not is_error and (bool(finding.slip) or terms.takes_tick(finding.id))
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
        if later:
            text = f"Naskah sebelumnya, {blocked.title}, masih tertahan: {subject.quote(finding)}"
            warning = f"{text}. Minta penanda tangannya membereskan itu sebelum Anda menandatangani naskah ini"
            yield Doubt(BLOCKED_STEP, text, tuple(later), warning=warning, key=_name_blocked_step(subject, finding))


def _name_blocked_step(subject: Subject, error: Pemeriksaan) -> str:
    return name_question(BLOCKED_STEP, subject.quote(error))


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
