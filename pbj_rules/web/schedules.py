"""The schedule of a package: as a page, as a chart, for Excel and for calendars."""

from __future__ import annotations

from typing import Final

from fastapi import APIRouter, Request, Response

from pbj_rules.schedule.wording import days_said, limit_said, other_end_said, shown_stages
from pbj_rules.web.access import Asking, Requested, desk_of
from pbj_rules.web.rendering import page

__all__ = ["MEDIA_TYPES", "ROUTES"]

ROUTES: Final = APIRouter(prefix="/paket/{number}", include_in_schema=False)
MEDIA_TYPES: Final = {
    "ics": "text/calendar",
    "svg": "image/svg+xml",
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
}


@ROUTES.get("/jadwal")
def schedule(request: Request, package: Requested) -> Response:
    """When each row begins and ends, and the limits that the law sets."""
    planned = package.office.schedule(package.case)
    said = {"hari": days_said, "tenggat": limit_said, "lain": other_end_said}
    return page(request, "jadwal.html", paket=package, jadwal=planned, tahap=shown_stages(planned), **said)


@ROUTES.get("/jadwal.svg")
def chart(request: Request, _: Asking, number: int) -> Response:
    """The same as a chart."""
    return Response(desk_of(request).export_schedule(number, "svg"), media_type=MEDIA_TYPES["svg"])


@ROUTES.get("/jadwal.ics")
def calendar(request: Request, _: Asking, number: int) -> Response:
    """The same for calendars."""
    return Response(desk_of(request).export_schedule(number, "ics"), media_type=MEDIA_TYPES["ics"])


@ROUTES.get("/jadwal.xlsx")
def workbook(request: Request, _: Asking, number: int) -> Response:
    """The same for Excel."""
    return Response(desk_of(request).export_schedule(number, "xlsx"), media_type=MEDIA_TYPES["xlsx"])
