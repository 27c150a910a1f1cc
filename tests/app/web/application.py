"""The application as the tests create it, with its address, key and time."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from fastapi import FastAPI
from starlette.routing import BaseRoute

from pbj_rules.app.desk import Desk
from pbj_rules.app.web.app import application
from tests.app.web.answers import validate_answers

NOW = datetime(2020, 4, 1, 9, 30, tzinfo=UTC)
KEY = "kunci-untuk-uji"
ADDRESS = "http://127.0.0.1:8731"
_ROUTES: list[BaseRoute] = []


def create_app(desk: Desk, owner: str = "Staf Contoh", **options: Any) -> FastAPI:
    """Create an application without background work."""
    return share_routes(application(desk, KEY, owner, **options))


def share_routes(app: FastAPI) -> FastAPI:
    """Give an application the routes of the first, which FastAPI is slow to compile, and validate its answers."""
    if not _ROUTES:
        _ROUTES.extend(app.router.routes)
    app.router.routes[:] = _ROUTES
    return validate_answers(app)
