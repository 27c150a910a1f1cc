"""The limit on wrong passwords, by address and login: a guesser locks out nobody who comes from elsewhere."""

from __future__ import annotations

from datetime import datetime
from hashlib import sha256
from typing import Final

from attrs import frozen
from sqlalchemy import Connection, delete, func, insert, select

from pbj_rules.store.locks import Lock, lock
from pbj_rules.store.shared.tables import ATTEMPTS

__all__ = ["Attempts"]

_MOST: Final = 10
_SECONDS: Final = 15 * 60


@frozen
class Attempts:
    """The recent wrong passwords for one login from one address, within a transaction."""

    connection: Connection
    address: str
    login: str
    now: datetime

    def are_over(self) -> bool:
        """Return whether no more may be tried now."""
        recent = ATTEMPTS.c.sidik == self._digest, ATTEMPTS.c.sampai >= int(self.now.timestamp())
        return self.connection.scalars(select(func.count()).where(*recent)).one() >= _MOST

    def add(self) -> None:
        """Count a wrong password."""
        now = int(self.now.timestamp())
        lock(self.connection, Lock.SHARED, [ATTEMPTS.name])
        self.connection.execute(delete(ATTEMPTS).where(ATTEMPTS.c.sampai < now))
        self.connection.execute(insert(ATTEMPTS), {"sidik": self._digest, "sampai": now + _SECONDS})

    @property
    def _digest(self) -> str:
        """People type passwords into the name field, so it keeps too few bits of the name to confirm a guess."""
        name = sha256(ascii(self.login).encode()).hexdigest()[:3]
        return sha256(ascii((self.address, name)).encode()).hexdigest()
