"""The purchases made on the one screen: the form that each came from, and the plan line that it draws on."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any, Final

from attrs import frozen
from sqlalchemy import Column, Connection, ForeignKey, Select, Table, Text, insert, select, update

from pbj_rules.inputs import UNPRINTABLE
from pbj_rules.store.locks import Lock, is_shared, lock
from pbj_rules.store.package_list.filters import CANCELLED
from pbj_rules.store.package_list.listing_tables import LISTING
from pbj_rules.store.tables import CASES, TABLES

_PURCHASES: Final = Table(
    "belanja",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    Column("rencana", ForeignKey(CASES.c.id), index=True),
    Column("kunci", Text, nullable=False, unique=True),  # of the form, so that a double click stores once
    Column("sidik", Text, nullable=False),
)
_OF: Final = _PURCHASES.c
_IN_USE: Final = {"keadaan": "dibelanjakan", "berjalan": False, "pekerjaan": ()}
_NO_QUESTION: Final = dict.fromkeys(("pertanyaan", "peran", "giliran", "tenggat"))


@frozen
class PurchaseBook:
    """The purchases within one transaction. Whoever adds one holds the locks of its key and its plan line."""

    connection: Connection

    def add(self, case: int, line: int | None, key: str, digest: str) -> None:
        """Record a purchase."""
        self.connection.execute(insert(_PURCHASES), {"kasus": case, "rencana": line, "kunci": key, "sidik": digest})

    def find(self, key: str) -> tuple[int, str] | None:
        """Return the purchase that a form has made, and the digest of what the form held."""
        row = self.connection.execute(select(_OF.kasus, _OF.sidik).where(_OF.kunci == key)).first()
        return None if row is None else (row.kasus, row.sidik)

    def get_line(self, case: int) -> int | None:
        """Return the plan line that a package draws on."""
        line: int | None = self.connection.scalar(select(_OF.rencana).where(_OF.kasus == case))
        return line

    def lock_line(self, case: int) -> int | None:
        """Return the plan line that a package draws on, after waiting for whoever else is taking from it."""
        line = self.get_line(case)
        if line is not None:
            lock(self.connection, Lock.PLAN_LINE, [line])
        return line

    def lock_lines(self, names: Collection[str]) -> None:
        """Lock the plan lines of the packages with these case names at once, and so in order."""
        if is_shared(self.connection):
            drawn = select(_OF.rencana).join(CASES, CASES.c.id == _OF.kasus).where(_OF.rencana.is_not(None))
            printable = [name for name in names if not UNPRINTABLE.search(name)]
            lock(self.connection, Lock.PLAN_LINE, self.connection.scalars(drawn.where(CASES.c.nama.in_(printable))))

    def list_drawn(self, line: int | None = None) -> list[int]:
        """Return the purchases of a plan line, oldest first; by default those of all lines."""
        wanted = _OF.rencana.is_not(None) if line is None else _OF.rencana == line
        return list(self.connection.scalars(select(_OF.kasus).where(wanted).order_by(_OF.kasus)))

    def amend_purchase(self, case: int) -> dict[str, Any]:
        """Return what differs in the list's row of a purchase on a plan line: the line's row has its budget."""
        return {} if self.get_line(case) is None else {"pagu_sen": 0}

    def amend_line(self, row: Mapping[str, Any], columns: Mapping[str, Any]) -> dict[str, Any]:
        """Return what differs in the row of a plan line in use: it is nobody's turn, unless it has papers itself."""
        is_idle = columns.get("berjalan") and not (row["diketik"] or columns.get("masalah"))
        return _IN_USE | _NO_QUESTION if is_idle and self._is_in_use(row["kasus"]) else {}

    def mark_line_stale(self, row: Mapping[str, Any], columns: Mapping[str, Any]) -> None:
        """Have the plan line of a purchase listed anew, if the purchase is being cancelled or reopened."""
        is_flipped = (row["status"] == CANCELLED) != (columns.get("status", row["status"]) == CANCELLED)
        if is_flipped and (line := self.get_line(row["kasus"])) is not None:
            self.connection.execute(update(LISTING).where(LISTING.c.kasus == line).values(usang=True))

    def _is_in_use(self, line: int) -> bool:
        drawn = select(LISTING.c.status).join(_PURCHASES, _OF.kasus == LISTING.c.kasus).where(_OF.rencana == line)
        return any(one != CANCELLED for one in self.connection.scalars(drawn))

    def list_lines(self, among: Select[Any], method: str, limit: int) -> dict[int, str]:
        """Return titles by id of packages with a budget and this method or none; those in use, then the newest."""
        of, is_used = LISTING.c, LISTING.c.kasus.in_(select(_OF.rencana).where(_OF.rencana.is_not(None)))
        fits = (of.metode == method) | of.metode.is_(None) | is_used
        query = select(of.kasus, of.judul, of.tahun).where(of.kasus.in_(among), of.pagu_sen > 0, fits)
        rows = self.connection.execute(query.order_by(is_used.desc(), of.kasus.desc()).limit(limit))
        return {row.kasus: f"{row.judul} ({row.tahun})" for row in rows}
