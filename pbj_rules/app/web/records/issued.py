"""The issued papers of a package, superseded ones too. These routes work even if the package cannot be evaluated."""

from __future__ import annotations

from typing import Final

from fastapi import APIRouter, HTTPException, Request, Response
from fastapi.responses import JSONResponse

from pbj_rules.app.packages.issued import IssuedCopy
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.describing import READING, WORD, gives
from pbj_rules.app.web.files import describe_download
from pbj_rules.app.web.record_schemas import describe_papers
from pbj_rules.app.web.rendering import page
from pbj_rules.app.web.schema_parts import (
    INTEGER,
    add_optional,
    describe_array,
    describe_object,
)
from pbj_rules.documents.forms.stored_page import render_stored
from pbj_rules.review.verification.codes import read_code

__all__ = ["ROUTES", "show_copy"]

ROUTES: Final = APIRouter()
_KEYS: Final = ("id", "judul", "nomor", "kode", "tanggal", "pengganti")
_COPY: Final = add_optional(describe_papers(*_KEYS)["items"], putaran=INTEGER)
_COPIES: Final = describe_object(terbit=describe_array(_COPY))


@ROUTES.get("/api/kasus/{kasus}/terbit", responses=gives(_COPIES) | READING)
def list_issued(request: Request, _: Asking, kasus: int) -> JSONResponse:
    """Every paper that was issued, in that order."""
    return JSONResponse({"terbit": [one.to_dict() for one in desk_of(request).list_issued(kasus)]})


@ROUTES.get("/api/kasus/{kasus}/terbit/{kode}.docx", **describe_download(WORD))
def download_issued(request: Request, _: Asking, kasus: int, kode: str) -> Response:
    """An issued paper by its verification code."""
    paper = _find_copy(request, kasus, kode).paper
    return Response(paper.content, media_type=WORD, headers={"Content-Disposition": f'inline; filename="{paper.name}"'})


@ROUTES.get("/paket/{number}/terbit/{kode}", include_in_schema=False)
def show_issued(request: Request, _: Asking, number: int, kode: str) -> Response:
    """One paper as it was issued."""
    return show_copy(request, number, _find_copy(request, number, kode))


def show_copy(request: Request, number: int, copy: IssuedCopy, *, outdated: bool = False) -> Response:
    """Return the page of a stored paper. ``outdated``: the package no longer makes it so."""
    sheet = render_stored(copy.paper.content)
    return page(request, "terbit.html", nomor=number, salinan=copy, lembar=sheet, berubah=outdated)


def _find_copy(request: Request, number: int, code: str) -> IssuedCopy:
    for one in reversed(desk_of(request).list_issued(number)):
        if one.paper.kode == read_code(code):
            return one
    raise HTTPException(404)
