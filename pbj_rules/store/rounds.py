"""The ended rounds of packages."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from attrs import asdict, field, frozen
from sqlalchemy import Connection, and_, delete, insert, select, update

from pbj_rules.store.locks import Lock, lock
from pbj_rules.store.tables import ISSUED, NUMBERS, ROUNDS

__all__ = ["Round", "RoundBook"]


@frozen(kw_only=True)
class Round:
    """A round that has ended.

    Attributes:
        akhir: How it ended, in words.
        langkah: The id of the step that began the next round; ``judul`` is its name.
        keputusan: Its decisions in order, each with the passage that it cited.
        tidak_terbit: The names of its papers that were still drafts.
        revisi: Its last revision.
    """

    nomor: int
    akhir: str
    langkah: str
    judul: str
    alasan: str
    oleh: str
    kapan: str
    revisi: int
    keputusan: Sequence[Mapping[str, str]] = field(repr=False)
    tidak_terbit: Sequence[str]

    def to_dict(self) -> dict[str, Any]:
        """Return the round as JSON values."""
        return asdict(self)


@frozen
class RoundBook:
    """The rounds of one case within a transaction."""

    connection: Connection
    case: int

    def list(self) -> tuple[Round, ...]:
        """Return the ended rounds in order."""
        query = select(ROUNDS.c.ringkasan).filter_by(kasus=self.case).order_by(ROUNDS.c.nomor)
        return tuple(Round(**summary) for summary in self.connection.scalars(query))

    def load_file(self, number: int) -> tuple[Mapping[str, Any], str]:
        """Return the case file with which a round ended, and the digest of its rules."""
        row = self.connection.execute(select(ROUNDS).filter_by(kasus=self.case, nomor=number)).one()
        return row.isi, row.aturan

    def end(self, ended: Round, file: Mapping[str, Any], rules: str, kept: Mapping[str, int]) -> None:
        """Store a round and assign it the numbers and papers of the case, except the first ``kept`` of each kind."""
        row = {"kasus": self.case, "nomor": ended.nomor, "ringkasan": ended.to_dict(), "isi": file, "aturan": rules}
        self.connection.execute(insert(ROUNDS), row)
        lock(self.connection, Lock.UNITS, shared=True)  # regrouping units rewrites the rows of `NUMBERS`
        for table in (NUMBERS, ISSUED):
            others = (~and_(table.c.naskah == paper, table.c.pembuatan <= count) for paper, count in kept.items())
            current = update(table).filter_by(kasus=self.case, putaran=0)
            self.connection.execute(current.where(*others).values(putaran=ended.nomor))

    def resume(self, number: int) -> None:
        """Reverse `end`. Nothing may have been numbered since."""
        self.connection.execute(delete(ROUNDS).filter_by(kasus=self.case, nomor=number))
        lock(self.connection, Lock.UNITS, shared=True)
        for table in (NUMBERS, ISSUED):
            self.connection.execute(update(table).filter_by(kasus=self.case, putaran=number).values(putaran=0))
