"""An office with its page, as `pbj serve` opens it."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import pytest
from fastapi import FastAPI
from starlette.routing import BaseRoute
from starlette.testclient import TestClient

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.app.web.app import application
from pbj_rules.cli.main import main
from pbj_rules.office.store import people

NOW = datetime(2020, 4, 1, 9, 30, tzinfo=UTC)
KEY = "kunci-untuk-uji"
ADDRESS = "http://127.0.0.1:8731"
_ROUTES: list[BaseRoute] = []


def create_app(desk: Desk) -> FastAPI:
    """Create an application with its own state and shared routes, which FastAPI is slow to compile."""
    app = application(desk, KEY, "Staf Contoh")
    if not _ROUTES:
        _ROUTES.extend(app.router.routes)
    app.router.routes[:] = _ROUTES
    return app


@pytest.fixture(autouse=True)
def cheap_passwords(monkeypatch: pytest.MonkeyPatch) -> None:
    """Lower the cost of scrypt; tests/office/store/test_people.py runs the real one."""
    monkeypatch.setattr(people, "_COST", (16, 8, 1))


@pytest.fixture
def desk(tmp_path: Path) -> Desk:
    assert main(["init", str(tmp_path / "kantor")]) == 0
    office = Office.open(tmp_path / "kantor")
    return Desk(lambda: office, lambda: NOW)


@pytest.fixture
def program(desk: Desk) -> TestClient:
    """A program with the key."""
    return TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})


@pytest.fixture
def browser(desk: Desk) -> TestClient:
    """A browser that has opened nothing yet."""
    return TestClient(create_app(desk), ADDRESS)
