"""The transactions of one request share a connection, and still notice what happens to the file."""

from concurrent.futures import ThreadPoolExecutor
from contextvars import copy_context

import pytest
from sqlalchemy.exc import ResourceClosedError

from pbj_rules.errors import StoreUnavailableError
from pbj_rules.store import Store
from pbj_rules.store.connections import share_connections
from tests.store.letters import letter, numbers_in, take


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
            assert first.connection is second.connection is nested.connection
            with pytest.raises(StoreUnavailableError, match="sedang dipakai"):
                other.submit(write).result()
    assert first.connection.closed


def test_a_request_goes_on_after_its_numbers_were_kept(file_store):
    with share_connections():
        with file_store.numbering() as numbers:
            numbers.write(letter("a"), 2020)
            numbers.keep()
            assert numbers_in(file_store) == [("a", "bapp", 1)]
            with pytest.raises(ResourceClosedError):  # it no longer has the lock
                numbers.write(letter("b"), 2020)
        assert take(file_store, letter("c")) == ["2"]


def test_an_inner_read_joins_the_transaction_of_its_own_thread_and_store(store, tmp_path):
    take(store, letter("a"))
    take(another := Store(tmp_path / "lain"), letter("z"))
    with store.reading() as outer, Store(store.address).reading() as inner:
        assert inner.connection is outer.connection
    with store.writing() as kept, ThreadPoolExecutor(1) as job:
        kept.numbers.write(letter("b"), 2020)
        assert len(store.numbers()) == 2
        assert len(job.submit(copy_context().run, store.numbers).result()) == len(another.numbers()) == 1
        with pytest.raises(StoreUnavailableError), store.reading() as failing:
            failing.connection.exec_driver_sql("SELECT * FROM tiada")
    assert len(store.numbers()) == 2


@pytest.mark.posix
def test_a_missing_or_replaced_file_is_noticed_within_a_request(file_store, tmp_path):
    with share_connections():
        assert file_store.numbers() == ()
        (tmp_path / "a.db").unlink()
        with pytest.raises(StoreUnavailableError, match="tidak ditemukan"):
            file_store.numbers()
        (tmp_path / "a.db").write_text("bukan database" * 100)
        with pytest.raises(StoreUnavailableError, match="rusak"):
            file_store.numbers()
