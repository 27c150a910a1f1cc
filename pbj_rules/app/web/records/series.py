"""The register, units and number series, on the page and in the API."""

from __future__ import annotations

from collections.abc import Callable
from typing import Annotated, Any, Final

from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import JSONResponse, RedirectResponse

from pbj_rules.app.records.file_types import MEDIA_TYPES
from pbj_rules.app.records.numbers import name_papers
from pbj_rules.app.web.access import Asking, Managing, desk_of
from pbj_rules.app.web.api import sent
from pbj_rules.app.web.describing import READING, WRITING, gives, takes
from pbj_rules.app.web.files import describe_download, send_download
from pbj_rules.app.web.record_schemas import describe_papers
from pbj_rules.app.web.rendering import page
from pbj_rules.app.web.schema_parts import (
    FLAG,
    INTEGER,
    OPTIONAL_INTEGER,
    OPTIONAL_TEXT,
    TEXTS,
    describe_list,
    describe_map,
    describe_object,
)
from pbj_rules.errors import Refusal
from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import Field, Integer, Record, Text, parse_shape
from pbj_rules.office.series import YEARS
from pbj_rules.store.numbers import LARGEST

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
Typed = Annotated[str, Form()]
_START: Final = Record(
    {
        "berikut": Field(Integer(1, LARGEST), True, "nomor urut naskah berikutnya"),
        "tahun": Field(Integer(*YEARS), False, "bawaan: tahun ini"),
        "unit": Field(Text(), False, "nama kantor atau perangkat daerah; bawaan: semua"),
        "naskah": Field(Text(), False, "id naskah; bawaan: semua"),
    }
)
_NAME: Final = Record({"unit": Field(Text(), True, "namanya sekarang"), "nama": Field(Text(), True, "nama barunya")})
_CASE: Final = Record({"kasus": Field(Text(), True, "nama kasus")})
_PARTS: Final = {
    "unit": describe_list("nama", id=INTEGER, alias=TEXTS, dugaan=TEXTS),
    "deret": describe_list(unit=OPTIONAL_TEXT, naskah=OPTIONAL_TEXT, tahun=INTEGER, terakhir=INTEGER, berikut=INTEGER),
    "ganda": describe_list("unit", "naskah", tahun=INTEGER, nomor=TEXTS, kasus=TEXTS, dikoreksi=FLAG),
    "tanpa_naskah": describe_map(INTEGER),
}
_ENTRIES: Final = describe_papers(
    *("nomor", "tanggal", "naskah", "judul", "kantor", "kode", "kasus", "paket"),
    id=INTEGER,
    id_paket=OPTIONAL_INTEGER,
    pengganti=OPTIONAL_TEXT,
)
_NUMBERS: Final = gives(describe_object(nomor=_ENTRIES, berikut=OPTIONAL_INTEGER))
_REPORT: Final = gives(describe_object(**_PARTS))


@ROUTES.get("/api/nomor", responses=_NUMBERS | READING)
def search_numbers(
    request: Request, _: Asking, cari: str = "", tahun: int | None = None, sesudah: int | None = None
) -> Response:
    """List issued numbers, the latest first. `sesudah` is the `berikut` of the previous page."""
    found, following = desk_of(request).numbers.search(cari, tahun, sesudah)
    return JSONResponse({"nomor": [one.to_dict() for one in found], "berikut": following})


@ROUTES.get("/api/nomor.xlsx", **describe_download(MEDIA_TYPES["xlsx"]))
def export_numbers(request: Request, _: Asking, cari: str = "", tahun: int | None = None) -> Response:
    """Download the matching numbers for Excel."""
    return send_download("register-nomor.xlsx", desk_of(request).numbers.export(cari, tahun), MEDIA_TYPES["xlsx"])


@ROUTES.get("/api/deret", responses=_REPORT | READING)
def list_series(request: Request, _: Asking) -> Response:
    """List units, series, duplicate numbers, and old numbers without a stored paper."""
    return JSONResponse(desk_of(request).series().to_dict())


@ROUTES.post("/api/deret/lanjut", responses=_REPORT | WRITING, openapi_extra=takes(_START.schema()))
def continue_series(request: Request, who: Managing, given: Annotated[dict[str, Any], sent(_START)]) -> Response:
    """Set the next number of one series, or of all."""
    _continue(request, who.name, given)
    return list_series(request, who)


@ROUTES.post("/api/deret/nama", responses=_REPORT | WRITING, openapi_extra=takes(_NAME.schema()))
def rename_unit(request: Request, who: Managing, given: Annotated[dict[str, Any], sent(_NAME)]) -> Response:
    """Rename a unit or the office; its series continue."""
    desk_of(request).rename_unit(given["unit"], given["nama"])
    return list_series(request, who)


@ROUTES.post("/api/deret/alias", responses=_REPORT | WRITING, openapi_extra=takes(_NAME.schema()))
def alias_unit(request: Request, who: Managing, given: Annotated[dict[str, Any], sent(_NAME)]) -> Response:
    """Give a unit another name, and merge the series of that name into its own."""
    desk_of(request).alias_unit(given["unit"], given["nama"])
    return list_series(request, who)


@ROUTES.post("/api/deret/tanpa-asli", responses=_REPORT | WRITING, openapi_extra=takes(_CASE.schema()))
def waive_originals(request: Request, who: Managing, given: Annotated[dict[str, Any], sent(_CASE)]) -> Response:
    """Declare the old papers of a case lost, so that new text may be issued under their numbers."""
    desk_of(request).waive_originals(given["kasus"], who.name)
    return list_series(request, who)


@ROUTES.get("/nomor", include_in_schema=False)
def show_series(request: Request, _: Asking, cari: str = "", tahun: str = "", sesudah: int | None = None) -> Response:
    year = parse_shape(Integer(1, 9999), Node(tahun), None, path="tahun") if tahun.strip() else None
    found, following = desk_of(request).numbers.search(cari, year, sesudah)
    return _render(request, terbit=found, berikut=following, dicari=cari, tahun_dicari=year, sesudah=sesudah)


@ROUTES.post("/nomor/lanjut", include_in_schema=False)
def submit_start(
    request: Request, who: Managing, berikut: Typed = "", tahun: Typed = "", unit: Typed = "", naskah: Typed = ""
) -> Response:
    typed = {"berikut": berikut, "tahun": tahun, "unit": unit, "naskah": naskah}
    node = Node({name: Node(text) for name, text in typed.items() if text.strip()})
    return _submit(request, lambda: _continue(request, who.name, parse_shape(_START, node, None)), typed)


@ROUTES.post("/nomor/nama", include_in_schema=False)
def submit_name(request: Request, _: Managing, unit: Typed = "", nama: Typed = "") -> Response:
    return _submit(request, lambda: desk_of(request).rename_unit(unit, nama), {"unit": unit, "nama": nama})


@ROUTES.post("/nomor/alias", include_in_schema=False)
def submit_alias(request: Request, _: Managing, unit: Typed = "", nama: Typed = "") -> Response:
    return _submit(request, lambda: desk_of(request).alias_unit(unit, nama), {"unit": unit, "nama": nama})


@ROUTES.post("/nomor/tanpa-asli", include_in_schema=False)
def submit_waiver(request: Request, who: Managing, kasus: Typed = "") -> Response:
    return _submit(request, lambda: desk_of(request).waive_originals(kasus, who.name), {})


def _continue(request: Request, who: str, given: dict[str, Any]) -> None:
    year, unit, paper = (given.get(name) for name in ("tahun", "unit", "naskah"))
    desk_of(request).continue_series(given["berikut"], who, year=year, unit=unit, paper=paper)


def _submit(request: Request, change: Callable[[], None], typed: dict[str, str]) -> Response:
    with Refusal() as refusal:
        change()
        return RedirectResponse("/nomor", 303)
    return _render(request, 422, salah=refusal.problems, diketik=typed)


def _render(request: Request, status: int = 200, **values: Any) -> Response:
    desk = desk_of(request)
    titles = name_papers(desk.office())
    shown = {"buku": desk.series(), "sebutan": titles, "tahun": desk.now().year, "salah": (), "diketik": {}}
    return page(request, "nomor.html", status, **shown | values)
