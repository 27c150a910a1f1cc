"""The drafts of a package that are not due: the open question comes first, or a decision has ruled them out."""

from __future__ import annotations

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.plans import is_moot
from pbj_rules.app.packages.winners import find_package_ending
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.documents.papers.printed_values import index_place, read_place
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.sources import is_listed
from pbj_rules.documents.schedule.planning import select_moments
from pbj_rules.engine.result import AWAITED_ANSWER, FALSE_PREMISE, Pemeriksaan
from pbj_rules.inputs.paper_keys import PaperKey, find_paper
from pbj_rules.inputs.places import value_at


def list_awaiting(package: Package) -> frozenset[PaperKey]:
    """Return the unissued papers that follow the open question. A form leaves them unticked."""
    if not package.questions or find_package_ending(package):
        return frozenset()
    view = package.binding.bound
    drafts = _list_drafts(package)
    deferred = _list_deferred(package)
    awaiting = set()
    for paper in drafts:
        if paper.id in deferred or view.waits_for_answer(paper) or _records_return(package, paper):
            awaiting.add(paper.key)
    return frozenset(awaiting)


def list_void(package: Package) -> frozenset[PaperKey]:
    """Return the drafts of acts that did not take place. They are nobody's task, and keep what was typed in them."""
    view = package.binding.bound  # also for a reader with secrets: everybody must see the same work
    return frozenset(paper.key for paper in _list_drafts(package) if view.is_void(paper))


def list_due_findings(package: Package) -> list[Pemeriksaan]:
    """Return each finding once, without those that only say why a draft is not due, or what its form will ask."""
    due = []
    unasked = _list_unasked(package) if package.findings else set()
    for finding in package.findings:
        if finding.id == AWAITED_ANSWER and find_paper(finding.tempat[0]) in list_awaiting(package):
            continue
        if finding.id == FALSE_PREMISE and find_paper(finding.tempat[0]) in list_void(package):
            continue
        if finding.tingkat == "periksa" and not unasked.isdisjoint(map(index_place, finding.tempat)):
            continue
        if finding.tingkat == "periksa" and _awaits_blanks(package, finding):
            continue
        if is_moot(package, finding):
            continue
        due.append(finding)
    return list(package.bound.merge_findings(due))


def _awaits_blanks(package: Package, finding: Pemeriksaan) -> bool:
    """Return whether a finding misses an amount that a draft computes from what its form has yet to ask."""
    drafts = {PaperKey.from_name(paper.id): paper for paper in package.papers if paper.kosong}
    for place in finding.tempat:
        draft = drafts.get(find_paper(place) or PaperKey(""))
        if draft is None or not is_listed(place, "dihitung") or value_at(package.stored.file, place) is not None:
            continue
        is_typable = find_entry(package.office.templates.fields, place) is not None
        if is_typable and index_place(place) not in map(index_place, draft.usulan):
            return True
    return False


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


def _list_deferred(package: Package) -> set[str]:
    """Return the kinds of paper that are put off until a row which the package has not reached."""
    moments = select_moments(package.binding.bound.typed, package.regulation)
    path = set(package.evaluated.jalur)
    return {
        name.partition(".")[0] for name, moment in moments.items() if moment.after and path.isdisjoint(moment.names)
    }


def _records_return(package: Package, paper: Production) -> bool:
    """The rules repeat a check as soon as the procedure loops back, but its day comes when the applicant returns."""
    if not package.binding.prepared.bears_decision_day(paper.id):
        return False
    is_dated = read_place(package.typed, f"{paper.key.place}.tanggal") is not None
    return not is_dated and 1 < paper.number == package.questions[0].kunjungan
