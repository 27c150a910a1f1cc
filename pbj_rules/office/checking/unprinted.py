"""Finds the findings that would reach no paper, although the papers rest on their values."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from attrs import evolve

from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.engine.result import EVERY_PAPER, Pemeriksaan
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.office.case_drafting.model import CaseDrafting
from pbj_rules.runtime.resources import DEFAULT_REGULATION

_SCHEDULE: Final = "jadwal"


def widen_unprinted(drafting: CaseDrafting, findings: Sequence[Pemeriksaan]) -> tuple[Pemeriksaan, ...]:
    """Return the findings, in which a slip or an own error that no paper prints concerns every paper."""
    widened = []
    for finding in findings:
        if finding.slip and _steers_papers(drafting, finding.slip):
            finding = evolve(finding, slip=EVERY_PAPER)
        if _is_own_error(drafting, finding):
            finding = _widen_own_error(drafting, finding)
        widened.append(finding)
    return tuple(widened)


def _widen_own_error(drafting: CaseDrafting, finding: Pemeriksaan) -> Pemeriksaan:
    """If papers print only some of its values, it holds back those papers, and warns the others."""
    printed = [place for place in finding.conflicting if _is_printed(drafting, [place])]
    if not printed:
        return evolve(finding, holds_all=True)
    is_about_case = not any(map(find_paper, finding.conflicting))
    if is_about_case and len(printed) < len(finding.conflicting) and finding.alasan is None:
        return evolve(finding, slip=EVERY_PAPER)
    return finding


def _steers_papers(drafting: CaseDrafting, place: str) -> bool:
    """All papers take their proposed dates from the schedule. An entry of one paper concerns only its readers."""
    templates, paper = drafting.office.templates, find_paper(place)
    if paper is not None and paper.id in (_SCHEDULE, templates.definitions.stages.master):
        return True
    if paper is not None and paper.id not in templates.fields.shared:
        return False
    return not _is_printed(drafting, [place])


def _is_own_error(drafting: CaseDrafting, finding: Pemeriksaan) -> bool:
    """Return whether the office wrote a blocking check, or made a shipped one block."""
    office, regulation = drafting.office, drafting.regulation
    if finding.tingkat != "salah" or finding.id not in regulation.pemeriksaan:
        return False
    if office.stands_alone:  # it may be a copy of the shipped regulation, whose checks are still not the office's
        shipped = shipped_regulations()[DEFAULT_REGULATION]
    else:
        shipped = office.library.national[regulation.id]
    check = shipped.pemeriksaan.get(finding.id)
    return check is None or check.tingkat != regulation.pemeriksaan[finding.id].tingkat


def _is_printed(drafting: CaseDrafting, places: Sequence[str]) -> bool:
    papers = [paper for paper in drafting.productions if not paper.is_on_request]
    return any(any(map(drafting.papers.match_printed(paper), places)) for paper in papers)
