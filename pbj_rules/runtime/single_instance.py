"""One running server for a folder, and its address for whoever starts another.

Only the system's locks count, so a kill or a power cut leaves nothing that stands in the way.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from time import monotonic, sleep
from typing import Final

from attrs import frozen

from pbj_rules.errors import InputError, reason_of
from pbj_rules.runtime.file_names import SERVER_STATE
from pbj_rules.runtime.files import lock

__all__ = ["Claim", "claim_folder", "open_state_file"]

_WAIT_SECONDS: Final = 600  # the other may be backing up and migrating a large store
_POLL_SECONDS: Final = 0.1


@frozen
class Claim:
    """The right to serve a folder. Others wait until there is an address, or until the claim ends."""

    _handle: int

    def publish(self, address: str) -> None:
        os.write(self._handle, f"{address}\n".encode())

    def withdraw(self) -> None:
        os.ftruncate(self._handle, 0)


@contextmanager
def claim_folder(folder: Path) -> Iterator[Claim | str]:
    """Yield the claim, or the address of the server that has it. Waits for one that is starting or stopping."""
    with open_state_file(folder, "alamat") as handle:
        deadline = monotonic() + _WAIT_SECONDS
        while not (found := _try_claim(folder, handle)):
            if monotonic() > deadline:
                message = "kantor ini masih sedang dimulai atau dihentikan oleh proses lain"
                remedy = "tunggu, lalu ulangi; bila tetap begini, mulai ulang komputer"
                raise InputError.of(message, str(folder), remedy=remedy, kode="proses-masih-berjalan")
            sleep(_POLL_SECONDS)
        try:
            yield found
        finally:
            if isinstance(found, Claim):
                found.withdraw()


@contextmanager
def open_state_file(folder: Path, name: str) -> Iterator[int]:
    """Yield the handle of a file that only its owner can open. Closing it releases its lock."""
    state = folder / SERVER_STATE
    try:
        folder.mkdir(parents=True, exist_ok=True)
        state.mkdir(0o700, exist_ok=True)  # Windows heeds this mode, and not that of a file
        handle = os.open(state / name, os.O_RDWR | os.O_CREAT | os.O_APPEND, 0o600)
    except OSError as error:
        message = f"folder kantor tidak dapat ditulis: {reason_of(error)}"
        remedy = "perbaiki letak, izin, atau ruang disknya"
        raise InputError.of(message, str(state), remedy=remedy, kode="berkas-tidak-dapat-ditulis") from error
    try:
        yield handle
    finally:
        os.close(handle)


def _try_claim(folder: Path, handle: int) -> Claim | str:
    # One at a time, so that nobody reads a dead server's address between its successor's lock and its erasure.
    with open_state_file(folder, "giliran") as turn, suppress(BlockingIOError):
        lock(turn, alone=True)
        with suppress(BlockingIOError):
            lock(handle, alone=True)
            claim = Claim(handle)
            claim.withdraw()
            return claim
        os.lseek(handle, 0, os.SEEK_SET)
        address, is_whole, _ = os.read(handle, 4096).decode().partition("\n")
        return address.strip() if is_whole else ""
    return ""
