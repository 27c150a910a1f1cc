"""The backup page, and its download for people and programs."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from tempfile import gettempdir
from threading import Lock
from typing import Annotated, Final

from fastapi import APIRouter, Depends, Request, Response
from fastapi.responses import FileResponse

from pbj_rules.app.web.access import Managing, desk_of
from pbj_rules.app.web.describing import WRITING, gives_file
from pbj_rules.app.web.rendering import page
from pbj_rules.errors import InputError
from pbj_rules.office.backup import take_inventory
from pbj_rules.runtime.files import open_scratch

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
_SQLITE: Final = "application/vnd.sqlite3"
_RUNNING: Final = Lock()


def _make_folder(_: Managing) -> Iterator[Path]:
    """A dependency, so that the folder is removed even when the download breaks off."""
    with open_scratch(Path(gettempdir())) as folder:
        yield folder


@ROUTES.get("/cadangan", include_in_schema=False)
def show_backup(request: Request, _: Managing) -> Response:
    """What a backup would hold, and the button that makes one."""
    return page(request, "cadangan.html", cadangan=take_inventory(desk_of(request).office()))


@ROUTES.post("/cadangan", include_in_schema=False)
@ROUTES.post("/api/cadangan", response_class=Response, responses=gives_file(_SQLITE) | WRITING)
def download_backup(request: Request, who: Managing, folder: Annotated[Path, Depends(_make_folder)]) -> Response:
    """A verified backup of the whole office, for `pbj restore`. The header `Pbj-Isi` gives its counts."""
    desk = desk_of(request)
    file = folder / f"cadangan-{desk.now():%Y-%m-%d-%H%M}.sqlite"
    if not _RUNNING.acquire(blocking=False):
        raise InputError.of("cadangan lain sedang dibuat", remedy="tunggu, lalu ulangi", kode="proses-masih-berjalan")
    try:
        headers = {"Pbj-Isi": str(desk.back_up(file, who.name)), "Cache-Control": "no-store"}
    finally:
        _RUNNING.release()
    return FileResponse(file, headers=headers, media_type=_SQLITE, filename=file.name)
