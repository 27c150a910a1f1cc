"""What is known of a store as a whole."""

from __future__ import annotations

from typing import Final

from sqlalchemy import Column, Connection, Integer, Table, Text, delete, insert, select

from pbj_rules.errors import OfficeError
from pbj_rules.runtime.store_marks import MOVED_TO
from pbj_rules.store.tables import TABLES

__all__ = ["find_mark", "put_mark", "require_in_use"]

# A name may repeat, as two writers may set one mark at once.
_MARKS: Final = Table(
    "tanda",
    TABLES,
    Column("id", Integer, primary_key=True),
    Column("nama", Text, nullable=False),
    Column("nilai", Text, nullable=False),
)


def find_mark(connection: Connection, name: str) -> str | None:
    """Return the value of a mark; None if the store lacks it."""
    value: str | None = connection.scalar(select(_MARKS.c.nilai).where(_MARKS.c.nama == name))
    return value


def put_mark(connection: Connection, name: str, value: str | None) -> None:
    """Set a mark, or remove it with None."""
    if find_mark(connection, name) == value:
        return
    connection.execute(delete(_MARKS).where(_MARKS.c.nama == name))
    if value is not None:
        connection.execute(insert(_MARKS).values(nama=name, nilai=value))


def require_in_use(connection: Connection) -> None:
    """Raise OfficeError for a store that was left behind in a move."""
    successor = find_mark(connection, MOVED_TO)
    if successor is not None:
        raise OfficeError.of(
            f"simpanan ini sudah ditinggalkan: kantor pindah ke {successor}, jadi nomor dari sini akan terulang",
            remedy="pakai simpanan itu dengan `pbj serve --database ALAMAT`. Bila simpanan itu hilang, pulihkan "
            "cadangannya yang terakhir, atau cadangan simpanan ini, ke simpanan kosong dengan `pbj restore --database`",
            kode="simpanan-sudah-pindah",
        )
