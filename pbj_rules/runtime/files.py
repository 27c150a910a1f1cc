"""Writes files: all of them, or none."""

from __future__ import annotations

import errno
import os
import re
import shutil
import stat
import sys
import tempfile
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Final

from attrs import frozen

from pbj_rules.errors import InputError, reason_of

__all__ = ["lock", "open_scratch", "publish_file", "target_of", "write_files"]

_AREA: Final = ".pbj-"  # how the folders begin in which files wait for their place
_SCRATCH: Final = f"{_AREA}sementara-"
_STAGED: Final = re.compile(r"(baru|lama)-\d+")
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
    is done only if there is room for the files, and before anybody sees one.
    Missing folders are made, and so is ``folder``, even for no files. Files that are there are replaced;
    a link stays, what it leads to is replaced. A device, a pipe or a socket is refused, never replaced.
    ``mode``: the files' permissions, set before anybody can open them. By default a replaced file keeps its own.
    Raises InputError, which names the paths as they were given.
    """
    files = list(files)
    folders = {path.parent for path, _ in files} | ({folder} if folder is not None else set())
    made: list[Path] = []
    try:
        for one in sorted(folders):
            _make(one, made)
        with ExitStack() as temporary:
            moves = _moves(files, stale, temporary)
            for move in moves:
                if mode is not None and move.new is not None:
                    move.new.chmod(mode)
                elif move.new is not None:
                    with suppress(OSError):  # a new file, or a disk without modes
                        shutil.copymode(move.real, move.new)
            if when_staged is not None:
                when_staged()
            _exchange(moves)
    except BaseException as error:  # an interruption too leaves no folder behind
        for one in reversed(made):
            # One that holds something else by now is not ours to remove.
            with suppress(OSError):
                one.rmdir()
        if isinstance(error, OSError):
            # Where every folder has been made, "no such file" is how /proc and its like say that they take none.
            reason = "di sana tidak dapat dibuat berkas" if error.errno == errno.ENOENT else reason_of(error)
            remedy = "pilih tempat lain, atau perbaiki izin dan ruang disk"
            raise _refuse(reason, error.filename, "folder yang dapat ditulis", remedy) from error
        raise


@contextmanager
def open_scratch(folder: Path) -> Iterator[Path]:
    """Yield a private folder for large drafts. After a kill, the next writer in ``folder`` removes it."""
    with _held(folder), tempfile.TemporaryDirectory(prefix=_SCRATCH, dir=folder) as scratch:
        yield Path(scratch)


def publish_file(draft: Path, file: Path) -> None:
    """Rename a finished draft so that it survives a power cut."""
    draft.replace(file)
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
            if self.new is None:
                os.replace(self.real, self.aside)
                return
            if self.real.exists():
                try:
                    os.link(self.real, self.aside)  # so that at no moment there is no file
                except OSError:  # a disk without links
                    os.replace(self.real, self.aside)
            os.replace(self.new, self.real)

    def undo(self) -> None:
        """Undoes as much as was done."""
        if os.path.lexists(self.aside):
            os.replace(self.aside, self.real)
        elif self.new is not None and not self.new.exists():
            self.real.unlink()


def _moves(files: Iterable[tuple[Path, bytes]], stale: Iterable[Path], temporary: ExitStack) -> list[_Move]:
    """Writes everything aside, into a temporary folder beside each file: a move between disks is none."""
    areas: dict[Path, Path] = {}

    def area(file: Path) -> Path:
        if file.parent not in areas:
            temporary.enter_context(_held(file.parent))
            made = tempfile.TemporaryDirectory(prefix=_AREA, dir=file.parent)
            areas[file.parent] = Path(temporary.enter_context(made))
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


@contextmanager
def _held(folder: Path) -> Iterator[None]:
    """Removes what killed processes left in a folder, if nobody else writes there now.

    Every writer holds a lock on the folder, which the system takes from whoever dies. Where there are no such locks
    nothing is removed.
    """
    try:
        handle = os.open(folder, os.O_RDONLY)
    except OSError:  # may be written to, not listed; or Windows
        yield
        return
    try:
        with suppress(OSError):
            lock(handle, alone=True)
            for left in folder.glob(f"{_AREA}*"):
                if left.name.startswith(_SCRATCH) or all(_STAGED.fullmatch(file.name) for file in left.iterdir()):
                    shutil.rmtree(left)
        with suppress(OSError):
            lock(handle, alone=False)
        yield
    finally:
        os.close(handle)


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
    except BaseException:  # an interruption too leaves everything as it was
        for move in reversed(begun):
            move.undo()
        raise


def _write(file: Path, content: bytes) -> None:
    with file.open("xb") as stream:
        stream.write(content)
        stream.flush()
        os.fsync(stream.fileno())
