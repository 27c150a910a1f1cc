"""The backup format: an SQLite store with three more tables: a label, the office's files and every table's checksum."""

from __future__ import annotations

import sqlite3
import zlib
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager, suppress
from hashlib import sha256
from io import BytesIO
from pathlib import Path
from tempfile import gettempdir
from typing import Final
from zipfile import BadZipFile, ZipFile

from attrs import frozen
from sqlalchemy.exc import DBAPIError

from pbj_rules.errors import InputError
from pbj_rules.runtime.files import open_scratch
from pbj_rules.runtime.open_files import FileInUseError, describe_in_use, open_to_read
from pbj_rules.runtime.sqlite_files import build_uri, copy_pages, open_database
from pbj_rules.store.copying import copy_tables, sum_rows
from pbj_rules.store.faults import REASONS, saying
from pbj_rules.store.opening import CHECKSUMS, Store
from pbj_rules.store.tables import HISTORY, ISSUED, NUMBERS

__all__ = ["Backup", "open_backup", "read_label", "refuse_backup", "sum_contents", "write_backup"]

_FILES: Final = "cadangan_berkas"
_LABEL: Final = "cadangan_label"
# Failures that say nothing about a file's content.
_OBSTACLES: Final = REASONS | {sqlite3.SQLITE_BUSY: "sedang dipakai proses lain"}
_GROWING: Final = HISTORY, ISSUED, NUMBERS  # the label's `baris` counts their rows


@frozen
class Backup:
    """A verified backup. ``label`` is empty in one of an earlier release; ``checksum`` tells backups apart."""

    store: Store
    files: Mapping[str, bytes]
    label: Mapping[str, str]
    checksum: str


def write_backup(store: Store, files: Iterable[tuple[str, bytes]], file: Path, label: Mapping[str, str]) -> None:
    """Write a new backup and verify it. That of an SQLite store keeps its version, so its release can restore it."""
    file.touch(0o600)
    copy = Store(file)
    if store.is_file and store.exists():
        _copy(store, copy)
    else:
        with store.inspecting() as source, copy.writing() as target:
            copy_tables(source.connection, target.connection)
    with _explain_errors(copy), closing(sqlite3.connect(file)) as database, database:
        for table in (_FILES, _LABEL, CHECKSUMS):  # the source may itself have been a backup
            database.execute(f"DROP TABLE IF EXISTS {table}")
        growing = _list_tables(database) & {one.name for one in _GROWING}
        records = sum(database.execute(f"SELECT count(*) FROM {name}").fetchone()[0] for name in growing)
        database.execute(f"CREATE TABLE {_LABEL} (nama TEXT PRIMARY KEY, isi TEXT NOT NULL)")
        database.executemany(f"INSERT INTO {_LABEL} VALUES (?, ?)", {**label, "baris": str(records)}.items())
        database.execute(f"CREATE TABLE {_FILES} (nama TEXT PRIMARY KEY, isi BLOB NOT NULL, sidik TEXT NOT NULL)")
        rows = ((name, content, sha256(content).hexdigest()) for name, content in files)
        database.executemany(f"INSERT INTO {_FILES} VALUES (?, ?, ?)", rows)
        database.execute(f"CREATE TABLE {CHECKSUMS} (tabel TEXT PRIMARY KEY, sidik TEXT NOT NULL)")
        database.executemany(f"INSERT INTO {CHECKSUMS} VALUES (?, ?)", _sum_tables(database).items())
    with _explain_errors(copy), open_database(file) as database:
        if damage := _find_damage(database):
            remedy = "periksa disknya; jangan hapus cadangan yang lama"
            raise InputError.of(f"salinannya tidak utuh: {damage}", store.name, remedy=remedy, kode="cadangan-rusak")


@contextmanager
def open_backup(file: Path) -> Iterator[Backup]:
    """Verify a backup and yield it. An earlier version is migrated in a temporary copy."""
    try:
        open_to_read(file).close()  # SQLite would not say why it cannot
        with open_database(file) as database:
            if damage := _find_damage(database):
                raise refuse_backup(file, damage)
            files = {name: content for name, content, _ in _read_files(database)}
            has_sums = CHECKSUMS in _list_tables(database)
            sums = database.execute(f"SELECT * FROM {CHECKSUMS}") if has_sums else _sum_tables(database).items()
            checksum = sum_rows(sums)
    except FileInUseError as error:
        raise InputError([describe_in_use(file)]) from error
    except sqlite3.DatabaseError as error:
        if reason := _OBSTACLES.get(_get_code(error) & 0xFF):
            message = f"cadangan ini belum dapat diperiksa: {reason}"
            remedy = "periksa sambungan dan izinnya, atau salin dulu ke disk komputer ini"
            raise InputError.of(message, str(file), remedy=remedy, kode="berkas-tidak-terbaca") from error
        raise refuse_backup(file, "terpotong, rusak, atau bukan buatan PBJ") from error
    store = Store(file)
    with ExitStack() as stack:
        if store.needs_migration():  # refuses another program's database, or a newer version's, under its own name
            store = Store(stack.enter_context(open_scratch(Path(gettempdir()))) / file.name)
            _copy(Store(file), store)
        yield Backup(store, files, read_label(file), checksum)


def read_label(file: Path) -> dict[str, str]:
    """Return a backup's label, unverified. Any other file has none, nor has a backup that was since used as a store."""
    with suppress(sqlite3.Error), closing(sqlite3.connect(build_uri(str(file), immutable=True), uri=True)) as database:
        if CHECKSUMS in _list_tables(database):
            return dict(database.execute(f"SELECT nama, isi FROM {_LABEL}"))
    return {}


def sum_contents(file: Path) -> str:
    """Return a checksum that backups of the same data share, whatever their dates; empty for a damaged one."""
    with suppress(sqlite3.Error), open_database(file) as database:
        if not _find_damage(database):
            return sum_rows(database.execute(f"SELECT * FROM {CHECKSUMS} WHERE tabel != '{_LABEL}'"))
    return ""


def refuse_backup(file: Path, reason: str) -> InputError:
    """Return the error for a backup that must not be restored."""
    message, remedy = f"cadangan ini tidak dapat dipulihkan: {reason}", "salin ulang, atau pakai cadangan lain"
    return InputError.of(message, str(file), remedy=remedy, kode="cadangan-rusak")


def _copy(source: Store, target: Store) -> None:
    """Copy a store that is known to open, and blame the file at fault."""
    try:
        copy_pages(source.name, target.name, source.timeout)
    except sqlite3.Error as error:
        code = _get_code(error)
        is_target = code & 0xFF in REASONS and code != sqlite3.SQLITE_IOERR_READ
        with _explain_errors(target if is_target else source):
            raise


def _get_code(error: sqlite3.Error) -> int:
    return getattr(error, "sqlite_errorcode", 0)


@contextmanager
def _explain_errors(store: Store) -> Iterator[None]:
    with saying(store.address):
        try:
            yield
        except sqlite3.Error as error:
            raise DBAPIError(None, None, error) from error


def _list_tables(database: sqlite3.Connection) -> set[str]:
    query = "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite_%'"
    return {name for (name,) in database.execute(query)}


def _sum_tables(database: sqlite3.Connection) -> dict[str, str]:
    """Sum the raw rows, so that any later version can verify them before it migrates."""
    quoted = {name: name.replace('"', '""') for name in sorted(_list_tables(database) - {CHECKSUMS})}
    return {name: sum_rows(database.execute(f'SELECT * FROM "{table}"')) for name, table in quoted.items()}


def _read_files(database: sqlite3.Connection) -> Iterator[tuple[str, bytes, str]]:
    if _FILES in _list_tables(database):
        yield from database.execute(f"SELECT CAST(nama AS TEXT), CAST(isi AS BLOB), sidik FROM {_FILES}")


def _find_damage(database: sqlite3.Connection) -> str:
    tables = _list_tables(database)
    if not tables:
        return "berkasnya kosong"
    if database.execute("PRAGMA integrity_check(1)").fetchone() != ("ok",):
        return "susunan berkasnya rusak"
    for name, content, digest in _read_files(database):
        if sha256(content).hexdigest() != digest:
            return f"isi berkas {name!r} berubah"
    if CHECKSUMS in tables:
        actual = _sum_tables(database)
        for name, digest in database.execute(f"SELECT tabel, sidik FROM {CHECKSUMS}"):
            if actual.get(name) != digest:
                return f"isi tabel `{name}` berubah"
    elif ISSUED.name in tables:  # an earlier backup has no checksums, but Word files carry their own
        for number, content in database.execute(f"SELECT nomor, CAST(isi AS BLOB) FROM {ISSUED.name}"):
            if not _is_intact(content):
                return f"naskah terbit {number} rusak"
    return ""


def _is_intact(content: bytes) -> bool:
    try:
        with ZipFile(BytesIO(content)) as archive:
            return archive.testzip() is None
    except (BadZipFile, zlib.error, EOFError, RuntimeError, ValueError):
        return False
