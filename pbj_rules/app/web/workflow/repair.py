"""The page of a package that cannot be shown, where it is repaired. It reads only the stored file and its history."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Annotated, Final

from fastapi import APIRouter, Form, HTTPException, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.desk import Desk
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.repair import list_suspects, parse_corrections
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.rendering import page
from pbj_rules.errors import Problem, Refusal
from pbj_rules.inputs.places import value_at

__all__ = ["ROUTES", "show_repair"]

ROUTES: Final = APIRouter(include_in_schema=False)
Texts = Annotated[tuple[str, ...], Form()]


def show_repair(
    request: Request, package: Package, refused: Sequence[Problem] = (), typed: Mapping[str, str] | None = None
) -> Response:
    """Return the page with the values that the faults name, else with those changed last.

    ``refused``, ``typed``: of an attempt that did not mend it.
    """
    desk: Desk = desk_of(request)
    file, history = package.stored.file, desk.history(package.stored.id)
    named = list(dict.fromkeys(one.path for one in (*package.faults, *refused) if one.path and not one.file))
    values = list_suspects(file, named or list(history[0].values)) | dict(typed or {})
    return page(
        request,
        "perbaiki.html",
        422,
        nomor=package.stored.id,
        nama=value_at(file, "paket.nama") or file["kasus"],
        masalah=refused or package.faults,
        isian=values,
        bagian=[place for place in named if place not in values],
        terbit=desk.list_issued(package.stored.id),
        berubah=len(history) > 1,
    )


@ROUTES.post("/paket/{number}/perbaiki")
def repair(
    request: Request, who: Asking, number: int, tempat: Texts = (), nilai: Texts = (), hapus: Texts = ()
) -> Response:
    """Store the corrections together: a file is only taken when all of it can be read."""
    if len(tempat) != len(nilai):
        raise HTTPException(400)
    desk: Desk = desk_of(request)
    texts = dict(zip(tempat, nilai, strict=True))
    with Refusal() as refusal:
        desk.fill_by(number, who.name, lambda now: parse_corrections(now.stored.file, texts, hapus))
        return RedirectResponse(f"/paket/{number}", 303)
    return show_repair(request, desk.package(number), refusal.problems, texts)
