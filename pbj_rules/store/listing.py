"""The package list: an indexed row per case, written with each change and read a page at a time."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from datetime import date
from typing import Any, Final

from attrs import frozen
from sqlalchemy import ColumnElement, Connection, delete, func, insert, select, update

from pbj_rules.store.access import Membership
from pbj_rules.store.listing_tables import LISTING, WORDS
from pbj_rules.store.search import match_text
from pbj_rules.store.summaries import Summary, extract_columns, load_summary, make_key
from pbj_rules.store.tables import FILES, ISSUED

__all__ = ["Entry", "Filter", "Listing"]

_BATCH: Final = 200  # case files in memory at once


@frozen(kw_only=True)
class Filter:
    """Which rows to list; None allows any value. ``units`` holds every spelling of one unit."""

    text: str = ""
    perihal: str | None = None
    tahun: int | None = None
    metode: str | None = None
    status: str | None = None
    giliran: str | None = None
    berjalan: bool | None = None
    roles: Collection[str] | None = None
    units: Collection[str] | None = None
    due_by: date | None = None
    scope: Membership | None = None  # in any of these units or groups
    hides_problems: bool = False  # their messages quote values


@frozen
class Entry:
    """A row with its bookkeeping. ``issued`` counts the papers in the store now, ``counts`` is as last saved."""

    summary: Summary
    is_open: bool
    is_stale: bool
    issued: int
    counts: Mapping[str, Any] | None


@frozen
class Listing:
    """The package list within one transaction."""

    connection: Connection

    def add(self, files: Mapping[int, Mapping[str, Any]]) -> None:
        """List new cases, by id. They are searchable at once and evaluated later."""
        rows = [{"kasus": case, **extract_columns(file)} for case, file in files.items()]
        self.connection.execute(insert(LISTING), rows)
        self._add_words((word, row["kasus"]) for row in rows for word in set(row["teks"].split()))

    def add_missing(self) -> None:
        """List the cases of a store from before the list."""
        last = self.connection.scalar(select(func.max(LISTING.c.kasus))) or 0
        batch = select(FILES.c.kasus, FILES.c.isi).order_by(FILES.c.kasus).limit(_BATCH)
        while files := {row.kasus: row.isi for row in self.connection.execute(batch.where(FILES.c.kasus > last))}:
            self.add(files)
            last = max(files)

    def change(self, case: int, file: Mapping[str, Any]) -> None:
        """Copy a changed case file to its row."""
        columns = extract_columns(file)
        old = set(self.connection.scalars(select(LISTING.c.teks).where(LISTING.c.kasus == case)).one().split())
        new = set(columns["teks"].split())
        if old - new:
            self.connection.execute(delete(WORDS).where(WORDS.c.kasus == case, WORDS.c.kata.in_(old - new)))
        self._add_words((word, case) for word in new - old)
        self.connection.execute(update(LISTING).where(LISTING.c.kasus == case), {**columns, "usang": True})

    def mark_stale(self, case: int) -> None:
        """Ask for a case to be evaluated again."""
        self.connection.execute(update(LISTING).where(LISTING.c.kasus == case, ~LISTING.c.usang), {"usang": True})

    def get_position(self, case: int) -> str | None:
        """Return where a case's walk had stopped when its row was last saved."""
        position: str | None = self.connection.scalar(select(LISTING.c.posisi).where(LISTING.c.kasus == case))
        return position

    def save(self, case: int, revision: int, columns: Mapping[str, Any]) -> None:
        """Save the evaluated columns of a revision, unless the case has changed since."""
        current = select(FILES.c.kasus).where(FILES.c.kasus == case, FILES.c.revisi == revision).scalar_subquery()
        self.connection.execute(update(LISTING).where(LISTING.c.kasus == current), {**columns, "usang": False})

    def find(self, wanted: Filter, limit: int, before: int | None = None) -> list[Entry]:
        """Return matching rows with ids below ``before``, the newest first."""
        revision = select(FILES.c.revisi).where(FILES.c.kasus == LISTING.c.kasus).label("revisi")
        issued = select(func.count()).where(ISSUED.c.kasus == LISTING.c.kasus).label("jumlah_terbit")
        query = select(LISTING, revision, issued).where(*self._match(wanted))
        if before is not None:
            query = query.where(LISTING.c.kasus < before)
        rows = self.connection.execute(query.order_by(LISTING.c.kasus.desc()).limit(limit)).mappings()
        masked = {"masalah": "ada nilai yang perlu diperbaiki"} if wanted.hides_problems else {}
        return [
            Entry(
                load_summary({**row, **masked} if row["masalah"] else row),
                row["berjalan"],
                row["usang"],
                row["jumlah_terbit"],
                row["hitungan"],
            )
            for row in rows
        ]

    def count(self, wanted: Filter, limit: int) -> int:
        """Count matching rows, up to ``limit``."""
        rows = select(LISTING.c.kasus).where(*self._match(wanted)).limit(limit).subquery()
        return self.connection.scalars(select(func.count()).select_from(rows)).one()

    def list_names(self, wanted: Filter) -> set[str]:
        """Return the case names of the matching rows."""
        return set(self.connection.scalars(select(LISTING.c.nama).where(*self._match(wanted))))

    def list_units(self) -> list[str]:
        """Return one spelling of each unit that has a package."""
        names = select(func.min(LISTING.c.perangkat_daerah)).where(LISTING.c.unit != "").group_by(LISTING.c.unit)
        return sorted(self.connection.scalars(names))

    def list_turns(self) -> list[str]:
        """Return the names of all whose turn it is, with one index lookup each; DISTINCT would read every row."""
        turns = [""]
        while turn := self.connection.scalar(select(func.min(LISTING.c.giliran)).where(LISTING.c.giliran > turns[-1])):
            turns.append(turn)
        return turns[1:]

    def list_stale(self, limit: int, *, only_unevaluated: bool = False) -> list[int]:
        """Return the newest cases that need evaluating."""
        stale = LISTING.c.status.is_(None) if only_unevaluated else LISTING.c.usang
        query = select(LISTING.c.kasus).where(stale).order_by(LISTING.c.kasus.desc()).limit(limit)
        return list(self.connection.scalars(query))

    def _match(self, wanted: Filter) -> list[ColumnElement[bool]]:
        conditions = match_text(self.connection, wanted.text)
        for name in ("perihal", "tahun", "metode", "status", "giliran", "berjalan"):
            if (value := getattr(wanted, name)) is not None:
                conditions.append(LISTING.c[name] == value)
        if wanted.roles is not None:
            conditions.append(LISTING.c.peran.in_(wanted.roles))
        if wanted.units is not None:
            conditions.append(LISTING.c.unit.in_({make_key(unit) for unit in wanted.units}))
        if wanted.scope is not None:
            units, groups = (set(map(make_key, names)) for names in (wanted.scope.units, wanted.scope.groups))
            conditions.append(LISTING.c.unit.in_(units) | LISTING.c.kelompok.in_(groups))
        if wanted.due_by is not None:
            conditions.append(LISTING.c.tenggat <= wanted.due_by)
        return conditions

    def _add_words(self, words: Iterable[tuple[str, int]]) -> None:
        if rows := [{"kata": word, "kasus": case} for word, case in words]:
            self.connection.execute(insert(WORDS), rows)
