"""The pages and API calls for what follows an ending: a new round, cancelling, archiving and reopening."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Annotated, Any, Final

from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import JSONResponse, RedirectResponse

from pbj_rules.app.desk import Desk
from pbj_rules.app.packages.endings import ARCHIVED, CANCELLED
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.work import find_work
from pbj_rules.app.web.access import Asking, Requested, desk_of
from pbj_rules.app.web.api import SeenRevision, respond_with, sent
from pbj_rules.app.web.describing import READING, WRITING, gives, takes
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.app.web.schema_parts import (
    INTEGER,
    TEXTS,
    allow_null,
    describe_list,
    describe_object,
)
from pbj_rules.app.workflow.closing import REOPENED, describe_reopening, list_payments
from pbj_rules.documents.fields.conclusions import find_triggered
from pbj_rules.errors import Refusal
from pbj_rules.inputs import node_from_python
from pbj_rules.inputs.shapes import Choice, Either, Field, Flag, MapOf, Record, Text, parse_shape

ROUTES: Final = APIRouter()
Typed = Annotated[str, Form()]
Revision = Annotated[int | None, Form()]
_STATES: Final = Choice((CANCELLED, ARCHIVED, REOPENED))
_PAID: Final = Either(lambda node: MapOf(Flag()) if isinstance(node.value, dict) else Flag(), (Flag(), MapOf(Flag())))
_STATE: Final = Record(
    {
        "keadaan": Field(_STATES, True, "keadaan baru"),
        "alasan": Field(Text(), True, "alasan"),
        "dibayar": Field(
            _PAID, False, "pada pembatalan: apakah pembayaran yang terbit dibayarkan; semua, atau tiap naskah"
        ),
    }
)
_STEP: Final = Record({"langkah": Field(Text(), True, "id langkah"), "alasan": Field(Text(), False, "alasan")})
_ROUNDS: Final = describe_object(
    putaran=INTEGER,
    akhir=allow_null(describe_object("judul", langkah=describe_list("id", "jenis", "judul", "keterangan"))),
    sebelumnya=describe_list(
        *("akhir", "langkah", "judul", "alasan", "oleh", "kapan"),
        nomor=INTEGER,
        revisi=INTEGER,
        keputusan=describe_list("id", "nilai", "baris", "dasar", "kutipan", "judul", "hasil", "fakta", "sumber"),
        tidak_terbit=TEXTS,
    ),
)
_CHANGED: Final = gives("paket") | WRITING


def describe_ending(desk: Desk, package: Package) -> dict[str, Any]:
    """Return the values of `_akhir.html` and `_pekerjaan.html`."""
    closed, fields = package.stored.closed, package.office.templates.fields
    work = find_work(package)
    return {
        "akhir": work.ending,
        "kerja": work,
        "hari_ini": desk.now().date(),
        "penutup": [fields.papers[paper] for paper in find_triggered(package.evaluated, fields)],
        "putaran": desk.rounds.list(package.id),
        "ditutup": next(one for one in desk.history(package.id) if one.act == closed) if closed else None,
    }


@ROUTES.get("/paket/{number}/putaran", include_in_schema=False)
def show_rounds(request: Request, package: Requested) -> Response:
    """The ended rounds, with their decisions and papers."""
    desk = desk_of(request)
    rounds = desk.rounds.list(package.id)
    is_fresh = rounds and not any(one.issued and one.revision > rounds[-1].revisi for one in desk.history(package.id))
    values = {"putaran": rounds, "semua": desk.list_issued(package.id), "dapat_ditarik": is_fresh}
    return page(request, "putaran.html", paket=package, nomor=package.id, waktu=datetime.fromisoformat, **values)


@ROUTES.get("/paket/{number}/putaran/baru", include_in_schema=False)
def preview_round(request: Request, package: Requested, langkah: str = "") -> Response:
    """What a new round keeps and what it ends."""
    rounds = desk_of(request).rounds
    ending = rounds.find_ending(package.id)
    if ending is None or langkah not in ending.langkah:  # a stale link: somebody has taken the next step
        return RedirectResponse(f"/paket/{package.id}", 303)
    values = {"akibat": rounds.preview(package.id, langkah), "ke": len(rounds.list(package.id)) + 1}
    return page(request, "putaran_baru.html", paket=package, langkah=langkah, **values)


@ROUTES.post("/paket/{number}/putaran/baru", include_in_schema=False)
def submit_round(
    request: Request, who: Asking, number: int, langkah: Typed = "", alasan: Typed = "", revisi: Revision = None
) -> Response:
    """Start the next round."""
    desk_of(request).rounds.start(number, who.name, langkah, alasan, revisi)
    return RedirectResponse(f"/paket/{number}", 303)


@ROUTES.post("/paket/{number}/putaran/urung", include_in_schema=False)
def submit_withdrawal(request: Request, who: Asking, number: int, revisi: Revision = None) -> Response:
    """Return to the previous round."""
    desk_of(request).rounds.withdraw(number, who.name, revisi)
    return RedirectResponse(f"/paket/{number}", 303)


@ROUTES.get("/paket/{number}/keadaan", include_in_schema=False)
def show_state(request: Request, package: Requested, keadaan: str = "") -> Response:
    """Ask for the reason to close or reopen a package."""
    return _render_state(request, package, 200, dipilih=keadaan, alasan="", salah="")


@ROUTES.post("/paket/{number}/keadaan", include_in_schema=False)
def submit_state(
    request: Request,
    who: Asking,
    package: Requested,
    keadaan: Typed = "",
    alasan: Typed = "",
    dibayar: Annotated[Sequence[str], Form()] = (),
) -> Response:
    """Close or reopen a package. ``dibayar``: for each issued payment, its name and `=ya` or `=tidak`."""
    paid = {name: answer == "ya" for name, _, answer in (one.partition("=") for one in dibayar) if answer}
    with Refusal() as refusal:
        _find_action(desk_of(request), keadaan, paid)(package.id, who.name, alasan, None)
        return RedirectResponse(f"/paket/{package.id}", 303)
    problem = describe_problem(refusal.problems[0])
    return _render_state(request, package, 422, dipilih=keadaan, alasan=alasan, salah=problem, dijawab=dibayar)


def _render_state(request: Request, package: Package, status: int, **values: Any) -> Response:
    tasks = () if package.faults else find_work(package).tasks
    values = {"dijawab": (), "pembayaran": list_payments(package), "hari_ini": desk_of(request).now().date(), **values}
    with desk_of(request).open_access() as access:
        line = access.kept.purchases.get_line(package.id) if package.stored.closed == CANCELLED else None
        overdraft = describe_reopening(access, package.stored, line)
    return page(request, "keadaan.html", status, paket=package, sisa=tasks, melebihi=overdraft, **values)


@ROUTES.get("/api/kasus/{kasus}/putaran", responses=gives(_ROUNDS) | READING)
def list_rounds(request: Request, _: Asking, kasus: int) -> JSONResponse:
    """The number of the current round, its ending with the next steps, and the earlier rounds."""
    rounds = desk_of(request).rounds
    ending, earlier = rounds.find_ending(kasus), [one.to_dict() for one in rounds.list(kasus)]
    return JSONResponse({"putaran": len(earlier) + 1, "akhir": ending and ending.to_dict(), "sebelumnya": earlier})


@ROUTES.post("/api/kasus/{kasus}/putaran", responses=_CHANGED, openapi_extra=takes(_STEP.schema()))
def start_round(
    request: Request, who: Asking, kasus: int, given: Annotated[dict[str, Any], sent(_STEP)], seen: SeenRevision
) -> JSONResponse:
    """Start the next round with a step that the ending offers."""
    reason = given.get("alasan") or ""
    return respond_with(desk_of(request).rounds.start(kasus, who.name, given["langkah"], reason, seen))


@ROUTES.post("/api/kasus/{kasus}/putaran/urung", responses=_CHANGED)
def withdraw_round(request: Request, who: Asking, kasus: int, seen: SeenRevision) -> JSONResponse:
    """Return to the previous round, unless this one has issued a paper."""
    return respond_with(desk_of(request).rounds.withdraw(kasus, who.name, seen))


@ROUTES.post("/api/kasus/{kasus}/keadaan", responses=_CHANGED, openapi_extra=takes(_STATE.schema()))
def set_state(
    request: Request, who: Asking, kasus: int, given: Annotated[dict[str, Any], sent(_STATE)], seen: SeenRevision
) -> JSONResponse:
    """Cancel, archive or reopen a package."""
    action = _find_action(desk_of(request), given["keadaan"], given.get("dibayar"))
    return respond_with(action(kasus, who.name, given["alasan"], seen))


def _find_action(
    desk: Desk, state: str, paid: bool | Mapping[str, bool] | None
) -> Callable[[int, str, str, int | None], Package]:
    actions: dict[str, Callable[[int, str, str, int | None], Package]] = {
        CANCELLED: partial(desk.closing.cancel, paid=paid),
        ARCHIVED: desk.closing.archive,
        REOPENED: desk.closing.reopen,
    }
    return actions[parse_shape(_STATES, node_from_python(state), None, path="keadaan")]
