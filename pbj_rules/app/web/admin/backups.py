"""The backup page: its download for people and programs, and restoring an upload."""

from __future__ import annotations

from collections.abc import AsyncIterator, Iterator
from pathlib import Path
from tempfile import gettempdir
from threading import Lock
from typing import Annotated, Final

from fastapi import APIRouter, Depends, Request, Response
from fastapi.responses import FileResponse, HTMLResponse
from starlette.datastructures import UploadFile

from pbj_rules.app.admin.uploaded_backups import restore_upload
from pbj_rules.app.web.access import Managing, desk_of
from pbj_rules.app.web.describing import WRITING, gives_file
from pbj_rules.app.web.rendering import page, rendered
from pbj_rules.app.web.uploads import RESTORE
from pbj_rules.errors import InputError, Refusal, reason_of
from pbj_rules.office.backup import list_automatic_backups, take_inventory
from pbj_rules.office.restoring import require_unused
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
    office = desk_of(request).office()
    with office.store.reading() as kept, Refusal() as refusal:
        require_unused(kept.connection)
    shown = {"folder": office.folder, "otomatis": list_automatic_backups(office.store), "halangan": refusal.problems}
    return page(request, "cadangan.html", cadangan=take_inventory(office), is_file=office.store.is_file, **shown)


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


async def _receive_backup(request: Request, _: Managing) -> AsyncIterator[UploadFile | None]:
    try:
        form = await request.form(max_files=1, max_fields=10)
    except OSError as error:
        message, remedy = f"cadangan tidak dapat diterima: {reason_of(error)}", "periksa ruang disk, lalu ulangi"
        raise InputError.of(message, remedy=remedy, kode="berkas-tidak-dapat-ditulis") from error
    try:
        yield next((one for one in form.values() if isinstance(one, UploadFile) and one.filename), None)
    finally:
        await form.close()


@ROUTES.post(RESTORE, include_in_schema=False)
def restore_backup(
    request: Request, who: Managing, upload: Annotated[UploadFile | None, Depends(_receive_backup)]
) -> Response:
    try:
        if who.login:  # the backup may not have this account, and a service has no other way in
            message, remedy = "pemulihan mengganti semua akun", "minta orang yang memulai PBJ untuk memulihkannya"
            raise InputError.of(message, remedy=remedy, kode="simpanan-sudah-berisi")
        if upload is None:
            raise InputError.of("berkas cadangan belum dipilih", kode="berkas-tidak-ditemukan")
        inventory = restore_upload(desk_of(request).office(), upload.filename or "", upload.file, who.name)
    except InputError as error:
        can_retry = error.problems[0].kode not in ("simpanan-sudah-berisi", "pemulihan-belum-selesai")
        return HTMLResponse(rendered("pemulihan.html", salah=error.problems, dapat_diulang=can_retry), 422)
    return HTMLResponse(rendered("pemulihan.html", salah=(), isi=inventory))
