"""Doubts about the legal team's verdicts on a stored package's papers."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import cache
from typing import TYPE_CHECKING

from attrs import evolve

from pbj_rules.documents.fields.levels import Level
from pbj_rules.engine.case.reasons import name_question
from pbj_rules.office.binding.texts import read_draft
from pbj_rules.office.issuing.doubts import (
    REVIEWED,
    Candidate,
    Doubt,
    Subject,
)
from pbj_rules.office.issuing.review_points import ACT, REQUESTED, list_open_points, list_open_requests
from pbj_rules.office.issuing.signed_package import SignedPackage
from pbj_rules.values.formatting import tanggal_panjang

if TYPE_CHECKING:  # the store is imported only where there is one
    from pbj_rules.store import Change, SignOff


def find_unapproved_texts(subject: Subject) -> Iterator[Doubt]:
    """Yield a doubt for each paper that awaits its review, was returned, has changed since, or has open remarks.

    They are one problem, so only the first is a question.
    """
    if subject.kept is None or subject.stored is None or not subject.new:
        return
    kept, case = subject.kept, subject.stored.id
    verdicts = kept.signoffs.list_all(case)
    has_acts = kept.cases.has_act(case, ACT) or kept.cases.has_act(case, REQUESTED)
    history = kept.cases.history(case) if has_acts else ()  # asked first, because it grows with every save
    requests, open_points = list_open_requests(history, verdicts), list_open_points(history)
    list_changes = cache(
        lambda verdict_at: SignedPackage.load(subject.binding, kept, case).compare(verdicts[verdict_at]).changes
    )
    for paper in subject.new:
        doubts = [_doubt_request(paper, request) for request, waiting in requests if paper.key.name in waiting][:1]
        doubts += _doubt_verdict(subject, paper, verdicts, list_changes)
        if points := open_points.get(paper.key.name):
            text = f"{len(points)} catatan peninjau masih terbuka"
            doubts.append(Doubt(REVIEWED, text, (paper.name,), key=name_question(REVIEWED, *points)))
        yield from doubts[:1]
        yield from (evolve(doubt, level=Level.NOTE) for doubt in doubts[1:])


def _doubt_request(paper: Candidate, request: Change) -> Doubt:
    day = tanggal_panjang(request.when.date())
    text = f"Naskah ini masih menunggu tinjauan hukum yang diminta {request.who} tanggal {day}"
    return Doubt(REVIEWED, text, (paper.name,), key=name_question(REVIEWED, text, request.revision))


def _doubt_verdict(
    subject: Subject, paper: Candidate, verdicts: Sequence[SignOff], list_changes: Callable[[int], Sequence[object]]
) -> Iterator[Doubt]:
    """Yield a doubt if a paper's latest verdict does not approve it as it reads now."""
    position = next((at for at, verdict in enumerate(verdicts) if _covers(verdict, paper.key.name)), None)
    if position is None:
        return
    latest = verdicts[position]
    who = f"{latest.who} dalam tinjauan hukum tanggal {tanggal_panjang(latest.when.date())}"
    doubted: Sequence[object] = ()
    if not latest.agreed:
        is_quoted = latest.note and not subject.viewer.hides_bidders  # a note may repeat a bid
        text = f"Naskah ini dikembalikan {who}" + (f": “{latest.note}”" if is_quoted else "")
    elif latest.papers:
        text, doubted = f"Naskah ini berubah sejak disetujui {who}", _list_news(latest, subject, paper)
    else:
        text, doubted = f"Paket ini berubah sejak disetujui {who}", list_changes(position)
    if doubted or not latest.agreed:
        yield Doubt(REVIEWED, text, (paper.name,), key=name_question(REVIEWED, who, len(verdicts) - position, *doubted))


def _covers(verdict: SignOff, paper: str) -> bool:
    """Up to 0.5.0 a verdict named no papers. One that returns the whole package also holds for its later papers."""
    return paper in verdict.papers or not verdict.papers or (bool(verdict.basis) and not verdict.agreed)


def _list_news(verdict: SignOff, subject: Subject, paper: Candidate) -> list[object]:
    """Return the words and decisions with which a paper would be issued, if they are not those that were approved."""
    approved = verdict.papers[paper.key.name]
    view = subject.get_view(paper)
    change = read_draft(subject.binding, view, paper.key).find_change(approved)
    return [*(change or ()), *approved.list_overturned(view.evaluated)]
