"""The schedule of a package: as a page, as a chart, for Excel and for calendars."""

from __future__ import annotations

from typing import Final

from fastapi import APIRouter, Request, Response

from pbj_rules.schedule.calendar_file import schedule_calendar
from pbj_rules.schedule.chart import schedule_chart
from pbj_rules.schedule.wording import days_said, limit_said, other_end_said, shown_stages
from pbj_rules.web.access import Requested
from pbj_rules.web.rendering import page

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/paket/{number}", include_in_schema=False)
_EXCEL: Final = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


@ROUTES.get("/jadwal")
def schedule(request: Request, package: Requested) -> Response:
    """When each row begins and ends, and the limits that the law sets."""
    planned = package.office.schedule(package.case)
    said = {"hari": days_said, "tenggat": limit_said, "lain": other_end_said}
    return page(request, "jadwal.html", paket=package, jadwal=planned, tahap=shown_stages(planned), **said)


@ROUTES.get("/jadwal.svg")
def chart(package: Requested) -> Response:
    """The same as a chart."""
    planned = package.office.schedule(package.case)
    return Response(schedule_chart(planned, package.office.calendar), media_type="image/svg+xml")


@ROUTES.get("/jadwal.ics")
def calendar(package: Requested) -> Response:
    """The same for calendars."""
    return Response(schedule_calendar(package.office.schedule(package.case)), media_type="text/calendar")


@ROUTES.get("/jadwal.xlsx")
def workbook(package: Requested) -> Response:
    """The same for Excel."""
    from pbj_rules.schedule.workbook import schedule_workbook  # an extra: only this needs it

    return Response(schedule_workbook(package.office.schedule(package.case)), media_type=_EXCEL)
