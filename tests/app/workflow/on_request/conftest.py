from datetime import UTC, datetime

import pytest
from attrs import evolve

from pbj_rules import Office
from tests.app.workflow.on_request.cases import WHO, load_planning
from tests.support.staff import staff_office

NOW = datetime(2020, 12, 21, 3, tzinfo=UTC)


@pytest.fixture
def desk(desk):
    """A desk on a day after every paper of these cases."""
    return evolve(desk, now=lambda: NOW)


@pytest.fixture
def planning(desk):
    """Package 1, which has not asked for its decree."""
    return desk.begin(load_planning(), WHO)


@pytest.fixture
def staffed(desk, monkeypatch):
    """An account for each role."""
    return evolve(staff_office(Office(desk.office()), monkeypatch), now=lambda: NOW)
