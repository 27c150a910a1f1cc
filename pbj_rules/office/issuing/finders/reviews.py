"""Doubts about the legal team's verdicts on a stored package's papers."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.office.binding.texts import read_draft
from pbj_rules.office.issuing.doubts import (
    REVIEWED,
    Candidate,
    Doubt,
    Level,
    Subject,
)
from pbj_rules.office.issuing.review_points import ACT, count_open_points
from pbj_rules.office.issuing.signed_package import SignedPackage
from pbj_rules.review.approval.reviewed_text import ReviewedText
from pbj_rules.values.formatting import tanggal_panjang


def find_unapproved_texts(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each paper that has open remarks, was returned, or has changed since it was approved."""
    if subject.kept is None or subject.stored is None or not subject.new:
        return
    kept, case = subject.kept, subject.stored.id
    verdicts = kept.signoffs.list_all(case)
    has_remarks = kept.cases.has_act(case, ACT)  # asked first, because the history grows with every save
    open_points = count_open_points(kept.cases.history(case) if has_remarks else ())
    is_package_changed = None
    for paper in subject.new:
        name = paper.key.name
        if open_points[name]:
            yield Doubt(REVIEWED, Level.NOTE, f"{open_points[name]} catatan peninjau masih terbuka", (paper.name,))
        # Up to 0.5.0 a verdict named no papers, and covered them all.
        latest = next((verdict for verdict in verdicts if name in verdict.papers or not verdict.papers), None)
        if latest is None:
            continue
        who = f"{latest.who} dalam tinjauan hukum tanggal {tanggal_panjang(latest.when.date())}"
        if latest.agreed and not latest.papers:
            if is_package_changed is None:
                is_package_changed = bool(SignedPackage.load(subject.binding, kept, case).compare(latest).changes)
            if is_package_changed:
                yield Doubt(REVIEWED, Level.CONFIRM, f"Paket ini berubah sejak disetujui {who}", (paper.name,))
        elif latest.agreed:
            if not _reads_as(latest.papers[name], subject, paper):
                yield Doubt(REVIEWED, Level.CONFIRM, f"Naskah ini berubah sejak disetujui {who}", (paper.name,))
        elif not (latest.basis and subject.kept.access.is_separated()):  # a returned package then needs a reason
            yield Doubt(REVIEWED, Level.CONFIRM, f"Naskah ini dikembalikan {who}", (paper.name,))


def _reads_as(approved: ReviewedText, subject: Subject, paper: Candidate) -> bool:
    """Return whether a paper would be issued with the words and decisions that were approved."""
    # Corrections go first, so the new papers of their batch print the corrected values.
    has_corrections = any(subject.binding.is_begun(other.key) for other in subject.new)
    view = subject.binding.corrected if has_corrections else subject.get_view(paper)
    change = read_draft(subject.binding, view, paper.key).find_change(approved)
    return change is None and not approved.list_overturned(view.evaluated)
