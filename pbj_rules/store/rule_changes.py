"""Proposed changes to an office's rules, each with its preview, its sheet to sign and its history."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from attrs import frozen
from sqlalchemy import JSON, Column, Connection, Integer, LargeBinary, Table, insert, select, update

from pbj_rules.store.tables import FILES, TABLES

__all__ = ["RuleChangeRecords"]

_CHANGES: Final = Table(
    "usulan_aturan",
    TABLES,
    Column("id", Integer, primary_key=True),
    Column("perubahan", JSON, nullable=False),
    Column("riwayat", JSON, nullable=False),  # the last entry gives its state
    Column("akibat", JSON, nullable=False),
    Column("lembar", LargeBinary, nullable=False),
)
_BRIEF: Final = (_CHANGES.c.id, _CHANGES.c.perubahan, _CHANGES.c.riwayat)


@frozen
class RuleChangeRecords:
    """The proposals of one transaction. None is ever deleted."""

    connection: Connection

    def add(self, values: Mapping[str, Any]) -> int:
        """Store a proposal and return its id."""
        return int(self.connection.execute(insert(_CHANGES).returning(_CHANGES.c.id), values).scalar_one())

    def update(self, number: int, values: Mapping[str, Any]) -> None:
        self.connection.execute(update(_CHANGES).where(_CHANGES.c.id == number).values(**values))

    def find(self, number: int) -> dict[str, Any] | None:
        """Return a proposal without its sheet."""
        row = self.connection.execute(select(*_BRIEF, _CHANGES.c.akibat).where(_CHANGES.c.id == number)).first()
        return None if row is None else row._asdict()

    def read_sheet(self, number: int) -> bytes:
        return self.connection.scalar(select(_CHANGES.c.lembar).where(_CHANGES.c.id == number)) or b""

    def list_case_ids(self) -> list[int]:
        """Return the ids of the packages that a preview covers, the newest first."""
        return list(self.connection.scalars(select(FILES.c.kasus).order_by(FILES.c.kasus.desc())))

    def all(self) -> list[dict[str, Any]]:
        """Return every proposal without preview and sheet, the newest first."""
        return [row._asdict() for row in self.connection.execute(select(*_BRIEF).order_by(_CHANGES.c.id.desc()))]
