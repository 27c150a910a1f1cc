from datetime import UTC, datetime

import pytest
from attrs import evolve
from starlette.testclient import TestClient

from pbj_rules import Desk
from pbj_rules.office.setup import create_blank_office
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.sittings.readers import Reader
from tests.app.web.sittings.walker import set_up_office

NOW = datetime(2026, 12, 30, 3, tzinfo=UTC)


@pytest.fixture
def new_desk(tmp_path):
    """The desk of an office that was set up through its pages, under national law."""
    create_blank_office(tmp_path / "kantor")
    desk = evolve(Desk.open(tmp_path / "kantor"), now=lambda: NOW)
    set_up_office(connect(desk))
    return desk


@pytest.fixture
def reader(new_desk):
    return connect(new_desk)


def connect(desk, key=KEY):
    return Reader(TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {key}"}))
