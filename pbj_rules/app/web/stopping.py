"""Stops a server that was started with ``--buka``, which may have no terminal."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Annotated, Final

from attrs import frozen
from fastapi import APIRouter, Depends, HTTPException, Request, Response
from fastapi.responses import HTMLResponse

from pbj_rules.app.web.access import require_operator
from pbj_rules.app.web.rendering import rendered

__all__ = ["ROUTES", "Console"]

ROUTES: Final = APIRouter(include_in_schema=False)


@frozen
class Console:
    """What the page does in place of a terminal: it stops the server, and shows the notes of its start."""

    stop: Callable[[], None]
    notes: Sequence[str]


def _find_console(request: Request) -> Console:
    console: Console | None = request.app.state.console
    if console is None:
        raise HTTPException(404)
    require_operator(request)
    return console


_Operated = Annotated[Console, Depends(_find_console)]


@ROUTES.get("/berhenti")
def confirm_stop(_: _Operated) -> Response:
    return HTMLResponse(rendered("berhenti.html"))


@ROUTES.post("/berhenti")
def stop_server(console: _Operated) -> Response:
    console.stop()
    return HTMLResponse(rendered("dihentikan.html"))
