"""An office with its desk, and a program that calls it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import nullcontext
from pathlib import Path

import pytest

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.cli.init import write_office
from tests.app.offices import borrow_office
from tests.app.web.application import NOW
from tests.support.desk_fixtures import key_as_program  # noqa: F401


@pytest.fixture
def own_folder(tmp_path: Path) -> Path:
    """A new office without a store, for a test that changes its files; `desk` then opens this one."""
    write_office(tmp_path / "kantor")
    return tmp_path / "kantor"


@pytest.fixture
def desk(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Desk]:
    is_own = "own_folder" in request.fixturenames
    own = nullcontext(Office.open(request.getfixturevalue("own_folder"))) if is_own else None
    with own or borrow_office(tmp_path_factory) as office:
        yield Desk(lambda: office, lambda: NOW)
