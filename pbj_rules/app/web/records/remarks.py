"""The points of a legal review, on its page and in the API."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Annotated, Any, Final, Literal

from fastapi import APIRouter, Depends, Form, Request, Response
from fastapi.responses import JSONResponse

from pbj_rules.app.records.points import Point
from pbj_rules.app.web.access import Asking, SignedIn, desk_of
from pbj_rules.app.web.api import Seen, parse_revision, sent
from pbj_rules.app.web.describing import READING, WRITING, gives, takes
from pbj_rules.app.web.files import FILE_BODY, Upload, read_upload, take_single
from pbj_rules.app.web.records.law_page import lead_to_review, render_law_page
from pbj_rules.app.web.schema_parts import (
    describe_array,
    describe_object,
    refer_to,
)
from pbj_rules.errors import Problem, Refusal
from pbj_rules.inputs.shapes import Choice, Field, Flag, Record, Text

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
_NEW: Final = Record(
    {
        "teks": Field(Text(), True, "isi catatan"),
        "naskah": Field(Text(blank=True), False, "naskah yang dimaksud; tanpa ini, seluruh paket"),
        "kutipan": Field(Text(blank=True), False, "kata-kata dalam naskah itu"),
    }
)
_REPLY: Final = Record(
    {
        "keadaan": Field(Choice(("diterima", "selesai", "ditolak", "terbuka")), True, "terbuka: dibuka lagi"),
        "alasan": Field(Text(blank=True), False, "wajib untuk selesai dan ditolak"),
        "di_naskah_ini": Field(Flag(), False, "terima sebagai `ubah_kata`, meskipun ada nilai usulannya"),
        "sebagai_nilai": Field(Flag(), False, "kata di samping sebuah nilai menjadi bagian nilai itu, di semua naskah"),
    }
)
_LIST: Final = describe_object(catatan=describe_array(refer_to("butir")))
Sent = Annotated[Upload, Depends(read_upload)]
Count = Annotated[int, Form()]
Typed = Annotated[str, Form()]


@ROUTES.get("/api/kasus/{kasus}/catatan", responses=gives(_LIST) | READING)
def list_points(request: Request, _: Asking, kasus: int) -> Response:
    """List the review's points, open and closed. `peringatan`, `naskah_lain`: what its value would change besides."""
    return JSONResponse({"catatan": _describe_points(request, kasus, desk_of(request).remarks.list(kasus))})


@ROUTES.post(
    "/api/kasus/{kasus}/catatan",
    status_code=201,
    responses=gives("butir", 201) | WRITING,
    openapi_extra=takes(_NEW.schema()),
)
def add_point(request: Request, who: SignedIn, kasus: int, body: Annotated[Any, sent(_NEW)]) -> Response:
    """Write a remark."""
    paper, quote = body.get("naskah") or "", body.get("kutipan") or ""
    point = desk_of(request).remarks.add(kasus, who.name, body["teks"], paper=paper, quote=quote)
    return JSONResponse(point.to_dict(), 201)


@ROUTES.post("/api/kasus/{kasus}/catatan/unggah", responses=gives("catatan") | WRITING, openapi_extra=FILE_BODY)
def upload_draft(request: Request, who: SignedIn, kasus: int, upload: Sent, nama: str = "") -> Response:
    """Read one returned draft, sent as the body or in a multipart form. `baru` lists the points that it added."""
    name, content = take_single(upload)
    found, added = desk_of(request).remarks.upload(kasus, who.name, nama or name, content)
    return JSONResponse(found.to_dict() | {"baru": _describe_points(request, kasus, added)})


@ROUTES.post(
    "/api/kasus/{kasus}/catatan/{butir}", responses=gives("butir") | WRITING, openapi_extra=takes(_REPLY.schema())
)
def close_point(
    request: Request, who: SignedIn, kasus: int, butir: int, body: Annotated[Any, sent(_REPLY)]
) -> Response:
    """Accept a point's value or words, resolve or decline it with a reason, or open it again."""
    state = body["keadaan"]
    if state == "diterima" and body.get("di_naskah_ini"):
        state = "di-naskah-ini"
    elif state == "diterima" and body.get("sebagai_nilai"):
        state = "sebagai-nilai"
    return JSONResponse(_close(request, kasus, who.name, butir, state, body.get("alasan") or "").to_dict())


@ROUTES.delete("/api/kasus/{kasus}/naskah/{naskah}/ubah-kata/{ke}", responses=gives(_LIST) | WRITING)
def undo_rewording(request: Request, who: SignedIn, kasus: int, naskah: str, ke: int, seen: Seen = None) -> Response:
    """Undo a paper's nth change of wording, counted from 1. The point that made it is open again."""
    desk = desk_of(request)
    desk.remarks.undo_rewording(kasus, who.name, naskah, ke, parse_revision(desk, kasus, seen))
    return list_points(request, who, kasus)


@ROUTES.post("/paket/{number}/naskah/{paper}/ubah-kata", include_in_schema=False)
def submit_undo(request: Request, who: SignedIn, number: int, paper: str, ke: Count, revisi: Count) -> Response:
    with Refusal() as refusal:
        desk_of(request).remarks.undo_rewording(number, who.name, paper, ke, revisi)
        return lead_to_review(request, number, "butir")
    return _render(request, number, refusal.problems)


@ROUTES.post("/paket/{number}/catatan/unggah", include_in_schema=False)
def submit_drafts(request: Request, who: SignedIn, number: int, upload: Sent) -> Response:
    remarks, read = desk_of(request).remarks, []
    remarks.authorize(number, who.name)
    problems = [] if upload.files else [Problem("belum ada berkas yang dipilih")]
    for name, content in upload.files:
        with Refusal() as refusal:
            read.append(remarks.upload(number, who.name, name, content))
        problems += refusal.problems
    return _render(request, number, problems, unggahan=read)


@ROUTES.post("/paket/{number}/catatan", include_in_schema=False)
def submit_point(
    request: Request, who: SignedIn, number: int, teks: Typed = "", naskah: Typed = "", kutipan: Typed = ""
) -> Response:
    with Refusal() as refusal:
        point = desk_of(request).remarks.add(number, who.name, teks, paper=naskah, quote=kutipan)
        return lead_to_review(request, number, f"butir-{point.id}")
    return _render(request, number, refusal.problems, ketikan={"teks": teks, "naskah": naskah, "kutipan": kutipan})


@ROUTES.post("/paket/{number}/catatan/{butir}", include_in_schema=False)
def submit_reply(
    request: Request,
    who: SignedIn,
    number: int,
    butir: int,
    keadaan: Annotated[Literal["diterima", "di-naskah-ini", "sebagai-nilai", "selesai", "ditolak", "terbuka"], Form()],
    alasan: Typed = "",
) -> Response:
    with Refusal() as refusal:
        _close(request, number, who.name, butir, keadaan, alasan)
        return lead_to_review(request, number, f"butir-{butir}")
    return _render(request, number, refusal.problems, ketikan={butir: alasan})


def _describe_points(request: Request, number: int, points: Sequence[Point]) -> list[dict[str, Any]]:
    effects = desk_of(request).remarks.list_effects(number)
    described = []
    for point in points:
        found = effects.get(point.id)
        besides = {"peringatan": found.warnings, "naskah_lain": found.papers} if found else {}
        described.append(point.to_dict() | {key: value for key, value in besides.items() if value})
    return described


def _close(request: Request, number: int, who: str, point: int, state: str, reason: str) -> Point:
    remarks = desk_of(request).remarks
    if state in ("diterima", "di-naskah-ini", "sebagai-nilai"):
        return remarks.accept(number, who, point, only_here=state == "di-naskah-ini", as_value=state == "sebagai-nilai")
    if state == "terbuka":
        return remarks.reopen(number, who, point)
    return (remarks.resolve if state == "selesai" else remarks.decline)(number, who, point, reason)


def _render(request: Request, number: int, problems: Sequence[Problem], **values: Any) -> Response:
    return render_law_page(request, number, "tinjauan", 422 if problems else 200, kendala=problems, **values)
