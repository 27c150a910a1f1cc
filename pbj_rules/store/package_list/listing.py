"""The package list: an indexed row per case, written with each change and read a page at a time."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import date
from functools import partial
from typing import Any, Final

from attrs import frozen
from sqlalchemy import (
    Connection,
    RowMapping,
    Select,
    bindparam,
    delete,
    func,
    insert,
    literal,
    select,
    tuple_,
    union,
    update,
)

from pbj_rules.store.locks import defer, is_shared
from pbj_rules.store.package_list.filters import (
    ARCHIVED,
    CANCELLED,
    NEWEST,
    ORDERS,
    Filter,
    match_columns,
    plan_conditions,
)
from pbj_rules.store.package_list.listing_tables import LISTING, TOTALS, TURNS, WORDS
from pbj_rules.store.package_list.parties import PartyIndex
from pbj_rules.store.package_list.purchases import PurchaseBook
from pbj_rules.store.package_list.summaries import Summary, extract_columns, load_summary
from pbj_rules.store.package_list.tasks import Task, save_turns
from pbj_rules.store.package_list.totals import Total, sum_totals, update_totals
from pbj_rules.store.tables import FILES, ISSUED

__all__ = ["Entry", "Filter", "Listing"]

_BATCH: Final = 200  # case files in memory at once
_MARK_STALE: Final = update(LISTING).where(LISTING.c.kasus == bindparam("case"), ~LISTING.c.usang | ~LISTING.c.diketik)


@frozen
class Entry:
    """A row with its bookkeeping. ``issued`` counts the papers in the store now, ``counts`` is as last saved."""

    summary: Summary
    is_open: bool
    is_stale: bool
    issued: int
    counts: Mapping[str, Any] | None
    sort_key: Any


@frozen
class Listing:
    """The package list within one transaction."""

    connection: Connection

    def add(self, files: Mapping[int, Mapping[str, Any]]) -> None:
        """List new cases, by id. They are searchable at once and evaluated later."""
        rows = [{"kasus": case, **extract_columns(file)} for case, file in files.items()]
        self.connection.execute(insert(LISTING), rows)
        self._add_words((word, row["kasus"]) for row in rows for word in set(row["teks"].split()))
        self._update_totals((), rows)
        PartyIndex(self.connection).add(files)

    def add_missing(self) -> None:
        """List the cases of a store from before the list."""
        last = self.connection.scalar(select(func.max(LISTING.c.kasus))) or 0
        batch = select(FILES.c.kasus, FILES.c.isi).order_by(FILES.c.kasus).limit(_BATCH)
        while files := {row.kasus: row.isi for row in self.connection.execute(batch.where(FILES.c.kasus > last))}:
            self.add(files)
            last = max(files)

    def renew_words(self) -> None:
        """Index the words of all listed cases anew, for a store from before items were searchable."""
        listed = select(FILES.c.kasus, FILES.c.isi, LISTING.c.teks).join(LISTING, LISTING.c.kasus == FILES.c.kasus)
        batch, last = listed.order_by(FILES.c.kasus).limit(_BATCH), 0
        while rows := self.connection.execute(batch.where(FILES.c.kasus > last)).all():
            for row in rows:
                text = extract_columns(row.isi)["teks"]
                if text != row.teks:
                    self._change_words(row.kasus, row.teks, text)
                    self.connection.execute(update(LISTING).where(LISTING.c.kasus == row.kasus), {"teks": text})
            last = rows[-1].kasus

    def change(self, case: int, file: Mapping[str, Any]) -> None:
        """Copy a changed case file to its row."""
        row, columns = self._load_row(case), extract_columns(file)
        columns |= PurchaseBook(self.connection).amend_purchase(case)
        self._change_words(case, row["teks"], columns["teks"])
        self.connection.execute(update(LISTING).where(LISTING.c.kasus == case), {**columns, "usang": True})
        self._update_totals([row], [row | columns])
        PartyIndex(self.connection).change(case, file)

    def mark_stale(self, case: int) -> None:
        """Ask for a case to be evaluated again after work on its papers."""
        self.connection.execute(_MARK_STALE, {"case": case, "usang": True, "diketik": True})

    def get_position(self, case: int) -> str | None:
        """Return where a case's walk had stopped when its row was last saved."""
        position: str | None = self.connection.scalar(select(LISTING.c.posisi).where(LISTING.c.kasus == case))
        return position

    def save(self, case: int, revision: int, columns: Mapping[str, Any]) -> None:
        """Save the evaluated columns of a revision, unless the case has changed since. ``pekerjaan`` holds `Task`s."""
        if self.connection.scalar(select(FILES.c.revisi).where(FILES.c.kasus == case)) == revision:
            row = self._load_row(case)
            PurchaseBook(self.connection).mark_line_stale(row, columns)
            columns = {**columns, **PurchaseBook(self.connection).amend_line(row, columns)}
            if "status" in columns:
                columns = {"keadaan": columns["status"], **columns}
            if "pekerjaan" in columns:
                columns = {**columns, **self._save_tasks(case, row, columns["pekerjaan"] or ())}
            self.connection.execute(update(LISTING).where(LISTING.c.kasus == case), {**columns, "usang": False})
            self._update_totals([row], [{**row, **columns}])

    def find(self, wanted: Filter, limit: int, before: int | None = None, key: Any = None) -> list[Entry]:
        """Return the matching rows that follow the one with the id ``before`` and the sort key ``key``."""
        revision = select(FILES.c.revisi).where(FILES.c.kasus == LISTING.c.kasus).label("revisi")
        issued = (
            select(func.count()).where(ISSUED.c.kasus == LISTING.c.kasus, ISSUED.c.putaran == 0).label("jumlah_terbit")
        )
        query = select(LISTING, revision, issued).where(*plan_conditions(self.connection, wanted, wanted.order))
        rows: list[RowMapping] = []
        for part in _sort(query, wanted, before, key):
            if len(rows) < limit:
                rows += self.connection.execute(part.limit(limit - len(rows))).mappings()
        masked = {"masalah": "ada nilai yang perlu diperbaiki"} if wanted.hides_problems else {}
        return [
            Entry(
                load_summary({**row, **masked} if row["masalah"] else row),
                row["berjalan"],
                row["usang"],
                row["jumlah_terbit"],
                row["hitungan"],
                None if wanted.order == NEWEST else row[ORDERS[wanted.order][0]],
            )
            for row in rows
        ]

    def count(self, wanted: Filter, limit: int) -> int:
        """Count matching rows, up to ``limit``."""
        rows = select(LISTING.c.kasus).where(*plan_conditions(self.connection, wanted)).limit(limit).subquery()
        return self.connection.scalars(select(func.count()).select_from(rows)).one()

    def sum(self, wanted: Filter, by: str) -> dict[str, Total]:
        """Return the totals by a column. They know no text, turn or due date to filter on."""
        return sum_totals(self.connection, list(match_columns(wanted, TOTALS).values()), by)

    def list_values(self, wanted: Filter) -> dict[str, list[str]]:
        """Return the years, units, methods, statuses and states in use, sorted. The filter is as for `sum`."""
        conditions, found = match_columns(wanted, TOTALS).values(), {}
        for name in ("tahun", "perangkat_daerah", "metode", "status", "keadaan"):
            values = self.connection.scalars(select(TOTALS.c[name]).where(*conditions).distinct())
            found[name] = sorted(str(value) for value in values if value)
        return found

    def list_active(
        self,
        wanted: Filter,
        start: date,
        end: date,
        papers: Collection[str],
        results: Collection[str],
        only_issued: bool,
    ) -> list[tuple[int, str | None, str | None]]:
        """Return id, method and status of cases that began, issued one of ``papers`` or a first result in a period."""
        issued, day = select(ISSUED.c.kasus), ISSUED.c.tanggal
        cases = union(
            *(() if only_issued else (select(LISTING.c.kasus).where(LISTING.c.mulai.between(start, end)),)),
            issued.where(ISSUED.c.naskah.in_(papers), day.between(start, end)),
            issued.where(ISSUED.c.naskah.in_(results))
            .group_by(ISSUED.c.kasus)
            .having(func.min(day).between(start, end)),
        )
        query = select(LISTING.c.kasus, LISTING.c.metode, LISTING.c.status).where(*match_columns(wanted).values())
        rows = self.connection.execute(query.where(LISTING.c.kasus.in_(cases)).order_by(LISTING.c.kasus))
        return [(row.kasus, row.metode, row.status) for row in rows]

    def list_names(self, wanted: Filter) -> set[str]:
        """Return the case names of the matching rows."""
        return set(self.connection.scalars(select(LISTING.c.nama).where(*plan_conditions(self.connection, wanted))))

    def select_ids(self, wanted: Filter) -> Select[Any]:
        """Return a query for the ids of the matching rows."""
        return select(LISTING.c.kasus).where(*plan_conditions(self.connection, wanted))

    def list_units(self) -> list[str]:
        """Return one spelling of each unit that has a package."""
        names = select(func.min(TOTALS.c.perangkat_daerah)).where(TOTALS.c.unit != "").group_by(TOTALS.c.unit)
        return sorted(self.connection.scalars(names))

    def list_turns(self) -> list[str]:
        """Return the names of all whose turn it is, with one index lookup each; DISTINCT would read every row."""
        turns = [""]
        while turn := self.connection.scalar(select(func.min(TURNS.c.nama)).where(TURNS.c.nama > turns[-1])):
            turns.append(turn)
        return turns[1:]

    def list_stale(self, limit: int, *, only_unevaluated: bool = False) -> list[int]:
        """Return the newest cases that need evaluating."""
        stale = LISTING.c.keadaan.is_(None) if only_unevaluated else LISTING.c.usang
        query = select(LISTING.c.kasus).where(stale).order_by(LISTING.c.kasus.desc()).limit(limit)
        return list(self.connection.scalars(query))

    def list_outdated(self, calendar: str, limit: int) -> list[int]:
        """Return cases whose due dates were counted with another calendar than the one with this digest."""
        differs = (LISTING.c.kalender < calendar) | (LISTING.c.kalender > calendar)  # `!=` would read every row
        return list(self.connection.scalars(select(LISTING.c.kasus).where(differs).limit(limit)))

    def outdate_due_dates(self) -> None:
        """Ask for every due date to be counted again."""
        is_dated = LISTING.c.tenggat.is_not(None) | LISTING.c.tempo.is_not(None)
        self.connection.execute(update(LISTING).where(is_dated), {"kalender": ""})

    def restart_work(self) -> None:
        """Refill the empty totals, and ask for all work to be counted. Until then a case has its question."""
        closed = LISTING.c.status.in_((ARCHIVED, CANCELLED))
        self.connection.execute(update(LISTING).where(closed).values(keadaan=LISTING.c.status))
        self.connection.execute(
            update(LISTING).where(LISTING.c.keadaan.is_(None)).values(usang=True, tempo=LISTING.c.tenggat)
        )
        asked = select(LISTING.c.kasus, LISTING.c.peran, LISTING.c.giliran, literal(date.min))
        asked = asked.where(LISTING.c.keadaan.is_(None), LISTING.c.peran.is_not(None), LISTING.c.giliran.is_not(None))
        asked = asked.where(LISTING.c.kasus.not_in(select(TURNS.c.kasus)))
        self.connection.execute(insert(TURNS).from_select(("kasus", "pelaku", "nama", "mulai"), asked))
        update_totals(self.connection, (), self.connection.execute(select(LISTING)).mappings())

    def _save_tasks(self, case: int, row: Mapping[str, Any], tasks: Sequence[Task]) -> dict[str, Any]:
        stored = [one.to_dict() for one in tasks]
        if stored != row["pekerjaan"]:
            save_turns(self.connection, case, tasks)
        due = min(filter(None, (task.tenggat for task in tasks)), default=None)
        deadline = min(filter(None, (task.batas for task in tasks)), default=None)
        return {"pekerjaan": stored, "tempo": due, "batas": deadline}

    def _update_totals(self, old: Sequence[Mapping[str, Any]], new: Sequence[Mapping[str, Any]]) -> None:
        if not is_shared(self.connection):
            update_totals(self.connection, old, new)
            return
        for case in (row["kasus"] for row in new):
            before = [row for row in old if row["kasus"] == case]
            defer(self.connection, (TOTALS, case), partial(self._settle_totals, case, before))

    def _settle_totals(self, case: int, before: Sequence[Mapping[str, Any]]) -> None:
        """Read the row again, since a savepoint may have taken a change back."""
        now = self.connection.execute(select(LISTING).where(LISTING.c.kasus == case)).mappings().all()
        update_totals(self.connection, before, now)

    def _load_row(self, case: int) -> dict[str, Any]:
        return dict(self.connection.execute(select(LISTING).where(LISTING.c.kasus == case)).mappings().one())

    def _change_words(self, case: int, old_text: str, new_text: str) -> None:
        old, new = set(old_text.split()), set(new_text.split())
        if old - new:
            self.connection.execute(delete(WORDS).where(WORDS.c.kasus == case, WORDS.c.kata.in_(old - new)))
        self._add_words((word, case) for word in new - old)

    def _add_words(self, words: Iterable[tuple[str, int]]) -> None:
        if rows := [{"kata": word, "kasus": case} for word, case in words]:
            self.connection.execute(insert(WORDS), rows)


def _sort(
    query: Select[*tuple[Any, ...]], wanted: Filter, before: int | None, key: Any
) -> Iterator[Select[*tuple[Any, ...]]]:
    """Yield the query for rows with a sort key, then for those without, the newest first. Each follows an index."""
    name, descends = ORDERS[wanted.order]
    column, case = LISTING.c[name], LISTING.c.kasus
    if wanted.order != NEWEST:
        ordered = query.order_by(column.desc(), case.desc()) if descends else query.order_by(column, case)
        if before is None:
            yield ordered.where(column.is_not(None))
        elif key is not None:
            pair, last, before = tuple_(column, case), (key, before), None
            yield ordered.where(pair < last if descends else pair > last)
        bounds = {"tenggat": wanted.due_by or wanted.due_from, "tempo": wanted.work_by or wanted.work_from}
        if not column.nullable or bounds.get(name):
            return
        query = query.where(column.is_(None))
    yield (query if before is None else query.where(case < before)).order_by(case.desc())
