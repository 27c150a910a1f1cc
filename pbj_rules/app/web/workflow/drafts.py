"""The page controls and API calls that add and remove drafts: supplementary papers and corrections."""

from __future__ import annotations

from typing import Annotated, Any, Final

from attrs import asdict
from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import JSONResponse, RedirectResponse

from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.api import SeenRevision, respond_with, sent
from pbj_rules.app.web.describing import READING, WRITING, gives, takes
from pbj_rules.app.workflow.drafts import find_name
from pbj_rules.inputs.shapes import Field, ListOf, Record, Text

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
_PAPER: Final = Record({"naskah": Field(Text(longest=200), True, "`ID`, atau `ID.2` untuk yang kedua")})
_ADDABLE: Final = Record({"pelengkap": Field(ListOf(Record(dict.fromkeys(("id", "judul", "kapan"), Field(Text())))))})
_NAMES: Final = ListOf(Text(longest=200))
_AFFECTED: Final = Record({"juga": Field(_NAMES)})
_CORRECTION: Final = Record(
    {
        "sebab": Field(Text(), True, "apa yang salah"),
        "juga": Field(_NAMES, False, "naskah yang dikoreksi sekaligus; bawaan: semua yang mengulang nilainya"),
    }
)
Named = Annotated[dict[str, Any], sent(_PAPER)]
Correction = Annotated[dict[str, Any], sent(_CORRECTION)]


@ROUTES.get("/api/kasus/{kasus}/pelengkap", responses=gives(_ADDABLE.schema()) | READING)
def list_addable_papers(request: Request, _: Asking, kasus: int) -> JSONResponse:
    """The supplementary papers that can be added."""
    return JSONResponse({"pelengkap": [asdict(one) for one in desk_of(request).drafts.list_addable(kasus)]})


@ROUTES.post("/api/kasus/{kasus}/pelengkap", responses=gives("paket") | WRITING, openapi_extra=takes(_PAPER.schema()))
def add_paper(request: Request, who: Asking, kasus: int, given: Named, seen: SeenRevision) -> JSONResponse:
    """Add a supplementary paper. Repeating the call changes nothing."""
    return respond_with(desk_of(request).drafts.add(kasus, who.name, given["naskah"], seen))


@ROUTES.post("/api/kasus/{kasus}/naskah/{paper}/hapus", responses=gives("paket") | WRITING)
def remove_draft(request: Request, who: Asking, kasus: int, paper: str, seen: SeenRevision) -> JSONResponse:
    """Remove the draft of a supplementary paper."""
    return respond_with(desk_of(request).drafts.remove(kasus, who.name, paper, seen))


@ROUTES.get("/api/kasus/{kasus}/naskah/{paper}/koreksi", responses=gives(_AFFECTED.schema()) | READING)
def list_affected_papers(request: Request, _: Asking, kasus: int, paper: str) -> JSONResponse:
    """The other issued papers that a correction of this one would leave wrong."""
    return JSONResponse({"juga": [one.id for one in desk_of(request).corrections.list_affected(kasus, paper)]})


@ROUTES.post(
    "/api/kasus/{kasus}/naskah/{paper}/koreksi",
    responses=gives("paket") | WRITING,
    openapi_extra=takes(_CORRECTION.schema()),
)
def begin_correction(
    request: Request, who: Asking, kasus: int, paper: str, given: Correction, seen: SeenRevision
) -> JSONResponse:
    """Begin the correction of an issued paper and of `juga`. Each becomes a draft to issue."""
    corrections = desk_of(request).corrections
    return respond_with(corrections.begin(kasus, who.name, paper, given["sebab"], given.get("juga"), seen))


@ROUTES.post("/api/kasus/{kasus}/koreksi/urung", responses=gives("paket") | WRITING)
def withdraw_corrections(request: Request, who: Asking, kasus: int, seen: SeenRevision) -> JSONResponse:
    """Drop the corrections that are begun and not issued."""
    return respond_with(desk_of(request).corrections.withdraw(kasus, who.name, seen))


@ROUTES.post("/paket/{number}/koreksi/urung", include_in_schema=False)
def submit_withdrawal(request: Request, who: Asking, number: int) -> Response:
    desk_of(request).corrections.withdraw(number, who.name)
    return RedirectResponse(f"/paket/{number}", 303)


@ROUTES.post("/paket/{number}/pelengkap", include_in_schema=False)
def submit_addition(request: Request, who: Asking, number: int, naskah: Annotated[str, Form()]) -> Response:
    name = find_name(desk_of(request).drafts.add(number, who.name, naskah), naskah)
    return RedirectResponse(f"/paket/{number}" + (f"/naskah/{name}" if name else ""), 303)


@ROUTES.post("/paket/{number}/naskah/{paper}/hapus", include_in_schema=False)
def submit_removal(request: Request, who: Asking, number: int, paper: str, revisi: Annotated[int, Form()]) -> Response:
    # Without the revision, a second click would remove the draft that moved up.
    desk_of(request).drafts.remove(number, who.name, paper, revisi)
    return RedirectResponse(f"/paket/{number}", 303)
