from datetime import UTC, datetime
from functools import partial

import pytest

from pbj_rules import Desk
from tests.app.events.routes import PlainCase, StoredPackage
from tests.app.offices import borrow_office


@pytest.fixture
def desk(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        yield Desk(lambda: office, lambda: datetime(2026, 12, 28, tzinfo=UTC))


@pytest.fixture(params=[StoredPackage, PlainCase], ids=["stored", "plain"])
def begin(request, desk):
    """A function that begins a case, on each route in turn."""
    return partial(request.param.begin, desk)
