"""The page of the event log."""

from __future__ import annotations

from datetime import datetime
from typing import Final, Literal

from fastapi import APIRouter, Request, Response

from pbj_rules.app.packages.listing import PAGE_SIZE
from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.app.permissions.loading import load_case
from pbj_rules.app.records.events import AUDITING, read_latest
from pbj_rules.app.records.numbers import name_papers
from pbj_rules.app.web.access import Asking, desk_of
from pbj_rules.app.web.rendering import page
from pbj_rules.inputs.places import value_at

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(include_in_schema=False)


@ROUTES.get("/peristiwa")
def show_events(
    request: Request, who: Asking, hal: Literal["", "kantor", "masuk", "paket"] = "", sebelum: str = ""
) -> Response:
    """List what happened in the office, the latest first."""
    if not who.may & AUDITING:
        raise NotAllowedError.of()
    with desk_of(request).open_access() as access:
        found = read_latest(access, sebelum, PAGE_SIZE + 1, hal)
        files = {case: load_case(access.kept, case).file for case in {one.kasus for one in found} if case}
    return page(
        request,
        "peristiwa.html",
        peristiwa=found[:PAGE_SIZE],
        berikut=found[PAGE_SIZE - 1].id if len(found) > PAGE_SIZE else "",
        hal=hal,
        sebelum=sebelum,
        ada_paket=access.scope is None or any(access.scope.units + access.scope.groups),
        paket={case: value_at(file, "paket.nama") or file["kasus"] for case, file in files.items()},
        peran={name: role.nama for name, role in access.policy.peran.items()},
        naskah=name_papers(access.office),
        zona=desk_of(request).now().tzinfo,  # a command may have logged in the machine's
        baca_waktu=datetime.fromisoformat,
    )
