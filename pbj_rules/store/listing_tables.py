"""The tables behind the package list. All of their content is derived from the case files."""

from __future__ import annotations

from typing import Final

from sqlalchemy import JSON, BigInteger, Boolean, Column, Date, ForeignKey, Index, Integer, Table, Text

from pbj_rules.store.tables import CASES, TABLES

__all__ = ["LISTING", "WORDS"]

_FILTERED: Final = ("perihal", "tahun", "unit", "kelompok", "metode", "status", "berjalan", "peran", "giliran")

LISTING: Final = Table(
    "daftar",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    # Copied from the case file, without rules.
    Column("nama", Text, nullable=False),
    Column("judul", Text, nullable=False),
    Column("kode", Text),
    Column("perihal", Text, nullable=False),
    Column("tahun", Integer, nullable=False),
    Column("perangkat_daerah", Text),
    Column("unit", Text, nullable=False),
    Column("kelompok", Text, nullable=False),
    Column("metode", Text),
    Column("pagu_sen", BigInteger),
    Column("hps_sen", BigInteger),
    Column("teks", Text, nullable=False),  # the searchable words, each after a space
    # From the rules. `status` is NULL until the first evaluation; `usang` asks for another.
    Column("status", Text),
    Column("berjalan", Boolean, nullable=False, default=True),
    Column("posisi", Text),  # where the walk stopped
    Column("pertanyaan", Text),
    Column("peran", Text),
    Column("giliran", Text),
    Column("tenggat", Date),
    Column("masalah", Text),
    Column("usang", Boolean, nullable=False, default=True),
    # Counts that need every paper rendered, so only the rows that someone looks at have them.
    Column("hitungan", JSON(none_as_null=True)),
    *(Index(f"daftar_{name}", name, "kasus") for name in (*_FILTERED, "tenggat", "usang")),
)
WORDS: Final = Table(
    "daftar_kata",
    TABLES,
    # Byte order makes a prefix a range of the index, whatever the database's locale.
    Column("kata", Text().with_variant(Text(collation="C"), "postgresql"), primary_key=True),
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    sqlite_with_rowid=False,
)
