"""Takes a request for a stored package's papers to the gate, with the caller's permissions and reasons."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from attrs import evolve

from pbj_rules.app.issuing.preview import SetPreview
from pbj_rules.app.packages.copies import paper_named
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.refusals import ReasonRequiredError
from pbj_rules.app.permissions.access import Access, ask_reasons
from pbj_rules.app.permissions.session import Session
from pbj_rules.documents.papers.issuing import describe_missing_original
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.errors import InputError, Problem, Refusal
from pbj_rules.office.binding import PaperKey
from pbj_rules.office.issuing.consent import Consent
from pbj_rules.office.issuing.gate import Request, issue
from pbj_rules.office.issuing.stored import IssueRecord

__all__ = ["issue_opened", "issue_papers"]


def issue_papers(
    session: Session, number: int | str, who: str, papers: Sequence[str], seen: int | None, consent: Consent
) -> tuple[Paper, ...]:
    """Issue all the papers or none, and return them in the order given. One issued before is returned unchanged.

    Raises ReasonRequiredError for a missing reason, and InputError for whatever else the gate refuses.
    """
    with session.edit(number, who, seen) as (access, package):
        return issue_opened(session, access, package, papers, consent)


def issue_opened(
    session: Session, access: Access, package: Package, papers: Sequence[str], consent: Consent
) -> tuple[Paper, ...]:
    """Do `issue_papers` within a transaction that holds the package."""
    now = session.now()
    consent = evolve(consent, reason=access.reasons.returned)
    try:
        records = _authorize(access, package, papers, now)
    except ReasonRequiredError as error:
        raise _add_doubts(error, SetPreview(session, access.view(package), tuple(papers)), consent) from None
    only = ["{}.{}".format(*key) for key in records]
    viewer = access.build_viewer(package.stored)
    request = Request(only, consent, now.date(), viewer, authorize=lambda name: records[paper_named(name)])
    with ask_reasons():
        issued = issue(package.prepared, access.kept.numbers, request)
    lost = [describe_missing_original(one.id) for one in issued.values() if one.dibuat_ulang]
    if lost:
        raise InputError(lost)
    return tuple(issued[key] for key in records)


def _authorize(access: Access, package: Package, papers: Sequence[str], now: datetime) -> dict[PaperKey, IssueRecord]:
    """Return the history's record of each paper. One refusal names everybody whom the caller must act for."""
    records = {}
    problems: list[Problem] = []
    actors: dict[str, str] = {}
    is_returned = False
    for paper in papers:
        try:
            records[paper_named(paper)] = IssueRecord(paper, access.who, now, **access.authorize_issue(package, paper))
        except ReasonRequiredError as error:
            problems += error.problems
            actors |= error.actors
            is_returned |= error.returned
    if problems:
        raise ReasonRequiredError(dict.fromkeys(problems), actors, is_returned)
    return records


def _add_doubts(error: ReasonRequiredError, preview: SetPreview, consent: Consent) -> ReasonRequiredError:
    """Ask for the doubts' reason in the same refusal, so that the caller is refused only once."""
    with Refusal():  # the gate reports a paper that cannot be rendered
        unexplained = consent.list_unexplained(preview.doubts)
        return ReasonRequiredError((*unexplained, *error.problems), error.actors, error.returned or bool(unexplained))
    return error
