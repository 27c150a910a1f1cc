"""The application: what it is made of."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import Path
from typing import Final

from fastapi import FastAPI
from fastapi.staticfiles import StaticFiles

from pbj_rules.desk import Desk
from pbj_rules.version import VERSION
from pbj_rules.web import (
    api,
    blacklist,
    importing,
    legal,
    packages,
    papers,
    people,
    regulation,
    repair,
    schedules,
    templates,
)
from pbj_rules.web.access import Entrance
from pbj_rules.web.guarding import Guard
from pbj_rules.web.people import Tries
from pbj_rules.web.refusing import REFUSALS

__all__ = ["application"]

HERE: Final = Path(__file__).parent
PARTS: Final = (api, blacklist, importing, legal, packages, papers, people, regulation, repair, schedules, templates)


def application(
    desk: Desk, key: str, owner: str, *, names: Collection[str] = (), login: str = "", proxy: str = ""
) -> FastAPI:
    """The application for the packages of a desk. ``key``: lets whoever started it in, under the name ``owner``.

    ``names``: see `Guard`; ``login``, ``proxy``: see `Entrance`.
    """
    app = FastAPI(
        title="pbj-rules",
        version=VERSION,
        openapi_url=None,  # api.py gives it to whoever has a key, with the cases of the office
        exception_handlers=REFUSALS,
    )
    app.add_middleware(Guard, names=names)
    app.state.desk, app.state.tries = desk, Tries()
    app.state.entrance = Entrance(desk.office().store, desk.now, key, owner, login, proxy)
    for part in PARTS:
        app.include_router(part.ROUTES)
    app.mount("/static", StaticFiles(directory=HERE / "static"), name="static")
    return app
