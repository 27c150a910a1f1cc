"""Several papers of a package at once: the call that issues them, and their one ZIP or PDF."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import APIRouter, Query, Request, Response
from fastapi.responses import JSONResponse

from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.api import SeenRevision, respond_with, sent
from pbj_rules.app.web.describing import WRITING, gives, takes
from pbj_rules.app.web.files import describe_download, send_download
from pbj_rules.inputs.shapes import Field, ListOf, Record, Text

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
_SET: Final = Record({"naskah": Field(ListOf(Text()), True, "naskah yang terbit bersama: `ID` atau `ID.2`")})
_ZIP: Final = "application/zip"
_PDF: Final = "application/pdf"
Names = Annotated[str, Query(description="naskahnya menurut urutan, dipisah koma: `ID` atau `ID.2`")]


@ROUTES.post("/api/kasus/{kasus}/terbit", responses=gives("paket") | WRITING, openapi_extra=takes(_SET.schema()))
def issue_papers(
    request: Request, who: Asking, kasus: int, given: Annotated[dict[str, Any], sent(_SET)], seen: SeenRevision
) -> JSONResponse:
    """Issue several papers, all or none. `peringatan` lists warnings."""
    desk = desk_of(request)
    issued = desk.paper_sets.issue(kasus, who.name, given["naskah"], seen)
    notes = dict.fromkeys(one.catatan for one in issued if one.catatan)
    return respond_with(desk.package(kasus), warning=". ".join(notes))


@ROUTES.get("/paket/{kasus}/naskah.zip", include_in_schema=False)
@ROUTES.get("/api/kasus/{kasus}/naskah.zip", **describe_download(_ZIP))
def download_papers_zip(request: Request, _: Asking, kasus: int, hanya: Names) -> Response:
    """Several papers as Word files: each as it was issued, else its draft."""
    return send_download(f"naskah-{kasus}.zip", desk_of(request).paper_sets.download(kasus, _split(hanya)), _ZIP)


@ROUTES.get("/paket/{kasus}/naskah.pdf", include_in_schema=False)
@ROUTES.get("/api/kasus/{kasus}/naskah.pdf", **describe_download(_PDF))
def download_papers_pdf(request: Request, _: Asking, kasus: int, hanya: Names) -> Response:
    """The same as one PDF. It needs LibreOffice."""
    content = desk_of(request).paper_sets.download(kasus, _split(hanya), pdf=True)
    return send_download(f"naskah-{kasus}.pdf", content, _PDF)


def _split(names: str) -> list[str]:
    return [name for one in names.split(",") if (name := one.strip())]
