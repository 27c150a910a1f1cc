"""Reads and copies SQLite files, whose latest writes may lie in a write-ahead log (WAL) beside them."""

from __future__ import annotations

import os
import re
import shutil
import sqlite3
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from threading import Lock
from typing import Final
from urllib.parse import quote

from pbj_rules.errors import StoreUnavailableError
from pbj_rules.runtime.open_files import retry

__all__ = [
    "build_uri",
    "copy_file",
    "copy_pages",
    "create_private",
    "guard_file",
    "is_on_network",
    "open_database",
    "strip_sidecar",
]

_MOUNTS: Final = Path("/proc/self/mounts")
_NETWORK: Final = re.compile(r"nfs|cifs|smb|9p|afs|ceph|lustre|gpfs|gfs|ocfs|vboxsf|virtiofs|drvfs|fuse(?!blk|.*overl)")
_STEP: Final = 1024  # pages
_WAL_ROOM: Final = 65_536  # bytes; even a reader creates the WAL's index, which takes half of this
_REMOTE_DRIVE: Final = 4
_CREATING: Final = Lock()


def create_private(file: str) -> None:
    """Create a missing database for its owner alone. SQLite gives the -wal and -shm files the same mode."""
    # Closing a file drops all of this process's locks on it, so no other writer may open it meanwhile.
    with _CREATING, suppress(OSError):  # opening it reports the cause
        if not Path(file).exists():
            os.close(os.open(os.path.realpath(file), os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))


def is_on_network(file: str) -> bool:
    """Whether a file is on a shared file system, where SQLite may accept WAL and then corrupt the database."""
    path, kinds = Path(file).resolve(), {}
    if sys.platform == "win32":
        import ctypes

        drives = {one.drive.removeprefix("\\\\?\\") for one in (path, Path(file).absolute())}
        get_type = ctypes.windll.kernel32.GetDriveTypeW
        return any(not drive.endswith(":") or get_type(f"{drive}\\") == _REMOTE_DRIVE for drive in drives)
    with suppress(OSError):  # only Linux has the list
        for _, point, system, *_ in map(bytes.split, _MOUNTS.read_bytes().splitlines()):
            kinds[Path(os.fsdecode(point).replace(r"\040", " "))] = system.decode()
    kind = next((kinds[parent] for parent in (path, *path.parents) if parent in kinds), "")
    return bool(_NETWORK.match(kind))


@contextmanager
def guard_file(file: str, *, to_write: bool = False) -> Iterator[bool]:
    """Yield whether to open a file as immutable: it is whole, and no WAL can be created beside it.

    Such a reader takes no locks, so it fails afterwards if another user wrote meanwhile.
    """
    path, before = Path(file).resolve(), None
    with suppress(OSError):  # opening it reports the cause
        is_writable = os.access(path, os.W_OK) and os.access(path.parent, os.W_OK)
        if not is_writable or (not to_write and shutil.disk_usage(path.parent).free < _WAL_ROOM):
            stamp, logs = path.stat().st_mtime_ns, (Path(f"{path}-wal"), Path(f"{path}-journal"))
            before = None if any(log.exists() and log.stat().st_size for log in logs) else stamp
    try:
        yield before is not None
    finally:
        if before is not None and not (path.exists() and path.stat().st_mtime_ns == before):
            message, remedy = (
                "simpanan berubah selagi dibaca tanpa hak tulis",
                "ulangi, atau jalankan sebagai pemiliknya",
            )
            raise StoreUnavailableError.of(message, file, remedy=remedy, kode="buku-register-ditolak")


def build_uri(file: str, *, immutable: bool) -> str:
    """Return the URI of an existing file. With ``mode=ro``, SQLite would leave its -wal and -shm files behind."""
    # Not `as_uri`: it makes the server of a network path the URI's host, which SQLite refuses.
    path = quote(os.fsencode(Path(file).absolute().as_posix()), safe="/:")
    return f"file://{'' if path.startswith('/') else '/'}{path}?{'mode=ro&immutable=1' if immutable else 'mode=rw'}"


@contextmanager
def open_database(file: str | Path, timeout: float = 30) -> Iterator[sqlite3.Connection]:
    """Open an existing database to read it."""
    with guard_file(str(file)) as immutable:
        uri = build_uri(str(file), immutable=immutable)
        with closing(sqlite3.connect(uri, timeout=timeout, uri=True)) as database:
            yield database


def copy_pages(source: str | Path, target: str | Path, timeout: float = 30) -> None:
    """Copy all that is committed, also in the WAL, to one file that needs no WAL. The source may be in use."""
    with (
        Path(target).open("ab") as handle,  # closed last, because that releases SQLite's locks
        open_database(source, timeout) as original,
        closing(sqlite3.connect(target)) as copy,
    ):
        original.execute("BEGIN")
        original.execute("PRAGMA schema_version")  # takes the read lock, which `backup` would wait for without limit
        copy.execute("PRAGMA locking_mode = EXCLUSIVE")  # needs no shared memory, which the target's disk may lack
        # Flushed in steps: a save's own flush would wait behind a gigabyte.
        original.backup(copy, pages=_STEP, progress=lambda *_: os.fsync(handle.fileno()))
        copy.executescript("PRAGMA schema_version; PRAGMA journal_mode = DELETE")  # once it has read the new header


def strip_sidecar(file: str) -> str:
    """Return the database that a -wal or -shm file belongs to; any other name as it is."""
    return re.sub("-(wal|shm)$", "", file)


def copy_file(source: str, target: str | Path) -> None:
    """Copy any file. A database takes its WAL in, so its -wal and -shm files are skipped."""
    database = strip_sidecar(source)
    try:
        if not _is_database(database):
            retry(lambda: shutil.copy2(source, target), Path(source), to_change=False)
        elif source == database:
            copy_pages(source, target)
            shutil.copymode(source, target)
    except sqlite3.Error as error:
        message, remedy = f"simpanan tidak dapat disalin: {error}", "periksa berkas dan ruang disknya, lalu ulangi"
        raise StoreUnavailableError.of(message, source, remedy=remedy, kode="buku-register-ditolak") from error


def _is_database(file: str) -> bool:
    """Only SQLite may open it: closing any other descriptor drops this process's locks on the file."""
    try:
        # Immutable, or SQLite would delete what it takes for another file's journal.
        with closing(sqlite3.connect(build_uri(file, immutable=True), uri=True)) as database:
            return bool(database.execute("PRAGMA page_count").fetchone()[0])
    except sqlite3.DatabaseError as error:
        return error.sqlite_errorcode not in (sqlite3.SQLITE_NOTADB, sqlite3.SQLITE_CANTOPEN)
