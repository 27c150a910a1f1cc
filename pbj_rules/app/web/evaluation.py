"""The API's stateless routes: a case goes in, decisions or drafts come out, and nothing is stored."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import APIRouter, Query, Request, Response
from fastapi.responses import JSONResponse

from pbj_rules.app.records.file_types import MEDIA_TYPES
from pbj_rules.app.web.access import desk_of
from pbj_rules.app.web.api import sent
from pbj_rules.app.web.describing import SENDING, gives, gives_file, takes
from pbj_rules.app.web.files import send_download
from pbj_rules.app.workflow.unstored import bundle_drafts, describe_case, describe_decision
from pbj_rules.inputs.shapes import Anything, MapOf

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/api")
_ZIP: Final = MEDIA_TYPES["zip"]
CaseFile = Annotated[dict[str, Any], sent(MapOf(Anything()))]
Only = Annotated[tuple[str, ...], Query(description="id naskah, dipisah koma; `ID.2` adalah yang kedua. Bawaan: semua")]


@ROUTES.post("/evaluasi", responses=gives("evaluasi") | SENDING, openapi_extra=takes("kasus"))
def evaluate_case(request: Request, file: CaseFile) -> JSONResponse:
    """Return the result, questions and papers of a case file. Nothing is stored."""
    return JSONResponse(describe_case(desk_of(request).office(), file))


@ROUTES.post(
    "/evaluasi/keputusan/{keputusan}", responses=gives("keputusan") | SENDING, openapi_extra=takes("nilai_kasus")
)
def take_decision(request: Request, keputusan: str, file: CaseFile) -> JSONResponse:
    """Return one decision, from the day and the values that it reads. Nothing is stored."""
    return JSONResponse(describe_decision(desk_of(request).office(), keputusan, file))


@ROUTES.post(
    "/evaluasi/naskah.zip", responses=gives_file(_ZIP) | SENDING, response_class=Response, openapi_extra=takes("kasus")
)
def render_drafts(request: Request, file: CaseFile, hanya: Only = ()) -> Response:
    """Download the drafts of a case file as a ZIP. Nothing is stored or numbered."""
    only = [name for text in hanya for part in text.split(",") if (name := part.strip())]
    return send_download("naskah.zip", bundle_drafts(desk_of(request).office(), file, only or None), _ZIP)
