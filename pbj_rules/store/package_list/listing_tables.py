"""The tables behind the package list. All of their content is derived from the case files."""

from __future__ import annotations

from typing import Final

from sqlalchemy import JSON, BigInteger, Boolean, Column, Date, ForeignKey, Index, Integer, Table, Text, true

from pbj_rules.store.tables import CASES, TABLES

__all__ = ["LISTING", "PARTIES", "PARTY_WORDS", "TOTALS", "TURNS", "WORDS"]

_FILTERED: Final = (
    "perihal",
    "tahun",
    "unit",
    "kelompok",
    "metode",
    "status",
    "berjalan",
    "peran",
    "giliran",
    "keadaan",
)
_SORTED: Final = ("tenggat", "tempo", "pagu_sen", "abjad", "mulai")
# Byte order makes a prefix a range of the index, whatever the database's locale.
_BYTE_ORDERED: Final = Text().with_variant(Text(collation="C"), "postgresql")

LISTING: Final = Table(
    "daftar",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    # Copied from the case file, without rules.
    Column("nama", Text, nullable=False),
    Column("judul", Text, nullable=False),
    Column("abjad", _BYTE_ORDERED, nullable=False),  # the folded title, for sorting
    Column("mulai", Date, nullable=False),
    Column("diketik", Boolean, nullable=False),  # whether any paper was filled in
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
    Column("kalender", Text),  # a digest of the holidays and issuers that the work was counted with
    Column("masalah", Text),
    Column("koreksi", Integer),
    # All outstanding work, where the columns above know only the question. `keadaan` is NULL until it is counted.
    Column("keadaan", Text),
    Column("pekerjaan", JSON(none_as_null=True)),
    Column("tempo", Date),  # the earliest due date
    Column("batas", Date),  # the earliest legal or typed deadline
    Column("usang", Boolean, nullable=False, default=True),
    # Counts that need every paper rendered, so only the rows that someone looks at have them.
    Column("hitungan", JSON(none_as_null=True)),
    *(
        Index(f"daftar_{name}", name, "kasus")
        for name in (*_FILTERED, *_SORTED, "diketik", "usang", "kalender", "batas")
    ),
)
TURNS: Final = Table(
    "daftar_tugas",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    Column("pelaku", Text, primary_key=True),
    Column("nama", Text, nullable=False),
    Column("mulai", Date, nullable=False),
    *(Index(f"daftar_tugas_{name}", name, "mulai", "kasus") for name in ("pelaku", "nama")),
    sqlite_with_rowid=False,
)
WORDS: Final = Table(
    "daftar_kata",
    TABLES,
    Column("kata", _BYTE_ORDERED, primary_key=True),
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    sqlite_with_rowid=False,
)
TOTALS: Final = Table(
    "daftar_jumlah",
    TABLES,
    *(Column(name, Text, primary_key=True) for name in ("perihal", "unit", "kelompok", "metode", "status", "keadaan")),
    Column("tahun", Integer, primary_key=True, autoincrement=False),
    Column("perangkat_daerah", Text, nullable=False),
    *(Column(name, BigInteger, nullable=False) for name in ("banyak", "tanpa_pagu", "pagu_atas", "pagu_bawah")),
    sqlite_with_rowid=False,
)
PARTIES: Final = Table(
    "pihak",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    Column("tempat", Text, primary_key=True),
    Column("kunci", Text, primary_key=True),
    Column("isi", JSON, nullable=False),
    Column("menawar", Boolean, nullable=False, server_default=true()),  # whether it has a bid, which may be secret
    *(Index(f"pihak_{name}", name, "kasus") for name in ("tempat", "kunci")),
)
PARTY_WORDS: Final = Table(
    "pihak_kata",
    TABLES,
    Column("kata", _BYTE_ORDERED, primary_key=True),
    Column("kunci", Text, primary_key=True),
    sqlite_with_rowid=False,
)
