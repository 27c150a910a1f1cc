from datetime import UTC, datetime

import pytest

from pbj_rules import Desk
from tests.journeys.awaited_answers.routes import Page
from tests.support.desk_fixtures import borrowed_office  # noqa: F401


@pytest.fixture
def desk(office):
    return Desk(lambda: office, lambda: datetime(2027, 9, 1, tzinfo=UTC))


@pytest.fixture
def page(desk):
    return Page(desk)


@pytest.fixture(params=["library", "desk"])
def issue(request, office, desk):
    """A function by which a program issues some papers of a new case, or all. It returns them by id."""

    def issue_case(case, only=None):
        if request.param == "library":
            papers = office.render(case, only=only, final=True)
        else:
            package = desk.begin(case, "Staf")
            papers = desk.paper_sets.issue(package.id, "Staf", only or [one.id for one in package.papers])
        return {one.id: one for one in papers}

    return issue_case
