"""Fixtures of the application that unrelated folders share. A module imports one to use it."""

from datetime import UTC, datetime

import pytest
from attrs import evolve
from starlette.testclient import TestClient

from pbj_rules import Desk
from tests.app.offices import borrow_office
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.workflow.purchases import NOW as PURCHASE_TIME
from tests.app.workflow.money import NOW as STORY_TIME

JANUARY = datetime(2027, 1, 4, 3, tzinfo=UTC)


def connect_with_key(desk):
    return TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})


key_as_program = pytest.fixture(connect_with_key, name="program")
key_as_client = pytest.fixture(connect_with_key, name="client")


@pytest.fixture(name="office")
def borrowed_office(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        yield office


@pytest.fixture(name="desk")
def desk_at_years_end(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        yield Desk(lambda: office, lambda: datetime(2026, 12, 28, tzinfo=UTC))


@pytest.fixture(name="desk")
def desk_in_december(desk):
    return evolve(desk, now=lambda: datetime(2026, 12, 22, 9, tzinfo=UTC))


@pytest.fixture(name="desk")
def desk_in_january(desk):
    return evolve(desk, now=lambda: JANUARY)


@pytest.fixture(name="desk")
def desk_for_purchases(desk):
    return evolve(desk, now=lambda: PURCHASE_TIME)


@pytest.fixture(name="desk")
def own_desk_for_purchases(own_folder):
    return evolve(Desk.open(own_folder), now=lambda: PURCHASE_TIME)


@pytest.fixture(name="desk")
def desk_with_award(award_desk):
    return award_desk


@pytest.fixture(scope="module", name="desk")
def desk_for_money_stories(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        yield Desk(lambda: office, lambda: STORY_TIME)
