from datetime import UTC, datetime

import pytest
from starlette.testclient import TestClient

from pbj_rules import Desk
from tests.app.offices import borrow_office
from tests.app.web.application import ADDRESS, KEY, create_app


@pytest.fixture
def office(tmp_path_factory):
    with borrow_office(tmp_path_factory) as borrowed:
        yield borrowed


@pytest.fixture
def desk(office):
    return Desk(lambda: office, lambda: datetime(2026, 12, 22, tzinfo=UTC))


@pytest.fixture
def client(desk):
    return TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
