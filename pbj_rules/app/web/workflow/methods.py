"""The page and the API calls for choosing a package's procurement method."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Annotated, Any, Final

from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import JSONResponse, RedirectResponse

from pbj_rules.app.packages.package import Package
from pbj_rules.app.web.access import Asking, Requested, desk_of
from pbj_rules.app.web.api import SeenRevision, respond_with, sent
from pbj_rules.app.web.describing import READING, WRITING, gives, takes
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.app.web.schema_parts import (
    FLAG,
    TEXT,
    describe_list,
    describe_map,
    describe_object,
)
from pbj_rules.app.workflow.known_values import list_presets
from pbj_rules.app.workflow.methods import sort_methods
from pbj_rules.engine.analysis.methods import MethodOption
from pbj_rules.errors import Refusal
from pbj_rules.inputs.places import with_values
from pbj_rules.inputs.shapes import Field, Record, Text
from pbj_rules.values.parse import parse_value

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
Typed = Annotated[str, Form()]
_CHOICE: Final = Record({"metode": Field(Text(), True, "metode pengadaan")})
_LIST: Final = describe_list(
    "metode", "nama", "alasan", "pasal", boleh=FLAG, dilarang=FLAG, dicakup=FLAG, keputusan=describe_map(TEXT)
)
_OPTIONS: Final = gives(describe_object(metode=_LIST)) | READING


@ROUTES.get("/paket/{number}/metode", include_in_schema=False)
def show_methods(request: Request, package: Requested) -> Response:
    """Offer the methods, or ask for the kind and value that they depend on."""
    return _render(request, package)


@ROUTES.post("/paket/{number}/metode", include_in_schema=False)
def submit_method(request: Request, who: Asking, package: Requested, metode: Typed = "", pasti: Typed = "") -> Response:
    """Set the method. For a package with work in it, show the consequences first."""
    methods, case = desk_of(request).methods, package.typed
    with Refusal() as refusal:
        if (case.fakta or _has_typed_papers(package) or package.left) and pasti != str(package.revision):
            return _render(request, package, dipilih=metode, akibat=methods.preview(package.id, metode))
        methods.choose(package.id, who.name, metode, package.revision)
        return RedirectResponse(f"/paket/{package.id}", 303)
    return _render(request, package, describe_problem(refusal.problems[0]))


@ROUTES.post("/paket/{number}/metode/dasar", include_in_schema=False)
def submit_basis(request: Request, who: Asking, package: Requested, jenis: Typed = "", pagu: Typed = "") -> Response:
    """Set the kind and the budget."""
    with Refusal() as refusal:
        desk_of(request).fill(package.id, who.name, _parse_basis(jenis, pagu=pagu))
        return RedirectResponse(f"/paket/{package.id}/metode", 303)
    return _render(request, package, describe_problem(refusal.problems[0]), diketik={"jenis": jenis, "pagu": pagu})


@ROUTES.get("/api/metode", responses=_OPTIONS)
def list_methods(
    request: Request, _: Asking, jenis: str = "", pagu: str = "", hps: str = "", tanggal: str = ""
) -> JSONResponse:
    """Every method, judged for a kind and a value; `tanggal` defaults to today."""
    package = with_values({}, _parse_basis(jenis, pagu=pagu, hps=hps)).get("paket", {})
    return _format_options(desk_of(request).methods.list(package, tanggal))


@ROUTES.get("/api/kasus/{kasus}/metode", responses=_OPTIONS)
def list_package_methods(request: Request, _: Asking, kasus: int) -> JSONResponse:
    """Every method, judged for a stored package."""
    return _format_options(desk_of(request).methods.list_for(kasus))


@ROUTES.post("/api/kasus/{kasus}/metode", responses=gives("paket") | WRITING, openapi_extra=takes(_CHOICE.schema()))
def choose_method(
    request: Request, who: Asking, kasus: int, given: Annotated[dict[str, Any], sent(_CHOICE)], seen: SeenRevision
) -> JSONResponse:
    """Set the method. One that the law rules out is refused."""
    return respond_with(desk_of(request).methods.choose(kasus, who.name, given["metode"], seen))


def _has_typed_papers(package: Package) -> bool:
    """Return whether its papers hold more than a new package starts with."""
    typed = package.stored.file.get("isian")
    return bool(typed) and typed != with_values({}, list_presets(package.office, {})).get("isian")


def _parse_basis(kind: str, **amounts: str) -> dict[str, Any]:
    values = {"jenis": kind or None} | {key: parse_value("rupiah", text, place=key) for key, text in amounts.items()}
    return {f"paket.{key}": value for key, value in values.items() if value is not None}


def _format_options(options: Iterable[MethodOption]) -> JSONResponse:
    return JSONResponse({"metode": [one.to_dict() for one in options]})


def _render(request: Request, package: Package, error: str = "", **shown: Any) -> Response:
    options: Iterable[MethodOption] = ()
    with Refusal() as refusal:
        options = sort_methods(package, desk_of(request).methods.list_for(package.id))
    missing = [describe_problem(one) for one in refusal.problems]
    values = {"pilihan": options, "kurang": missing, "salah": error, "diketik": None, "akibat": None} | shown
    return page(request, "metode.html", 422 if error else 200, paket=package, **values)
