"""The next version of the store needs one more step, and no earlier step runs twice."""

import pytest
from sqlalchemy import Column, Index, Integer, Table, Text

from pbj_rules.store import Store, upgrading
from pbj_rules.store.tables import CASES, FILES, ISSUED, NUMBERS, TABLES, VERSION
from tests.office.stores import read_tables
from tests.releases.fixtures import unpack

STORES = {f"stores/store-{version}.tar.xz": "register.sqlite" for version in range(1, VERSION + 1)}
STORES |= {"e8163de/office.tar.xz": "kantor/berkas.sqlite"}
WIDENED = (CASES, FILES, ISSUED, NUMBERS)


@pytest.fixture
def runs(monkeypatch):
    """Define a next version with a new table, columns and an index, and count the runs of its step."""
    runs, tables = [], Table("uji", TABLES, Column("id", Integer, primary_key=True))
    for table in WIDENED:
        table.append_column(Column("uji", Text, nullable=False, server_default="baru"))
    index = Index("kasus_uji", CASES.c.uji)
    monkeypatch.setitem(
        upgrading.STEPS, VERSION + 1, lambda connection: runs.append(upgrading.extend_tables(connection))
    )
    monkeypatch.setattr(upgrading, "VERSION", VERSION + 1)
    yield runs
    TABLES.remove(tables)
    CASES.indexes.remove(index)
    for table in WIDENED:
        table._columns.remove(table.c.uji)


def check_migration(store, runs):
    _, before = read_tables(store.address)
    store.create()
    store.create()
    tables, after = read_tables(store.address)
    assert (len(runs), after["pbj_rules"], after["uji"]) == (1, [{"versi": VERSION + 1}], [])
    assert "kasus_uji" in {index.name for index in tables.tables["kasus"].indexes}
    assert after["terbit"] == [{"putaran": 0, **row, "uji": "baru"} for row in before.get("terbit", ())]
    old, new = (
        {(row["kantor"], row["naskah"], row["urut"], row.get("putaran", 0)) for row in one["nomor"]}
        for one in (before, after)
    )
    assert old == new != set()
    return after


@pytest.mark.parametrize("archive", STORES)
def test_every_stored_version_takes_the_next_step(archive, runs, tmp_path):
    after = check_migration(Store(unpack(archive, tmp_path) / STORES[archive]), runs)
    assert any(row["putaran"] for row in after["terbit"]) == archive.startswith("e8163de")


def test_both_databases_take_two_steps_at_once(old_store, runs):
    check_migration(old_store, runs)


def test_a_new_store_takes_no_step(store, runs):
    store.create()
    assert (runs, store.needs_migration()) == ([], False)
