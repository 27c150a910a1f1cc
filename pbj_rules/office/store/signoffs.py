"""Legal reviews that were signed: by whom, when, with what outcome, and what they rested on."""

from __future__ import annotations

from datetime import datetime

from attrs import frozen
from sqlalchemy import Connection, insert, select

from pbj_rules.documents.review.basis import Basis
from pbj_rules.office.store.events import EventLog
from pbj_rules.office.store.tables import SIGNOFFS

__all__ = ["SignOff", "SignOffs"]


@frozen
class SignOff:
    """A signed review. ``agreed``: else the package was returned; ``basis``: what it rested on."""

    who: str
    when: datetime
    agreed: bool
    note: str
    basis: Basis


@frozen
class SignOffs:
    """The signed reviews of one transaction."""

    connection: Connection

    def add(self, case: int, signed: SignOff) -> None:
        """Keeps a review of a case."""
        written = {"oleh": signed.who, "kapan": signed.when.isoformat(), "setuju": signed.agreed}
        self.connection.execute(insert(SIGNOFFS).values(**written, kasus=case, catatan=signed.note, dasar=signed.basis))
        kind = "tinjauan-disetujui" if signed.agreed else "tinjauan-dikembalikan"
        EventLog(self.connection).add(kind, signed.who, signed.when, case)

    def of(self, case: int) -> tuple[SignOff, ...]:
        """Those of a case, the latest first."""
        rows = self.connection.execute(select(SIGNOFFS).where(SIGNOFFS.c.kasus == case).order_by(SIGNOFFS.c.id.desc()))
        return tuple(
            SignOff(row.oleh, datetime.fromisoformat(row.kapan), row.setuju, row.catatan, row.dasar) for row in rows
        )
