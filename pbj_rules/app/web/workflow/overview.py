"""Routes that draw on many packages: totals, export, the periodic report, known suppliers and officials."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import APIRouter, Depends, Form, Request, Response
from fastapi.responses import JSONResponse, RedirectResponse

from pbj_rules.app.packages.copies import one_paper
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.api import SeenRevision, respond_with, sent
from pbj_rules.app.web.describing import READING, WRITING, gives, takes
from pbj_rules.app.web.files import describe_download
from pbj_rules.app.web.records.api_records import Filters, Year
from pbj_rules.app.web.rendering import page
from pbj_rules.app.web.schema_parts import (
    describe_list,
    describe_map,
    describe_object,
    refer_to,
)
from pbj_rules.app.web.workflow.home import send_workbook
from pbj_rules.app.web.workflow.schedules import MEDIA_TYPES
from pbj_rules.app.workflow.reports import list_periods, load_definition
from pbj_rules.errors import Problem, Refusal
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.shapes import Choice, Day, Field, Flag, Record, Text, parse_shape
from pbj_rules.values.formatting import bulan
from pbj_rules.values.parse import parse_value

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
Typed = Annotated[str, Form()]
_PERIOD: Final = Record(
    {
        "dari": Field(Day(), True, "hari pertama"),
        "sampai": Field(Day(), True, "hari terakhir"),
        "terbit_saja": Field(Flag(), False, "hanya paket yang menerbitkan naskah pemilihan"),
    }
)
_PICK: Final = Record(
    {"tempat": Field(Text(), True, "mis. `penyedia[2]`"), "kunci": Field(Text(), True, "dari `GET /pihak`")}
)
_GROUPED: Final = describe_map(refer_to("total"))
_TOTALS: Final = describe_object(
    jumlah=refer_to("total"), status=_GROUPED, metode=_GROUPED, perangkat_daerah=_GROUPED, keadaan=_GROUPED
)
_PARTIES: Final = describe_object(pihak=describe_list("kunci", isi=describe_map({})))


@ROUTES.get("/api/ringkasan", responses=gives(_TOTALS) | READING)
def get_totals(
    request: Request, _: Asking, tahun: Year = None, perangkat_daerah: str = "", metode: str = ""
) -> JSONResponse:
    """Packages and budgets by status, method and unit."""
    totals = desk_of(request).overview.totals(tahun=tahun, perangkat_daerah=perangkat_daerah, metode=metode)
    return JSONResponse(totals.to_dict())


@ROUTES.get("/api/daftar.xlsx", **describe_download(MEDIA_TYPES["xlsx"]))
def export_search(request: Request, _: Asking, filters: Filters) -> Response:
    """All pages of a search as an Excel file."""
    return send_workbook(desk_of(request).overview.export(**filters))


def _require_paper(request: Request, _: Asking, number: int, paper: str) -> None:
    one_paper(desk_of(request).package(number), paper)


@ROUTES.get("/api/pihak", responses=gives(_PARTIES) | READING)
@ROUTES.get("/paket/{number}/naskah/{paper}/pihak", include_in_schema=False, dependencies=[Depends(_require_paper)])
def search_parties(request: Request, _: Asking, tempat: str = "penyedia", cari: str = "") -> JSONResponse:
    """Suppliers or officials of earlier packages."""
    return JSONResponse({"pihak": [one.to_dict() for one in desk_of(request).parties.search(tempat, cari)]})


@ROUTES.post("/api/kasus/{kasus}/pihak", responses=gives("paket") | WRITING, openapi_extra=takes(_PICK.schema()))
def pick_party(
    request: Request, who: Asking, kasus: int, given: Annotated[dict[str, Any], sent(_PICK)], seen: SeenRevision
) -> JSONResponse:
    """Copy a supplier or official into a case."""
    return respond_with(desk_of(request).parties.pick(kasus, who.name, given["tempat"], given["kunci"], seen))


@ROUTES.post(
    "/api/laporan", status_code=201, responses=gives("paket", 201) | WRITING, openapi_extra=takes(_PERIOD.schema())
)
def create_report(request: Request, who: Asking, given: Annotated[dict[str, Any], sent(_PERIOD)]) -> JSONResponse:
    """Create the periodic report from the stored packages."""
    reports, only_issued = desk_of(request).reports, bool(given.get("terbit_saja"))
    return respond_with(reports.create(who.name, given["dari"], given["sampai"], only_issued=only_issued), 201)


@ROUTES.get("/laporan", include_in_schema=False)
def show_report_form(request: Request, _: Asking) -> Response:
    today = desk_of(request).now().date()
    return _render(request, {"periode": bulan(today), "tahun": today.year, "dari": "", "sampai": ""})


@ROUTES.post("/laporan", include_in_schema=False)
def submit_report(
    request: Request,
    who: Asking,
    tahun: Annotated[int, Form(ge=1, le=9999)],
    periode: Typed = "",
    dari: Typed = "",
    sampai: Typed = "",
    terbit_saja: Typed = "",
) -> Response:
    desk, periods = desk_of(request), list_periods(tahun)
    today = desk.now().date()
    with Refusal() as refusal:
        start, end = periods[parse_shape(Choice(tuple(periods)), node_from_python(periode), None, path="periode")]
        start = parse_value("tanggal", dari, (), today, "dari") or start
        end = parse_value("tanggal", sampai, (), today, "sampai") or end
        report = desk.reports.create(who.name, start, end, only_issued=bool(terbit_saja))
        return RedirectResponse(f"/paket/{report.id}", 303)
    given = {"periode": periode, "tahun": tahun, "dari": dari, "sampai": sampai, "terbit_saja": terbit_saja}
    return _render(request, given, refusal.problems[0])


def _render(request: Request, given: dict[str, Any], problem: Problem | None = None) -> Response:
    values = {"judul": load_definition()["judul"], "periode": list_periods(given["tahun"]), "isi": given}
    return page(request, "laporan.html", 422 if problem else 200, salah=problem, **values)
