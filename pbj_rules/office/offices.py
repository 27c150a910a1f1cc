"""The offices of a server, each opened again when its files have changed."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from os import PathLike
from os.path import abspath
from pathlib import Path
from stat import S_ISDIR
from threading import Lock
from typing import Final, NamedTuple

from pbj_rules.errors import InputError, OfficeError, reraise_outage
from pbj_rules.office.layout import FOLDERS, STORE, Stamps, is_office, require_readable, stamps_of
from pbj_rules.office.model import Office, anchor_store, get_parts
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.resources import is_absent, require_folder, sort_paths

_TOP_TYPES: Final = (".yaml", ".json", ".png")
_PATIENCE: Final = 5.0  # seconds; an office is read in a fraction of one


class _Opened(NamedTuple):
    """An office, with the stamps that its files had before it was loaded."""

    stamps: Stamps
    office: Office


class _Checked(NamedTuple):
    """An office, with the state of its folder when all its files were last found readable."""

    folder_state: object
    office: Office


class Offices(Mapping[str, Office]):
    """The offices in a parent folder, by name, for a server. Look an office up once per request.

    A lookup reloads an office whose files changed; running requests keep the old instance. It raises KeyError for an
    unknown name, and OfficeError for an invalid or unreadable office or parent folder.

    Args:
        folder: The parent folder.
        register: A shared store, in place of one per office.
        recover: While rule files are invalid, return the office under its latest stored rules, so that a `Desk` can
            go on with its packages.
    """

    def __init__(self, folder: str | PathLike[str], *, register: str | None = None, recover: bool = False) -> None:
        self._home = Path(abspath(folder))
        self._register = anchor_store(register)
        self._recover = recover
        self._opened: dict[str, _Opened] = {}
        self._checked: dict[str, _Checked] = {}
        self._loading_locks: dict[str, Lock] = {}

    def __repr__(self) -> str:
        return f"Offices({str(self._home)!r})"

    def __getitem__(self, name: str) -> Office:
        # A request asks several times. One look at the files is far cheaper than opening them all.
        state = None
        if isinstance(name, str) and name in self._opened:
            state = _describe_folder(os.path.join(self._home, name))
            checked = self._checked.get(name)
            is_unchanged = checked is not None and state is not None and state == checked.folder_state
            if checked is not None and is_unchanged and checked.office is self._opened[name].office:
                return checked.office
        office = self._require_current(name)
        self._checked[name] = _Checked(state, office)
        return office

    def _require_current(self, name: str) -> Office:
        """Return the office if all its files can be read, reloaded if one has changed."""
        if name not in self:
            raise _MissingOfficeError.of("folder kantor tidak ada", f"{name!s:.80}", kode="kantor-tidak-ditemukan")
        require_readable(self._home / name)
        opened = self._opened.get(name)
        if opened is not None and opened.stamps == stamps_of(self._home / name):
            return opened.office
        return self._reload(name)

    def __contains__(self, name: object) -> bool:
        # A name comes from an address that anybody may have typed.
        if not isinstance(name, str) or name in ("", ".."):
            return False
        if Path(name).name != name:
            return False
        if is_office(folder := self._home / name):
            return True
        require_folder(self._home)
        # What cannot be entered may be an office, and looking it up says why it cannot be used.
        return not is_absent(folder) and not os.path.isfile(folder) and not os.access(folder, os.R_OK | os.X_OK)

    def __iter__(self) -> Iterator[str]:
        require_folder(self._home)
        return (folder.name for folder in sort_paths(self._home.iterdir()) if folder.name in self)

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def _reload(self, name: str) -> Office:
        """Return the office as its files are now. The first thread that asks loads it, while the others wait."""
        lock = self._loading_locks.setdefault(name, Lock())
        is_locked = lock.acquire(timeout=_PATIENCE)
        try:
            while True:  # a file may change while it is loaded, so look again afterwards
                stamps = stamps_of(self._home / name)
                opened = self._opened.get(name)
                if opened is not None and opened.stamps == stamps:
                    return opened.office
                self._opened[name] = _Opened(stamps, self._load(name))
        finally:
            if is_locked:
                lock.release()
            else:  # whoever had the lock is gone: interrupted, or left behind by a fork; waiting only saves work
                self._loading_locks.pop(name, None)

    def _load(self, name: str) -> Office:
        """Open an office, and read now what it would else read later, when its files may have changed."""
        try:
            office = Office.open(self._home / name, register=self._register)
            parts = get_parts(office)
            _ = parts.profile, parts.snapshot, parts.engine
        except InputError as error:
            reraise_outage(error)
            if not self._recover:
                raise
            return Office(OfficeParts(self._home / name, None, self._register).pins.recover(error))
        return office


class _MissingOfficeError(OfficeError, KeyError):
    """An unknown name to a mapping's user; a lost folder to a `Desk`, which knows that its office was there."""

    __str__ = Exception.__str__


def _describe_folder(home: str) -> list[object] | None:
    """Return what changes with the content or the permissions of any file of an office; None if that cannot be told."""
    try:
        names = os.listdir(home)
        paths = [os.path.join(home, name) for name in names if name in FOLDERS or name.lower().endswith(_TOP_TYPES)]
        state: list[object] = [STORE in names]
        for path in paths:  # grows with each subfolder
            status = os.stat(path)
            state.append((path, status.st_mtime_ns, status.st_ctime_ns, status.st_size, status.st_ino, status.st_mode))
            if S_ISDIR(status.st_mode):
                if os.path.dirname(path) != home and os.path.islink(path):  # it may lead in a circle
                    return None
                paths += (os.path.join(path, name) for name in os.listdir(path) if not name.startswith("."))
    except OSError:
        return None
    return state
