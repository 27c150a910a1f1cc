import pytest

from tests.app.offices import borrow_office
from tests.journeys.case_views.hosts import Host, OfficeStore


@pytest.fixture
def office(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        yield office


@pytest.fixture(params=["records", "store"])
def keeper(request):
    """Each of the two places where a plain case's issued papers are kept."""
    if request.param == "records":
        return Host()
    return OfficeStore(request.getfixturevalue("office"))
