"""What most runs ask of an office's store before they need it. Nothing is created or migrated.

The folder's own file is asked directly, as importing the store would add a third to the time of `pbj run`.
"""

from __future__ import annotations

from collections.abc import Sequence
from os.path import lexists
from typing import TYPE_CHECKING

from pbj_rules.errors import InputError
from pbj_rules.office.layout import LOCATION, STORE, uses_own_file

if TYPE_CHECKING:
    from pbj_rules.office.parts import OfficeParts

__all__ = ["has_mark", "has_store", "may_know"]


def has_store(office: OfficeParts) -> bool:
    """Return whether an office has named or made a store. Opens nothing."""
    if office.register is not None or office.folder is None:
        return office.keeps_numbers
    return lexists(office.folder / STORE) or lexists(office.folder / LOCATION)


def may_know(office: OfficeParts, name: str) -> bool:
    """Return False if the store has surely issued nothing under a name."""
    query = "SELECT 1 FROM terbit JOIN kasus ON kasus.id = terbit.kasus WHERE kasus.nama = ? LIMIT 1"
    return _may_find(office, query, [name])


def has_mark(office: OfficeParts, name: str) -> bool:
    """Return whether the store has one of the marks of `store.marks`. Raises InputError."""
    if not _may_find(office, "SELECT 1 FROM tanda WHERE nama = ?", [name]):
        return False
    from pbj_rules.store.marks import find_mark

    with office.store.inspecting() as kept:
        return find_mark(kept.connection, name) is not None


def _may_find(office: OfficeParts, query: str, values: Sequence[str]) -> bool:
    """Return False if there is no store, or if the folder's own file has no row for a query."""
    if not has_store(office):
        return False
    if office.register is not None or office.folder is None or not uses_own_file(office.folder):
        return True
    import sqlite3

    from pbj_rules.runtime.sqlite_files import open_database

    try:
        with open_database(office.folder / STORE, timeout=0) as database:
            return database.execute(query, values).fetchone() is not None
    except (sqlite3.Error, InputError):  # it is of an earlier version, or the store says what is wrong
        return True
