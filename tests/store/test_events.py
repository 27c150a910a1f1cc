"""The event log shares the fate of each transaction, and a poller misses nothing."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from threading import Event as Flag

import pytest
from sqlalchemy import NullPool, create_engine, event

from pbj_rules import InputError
from pbj_rules.store import Store
from pbj_rules.store.callers import Credential
from pbj_rules.store.copying import copy_tables
from pbj_rules.store.events import EventLog, commit_events
from tests.store.conftest import quick_on

KEY = Credential("program", nama="SIM")
NOW = datetime(2020, 4, 1, tzinfo=UTC)
only_postgresql = pytest.mark.parametrize("address", ["postgresql"], indirect=True)


def write(store, *kinds):
    with store.writing() as kept:
        for kind in kinds:
            kept.events.add(kind, "Staf", NOW)


def read(store, after=None, limit=100):
    with store.reading() as kept:
        page = kept.events.read(after, limit)
    return "".join(one.jenis for one in page.peristiwa), page.berikut


def test_pages_continue_at_their_cursor(store):
    kinds, start = read(store)
    write(store, *"abc")
    first, cursor = read(store, start, 2)
    write(store, *"de")
    rest, end = read(store, cursor)
    assert (kinds, first, rest, read(store, end)) == ("", "ab", "cde", ("", end))


def test_only_committed_events_are_kept_and_heard(store):
    heard = []
    stop = store.on_event(lambda one: heard.append((one.to_dict(), read(store)[0])))
    with suppress(KeyError), store.writing() as kept:
        kept.events.add("a", "Staf", NOW)
        raise KeyError
    with store.writing() as kept:
        with suppress(KeyError), kept.connection.begin_nested():
            kept.events.add("b", "Staf", NOW)
            raise KeyError
        kept.events.add("c", "Admin", NOW, None, {"akun": "ppk"}, key=KEY)
        assert not heard
    stop()
    write(store, "d")
    told = {"jenis": "c", "waktu": NOW.isoformat(), "oleh": "Admin", "kasus": None, "rincian": {"akun": "ppk"}}
    assert heard == [({"id": read(store, None, 1)[1], **told, "kunci": {"jenis": "program", "nama": "SIM"}}, "c")]
    assert read(store)[0] == "cd"


def test_a_callback_may_write_or_fail(store, caplog):
    stops = [store.on_event(lambda _: 1 / 0), store.on_event(lambda one: one.jenis == "a" and write(store, "b"))]
    with suppress(KeyError), store.numbering() as numbers:
        EventLog(numbers.connection).add("a", "Staf", NOW)
        numbers.keep()
        raise KeyError
    for stop in stops:
        stop()
    assert (read(store)[0], caplog.text.count("ZeroDivisionError")) == ("ab", 2)


@quick_on("postgresql")
def test_a_restored_log_refuses_the_cursor_of_a_lost_event(store, tmp_path):
    backup = Store(tmp_path / "cadangan.sqlite")
    write(backup, "a")
    with backup.reading() as source, store.writing() as target:
        copy_tables(source.connection, target.connection)
    write(backup, "b")
    write(store, "c")
    assert read(store, read(backup, None, 1)[1])[0] == "c"
    for cursor in (read(backup)[1], "99-00000000", "x"):
        with pytest.raises(InputError, match="penanda"):
            read(store, cursor)


@only_postgresql
def test_a_slow_writer_is_not_overtaken(store):
    store.create()
    engine = create_engine(store.address, poolclass=NullPool)
    with engine.connect() as slow, engine.connect() as fast:
        EventLog(slow).add("a", "Staf", NOW)
        EventLog(fast).add("b", "Staf", NOW)
        EventLog(slow).add("c", "Staf", NOW)
        commit_events(fast)
        first, cursor = read(store)
        commit_events(slow)
    assert (first, read(store, cursor)[0]) == ("b", "ac")


@only_postgresql
def test_nobody_commits_between_anothers_numbering_and_commit(store):
    store.create()
    engine, numbered, go = create_engine(store.address, poolclass=NullPool), Flag(), Flag()
    with engine.connect() as slow, engine.connect() as fast, ThreadPoolExecutor(2) as pool:
        event.listen(slow, "commit", lambda _: (numbered.set(), go.wait(30)))
        EventLog(slow).add("a", "Staf", NOW)
        EventLog(fast).add("b", "Staf", NOW)
        first = pool.submit(commit_events, slow)
        numbered.wait(30)
        second, is_waiting = pool.submit(commit_events, fast), False
        while not (is_waiting or second.done()):
            with store.reading() as kept:
                is_waiting = kept.connection.exec_driver_sql("SELECT 1 FROM pg_locks WHERE NOT granted").first()
        go.set()
        assert [len(one.result()) for one in (first, second)] == [1, 1]
    assert read(store)[0] == "ab"
