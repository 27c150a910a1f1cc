"""For whom a transaction writes: the key that its history and events name, and the cases that its errors may name."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Final

from attrs import asdict, frozen
from sqlalchemy import Connection

__all__ = ["Caller", "Credential", "dump_credential", "get_caller", "load_credential", "set_caller"]

_CALLER: Final = "caller"


@frozen
class Credential:
    """What let a caller in. It holds no secret; what is unknown or does not apply is empty.

    ``jenis``: ``program``, ``sesi``, ``lama`` (either, of an earlier release), ``server`` or ``proxy``.
    ``sandi_dari``: who set the password that opened a session, unless its owner did.
    """

    jenis: str
    id: str = ""
    nama: str = ""
    dibuat_oleh: str = ""
    sandi_dari: str = ""

    def to_dict(self) -> dict[str, str]:
        """Return it as JSON values, without the empty ones."""
        return {name: value for name, value in asdict(self).items() if value}

    def __str__(self) -> str:
        if self.jenis == "sesi":
            return f"sandi dari {self.sandi_dari}" if self.sandi_dari else "sandi sendiri"
        if self.jenis == "program":
            return f"kunci {self.id}{self.nama and f' “{self.nama}”'} buatan {self.dibuat_oleh or 'program lain'}"
        if self.jenis == "lama":
            return f"kunci {self.id} dari versi lama (pembuatnya tidak tercatat)"
        return f"kunci {self.jenis}" if self.jenis == "server" else "login proxy"


@frozen
class Caller:
    """``sees``: whether the caller may be told of the case with a name."""

    key: Credential | None = None
    sees: Callable[[str], bool] = lambda _: True


def set_caller(connection: Connection, caller: Caller) -> None:
    """Name the caller of the open transaction. A pooled connection forgets them with it."""
    connection.info[_CALLER] = connection.get_transaction(), caller


def get_caller(connection: Connection) -> Caller:
    """Return the caller of the open transaction; by default one who holds the office's files."""
    transaction, caller = connection.info.get(_CALLER, (None, None))
    return caller if caller and transaction is connection.get_transaction() else Caller()


def dump_credential(key: Credential | None) -> dict[str, str] | None:
    """Return the value of a column."""
    return None if key is None else key.to_dict()


def load_credential(stored: Mapping[str, str] | None) -> Credential | None:
    """Parse the value of a column."""
    return Credential(**stored) if stored else None
