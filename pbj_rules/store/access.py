"""The units and working groups of accounts, and each decision about the separation of duties."""

from __future__ import annotations

from datetime import datetime
from typing import Final

from attrs import frozen
from sqlalchemy import (
    JSON,
    Boolean,
    Column,
    Connection,
    ForeignKey,
    Integer,
    Table,
    Text,
    bindparam,
    delete,
    insert,
    select,
)

from pbj_rules.store.tables import PEOPLE, TABLES

__all__ = ["AccessRecords", "Membership", "Switch"]

_MEMBERSHIPS: Final = Table(
    "keanggotaan",
    TABLES,
    Column("orang", ForeignKey(PEOPLE.c.id), primary_key=True),
    Column("unit", JSON, nullable=False),
    Column("kelompok", JSON, nullable=False),
)
# Rows are only added, so that an auditor sees when the separation was off.
_SWITCHES: Final = Table(
    "pemisahan",
    TABLES,
    Column("id", Integer, primary_key=True),
    Column("aktif", Boolean, nullable=False),
    Column("oleh", Text, nullable=False),
    Column("kapan", Text, nullable=False),
)
_LATEST_SWITCHES: Final = select(_SWITCHES).order_by(_SWITCHES.c.id.desc())
_MEMBERSHIP: Final = select(_MEMBERSHIPS).where(_MEMBERSHIPS.c.orang == bindparam("account"))


@frozen
class Membership:
    """The names of an account's units and working groups."""

    units: tuple[str, ...] = ()
    groups: tuple[str, ...] = ()


@frozen
class Switch:
    """A decision to turn the separation of duties on or off."""

    enabled: bool
    who: str
    when: datetime


@frozen
class AccessRecords:
    """These records within one transaction."""

    connection: Connection

    def list_switches(self) -> tuple[Switch, ...]:
        """Return every decision, the latest first."""
        rows = self.connection.execute(_LATEST_SWITCHES)
        return tuple(Switch(row.aktif, row.oleh, datetime.fromisoformat(row.kapan)) for row in rows)

    def is_separated(self) -> bool:
        """Return whether the separation is on."""
        return any(one.enabled for one in self.list_switches()[:1])

    def add_switch(self, switch: Switch) -> None:
        """Record a decision."""
        row = {"aktif": switch.enabled, "oleh": switch.who, "kapan": switch.when.isoformat()}
        self.connection.execute(insert(_SWITCHES), row)

    def get_membership(self, account: int) -> Membership:
        """Return where an account belongs."""
        row = self.connection.execute(_MEMBERSHIP, {"account": account}).first()
        return Membership(tuple(row.unit), tuple(row.kelompok)) if row else Membership()

    def set_membership(self, account: int, membership: Membership) -> None:
        """Replace where an account belongs."""
        self.connection.execute(delete(_MEMBERSHIPS).where(_MEMBERSHIPS.c.orang == account))
        row = {"orang": account, "unit": membership.units, "kelompok": membership.groups}
        self.connection.execute(insert(_MEMBERSHIPS), row)
