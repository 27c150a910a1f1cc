"""Writes files: all of them, or none."""

from __future__ import annotations

import errno
import os
import shutil
import stat
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from itertools import count
from pathlib import Path
from typing import Final

from attrs import frozen

from pbj_rules.errors import InputError, Problem, reason_of
from pbj_rules.runtime.file_names import require_usable_path
from pbj_rules.runtime.open_files import (
    FileInUseError,
    delete_file,
    describe_in_use,
    move_aside,
    replace_file,
    require_closed,
)
from pbj_rules.runtime.staging import PRESERVED, SCRATCH, open_area

__all__ = ["HALF_WRITTEN", "lock", "open_scratch", "publish_file", "target_of", "write_files"]

HALF_WRITTEN: Final = "penulisan-tidak-terbatalkan"
_SPECIAL: Final = "itu bukan berkas biasa, melainkan perangkat, pipa atau soket"


def write_files(
    files: Iterable[tuple[Path, bytes]],
    *,
    folder: Path | None = None,
    stale: Iterable[Path] = (),
    when_staged: Callable[[], object] | None = None,
    mode: int | None = None,
) -> None:
    """Writes every file and removes the ``stale`` ones; a failure leaves all as it was.

    Everything is written aside first, then moved into place. Between the two ``when_staged`` is called: what it does
    is done only if there is room for the files and none is open in Word, and before anybody sees one.
    Missing folders are made, and so is ``folder``, even for no files. Files that are there are replaced;
    a link stays, what it leads to is replaced. A device, a pipe or a socket is refused, never replaced.
    ``mode``: the files' permissions, set before anybody can open them. By default a replaced file keeps its own.
    Raises InputError, which names the paths as they were given.
    """
    files = list(files)
    folders = {path.parent for path, _ in files} | ({folder} if folder is not None else set())
    made: list[Path] = []
    try:
        for path, _ in files:
            require_usable_path(path)
        for one in sorted(folders):
            _make(one, made)
        with ExitStack() as temporary:
            moves = _moves(files, stale, temporary, private=mode is not None)
            for move in moves:
                if mode is not None and move.new is not None:
                    move.new.chmod(mode)
                elif move.new is not None:
                    with suppress(OSError):  # a new file, or a disk without modes
                        shutil.copymode(move.real, move.new)
            _require_replaceable(moves)
            if when_staged is not None:
                when_staged()
            _exchange(moves)
    except BaseException as error:  # an interruption too leaves no folder behind
        for one in reversed(made):
            # One that holds something else by now is not ours to remove.
            with suppress(OSError):
                one.rmdir()
        if isinstance(error, FileInUseError):
            raise InputError([describe_in_use(error.filename)]) from error
        if isinstance(error, OSError):
            # Where every folder has been made, "no such file" is how /proc and its like say that they take none.
            reason = "di sana tidak dapat dibuat berkas" if error.errno == errno.ENOENT else reason_of(error)
            remedy = "pilih tempat lain, atau perbaiki izin dan ruang disk"
            if error.errno == errno.ENAMETOOLONG:
                remedy = "perpendek nama berkas atau foldernya"
            raise _refuse(reason, error.filename, "folder yang dapat ditulis", remedy) from error
        raise


@contextmanager
def open_scratch(folder: Path) -> Iterator[Path]:
    """Yield a private folder for large drafts. After a kill, the next writer in ``folder`` removes it."""
    with open_area(folder, SCRATCH) as scratch:
        yield scratch


def publish_file(draft: Path, file: Path) -> None:
    """Rename a finished draft so that it survives a power cut. Raises OSError; FileInUseError for an open file."""
    with _naming(file):
        replace_file(draft, file)
    with suppress(OSError):  # Windows opens no folder
        handle = os.open(file.parent, os.O_RDONLY)
        try:
            os.fsync(handle)
        finally:
            os.close(handle)


def _refuse(reason: str, file: object, expected: str, remedy: str) -> InputError:
    message = f"berkas tidak dapat ditulis: {reason}"
    return InputError.of(message, str(file), expected=expected, remedy=remedy, kode="berkas-tidak-dapat-ditulis")


@contextmanager
def _naming(path: Path) -> Iterator[None]:
    """Failures are told of the path that the user knows, not of a temporary one."""
    try:
        yield
    except OSError as error:
        error.filename, error.filename2 = str(path), None
        raise


def _make(folder: Path, made: list[Path]) -> None:
    """Makes the folder and its missing parents; adds those made to ``made``, outermost first."""
    line = [folder, *folder.parents]
    standing = next((part for part in line if part.exists()), line[-1])
    if not standing.is_dir():
        raise NotADirectoryError(errno.ENOTDIR, os.strerror(errno.ENOTDIR), str(standing))
    for part in reversed(line[: line.index(standing)]):
        part.mkdir()
        made.append(part)


@frozen
class _Move:
    """One file that is replaced, or removed: what is there is kept ``aside``, then ``new`` takes its place.

    ``path`` is the file as the user named it, ``real`` the one that its links lead to.
    """

    path: Path
    real: Path
    aside: Path
    new: Path | None

    def make(self) -> None:
        with _naming(self.path):
            if self.new is None or (self.real.exists() and not self._copy_aside()):
                move_aside(self.real, self.aside)
            if self.new is not None:
                replace_file(self.new, self.real)

    def _copy_aside(self) -> bool:
        """A copy, so that at no moment there is no file. A hard link would be open whenever the file is."""
        try:
            shutil.copyfile(self.real, self.aside)
        except OSError:  # no room, or not ours to read
            return False
        with suppress(OSError):  # a disk without modes
            shutil.copystat(self.real, self.aside)
        return True

    def undo(self) -> None:
        """Undoes as much as was done, and no more."""
        is_placed = self.new is not None and not self.new.exists()
        if os.path.lexists(self.aside) and (is_placed or not os.path.lexists(self.real)):
            with suppress(OSError), self.aside.open("r+b") as copy:
                os.fsync(copy.fileno())
            replace_file(self.aside, self.real)
        elif is_placed:
            delete_file(self.real)

    def rescue(self) -> Problem:
        """After a failed `undo`, keep the old file where it is not swept, and say where."""
        remedy = "tutup program yang membukanya, lalu ulangi"
        if os.path.lexists(self.aside):
            names = (self.real.with_name(f"{self.real.name}.lama-{number}") for number in count(1))
            kept = next(name for name in names if not os.path.lexists(name))
            try:
                replace_file(self.aside, kept)
            except OSError:
                kept = self.aside
                with suppress(OSError):
                    kept.with_name(PRESERVED).touch()
            remedy += f"; isinya yang lama ada di {kept}"
        message = "berkas ini sudah berubah dan tidak dapat dikembalikan"
        return Problem(message, str(self.path), remedy=remedy, kode=HALF_WRITTEN)


def _moves(
    files: Iterable[tuple[Path, bytes]], stale: Iterable[Path], temporary: ExitStack, *, private: bool
) -> list[_Move]:
    """Writes everything aside, into a temporary folder beside each file: a move between disks is none."""
    areas: dict[Path, Path] = {}

    def area(file: Path) -> Path:
        if file.parent not in areas:
            areas[file.parent] = temporary.enter_context(open_area(file.parent, private=private))
        return areas[file.parent]

    moves = []
    targets = [(path, target_of(path), content) for path, content in files]  # all are looked at before any is written
    for number, (path, real, content) in enumerate(targets):
        with _naming(path):
            new = area(real) / f"baru-{number}"
            _write(new, content)
            moves.append(_Move(path, real, area(real) / f"lama-{number}", new))
    for number, path in enumerate(stale, len(moves)):
        with _naming(path):
            moves.append(_Move(path, path, area(path) / f"lama-{number}", None))
    return moves


def _require_replaceable(moves: list[_Move]) -> None:
    require_closed(move.path for move in moves)
    if sys.platform == "win32":  # which also keeps a file that is marked read-only
        for move in moves:
            if move.real.exists() and not os.access(move.real, os.W_OK):
                raise _refuse("berkas ini bertanda Read-only", move.path, "", "hapus tanda itu di Properties")


def lock(handle: int, *, alone: bool) -> None:
    """Holds an open file or folder until it is closed. Raises OSError where that cannot be had at once."""
    if sys.platform == "win32":
        import msvcrt

        # Windows keeps readers out of locked bytes, so lock one far past the end. It opens no folder to share.
        position = os.lseek(handle, 0, os.SEEK_CUR)
        os.lseek(handle, 1 << 40, os.SEEK_SET)
        try:
            msvcrt.locking(handle, msvcrt.LK_NBLCK, 1)
        except PermissionError as error:
            raise BlockingIOError(errno.EAGAIN, error.strerror) from None
        finally:
            os.lseek(handle, position, os.SEEK_SET)
        return
    import fcntl

    fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB if alone else fcntl.LOCK_SH)


def target_of(path: Path) -> Path:
    """The file that links lead to. Raises where something is there that is no file."""
    with _naming(path):
        try:
            mode = os.stat(path).st_mode
        except FileNotFoundError:
            return Path(os.path.realpath(path))
        if stat.S_ISDIR(mode):
            raise IsADirectoryError(errno.EISDIR, os.strerror(errno.EISDIR))
    if not stat.S_ISREG(mode):
        raise _refuse(_SPECIAL, path, "nama berkas biasa, atau nama yang belum dipakai", "pilih nama lain")
    return Path(os.path.realpath(path))


def _exchange(moves: Iterable[_Move]) -> None:
    """Moves everything into place; undoes the moves if one fails."""
    begun: list[_Move] = []
    try:
        for move in moves:
            begun.append(move)
            move.make()
    except BaseException as error:  # an interruption too leaves everything as it was
        problems = []
        for move in reversed(begun):
            try:
                move.undo()
            except OSError:
                problems.append(move.rescue())
        if problems and isinstance(error, FileInUseError):
            problems.insert(0, describe_in_use(error.filename))
        elif problems and isinstance(error, OSError):
            problems[:0] = _refuse(reason_of(error), error.filename, "", "").problems
        if problems:
            raise InputError(problems) from error
        raise


def _write(file: Path, content: bytes) -> None:
    with file.open("xb") as stream:
        stream.write(content)
        stream.flush()
        os.fsync(stream.fileno())
