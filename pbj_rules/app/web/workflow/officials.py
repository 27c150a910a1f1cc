"""The officials of a package: their terms, and handing a post over."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Annotated, Any, Final

from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import JSONResponse, RedirectResponse

from pbj_rules.app.packages.places import entries_in
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.api import respond_with, sent
from pbj_rules.app.web.describing import WRITING, gives, takes
from pbj_rules.app.web.rendering import describe_problem, page
from pbj_rules.app.workflow.officials import find_post, plan_term
from pbj_rules.documents.papers.parties import describe_vacancy
from pbj_rules.engine.case.terms import TEAM
from pbj_rules.errors import InputError, Problem, Refusal
from pbj_rules.inputs.shapes import Anything, Day, Field, Integer, MapOf, Record, Text
from pbj_rules.values.parse import parse_value

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
_HANDOVER: Final = Record(
    {
        "peran": Field(Text(), True, "mis. ppk"),
        "pejabat": Field(MapOf(Anything()), True, "nama, nip dan lainnya, seperti dalam berkas kasus"),
        "mulai": Field(Day(), True, "hari pertama menjabat"),
        "anggota": Field(Integer(1, 1000), False, "nomor urut anggota Pokja yang digantikan"),
    }
)
Typed = Annotated[str, Form()]
Texts = Annotated[tuple[str, ...], Form()]
Position = Annotated[int, Form()]


@ROUTES.post("/api/kasus/{kasus}/pejabat", responses=gives("paket") | WRITING, openapi_extra=takes(_HANDOVER.schema()))
def replace_official(
    request: Request, who: Asking, kasus: int, given: Annotated[dict[str, Any], sent(_HANDOVER)]
) -> JSONResponse:
    """Hands a post to a successor from a date on."""
    desk = desk_of(request)
    package = desk.replace_official(kasus, who.name, given["peran"], given["pejabat"], given["mulai"], given["anggota"])
    return respond_with(package)


@ROUTES.get("/paket/{number}/pejabat", include_in_schema=False)
def show_officials(request: Request, _: Asking, number: int, peran: str = "") -> Response:
    """All posts, or one with its forms."""
    return _render(request, number, peran)


@ROUTES.post("/paket/{number}/pejabat", include_in_schema=False)
def hand_over(
    request: Request,
    who: Asking,
    number: int,
    peran: Typed,
    mulai: Typed = "",
    kolom: Texts = (),
    nilai: Texts = (),
    anggota: Position = 0,
) -> Response:
    """Stores a successor; what was typed stays if it is refused."""
    person = {key: text.strip() for key, text in zip(kolom, nilai, strict=False) if text.strip()}
    with Refusal() as refusal:
        if (since := _parse_day(request, mulai)) is None:
            raise InputError.of("hari pertama menjabat belum diisi", kode="kunci-wajib-tidak-ada")
        desk_of(request).replace_official(number, who.name, peran, person, since, anggota or None)
        return RedirectResponse(f"/paket/{number}/pejabat?peran={peran}", 303)
    return _render(request, number, peran, refusal.problems, {**person, "mulai": mulai, "anggota": anggota})


@ROUTES.post("/paket/{number}/pejabat/masa", include_in_schema=False)
def set_term(
    request: Request, who: Asking, number: int, peran: Typed, ke: Position, mulai: Typed = "", selesai: Typed = ""
) -> Response:
    """Corrects the dates of one holder."""
    with Refusal() as refusal:
        first, last = _parse_day(request, mulai), _parse_day(request, selesai)
        desk_of(request).fill_by(number, who.name, lambda now: plan_term(now, peran, ke, first, last))
        return RedirectResponse(f"/paket/{number}/pejabat?peran={peran}", 303)
    return _render(request, number, peran, refusal.problems)


def _parse_day(request: Request, text: str) -> date | None:
    day: date | None = parse_value("tanggal", text, today=desk_of(request).now().date())
    return day


def _render(
    request: Request, number: int, role: str, problems: Sequence[Problem] = (), typed: Mapping[str, Any] | None = None
) -> Response:
    package = desk_of(request).package(number)
    titles = package.office.templates.fields.roles
    days = (package.case.tanggal, *(one.context["tanggal"] for one in package.drafts.values()))
    start = min(day for day in days if isinstance(day, date))
    posts = [find_post(package, one) for one in ([role] if role else titles)]
    vacancies = [
        describe_vacancy(post, day, titles[post.role])
        for post in posts
        for day in (start, *post.list_changes(start))
        if post.terms and not post.find_holders(day)
    ]
    return page(
        request,
        "pejabat.html",
        422 if problems else 200,
        paket=package,
        peran=role,
        tim=role == TEAM,
        sebutan=titles,
        jabatan=posts,
        lowong=vacancies,
        kolom=entries_in(package, f"pejabat.{role}"),
        salah=[describe_problem(one) for one in problems],
        diketik=typed or {},
    )
