"""What the page says of checks that could not run. A program is told of all of them, on every paper."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final

from attrs import evolve

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.papers.case_papers import CasePapers
from pbj_rules.documents.papers.contradicting import SkippedCheck
from pbj_rules.documents.papers.homes import find_first_evaluation
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.case_view import CaseView

__all__ = ["group_by_lack", "select_for_page"]

_BLACKLIST: Final = "daftar_hitam"
_BIDDERS: Final = "penyedia"


def select_for_page(view: CaseView, paper: PaperKey, skipped: Sequence[SkippedCheck]) -> tuple[SkippedCheck, ...]:
    """Return those of a paper's skipped checks that its page tells, each with the values that it asks for.

    A bidder's value is asked where the bids are judged, and only of a firm that is still in the running. A missing
    blacklist is told on the award.
    """
    if not skipped:
        return ()
    unasked = _list_firms_out(view)
    if not _judges_bids(view.papers, paper):
        unasked.append(_BIDDERS)
    if paper.id != _find_award(view.papers):
        unasked.append(_BLACKLIST)
    selected = []
    for check in skipped:
        places = tuple(place for place in check.kurang if not place.startswith(tuple(unasked)))
        if places:
            selected.append(evolve(check, kurang=places))
    return tuple(selected)


def _list_firms_out(view: CaseView) -> list[str]:
    """Return the places of the firms that can no longer get the contract."""
    numbers = [verdict.ke for verdict in view.verdicts if verdict.hasil not in ("pemenang", "lulus")]
    for number, is_agreed in enumerate(view.office.templates.fields.list_invitation_ends(view.typed), 1):
        if not is_agreed:
            numbers.append(number)
    return [f"{_BIDDERS}[{number}]" for number in numbers]


def _judges_bids(papers: CasePapers, paper: PaperKey) -> bool:
    """Return whether a paper is the first to judge the bids. Where none does, every paper that has a check counts."""
    first = find_first_evaluation(papers)
    if first is None or papers.profile.templates.fields.precedes_bids(first.id, papers.case):
        return True
    return paper == first


def _find_award(papers: CasePapers) -> str | None:
    made = {paper.id for paper in papers.productions}
    return next((kind for kind in papers.profile.templates.definitions.findings.awards if kind in made), None)


def group_by_lack(package: Package, skipped: Iterable[SkippedCheck]) -> dict[tuple[str, ...], list[str]]:
    """Return in plain words what the checks look for, by the places that they lack."""
    titles = package.office.templates.definitions.findings.titles
    groups: dict[tuple[str, ...], list[str]] = {}
    for check in skipped:
        groups.setdefault(check.kurang, []).append(titles.get(check.id, check.id.replace("-", " ")))
    return groups
