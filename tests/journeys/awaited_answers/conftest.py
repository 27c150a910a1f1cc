from datetime import UTC, datetime

import pytest

from pbj_rules import Desk, with_values
from tests.journeys.awaited_answers.routes import WHO, Page
from tests.support.desk_fixtures import borrowed_office  # noqa: F401


@pytest.fixture
def desk(office):
    return Desk(lambda: office, lambda: datetime(2027, 9, 1, tzinfo=UTC))


@pytest.fixture
def page(desk):
    return Page(desk)


@pytest.fixture(params=["library", "desk"])
def issue(request, office, desk):
    """A function by which a program issues some papers of a new case, or all. It returns them by id.

    After a refusal, call it again with the ``values`` that answer or mend.
    """

    def issue_case(case, only=None, values=None):
        if request.param == "library":
            papers = office.render(with_values(case, values or {}), only=only, final=True)
        else:
            package = desk.fill(1, WHO, values) if values else desk.begin(case, WHO)
            papers = desk.paper_sets.issue(package.id, WHO, only or [paper.id for paper in package.papers])
        return {paper.id: paper for paper in papers}

    return issue_case
