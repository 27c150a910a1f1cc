"""The tables of this package. They are not among `TABLES`, so they are not copied and make no store non-empty."""

from __future__ import annotations

from typing import Final

from sqlalchemy import JSON, BigInteger, Boolean, Column, LargeBinary, MetaData, Table, Text

__all__ = ["ATTEMPTS", "FOLDERS", "JOBS", "SHARED"]

SHARED: Final = MetaData()
# `sampai`: when a row lapses, in seconds since 1970.
JOBS: Final = Table(
    "proses",
    SHARED,
    Column("id", Text, primary_key=True),
    Column("pemilik", Text, nullable=False),
    Column("judul", Text, nullable=False),
    Column("kemajuan", JSON, nullable=False),
    Column("sampai", BigInteger, nullable=False),
    Column("hasil", LargeBinary),  # null while it runs
)
ATTEMPTS: Final = Table(
    "percobaan_masuk",
    SHARED,
    Column("sidik", Text, nullable=False, index=True),
    Column("sampai", BigInteger, nullable=False, index=True),
)
# The office folders that have used the store. `berlaku`: whether a folder's files were the latest when last seen.
FOLDERS: Final = Table(
    "folder_kantor",
    SHARED,
    *(Column(name, Text, primary_key=True) for name in ("kantor", "komputer", "jalur")),
    Column("inode", Text, nullable=False),
    Column("sidik", Text, nullable=False),
    Column("berkas", JSON, nullable=False),
    Column("berlaku", Boolean, nullable=False),
)
