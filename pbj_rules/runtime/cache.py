"""Disk cache for regulations, checks, field declarations and compiled templates.

A key is the digest of an entry's inputs, of this package and of the installed libraries. It keeps the files and folder
listings that it was made from, and the entry is built from those, whatever is on the disk by then. An object that was
loaded earlier enters a key by the key that it was loaded under, never by its files.
Entries are written atomically; a damaged or foreign one is rebuilt. Without a writable folder nothing is cached.

To cache something new, call ``get_or_build(make_key(inputs), build)``.

- In ``build`` and inside `pin`, read only through `read_file`, `read_bytes`, `list_files` and `is_file`.
  `Path.read_bytes` and `Path.glob` bypass the key.
- Name every file that ``build`` reads. If it lists folders, pass a generator that lists them too. A result that needed
  something else is used, but not stored.
- Pass a loaded object's ``key``, or a regulation's ``versi``. Nothing warns if you forget.
- If ``build`` uses a memory cache, key that by content, not by file time.
- All offices share the objects read from here, so never change one.

`Library.key` is taken when the library is made, and `TemplateFolder.key` when the folder first needs a declaration;
open the office again to see a later edit. A key also covers the Python version, and each source file's path, size and
modification second. Eviction takes the least recently used entries, and touches only ``.pbjcache`` files.
tests/office/test_disk_cache.py edits files under an open office, and compares readers with and without the cache.
"""

from __future__ import annotations

import hashlib
import marshal
import os
import pickle
import re
import stat
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, suppress
from functools import cache, lru_cache
from pathlib import Path
from typing import Any, Final, TypeVar, cast

from pbj_rules.runtime.collector import pause_collector
from pbj_rules.runtime.file_views import View, get_views, open_views, read_bytes
from pbj_rules.runtime.resources import PACKAGE

__all__ = ["Key", "discard", "get", "get_or_build", "make_key", "pin", "put"]

MAX_ENTRIES: Final = 3000  # the shipped files take about 500, and each look of an office 150
_DIGEST: Final = 32
_SWITCH: Final = "PBJ_CACHE"
# PBJ_CACHE may name a folder that holds other files, so entries have a subfolder and a suffix of their own.
_SUBFOLDER: Final = "pbj-rules-cache"
_SUFFIX: Final = ".pbjcache"

T = TypeVar("T")


class Key(str):
    """A digest, with the ``view`` of what was read to make it."""

    view: View


def make_key(pieces: Iterable[bytes | Path | Key]) -> Key:
    """Return the key for an entry built from these inputs; a file counts by its name and content.

    Where the builder lists folders, pass a generator that lists them too, so that the key keeps those listings.
    An unreadable file gives the empty key, which is never cached, so that the builder reports the error.
    """
    digest, view, key = hashlib.sha256(_fingerprint_program()), View(), Key()
    with suppress(OSError), open_views(view, *get_views()):
        for piece in pieces:
            if isinstance(piece, Key):
                view.update(piece.view)
                if not piece:
                    break
            for part in (os.fsencode(piece), read_bytes(piece)) if isinstance(piece, Path) else (os.fsencode(piece),):
                digest.update(len(part).to_bytes(8) + part)
        else:
            key = Key(digest.hexdigest())
    key.view = view
    return key


def pin(key: str) -> AbstractContextManager[None]:
    """Within this block, files and listings are those that the key was made from."""
    return open_views(dict(key.view)) if isinstance(key, Key) and key.view else open_views()


@cache
def _fingerprint_program() -> bytes:
    """Digest the interpreter, every file of the package, and the versions of all installed libraries."""
    libraries: set[str] = set()
    for folder in sys.path:
        # The folder names carry the versions; importlib.metadata would slow every start.
        with suppress(OSError):
            libraries.update(name for name in os.listdir(folder) if name.endswith(".dist-info"))
    files = sorted(_stat_files(str(PACKAGE)))
    return hashlib.sha256(ascii((sys.version, files, sorted(libraries))).encode()).digest()


def _stat_files(folder: str) -> Iterator[tuple[str, int, int]]:
    for entry in os.scandir(folder):
        if entry.is_file():
            # Whole seconds, as in a .pyc: image layers keep no more.
            yield entry.path, int(entry.stat().st_mtime), entry.stat().st_size
        # Shipped rules and templates enter keys by their content.
        elif entry.is_dir() and entry.name not in ("__pycache__", "data"):
            yield from _stat_files(entry.path)


def get_or_build(key: str, build: Callable[[], T]) -> T:
    """Return the cached object, or build it from the files that the key was made from. Nobody may change it."""
    if (cached := get(key)) is not None:
        return cast(T, _unpickle(cached))
    with pin(key), pause_collector():
        built = build()
        put(key, pickle.dumps(built))
    return built


@lru_cache(maxsize=32)
def _unpickle(data: bytes) -> Any:
    """Offices that are reloaded share what has not changed, and with it what was compiled from that."""
    with pause_collector():
        return pickle.loads(data)


def get(key: str) -> Any:
    """Return the entry, or None. Entries hold code, so only those that just this user or root can write are read."""
    folder = _folder()
    if folder is None or not key:
        return None
    try:
        with (folder / (key + _SUFFIX)).open("rb") as file:
            status = os.fstat(file.fileno())
            if not _own(status) and not _is_prebuilt(status, folder, key + _SUFFIX):
                return None
            data = file.read()
    except OSError:
        return None
    if hashlib.sha256(data[_DIGEST:]).digest() != data[:_DIGEST]:
        return None
    with suppress(OSError):
        os.utime(folder / (key + _SUFFIX))  # eviction takes the least recently used
    return marshal.loads(data[_DIGEST:])


def put(key: str, entry: Any) -> None:
    """Store an entry, unless the enclosing `pin` read something that the key lacks. Failure is no error."""
    folder, covered = _folder(), key.view if isinstance(key, Key) else {}
    if folder is None or not key or (covered and any(view.keys() - covered for view in get_views())):
        return
    import tempfile

    data = marshal.dumps(entry)
    with suppress(OSError):
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        if not _own(folder.stat()):
            return
        handle, temporary = tempfile.mkstemp(dir=folder)
        try:
            with os.fdopen(handle, "wb") as file:
                file.write(hashlib.sha256(data).digest() + data)
            # Never waits: whoever has the entry open is reading the same one.
            os.replace(temporary, folder / (key + _SUFFIX))
        except BaseException:
            with suppress(OSError):
                os.unlink(temporary)
            raise
        _evict_oldest(folder)


def discard(key: str) -> None:
    """Remove an entry, if there is one. Failure is no error."""
    folder = _folder()
    if folder is not None and key:
        with suppress(OSError):
            (folder / (key + _SUFFIX)).unlink()


def _evict_oldest(folder: Path) -> None:
    if len(os.listdir(folder)) <= MAX_ENTRIES:
        return
    pattern = re.compile(rf"[0-9a-f]{{64}}{re.escape(_SUFFIX)}")
    ours = (entry for entry in os.scandir(folder) if pattern.fullmatch(entry.name))
    entries = sorted(ours, key=lambda entry: entry.stat().st_mtime)
    for entry in entries[: MAX_ENTRIES // 10 - MAX_ENTRIES]:  # a tenth more, so that the next writes need not look
        with suppress(OSError):  # one that is being read stays
            os.unlink(entry)


def _folder() -> Path | None:
    """Return the cache folder: inside PBJ_CACHE (empty disables it), else inside the user's cache folder."""
    named = os.environ.get(_SWITCH)
    if named is not None:
        return Path(named, _SUBFOLDER) if named else None
    from platformdirs import user_cache_path  # not needed where the folder is named

    base = user_cache_path("pbj-rules", appauthor=False, opinion=False)
    return base / _SUBFOLDER if base.is_absolute() else None


def _is_prebuilt(entry: os.stat_result, folder: Path, name: str) -> bool:
    """Whether root left this file in a folder that only root can change, so that nobody linked another one there."""
    handle = os.open(folder, os.O_RDONLY)
    try:
        is_listed = os.path.samestat(entry, os.stat(name, dir_fd=handle, follow_symlinks=False))
        return is_listed and _own(entry, 0) and _own(os.fstat(handle), 0)
    finally:
        os.close(handle)


def _own(status: os.stat_result, user: int | None = None) -> bool:
    if sys.platform == "win32":
        return True
    return status.st_uid == (os.getuid() if user is None else user) and not status.st_mode & (
        stat.S_IWGRP | stat.S_IWOTH
    )
