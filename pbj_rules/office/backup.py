"""Backs up an office, store and files together, and restores it."""

from __future__ import annotations

import logging
import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import datetime
from functools import partial
from os import PathLike
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Final

from attrs import evolve, frozen
from sqlalchemy import Connection

from pbj_rules.errors import InputError, StoreUnavailableError, reason_of
from pbj_rules.office.layout import (
    BACKUPS,
    BASELINE,
    FOLDERS,
    HAD_PROFILE,
    LOCATION,
    PROFILE,
    STORE,
    UNFINISHED,
    is_portable,
    walk_office,
)
from pbj_rules.office.location import locate_store, remember_store
from pbj_rules.office.model import Office, get_parts
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.restoring import (
    describe_accounts,
    fill_store,
    guard_folder,
    is_filled,
    is_untouched,
    require_unused,
)
from pbj_rules.office.retention import label_scheduled, name_backup, prune_backups
from pbj_rules.runtime.file_names import is_litter, require_usable_path
from pbj_rules.runtime.files import open_scratch, publish_file, write_files
from pbj_rules.runtime.open_files import FileInUseError, describe_in_use, open_to_read
from pbj_rules.runtime.resources import default_profile
from pbj_rules.runtime.sqlite_files import strip_sidecar
from pbj_rules.runtime.store_marks import MOVED_TO
from pbj_rules.store import Store
from pbj_rules.store.attachments import ATTACHMENTS
from pbj_rules.store.backup_file import Backup, open_backup, refuse_backup, sum_contents, write_backup
from pbj_rules.store.callers import Credential
from pbj_rules.store.copying import clear_tables, copy_tables, count_rows
from pbj_rules.store.counting.listing import SeriesListing
from pbj_rules.store.events import LIBRARY, EventLog
from pbj_rules.store.faults import missing_store
from pbj_rules.store.marks import put_mark
from pbj_rules.store.number_doubts import record_restore
from pbj_rules.store.series import Series
from pbj_rules.store.tables import FILES, HISTORY, ISSUED, NUMBERS, PEOPLE, SIGNOFFS
from pbj_rules.store.units import Roster
from pbj_rules.values.zones import ZONES

if TYPE_CHECKING:
    from pbj_rules.documents.papers.profile import Profile

__all__ = [
    "Inventory",
    "back_up",
    "back_up_rotating",
    "back_up_unmigrated",
    "list_automatic_backups",
    "locate_backups",
    "restore",
    "restore_over",
    "take_inventory",
]

_COUNTED: Final = {
    "paket": FILES,
    "perubahan": HISTORY,
    "nomor": NUMBERS,
    "naskah terbit": ISSUED,
    "tinjauan": SIGNOFFS,
    "akun": PEOPLE,
    "lampiran": ATTACHMENTS,
}
_CONFLICTS: Final = "dari-cadangan"
_NAMED: Final = 10  # files in a note


@frozen
class Inventory:
    """What a backup or restore copied; ``str()`` gives the counts in one line.

    Attributes:
        store: The store's address, without credentials.
        counts: The number of packages, issued papers and so on, by Indonesian label.
        files: The office files, relative to the folder.
        notes: What was left out or needs attention, in Indonesian.
        made: When the backup was made; None if an earlier release made it.
        series: After a restore, each series with its last number.
        accounts: After a restore, a line for each account and for each of its keys.
    """

    store: str
    counts: Mapping[str, int]
    files: tuple[str, ...]
    notes: tuple[str, ...]
    made: datetime | None = None
    series: tuple[Series, ...] = ()
    accounts: tuple[str, ...] = ()

    def __str__(self) -> str:
        counts = {**self.counts, "berkas kantor": len(self.files)}
        return ", ".join(f"{count} {label}" for label, count in counts.items())

    def list_contents(self) -> list[tuple[str, list[str]]]:
        """After a restore: the series' last numbers and the accounts, as lines under two headings."""
        series = []
        for used in self.series:
            if used.terakhir:
                papers = f"{used.unit or 'semua unit'}, {used.describe_papers()}"
                series.append(f"{used.describe_year()}, {papers}: {used.terakhir}")
        accounts = list(self.accounts)
        return [
            ("Nomor terakhir setiap deret:" if series else "Belum ada nomor di dalamnya.", series),
            ("Akun dan kunci yang kembali:" if accounts else "Tidak ada akun atau kunci di dalamnya.", accounts),
        ]

    def list_warnings(self, command: str = "") -> list[str]:
        """After a restore: what has become untrue since the backup. ``command``: one that continues a series."""
        other_way = f" atau dengan `{command}`" if command else ""
        revoked = "akun, sandi, dan kunci yang dicabut sesudahnya berlaku lagi. Cabut ulang di halaman Akun."
        return [
            "nomor yang terbit sesudah cadangan dibuat tidak ada di sini dan dapat terulang. "
            f"Cocokkan dengan arsip, lalu lanjutkan deretnya di halaman Nomor{other_way}.",
            "id paket yang dibuat sesudahnya akan dipakai paket lain. Beri tahu program yang menyimpannya.",
            *([revoked] if self.accounts else []),
        ]


def take_inventory(office: OfficeParts) -> Inventory:
    """Return what a backup would hold now."""
    files, notes = _select_files(office)
    return Inventory(office.store.name, _count(office.store), tuple(files), tuple(notes))


def back_up(
    office: Office, file: str | PathLike[str], *, who: str = LIBRARY, key: Credential | None = None
) -> Inventory:
    """Write an office's store, profile, templates and rules to one new, verified file. The office may be in use.

    Only its owner can read the file. The event log names ``who``, and the ``key`` that let them in.

    Raises:
        InputError: The file exists or cannot be written, or the store is missing, unreachable or damaged.
    """
    return _back_up(get_parts(office), Path(file), who, {}, key)


def back_up_rotating(office: OfficeParts, folder: Path, keep: int, *, who: str = LIBRARY) -> tuple[Path, Inventory]:
    """Write a dated backup into a folder, then delete older ones of this function beyond ``keep``."""
    with suppress(OSError):  # writing reports the cause
        folder.mkdir(0o700)  # without parents, which may be a disk that is not mounted
    file, has_faults = name_backup(folder, datetime.now().astimezone()), bool(_list_faults(office))
    inventory = _back_up(office, file, who, label_scheduled(office.store, file))
    pruned = ["Karena itu cadangan lama tidak dihapus."] if has_faults else prune_backups(office.store, file, keep)
    return file, evolve(inventory, notes=(*inventory.notes, *pruned))


def locate_backups(store: Store) -> Path:
    """Return the folder of the backups that the program makes by itself. Beside an SQLite store it can write."""
    return Path(store.name).absolute().with_name(BACKUPS)


def list_automatic_backups(store: Store) -> list[Path]:
    """Return the backups that the program made by itself, oldest first."""
    if not store.is_file:
        return []
    # A name ends in its time and checksum. It begins with a version, and as text 0.10.0 comes before 0.9.0.
    return sorted(locate_backups(store).glob("*.sqlite"), key=lambda file: file.stem.split("-")[-5:])


def back_up_unmigrated(office: OfficeParts, title: str) -> Path:
    """Back up an SQLite office in the format that it has, so that its own release can restore it. Return the file.

    Nothing is logged, and a sound backup of the same data under this title is returned instead of a new one.
    """
    folder, now = locate_backups(office.store), datetime.now().astimezone()
    contents = ((name, _read(path)) for name, path in _select_files(office)[0].items())
    try:
        folder.mkdir(0o700, exist_ok=True)
        with open_scratch(folder) as scratch:
            draft = scratch / "cadangan"
            write_backup(office.store, contents, draft, {"waktu": now.isoformat()})
            checksum = sum_contents(draft)
            for earlier in folder.glob(f"{title}-*-{checksum[-8:]}.sqlite"):
                if sum_contents(earlier) == checksum:
                    return earlier
            file = folder / f"{title}-{now:%Y-%m-%d-%H%M%S}-{checksum[-8:]}.sqlite"
            publish_file(draft, file)
    except OSError as error:
        message, remedy = f"cadangan tidak dapat ditulis: {reason_of(error)}", "periksa izin dan ruang disknya"
        raise InputError.of(message, str(folder), remedy=remedy, kode="berkas-tidak-dapat-ditulis") from error
    return file


def _list_faults(office: OfficeParts) -> list[str]:
    """Return a note if the office's files are not fit to be restored. Its data is worth saving all the same."""
    try:
        _ = office.profile
        if office.folder_guard and office.store.exists() and not office.store.needs_migration():
            office.folder_guard.compare()
    except InputError as error:
        return [f"Datanya utuh, tetapi berkas kantor dalam cadangan ini bermasalah: {error.problems[0]}"]
    return []


def _back_up(
    office: OfficeParts, file: Path, who: str, label: Mapping[str, str], key: Credential | None = None
) -> Inventory:
    if not office.keeps_numbers:
        raise InputError.of("sebutkan folder kantor atau databasenya", kode="kantor-tidak-ditemukan")
    store, now = office.store, datetime.now().astimezone()
    if os.path.lexists(file):
        raise InputError.of("berkas ini sudah ada", str(file), remedy="sebutkan berkas baru", kode="berkas-sudah-ada")
    require_usable_path(file)
    files, notes = _select_files(office)
    if not store.exists():
        if office.register is not None or store.must_exist or not store.is_file or os.path.lexists(store.name):
            raise missing_store(store.address, is_remembered=store.witness is not None)
        notes.append("Kantor ini belum mempunyai simpanan. Bila datanya ada di tempat lain, sebutkan --database.")
    elif office.folder is not None and (own := locate_store(office.folder)).name != store.name:
        notes.append(f"Ini bukan simpanan yang diingat kantor, {own.name}.")
    try:
        with open_scratch(file.parent) as scratch:
            draft, contents = scratch / "cadangan", ((name, _read(path)) for name, path in files.items())
            with _blame_target(Store(draft)):
                write_backup(store, contents, draft, {**label, "waktu": now.isoformat()})
                counts = _count_backup(draft)
            notes += _log_backup(store, who, now, file, key)
            publish_file(draft, file)
    except OSError as error:
        reason = reason_of(error) if file.parent.exists() else "foldernya tidak ada"
        message, remedy = f"cadangan tidak dapat ditulis: {reason}", "pilih tempat lain"
        raise InputError.of(message, str(file), remedy=remedy, kode="berkas-tidak-dapat-ditulis") from error
    return Inventory(store.name, counts, tuple(files), (*notes, *_list_faults(office)), now)


@contextmanager
def _blame_target(draft: Store) -> Iterator[None]:
    """What is wrong with the draft is a fault of the place that was chosen, not of the office's store."""
    try:
        yield
    except StoreUnavailableError as error:
        if error.problems[0].file != draft.name:
            raise
        raise OSError(0, error.problems[0].message.rpartition(": ")[2]) from error


def _count_backup(file: Path) -> Mapping[str, int]:
    if not Store(file).needs_migration():
        return _count(Store(file))
    with open_backup(file) as migrated:
        return _count(migrated.store)


def _log_backup(store: Store, who: str, when: datetime, file: Path, key: Credential | None) -> list[str]:
    """A backup is most needed where nothing can be written, and must not create or migrate its source."""
    try:
        if store.exists() and not store.needs_migration():
            with store.writing(()) as kept:
                kept.events.add("cadangan", who, when, None, {"berkas": _join([file.name])}, key=key)
    except StoreUnavailableError as error:
        logging.getLogger("pbj_rules").warning("Cadangan ini tidak tercatat dalam catatan peristiwa.")
        return [f"Cadangan ini utuh, tetapi kantor tidak dapat menyimpan: {error.problems[0].message}."]
    return []


def restore(
    file: str | PathLike[str],
    folder: str | PathLike[str] | None = None,
    database: str | None = None,
    *,
    who: str = LIBRARY,
) -> Inventory:
    """Verify a backup of any version and restore it into an empty store. No edited file is overwritten.

    After a failure the store is as it was, and a folder without data cannot be opened until a restore succeeds.

    Args:
        file: The backup, which is only read.
        folder: The office folder, created if needed. Without it, only the store is restored.
        database: A PostgreSQL URL or a file for the store, which the office then remembers.
        who: The name for the event log.

    Raises:
        InputError: The backup is missing or damaged, or the store is unreachable or not empty.
    """
    if folder is None and not database:
        raise InputError.of("sebutkan folder kantor atau databasenya", kode="kantor-tidak-ditemukan")
    file, home = Path(file), Path(folder) if folder is not None else None
    store = evolve(locate_store(home, database), must_exist=False, witness=None)
    if store.is_file and Path(store.name).resolve() == file.resolve():
        message, remedy = "cadangan dan tujuannya berkas yang sama", "sebutkan tujuan lain"
        raise InputError.of(message, str(file), remedy=remedy, kode="simpanan-sudah-berisi")
    if not file.is_file():
        raise InputError.of("salinan cadangan tidak ditemukan", str(file), kode="berkas-tidak-ditemukan")
    with guard_folder(home, store), open_backup(file) as backup:
        _require_portable(backup, file)
        writes, notes = _plan_files(home, backup.files)
        now, is_resumed = datetime.now().astimezone(), is_filled(home, store, backup.checksum)
        fill = partial(_copy_backup, backup, file, who, now)
        write_files(writes, mode=0o600, when_staged=None if is_resumed else lambda: fill_store(store, fill))
        if home is not None:
            notes += _adopt_store(home, store)
        return _describe_restored(backup, store, now, tuple(backup.files) if home is not None else (), notes)


def restore_over(office: OfficeParts, file: Path, who: str, *, is_resumed: bool = False) -> Inventory:
    """Restore in place of an office without packages or numbers, which is backed up first unless it is blank.

    The store's rows are replaced and not its file, which a server may have open. ``is_resumed``: only files are left.
    """
    folder, store, now = office.folder, locate_store(office.folder, office.register), datetime.now().astimezone()
    assert folder is not None
    with guard_folder(folder, store, always=True), open_backup(file) as backup:
        _require_portable(backup, file)
        notes, is_blank = [], not is_resumed and is_untouched(folder, store)
        if is_blank and not backup.files:  # its packages would be out of reach behind the set-up page
            remedy = "pilih berkas dari “Unduh cadangan”; untuk cadangan versi 0.1.0, siapkan kantor dahulu"
            raise InputError.of("berkas ini tidak memuat profil kantor", remedy=remedy, kode="cadangan-rusak")
        if not is_resumed and not is_blank:
            notes.append(f"Kantor yang digantikan dicadangkan ke {back_up_unmigrated(office, 'sebelum-pemulihan')}.")
        if not backup.files:
            notes.append("Cadangan ini tidak memuat profil, templat, dan aturan; salin dari folder kantor yang lama.")

        def fill(target: Connection) -> None:
            require_unused(target)
            clear_tables(target)
            _copy_backup(backup, file, who, now, target)

        writes = [(_require_inside(folder / name, folder), content) for name, content in backup.files.items()]
        kept = {os.path.normcase(path) for path, _ in writes}
        stale = [path for path in _select_files(office)[0].values() if writes and os.path.normcase(path) not in kept]
        write_files(
            writes, stale=stale, mode=0o600, when_staged=None if is_resumed else lambda: fill_store(store, fill)
        )
        if writes and PROFILE not in backup.files:  # that office used the example's
            (folder / HAD_PROFILE).unlink(missing_ok=True)
        return _describe_restored(backup, store, now, tuple(backup.files), notes)


def _require_portable(backup: Backup, file: Path) -> None:
    for name, content in backup.files.items():
        if not is_portable(name, content):
            raise refuse_backup(file, f"{name!r} bukan berkas kantor")


def _require_inside(path: Path, folder: Path) -> Path:
    if not path.resolve().is_relative_to(folder.resolve()):
        message, remedy = "tautan ini menuju ke luar folder kantor", "hapus tautannya, atau sebutkan folder baru"
        raise InputError.of(message, str(path), remedy=remedy, kode="berkas-tidak-dapat-ditulis")
    return path


def _copy_backup(backup: Backup, file: Path, who: str, now: datetime, target: Connection) -> None:
    with backup.store.reading() as source:
        copy_tables(source.connection, target)
    put_mark(target, MOVED_TO, None)
    record_restore(target, backup.checksum, now)
    details = {"berkas": _join([file.name]), "dibuat": backup.label.get("waktu")}
    EventLog(target).add("pemulihan", who, now, None, details)


def _adopt_store(folder: Path, store: Store) -> list[str]:
    notes = remember_store(folder, store, is_restored=True)
    with suppress(OSError):  # it could not be written
        (folder / LOCATION).chmod(0o600)
    if (folder / UNFINISHED).exists() and locate_store(folder).name != store.name:  # it would start an empty one
        message, remedy = "alamat simpanan tidak dapat dicatat", "perbaiki izin atau ruang disknya"
        raise InputError.of(message, str(folder / LOCATION), remedy=remedy, kode="berkas-tidak-dapat-ditulis")
    return notes


def _describe_restored(
    backup: Backup, store: Store, now: datetime, files: tuple[str, ...], notes: list[str]
) -> Inventory:
    made = datetime.fromisoformat(backup.label["waktu"]) if "waktu" in backup.label else None
    with _open_profile(backup) as profile, backup.store.reading() as kept:
        roster = Roster.load(kept.connection)
        if profile is not None:
            roster.apply_profile(profile)
        series = SeriesListing(kept.connection, roster, profile, now.date()).list_series()
        accounts = tuple(describe_accounts(kept, now))
    if made is not None and profile is not None and profile.zona_waktu:
        made = made.astimezone(ZONES[profile.zona_waktu])
    return Inventory(store.name, _count(backup.store), files, tuple(notes), made, series, accounts)


@contextmanager
def _open_profile(backup: Backup) -> Iterator[Profile | None]:
    """Yield the profile whose patterns say which papers share a series; None if the backup has no valid one."""
    with TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        profile = None
        if PROFILE in backup.files:
            with suppress(InputError):
                write_files([(Path(folder, name), content) for name, content in backup.files.items()])
                profile = get_parts(Office.open(folder)).stated_profile
        yield profile


def _count(store: Store) -> dict[str, int]:
    with store.reading() as kept:
        rows = count_rows(kept.connection)
    return {label: rows[table.name] for label, table in _COUNTED.items()}


def _read(file: Path, size: int = -1) -> bytes:
    try:
        with open_to_read(file) as stream:
            return stream.read(size)
    except FileInUseError as error:
        raise InputError([describe_in_use(file)]) from error
    except OSError as error:
        message = f"berkas kantor tidak terbaca: {reason_of(error)}"
        raise InputError.of(message, str(file), remedy="periksa izinnya", kode="berkas-tidak-terbaca") from error


def _select_files(office: OfficeParts) -> tuple[dict[str, Path], list[str]]:
    """Return the files to back up by name, and notes on the rest. Nothing is parsed: a broken office is saved too."""
    folder = office.folder
    if folder is None:
        return {}, ["Profil, templat, dan aturan tidak ikut: sebutkan juga --kantor FOLDER."]
    files: dict[str, Path] = {}
    store = os.path.realpath(locate_store(folder, office.register).name)
    visible = (one for one in sorted(folder.glob("[!.]*")) if not is_litter(one.name))
    skipped = [f"{one.name}/" for one in visible if one.is_dir() and one.name not in (*FOLDERS, BACKUPS)]
    for path in walk_office(folder):
        name = path.relative_to(folder).as_posix()
        # Closing any handle on an SQLite file would release the locks that this process holds on it.
        if name.startswith((STORE, LOCATION)) or strip_sidecar(os.path.realpath(path)) == store:
            continue
        if is_portable(name, _read(path, 4) if path.is_file() and os.access(path, os.R_OK) else b""):
            files[name] = path
        else:
            skipped.append(name)
    notes = [f"Tidak ikut, karena tidak dipakai program: {_join(skipped)}."] if skipped else []
    if office.own_profile is not None:
        notes.append(f"Profil pengganti tidak ikut: {office.own_profile}.")
    return files, notes


def _plan_files(folder: Path | None, files: Mapping[str, bytes]) -> tuple[list[tuple[Path, bytes]], list[str]]:
    if folder is None:
        return [], ["Hanya simpanan yang dipulihkan. Kantor memakainya sesudah `pbj serve --database ALAMAT`."]
    if not files:
        return [], ["Cadangan ini tidak memuat profil, templat, dan aturan; salin dari folder kantor yang lama."]
    writes, edited = [], []
    for name, content in files.items():
        path = folder / name
        present = _read(path) if path.exists() else None
        if present == content:
            continue
        if present is not None and not _is_replaceable(name, present):
            edited.append(name)
            path = folder / _CONFLICTS / name
        writes.append((_require_inside(path, folder), content))
    note = f"Tidak ditimpa, karena isinya lain: {_join(edited)}. Versi cadangannya ada di {folder / _CONFLICTS}."
    notes = [note] if edited else []
    names = (path.relative_to(folder).as_posix() for path in walk_office(folder)) if folder.is_dir() else ()
    if extra := [name for name in names if name.partition("/")[0] in FOLDERS and name not in files]:
        notes.append(f"Tetap ada di folder, walau tidak ada dalam cadangan: {_join(extra)}.")
    return writes, notes


def _is_replaceable(name: str, content: bytes) -> bool:
    """Whether a file holds no work of the office: it is generated, or still the example of ``pbj init``."""
    from pbj_rules.office.setup import BLANK_PROFILE, build_first_profile

    if content == BLANK_PROFILE.encode() or (name == PROFILE and content == build_first_profile()):
        return True
    examples = {PROFILE: default_profile(), "logo.png": default_profile().with_name("logo.png")}
    return name == BASELINE or (name in examples and examples[name].read_bytes() == content)


def _join(names: list[str]) -> str:
    text = ", ".join(names[:_NAMED]).encode(errors="replace").decode()  # a stray file's name may not be UTF-8
    return text + (f", dan {len(names) - _NAMED} lagi" if len(names) > _NAMED else "")
