"""A store of each kind, and what its tests open on it."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from sqlalchemy import LargeBinary, NullPool, create_engine, insert

from pbj_rules import Desk, Office, Paper
from pbj_rules.documents import NumberSource
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.store import Store
from tests.office.stores import NOW, SPLIT, read_tables
from tests.releases.fixtures import unpack
from tests.support.databases import STORE_KINDS
from tests.support.internals import give_no_number, issue_in_transaction, open_with_profile
from tests.support.office_fixtures import profile_as_office  # noqa: F401
from tests.support.trials import subset

Render = Callable[..., tuple[Paper, ...]]


def quick_on(kind: str) -> pytest.MarkDecorator:
    """Run a test on this kind of store by default, and on the other in the trials."""
    return pytest.mark.parametrize("address", subset(STORE_KINDS, [kind]), indirect=True)


@pytest.fixture
def store(address: str) -> Store:
    return Store(address, timeout=10)


@pytest.fixture
def finally_rendered(office: Profile) -> Render:
    """Renders the final papers of a mapping with the numbers of a source."""

    def rendered(
        case: dict[str, Any], numbers: NumberSource | None, *, by: Profile = office, final: bool = True
    ) -> tuple[Paper, ...]:
        prepared = open_with_profile(by).prepare(case, numbers=give_no_number)
        if final and numbers is not None:
            return issue_in_transaction(prepared, numbers)
        return prepared.render(final=final)

    return rendered


@pytest.fixture
def desk(address):
    office = Office.open(register=address)
    return Desk(lambda: office, lambda: NOW)


@pytest.fixture
def old_store(store, tmp_path):
    tables, rows = read_tables(f"sqlite:///{unpack(SPLIT, tmp_path) / 'berkas.sqlite'}")
    if not store.is_file:
        tables.tables["terbit"].c.isi.type = LargeBinary()
        with create_engine(store.address, poolclass=NullPool).begin() as connection:
            tables.create_all(connection)
            for table in (one for one in tables.sorted_tables if rows[one.name]):
                # The server counts the ids itself, as it did for the release.
                connection.execute(
                    insert(table), [{k: v for k, v in row.items() if k != "id"} for row in rows[table.name]]
                )
    return store
