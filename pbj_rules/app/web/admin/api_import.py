"""Imports a table of packages for a program, as a background job."""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import Annotated, Final, Literal

from fastapi import APIRouter, Depends, Query, Request, Response

from pbj_rules.app.admin.importing import import_packages
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.admin.importing import check_size
from pbj_rules.app.web.describing import WRITING, gives
from pbj_rules.app.web.files import FILE_BODY, Upload, read_upload, take_single
from pbj_rules.app.web.jobs import JOB, start_job

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()


@ROUTES.post("/api/impor", status_code=202, responses=gives(JOB, 202) | WRITING, openapi_extra=FILE_BODY)
def start_import(
    request: Request,
    who: Asking,
    sent: Annotated[Upload, Depends(read_upload)],
    ambil: Literal["tidak", "baru", "semua"] = "baru",
    tanggal: Annotated[date | None, Query(description="mulai paket yang waktunya tidak ada dalam tabel")] = None,
    kolom: Annotated[tuple[str, ...], Query(description="judul atau huruf kolom yang dipakai, bila ada dua")] = (),
    perangkat_daerah: Annotated[str, Query(max_length=200, description="pemilik baris yang tidak menyebutnya")] = "",
    pengali: Annotated[bool | None, Query(description="kalikan juga angka yang formatnya sudah ribuan")] = None,
    baris: Annotated[tuple[int, ...], Query(description="baris lembar pertama yang diambil meskipun diragukan")] = (),
) -> Response:
    """Import packages from Excel or CSV. `ambil`: `tidak` only counts, `semua` also updates known packages."""
    desk, (_, content) = desk_of(request), take_single(sent)
    check_size(content)
    run = partial(import_packages, agency=perangkat_daerah, multiplies=pengali, ticked=baris)
    return start_job(request, lambda report: run(desk, content, who.name, ambil, report, tanggal, kolom))
