"""From a letter to a template, on the page and for programs. The form carries the letter; the server keeps nothing."""

from __future__ import annotations

import json
from base64 import b64decode, b64encode
from collections.abc import Container, Mapping, Sequence
from typing import Annotated, Any, Final

from fastapi import APIRouter, Depends, Request, Response
from fastapi.responses import JSONResponse, RedirectResponse

from pbj_rules.app.admin.templates import templates_of
from pbj_rules.app.packages.policy import load_policy
from pbj_rules.app.web.access import Managing, desk_of
from pbj_rules.app.web.describing import WORD, WRITING, gives, gives_file
from pbj_rules.app.web.files import Upload, read_upload, send_download, take_single
from pbj_rules.app.web.rendering import page
from pbj_rules.app.web.schema_parts import (
    FLAG,
    TEXTS,
    add_optional,
    describe_list,
    describe_map,
    describe_object,
)
from pbj_rules.documents.conversion.formats import FORMATS, NEW_KINDS
from pbj_rules.documents.conversion.suggestions import FOLLOW
from pbj_rules.documents.forms.stored_page import render_stored
from pbj_rules.errors import InputError, Problem, Refusal

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
_Sent = Annotated[Upload, Depends(read_upload)]
_PIECE: Final = 500_000  # characters; Starlette refuses a form field above 1 MB
_PLAN_KEYS: Final = ("judul", "kode", "ganti", "penerbit", "register")
_PARTS: Final = {"berkas": {"type": "string", "format": "binary"}, "rencana": {"type": "string", "description": "JSON"}}
_FORM: Final = {"schema": {"type": "object", "properties": _PARTS, "required": [*_PARTS]}}
_MATCH: Final = add_optional(describe_object("isian", "judul", "tipe"), "bentuk", boleh_kosong=FLAG)
_MARKS: Final = describe_object(
    "id",
    "judul",
    tanda=describe_list("tanda", "tempat", "sebelum", "sesudah", "ragu", "ikut", "hubungan", saran=TEXTS, usul=_MATCH),
    isian=describe_map(describe_object("nama", "judul", "kelompok", "tipe", wajib=FLAG)),
    perubahan=TEXTS,
)
_BODY: Final = {"requestBody": {"required": True, "content": {"multipart/form-data": _FORM}}}


@ROUTES.post("/api/templat/tanda", responses=gives(_MARKS) | WRITING, openapi_extra=_BODY)
def read_letter(request: Request, _: Managing, sent: _Sent) -> JSONResponse:
    """The marks of a letter, each with ranked suggestions and a proposed match."""
    return JSONResponse(desk_of(request).letters.read(*_parse_call(sent)))


@ROUTES.post(
    "/api/templat/pratinjau",
    responses=gives_file(WORD) | WRITING,
    response_class=Response,
    openapi_extra=_BODY,
)
def preview_letter(request: Request, _: Managing, sent: _Sent, kasus: str) -> Response:
    """The letter as a draft of the package `kasus`. Nothing is stored."""
    return send_download("pratinjau.docx", desk_of(request).letters.preview(*_parse_call(sent), kasus), WORD)


@ROUTES.post(
    "/api/templat", status_code=201, responses=gives(describe_object("id"), 201) | WRITING, openapi_extra=_BODY
)
def save_letter(request: Request, _: Managing, sent: _Sent) -> JSONResponse:
    """Save the letter as a new paper, or as the template of an existing one."""
    return JSONResponse({"id": desk_of(request).letters.save(*_parse_call(sent))}, 201)


def _parse_call(sent: Upload) -> tuple[bytes, Any]:
    content = take_single(sent)[1]
    try:
        return content, json.loads(sent.fields.get("rencana", ""))
    except (ValueError, RecursionError):
        raise InputError.of("ini bukan JSON", path="rencana", expected='misalnya {"judul": "Nota dinas"}') from None


@ROUTES.get("/templat/surat/baru", include_in_schema=False)
def show_upload(request: Request, _: Managing, ganti: str = "") -> Response:
    """The first step: the letter, and what it is to become."""
    return _render_upload(request, {"ganti": ganti})


@ROUTES.post("/templat/surat/baru", include_in_schema=False)
def match_marks(request: Request, _: Managing, sent: _Sent) -> Response:
    """The second step: matches and preview, until the letter is saved. A refusal keeps every choice."""
    desk, typed = desk_of(request), {name: " ".join(value.split()) for name, value in sent.fields.items()}
    plan: dict[str, Any] = {name: typed[name] for name in _PLAN_KEYS if typed.get(name)}
    content = b""
    with Refusal() as refusal:
        content = _read_content(sent)
        letter = desk.letters.read(content, plan)
    if refusal.problems:
        is_name = all(one.path in _PLAN_KEYS for one in refusal.problems)
        return _render_upload(request, typed, refusal.problems, content if is_name else b"")
    marks = letter["tanda"]
    plan["cocok"] = {one["tanda"]: _parse_match(typed, at, one) for at, one in enumerate(marks)}
    unchosen = {
        one["tanda"]: one["ragu"] for at, one in enumerate(marks) if one["ragu"] and not typed.get(f"isian-{at}")
    }
    plan["arsipkan"] = "arsipkan" in typed
    packages = {str(one.id): one.nama for one in desk.search(limit=100).kasus}
    number = typed.get("paket") or next(iter(packages), "")
    amounts = _list_chosen_amounts(letter, plan["cocok"], unchosen)
    confirmed = {
        mark["tanda"] for at, mark in enumerate(marks) if typed.get(f"pasti-{at}") == amounts.get(mark["tanda"])
    }
    sheet, samples = None, {}
    with Refusal():  # the preview says why there are none
        samples = desk.letters.list_amounts(content, plan, number) if number and amounts else {}
    with Refusal() as refusal:
        if typed.get("buat") == "simpan":
            if unchosen:
                remedy = f"pilih isiannya; {len(unchosen)} tanda belum dipilih"
                raise InputError.of(next(iter(unchosen.values())), path=next(iter(unchosen)), remedy=remedy)
            if unconfirmed := [mark for mark in amounts if mark not in confirmed]:
                remedy = "cocokkan dengan contoh nilainya, lalu centang"
                raise InputError.of("jumlah uang ini belum dipastikan", path=unconfirmed[0], remedy=remedy)
            return RedirectResponse(f"/templat/{desk.letters.save(content, plan)}", 303)
        if number:
            draft = desk.letters.preview(content, plan, number)
            if typed.get("buat") == "unduh":
                return send_download(f"pratinjau-{letter['id']}.docx", draft, WORD)
            sheet = render_stored(draft)
    office = desk.office()
    return page(
        request,
        "surat_cocok.html",
        422 if refusal.problems and "buat" in typed else 200,
        surat=letter,
        rencana=plan,
        belum=unchosen,
        uang=amounts,
        dipastikan=confirmed,
        contoh=samples,
        potongan=_split_content(content),
        paket=packages,
        dipilih=number,
        lembar=sheet,
        salah=refusal.problems,
        bentuk=FORMATS,
        jenis=NEW_KINDS,
        peran={name: role.nama for name, role in load_policy(office).peran.items() if role.pelaku},
        milik_kantor=letter["id"] in office.templates.own_files,
    )


def _parse_match(typed: Mapping[str, str], index: int, mark: Mapping[str, Any]) -> dict[str, Any]:
    chosen = {key: value for key in ("isian", "bentuk", "judul", "tipe") if (value := typed.get(f"{key}-{index}"))}
    match = {**mark["usul"], **({"isian": FOLLOW} if mark["ikut"] else {}), **chosen}
    return match | ({"boleh_kosong": True} if f"kosong-{index}" in typed else {})


def _list_chosen_amounts(
    letter: Mapping[str, Any], matches: Mapping[str, Mapping[str, Any]], unchosen: Container[str]
) -> dict[str, str]:
    """Return, by mark, the amount of the package that it would print. Its words follow it, and need no consent."""
    kinds = {name: field["tipe"] for name, field in letter["isian"].items()}
    chosen = {mark: match["isian"] for mark, match in matches.items() if mark not in unchosen}
    return {mark: name for mark, name in chosen.items() if kinds.get(name) == "rupiah"}


def _split_content(content: bytes) -> list[str]:
    text = b64encode(content).decode()
    return [text[at : at + _PIECE] for at in range(0, len(text), _PIECE)]


def _read_content(sent: Upload) -> bytes:
    carried = "".join(value for name, value in sent.fields.items() if name.startswith("surat-"))
    if sent.files or not carried:
        return take_single(sent)[1]
    try:
        return b64decode(carried)
    except ValueError:
        message = "suratnya tidak terkirim utuh"
        raise InputError.of(message, remedy="pilih berkasnya lagi", kode="berkas-tidak-terbaca") from None


def _render_upload(
    request: Request, typed: Mapping[str, str], problems: Sequence[Problem] = (), content: bytes = b""
) -> Response:
    papers = {name: one.title for name, one in templates_of(desk_of(request).office()).items() if not one.shared}
    shown = {"naskah": papers, "diketik": typed, "salah": problems, "potongan": _split_content(content)}
    return page(request, "surat_unggah.html", 422 if problems else 200, **shown)
