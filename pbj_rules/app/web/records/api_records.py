"""The API's list, history, register, schedule, review and PDF routes. Each calls one `Desk` operation."""

from __future__ import annotations

from datetime import date
from typing import Annotated, Any, Final

from fastapi import APIRouter, Depends, Query, Request, Response
from fastapi.responses import JSONResponse

from pbj_rules.app.packages.listing import MAX_PAGE_SIZE, PAGE_SIZE
from pbj_rules.app.web.access import Asking, Reviewing, SignedIn, desk_of
from pbj_rules.app.web.api import Draft, RetryKey, SeenRevision, parse_body, respond_with, sent
from pbj_rules.app.web.describing import READING, WORD, WRITING, gives, takes
from pbj_rules.app.web.files import describe_download, send_download
from pbj_rules.app.web.record_schemas import CONSEQUENCES, HISTORY, PACKAGE_LIST, REGISTER, REVIEW
from pbj_rules.app.web.workflow.schedules import MEDIA_TYPES
from pbj_rules.inputs.shapes import Anything, Day, Field, Flag, Integer, Record, Text, TupleOf

__all__ = ["ROUTES", "Filters", "Year"]

ROUTES: Final = APIRouter(prefix="/api")
_PDF: Final = "application/pdf"
_NEW_ANSWER: Final = Record(
    {
        "fakta": Field(Text(), True, "yang sudah dijawab"),
        "nilai": Field(Anything(), True, "jawaban barunya"),
        "kunjungan": Field(Integer(1, 1_000_000), False, "jawaban yang keberapa; bawaan: 1"),
    }
)
_MOVE: Final = Record(
    {
        "baris": Field(Text(), True, "baris, atau id masa tunggu"),
        "kunjungan": Field(Integer(1, 1_000_000), False, "bawaan: 1"),
        "mulai": Field(Day(), False, "tanggal mulai"),
        "selesai": Field(Day(), False, "tanggal selesai"),
    }
)
_COPY: Final = Record(
    {
        "nama": Field(Text(), True, "nama paket baru"),
        "tanggal": Field(Day(), False, "tanggal mulai; tanpa ini, hari ini"),
    }
)
_SIGN_OFF: Final = Record(
    {
        "setuju": Field(Flag(), True, "tidak: paket dikembalikan"),
        "segel": Field(Text(), True, "segel tinjauan yang dibaca"),
        "catatan": Field(Text(blank=True), False, "wajib bila paket dikembalikan"),
        "naskah": Field(TupleOf(Text(), 1), False, "hanya naskah ini; tanpa ini, seluruh paket"),
    }
)
_REVIEW_REQUEST: Final = Record(
    {
        "naskah": Field(TupleOf(Text(), 1), False, "hanya naskah ini; tanpa ini, seluruh paket"),
        "pesan": Field(Text(blank=True), False, "pesan untuk peninjau"),
    }
)
NewAnswer = Annotated[dict[str, Any], sent(_NEW_ANSWER)]
Year = Annotated[int | None, Query(ge=1, le=9999)]


async def _parse_filters(
    cari: Annotated[str, Query(description="awal kata dalam nama, kode, atau perangkat daerah")] = "",
    perihal: str = "",
    tahun: Year = None,
    perangkat_daerah: str = "",
    metode: str = "",
    status: str = "",
    peran: str = "",
    tenggat: Annotated[date | None, Query(description="jatuh tempo pada atau sebelum tanggal ini")] = None,
    tenggat_dari: Annotated[date | None, Query(description="jatuh tempo pada atau sesudah tanggal ini")] = None,
    urut: Annotated[str, Query(description="terbaru, tenggat, tempo, pagu, atau nama")] = "",
    keadaan: str = "",
    pelaku: Annotated[str, Query(description="mempunyai pekerjaan yang dapat dikerjakan hari ini")] = "",
    tempo: Annotated[date | None, Query(description="ada pekerjaan yang jatuh tempo sampai tanggal ini")] = None,
) -> dict[str, Any]:
    about = {"text": cari, "perihal": perihal, "tahun": tahun, "perangkat_daerah": perangkat_daerah, "metode": metode}
    work = {"keadaan": keadaan, "pelaku": pelaku, "tempo": tempo}
    return {
        **about,
        **work,
        "status": status,
        "peran": peran,
        "tenggat": tenggat,
        "tenggat_dari": tenggat_dari,
        "urut": urut,
    }


Filters = Annotated[dict[str, Any], Depends(_parse_filters)]


@ROUTES.get("/kasus", responses=gives(PACKAGE_LIST) | READING)
def search_packages(
    request: Request,
    _: Asking,
    filters: Filters,
    batas: Annotated[int, Query(description=f"satu halaman memuat paling banyak {MAX_PAGE_SIZE}")] = PAGE_SIZE,
    sesudah: Annotated[str, Query(description="`berikut` dari halaman sebelumnya")] = "",
) -> JSONResponse:
    """List packages, by default the newest first."""
    found = desk_of(request).search(limit=batas, after=sesudah, **filters)
    return JSONResponse(found.to_dict())


@ROUTES.post(
    "/kasus/{kasus}/salinan",
    status_code=201,
    responses=gives("paket", 201) | WRITING,
    openapi_extra=takes(_COPY.schema()),
)
def copy_package(request: Request, who: Asking, kasus: int, body: Annotated[dict[str, Any], sent(_COPY)]) -> Response:
    """Create a package with the preparation papers of this one, their dates proposed anew."""
    return respond_with(desk_of(request).copy(kasus, who.name, body["nama"], body.get("tanggal")), 201)


@ROUTES.get("/kasus/{kasus}/riwayat", responses=gives(HISTORY) | READING)
def list_history(request: Request, _: Asking, kasus: int) -> JSONResponse:
    """List who changed what, the latest first."""
    return JSONResponse({"riwayat": [change.to_dict() for change in desk_of(request).history(kasus)]})


@ROUTES.post("/kasus/{kasus}/urung", responses=gives("paket") | WRITING)
def undo_change(request: Request, who: Asking, kasus: int, seen: SeenRevision, key: RetryKey = None) -> JSONResponse:
    """Undo the caller's latest change."""
    return respond_with(desk_of(request).undo(kasus, who.name, seen, key=key))


@ROUTES.put("/kasus/{kasus}/jawaban", responses=gives("paket") | WRITING, openapi_extra=takes(_NEW_ANSWER.schema()))
def change_answer(
    request: Request, who: Asking, kasus: int, body: NewAnswer, seen: SeenRevision, key: RetryKey = None
) -> JSONResponse:
    """Change an answer. Answers to later visits of that question are dropped."""
    return respond_with(desk_of(request).reconsider(kasus, who.name, *_unpack_answer(body), seen, key=key))


@ROUTES.post(
    "/kasus/{kasus}/jawaban/akibat", responses=gives(CONSEQUENCES) | WRITING, openapi_extra=takes(_NEW_ANSWER.schema())
)
def preview_answer(request: Request, _: Asking, kasus: int, body: NewAnswer) -> JSONResponse:
    """Show what changing an answer would do. Nothing is stored."""
    return JSONResponse(desk_of(request).preview_answer(kasus, *_unpack_answer(body)).to_dict())


def _unpack_answer(body: dict[str, Any]) -> tuple[str, int, Any]:
    return body["fakta"], body.get("kunjungan") or 1, body["nilai"]


@ROUTES.get("/kasus/{kasus}/naskah/{paper}.pdf", **describe_download(_PDF))
def download_pdf(request: Request, _: Asking, kasus: int, paper: str, konsep: Draft = False) -> Response:
    """Download the issued paper, else its draft, as PDF. The server needs LibreOffice."""
    return send_download(f"{paper}.pdf", desk_of(request).download(kasus, paper, draft=konsep, pdf=True), _PDF)


@ROUTES.get("/register", responses=gives(REGISTER) | READING)
def read_register(request: Request, _: Asking, tahun: Year = None) -> JSONResponse:
    """List the office's numbers and issued papers."""
    return JSONResponse(desk_of(request).register(tahun))


@ROUTES.get("/kasus/{kasus}/jadwal", responses=gives("jadwal") | READING)
def read_schedule(request: Request, _: Asking, kasus: int) -> JSONResponse:
    """Return the dates of each row and the legal deadlines."""
    return JSONResponse(desk_of(request).schedule(kasus).to_dict())


@ROUTES.post("/kasus/{kasus}/jadwal", responses=gives("paket") | WRITING, openapi_extra=takes(_MOVE.schema()))
def move_stage(
    request: Request, who: Asking, kasus: int, given: Annotated[dict[str, Any], sent(_MOVE)], seen: SeenRevision
) -> JSONResponse:
    """Set the start or end of a stage; with neither, propose them again."""
    stated = {key: value for key, value in given.items() if value is not None}
    return respond_with(desk_of(request).stages.move(kasus, who.name, **stated, seen=seen))


@ROUTES.get("/kasus/{kasus}/jadwal.ics", **describe_download(MEDIA_TYPES["ics"]))
def download_calendar(request: Request, _: Asking, kasus: int) -> Response:
    """Download the schedule for calendar programs."""
    return _send_schedule(request, kasus, "ics")


@ROUTES.get("/kasus/{kasus}/jadwal.xlsx", **describe_download(MEDIA_TYPES["xlsx"]))
def download_workbook(request: Request, _: Asking, kasus: int) -> Response:
    """Download the schedule for Excel."""
    return _send_schedule(request, kasus, "xlsx")


@ROUTES.get("/kasus/{kasus}/jadwal.svg", **describe_download(MEDIA_TYPES["svg"]))
def download_chart(request: Request, _: Asking, kasus: int) -> Response:
    """Download the schedule as a chart."""
    return _send_schedule(request, kasus, "svg")


def _send_schedule(request: Request, number: int, suffix: str) -> Response:
    content = desk_of(request).export_schedule(number, suffix)
    return send_download(f"jadwal-{number}.{suffix}", content, MEDIA_TYPES[suffix])


@ROUTES.get("/kasus/{kasus}/tinjauan", responses=gives(REVIEW) | READING)
def read_review(request: Request, _: Asking, kasus: int, hanya: str = "") -> JSONResponse:
    """Return the legal review: its points, sign-offs, and changes since the latest one. `hanya`: of these papers."""
    return JSONResponse(desk_of(request).review(kasus, hanya.split(",") if hanya else None).to_dict())


@ROUTES.get("/kasus/{kasus}/tinjauan.docx", **describe_download(WORD))
def download_review_sheet(request: Request, _: Asking, kasus: int, hanya: str = "") -> Response:
    """Download the review sheet, to sign on paper. `hanya`: of these papers."""
    review = desk_of(request).review(kasus, hanya.split(",") if hanya else None)
    return send_download(f"lembar-tinjauan-{kasus}.docx", review.sheet().content, WORD)


@ROUTES.post(
    "/kasus/{kasus}/tinjauan/minta", responses=gives("paket") | WRITING, openapi_extra=takes(_REVIEW_REQUEST.schema())
)
def request_review(
    request: Request, who: SignedIn, kasus: int, body: Annotated[dict[str, Any], sent(_REVIEW_REQUEST)]
) -> Response:
    """Ask for a legal review. `GET /api/kasus?pelaku=bagian-hukum` lists the queue."""
    desk = desk_of(request)
    desk.request_review(kasus, who.name, only=body.get("naskah"), note=body.get("pesan") or "")
    return respond_with(desk.package(kasus))


async def _parse_sign_off(request: Request, _: Reviewing) -> Any:
    return await parse_body(request, _SIGN_OFF)


@ROUTES.post("/kasus/{kasus}/tinjauan", responses=gives(REVIEW) | WRITING, openapi_extra=takes(_SIGN_OFF.schema()))
def sign_review(
    request: Request,
    who: Reviewing,
    kasus: int,
    body: Annotated[dict[str, Any], Depends(_parse_sign_off)],
    hanya: str = "",
) -> JSONResponse:
    """Approve the package or some papers, or return them with a note. 412 if `segel` is out of date."""
    note = body.get("catatan") or ""
    only = body.get("naskah") or (hanya.split(",") if hanya else None)
    review = desk_of(request).sign(kasus, who.name, body["segel"], agreed=body["setuju"], note=note, only=only)
    return JSONResponse(review.to_dict())
