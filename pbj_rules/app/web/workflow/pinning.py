"""The page and the API calls that preview and make the move of a package to the office's current rules."""

from __future__ import annotations

from functools import partial
from typing import Annotated, Any, Final

from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import JSONResponse

from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.api import SeenRevision, respond_with, sent
from pbj_rules.app.web.describing import READING, WRITING, gives, takes
from pbj_rules.app.web.records.law_page import render_law_page, submit_change
from pbj_rules.app.web.schema_parts import (
    refer_to,
)
from pbj_rules.inputs.shapes import Field, Record, Text

__all__ = ["IMPACT", "ROUTES"]

ROUTES: Final = APIRouter()
_MOVE: Final = Record(
    {
        "alasan": Field(Text(), True, "mengapa paket dipindahkan"),
        "ke": Field(Text(), False, "`ke` dari pratinjau; ditolak bila aturan kantor berubah lagi"),
    }
)
IMPACT: Final = refer_to("dampak")


@ROUTES.get("/api/kasus/{kasus}/aturan", responses=gives(IMPACT) | READING)
def preview_rules(request: Request, _: Asking, kasus: int) -> JSONResponse:
    """What the office's current rules would change in a case."""
    impact = desk_of(request).preview_rules(kasus)
    return JSONResponse(impact.to_dict(), headers={"ETag": f'"{impact.before.stored.revision}"'})


@ROUTES.post("/api/kasus/{kasus}/aturan", responses=gives("paket") | WRITING, openapi_extra=takes(_MOVE.schema()))
def move_rules(
    request: Request, who: Asking, kasus: int, given: Annotated[dict[str, Any], sent(_MOVE)], seen: SeenRevision
) -> JSONResponse:
    """Moves a case to the office's current rules and records why."""
    return respond_with(desk_of(request).move_rules(kasus, who.name, given["alasan"], seen, to=given["ke"]))


@ROUTES.get("/paket/{number}/aturan", include_in_schema=False)
def show_preview(request: Request, _: Asking, number: int) -> Response:
    """Show the consequences, with the form that confirms the move."""
    return render_law_page(request, number, "aturan")


@ROUTES.post("/paket/{number}/aturan", include_in_schema=False)
def confirm_move(
    request: Request,
    who: Asking,
    number: int,
    ke: Annotated[str, Form()],
    revisi: Annotated[int, Form()],
    alasan: Annotated[str, Form()] = "",
) -> Response:
    """Move the package, unless it or the rules changed after the preview."""
    change = partial(desk_of(request).move_rules, number, who.name, alasan, revisi, to=ke)
    return submit_change(request, number, "aturan", alasan, change)
