"""The health check, for monitors and load balancers."""

from __future__ import annotations

from typing import Final

from fastapi import APIRouter, Request
from fastapi.responses import JSONResponse

from pbj_rules.app.web.access import entrance_of
from pbj_rules.app.web.describing import OUTAGE, gives
from pbj_rules.app.web.schema_parts import describe_object
from pbj_rules.office.health import require_writable

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/api")


@ROUTES.get("/sehat", responses=gives(describe_object(keadaan={"const": "sehat"})) | OUTAGE)
def check_health(request: Request) -> JSONResponse:
    """Whether the server answers and its store can save; asks for no key."""
    require_writable(entrance_of(request).store)
    return JSONResponse({"keadaan": "sehat"})
