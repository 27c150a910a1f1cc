"""A file of lines that grows beside the place that it is for, so that a killed run can be continued."""

from __future__ import annotations

import glob
import os
import sys
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Final

from attrs import define

from pbj_rules.errors import InputError
from pbj_rules.runtime.file_names import require_usable_path
from pbj_rules.runtime.files import lock, publish_file

__all__ = ["Unfinished", "left_beside"]

_ENDING: Final = ".sebagian"
_BLOCK: Final = 1 << 20


@define
class Unfinished:
    """The complete lines are what is done: nothing else is kept of it.

    ``lines``: how many there are; ``path``: where they lie until the last is there.
    """

    path: Path
    lines: int
    _stream: IO[bytes]

    @classmethod
    @contextmanager
    def opened(cls, target: Path, key: str) -> Iterator[Unfinished]:
        """``key``: what the lines come from, so that no run continues another. Raises InputError while one is at it."""
        path = target.with_name(f"{target.name}.{key[:12]}{_ENDING}")
        require_usable_path(path)
        with path.open("a+b") as stream:
            try:
                lock(stream.fileno(), alone=True)
            except BlockingIOError:
                message, remedy = "perintah yang sama sedang menulis berkas ini", "tunggu sampai selesai"
                raise InputError.of(message, str(target), remedy=remedy, kode="sedang-ditulis") from None
            except OSError:  # a system or a disk without locks
                pass
            file = cls(path, _cut_to_whole_lines(stream), stream)
            try:
                yield file
            finally:
                if not file.lines:
                    with suppress(OSError):
                        if sys.platform == "win32":  # it removes no file that is open
                            stream.close()
                        path.unlink()

    def add(self, lines: Collection[bytes]) -> None:
        self._stream.writelines(lines)
        self._stream.flush()
        self.lines += len(lines)

    def finish(self, target: Path) -> None:
        """All lines are there: they take their place."""
        os.fsync(self._stream.fileno())
        self._stream.close()  # Windows moves no file that is open
        publish_file(self.path, target)


def left_beside(target: Path) -> list[str]:
    """The names of what other commands began for the same place, and did not finish."""
    return sorted(file.name for file in target.parent.glob(f"{glob.escape(target.name)}.*{_ENDING}"))


def _cut_to_whole_lines(stream: IO[bytes]) -> int:
    """How many lines there are; what a killed run left of another is taken away."""
    lines = end = 0
    stream.seek(0)
    while block := stream.read(_BLOCK):
        lines += block.count(b"\n")
        if b"\n" in block:
            end = stream.tell() - len(block) + block.rindex(b"\n") + 1
    stream.truncate(end)
    return lines
