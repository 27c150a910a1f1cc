"""Legal reviews that were signed: by whom, when, with what outcome, and what they rested on."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Final

from attrs import asdict, field, frozen
from sqlalchemy import Connection, insert, select

from pbj_rules.review.approval.basis import Basis
from pbj_rules.review.approval.reviewed_text import ReviewedText
from pbj_rules.store.events import EventLog
from pbj_rules.store.tables import SIGNOFFS

__all__ = ["SignOff", "SignOffs"]

_PAPERS: Final = "per_naskah"


@frozen
class SignOff:
    """A signed review. ``agreed``: else the package was returned; ``basis``: what it rested on.

    ``papers``: each paper as it was read, by ``ID.N``. A review of chosen papers has only these, and no ``basis``.
    """

    who: str
    when: datetime
    agreed: bool
    note: str
    basis: Basis
    papers: Mapping[str, ReviewedText] = field(factory=dict, repr=False)


@frozen
class SignOffs:
    """The signed reviews of one transaction."""

    connection: Connection

    def add(self, case: int, signed: SignOff) -> None:
        """Keeps a review of a case."""
        written = {"oleh": signed.who, "kapan": signed.when.isoformat(), "setuju": signed.agreed}
        basis = {**signed.basis, _PAPERS: {name: asdict(text) for name, text in signed.papers.items()}}
        self.connection.execute(insert(SIGNOFFS).values(**written, kasus=case, catatan=signed.note, dasar=basis))
        kind = "tinjauan-disetujui" if signed.agreed else "tinjauan-dikembalikan"
        log = EventLog(self.connection)
        if signed.basis:
            log.add(kind, signed.who, signed.when, case)
        for name in () if signed.basis else signed.papers:  # another kind, so that no client takes it for the package
            log.add(kind.replace("tinjauan", "naskah"), signed.who, signed.when, case, {"naskah": name})

    def of(self, case: int) -> tuple[SignOff, ...]:
        """Those of a whole case, the latest first."""
        return tuple(signed for signed in self.list_all(case) if signed.basis)

    def list_all(self, case: int) -> tuple[SignOff, ...]:
        """Return those of the whole case and those of chosen papers, the latest first."""
        rows = self.connection.execute(select(SIGNOFFS).where(SIGNOFFS.c.kasus == case).order_by(SIGNOFFS.c.id.desc()))
        found = []
        for row in rows:
            basis = dict(row.dasar)
            papers = {name: ReviewedText(**text) for name, text in basis.pop(_PAPERS, {}).items()}
            found.append(SignOff(row.oleh, datetime.fromisoformat(row.kapan), row.setuju, row.catatan, basis, papers))
        return tuple(found)
