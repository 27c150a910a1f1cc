"""Stops a server that was started with ``--buka``, which may have no terminal."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Annotated, Final

from attrs import frozen
from fastapi import APIRouter, Depends, HTTPException, Request, Response
from fastapi.responses import HTMLResponse

from pbj_rules.app.web.access import require_operator
from pbj_rules.app.web.rendering import rendered

__all__ = ["ROUTES", "Desktop"]

ROUTES: Final = APIRouter(include_in_schema=False)


@frozen
class Desktop:
    """What the page does in place of a terminal: it stops the server, and shows the notes of its start."""

    stop: Callable[[], None]
    notes: Sequence[str]


def _find_desktop(request: Request) -> Desktop:
    desktop: Desktop | None = request.app.state.desktop
    if desktop is None:
        raise HTTPException(404)
    require_operator(request)
    return desktop


_Operated = Annotated[Desktop, Depends(_find_desktop)]


@ROUTES.get("/berhenti")
def confirm_stop(_: _Operated) -> Response:
    return HTMLResponse(rendered("berhenti.html"))


@ROUTES.post("/berhenti")
def stop_server(desktop: _Operated) -> Response:
    desktop.stop()
    return HTMLResponse(rendered("dihentikan.html"))
