"""The review's tests render papers as the documents' tests do."""

import pytest

from pbj_rules import Office
from tests.documents.conftest import render  # noqa: F401
from tests.support.office_fixtures import profile_as_office  # noqa: F401


@pytest.fixture(scope="module")
def draft():
    case = {"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01"}
    return Office.open().prepare(case).review()[0].draft.content
