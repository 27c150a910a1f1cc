"""Pages of the legal team: what is unusual in a package, its signature, and why a paper reads as it does."""

from __future__ import annotations

from typing import Annotated, Final

from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.permissions.loading import StaleError
from pbj_rules.app.records.legal import list_causes, margin_notes, sign
from pbj_rules.app.web.access import Asking, Reviewing, SignedIn, desk_of
from pbj_rules.app.web.describing import WORD
from pbj_rules.app.web.records.issued import show_copy
from pbj_rules.app.web.records.law_page import lead_to_review, list_chosen, render_law_page
from pbj_rules.app.web.rendering import page
from pbj_rules.errors import Refusal
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.review.approval.provisional_days import describe_provisional
from pbj_rules.review.approval.reviewing import list_review_notes

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/paket/{number}", include_in_schema=False)


@ROUTES.get("/tinjauan")
def review(request: Request, _: Asking, number: int) -> Response:
    """What a lawyer agrees with, or returns."""
    return render_law_page(request, number, "tinjauan")


@ROUTES.post("/tinjauan")
def signed(
    request: Request,
    who: Reviewing,
    number: int,
    putusan: Annotated[str, Form()],
    segel: Annotated[str, Form()],
    catatan: Annotated[str, Form()] = "",
) -> Response:
    """Sign it, or show the page again with the typed note."""
    desk, only = desk_of(request), list_chosen(request) or None
    try:
        with Refusal() as refusal:
            sign(desk, number, who.name, agreed=putusan == "setuju", note=catatan.strip(), seen=segel, only=only)
            return lead_to_review(request, number)
    except StaleError:
        return render_law_page(request, number, "tinjauan", 412, catatan=catatan, usang=True)
    return render_law_page(request, number, "tinjauan", 422, catatan=catatan, salah=refusal.problems)


@ROUTES.post("/tinjauan/minta")
def submit_request(request: Request, who: SignedIn, number: int, pesan: Annotated[str, Form()] = "") -> Response:
    """Ask for a review. The package's page then shows it as the legal team's turn."""
    desk_of(request).request_review(number, who.name, only=list_chosen(request) or None, note=pesan)
    return RedirectResponse(f"/paket/{number}#pekerjaan", 303)


@ROUTES.get("/tinjauan/lembar-tinjauan.docx")
def sheet(request: Request, _: Asking, number: int) -> Response:
    """The same as a Word file, for whoever signs on paper."""
    return Response(desk_of(request).review(number, list_chosen(request) or None).sheet().content, media_type=WORD)


@ROUTES.get("/naskah/{paper}/tinjau")
def margin(request: Request, _: Asking, number: int, paper: str) -> Response:
    """A paper with notes in its margin."""
    sheet = Sheet(desk_of(request).package(number), paper)
    if sheet.copy is not None and sheet.was_left_behind:  # today's notes would explain other words
        return show_copy(request, number, sheet.copy, outdated=True)
    (draft,) = sheet.prepared.render_drafts([PaperKey.from_name(sheet.name).name])
    notes = {"tak_dicetak": list_review_notes(draft), "sementara": describe_provisional(draft)}
    return page(request, "tinjau.html", lembar=sheet, catatan=margin_notes(sheet), sebab=list_causes(sheet), **notes)
