"""The page and the API calls that preview and change the law of a package."""

from __future__ import annotations

from functools import partial
from typing import Annotated, Any, Final

from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import JSONResponse

from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.api import SeenRevision, respond_with, sent
from pbj_rules.app.web.describing import READING, WRITING, gives, takes
from pbj_rules.app.web.records.law_page import render_law_page, submit_change
from pbj_rules.app.web.workflow.pinning import IMPACT
from pbj_rules.engine.regulation.in_force import IN_FORCE
from pbj_rules.inputs.shapes import Field, Record, Text

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
Typed = Annotated[str, Form()]
_CHANGE: Final = Record(
    {"regulasi": Field(Text(), True, "`berlaku` atau id peraturan"), "alasan": Field(Text(), True, "mengapa diganti")}
)


@ROUTES.get("/api/kasus/{kasus}/hukum", responses=gives(IMPACT) | READING)
def preview_law(request: Request, _: Asking, kasus: int, regulasi: str = IN_FORCE) -> JSONResponse:
    """What another law would change in a case."""
    impact = desk_of(request).laws.preview(kasus, regulasi)
    return JSONResponse(impact.to_dict(), headers={"ETag": f'"{impact.before.stored.revision}"'})


@ROUTES.post("/api/kasus/{kasus}/hukum", responses=gives("paket") | WRITING, openapi_extra=takes(_CHANGE.schema()))
def change_law(
    request: Request, who: Asking, kasus: int, given: Annotated[dict[str, Any], sent(_CHANGE)], seen: SeenRevision
) -> JSONResponse:
    """Put a case under another law and record why."""
    return respond_with(desk_of(request).laws.change(kasus, who.name, given["regulasi"], given["alasan"], seen))


@ROUTES.get("/paket/{number}/hukum", include_in_schema=False)
def show_law(request: Request, _: Asking, number: int) -> Response:
    return render_law_page(request, number, "hukum")


@ROUTES.post("/paket/{number}/hukum", include_in_schema=False)
def submit_law(
    request: Request, who: Asking, number: int, regulasi: Typed, revisi: Annotated[int, Form()], alasan: Typed = ""
) -> Response:
    change = partial(desk_of(request).laws.change, number, who.name, regulasi, alasan, revisi)
    return submit_change(request, number, "hukum", alasan, change)
