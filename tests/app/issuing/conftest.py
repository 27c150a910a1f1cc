"""The office of the road tender, and a program that calls it."""

import shutil
from datetime import UTC, datetime

import pytest
from attrs import evolve
from starlette.testclient import TestClient

from pbj_rules import Desk
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.documents.bidders.tender import INPUTS


@pytest.fixture
def award_desk(tmp_path):
    shutil.copy(INPUTS / "profil.yaml", tmp_path)
    return evolve(Desk.open(tmp_path), now=lambda: datetime(2026, 5, 4, tzinfo=UTC))


@pytest.fixture
def client(desk):
    return TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
