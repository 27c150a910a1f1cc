"""The idempotency keys of the changes that were made, so that a retry changes nothing."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from hashlib import sha256
from typing import Any, Final

from attrs import frozen
from sqlalchemy import JSON, Column, Connection, ForeignKey, Table, Text, insert, select

from pbj_rules.errors import InputError
from pbj_rules.store.tables import CASES, TABLES

__all__ = ["KeyedRequest", "Requests"]

_KEY: Final = re.compile(r"[ -~]{1,255}")
_REQUESTS: Final = Table(
    "permintaan",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    Column("pemanggil", Text, primary_key=True),
    Column("kunci", Text, primary_key=True),
    Column("sidik", Text, nullable=False),
    Column("peringatan", JSON, nullable=False),  # the caller may never have received them
)


@frozen
class KeyedRequest:
    """An idempotency key, with a digest of what the caller asked for."""

    key: str
    digest: str

    @classmethod
    def parse(cls, key: str | None, *asked: Any) -> KeyedRequest | None:
        """Return None without a key. Raises InputError for an invalid one."""
        if key is None:
            return None
        if not _KEY.fullmatch(str(key)):
            message, expected = "kunci pengulangan ini tidak dapat dipakai", "1 sampai 255 karakter ASCII, mis. UUID"
            raise InputError.of(message, path="Idempotency-Key", expected=expected, kode="di-luar-batas")
        return cls(str(key), sha256(ascii(_sort_keys(asked)).encode()).hexdigest())


@frozen
class Requests:
    """One caller's keys for one package. Use it under the package's write lock."""

    connection: Connection
    case: int
    caller: str

    def find(self, request: KeyedRequest) -> tuple[str, ...] | None:
        """Return the warnings of a request that was made before. Raises InputError if its key served another."""
        wanted = select(_REQUESTS).filter_by(kasus=self.case, pemanggil=self.caller, kunci=request.key)
        if (row := self.connection.execute(wanted).first()) is None:
            return None
        if row.sidik != request.digest:
            message, remedy = "kunci ini sudah dipakai untuk permintaan lain", "beri tiap permintaan kunci baru"
            raise InputError.of(message, path="Idempotency-Key", remedy=remedy, kode="kunci-ulang-sudah-dipakai")
        return tuple(row.peringatan)

    def add(self, request: KeyedRequest, warnings: Sequence[str]) -> None:
        """Store a request in the transaction of its change."""
        row = {"kasus": self.case, "pemanggil": self.caller, "kunci": request.key, "sidik": request.digest}
        self.connection.execute(insert(_REQUESTS), row | {"peringatan": list(warnings)})


def _sort_keys(value: Any) -> Any:
    if isinstance(value, Mapping):
        return {name: _sort_keys(value[name]) for name in sorted(value, key=str)}
    return [_sort_keys(part) for part in value] if isinstance(value, list | tuple) else value
