import pytest

from pbj_rules.store import Store


@pytest.fixture(scope="package")
def store():
    return Store.passing()


@pytest.fixture
def kept(store):
    """A transaction in an empty store, which is undone after the test."""
    with store.writing() as kept, kept.connection.begin_nested() as savepoint:
        yield kept
        savepoint.rollback()
