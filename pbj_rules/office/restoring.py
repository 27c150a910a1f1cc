"""The steps of a restore, ordered so that a failure at any point leaves no office that can be served."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import datetime
from pathlib import Path
from typing import Final

from attrs import evolve
from sqlalchemy import Connection

from pbj_rules.errors import InputError, Problem, StoreUnavailableError, reason_of
from pbj_rules.office.layout import BASELINE, PROFILE, UNFINISHED, is_office, is_portable, walk_office
from pbj_rules.office.location import locate_store
from pbj_rules.runtime.file_names import require_usable_path
from pbj_rules.runtime.files import open_scratch, publish_file
from pbj_rules.runtime.open_files import FileInUseError, delete_file, describe_in_use, move_aside
from pbj_rules.store import Kept, Store
from pbj_rules.store.copying import count_rows, require_empty
from pbj_rules.store.events import commit_events, notify
from pbj_rules.store.locks import lock_office
from pbj_rules.store.number_doubts import find_last_restore
from pbj_rules.store.tables import FILES, ISSUED, NUMBERS
from pbj_rules.store.upgrading import upgrade
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["describe_accounts", "fill_store", "guard_folder", "is_filled", "is_untouched", "require_unused"]

_EXPLANATION: Final = """\
`pbj restore` ke folder ini belum selesai. Selama berkas ini ada, kantor tidak dapat dibuka, agar nomor tidak terulang.
Ulangi `pbj restore`. Hapus berkas ini hanya bila kantor memang hendak dimulai dari kosong.
"""


@contextmanager
def guard_folder(folder: Path | None, target: Store, *, always: bool = False) -> Iterator[None]:
    """Mark a folder as unfinished until the block succeeds. An office that has data goes on working instead."""
    if folder is None:
        yield
        return
    marker, is_known = folder / UNFINISHED, is_office(folder)
    try:
        if always or not any(_has_data(one, default=is_known) for one in {locate_store(folder), target}):
            _mark(marker)
        yield
    except InputError as error:
        if not os.path.lexists(marker):
            raise
        message, remedy = "folder ini ditandai belum dipulihkan dan tidak dapat dibuka", "ulangi `pbj restore`"
        note = Problem(message, str(folder), remedy=remedy, kode="pemulihan-belum-selesai")
        raise type(error)((*error.problems, note)) from error
    if os.path.lexists(marker):
        delete_file(marker)


def _mark(marker: Path) -> None:
    if marker.parent.is_dir() and not os.access(marker.parent, os.W_OK):  # deployed read-only, so it gains nothing
        return
    try:
        marker.parent.mkdir(0o700, parents=True, exist_ok=True)
        marker.touch(0o600)
    except OSError as error:
        raise _refuse_write(marker.parent, error) from error
    with suppress(OSError):  # a full disk may still take an empty file
        marker.write_text(_EXPLANATION, encoding="utf-8")


def _has_data(store: Store, *, default: bool) -> bool:
    try:
        with store.reading() as kept:
            return any(count_rows(kept.connection).values())
    except StoreUnavailableError as error:
        return default and error.problems[0].kode != "berkas-tidak-ditemukan"


def is_untouched(folder: Path, store: Store) -> bool:
    """Whether an office is as blank as a new one."""
    from pbj_rules.office.setup import BLANK_PROFILE

    names = {path.relative_to(folder).as_posix() for path in walk_office(folder)}
    if PROFILE in names and (folder / PROFILE).read_bytes() != BLANK_PROFILE.encode():
        return False
    return not any(is_portable(name, b"") for name in names - {PROFILE, BASELINE}) and not _has_data(
        store, default=True
    )


def require_unused(connection: Connection) -> None:
    """Raise InputError if a store has a package, a number or an issued paper."""
    rows = count_rows(connection)
    if any(rows[table.name] for table in (FILES, NUMBERS, ISSUED)):
        remedy = (
            "untuk kembali ke cadangan, hentikan PBJ, ganti nama folder kantor (jangan dihapus), "
            "mulai PBJ lagi, lalu pilih “Pulihkan dari cadangan”"
        )
        message = "kantor ini sudah mempunyai paket atau nomor, sehingga tidak ditimpa"
        raise InputError.of(message, remedy=remedy, kode="simpanan-sudah-berisi")


def is_filled(folder: Path | None, target: Store, checksum: str) -> bool:
    """Return whether an interrupted restore of this backup has filled the store. Raises InputError for other data."""
    with target.reading() as kept:
        if folder is not None and (folder / UNFINISHED).exists() and find_last_restore(kept.connection) == checksum:
            return True
        require_empty(kept.connection)
    return False


def fill_store(store: Store, fill: Callable[[Connection], object]) -> None:
    """Create a store and fill it, or do neither: an empty one would pass for a new office."""
    if store.exists():
        with store.writing() as kept:
            fill(kept.connection)
        if store.is_file:
            with suppress(OSError):  # it may be another user's
                Path(store.name).chmod(0o600)
    elif store.is_file:
        _fill_file(store, fill)
    else:
        with store.connect_bare() as connection:
            lock_office(connection, store.timeout)
            upgrade(connection)
            fill(connection)
            events = commit_events(connection)
        notify(store.address, events)


def _fill_file(store: Store, fill: Callable[[Connection], object]) -> None:
    file = Path(os.path.realpath(store.name))
    require_usable_path(file)
    try:
        with open_scratch(file.parent) as scratch:
            draft = scratch / file.name
            draft.touch(0o600)
            try:
                with Store(draft).writing() as kept:
                    fill(kept.connection)
            except StoreUnavailableError as error:
                problems = (evolve(one, file=store.name) if one.file == str(draft) else one for one in error.problems)
                raise StoreUnavailableError(problems) from error
            with store.reading() as kept:  # a running server may have created it meanwhile
                require_empty(kept.connection)
            for log in (Path(f"{file}-{suffix}") for suffix in ("wal", "shm", "journal")):
                if log.exists():  # of a store that was moved away; SQLite would replay it into this one
                    move_aside(log, Path(f"{log}.lama"))
            publish_file(draft, file)
    except OSError as error:
        raise _refuse_write(file, error) from error


def _refuse_write(path: Path, error: OSError) -> InputError:
    if isinstance(error, FileInUseError):
        return InputError([describe_in_use(error.filename)])
    message, remedy = f"berkas tidak dapat ditulis: {reason_of(error)}", "perbaiki letak, izin, atau ruang disknya"
    return InputError.of(message, str(path), remedy=remedy, kode="berkas-tidak-dapat-ditulis")


def describe_accounts(kept: Kept, now: datetime) -> Iterator[str]:
    """Yield a line for each account, and under it one for each key that still works."""
    for one in kept.people.all():
        keys = kept.people.list_keys(now, one.id)
        lasting = [key for key in keys if key.credential.jenis != "sesi"]
        yield (
            f"{one.login} ({one.name}): {', '.join(sorted(one.roles)) or 'tanpa peran'}; "
            f"{'aktif' if one.active else 'nonaktif'}; {len(lasting)} kunci, {len(keys) - len(lasting)} sesi"
        )
        yield from (f"  {key.credential}, berlaku sampai {tanggal_panjang(key.until.date())}" for key in lasting)
