"""The attachments of a package and the auditor's ZIP, on the page and in the API."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Annotated, Any, Final
from urllib.parse import urlencode

from attrs import asdict
from fastapi import APIRouter, Depends, Form, Query, Request, Response
from fastapi.responses import JSONResponse, RedirectResponse

from pbj_rules.app.records.attachments import MAX_PACKAGE_MB
from pbj_rules.app.records.file_types import MAX_FILE_MB, MEDIA_TYPES, TYPE_NAMES
from pbj_rules.app.records.package_files import load_files
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.api import Seen, parse_revision
from pbj_rules.app.web.describing import READING, WRITING, gives
from pbj_rules.app.web.files import FILE_BODY, Upload, describe_download, read_upload, send_download, take_single
from pbj_rules.app.web.rendering import page
from pbj_rules.app.web.schema_parts import (
    FLAG,
    describe_array,
    describe_list,
    describe_object,
    refer_to,
)
from pbj_rules.errors import Problem, Refusal

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
_CHUNK: Final = 2**19
_LIST: Final = describe_object(
    lampiran=describe_array(refer_to("lampiran")),
    belum_ada=describe_list("dokumen", "judul", "kode", "catatan", wajib=FLAG),
)
Sent = Annotated[Upload, Depends(read_upload)]


@ROUTES.get("/api/kasus/{kasus}/lampiran", responses=gives(_LIST) | READING)
def list_attachments(request: Request, _: Asking, kasus: int) -> Response:
    """List the attachments, and the documents that still lack one."""
    files = load_files(desk_of(request), kasus)
    missing = [{**asdict(slot), "catatan": remark} for slot, remark in files.missing.items()]
    return JSONResponse({"lampiran": [one.to_dict() for one in files.attachments], "belum_ada": missing})


@ROUTES.post(
    "/api/kasus/{kasus}/lampiran", status_code=201, responses=gives("lampiran", 201) | WRITING, openapi_extra=FILE_BODY
)
def add_attachment(
    request: Request,
    who: Asking,
    kasus: int,
    sent: Sent,
    nama: str = "",
    untuk: Annotated[str, Query(description="id dokumen, atau nama atau kode verifikasi naskah terbit")] = "",
    rahasia: bool = False,
    seen: Seen = None,
) -> Response:
    """Attach one file, sent as the body or in a multipart form."""
    desk = desk_of(request)
    desk.package(kasus)
    (name, content), revision = take_single(sent), parse_revision(desk, kasus, seen)
    to, secret = untuk or sent.fields.get("untuk", ""), rahasia or _is_marked(sent)
    name = nama or sent.fields.get("nama") or name
    added = desk.attachments.add(kasus, who.name, name, content, to=to, secret=secret, seen=revision)
    return JSONResponse(added.to_dict(), 201)


@ROUTES.get("/api/kasus/{kasus}/lampiran/{lampiran}", **describe_download(*MEDIA_TYPES.values()))
def download_attachment(request: Request, _: Asking, kasus: int, lampiran: int) -> Response:
    """Download an attachment."""
    found, content = desk_of(request).attachments.load(kasus, lampiran)
    chunks = (bytes(content[start : start + _CHUNK]) for start in range(0, len(content), _CHUNK))
    answer = send_download(found.nama, chunks, found.jenis)
    answer.headers["Content-Length"] = str(len(content))
    return answer


@ROUTES.delete("/api/kasus/{kasus}/lampiran/{lampiran}", responses=gives(_LIST) | WRITING)
def remove_attachment(
    request: Request, who: Asking, kasus: int, lampiran: int, alasan: str = "", seen: Seen = None
) -> Response:
    """Delete an attachment. `alasan` is required."""
    desk = desk_of(request)
    desk.attachments.remove(kasus, who.name, lampiran, alasan, parse_revision(desk, kasus, seen))
    return list_attachments(request, who, kasus)


@ROUTES.get("/api/kasus/{kasus}/arsip.zip", **describe_download(MEDIA_TYPES["zip"]))
def download_archive(request: Request, _: Asking, kasus: int) -> Response:
    """Download papers, attachments, cited decisions, history and what is missing, for all rounds."""
    return send_download(f"paket-{kasus}.zip", desk_of(request).attachments.stream(kasus), MEDIA_TYPES["zip"])


@ROUTES.get("/paket/{number}/terbit", include_in_schema=False)
@ROUTES.get("/paket/{number}/lampiran", include_in_schema=False)
def show_attachments(request: Request, _: Asking, number: int, untuk: str = "", rahasia: bool = False) -> Response:
    return _render(request, number, untuk, secret=rahasia)


@ROUTES.post("/paket/{number}/lampiran", include_in_schema=False)
def submit_attachments(request: Request, who: Asking, number: int, sent: Sent) -> Response:
    to, secret = sent.fields.get("untuk", ""), _is_marked(sent)
    problems = [] if sent.files else [Problem("belum ada berkas yang dipilih")]
    for name, content in sent.files:
        with Refusal() as refusal:
            desk_of(request).attachments.add(number, who.name, name, content, to=to, secret=secret)
        problems += refusal.problems
    if problems:
        return _render(request, number, to, problems, secret=secret)
    # The choice stays, or the next bid would go in as a free file that everyone may read.
    return RedirectResponse(f"/paket/{number}/lampiran?{urlencode({'untuk': to, 'rahasia': int(secret)})}", 303)


@ROUTES.post("/paket/{number}/lampiran/{lampiran}/hapus", include_in_schema=False)
def submit_removal(
    request: Request, who: Asking, number: int, lampiran: int, alasan: Annotated[str, Form()] = ""
) -> Response:
    desk_of(request).attachments.remove(number, who.name, lampiran, alasan)
    return RedirectResponse(f"/paket/{number}/lampiran", 303)


def _is_marked(sent: Upload) -> bool:
    return sent.fields.get("rahasia", "").lower() not in ("", "0", "false", "tidak")


def _render(
    request: Request, number: int, to: str, problems: Sequence[Problem] = (), *, secret: bool = False
) -> Response:
    files = load_files(desk_of(request), number)
    values: dict[str, Any] = {
        "paket": files.package,
        "nomor": number,
        "terbit": desk_of(request).list_issued(number),
        "lampiran": files.attachments,
        "pilihan": files.slots,
        "kurang": files.missing,
        "berputaran": files.rounds > 1,
        "batas": f"{TYPE_NAMES}. Paling besar {MAX_FILE_MB} MB per berkas dan {MAX_PACKAGE_MB} MB per paket.",
        "akhiran": ",".join(f".{suffix}" for suffix in MEDIA_TYPES),
    }
    return page(request, "lampiran.html", 422 if problems else 200, untuk=to, salah=problems, rahasia=secret, **values)
