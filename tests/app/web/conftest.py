"""An office with its page, as `pbj serve` opens it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import nullcontext
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from fastapi import FastAPI
from starlette.routing import BaseRoute
from starlette.testclient import TestClient

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.app.web.app import application
from pbj_rules.cli.init import write_office
from pbj_rules.office.store import people
from tests.app.offices import borrow_office
from tests.app.web.answers import validate_answers
from tests.app.web.clock import fix_clock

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


@pytest.fixture(autouse=True)
def cheap_passwords(monkeypatch: pytest.MonkeyPatch) -> None:
    """Lower the cost of scrypt; tests/office/store/test_people.py runs the real one."""
    monkeypatch.setattr(people, "_COST", (16, 8, 1))


@pytest.fixture(autouse=True)
def fixed_clock(request: pytest.FixtureRequest) -> Iterator[None]:
    """Stop the clock for a test in Chromium, because the page questions days off and dates outside the budget year."""
    needs_browser = any("Chromium" in mark.args for mark in request.node.iter_markers("needs"))
    if not needs_browser:
        yield
        return
    own_time = request.node.get_closest_marker("clock")
    with fix_clock(*own_time.args) if own_time else fix_clock():
        yield


@pytest.fixture
def own_folder(tmp_path: Path) -> Path:
    """A new office without a store, for a test that changes its files; `desk` then opens this one."""
    write_office(tmp_path / "kantor")
    return tmp_path / "kantor"


@pytest.fixture
def desk(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Desk]:
    is_own = "own_folder" in request.fixturenames
    own = nullcontext(Office.open(request.getfixturevalue("own_folder"))) if is_own else None
    with own or borrow_office(tmp_path_factory) as office:
        yield Desk(lambda: office, lambda: NOW)


@pytest.fixture
def program(desk: Desk) -> TestClient:
    """A program with the key."""
    return TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})


@pytest.fixture
def browser(desk: Desk) -> TestClient:
    """A browser that has opened nothing yet."""
    return TestClient(create_app(desk), ADDRESS)
