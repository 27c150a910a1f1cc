"""What the store keeps. A case is a row of its own, so that papers and a history can refer to it as numbers do."""

from __future__ import annotations

from typing import Final

from sqlalchemy import (
    JSON,
    BigInteger,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Integer,
    LargeBinary,
    MetaData,
    Table,
    Text,
    UniqueConstraint,
)

__all__ = [
    "ACTS",
    "CASES",
    "CLOSED",
    "FILES",
    "HISTORY",
    "ISSUED",
    "ISSUED_VALUES",
    "KEYS",
    "LAYOUT",
    "NUMBERS",
    "PEOPLE",
    "PINS",
    "PRINTED",
    "ROUNDS",
    "RULE_FILES",
    "SIGNOFFS",
    "SNAPSHOTS",
    "STARTS",
    "TABLES",
    "UNIT_NAMES",
    "VERSION",
]

# The number of the last of `upgrading.STEPS`.
VERSION: Final = 13

TABLES: Final = MetaData()
LAYOUT: Final = Table("pbj_rules", TABLES, Column("versi", Integer, nullable=False))
CASES: Final = Table(
    "kasus",
    TABLES,
    Column("id", Integer, primary_key=True),
    Column("nama", Text, nullable=False, unique=True),
    # What it is about: `paket` with its RUP code and name, or `pemohon` with whatever number identifies them.
    Column("perihal", Text, nullable=False),
    Column("kode", Text),
    Column("sebutan", Text),
)
# Every name of the office and its units. `kunci`: the folded name; `utama`: whether it is the current one.
UNIT_NAMES: Final = Table(
    "nama_unit",
    TABLES,
    Column("kunci", Text, primary_key=True),
    Column("nama", Text, nullable=False),
    Column("unit", Integer, nullable=False),
    Column("utama", Boolean, nullable=False),
    # Its folded letterhead and its position in the profile, by which a renamed unit is recognised.
    Column("kop", Text, nullable=False),
    Column("alamat", Text, nullable=False),
    Column("urutan", Text, nullable=False),
)
# Where series continue. `unit` is a folded name; without it, or without `naskah`, a row holds for all.
STARTS: Final = Table(
    "awal_deret",
    TABLES,
    Column("id", Integer, primary_key=True),
    Column("unit", Text),
    Column("naskah", Text),
    Column("tahun", Integer, nullable=False),
    Column("berikut", Integer, nullable=False),
    Column("oleh", Text, nullable=False),
    Column("kapan", Text, nullable=False),
)
# The running numbers. `SharedCounter` says which rows are one series. `kantor` is the name as it was written.
NUMBERS: Final = Table(
    "nomor",
    TABLES,
    Column("kantor", Text, primary_key=True),
    Column("naskah", Text, primary_key=True),
    Column("tahun", Integer, primary_key=True, autoincrement=False),
    Column("urut", Integer, primary_key=True, autoincrement=False),
    Column("kasus", ForeignKey(CASES.c.id), nullable=False),
    Column("pembuatan", Integer, nullable=False),
    Column("koreksi", Text, nullable=False, default=""),
    Column("tanggal", Date, nullable=False),
    Column("unit", Integer, nullable=False),
    # Above 0 only for a duplicate that existed before its series were merged.
    Column("ganda", Integer, nullable=False, server_default="0"),
    # For a number migrated without a paper: `register` if it was issued, `tak-pasti` if it may only have been typed.
    Column("asal", Text, nullable=False, server_default=""),
    # When and by whom that paper was declared lost.
    Column("tanpa_asli", Text, nullable=False, server_default=""),
    # The ended round that it belongs to; 0 while it is in force.
    Column("putaran", Integer, nullable=False, server_default="0"),
    UniqueConstraint("unit", "naskah", "tahun", "urut", "ganda"),
    UniqueConstraint("kasus", "kantor", "naskah", "tahun", "pembuatan", "koreksi", "putaran"),
)
# Final papers as they left; only `putaran` ever changes. `koreksi`: the number of the paper that it corrects.
ISSUED: Final = Table(
    "terbit",
    TABLES,
    Column("id", Integer, primary_key=True),
    Column("kasus", ForeignKey(CASES.c.id), nullable=False),
    Column("kantor", Text, nullable=False),
    Column("naskah", Text, nullable=False),
    Column("pembuatan", Integer, nullable=False),
    Column("koreksi", Text, nullable=False),
    Column("nomor", Text, nullable=False, index=True),
    Column("tanggal", Date, nullable=False),
    Column("kode", Text, nullable=False, index=True),
    Column("alasan", JSON, nullable=False),
    Column("isi", LargeBinary, nullable=False),
    Column("putaran", Integer, nullable=False, server_default="0"),
    UniqueConstraint("kasus", "naskah", "pembuatan", "koreksi", "putaran"),
)
# What an issued paper printed (`PrintedValues`). A paper of an earlier release gets its row at its package's next edit.
ISSUED_VALUES: Final = Table(
    "terbit_nilai",
    TABLES,
    Column("terbit", ForeignKey(ISSUED.c.id), primary_key=True),
    Column("nilai", Text, nullable=False),
)
# The folded number of each issued paper, so that a typed number outside the pattern cannot repeat either.
PRINTED: Final = Table(
    "nomor_tercetak",
    TABLES,
    Column("terbit", ForeignKey(ISSUED.c.id), primary_key=True),
    Column("kantor", Text, nullable=False),
    Column("unit", Integer, nullable=False),
    Column("naskah", Text, nullable=False),
    Column("tahun", Integer, nullable=False),
    Column("kunci", Text, nullable=False),
    Column("ganda", Integer, nullable=False, server_default="0"),
    UniqueConstraint("kunci", "tahun", "unit", "naskah", "ganda"),
)
# Cases that are worked on here: each as it is now, and every change that led to it. `revisi` counts these from 1.
FILES: Final = Table(
    "berkas",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    Column("revisi", Integer, nullable=False),
    Column("isi", JSON, nullable=False),
)
HISTORY: Final = Table(
    "riwayat",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    Column("revisi", Integer, primary_key=True, autoincrement=False),
    Column("oleh", Text, nullable=False),
    Column("kapan", Text, nullable=False),
    # By place: what stood there, and what has stood there since.
    Column("perubahan", JSON, nullable=False),
    # The paper that was issued, and the revision that was taken back, where the change was that.
    Column("terbit", Text, nullable=False),
    Column("membatalkan", Integer),
    Column("kunci", JSON(none_as_null=True)),  # a `Credential`
)
# What a revision of the history was beyond its values: the act, its reason, and for whom it was done.
ACTS: Final = Table(
    "tindakan",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    Column("revisi", Integer, primary_key=True, autoincrement=False),
    Column("jenis", Text, nullable=False),
    Column("alasan", Text, nullable=False),
    Column("atas_nama", Text, nullable=False),
    Column("rincian", JSON, nullable=False),
)
# The ended rounds of a package, each with its last case file and the digest of its rules.
ROUNDS: Final = Table(
    "putaran",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    Column("nomor", Integer, primary_key=True, autoincrement=False),
    Column("ringkasan", JSON, nullable=False),
    Column("isi", JSON, nullable=False),
    Column("aturan", Text, nullable=False),
)
# Cancelled and archived packages. The history says who closed them and why.
CLOSED: Final = Table(
    "ditutup",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    Column("keadaan", Text, nullable=False),
    # Its findings at closing. A package that an earlier release closed gets them when it is first read.
    Column("temuan", JSON(none_as_null=True)),
    Column("dibayar", JSON(none_as_null=True)),  # of a cancelled one: the payment papers that were paid, as `ID.N`
)
# Rule files, compressed with zlib, by their SHA-256; snapshots, which list them by name; and each package's snapshot.
RULE_FILES: Final = Table(
    "berkas_aturan", TABLES, Column("sidik", Text, primary_key=True), Column("isi", LargeBinary, nullable=False)
)
SNAPSHOTS: Final = Table(
    "aturan",
    TABLES,
    Column("id", Integer, primary_key=True),
    Column("sidik", Text, nullable=False, unique=True),
    Column("skema", Text, nullable=False),
    Column("berkas", JSON, nullable=False),
)
PINS: Final = Table(
    "aturan_kasus",
    TABLES,
    Column("kasus", ForeignKey(CASES.c.id), primary_key=True),
    Column("aturan", ForeignKey(SNAPSHOTS.c.sidik), nullable=False),
)
# Legal reviews that were signed. `dasar`: what each rested on; where that is no longer so, it has lapsed.
SIGNOFFS: Final = Table(
    "tinjauan",
    TABLES,
    Column("id", Integer, primary_key=True),
    Column("kasus", ForeignKey(CASES.c.id), nullable=False, index=True),
    Column("oleh", Text, nullable=False),
    Column("kapan", Text, nullable=False),
    Column("setuju", Boolean, nullable=False),
    Column("catatan", Text, nullable=False),
    Column("dasar", JSON, nullable=False),
)
# People of the office. `masuk`: the name that they log in with; `nama`: the name that stands in the history.
PEOPLE: Final = Table(
    "orang",
    TABLES,
    Column("id", Integer, primary_key=True),
    Column("masuk", Text, nullable=False, unique=True),
    Column("nama", Text, nullable=False, unique=True),
    Column("sandi", Text, nullable=False),
    Column("peran", JSON, nullable=False),
    Column("aktif", Boolean, nullable=False),
    Column("sandi_dari", Text),  # who set the password, until its owner changes it
)
# Keys that let somebody in, by their digests. `sampai`: seconds since 1970.
KEYS: Final = Table(
    "kunci",
    TABLES,
    Column("sidik", Text, primary_key=True),
    Column("orang", ForeignKey(PEOPLE.c.id), nullable=False, index=True),
    Column("sampai", BigInteger, nullable=False),
    # A `Credential` without its id, and when it was made. Earlier releases recorded neither.
    Column("asal", JSON(none_as_null=True)),
    Column("dibuat", BigInteger),
)
