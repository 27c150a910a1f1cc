from functools import partial

import pytest

from tests.app.workflow.events.routes import PlainCase, StoredPackage
from tests.support.desk_fixtures import desk_at_years_end  # noqa: F401


@pytest.fixture(params=[StoredPackage, PlainCase], ids=["stored", "plain"])
def begin(request, desk):
    """A function that begins a case, on each route in turn."""
    return partial(request.param.begin, desk)
