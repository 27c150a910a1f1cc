"""Files that another program has open. Windows cannot replace or delete those, and cannot read some.

Virus scanners and our own readers let go at once, so every step is retried for a moment. Word does not.
"""

from __future__ import annotations

import errno
import os
import sys
import time
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import partial
from io import BufferedReader
from pathlib import Path
from typing import Final, TypeVar, cast

from pbj_rules.errors import InputError, Problem

__all__ = [
    "IN_USE",
    "FileInUseError",
    "delete_file",
    "describe_in_use",
    "is_unreadable",
    "move_aside",
    "open_to_read",
    "read_whole",
    "replace_file",
    "require_closed",
    "retry",
]

T = TypeVar("T")

IN_USE: Final = "berkas-sedang-dibuka"
PATIENCE = 2.0  # seconds
_PAUSE: Final = 0.02
_PROGRAMS: Final = {
    **dict.fromkeys((".docx", ".dotx"), "Word"),
    **dict.fromkeys((".xlsx", ".xls", ".ods", ".csv", ".tsv"), "Excel"),
    ".pdf": "pembaca PDF",
}
_ACCESS_DENIED: Final = 5
_SHARING_VIOLATION: Final = 32
# The files that this process is about to change. Its readers wait, or overlapping reads would never leave a gap.
_WANTED: Final[list[str]] = []


class FileInUseError(PermissionError):
    """The user may use ``filename``, but another program keeps it open."""


def describe_in_use(file: str | os.PathLike[str]) -> Problem:
    """Return the problem of a file that is open, with the program that is likely to have it."""
    program = _PROGRAMS.get(Path(file).suffix.lower(), "program yang membukanya")
    remedy = f"tutup berkas ini di {program}, lalu ulangi"
    return Problem("berkas sedang dibuka di program lain", os.fspath(file), remedy=remedy, kode=IN_USE)


def retry(step: Callable[[], T], file: Path, *, to_change: bool = True, until: float | None = None) -> T:
    """Repeat a step while it is refused. Raises FileInUseError if ``file`` stays open, else the step's own error.

    ``until``: when to give up, by `time.monotonic`, for steps that share one wait.
    """
    until = time.monotonic() + PATIENCE if until is None else until
    if not to_change:
        while _WANTED and _identify(file) in _WANTED and time.monotonic() < until:
            time.sleep(_PAUSE)
        return _repeat(step, file, to_change, until)
    _WANTED.append(name := _identify(file))
    try:
        return _repeat(step, file, to_change, until)
    finally:
        _WANTED.remove(name)


def _identify(file: Path) -> str:
    return os.path.normcase(os.path.realpath(file))


def _repeat(step: Callable[[], T], file: Path, to_change: bool, until: float) -> T:
    while True:
        try:
            return step()
        except PermissionError as error:
            if error.errno == errno.EPERM or _is_forbidden(file, to_change):
                raise
            if time.monotonic() >= until:
                is_certain = getattr(error, "winerror", None) == _SHARING_VIOLATION
                if not is_certain and (not os.path.isfile(file) or _is_denied_by_windows(file, to_change)):
                    raise
                raise FileInUseError(errno.EBUSY, "sedang dibuka di program lain", str(file)) from error
        time.sleep(_PAUSE)


def open_to_read(file: str | os.PathLike[str], buffering: int = -1) -> BufferedReader:
    """Open a file for its bytes. Raises OSError."""
    if not _WANTED:
        with suppress(PermissionError):  # every start reads hundreds, so the first try is bare
            return cast(BufferedReader, open(file, "rb", buffering))
    return cast(BufferedReader, retry(lambda: open(file, "rb", buffering), Path(file), to_change=False))


def read_whole(file: str | os.PathLike[str]) -> bytes:
    """Return what a file holds now. Raises OSError."""
    with open_to_read(file) as stream:
        return stream.read()


def move_aside(file: Path, aside: Path) -> None:
    """Rename a file that may be open to a name that nobody uses. Raises OSError."""
    retry(partial(os.replace, file, aside), file)


def replace_file(source: Path, target: Path) -> None:
    """Rename a draft, over the target if there is one. Raises OSError."""
    retry(partial(os.replace, source, target), target)


def delete_file(file: Path) -> None:
    """Delete a file if it is there. Raises OSError."""
    retry(partial(file.unlink, missing_ok=True), file)


def require_closed(files: Iterable[Path]) -> None:
    """Change nothing, but raise InputError for all of these files that are open and so cannot be replaced."""
    problems, until = [], time.monotonic() + PATIENCE
    for file in filter(os.path.isfile, files):
        real = Path(os.path.realpath(file))
        try:
            # Renaming a file to itself needs the same access as replacing it.
            retry(partial(os.replace, real, real), real, until=until)
        except FileInUseError:
            problems.append(describe_in_use(file))
        except FileNotFoundError:  # another writer removed it
            pass
        except OSError as error:
            error.filename, error.filename2 = str(file), None
            raise
    if problems:
        raise InputError(problems)


def is_unreadable(file: Path) -> bool:
    """Whether another program keeps readers out of a file at this moment."""
    try:
        retry(lambda: file.open("rb").close(), file, to_change=False, until=0)
    except OSError as error:
        return isinstance(error, FileInUseError)
    return False


def _is_forbidden(file: Path, to_change: bool) -> bool:
    """Whether waiting cannot help."""
    if to_change:
        return not os.access(file.parent, os.W_OK | os.X_OK)
    return os.path.isdir(file) or not os.access(file, os.R_OK)


def _is_denied_by_windows(file: Path, to_change: bool) -> bool:
    """Python reports a missing permission and an open file alike, and `os.access` ignores Windows' access lists."""
    if sys.platform == "win32":
        import ctypes

        kernel = ctypes.WinDLL("kernel32", use_last_error=True)
        kernel.CreateFileW.restype = ctypes.c_void_p
        delete, read, share_all, existing = 0x10000, 1, 7, 3
        opened = kernel.CreateFileW(str(file), delete if to_change else read, share_all, None, existing, 0, None)
        if opened == ctypes.c_void_p(-1).value:
            return ctypes.get_last_error() == _ACCESS_DENIED
        kernel.CloseHandle(ctypes.c_void_p(opened))
        return to_change and not os.access(file, os.W_OK)
    return False
