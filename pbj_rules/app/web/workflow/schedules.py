"""The schedule of a package: as a page, as a chart, for Excel and for calendars."""

from __future__ import annotations

from datetime import date
from typing import Annotated, Final
from urllib.parse import quote

from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.packages.package import Package
from pbj_rules.app.web.access import Asking, Requested, desk_of
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.app.workflow.rescheduling import list_editable
from pbj_rules.documents.schedule.wording import days_said, limit_said, other_end_said, shown_stages
from pbj_rules.errors import InputError, Refusal
from pbj_rules.office.model import Office
from pbj_rules.values.parse import parse_value

__all__ = ["MEDIA_TYPES", "ROUTES"]

ROUTES: Final = APIRouter(prefix="/paket/{number}", include_in_schema=False)
Typed = Annotated[str, Form()]
Counted = Annotated[int, Form()]
MEDIA_TYPES: Final = {
    "ics": "text/calendar",
    "svg": "image/svg+xml",
    "xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
}


@ROUTES.get("/jadwal")
def schedule(request: Request, package: Requested) -> Response:
    """When each row begins and ends, and the limits that the law sets."""
    return _render(request, package)


@ROUTES.post("/jadwal")
def move_stage(
    request: Request,
    who: Asking,
    number: int,
    baris: Typed,
    kunjungan: Counted,
    revisi: Counted,
    mulai: Typed = "",
    selesai: Typed = "",
    usulkan: Typed = "",
) -> Response:
    """Store the dates that were changed in a stage's form; the other one goes on following the schedule."""
    desk, typed = desk_of(request), {"mulai": mulai, "selesai": selesai}
    with desk.open_access(who.name, "mengisi"):
        today = desk.now().date()
    package = desk.package(number)
    stage = list_editable(package, desk.schedule(number)).get((baris, kunjungan))
    with Refusal() as refusal:
        parsed = {edge: parse_value("tanggal", text, (), today, edge) for edge, text in typed.items() if not usulkan}
        days = {edge: date.fromisoformat(str(day)) for edge, day in parsed.items() if day}
        days = {edge: day for edge, day in days.items() if day != getattr(stage, edge, None)} or days
        after = desk.stages.move(
            number, who.name, baris, days.get("mulai"), days.get("selesai"), kunjungan=kunjungan, seen=revisi
        )
        if after.moved:
            return _render(request, after, warnings=after.moved)
        return RedirectResponse(f"/paket/{number}/jadwal#{quote(baris)}-{kunjungan}", 303)
    if stage is None:
        raise InputError(refusal.problems)
    return _render(request, package, {(baris, kunjungan): {**typed, "pesan": describe_problem(refusal.problems[0])}})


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


def _render(
    request: Request,
    package: Package,
    refused: dict[tuple[str, int], dict[str, str]] | None = None,
    warnings: tuple[str, ...] = (),
) -> Response:
    planned = Office(package.office).schedule(package.bound.typed)
    return page(
        request,
        "jadwal.html",
        422 if refused else 200,
        paket=package,
        jadwal=planned,
        tahap=shown_stages(planned),
        dapat_diubah=list_editable(package, planned),
        sebutan={one.selama: one.judul for one in package.regulation.tahapan.values() if not one.kecuali},
        peringatan=warnings,
        ditolak=refused or {},
        hari=days_said,
        tenggat=limit_said,
        lain=other_end_said,
    )
