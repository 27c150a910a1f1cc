"""Cases that people work on, with all that ever changed in them: who changed what, and when."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any, Final

from attrs import evolve, field, frozen
from sqlalchemy import Connection, Select, Text, bindparam, cast, delete, func, insert, select, update

from pbj_rules.documents.papers.letters import Package
from pbj_rules.engine.case.model import Case
from pbj_rules.errors import DuplicatePackageError, InputError, Problem
from pbj_rules.inputs import UNPRINTABLE
from pbj_rules.inputs.places import values_at_places, with_values
from pbj_rules.runtime.differences import differing
from pbj_rules.store.callers import Credential, dump_credential, get_caller, load_credential
from pbj_rules.store.events import EventLog
from pbj_rules.store.locks import Lock, is_shared, lock
from pbj_rules.store.numbers import NAME_TAKEN, Numbering
from pbj_rules.store.package_list.listing import Listing
from pbj_rules.store.package_list.purchases import PurchaseBook
from pbj_rules.store.tables import ACTS, CASES, CLOSED, FILES, HISTORY, PINS
from pbj_rules.values.budget_years import find_budget_year

__all__ = ["CaseFiles", "CaseHead", "Change", "StoredCase"]


@frozen
class StoredCase:
    """A case as it stands. ``revision``: how often it was changed, its beginning included.

    ``rules``: the digest of the snapshot that it is pinned to; empty for a package of a release until it is pinned.
    ``closed``: ``dibatalkan`` or ``diarsipkan``; empty while it is open. ``findings``: as stored at closing.
    """

    id: int
    file: Mapping[str, Any]
    revision: int
    rules: str = ""
    closed: str = ""
    findings: Mapping[str, Any] | None = field(default=None, repr=False, kw_only=True)


@frozen
class CaseHead:
    """A stored case's name and ``paket``, without its answers and papers."""

    id: int
    revision: int
    name: str
    package: Mapping[str, Any]
    closed: str
    year: int


@frozen
class Change:
    """What somebody changed: by place, what stood there and what stands there since; None is nothing.

    ``issued``: the paper that left with it, as `--only` names it; ``undoes``: the revision that it took back.
    ``act``: the id of a recorded act, with its ``details``, of which ``ringkasan`` is a sentence for people.
    ``key``: what let ``who`` in, for a change over HTTP.
    """

    revision: int
    who: str
    when: datetime
    values: Mapping[str, tuple[Any, Any]]
    issued: str = ""
    undoes: int | None = None
    act: str = ""
    reason: str = ""
    acting_for: str = ""
    details: Mapping[str, Any] = field(factory=dict)
    key: Credential | None = field(default=None, kw_only=True)

    def to_dict(self) -> dict[str, Any]:
        """Return the change as JSON values."""
        return {
            "revisi": self.revision,
            "oleh": self.who,
            "kapan": self.when.isoformat(),
            "perubahan": [{"tempat": place, "dahulu": old, "kini": new} for place, (old, new) in self.values.items()],
            "terbit": self.issued or None,
            "membatalkan": self.undoes,
            "tindakan": self.act or None,
            "alasan": self.reason or None,
            "atas_nama": self.acting_for or None,
            "rincian": dict(self.details),
            **({"kunci": self.key.to_dict()} if self.key else {}),
        }


_BEYOND: Final = 2**31  # the first id that no column holds; anybody may type one into an address
_LOGGED_PLACES: Final = 100  # a pasted table changes thousands
# Built once: every edit runs them, and building a statement costs more than running it.
_ALL: Final = (
    select(FILES, PINS.c.aturan, CLOSED.c.keadaan, CLOSED.c.temuan)
    .outerjoin(PINS, PINS.c.kasus == FILES.c.kasus)
    .outerjoin(CLOSED, CLOSED.c.kasus == FILES.c.kasus)
    .order_by(FILES.c.kasus.desc())
)
_BY_ID: Final = _ALL.where(FILES.c.kasus == bindparam("id"))
_BY_NAME: Final = _ALL.join(CASES, CASES.c.id == FILES.c.kasus).where(CASES.c.nama == bindparam("name"))
_UPDATE: Final = update(FILES).where(FILES.c.kasus == bindparam("id"))
_ADD_HISTORY: Final = insert(HISTORY)
_MENTIONING: Final = (
    select(HISTORY.c.perubahan)
    .where(HISTORY.c.kasus == bindparam("id"), HISTORY.c.revisi > 1)
    .where(cast(HISTORY.c.perubahan, Text).like(bindparam("text")))
    .order_by(HISTORY.c.revisi.desc())
)


@frozen
class CaseFiles:
    """The cases of one transaction; whoever changes one has locked it with `Store.writing`."""

    connection: Connection

    def begin(self, case: Case, who: str, when: datetime, rules: str = "") -> StoredCase:
        """Takes a case in, with the papers that it issued before. Raises InputError for a name that another has."""
        return self.begin_all([case], who, when, rules)[0]

    def begin_all(self, cases: Sequence[Case], who: str, when: datetime, rules: str = "") -> tuple[StoredCase, ...]:
        """The same for many at once, whose names differ."""
        if not cases:
            return ()
        names = [case.kasus for case in cases]
        lock(self.connection, Lock.NAME, names)
        self._refuse_duplicates(names)
        rows = Numbering(self.connection).rows_of({case.kasus: Package.of(case) for case in cases})
        begun = tuple(StoredCase(rows[case.kasus], case.to_dict(), 1, rules) for case in cases)
        files = [{"kasus": one.id, "revisi": 1, "isi": one.file} for one in begun]
        values = [{place: (None, new) for place, new in values_at_places(one.file)} for one in begun]
        history = [_changed(one, new, who, when) for one, new in zip(begun, values, strict=True)]
        self.connection.execute(insert(FILES), files)
        self._add_history(*history)
        if rules:
            self.connection.execute(insert(PINS), [{"kasus": one.id, "aturan": rules} for one in begun])
        Listing(self.connection).add({one.id: one.file for one in begun})
        for one in begun:
            self._log(one, "paket-dibuat", who, when)
        return begun

    def change(
        self,
        stored: StoredCase,
        case: Case,
        who: str,
        when: datetime,
        *,
        issued: str = "",
        undoes: int | None = None,
        act: str = "",
        reason: str = "",
        acting_for: str = "",
        details: Mapping[str, Any] | None = None,
    ) -> StoredCase:
        """Writes down what a case is from now on, or that a paper left; nothing where all stays as it was."""
        file = case.to_dict()
        before = dict(values_at_places(stored.file, beside=file))
        after = dict(values_at_places(file, beside=stored.file))
        values = {place: (old, new) for place, old, new in differing(before, after)}
        if not values and not issued and not act:
            return stored
        if not all(place.startswith("isian.") for place in values):  # no paper says what a case is called
            if case.kasus != stored.file.get("kasus"):
                lock(self.connection, Lock.NAME, [case.kasus])
            self._name(stored.id, case)
            Listing(self.connection).change(stored.id, file)
        else:
            Listing(self.connection).mark_stale(stored.id)
        now = evolve(stored, file=file, revision=stored.revision + 1)
        self._add_history(_changed(now, values, who, when, issued, undoes))
        self._write_act(now, act, reason, acting_for, details)
        self.connection.execute(_UPDATE, {"id": now.id, "revisi": now.revision, "isi": file})
        if not issued:  # `Numbering` logs that
            kind = act or ("perubahan-diurungkan" if undoes else "paket-diubah")
            self._log(now, kind, who, when, list(values), undoes)
        return now

    def record(
        self,
        stored: StoredCase,
        who: str,
        when: datetime,
        act: str,
        reason: str = "",
        acting_for: str = "",
        details: Mapping[str, Any] | None = None,
    ) -> StoredCase:
        """Record an act that changes no value, as a revision of its own."""
        now = evolve(stored, revision=stored.revision + 1)
        self._add_history(_changed(now, {}, who, when))
        self._write_act(now, act, reason, acting_for, details)
        self.connection.execute(_UPDATE, {"id": now.id, "revisi": now.revision})
        self._log(now, act, who, when)
        return now

    def _add_history(self, *rows: dict[str, Any]) -> None:
        key = {"kunci": dump_credential(get_caller(self.connection).key)}
        self.connection.execute(_ADD_HISTORY, [row | key for row in rows])

    def _log(
        self,
        now: StoredCase,
        kind: str,
        who: str,
        when: datetime,
        places: Sequence[str] = (),
        undoes: int | None = None,
    ) -> None:
        """Values and reasons stay in the history, which redacts them for each reader."""
        details: dict[str, Any] = {"revisi": now.revision}
        if 0 < len(places) <= _LOGGED_PLACES:
            details["tempat"] = places
        if undoes:
            details["membatalkan"] = undoes
        EventLog(self.connection).add(kind, who, when, now.id, details)

    def set_closed(
        self, stored: StoredCase, state: str, findings: Mapping[str, Any] | None = None, paid: Sequence[str] = ()
    ) -> StoredCase:
        """Close a case, or reopen it with an empty state. ``paid``: the payment papers that outlast a cancellation."""
        self.connection.execute(delete(CLOSED).where(CLOSED.c.kasus == stored.id))
        if state:
            row = {"kasus": stored.id, "keadaan": state, "temuan": findings, "dibayar": list(paid) or None}
            self.connection.execute(insert(CLOSED), row)
        return evolve(stored, closed=state, findings=findings)

    def add_findings(self, stored: StoredCase, findings: Mapping[str, Any]) -> None:
        """Give a closed case findings, unless it has some or has changed since."""
        if self.connection.scalar(select(FILES.c.revisi).where(FILES.c.kasus == stored.id)) == stored.revision:
            lacking = update(CLOSED).where(CLOSED.c.kasus == stored.id, CLOSED.c.temuan.is_(None))
            self.connection.execute(lacking, {"temuan": findings})

    def annotate(
        self, stored: StoredCase, reason: str = "", acting_for: str = "", details: Mapping[str, Any] | None = None
    ) -> None:
        """Add a reason, whom its author acted for, and details to the revision just written."""
        self._write_act(stored, "", reason, acting_for, details)

    def _write_act(
        self, now: StoredCase, act: str, reason: str, acting_for: str, details: Mapping[str, Any] | None
    ) -> None:
        row = {"jenis": act, "alasan": reason, "atas_nama": acting_for, "rincian": dict(details or {})}
        if any(row.values()):
            self.connection.execute(insert(ACTS), {"kasus": now.id, "revisi": now.revision, **row})

    def lock_named(self, names: Collection[str]) -> None:
        """Lock the packages with these case names, and the names, so that no other package takes one."""
        if is_shared(self.connection):
            ids = select(CASES.c.id).where(CASES.c.nama.in_([one for one in names if not UNPRINTABLE.search(one)]))
            lock(self.connection, Lock.PACKAGE, self.connection.scalars(ids))
            lock(self.connection, Lock.NAME, names)
            lock(self.connection, Lock.PACKAGE, self.connection.scalars(ids))  # one may have come meanwhile

    def case(self, case: int) -> StoredCase | None:
        """A case by its id."""
        return next(self._cases(_BY_ID, id=case), None) if 0 < case < _BEYOND else None

    def find(self, name: str) -> StoredCase | None:
        """Return the package with a case name."""
        if UNPRINTABLE.search(name):  # never stored, and the database may not even take it
            return None
        return next(self._cases(_BY_NAME, name=name), None)

    def all(self) -> tuple[StoredCase, ...]:
        """Every case, the latest first."""
        return tuple(self._cases(_ALL))

    def list_files(self) -> Iterator[Mapping[str, Any]]:
        """Yield the file of every case, the latest first. Only one is parsed at a time."""
        for stored in self._cases(_ALL):
            yield stored.file

    def list_heads(self) -> tuple[CaseHead, ...]:
        """Return the head of every case, the latest first. Only one whole file is parsed at a time.

        That of a purchase on a plan line is empty: it bears the line's RUP code, which an import must match.
        """
        drawn = set(PurchaseBook(self.connection).list_drawn())
        return tuple(
            CaseHead(
                one.id,
                one.revision,
                one.file["kasus"],
                {} if one.id in drawn else one.file.get("paket", {}),
                one.closed,
                find_budget_year(one.file.get("paket", {}), one.file["tanggal"]),
            )
            for one in self._cases(_ALL)
        )

    def count(self) -> int:
        """Return the number of cases."""
        return self.connection.scalar(select(func.count()).select_from(FILES)) or 0

    def has_act(self, case: int, act: str) -> bool:
        """Return whether the history of a case holds an act of this kind."""
        found = select(ACTS.c.revisi).where(ACTS.c.kasus == case, ACTS.c.jenis == act).limit(1)
        return self.connection.scalar(found) is not None

    def find_beginning(self, case: int) -> datetime:
        """Return when a case was first stored."""
        first = select(HISTORY.c.kapan).where(HISTORY.c.kasus == case).order_by(HISTORY.c.revisi).limit(1)
        return datetime.fromisoformat(self.connection.execute(first).scalar_one())

    def list_details(self, case: int) -> list[Mapping[str, Any]]:
        """Return the `Change.details` of a case, the latest first, without reading its changed values."""
        wanted = select(ACTS.c.rincian).where(ACTS.c.kasus == case).order_by(ACTS.c.revisi.desc())
        return list(self.connection.scalars(wanted))

    def history(self, case: int) -> tuple[Change, ...]:
        """All that changed in a case, the latest first."""
        of = HISTORY.c
        wanted = select(HISTORY).where(of.kasus == case).order_by(of.revisi.desc())
        rows = self.connection.execute(select(ACTS).where(ACTS.c.kasus == case))
        acts = {row.revisi: (row.jenis, row.alasan, row.atas_nama, row.rincian) for row in rows}
        return tuple(
            Change(
                row.revisi,
                row.oleh,
                datetime.fromisoformat(row.kapan),
                {place: (old, new) for place, (old, new) in row.perubahan.items()},
                row.terbit,
                row.membatalkan,
                *acts.get(row.revisi, ("", "", "", {})),
                key=load_credential(row.kunci),
            )
            for row in self.connection.execute(wanted)
        )

    def find_changed_with(self, case: int, place: str) -> Collection[str]:
        """Return the places of the latest change of a place since the case began; empty if there is none."""
        return next((values.keys() for values in self.search_edits(case, place) if place in values), ())

    def search_edits(self, case: int, place: str) -> Sequence[Mapping[str, Sequence[Any]]]:
        """Return the old and new values of the edits that may concern a place, the latest first. `[]` is any row."""
        pattern = re.sub("[^a-z0-9._]", "%", f" {place} ")  # JSON may have escaped any other character
        return self.connection.scalars(_MENTIONING, {"id": case, "text": pattern}).all()

    def _cases(self, query: Select[Any], **values: Any) -> Iterator[StoredCase]:
        rows = self.connection.execute(query, values)
        return (
            StoredCase(row.kasus, row.isi, row.revisi, row.aturan or "", row.keadaan or "", findings=row.temuan)
            for row in rows
        )

    def _refuse_duplicates(self, names: Sequence[str]) -> None:
        query = select(CASES.c.id, CASES.c.nama).join(FILES).where(CASES.c.nama.in_(names))
        if taken := self.connection.execute(query).all():
            shown = [row for row in taken if get_caller(self.connection).sees(row.nama)]
            problems = [_name_taken(row.nama) for row in shown] or [NAME_TAKEN]
            raise DuplicatePackageError(problems, shown[0].id if shown else None)

    def _name(self, row: int, case: Case) -> None:
        """A case may be renamed, and what it is about put right: its numbers and papers stay its own."""
        taken = select(CASES.c.id).where(CASES.c.nama == case.kasus, CASES.c.id != row)
        if self.connection.scalar(taken) is not None:
            self._refuse_duplicates([case.kasus])
            is_shown = get_caller(self.connection).sees(case.kasus)  # a case that only has numbers here
            raise InputError([_name_taken(case.kasus) if is_shown else NAME_TAKEN])
        about = Package.of(case)
        values = {"nama": case.kasus, "perihal": about.kind, "kode": about.code, "sebutan": about.name}
        self.connection.execute(update(CASES).where(CASES.c.id == row).values(values))


def _changed(
    now: StoredCase, values: Mapping[str, Any], who: str, when: datetime, issued: str = "", undoes: int | None = None
) -> dict[str, Any]:
    """What the history says of a change."""
    change = {"kasus": now.id, "revisi": now.revision, "oleh": who, "kapan": when.isoformat(), "perubahan": values}
    return change | {"terbit": issued, "membatalkan": undoes}


def _name_taken(name: str) -> Problem:
    return Problem(f"sudah ada kasus `{name}`", path="kasus", remedy="beri nama lain", kode="nama-kasus-sudah-dipakai")


def revert_changes(file: Mapping[str, Any], changes: Sequence[Change]) -> dict[str, Any]:
    """Return a file as it was before some changes, given the latest first."""
    places = dict(values_at_places(file))
    for change in changes:
        places |= {place: old for place, (old, _) in change.values.items()}
    return with_values({}, {place: value for place, value in places.items() if value is not None})
