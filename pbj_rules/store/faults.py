"""What can be wrong with a store, as a person can act on it."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager

from sqlalchemy import URL
from sqlalchemy.exc import DBAPIError
from sqlalchemy.exc import TimeoutError as NoConnectionError

from pbj_rules.errors import InputError

__all__ = ["newer_store", "not_a_store", "refused", "saying"]

# What the two databases call the same trouble: SQLite by the last byte of its code, PostgreSQL by its SQLSTATE.
BUSY = (sqlite3.SQLITE_BUSY, "55P03")
NO_STORE = (sqlite3.SQLITE_NOTADB, sqlite3.SQLITE_CORRUPT)
REASONS = {
    sqlite3.SQLITE_CANTOPEN: "tidak dapat dibuka",
    sqlite3.SQLITE_PERM: "tidak ada izin",
    sqlite3.SQLITE_READONLY: "hanya dapat dibaca",
    sqlite3.SQLITE_FULL: "disk penuh",
    sqlite3.SQLITE_IOERR: "disk menolak",
    "42501": "tidak ada izin",
    "25006": "hanya dapat dibaca",
    "53100": "disk penuh",
    "53300": "terlalu banyak sambungan",
}


@contextmanager
def saying(store: URL) -> Iterator[None]:
    """Turns what the database refuses into an error that a person can act on."""
    try:
        yield
    except NoConnectionError as error:  # other threads of this process write
        raise busy(store) from error
    except DBAPIError as error:
        cause = error.orig
        code = getattr(cause, "sqlstate", None) or getattr(cause, "sqlite_errorcode", 0) & 0xFF  # without its extension
        if code in NO_STORE:
            raise not_a_store(store) from error
        if code in BUSY:
            raise busy(store) from error
        is_file = store.drivername == "sqlite"
        raise refused(
            store,
            f"buku register nomor tidak dapat dipakai: {REASONS.get(code, str(cause).strip())}",
            "berkas yang dapat ditulis, dalam folder yang ada"
            if is_file
            else "database yang dapat dihubungi dan ditulis",
            f"perbaiki {'letak' if is_file else 'alamat'}, izin, atau ruang disknya, lalu jalankan lagi",
        ) from error


def busy(store: URL) -> InputError:
    remedy = "tunggu sampai proses itu selesai, lalu jalankan lagi"
    return refused(store, "buku register nomor sedang dipakai proses lain", remedy=remedy)


def not_a_store(store: URL) -> InputError:
    return refused(
        store,
        "ini bukan buku register nomor, atau rusak",
        "berkas atau database buatan pbj-rules",
        "pilih yang lain, atau pulihkan dari salinan cadangan",
    )


def newer_store(store: URL) -> InputError:
    return refused(store, "buku register nomor ini dibuat oleh pbj-rules yang lebih baru", remedy="perbarui pbj-rules")


def refused(store: URL, message: str, expected: str = "", remedy: str = "") -> InputError:
    name = store.database if store.drivername == "sqlite" else store.render_as_string()
    return InputError.of(message, name, expected=expected, remedy=remedy, kode="buku-register-ditolak")
