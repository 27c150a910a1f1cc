"""Which version's tables a database has, and how it comes to have those of this one."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Any, Final

from sqlalchemy import Connection, delete, insert, inspect, select
from sqlalchemy.schema import CreateColumn

from pbj_rules.documents.papers.letters import Package
from pbj_rules.runtime.store_marks import EARLIER_SERIES, OWN_LETTERHEAD
from pbj_rules.store.copying import advance_sequence
from pbj_rules.store.faults import newer_store, not_a_store
from pbj_rules.store.marks import put_mark
from pbj_rules.store.numbers import Numbering
from pbj_rules.store.package_list.listing import Listing
from pbj_rules.store.package_list.listing_tables import TOTALS
from pbj_rules.store.package_list.parties import PartyIndex
from pbj_rules.store.shared.tables import SHARED
from pbj_rules.store.tables import ISSUED, LAYOUT, NUMBERS, STARTS, TABLES, VERSION

__all__ = ["STEPS", "extend_tables", "is_current", "upgrade"]

_STORED_VERSION: Final = select(LAYOUT.c.versi)
_LOOKED_AT: Final = 5  # issued papers
APPLICATION: Final = 0x70626A72  # "pbjr", so that a database of another program is never written to


def is_current(connection: Connection) -> bool:
    """Whether the tables are those of this version. Refuses the database of another program or a later version."""
    return _version(connection) == VERSION


def upgrade(connection: Connection) -> None:
    """Create an empty store, or run the steps that an older one lacks. Nobody else may be writing."""
    version = _version(connection)
    if version == VERSION:  # another process was first
        return
    try:
        if not version:
            TABLES.create_all(connection)
        else:
            TOTALS.drop(connection, checkfirst=True)  # derived, and its key has grown
            for step in (step for number, step in STEPS.items() if number > version):
                step(connection)
            Listing(connection).restart_work()  # today's code, so only once the tables are today's
            Listing(connection).add_missing()
            Listing(connection).outdate_due_dates()
    except ValueError as error:  # a damaged date
        raise not_a_store(connection.engine.url) from error
    SHARED.create_all(connection)
    connection.execute(delete(LAYOUT))
    connection.execute(insert(LAYOUT).values(versi=VERSION))
    if connection.dialect.name == "sqlite":
        connection.exec_driver_sql(f"PRAGMA application_id = {APPLICATION}")
        connection.exec_driver_sql(f"PRAGMA user_version = {VERSION}")  # what programs before version 3 look at


def extend_tables(connection: Connection) -> None:
    """Add today's missing tables, columns and indexes. A new column must be nullable or have a server default."""
    TABLES.create_all(connection)
    for table in TABLES.sorted_tables:
        present = _list_columns(connection, table.name)
        for column in (one for one in table.c if one.name not in present):
            connection.exec_driver_sql(f"ALTER TABLE {table.name} ADD {CreateColumn(column).compile(connection)}")
        for index in table.indexes:
            index.create(connection, checkfirst=True)


def _list_columns(connection: Connection, table: str) -> list[str]:
    return [column["name"] for column in inspect(connection).get_columns(table)]


def _version(connection: Connection) -> int:
    """0 for an empty database; 1 and 2 are those of the register, which was a file of numbers alone."""
    if connection.dialect.has_table(connection, LAYOUT.name):  # this is asked each time that the store is opened
        version: int = connection.scalars(_STORED_VERSION).one()
        if version > VERSION:
            raise newer_store(connection.engine.url)
        return version
    application = register = 0
    if connection.dialect.name == "sqlite":
        application = connection.exec_driver_sql("PRAGMA application_id").scalar_one()
        register = connection.exec_driver_sql("PRAGMA user_version").scalar_one()
    tables = inspect(connection).get_table_names()  # last, so that it is no older than the marks
    if LAYOUT.name in tables:  # another process has made them since that look
        return _version(connection)
    if application != (APPLICATION if tables else 0):
        raise not_a_store(connection.engine.url)
    return register if tables else 0


def _migrate_to_7(connection: Connection) -> None:
    """Take any of versions 1 to 6: key the series by unit, and add rounds."""
    from pbj_rules.store.series_migration import migrate_series  # loads the Word reader

    version, rows = _version(connection), _take_numbers(connection)
    if connection.dialect.has_table(connection, ISSUED.name):
        _rebuild_issued(connection)
    extend_tables(connection)
    migrate_series(connection, [_link_case(connection, row) for row in rows] if version < 3 else rows, version)
    connection.exec_driver_sql("DROP TABLE IF EXISTS ringkasan")  # the cache that the list replaces


def _migrate_to_11(connection: Connection) -> None:
    """Add the column for deadlines, which the list fills when it counts the work again, and index the items."""
    extend_tables(connection)
    Listing(connection).renew_words()


def _migrate_to_12(connection: Connection) -> None:
    """Index the invoices that were paid, and give a supplier's two forms of one tax number one key."""
    from pbj_rules.store.payments.migration import index_invoices  # loads the Word reader

    extend_tables(connection)
    index_invoices(connection)
    PartyIndex(connection).renew_keys()


def _migrate_to_13(connection: Connection) -> None:
    """Remember that its series began while a number could print a unit that its pattern lacked, and its letterhead."""
    from pbj_rules.documents.papers.examples import has_own_letterhead

    extend_tables(connection)
    if any(connection.execute(select(table).limit(1)).first() for table in (NUMBERS, STARTS)):
        put_mark(connection, EARLIER_SERIES, "ya")
    latest = connection.scalars(select(ISSUED.c.isi).order_by(ISSUED.c.id.desc()).limit(_LOOKED_AT)).all()
    if has_own_letterhead(latest):
        put_mark(connection, OWN_LETTERHEAD, "ya")


def _take_numbers(connection: Connection) -> list[dict[str, Any]]:
    """Return the rows of the old table of numbers and drop it; corrections came with version 4."""
    old = connection.exec_driver_sql(f"SELECT * FROM {NUMBERS.name} ORDER BY kantor, naskah, tahun, urut").mappings()
    rows = [{"koreksi": "", **row, "tanggal": date.fromisoformat(str(row["tanggal"]))} for row in old]
    NUMBERS.drop(connection)
    return rows


def _rebuild_issued(connection: Connection) -> None:
    """Version 7 adds the round to a paper's unique key, and SQLite cannot alter a constraint."""
    columns = ", ".join(_list_columns(connection, ISSUED.name))
    connection.exec_driver_sql(f"CREATE TABLE terbit_lama AS SELECT {columns} FROM {ISSUED.name}")
    ISSUED.drop(connection)
    ISSUED.create(connection)
    connection.exec_driver_sql(f"INSERT INTO {ISSUED.name} ({columns}) SELECT {columns} FROM terbit_lama")
    connection.exec_driver_sql("DROP TABLE terbit_lama")
    if connection.dialect.name == "postgresql":
        advance_sequence(ISSUED, connection)


def _link_case(connection: Connection, row: dict[str, Any]) -> dict[str, Any]:
    """Versions 1 and 2 named the case in every row, and only 2 knew its package."""
    case = Numbering(connection).row_of(row["kasus"], Package(row.get("kode_rup"), row.get("paket")))
    return {name: value for name, value in row.items() if name in NUMBERS.c} | {"kasus": case}


# By the version that each leads to. An earlier step may already have added a later one's tables and columns.
STEPS: Final[dict[int, Callable[[Connection], None]]] = {
    7: _migrate_to_7,
    8: extend_tables,
    9: extend_tables,  # the event log starts empty; earlier acts are in each package's history
    10: extend_tables,  # the recap completes its rows from their Word files
    11: _migrate_to_11,
    12: _migrate_to_12,
    13: _migrate_to_13,
}
assert list(STEPS) == list(range(7, VERSION + 1))
