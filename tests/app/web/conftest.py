"""An office with its page, as `pbj serve` opens it."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING

import pytest
from starlette.testclient import TestClient

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.cli.init import write_office
from pbj_rules.store import people
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.clock import fix_clock
from tests.app.web.servers import serve, serving
from tests.app.web.viewports import DESK
from tests.support.staff import staff_office

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page


# Chromium itself reports an answer that refuses what was typed, or knows no such page.
REFUSALS = re.compile(r"status of (404|409|422)")


@pytest.fixture(autouse=True)
def cheap_passwords(monkeypatch: pytest.MonkeyPatch) -> None:
    """Lower the cost of scrypt; tests/store/test_people.py runs the real one."""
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
def browser(desk: Desk) -> TestClient:
    """A browser that has opened nothing yet."""
    return TestClient(create_app(desk), ADDRESS)


@pytest.fixture(scope="module")
def served_address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with serving(tmp_path_factory.mktemp("kantor")) as address:
        yield address


@pytest.fixture
def screen(chromium: Browser, served_address: str) -> Iterator[Page]:
    """The page as its owner opens it. Whatever its console calls an error fails the test."""
    errors: list[str] = []
    with chromium.new_context(
        viewport={"width": DESK, "height": 900}, base_url=served_address.partition("?")[0]
    ) as context:
        screen = context.new_page()
        screen.set_default_timeout(60_000)  # the first page compiles the templates
        screen.on("pageerror", lambda error: errors.append(str(error)))
        screen.on("console", lambda said: errors.append(said.text) if said.type == "error" else None)
        screen.goto(served_address)
        yield screen
    assert [error for error in errors if not REFUSALS.search(error)] == []


@pytest.fixture
def staffed(desk, monkeypatch):
    return staff_office(Office(desk.office()), monkeypatch)


@pytest.fixture
def page(chromium, tmp_path):
    write_office(tmp_path / "kantor")
    desk = Desk.open(tmp_path / "kantor")
    with serve(desk) as address, chromium.new_context(base_url=address) as context:
        page = context.new_page()
        page.set_default_timeout(60_000)
        page.goto(f"/?kunci={KEY}")
        yield page
