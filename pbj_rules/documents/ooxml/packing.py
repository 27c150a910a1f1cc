"""Word files as archives: read whole within bounds, written with the same bytes for the same parts."""

from __future__ import annotations

import io
import os
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from os import PathLike
from typing import IO, Final
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile, ZipInfo

from pbj_rules.runtime.open_files import open_to_read

__all__ = [
    "BODY",
    "MAX_TEMPLATE_BYTES",
    "NOTES",
    "NOT_WORD",
    "XML_HEAD",
    "not_plain_xml",
    "pack",
    "read_archive",
    "unpack",
]

# The part that a reader sees first.
BODY: Final = "word/document.xml"
NOTES: Final = ("word/footnotes.xml", "word/endnotes.xml")
NOT_WORD: Final = f"bukan berkas Word (.docx): tidak memuat {BODY}"
XML_HEAD: Final = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
MAX_TEMPLATE_BYTES: Final = 20_000_000
MAX_PARTS: Final = 1_000
# Stored and deflated: Word writes no others, and these two are the ones that can be read in bounded pieces.
_METHODS: Final = (0, 8)
_PLAIN_NAME: Final = re.compile(r"(?:[\w\[\]() .,+@=~&%'-]+/)*[\w\[\]() .,+@=~&%'-]+")
_ENCRYPTED: Final = 0x1
_UNIX: Final = 3


def unpack(file: str | PathLike[str] | IO[bytes] | bytes) -> dict[str, bytes]:
    """Every part by its name. Raises ValueError, with words for people, if it is no Word file or a bomb."""
    parts = read_archive(file)
    if BODY not in parts:
        from pbj_rules.documents.ooxml.package import Package
        from pbj_rules.documents.ooxml.part_names import standardise_names

        with suppress(SyntaxError):  # lxml's error for damaged relations
            standardise_names(Package(parts))
    if BODY not in parts:
        raise ValueError(NOT_WORD)
    return parts


def read_archive(file: str | PathLike[str] | IO[bytes] | bytes) -> dict[str, bytes]:
    """Return the members of an archive under their stored names. Raises ValueError like `unpack`."""
    if isinstance(file, str | PathLike):
        with open_to_read(file) as opened:
            return read_archive(opened)
    if isinstance(file, bytes):
        file = io.BytesIO(file)
    if file.seek(0, os.SEEK_END) > MAX_TEMPLATE_BYTES:
        raise ValueError(f"lebih besar dari {MAX_TEMPLATE_BYTES} bita")
    try:
        with ZipFile(file) as archive:
            members = [item for item in archive.infolist() if not item.orig_filename.endswith("/")]
            why = _too_much(members) or _doubtful(members)
            parts = {} if why else {item.filename: _read(archive, item) for item in members}
    except Exception as error:  # a damaged archive fails in as many ways as there are bytes to change
        raise ValueError("bukan berkas Word (.docx), atau rusak") from error
    if why:
        raise ValueError(why)
    return parts


def not_plain_xml(data: bytes) -> str:
    """Why a part of XML must not be parsed, or nothing."""
    if data.startswith((b"\xff\xfe", b"\xfe\xff")) or b"\0" in data[:200]:
        return "bukan XML dalam UTF-8"
    if b"<!DOCTYPE" in data or b"<!ENTITY" in data:
        return "memuat DOCTYPE atau ENTITY"
    return ""


def _too_much(members: Sequence[ZipInfo]) -> str:
    """Why an archive is too large to be opened, or nothing."""
    if len(members) > MAX_PARTS:
        return f"memuat lebih dari {MAX_PARTS} bagian"
    if sum(item.file_size for item in members) > MAX_TEMPLATE_BYTES:
        return f"lebih besar dari {MAX_TEMPLATE_BYTES} bita setelah dibuka"
    return ""


def _doubtful(members: Sequence[ZipInfo]) -> str:
    """Why programs could disagree on what an archive holds, or nothing."""
    seen: set[str] = set()
    for item in members:
        name = item.orig_filename  # on Windows, `filename` has slashes for its backslashes
        if not _PLAIN_NAME.fullmatch(name) or any(part in (".", "..") for part in name.split("/")):
            return f"memuat bagian dengan nama yang tidak wajar: {name[:100]!r}"
        # Word finds parts whatever the case of their letters.
        if name.lower() in seen:
            return f"memuat dua bagian bernama {name}"
        seen.add(name.lower())
        if item.compress_type not in _METHODS or item.flag_bits & _ENCRYPTED:
            return f"bagian {name} dipadatkan atau disandikan dengan cara yang tidak dipakai Word"
    return ""


def _read(archive: ZipFile, item: ZipInfo) -> bytes:
    """A part. Asked for no more than it says that it holds, a member that lies inflates no further either."""
    with archive.open(item) as member:
        data = member.read(item.file_size + 1)
    if len(data) != item.file_size:
        raise ValueError(item.filename)
    return data


def pack(parts: Mapping[str, bytes], compression: int = ZIP_DEFLATED) -> bytes:
    """Return the archive of the parts: content types first, as readers expect, and the rest by name."""
    file = io.BytesIO()
    with ZipFile(file, "w") as archive:
        for name in sorted(parts, key=lambda name: (name != "[Content_Types].xml", name)):
            member = ZipInfo(name)  # dated 1980, so that no clock reaches the file
            member.create_system = _UNIX  # else Windows would write other bytes
            is_compressed = name.endswith((".png", ".jpg", ".jpeg"))
            archive.writestr(member, parts[name], ZIP_STORED if is_compressed else compression)
    return file.getvalue()
