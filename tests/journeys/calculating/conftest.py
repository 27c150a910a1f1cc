import pytest

from pbj_rules import Office
from pbj_rules.cli.main import main
from tests.journeys.calculating.offices import write_fee_office, write_fuel_office, write_low_bid_office


@pytest.fixture(scope="package")
def fee(tmp_path_factory):
    """Shared: a test that stores a package or edits a file writes an office of its own."""
    return Office.open(write_fee_office(tmp_path_factory.mktemp("fee") / "kantor"))


@pytest.fixture(scope="package")
def low_bid(tmp_path_factory):
    return Office.open(write_low_bid_office(tmp_path_factory.mktemp("low-bid") / "kantor"))


@pytest.fixture(scope="package")
def fuel(tmp_path_factory):
    return Office.open(write_fuel_office(tmp_path_factory.mktemp("fuel") / "kantor"))


@pytest.fixture
def pbj(capsys):
    """Run a command that must end with a given status, and return what it prints in one line."""

    def run(*arguments, status=0):
        ended = main([str(argument) for argument in arguments])
        printed = " ".join("".join(capsys.readouterr()).split())
        assert ended == status, printed
        assert "Traceback" not in printed
        return printed

    return run
