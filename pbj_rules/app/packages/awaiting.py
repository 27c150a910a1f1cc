"""The drafts of a package that are not yet due, because its open question comes first."""

from __future__ import annotations

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.papers.printed_values import read_place
from pbj_rules.documents.papers.production import Production
from pbj_rules.inputs.paper_keys import PaperKey


def list_awaiting(package: Package) -> frozenset[PaperKey]:
    """Return the unissued papers that follow the open question. A form leaves them unticked."""
    if not package.questions:
        return frozenset()
    unissued = (paper for paper in package.produced.values() if paper.key not in package.issued)
    return frozenset(paper.key for paper in unissued if _records_return(package, paper))


def _records_return(package: Package, paper: Production) -> bool:
    """The rules repeat a check as soon as the procedure loops back, but its day comes when the applicant returns."""
    if paper.id not in package.office.templates.definitions.papers.dated_by_case:
        return False
    is_dated = read_place(package.typed, f"{paper.key.place}.tanggal") is not None
    return not is_dated and 1 < paper.number == package.questions[0].kunjungan
