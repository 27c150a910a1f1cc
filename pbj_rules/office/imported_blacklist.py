"""The blacklist in an office's folder, read again after each import."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from pbj_rules.errors import blame_office
from pbj_rules.runtime.resources import is_absent

if TYPE_CHECKING:  # most offices have none
    from pbj_rules.engine.sanctions.blacklist import Blacklist


class _Loaded(NamedTuple):
    stamp: tuple[int, int, int] | None
    blacklist: Blacklist | None


class ImportedBlacklist:
    """A program keeps its `Office` open for days, and must not clear a firm by the list of its first day."""

    def __init__(self, file: Path) -> None:
        self._file = file
        self._loaded = _Loaded(None, None)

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
            from pbj_rules.engine.sanctions.storage import load_blacklist

            with blame_office():
                self._loaded = _Loaded(stamp, load_blacklist(self._file))
        return self._loaded.blacklist
