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
    require_demo,
)
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.rendering import page
from pbj_rules.app.workflow.beginning import example
from pbj_rules.app.workflow.overview import name_status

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
