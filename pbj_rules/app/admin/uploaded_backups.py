"""Restores an uploaded backup into a running office, and settles a restore that was cut off.

The upload stays in the office's folder until the end, so that the next start can finish without the user's help.
"""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import BinaryIO, Final

from attrs import evolve

from pbj_rules.app.admin.upgrading import upgrade_files
from pbj_rules.errors import InputError, Problem, reason_of
from pbj_rules.office.backup import Inventory, restore_over
from pbj_rules.office.layout import PROFILE, STORE, UNFINISHED
from pbj_rules.office.location import locate_store
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.restoring import is_untouched, require_unused
from pbj_rules.runtime.file_names import SERVER_STATE
from pbj_rules.runtime.files import lock
from pbj_rules.runtime.single_instance import open_state_file
from pbj_rules.store.events import LIBRARY
from pbj_rules.store.number_doubts import find_last_restore

__all__ = ["restore_upload", "settle_restore"]

_UPLOADS: Final = Path(SERVER_STATE, "unggahan")
_PLAIN_NAME: Final = re.compile(r"[\w-]{5}[\w ().-]{0,70}\.sqlite", re.ASCII)  # longer than Windows' device names
_MARKED: Final = "pemulihan-belum-selesai"
_AGAIN: Final = "Pemulihan yang lalu terputus sebelum mengubah apa pun. Ulangi dengan “Pulihkan dari cadangan”."


def restore_upload(office: OfficeParts, name: str, content: BinaryIO, who: str) -> Inventory:
    """Replace an office that has no package or number with a backup. Raises InputError."""
    folder = office.folder
    if folder is None or not office.store.is_file:
        message, remedy = "halaman ini hanya memulihkan ke simpanan SQLite", "pakai `pbj restore --database ALAMAT`"
        raise InputError.of(message, remedy=remedy, kode="pemakaian-salah")
    if name.lower() == STORE:  # it may lack the latest changes, which lie beside it
        message = f"{STORE} adalah simpanan sebuah kantor, bukan cadangannya"
        remedy = "pilih berkas dari “Unduh cadangan”; atau hentikan PBJ, lalu pakai seluruh folder kantor itu"
        raise InputError.of(message, remedy=remedy, kode="cadangan-rusak")
    with _hold_journal(folder) as journal:
        with office.store.reading() as kept:
            require_unused(kept.connection)
        try:
            file = _save_upload(folder, name, content)
            os.ftruncate(journal, 0)
            os.write(journal, _describe_store(office))
            os.fsync(journal)
            inventory = restore_over(office, file, who)
        except Exception as error:
            if (finished := _settle(office, folder, journal)) is None:
                raise _explain_failure(error, folder) from error
            inventory = finished
        _remove_upload(folder, journal)
        with suppress(OSError):  # the server loads the office anew, even if the backup's files are the same
            os.utime(folder / PROFILE)
        return evolve(inventory, notes=(*inventory.notes, *upgrade_files(folder, office.register, is_new_here=True)))


def settle_restore(office: OfficeParts, *, has_terminal: bool) -> list[str]:
    """Finish or undo the page's interrupted restore, and return notes. Raises InputError."""
    folder, notes = office.folder, []
    if folder is None:
        return []
    marker = folder / UNFINISHED
    if (folder / _UPLOADS).exists():
        with _hold_journal(folder) as journal:
            was_marked = marker.exists()
            if inventory := _settle(office, folder, journal):
                notes = [f"Pemulihan yang terputus kini selesai: {inventory}.", *inventory.list_warnings()]
            elif was_marked and not marker.exists():
                notes = [_AGAIN]
    # `pbj restore` may have left one, and the set-up page offers to restore again.
    if not has_terminal and marker.exists() and is_untouched(folder, locate_store(folder, office.register)):
        marker.unlink()
        notes = [_AGAIN]
    return notes


@contextmanager
def _hold_journal(folder: Path) -> Iterator[int]:
    """Yield the locked file that says what the store was before the restore; it is empty while none is under way."""
    with open_state_file(folder, "pemulihan") as handle:
        try:
            lock(handle, alone=True)
        except BlockingIOError:
            message, remedy = "kantor ini sedang dipulihkan", "tunggu sampai selesai"
            raise InputError.of(message, remedy=remedy, kode="proses-masih-berjalan") from None
        yield handle


def _save_upload(folder: Path, name: str, content: BinaryIO) -> Path:
    shutil.rmtree(folder / _UPLOADS, ignore_errors=True)
    (folder / _UPLOADS).mkdir(exist_ok=True)
    file = folder / _UPLOADS / (name if _PLAIN_NAME.fullmatch(name) else "cadangan.sqlite")
    with file.open("wb") as stream:
        shutil.copyfileobj(content, stream)
        stream.flush()
        os.fsync(stream.fileno())
    return file


def _describe_store(office: OfficeParts) -> bytes:
    with locate_store(office.folder, office.register).reading() as kept:  # a marked office refuses to name its store
        return (find_last_restore(kept.connection) or "-").encode()


def _settle(office: OfficeParts, folder: Path, journal: int) -> Inventory | None:
    """The store is filled in one transaction, before any file changes. So either finish, or only lift the mark."""
    os.lseek(journal, 0, os.SEEK_SET)
    before, inventory = os.read(journal, 200), None
    if before and (folder / UNFINISHED).exists():
        if before == _describe_store(office):
            (folder / UNFINISHED).unlink()
        elif file := next((folder / _UPLOADS).glob("*.sqlite"), None):
            try:
                inventory = restore_over(office, file, LIBRARY, is_resumed=True)
            except InputError as error:
                message, remedy = "pemulihan belum selesai", "atasi sebabnya, hentikan PBJ, lalu mulai lagi"
                raise InputError([Problem(message, remedy=remedy, kode=_MARKED), error.problems[0]]) from error
    _remove_upload(folder, journal)
    return inventory


def _remove_upload(folder: Path, journal: int) -> None:
    os.ftruncate(journal, 0)
    shutil.rmtree(folder / _UPLOADS, ignore_errors=True)


def _explain_failure(error: Exception, folder: Path) -> Exception:
    """The mark is gone by now, and the user knows nothing of the upload's place."""
    if isinstance(error, OSError):
        message, remedy = f"cadangan tidak dapat disalin: {reason_of(error)}", "periksa ruang disk, lalu ulangi"
        return InputError.of(message, remedy=remedy, kode="berkas-tidak-dapat-ditulis")
    if not isinstance(error, InputError):
        return error
    problems = (one for one in error.problems if one.kode != _MARKED)
    return InputError(
        evolve(one, file=None) if SERVER_STATE in Path(one.file or folder).parts else one for one in problems
    )
