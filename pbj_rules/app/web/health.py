"""The health check, for monitors and load balancers."""

from __future__ import annotations

from asyncio import shield, wait_for, wrap_future
from concurrent.futures import Future
from threading import Thread
from typing import Final

from fastapi import APIRouter, Request
from fastapi.responses import JSONResponse

from pbj_rules.app.web.access import entrance_of, get_office
from pbj_rules.app.web.describing import OUTAGE, gives
from pbj_rules.app.web.schema_parts import describe_object
from pbj_rules.office.health import require_writable
from pbj_rules.store.faults import refused

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/api")
_SECONDS: Final = 10


@ROUTES.get("/sehat", responses=gives(describe_object(keadaan={"const": "sehat"})) | OUTAGE)
async def check_health(request: Request) -> JSONResponse:
    """Whether the server answers and its store can save; asks for no key."""
    state = request.app.state
    probe: Future[None] | None = getattr(state, "probe", None)
    if probe is None or probe.done():  # one at a time: a frozen database would keep a thread for each
        probe = state.probe = Future()
        Thread(target=_run_probe, args=(request, probe), name="pbj-sehat", daemon=True).start()
    try:
        await wait_for(shield(wrap_future(probe)), _SECONDS)
    except TimeoutError:
        raise refused(entrance_of(request).store.address, f"simpanan tidak menjawab dalam {_SECONDS} detik") from None
    return JSONResponse({"keadaan": "sehat"})


def _run_probe(request: Request, probe: Future[None]) -> None:
    try:
        require_writable(store := entrance_of(request).store)
        office = get_office(request)
        _ = office.profile
        if store.exists():
            office.verify_folder(always=True)
    except Exception as error:
        probe.set_exception(error)
    else:
        probe.set_result(None)
