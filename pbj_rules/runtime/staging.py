"""The hidden folders in which files wait for their place, and the sweeping of those that killed processes left."""

from __future__ import annotations

import os
import re
import shutil
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Final

from pbj_rules.runtime.open_files import retry

__all__ = ["PRESERVED", "SCRATCH", "open_area"]

_AREA: Final = ".pbj-"
SCRATCH: Final = f"{_AREA}sementara-"
PRESERVED: Final = "JANGAN-DIHAPUS"  # marks an area that holds the only copy of a file
_STAGED: Final = re.compile(r"(baru|lama)-\d+")
_OWNER: Final = "dipakai"  # open for as long as the writer lives, so that Windows refuses to delete it
_SETTLED: Final = 60  # seconds


@contextmanager
def open_area(folder: Path, prefix: str = _AREA, *, private: bool = True) -> Iterator[Path]:
    """Yield a new folder within ``folder``, and remove it afterwards, with what killed writers left there."""
    is_windows = sys.platform == "win32"
    with ExitStack() as stack:
        if is_windows:
            _sweep_unowned(folder)
        else:
            stack.enter_context(_sweep_unlocked(folder))
        area = folder / f"{prefix}{os.urandom(4).hex()}"
        # On Windows a file takes a private folder's permissions along, and colleagues could not open the papers.
        area.mkdir(0o777 if is_windows and not private else 0o700)
        stack.callback(_remove, area)
        if is_windows:
            stack.enter_context((area / _OWNER).open("xb"))
        yield area


def _remove(area: Path) -> None:
    with suppress(OSError):  # the work is done, or has its own error; the next writer sweeps
        if not (area / PRESERVED).exists():
            retry(partial(shutil.rmtree, area), area)


def _list_areas(folder: Path) -> Iterator[tuple[Path, set[str]]]:
    """Yield the folders that hold nothing but our drafts, each with the names in it."""
    for area in folder.glob(f"{_AREA}*"):
        try:
            names = set(os.listdir(area))
        except OSError:  # gone, or somebody else's
            continue
        if area.name.startswith(SCRATCH) or all(map(_STAGED.fullmatch, names - {_OWNER})):
            yield area, names


@contextmanager
def _sweep_unlocked(folder: Path) -> Iterator[None]:
    """Sweep if nobody else writes here. Every writer holds a lock on the folder, which ends when it dies."""
    assert sys.platform != "win32"
    import fcntl

    try:
        handle = os.open(folder, os.O_RDONLY)
    except OSError:  # may be written to, not listed
        yield
        return
    try:
        with suppress(OSError):
            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
            for area, _ in _list_areas(folder):
                shutil.rmtree(area, ignore_errors=True)
        with suppress(OSError):
            fcntl.flock(handle, fcntl.LOCK_SH)
        yield
    finally:
        os.close(handle)


def _sweep_unowned(folder: Path) -> None:
    """Windows locks no folder, so each area has a file that its writer keeps open."""
    with suppress(OSError):
        for area, names in _list_areas(folder):
            with suppress(OSError):
                if names or time.time() - area.stat().st_mtime > _SETTLED:  # an empty one may be just made
                    (area / _OWNER).unlink(missing_ok=True)
                    shutil.rmtree(area)
