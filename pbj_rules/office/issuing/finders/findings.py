"""Doubts about failed checks that do not stop a paper, but that its signer must not pass over."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.definitions import Definitions
from pbj_rules.documents.papers.homes import select_findings
from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.result import (
    AWAITED_ANSWER,
    BROKEN_SEQUENCE,
    CHANGED_CLAUSE,
    COUNTED_REWORDING,
    LOST_REWORDING,
    MISDATED_DECISION,
    UNCERTAIN_TEMPLATE,
    Pemeriksaan,
)
from pbj_rules.engine.sanctions.revocations import cites_decree
from pbj_rules.inputs.paper_keys import PaperKey, find_paper
from pbj_rules.office.issuing.doubts import (
    BLOCKED_STEP,
    FINDING,
    SANCTION,
    UNANSWERED,
    Candidate,
    Doubt,
    Level,
    Subject,
)


def find_open_findings(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each warning about a paper's own entries that a person must answer. None stops a program."""
    for paper in subject.new:
        for finding in subject.get_view(paper).findings:
            level = _weigh_open_finding(finding, paper.key, subject.templates.definitions)
            if level is None:
                continue
            if finding.id == AWAITED_ANSWER:
                yield Doubt(UNANSWERED, level, subject.quote(finding), (paper.name,))
            else:
                yield Doubt(FINDING, level, subject.quote(finding), (paper.name,))


def _weigh_open_finding(finding: Pemeriksaan, paper: PaperKey, definitions: Definitions) -> Level | None:
    """Return what a warning about a paper's own entries asks of a person. None for any other finding."""
    if finding.tingkat != "periksa" or not finding.tempat or find_paper(finding.tempat[0]) != paper:
        return None
    if finding.id == AWAITED_ANSWER:
        return Level.FIX if paper.id in definitions.papers.awaits else Level.EXPLAIN
    if finding.id in definitions.findings.need_tick:
        return _ask_unless_explained(finding)
    if finding.id in (UNCERTAIN_TEMPLATE, LOST_REWORDING, COUNTED_REWORDING, BROKEN_SEQUENCE, CHANGED_CLAUSE):
        return Level.CONFIRM
    if finding.id in (*definitions.findings.need_reason, MISDATED_DECISION):
        return Level.NOTE if finding.alasan else Level.EXPLAIN
    return None


def find_slips(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each value that a guard doubts, on the papers that warn of it. A check may speak for it."""
    for paper in subject.new:
        view = subject.get_view(paper)
        slips = [finding for finding in view.findings if finding.slip]
        production = next((made for made in view.productions if made.key == paper.key), None)
        if not slips or production is None:
            continue
        is_printed = view.papers.match_printed(production)
        for slip in select_findings(slips, production, is_printed, view.papers, view.weigh_finding):
            if slip.tingkat == "salah" or _weigh_open_finding(slip, paper.key, subject.templates.definitions):
                continue  # it blocks, or is asked about already
            yield Doubt(FINDING, _ask_unless_explained(slip), subject.quote(slip), (paper.name,), spares_programs=True)


def _ask_unless_explained(finding: Pemeriksaan) -> Level:
    return Level.NOTE if finding.alasan else Level.CONFIRM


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
            yield Doubt(BLOCKED_STEP, Level.EXPLAIN, text, tuple(later), warning=warning)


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


def find_lifted_blocks(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each error that lets a paper through: a later paper's error, or a sanction with a reason."""
    sanctions = subject.templates.definitions.findings.sanctions
    for paper in subject.new:
        view = subject.get_view(paper)
        errors = [finding for finding in view.findings if finding.tingkat == "salah" and finding.takes_reason]
        errors = [finding for finding in errors if finding.alasan is None or finding.id in sanctions]
        if not errors:
            continue
        (production,) = view.papers.select([paper.key.name])
        is_printed = view.papers.match_printed(production)
        for finding in errors:
            if not any(map(is_printed, finding.tempat)):
                continue
            if not select_findings([finding], production, is_printed, view.papers, view.weigh_finding):
                continue
            is_lowered = view.weigh_finding(finding, production, is_printed) is not finding
            if is_lowered:
                yield Doubt(FINDING, Level.NOTE, subject.quote(finding), (paper.name,))
            elif finding.alasan is not None:
                yield _doubt_lifted_sanction(subject, paper, finding, finding.alasan)


def _doubt_lifted_sanction(subject: Subject, paper: Candidate, finding: Pemeriksaan, reason: str) -> Doubt:
    """Return the doubt about a sanction that a reason set aside. A person's reason must cite the decree."""
    text = f"{subject.quote(finding)}. Alasan yang ditulis: “{reason}”"
    if cites_decree(reason, subject.templates.definitions.findings.decree_words):
        return Doubt(SANCTION, Level.NOTE, text, (paper.name,))
    advice = "Sebutkan dalam alasan itu keputusan yang mencabut sanksinya, dengan nomor dan tanggalnya"
    return Doubt(SANCTION, Level.FIX, f"{text}. {advice}", (paper.name,))
