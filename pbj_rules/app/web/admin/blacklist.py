"""The page of the office's blacklist, and the forms that settle its entries in a package."""

from __future__ import annotations

from functools import partial
from typing import Annotated, Any, Final

from attrs import evolve
from fastapi import APIRouter, Form, Request, Response, UploadFile
from fastapi.responses import RedirectResponse

from pbj_rules.app.admin.blacklist import LostSanctionsError, import_blacklist, summarize_blacklist
from pbj_rules.app.web.access import Asking, Managing, actor_of, desk_of
from pbj_rules.app.web.rendering import page
from pbj_rules.app.workflow.screening import contest_screening, reset_screening
from pbj_rules.engine.sanctions.blacklist import Blacklist
from pbj_rules.engine.sanctions.notices import list_warnings
from pbj_rules.errors import Refusal
from pbj_rules.importing.tables.cells import Limits
from pbj_rules.importing.tables.rivals import Choice
from pbj_rules.importing.tables.sources import open_source
from pbj_rules.values.parse import parse_value

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(include_in_schema=False)
_LIMITS: Final = Limits(rows=100_000, unpacked=250_000_000)
Text = Annotated[str, Form()]


@ROUTES.get("/daftar-hitam")
def show_list(request: Request, _: Asking) -> Response:
    """The list in use, and the form for a newer one."""
    return _render(request, desk_of(request).office().current_blacklist)


@ROUTES.post("/daftar-hitam")
def upload_list(
    request: Request, _: Managing, berkas: UploadFile, tanggal: Text = "", kolom: Text = "", hilang: Text = ""
) -> Response:
    """Import a list and show the account. ``hilang``: how many running sanctions the old list may lose."""
    desk = desk_of(request)
    office, today = desk.office(), desk.now().date()
    lost = 0
    with Refusal() as refusal:
        accepted = parse_value("jumlah", hilang) or 0
        day = parse_value("tanggal", tanggal, today=today)
        source = open_source(berkas.file.read(), name=berkas.filename or "", limits=_LIMITS)
        columns = tuple(filter(None, map(str.strip, kolom.split(","))))
        source = evolve(source, choice=Choice(columns, "tulis huruf kolom yang dipakai, lalu pilih lagi berkasnya"))
        try:
            by = actor_of(request)
            blacklist, account = import_blacklist(office, source, day, today, by, accepted_losses=accepted)
        except LostSanctionsError as error:
            lost = error.count
            raise
    if refusal.problems:
        typed = {"tanggal": tanggal, "kolom": kolom}
        return _render(request, office.current_blacklist, 422, salah=refusal.problems, hilang=lost, **typed)
    return _render(request, blacklist, laporan=account)


@ROUTES.post("/paket/{number}/daftar-hitam")
def settle_doubt(request: Request, who: Asking, number: int, kode: Text, nilai: Text = "") -> Response:
    """Stores whether an entry is about a bidder; without a value, withdraws the answer."""
    desk_of(request).fill(number, who.name, {f"jawaban_daftar_hitam.{kode}": nilai or None})
    return RedirectResponse(f"/paket/{number}", 303)


@ROUTES.post("/paket/{number}/daftar-hitam/bantah")
def contest_sanction(request: Request, who: Asking, number: int, alasan: Text = "") -> Response:
    """Stores why the applicant's sanction does not count."""
    desk_of(request).fill_by(number, who.name, partial(contest_screening, reason=alasan))
    return RedirectResponse(f"/paket/{number}", 303)


@ROUTES.post("/paket/{number}/daftar-hitam/ulang")
def screen_again(request: Request, who: Asking, number: int) -> Response:
    """Decides the applicant anew, by the current list."""
    desk_of(request).fill_by(number, who.name, reset_screening)
    return RedirectResponse(f"/paket/{number}", 303)


def _render(request: Request, blacklist: Blacklist | None, status: int = 200, **values: Any) -> Response:
    desk = desk_of(request)
    shown = {
        "ringkasan": summarize_blacklist(blacklist) if blacklist else (),
        "peringatan": [*list_warnings(blacklist.source, desk.now().date())] if blacklist else (),
        "berfolder": desk.office().folder is not None,
    }
    return page(
        request,
        "daftar_hitam.html",
        status,
        **{"salah": (), "laporan": (), "tanggal": "", "kolom": "", "hilang": 0, **shown, **values},
    )
