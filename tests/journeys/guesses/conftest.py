from datetime import UTC, datetime

import pytest

from pbj_rules import Desk
from tests.support.desk_fixtures import (
    borrowed_office,  # noqa: F401
    key_as_client,  # noqa: F401
)


@pytest.fixture
def desk(office):
    return Desk(lambda: office, lambda: datetime(2026, 12, 22, tzinfo=UTC))
