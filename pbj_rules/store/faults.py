"""What can be wrong with a store, as a person can act on it."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

from sqlalchemy import URL
from sqlalchemy.exc import DataError, DBAPIError, IntegrityError, PendingRollbackError
from sqlalchemy.exc import TimeoutError as NoConnectionError

from pbj_rules.errors import InputError, MissingStoreError, StoreUnavailableError
from pbj_rules.runtime.credentials import redact
from pbj_rules.store.addresses import describe_address

__all__ = ["LAST_WRITABLE", "missing_store", "newer_store", "not_a_store", "refused", "saying"]

# What the two databases call the same trouble: SQLite by the last byte of its code, PostgreSQL by its SQLSTATE.
BUSY = (sqlite3.SQLITE_BUSY, "55P03", "40P01")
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
    "22P05": "ada huruf yang tidak muat dalam encoding database ini; pakai UTF8",
    "53300": "terlalu banyak sambungan",
}
# When the health check last wrote to a store, by `time.monotonic`. Any outage forgets it, so the next check writes.
LAST_WRITABLE: Final[dict[URL, float]] = {}


@contextmanager
def saying(store: URL) -> Iterator[None]:
    """Turns what the database refuses into an error that a person can act on."""
    try:
        yield
    except NoConnectionError as error:  # other threads of this process use them all
        raise busy(store) from error
    except PendingRollbackError as error:  # the connection broke earlier in this transaction
        raise refused(store, "sambungan ke buku register nomor terputus", remedy="jalankan lagi") from error
    except DBAPIError as error:
        cause = error.orig
        code = getattr(cause, "sqlstate", None) or getattr(cause, "sqlite_errorcode", 0) & 0xFF  # without its extension
        if code in NO_STORE:
            raise not_a_store(store) from error
        if code in BUSY:
            raise busy(store) from error
        reason = REASONS.get(code) or redact(str(cause).strip().partition("\n")[0])  # later lines quote rows
        if isinstance(error, DataError | IntegrityError):
            raise InputError.of(f"simpanan menolak isi ini: {reason}", kode="buku-register-ditolak") from error
        LAST_WRITABLE.pop(store, None)
        is_file = store.drivername == "sqlite"
        raise refused(
            store,
            f"buku register nomor tidak dapat dipakai: {reason}",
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
        "pilih yang lain, atau pindahkan yang rusak lalu pulihkan dari salinan cadangan",
    )


def missing_store(store: URL, *, is_remembered: bool = False) -> InputError:
    """``is_remembered``: an office folder says that it existed."""
    message, remedy = "buku register nomor tidak ditemukan", "periksa alamatnya, atau pulihkan dengan `pbj restore`"
    if is_remembered:
        remedy += (
            ". Bila memang hendak mulai dari kosong, hapus simpanan.json di folder kantor dan jalankan ulang "
            "programnya; nomor lalu mulai lagi dari 1, kecuali deretnya dilanjutkan dengan `pbj register --lanjut`"
        )
    return MissingStoreError.of(message, describe_address(store), remedy=remedy, kode="berkas-tidak-ditemukan")


def newer_store(store: URL) -> InputError:
    return refused(store, "buku register nomor ini dibuat oleh pbj-rules yang lebih baru", remedy="perbarui pbj-rules")


def refused(store: URL, message: str, expected: str = "", remedy: str = "") -> InputError:
    name = describe_address(store)
    return StoreUnavailableError.of(message, name, expected=expected, remedy=remedy, kode="buku-register-ditolak")
