"""Takes a request for a stored package's papers to the gate, with the caller's permissions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime

from attrs import evolve

from pbj_rules.app.editor.filling import Filling
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.refusals import NotAllowedError, ReasonRequiredError
from pbj_rules.app.permissions.access import Access, Reasons
from pbj_rules.app.permissions.session import Session, store_recovered
from pbj_rules.app.stage_forms.form_day import save_day
from pbj_rules.app.stage_forms.paper_day import preview_paper
from pbj_rules.app.stage_forms.preview import SetPreview, build_viewer, require_shown
from pbj_rules.app.stage_forms.sent_day import SentDay
from pbj_rules.app.workflow.changes import save_values
from pbj_rules.app.workflow.corrections import OF_ALL, plan_joining
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.documents.papers.requests import plan_requests
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.issuing.gate import Request, issue
from pbj_rules.office.issuing.signed_package import FORM_DAY
from pbj_rules.office.issuing.stored import Authorize, IssueRecord
from pbj_rules.office.parts import OfficeParts
from pbj_rules.store import Kept, StoredCase


def submit_papers(
    session: Session, number: int | str, who: str, papers: Sequence[str], seen: int | None
) -> tuple[Paper, ...]:
    """Issue all the papers or none, and return them in the order given. One issued before is returned unchanged.

    Raises NotAllowedError for another's duty, and InputError for whatever the gate refuses.
    """
    with session.edit(number, who, seen) as (access, package):
        if requests := plan_requests(package.typed.isian, package.office.templates.fields, papers):
            package = save_values(access, package, session.now(), requests, {})  # a refusal takes it back
        joining = plan_joining(access, package, papers)
        if not joining:
            return submit_opened(session, access, package, papers)
        begun = save_values(access, package, session.now(), joining, {OF_ALL: True})
    return submit_papers(session, number, who, papers, begun.revision)


def submit_opened(session: Session, access: Access, package: Package, papers: Sequence[str]) -> tuple[Paper, ...]:
    """Do `submit_papers` within a transaction that holds the package."""
    now = session.now()
    records = _authorize(access, package, papers, now)
    only = [key.name for key in records]
    viewer = build_viewer(access, package)
    request = Request(only, now.date(), viewer, authorize=lambda name: records[PaperKey.from_name(name)])
    issued = issue(package.prepared, access.kept.numbers, request)
    return tuple(issued[key] for key in records)


def _authorize(access: Access, package: Package, papers: Sequence[str], now: datetime) -> dict[PaperKey, IssueRecord]:
    """Return the history's record of each paper. One refusal names everybody whom the caller must act for."""
    records = {}
    problems: list[Problem] = []
    actors: dict[str, str] = {}
    for paper in papers:
        try:
            records[PaperKey.from_name(paper)] = IssueRecord(
                paper, access.who, now, **access.authorize_issue(package, paper)
            )
        except ReasonRequiredError as error:
            problems += error.problems
            actors |= error.actors
    if problems:
        raise ReasonRequiredError(dict.fromkeys(problems), actors)
    return records


def submit_preview(preview: SetPreview, who: str, seen: int | None) -> None:
    """Issue what a person has checked on a page, and store the day of its form. Raises as `submit_papers` does."""
    session, number, days = preview.session, preview.package.id, preview.package.given_days
    if not days:
        submit_papers(session, number, who, preview.papers, seen)
        return
    with session.edit(number, who, preview.package.revision) as (access, package):
        requests = plan_requests(package.typed.isian, package.office.templates.fields, preview.papers)
        values = requests | {place: day and day.isoformat() for place, day in days.items()}
        package = save_values(access, package, session.now(), values, {FORM_DAY: True})  # a refusal takes it back
        submit_opened(session, access, package, preview.papers)


def submit_sheet(by: Filling, reasons: Mapping[str, str], shown: str, day: SentDay | None) -> None:
    """Issue a paper from its own page, with the ``reasons`` for failed checks and questions.

    ``shown``: the joined `SetPreview.marks` of its page. ``day``: None from a page without a date box.
    """
    session, today = by.session, by.session.now().date()
    if reasons:
        by.explain(reasons)
    sheet = Sheet(session.package(by.package), by.paper)
    if sheet.issued is not None:
        submit_papers(session, by.package, by.who, [by.paper], None)
        return
    if day is not None and day.is_changed(today):  # it stays, also if the paper must be read again or is refused
        with session.edit(by.package, by.who, sheet.package.revision) as (access, package):
            save_day(session, access, package, [PaperKey.from_name(sheet.name)], day.read(today))
        sheet = Sheet(session.package(by.package), by.paper)
    preview = preview_paper(session, sheet, day)
    if day is not None and day.is_outdated(today) and (preview.form_day is None or preview.form_day.day == today):
        raise InputError.of(day.describe_change(today), kode="sudah-berubah")
    require_shown(preview.marks, shown)
    submit_preview(preview, by.who, sheet.package.revision)


def open_for_command(office: OfficeParts, kept: Kept, stored: StoredCase, who: str) -> tuple[Package, Authorize]:
    """Return a package, and the guard for issuing it, to a command that holds the write lock. Raises InputError.

    Once duties are separated, ``who`` must be the name of an account.
    """
    package = Package(stored, office)

    def authorize(paper: str) -> IssueRecord:
        try:
            access = Access.load(office, kept, None, who, Reasons())
            note = access.authorize_issue(package, paper)
        except NotAllowedError as error:
            remedy = "tugas di kantor ini dipisahkan: sebutkan nama akun penerbitnya dengan --oleh, atau pakai halaman"
            raise InputError(evolve(problem, expected="", remedy=remedy) for problem in error.problems) from None
        return IssueRecord(paper, access.who, office.now(), **note)

    store_recovered(kept, package)
    return package, authorize
