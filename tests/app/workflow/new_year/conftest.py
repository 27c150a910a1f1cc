from datetime import UTC, datetime

import pytest
from attrs import evolve


@pytest.fixture
def desk(desk):
    """A desk on 6 January 2027."""
    return evolve(desk, now=lambda: datetime(2027, 1, 6, 3, tzinfo=UTC))
