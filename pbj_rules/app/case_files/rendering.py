"""Makes the papers of case files: drafts, or final papers with their numbers."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, NamedTuple

from attrs import evolve

from pbj_rules.app.case_files.layout import Layout
from pbj_rules.app.case_files.orders import CaseFile
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.errors import InputError, reraise_outage
from pbj_rules.office.hosting.papers import render_drafts
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.registers import RegisteredCase

if TYPE_CHECKING:
    from pbj_rules.office.issuing.gate import Request
    from pbj_rules.store import Numbering

__all__ = ["CasePapers", "make_papers"]


class CasePapers(NamedTuple):
    """The ``papers`` of a case. ``source``: the case as they show it, which is its stored package if it has one."""

    source: RegisteredCase
    papers: tuple[Paper, ...]


def make_papers(
    office: OfficeParts, cases: Sequence[CaseFile], layout: Layout, numbers: Numbering | None
) -> list[CasePapers]:
    """Render the ordered papers of each case. With ``numbers``, issue them."""
    if numbers is None:
        return [_draft_case(case.registered, layout.order.only) for case in cases]
    numbers = evolve(numbers, who=layout.order.who)
    from pbj_rules.office.issuing.gate import Request  # drafts need no gate

    request = Request(layout.order.only, office.now().date(), originals=layout.originals)
    return [_issue_case(office, case, request, numbers) for case in cases]


def _draft_case(case: RegisteredCase, only: Sequence[str] | None) -> CasePapers:
    """Return a case's drafts without the warnings that take the checks: its result has the findings."""
    drafts = render_drafts(case, only)
    return CasePapers(case, tuple(evolve(draft, late=None) for draft in drafts))


def _issue_case(office: OfficeParts, case: CaseFile, request: Request, numbers: Numbering) -> CasePapers:
    """Issue a case's papers, and return them with the case whose result is reported. Raises InputError.

    If a package of its name is stored, that is the reported case, and its duties decide who may issue.
    """
    from pbj_rules.office.issuing.gate import issue
    from pbj_rules.store import Kept

    kept = Kept(numbers.connection)
    stored = kept.cases.find(case.registered.view.typed.kasus)
    try:
        if stored is None:
            reported_case = _read_before_issue(case.registered)
        else:
            from pbj_rules.app.stage_forms.submitting import open_for_command

            package, authorize = open_for_command(office, kept, stored, numbers.who)
            reported_case = RegisteredCase(package.bound, None)
            request = evolve(request, authorize=authorize)
        papers = issue(case.registered.view, numbers, request)
    except InputError as error:
        reraise_outage(error)
        file = case.path if stored else None
        raise InputError(evolve(problem, file=problem.file or file) for problem in error.problems) from None
    return CasePapers(reported_case, tuple(papers.values()))


def _read_before_issue(case: RegisteredCase) -> RegisteredCase:
    """Return what the result of a case without a stored package is reported from, after issuing.

    With nothing issued yet, it is the case as typed. Otherwise its result reads the register when asked, and so
    includes the corrections that this run issues.
    """
    if case.read_issued().binding is None:
        return RegisteredCase(case.view, None)
    return case
