"""The transactions of one request share a connection, and still notice what happens to the file."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from pbj_rules.errors import StoreUnavailableError
from pbj_rules.office.store import Store
from pbj_rules.office.store.connections import share_connections


@pytest.fixture
def file_store(tmp_path):
    Store(tmp_path / "a.db").create()
    return Store(tmp_path / "a.db", 0.05, must_exist=True)


def test_one_connection_serves_a_request_and_holds_no_lock_between_transactions(file_store):
    def write():
        with file_store.writing() as kept:
            kept.connection.exec_driver_sql("CREATE TABLE lain (a)")

    with share_connections(), ThreadPoolExecutor(1) as other:
        with file_store.reading() as first:
            first.people.all()
        other.submit(write).result()
        with file_store.writing() as second, file_store.reading() as nested:
            assert first.connection is second.connection is not nested.connection
            with pytest.raises(StoreUnavailableError, match="sedang dipakai"):
                other.submit(write).result()
    assert first.connection.closed
    assert nested.connection.closed


def test_a_missing_or_replaced_file_is_noticed_within_a_request(file_store, tmp_path):
    with share_connections():
        assert file_store.numbers() == ()
        (tmp_path / "a.db").unlink()
        with pytest.raises(StoreUnavailableError, match="tidak ditemukan"):
            file_store.numbers()
        (tmp_path / "a.db").write_text("bukan database" * 100)
        with pytest.raises(StoreUnavailableError, match="rusak"):
            file_store.numbers()
