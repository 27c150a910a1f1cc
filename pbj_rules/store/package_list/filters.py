"""Filters and sort orders of the package list, as SQL."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from typing import Final

from attrs import frozen
from sqlalchemy import ColumnElement, Connection, Table, false, func, select

from pbj_rules.store.access import Membership
from pbj_rules.store.package_list.listing_tables import LISTING, TURNS
from pbj_rules.store.package_list.search import is_rare, join_words, match_text
from pbj_rules.store.package_list.summaries import make_key

__all__ = ["ARCHIVED", "CANCELLED", "NEWEST", "ORDERS", "Filter", "match_columns", "plan_conditions"]

ARCHIVED: Final = "diarsipkan"
CANCELLED: Final = "dibatalkan"
NEWEST: Final = "terbaru"
# The column of each order, and whether it descends.
ORDERS: Final = {
    NEWEST: ("kasus", True),
    "tenggat": ("tenggat", False),
    "tempo": ("tempo", False),
    "pagu": ("pagu_sen", True),
    "nama": ("abjad", False),
}
# The most selective first.
_INDEXED: Final = (
    "tenggat",
    "batas",
    "tempo",
    "unit",
    "lingkup",
    "giliran",
    "peran",
    "keadaan",
    "status",
    "metode",
    "tahun",
    "diketik",
    "berjalan",
)


@frozen(kw_only=True)
class Filter:
    """Which rows to list, in which order; None allows any value. ``units`` holds every spelling of one unit.

    ``giliran``, ``roles`` and ``due_*`` match the open question; ``actors``, ``actor_name`` and ``work_*`` any work.
    """

    text: str = ""
    synonyms: Collection[Collection[str]] = ()  # the names of each unit that has several; the text finds it by any
    perihal: str | None = None
    tahun: int | None = None
    metode: str | None = None
    status: str | None = None
    giliran: str | None = None
    berjalan: bool | None = None
    diketik: bool | None = None
    roles: Collection[str] | None = None
    units: Collection[str] | None = None
    due_from: date | None = None
    due_by: date | None = None
    keadaan: str | None = None
    actors: Collection[str] | None = None
    actor_name: str | None = None
    ready_on: date = date.max  # the day on which that actor's work can be done
    work_from: date | None = None
    work_by: date | None = None
    late_by: date | None = None  # the day on or before which a legal or typed deadline falls
    scope: Membership | None = None  # in any of these units or groups
    hides_problems: bool = False  # their messages quote values
    sealed_until: Collection[str] | None = None  # the text finds a bidder only once one of these papers is issued
    hides_items: bool = False  # the text finds no items
    hidden_statuses: Collection[str] = ()
    order: str = NEWEST


def match_columns(wanted: Filter, table: Table = LISTING) -> dict[str, ColumnElement[bool]]:
    """Return a filter's conditions by name, without its text."""
    names = ("perihal", "tahun", "metode", "status", "keadaan", "giliran", "berjalan", "diketik")
    found = {name: table.c[name] == value for name in names if (value := getattr(wanted, name)) is not None}
    if wanted.roles is not None:
        found["peran"] = table.c.peran.in_(wanted.roles)
    if wanted.units is not None:
        found["unit"] = table.c.unit.in_({make_key(unit) for unit in wanted.units})
    if wanted.scope is not None:
        units, groups = (set(map(make_key, names)) for names in (wanted.scope.units, wanted.scope.groups))
        found["lingkup"] = table.c.unit.in_(units) | table.c.kelompok.in_(groups)
    if wanted.due_from or wanted.due_by:
        found["tenggat"] = table.c.tenggat.between(wanted.due_from or date.min, wanted.due_by or date.max)
    if wanted.work_from or wanted.work_by:
        found["tempo"] = table.c.tempo.between(wanted.work_from or date.min, wanted.work_by or date.max)
    if wanted.late_by:
        found["batas"] = table.c.batas.between(date.min, wanted.late_by)
    if wanted.hidden_statuses:
        found["tampil"] = func.coalesce(table.c.status, "").not_in(wanted.hidden_statuses)
    return found


def plan_conditions(connection: Connection, wanted: Filter, order: str = NEWEST) -> list[ColumnElement[bool]]:
    """Return conditions of which only the most selective can use an index.

    SQLite has no statistics here. Left to choose, it reads and sorts a whole year to show one page.
    """
    unit_words: dict[str, str] = {}
    for names in wanted.synonyms:
        unit_words |= dict.fromkeys(map(make_key, names), join_words(names))
    text, candidates = match_text(
        connection, wanted.text, wanted.sealed_until, unit_words, with_items=not wanted.hides_items
    )
    found = match_columns(wanted)
    if turns := _match_turns(wanted):
        cases = select(TURNS.c.kasus).where(*turns)
        if candidates is None and is_rare(connection, cases):
            candidates = LISTING.c.kasus.in_(cases)
        else:  # common enough for a scan to fill a page soon
            own = select(TURNS.c.kasus).where(TURNS.c.kasus == LISTING.c.kasus, *map(_skip_index, turns))
            text = [*text, own.exists()]
    if candidates is not None:
        return [*text, candidates, *map(_skip_index, found.values())]
    ranked = _INDEXED if wanted.perihal == "paket" else ("perihal", *_INDEXED)
    first = next((name for name in ranked if name in found), None)
    if first and order not in (NEWEST, first) and not is_rare(connection, select(LISTING.c.kasus).where(found[first])):
        first = None  # the order's own index soon fills a page
    return [*text, *(one if name == first else _skip_index(one) for name, one in found.items())]


def _match_turns(wanted: Filter) -> list[ColumnElement[bool]]:
    found: list[ColumnElement[bool]] = []
    if wanted.actors is not None:
        found.append(TURNS.c.pelaku.in_(sorted(wanted.actors)))
    if wanted.actor_name is not None:
        found.append(TURNS.c.nama == wanted.actor_name)
    return [*found, TURNS.c.mulai <= wanted.ready_on] if found else []


def _skip_index(condition: ColumnElement[bool]) -> ColumnElement[bool]:
    return func.coalesce(condition, false())
