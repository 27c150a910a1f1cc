"""Stores imported packages in short transactions, so that others can work in between."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import chain, count
from time import sleep
from typing import Any, Final

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.unclear_rules import refuse_unclear
from pbj_rules.engine.case.model import Case
from pbj_rules.importing.exports import list_method_spellings
from pbj_rules.importing.incoming import Record
from pbj_rules.importing.matching import Arrival, Row, identify_package, match_rows
from pbj_rules.importing.starts import Starts
from pbj_rules.runtime.jobs import Report
from pbj_rules.store import StoredCase
from pbj_rules.store.cases import CaseHead
from pbj_rules.values.budget_years import find_budget_year

__all__ = ["BatchWriter", "match_packages"]

_LONGEST_NAME: Final = 190
_BATCH: Final = 500
_NAMED_ROWS: Final = 10
_PAUSE: Final = 0.12  # seconds; SQLite has no queue, and a waiting writer retries every 0.1


def match_packages(access: Access, records: Sequence[Record], heads: Sequence[CaseHead], starts: Starts) -> Arrival:
    """Match rows to stored packages. A closed package is never updated."""
    closed = {at: one.closed for at, one in enumerate(heads) if one.closed}
    years = (find_budget_year(one.value, starts.choose(one)[0]) for one in records)
    incoming = [(one, identify_package(one.value, year)) for one, year in zip(records, years, strict=True)]
    stored = [(one.package, identify_package(one.package, one.year)) for one in heads]
    return match_rows(incoming, stored, closed, lambda row: access.sees({"paket": row}))


@frozen
class _Update:
    head: CaseHead
    values: Row


@frozen
class BatchWriter:
    """One import. ``head``: what each new case file begins with."""

    session: Session
    who: str
    head: Mapping[str, Any]
    starts: Starts
    report: Report

    def store(self, records: Sequence[Record], *, known_too: bool) -> Arrival:
        """Store the rows, matching the rest again whenever someone else adds or changes a package meanwhile.

        An import that a later batch could refuse is rehearsed first, so that a refusal stores nothing.
        Returns the first match, made before anything was stored.
        """
        is_rehearsed = False
        first: Arrival | None = None
        while True:
            with self.session.open_access(self.who, "mengisi") as access:
                stored = access.kept.cases.list_heads()
            arrival = match_packages(access, records, stored, self.starts)
            if known_too and arrival.hidden:
                raise _refuse_hidden(arrival.hidden.values())
            first = first or arrival
            updates = [_Update(stored[at], row) for at, row in arrival.changed.items() if known_too]
            new = [*_build_cases(arrival.sources, self.starts, {one.name for one in stored})]
            self._refuse_unclear(new)
            work: list[Row | _Update] = [*new, *updates]
            if not is_rehearsed and len(work) > _BATCH and (access.separated or updates):
                is_rehearsed = self._write_all(work, len(stored), keep=False)
                if not is_rehearsed:
                    continue
            if self._write_all(work, len(stored), keep=True):
                return first

    def _refuse_unclear(self, rows: Sequence[Row]) -> None:
        """Raise InputError, before any batch is stored, if a new package needs an unclear expression."""
        office = self.session.office()
        for row in rows if office.pins.has_unclear else ():
            refuse_unclear(office, office.engine.read_package({**self.head, **row}))

    def _write_all(self, work: Sequence[Row | _Update], total: int, *, keep: bool) -> bool:
        """Return False as soon as the store is no longer as expected. ``total``: its number of packages."""
        office = self.session.office()
        rules = office.pins.validate_current()
        for start in range(0, len(work), _BATCH):
            self.report("Menyimpan paket" if keep else "Memeriksa perubahan", start, len(work))
            sleep(_PAUSE if start else 0)
            batch = work[start : start + _BATCH]
            new = [office.engine.read_package({**self.head, **one}) for one in batch if not isinstance(one, _Update)]
            updates = self._load_updates([one for one in batch if isinstance(one, _Update)])
            if updates is None:
                return False
            with self.session.open_access(self.who, "mengisi", write=True) as access:
                cases = access.kept.cases
                if cases.count() != total or any(cases.case(stored.id) != stored for stored, _ in updates):
                    return False
                self._write(access, new, updates, access.kept.snapshots.save(rules))
                if keep:
                    total += len(new)
                else:
                    access.kept.connection.rollback()
        return True

    def _write(
        self, access: Access, new: Sequence[Case], updates: Sequence[tuple[StoredCase, Case]], rules: str
    ) -> None:
        cases, office, now = access.kept.cases, access.office, self.session.now()
        for begun in cases.begin_all(new, access.who, now, rules):
            cases.annotate(begun, **access.authorize_creation(Package(begun, office), ["paket"]))
        for stored, case in updates:
            after = Package(cases.change(stored, case, access.who, now), office, case)
            cases.annotate(after.stored, **access.authorize_change(Package(stored, office), after))

    def _load_updates(self, updates: Sequence[_Update]) -> list[tuple[StoredCase, Case]] | None:
        """Return each case before and after its update; None if one has changed since it was matched."""
        loaded = []
        with self.session.office().store.reading() as kept:
            for update in updates:
                stored = kept.cases.case(update.head.id)
                if stored is None or stored.revision != update.head.revision or stored.closed:
                    return None
                loaded.append((stored, update.values))
        return [(stored, self._read_update(stored, row)) for stored, row in loaded]

    def _read_update(self, stored: StoredCase, row: Row) -> Case:
        file, values = stored.file, dict(row)
        engine = self.session.office().pins.resolve(stored.rules).engine
        if not list_method_spellings(engine.regulation) and "metode" not in file.get("paket", {}):
            values.pop("metode", None)  # the rules that it is pinned to would refuse the whole import
        return engine.read({**file, "paket": values})


def _refuse_hidden(records: Collection[Record]) -> NotAllowedError:
    rows = [
        f"{one.row}{one.sheet and f' (lembar “{one.sheet}”)'}"
        for one in sorted(records, key=lambda one: (one.sheet, one.row))
    ]
    named = ", ".join(rows[:_NAMED_ROWS]) + (", dan lain-lain" if len(rows) > _NAMED_ROWS else "")
    message = f"baris {named} akan mengubah paket yang bukan milik perangkat daerah atau kelompok kerja Anda"
    return NotAllowedError.of(message, "hapus baris itu, atau ambil yang baru saja")


def _build_cases(records: Sequence[Record], starts: Starts, taken: set[str]) -> Iterator[Row]:
    """Give each new package its start and a case name of its own."""
    names: dict[str, Iterator[str]] = {}
    for record in records:
        title = str(record.value["nama"])[:_LONGEST_NAME].strip()
        name = next(one for one in names.setdefault(title, _list_names(title)) if one not in taken)
        taken.add(name)
        yield {"kasus": name, "tanggal": starts.choose(record)[0], "paket": record.value}


def _list_names(name: str) -> Iterator[str]:
    return chain([name], (f"{name} ({number})" for number in count(2)))
