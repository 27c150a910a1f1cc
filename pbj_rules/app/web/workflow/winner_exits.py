"""The page on which staff record that a winner has left. Programs set ``penyedia[N].keluar`` like any value."""

from __future__ import annotations

from typing import Annotated, Final

from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.permissions.access import require_reason
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.engine.case.exits import EXIT
from pbj_rules.errors import InputError, Refusal

ROUTES: Final = APIRouter(include_in_schema=False)
Typed = Annotated[str, Form()]
Number = Annotated[int, Form()]


@ROUTES.get("/paket/{number}/pemenang")
def show_winner(request: Request, _: Asking, number: int) -> Response:
    return _render(request, number)


@ROUTES.post("/paket/{number}/pemenang")
def submit_exit(
    request: Request,
    who: Asking,
    number: int,
    ke: Number,
    revisi: Number,
    tanggal: Typed = "",
    sebab: Typed = "",
    tarik: Typed = "",
) -> Response:
    """Record an exit, or with ``tarik`` take it back."""
    with Refusal() as refusal:
        if not tarik and not tanggal.strip():
            raise InputError.of(
                "tanggalnya belum diisi", expected="tanggal surat pengunduran diri, atau hari sanksinya diketahui"
            )
        record = None if tarik else {"tanggal": tanggal, "sebab": require_reason(sebab)}
        desk_of(request).fill(number, who.name, {f"penyedia[{ke}].{EXIT}": record}, revisi)
        return RedirectResponse(f"/paket/{number}", 303)
    return _render(request, number, 422, describe_problem(refusal.problems[0]), tanggal, sebab)


def _render(
    request: Request, number: int, status: int = 200, refusal: str = "", day: str = "", cause: str = ""
) -> Response:
    package = desk_of(request).package(number)
    return page(request, "pemenang.html", status, paket=package, tolakan=refusal, tanggal=day, sebab=cause)
