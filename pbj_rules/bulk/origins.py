"""Which input a finished result came from, so that a batch replaces only its own."""

from __future__ import annotations

import os
from hashlib import sha256
from os.path import isfile
from pathlib import Path
from zipfile import BadZipFile, ZipFile

from pbj_rules.errors import InputError
from pbj_rules.runtime.open_files import read_whole

__all__ = ["name_origin", "require_own_results"]


def name_origin(source: Path, result: Path) -> str:
    """Return what a result's picture or workbook records of its input. It stays true if both move together."""
    try:
        way = os.path.relpath(source.resolve(), result.resolve().parent)
    except ValueError:  # another drive
        way = str(source.resolve())
    return f"pbj-masukan-{sha256(os.fsencode(Path(way).as_posix())).hexdigest()[:16]}"


def require_own_results(files: list[Path], origin: str) -> None:
    """Raise InputError if one of a batch's files holds anything, unless the last of them records ``origin``."""
    present = [file for file in files if isfile(file) and file.stat().st_size]
    if present and origin.encode() not in _read_record(files[-1]):
        raise InputError.of(
            "berkas ini sudah ada, dan tidak diketahui berasal dari masukan yang sama",
            str(present[0]),
            remedy=f"pilih nama lain setelah --out, atau hapus dahulu {' dan '.join(file.name for file in present)}",
            kode="berkas-sudah-ada",
        )


def _read_record(file: Path) -> bytes:
    """Return a picture, or the properties of a workbook; nothing if that cannot be read."""
    try:
        if file.suffix.lower() != ".xlsx":
            return read_whole(file)
        with ZipFile(file) as book:
            return book.read("docProps/core.xml")
    except (OSError, BadZipFile, KeyError):
        return b""
