from datetime import UTC, datetime

import pytest
from attrs import evolve

from pbj_rules.office.layout import STORE
from pbj_rules.office.model import get_parts
from tests.app.offices import borrow_office, restore_store
from tests.app.records.paper_review.steps import issue_until
from tests.support.desk_fixtures import key_as_client  # noqa: F401
from tests.support.reviewer import load_short_case
from tests.support.staff import load_tender, staff_office

NOW = datetime(2026, 12, 1, tzinfo=UTC)


@pytest.fixture
def desk(tmp_path_factory, monkeypatch):
    """An account for each role, and no package."""
    with borrow_office(tmp_path_factory) as office:
        yield evolve(staff_office(office, monkeypatch), now=lambda: NOW)


@pytest.fixture
def hps(desk):
    """A short package whose HPS is ready to issue."""
    desk.begin(load_short_case(), "Staf")


@pytest.fixture(scope="session")
def appointed_store(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office, pytest.MonkeyPatch.context() as patch:
        desk, case = evolve(staff_office(office, patch), now=lambda: NOW), load_tender()
        del case["fakta"]["administrasi_sesuai"]
        desk.begin(case, "Staf")
        issue_until(desk, "sppbj")
        return (get_parts(office).folder / STORE).read_bytes()


@pytest.fixture
def contract(appointed_store, desk):
    """A tender that is issued as far as its SPPBJ."""
    restore_store(desk.office().folder, appointed_store)
