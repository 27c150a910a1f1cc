import pytest

from pbj_rules import Office
from tests.office.calculating.offices import write_fee_office, write_low_bid_office


@pytest.fixture(scope="package")
def fee(tmp_path_factory):
    """Shared: a test that stores a package or edits a file writes an office of its own."""
    return Office.open(write_fee_office(tmp_path_factory.mktemp("fee") / "kantor"))


@pytest.fixture(scope="package")
def low_bid(tmp_path_factory):
    return Office.open(write_low_bid_office(tmp_path_factory.mktemp("low-bid") / "kantor"))
