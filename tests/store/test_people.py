"""Accounts: who is let in, by password or key, and who is not."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest
from attrs import evolve
from sqlalchemy import select

from pbj_rules.errors import InputError
from pbj_rules.store import Person, Store
from pbj_rules.store.tables import KEYS, PEOPLE
from tests.store.conftest import quick_on

NOW, DAY = datetime(2020, 4, 1, 9, 30, tzinfo=UTC), timedelta(days=1)


@pytest.fixture
def budi(store: Store) -> Person:
    with store.writing() as kept:
        return kept.people.add("Budi", "Budi Contoh", "sandi rahasia", frozenset({"pokja"}))


@quick_on("postgresql")
def test_a_password_lets_in_whoever_it_is_of(store: Store, budi: Person) -> None:
    with store.reading() as kept:
        assert kept.people.with_password("BUDI", "sandi rahasia") == budi
        assert kept.people.with_password("budi", "Sandi rahasia") is None
        assert kept.people.with_password("siti", "sandi rahasia") is None


def test_a_key_lets_in_until_its_day_or_until_it_is_void(store: Store, budi: Person) -> None:
    with store.writing() as kept:
        first, second = (kept.people.give_key(budi, NOW, DAY) for _ in range(2))
        kept.people.void_key(second)
    with store.reading() as kept:
        assert kept.people.find_key(first, NOW).holder == budi
        assert kept.people.find_key(first, NOW + DAY) is None
        assert kept.people.find_key(second, NOW) is None


@quick_on("sqlite")
@pytest.mark.parametrize("change", ["password", "inactive"])
def test_who_leaves_or_changes_the_password_has_no_key_any_more(change: str, store: Store, budi: Person) -> None:
    with store.writing() as kept:
        key = kept.people.give_key(budi, NOW, DAY)
        kept.people.change(evolve(budi, active=change != "inactive"), "yang baru" if change == "password" else None)
        assert kept.people.find_key(key, NOW) is None
        kept.people.change(budi)
        assert kept.people.find_key(key, NOW) is None
        assert (kept.people.with_password("budi", "yang baru") == budi) is (change == "password")


def test_nobody_takes_the_name_of_another(store: Store, budi: Person) -> None:
    with store.writing() as kept:
        siti = kept.people.add("siti", "Siti Contoh", "sandi lain")
        with pytest.raises(InputError) as refused:
            kept.people.change(evolve(siti, login="budi", name="Budi Contoh"))
        assert {one.path for one in refused.value.problems} == {"masuk", "nama"}
        assert kept.people.all() == (budi, siti)


def test_neither_passwords_nor_keys_can_be_read_in_the_store(store: Store, budi: Person) -> None:
    with store.writing() as kept:
        key = kept.people.give_key(budi, NOW, DAY)
        everything = [*kept.connection.execute(select(PEOPLE)), *kept.connection.execute(select(KEYS))]
    assert "sandi rahasia" not in str(everything)
    assert key not in str(everything)
