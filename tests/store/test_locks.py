"""On PostgreSQL, writers of different packages run at once, and what they share stays right."""

from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import contextmanager
from datetime import UTC, date, datetime
from threading import Barrier, Event

import pytest

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.documents.papers.letters import Letter
from pbj_rules.errors import DuplicatePackageError, InputError, StoreUnavailableError
from pbj_rules.office.model import get_parts
from pbj_rules.store import Store
from pbj_rules.store.locks import run_issue
from pbj_rules.store.package_list.listing import Filter
from pbj_rules.store.package_list.totals import Total
from pbj_rules.store.tables import TABLES
from tests.store.letters import take

NOW = datetime(2020, 4, 1, 9, 30, tzinfo=UTC)
FIRM = {"nama": "CV Baru", "npwp": "01.234.567.8-901.000"}
pytestmark = pytest.mark.parametrize("address", ["postgresql"], indirect=True)


def case(name):
    return {"kasus": name, "sop": "prakualifikasi", "tanggal": "2020-04-01", "paket": {"nama": name, "pagu": 100}}


def letter(name, paper="hps", unit="Dinas A"):
    return Letter(paper, date(2020, 4, 1), unit, name, 1)


@pytest.fixture
def desk(address):
    office = Office.open(register=address)
    desk = Desk(lambda: office, lambda: NOW)
    for name in "ab":
        desk.begin(case(name), "awal")
    return desk


@pytest.fixture
def pool():
    with ThreadPoolExecutor(12) as pool:
        yield pool


@contextmanager
def held(pool, transaction, work):
    """Keep a transaction open in another thread, after it has done its work."""
    done, release = Event(), Event()

    def hold():
        with transaction as opened:
            try:
                work(opened)
            finally:
                done.set()
            release.wait(60)

    holder = pool.submit(hold)
    try:
        assert done.wait(60)
        yield
    finally:
        release.set()
        holder.result()


def save(desk, **changes):
    def work(opened):
        access, package = opened
        access.kept.cases.change(package.stored, access.office.engine.read({**package.file, **changes}), "A", NOW)

    return desk.edit(1, "A", None), work


def test_a_held_save_stops_only_its_own_package(desk, pool):
    with held(pool, *save(desk, paket={"nama": "a", "pagu": 1000}, penyedia=[FIRM])):
        same = [pool.submit(desk.fill, "01", "B", {"paket.nama": f"a{one}"}) for one in range(8)]
        desk.fill(2, "C", {"paket.pagu": 20, "penyedia": [FIRM]})
        desk.begin(case("c"), "C")
        assert len(desk.search().kasus) == 3
        assert not wait(same, 0.1).done
    assert sorted(one.result().stored.revision for one in same) == list(range(3, 11))
    with desk.office().store.reading() as kept:
        assert kept.listing.sum(Filter(), "tahun") == {"2020": Total(3, 1120)}
        assert [one.kasus for one in kept.events.read(None, 5).peristiwa] == [1, 2, 2, 3, 1]


def test_an_office_wide_act_waits_for_a_save(desk, pool):
    def count():
        with desk.office().store.writing() as kept:
            return kept.cases.case(1).revision

    with held(pool, *save(desk, paket={"nama": "lain"})):
        counted = pool.submit(count)
        assert not wait([counted], 0.1).done
    assert counted.result() == 2


def test_a_name_goes_to_one_package(desk, pool):
    with held(pool, *save(desk, kasus="c")):
        rivals = pool.submit(desk.begin, case("c"), "B"), pool.submit(desk.fill, 2, "B", {"kasus": "c"})
        assert not wait(rivals, 0.2).done
    assert [type(one.exception()) for one in rivals] == [DuplicatePackageError] * 2


def test_first_packages_store_their_rules_once(address, pool):
    office = Office.open(register=address)
    desk = Desk(lambda: office, lambda: NOW)
    get_parts(office).pins.validate_current()
    assert len({one.stored.rules for one in pool.map(lambda name: desk.begin(case(name), "A"), "abcd")}) == 1


def test_a_change_that_a_savepoint_took_back_is_not_counted(desk):
    transaction, work = save(desk, paket={"nama": "a", "pagu": 7})
    with transaction as opened, opened[0].kept.connection.begin_nested() as savepoint:
        work(opened)
        savepoint.rollback()
    with desk.office().store.reading() as kept:
        assert kept.listing.sum(Filter(), "tahun") == {"2020": Total(2, 200)}


def give(store, *letters, between=lambda: None):
    def work():
        first = numbers.write(letters[0], 2020)
        between()
        return [first, *(numbers.write(one, 2020) for one in letters[1:])]

    with store.numbering([letters[0].case]) as numbers:
        return run_issue(numbers.connection, work)


def test_a_held_issue_stops_only_its_own_series(desk, pool):
    store = desk.office().store
    give(store, letter("x"), letter("x", unit="Dinas B"))
    with held(pool, store.numbering(["a"]), lambda numbers: numbers.write(letter("a"), 2020)):
        same, own = pool.submit(give, store, letter("y")), pool.submit(desk.fill, 1, "B", {"paket.pagu": 5})
        assert give(store, letter("z", "kak")) + give(store, letter("z", unit="Dinas B")) == [1, 2]
        desk.fill(2, "C", {"paket.pagu": 5})
        assert not wait([same, own], 0.1).done
    assert same.result() == [3]


def test_series_that_are_met_in_opposite_orders_do_not_deadlock(store, pool):
    give(store, letter("x"))
    both = Barrier(2, action=lambda: setattr(both, "wait", lambda _: None))
    orders = {"a": ("hps", "kak"), "b": ("kak", "hps")}
    given = [
        pool.submit(give, store, *(letter(name, one) for one in papers), between=lambda: both.wait(60))
        for name, papers in orders.items()
    ]
    assert sorted(number for one in given for number in one.result()) == [1, 2, 2, 3]


def test_new_units_get_ids_and_series_of_their_own(store, pool):
    store.create()
    given = pool.map(lambda at: give(store, letter(f"k{at}", unit=f"Dinas {at % 4}")), range(12))
    assert sorted(given) == [[1]] * 4 + [[2]] * 4 + [[3]] * 4


def test_a_typed_number_that_is_being_given_is_refused(store, pool):
    def note():
        with store.numbering(["b"]) as numbers:
            numbers.note(letter("b"), 2020, "2")

    give(store, letter("x"))
    with held(pool, store.numbering(["a"]), lambda numbers: numbers.write(letter("a"), 2020)):
        noted = pool.submit(note)
    with pytest.raises(InputError, match="nomor urut 2 baru saja diberikan"):
        noted.result()


def test_one_process_claims_a_task(store):
    with store.claim("a") as first, store.claim("a") as second, store.claim("b") as other:
        assert (first, second, other) == (True, False, True)
    with store.claim("a") as later:
        assert later


@pytest.mark.parametrize("use", ["writer", "reader", "turn"])
def test_a_lock_on_the_tables_is_not_waited_for_beyond_the_timeout(address, pool, use):
    import psycopg

    store = Store(address, timeout=0.2)
    take(store, letter("a"))
    calls = {
        "writer": lambda: take(store, letter("b")),
        "reader": store.numbers,
        "turn": lambda: store.require_turn(0.2),
    }
    with psycopg.connect(address) as other:
        other.execute(f"LOCK TABLE {', '.join(TABLES.tables)}")
        with pytest.raises(StoreUnavailableError, match="sedang dipakai proses lain"):
            pool.submit(calls[use]).result(60)
    assert take(store, letter("c")) == ["2"]
