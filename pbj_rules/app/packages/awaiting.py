"""The drafts of a package that are not due: the open question comes first, or a decision has ruled them out."""

from __future__ import annotations

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.winners import find_package_ending
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.documents.papers.printed_values import index_place, read_place
from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.result import AWAITED_ANSWER, FALSE_PREMISE, Pemeriksaan
from pbj_rules.inputs.paper_keys import PaperKey, find_paper


def list_awaiting(package: Package) -> frozenset[PaperKey]:
    """Return the unissued papers that follow the open question. A form leaves them unticked."""
    if not package.questions or find_package_ending(package):
        return frozenset()
    view = package.binding.bound
    drafts = _list_drafts(package)
    return frozenset(paper.key for paper in drafts if view.waits_for_answer(paper) or _records_return(package, paper))


def list_void(package: Package) -> frozenset[PaperKey]:
    """Return the drafts of acts that did not take place. They are nobody's task, and keep what was typed in them."""
    view = package.binding.bound  # also for a reader with secrets: everybody must see the same work
    return frozenset(paper.key for paper in _list_drafts(package) if view.is_void(paper))


def list_due_findings(package: Package) -> list[Pemeriksaan]:
    """Return each finding once, without those that only say why a draft is not due, or what its form will ask."""
    due: dict[tuple[str, str], Pemeriksaan] = {}
    unasked = _list_unasked(package) if package.result.pemeriksaan else set()
    for finding in package.result.pemeriksaan or ():
        if finding.id == AWAITED_ANSWER and find_paper(finding.tempat[0]) in list_awaiting(package):
            continue
        if finding.id == FALSE_PREMISE and find_paper(finding.tempat[0]) in list_void(package):
            continue
        if finding.tingkat == "periksa" and not unasked.isdisjoint(map(index_place, finding.tempat)):
            continue
        due.setdefault((finding.id, finding.pesan), finding)
    return list(due.values())


def _list_unasked(package: Package) -> set[str]:
    """Return the empty places that the form of a draft will ask for."""
    fields = package.office.templates.fields
    places: set[str] = set()
    for paper in package.papers:
        if paper.keadaan == "terbit":
            continue
        places.update(paper.kosong)
        for place in paper.usulan:
            entry = find_entry(fields, place)
            if entry is not None and entry.is_guessable:
                places.add(place)
    return set(map(index_place, places))


def _list_drafts(package: Package) -> list[Production]:
    issued = package.issued
    return [paper for paper in package.produced.values() if paper.key not in issued]


def _records_return(package: Package, paper: Production) -> bool:
    """The rules repeat a check as soon as the procedure loops back, but its day comes when the applicant returns."""
    if paper.id not in package.office.templates.definitions.papers.dated_by_case:
        return False
    is_dated = read_place(package.typed, f"{paper.key.place}.tanggal") is not None
    return not is_dated and 1 < paper.number == package.questions[0].kunjungan
