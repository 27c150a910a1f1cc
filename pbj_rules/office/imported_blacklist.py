"""The blacklist in an office's folder, read again after each import."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from attrs import evolve

from pbj_rules.errors import blame_office
from pbj_rules.runtime.resources import is_absent

if TYPE_CHECKING:  # most offices have none
    from pbj_rules.engine.sanctions.blacklist import Blacklist


class _Loaded(NamedTuple):
    stamp: tuple[int, int, int] | None
    blacklist: Blacklist | None


class ImportedBlacklist:
    """A program keeps its `Office` open for days, and must not clear a firm by the list of its first day.

    ``given``: a host's list. It adds to the file's.
    """

    def __init__(self, file: Path, given: Blacklist | None = None) -> None:
        self._file = file
        self._given = given
        self._loaded = _Loaded(None, given)

    def read(self) -> Blacklist | None:
        """Return the list as it is now, or the last one while its file is out of reach. Raises OfficeError."""
        try:
            status = self._file.stat()
        except OSError:
            if self._loaded.blacklist is not None or is_absent(self._file):
                return self._loaded.blacklist
            stamp = None  # reading says what is wrong with the file
        else:
            stamp = (status.st_ino, status.st_size, status.st_mtime_ns)
        if stamp is None or stamp != self._loaded.stamp:
            self._loaded = _Loaded(stamp, self._load())
        return self._loaded.blacklist

    def _load(self) -> Blacklist:
        from pbj_rules.engine.sanctions.storage import load_blacklist

        with blame_office():
            imported = load_blacklist(self._file)
        return imported if self._given is None else evolve(self._given, imported=imported)
