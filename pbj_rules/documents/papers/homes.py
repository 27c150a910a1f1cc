"""The papers on which a finding is shown. Drafts, final papers, review drafts and forms all ask here."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import date
from typing import Final

from attrs import evolve

from pbj_rules.documents.papers.case_papers import CasePapers
from pbj_rules.documents.papers.contradicting import Weigh, is_touched
from pbj_rules.documents.papers.lateness import find_late_paper
from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.result import EVERY_PAPER, SLIPS, Pemeriksaan
from pbj_rules.engine.sanctions.screening import screen_bidders
from pbj_rules.engine.sanctions.vocabulary import load_vocabulary
from pbj_rules.inputs.paper_keys import PaperKey, find_paper
from pbj_rules.inputs.places import value_at

__all__ = ["chooses_firm", "find_first_evaluation", "is_about_bidders", "select_findings"]

Prints = Callable[[str], bool]

_BIDDERS: Final = "penyedia"
# What checks read to learn whether they apply, and nearly every paper prints.
_CIRCUMSTANCES: Final = ("tanggal", "paket", "fakta")
_CITED: Final = (".tanggal", ".nomor")


def select_findings(
    findings: Iterable[Pemeriksaan], paper: Production, prints: Prints, papers: CasePapers, weigh: Weigh | None = None
) -> tuple[Pemeriksaan, ...]:
    """Return the findings that a paper's signer can act on, each with its level for that paper.

    An error holds back every paper that prints one of its values. A warning stays at home, and a missed deadline
    with the late paper. An error about the bidders also holds back whoever chooses among them, whom a sanction
    warns while it lasts. A slip warns every paper that prints it.

    Args:
        findings: Those of the case.
        paper: One of ``papers``.
        prints: Tests whether it prints the value at a place.
        papers: All that the case makes.
        weigh: Lowers an error that is another paper's to a warning.
    """
    selected = []
    for finding in findings:
        shown = _select_finding(finding, paper, prints, papers, weigh)
        if shown is None and finding.slip and (finding.slip == EVERY_PAPER or prints(finding.slip)):
            shown = evolve(finding, tingkat="periksa")
        if shown is not None:
            selected.append(shown)
    return tuple(selected)


def _select_finding(
    finding: Pemeriksaan, paper: Production, prints: Prints, papers: CasePapers, weigh: Weigh | None
) -> Pemeriksaan | None:
    is_first_owner = paper.key in map(find_paper, finding.conflicting[:1])
    if finding.id in SLIPS:  # its other places are only what the slip was compared with
        return finding if is_first_owner else None
    if late_paper := find_late_paper(finding, papers.profile.templates, papers.case):
        return finding if late_paper == paper.key else None
    if is_first_owner or is_touched(finding, paper, prints):
        weighed = weigh(finding, paper, prints) if weigh else finding
        is_blocking = weighed.tingkat == "salah" and weighed.alasan is None
        return weighed if is_blocking or is_first_owner or _is_at_home(finding, paper, prints, papers) else None
    is_bidders_error = finding.tingkat == "salah" and is_about_bidders(finding.conflicting)
    if is_bidders_error and chooses_firm(paper, prints, papers):
        return weigh(finding, paper, prints) if weigh else finding
    if _may_fall_in_sanction(finding, paper, papers) and chooses_firm(paper, prints, papers):
        return evolve(finding, tingkat="periksa")
    return None


def _may_fall_in_sanction(finding: Pemeriksaan, paper: Production, papers: CasePapers) -> bool:
    """Return whether a finding is about a sanction, and the paper is undated or dated within that sanction."""
    if finding.id not in papers.profile.templates.definitions.findings.sanctions:
        return False
    day = value_at(papers.case.isian, f"{paper.id}[{paper.number}].tanggal")
    if not isinstance(day, date):
        return True
    entries = {place.partition(".")[0] for place in finding.tempat}
    for match in screen_bidders(papers.case):
        if f"daftar_hitam[{match.number}]" in entries and match.first <= day <= match.last:
            return True
    return False


def _is_at_home(finding: Pemeriksaan, paper: Production, prints: Prints, papers: CasePapers) -> bool:
    """Return whether a paper can cure a finding that touches it, or repeats the substance that it doubts."""
    templates = papers.profile.templates
    terms = templates.definitions.findings
    if not finding.takes_reason or finding.id in terms.sanctions or finding.holds_all:
        return True
    places = finding.conflicting[:1] if finding.id in terms.upkeep else finding.conflicting
    positions = {made.key: position for position, made in enumerate(papers.productions)}
    owners = {place: owner for place in places if (owner := _find_owner(place, papers)) in positions}
    if paper.key in owners.values():
        return True
    if finding.id in terms.upkeep:
        return False
    if any(templates.fields.find_embedder(owner.id) == paper.id and prints(place) for place, owner in owners.items()):
        return True  # a draft contract binds what it prints
    loose = [place for place in places if place not in owners and _get_part(place) not in _CIRCUMSTANCES]
    if not owners:
        return not loose or any(map(prints, loose))  # it doubts the package's data, or its parties
    if paper.id not in templates.fields.list_evaluations(papers.case):  # the bidders' values are cured there
        loose = [place for place in loose if _get_part(place) != _BIDDERS]
    if any(map(prints, loose)):
        return True
    is_later = positions.get(paper.key, len(positions)) > max(positions[owner] for owner in owners.values())
    return is_later and any(prints(place) for place in owners if not _is_citation(place))


def _find_owner(place: str, papers: CasePapers) -> PaperKey:
    """Return the paper in which a place is typed; one without an id for any other place."""
    key = find_paper(place) or PaperKey("")
    return PaperKey(papers.profile.templates.fields.standing_for(key.id, papers.case.isian), key.number)


def _is_citation(place: str) -> bool:
    """Return whether a place is a paper as a whole, or its number or date, which later papers merely cite."""
    return place.count(".") == 1 or (place.count(".") == 2 and place.endswith(_CITED))


def is_about_bidders(places: Iterable[str]) -> bool:
    """Return whether some places lie in the bidders, and in no paper."""
    parts = {_get_part(place) for place in places if place}
    return _BIDDERS in parts and "isian" not in parts


def chooses_firm(paper: Production, prints: Prints, papers: CasePapers) -> bool:
    """Return whether a paper passes, names or contracts a firm. It rests on the bidders, whatever it prints of them."""
    definitions = papers.profile.templates.definitions
    if paper.id in definitions.findings.before_bids:
        return False
    return paper.id in (*load_vocabulary()["diperiksa_pada"], *definitions.winner.selection) and prints(_BIDDERS)


def find_first_evaluation(papers: CasePapers) -> PaperKey | None:
    """Return the first paper that judges the bids, else the first that rests on their winner."""
    templates = papers.profile.templates
    evaluations = templates.fields.list_evaluations(papers.case)
    winner = templates.definitions.winner
    for kinds in (evaluations, (*winner.selection, winner.appointment)):
        for paper in papers.productions:
            if paper.id in kinds:
                return paper.key
    return None


def _get_part(place: str) -> str:
    return place.partition(".")[0].partition("[")[0]
