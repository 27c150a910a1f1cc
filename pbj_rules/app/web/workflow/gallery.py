"""The gallery of sample scenarios."""

from __future__ import annotations

from typing import Annotated, Final

from fastapi import APIRouter, Form, HTTPException, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.gallery.scenarios import (
    Scenario,
    begin_scenario,
    compare_answers,
    list_playable,
    list_scenarios,
    render_outcome,
    require_demo,
)
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.describing import WORD
from pbj_rules.app.web.files import send_download
from pbj_rules.app.web.rendering import page
from pbj_rules.app.workflow.beginning import example
from pbj_rules.app.workflow.overview import name_status
from pbj_rules.documents.forms.stored_page import render_stored

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(include_in_schema=False)


@ROUTES.get("/contoh")
def show_gallery(request: Request, _: Asking) -> Response:
    """List the scenarios."""
    desk = desk_of(request)
    require_demo(desk.office())
    groups: dict[str, list[Scenario]] = {}
    for one in list_playable(desk.office(), desk.now().date()):
        groups.setdefault(one.kelompok, []).append(one)
    return page(request, "galeri.html", kelompok=groups)


@ROUTES.post("/contoh")
def begin_example(request: Request, who: Asking) -> Response:
    """Open the fully filled tender of 2020."""
    desk = desk_of(request)
    require_demo(desk.office())
    return RedirectResponse(f"/paket/{example(desk, who.name).id}", 303)


@ROUTES.get("/contoh/{skenario}")
def show_scenario(request: Request, _: Asking, skenario: str) -> Response:
    """Show a scenario's question, and what each answer triggers."""
    desk = desk_of(request)
    require_demo(desk.office())
    compared = compare_answers(desk.office(), _find(skenario), desk.now().date())
    return page(request, "skenario.html", contoh=compared, nama_keadaan=name_status)


@ROUTES.get("/contoh/{skenario}/{kasus}")
def show_outcome(request: Request, _: Asking, skenario: str, kasus: str, unduh: str = "") -> Response:
    """Show the filled paper that states one outcome of a scenario, or send its Word file."""
    require_demo(desk_of(request).office())
    scenario = _find(skenario)
    outcome = next((one for one in scenario.hasil if one["kasus"] == kasus), None)
    if outcome is None:
        raise HTTPException(404)
    paper, quotation = render_outcome(outcome)
    if unduh:
        return send_download(paper.name, paper.content, WORD)
    shown = {"skenario": scenario, "hasil": outcome, "naskah": paper, "kutipan": quotation}
    return page(request, "galeri_naskah.html", lembar=render_stored(paper.content), **shown)


@ROUTES.post("/contoh/{skenario}")
def open_scenario(
    request: Request, who: Asking, skenario: str, jawaban: Annotated[int | None, Form()] = None
) -> Response:
    """Store a scenario as a package, and go on there."""
    package = begin_scenario(desk_of(request), who.name, _find(skenario), jawaban)
    return RedirectResponse(f"/paket/{package.id}", 303)


def _find(name: str) -> Scenario:
    if name not in list_scenarios():
        raise HTTPException(404)
    return list_scenarios()[name]
