"""The office of the road tender, and a program that calls it."""

import shutil
from datetime import UTC, datetime

import pytest
from attrs import evolve

from pbj_rules import Desk
from tests.documents.fields.bidders.tender import INPUTS
from tests.support.desk_fixtures import desk_in_december, key_as_client  # noqa: F401


@pytest.fixture
def award_desk(tmp_path):
    shutil.copy(INPUTS / "profil.yaml", tmp_path)
    return evolve(Desk.open(tmp_path), now=lambda: datetime(2026, 5, 4, tzinfo=UTC))
