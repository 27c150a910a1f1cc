"""The API's route to the event log."""

from __future__ import annotations

from typing import Annotated, Final

from fastapi import APIRouter, Query, Request
from fastapi.responses import JSONResponse

from pbj_rules.app.packages.listing import MAX_PAGE_SIZE, PAGE_SIZE
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.describing import READING, gives
from pbj_rules.app.web.schema_parts import CREDENTIAL

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/api")
_TEXT: Final = {"type": "string"}
_DETAILS: Final = {
    "revisi": {"type": "integer", "description": "revisi paket sesudah peristiwa ini"},
    "tempat": {"type": "array", "items": _TEXT, "description": "yang berubah; tidak ada bila lebih dari 100"},
    "membatalkan": {"type": "integer", "description": "revisi yang diurungkan"},
    **dict.fromkeys(("nama_kasus", "naskah", "nomor", "koreksi", "usulan"), _TEXT),
}
_EVENT: Final = {
    "type": "object",
    "properties": {
        "id": _TEXT | {"description": "juga dapat dipakai sebagai `sesudah`"},
        "jenis": _TEXT | {"description": "mis. `paket-diubah` atau `naskah-terbit`; abaikan yang tidak dikenal"},
        "waktu": _TEXT | {"format": "date-time"},
        "oleh": _TEXT,
        "kasus": {"type": ["string", "null"], "description": "id paket"},
        "rincian": {"type": "object", "properties": _DETAILS, "additionalProperties": True},
        "kunci": CREDENTIAL,
    },
    "required": ["id", "jenis", "waktu", "oleh", "kasus", "rincian"],
}
_PAGE: Final = {
    "type": "object",
    "properties": {"peristiwa": {"type": "array", "items": _EVENT}, "berikut": _TEXT},
    "required": ["peristiwa", "berikut"],
}


@ROUTES.get("/peristiwa", responses=gives(_PAGE) | READING)
def list_events(
    request: Request,
    _: Asking,
    sesudah: Annotated[str, Query(description="`berikut` dari jawaban sebelumnya; tanpa ini, dari awal")] = "",
    batas: Annotated[int, Query(description=f"satu halaman memuat paling banyak {MAX_PAGE_SIZE}")] = PAGE_SIZE,
) -> JSONResponse:
    """List what happened in the office, oldest first. `berikut` is never null, so a client can poll with it."""
    return JSONResponse(desk_of(request).events(sesudah, batas).to_dict())
