"""A paper's file as it lies on the disk: opened with care, with everything in it that is not one of its parts."""

from __future__ import annotations

import io
import struct
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from os import PathLike
from pathlib import Path
from typing import Final, NamedTuple

from attrs import evolve
from lxml import etree

from pbj_rules.documents.ooxml.notes import read_notes
from pbj_rules.documents.ooxml.package import Package
from pbj_rules.documents.ooxml.packing import not_plain_xml, unpack
from pbj_rules.documents.ooxml.page_text import PageText
from pbj_rules.documents.ooxml.shown_words import words_of
from pbj_rules.errors import InputError, PbjError, reason_of
from pbj_rules.inputs import printable
from pbj_rules.runtime.open_files import FileInUseError, describe_in_use, open_to_read

__all__ = ["OpenedPaper", "open_paper", "read_word_file", "refuse_broken_xml"]

MAX_FILE_BYTES: Final = 20_000_000
_END: Final = 22
_DESCRIBED_LATER: Final = 0x08
_DESCRIPTOR: Final = b"PK\7\x08"


class OpenedPaper(NamedTuple):
    """A Word file.

    ``body``: the part that it shows, empty where that is not certain; ``pages``: the words of the body, then of its
    headers, footers and notes. ``surplus``: whether its archive holds anything beside its parts.
    """

    name: str
    parts: dict[str, bytes]
    body: str
    pages: tuple[PageText, ...]
    surplus: bool


def open_paper(file: str | PathLike[str] | bytes, name: str = "naskah") -> OpenedPaper:
    """The paper in a file, or in its bytes, which ``name`` then stands for.

    Raises InputError for what cannot be read, is no Word file, is damaged or dangerous to open.
    """
    shown = name if isinstance(file, bytes) else printable(str(file))
    data = file if isinstance(file, bytes) else _read(Path(file), shown)
    try:
        parts = unpack(data)
    except ValueError as error:
        raise _refused(shown, _what_is_wrong(data, str(error))) from error
    for part, content in parts.items():
        if part.endswith((".xml", ".rels")) and (why := not_plain_xml(content)):
            raise _refused(shown, f"bagian `{printable(part)}` {why}")
    with refuse_broken_xml(shown):
        body = _body_of(parts)
        pages = tuple(words_of(parts[page]) for page in Package(parts).pages(body)) if body else ()
        pages += tuple(read_notes(parts, body)) if body else ()
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            return OpenedPaper(shown, parts, body, pages, _has_more(data, archive.infolist()))


def read_word_file(file: str | PathLike[str] | bytes) -> bytes:
    """Return the content of any Word file. Raises InputError as `open_paper` does."""
    name = "templat" if isinstance(file, bytes) else printable(str(file))
    try:
        content = file if isinstance(file, bytes) else _read(Path(file), name)
        open_paper(content, name)
    except InputError as error:
        raise InputError(evolve(problem, expected="berkas Word (.docx)") for problem in error.problems) from error
    return content


@contextmanager
def refuse_broken_xml(name: str) -> Iterator[None]:
    """Raise InputError if a part of the named file cannot be parsed or is not built as Word builds it."""
    try:
        yield
    except etree.XMLSyntaxError as error:
        raise _refused(name, "memuat XML yang rusak") from error
    except PbjError:
        raise
    except (AttributeError, LookupError, TypeError, ValueError, RecursionError, struct.error) as error:
        # Files come from anywhere, and one of them must not end the verdicts on the others.
        raise _refused(name, f"susunan berkasnya tidak dapat dibaca ({type(error).__name__})") from error


def _read(path: Path, name: str) -> bytes:
    try:
        with open_to_read(path) as stream:
            data = stream.read(MAX_FILE_BYTES + 1)
    except FileInUseError as error:
        raise InputError([describe_in_use(name)]) from error
    except (OSError, ValueError) as error:
        reason = reason_of(error) if isinstance(error, OSError) else "namanya tidak sah"
        raise _refused(name, f"tidak dapat dibaca: {reason}") from error
    if len(data) > MAX_FILE_BYTES:
        raise _refused(name, f"lebih besar dari {MAX_FILE_BYTES} bita")
    return data


def _what_is_wrong(data: bytes, reason: str) -> str:
    if data.startswith(b"%PDF"):
        return "ini PDF: yang diperiksa adalah naskah Word-nya; pada PDF cocokkan kode yang tercetak"
    if data.startswith(b"PK") and reason.startswith("bukan berkas Word (.docx)"):
        return "bukan berkas Word (.docx), atau berkasnya rusak"
    return reason


def _refused(name: str, message: str) -> InputError:
    return InputError.of(message, name, expected="naskah Word (.docx) buatan pbj-rules", kode="berkas-word-rusak")


def _body_of(parts: dict[str, bytes]) -> str:
    """The part that a word processor shows: what the file says, not what parts are called."""
    bodies = [where for kind, where in Package(parts).related("").values() if kind == "officeDocument"]
    return bodies[0] if len(bodies) == 1 and bodies[0] in parts else ""


def _has_more(data: bytes, members: list[zipfile.ZipInfo]) -> bool:
    """Whether anything stands in a folder, or before, between or after the members, their list and its end."""
    if any(member.is_dir() and member.file_size for member in members):
        return True
    at = 0
    for member in sorted(members, key=lambda member: member.header_offset):
        if member.header_offset != at:
            return True
        name, extra = struct.unpack_from("<2H", data, at + 26)
        at += 30 + name + extra + member.compress_size
        if member.flag_bits & _DESCRIBED_LATER:
            at += 16 if data.startswith(_DESCRIPTOR, at) else 12
    end = len(data) - _END
    if data[end : end + 4] != b"PK\5\6":
        return True
    size, start = struct.unpack_from("<2L", data, end + 12)
    return (start, start + size) != (at, end)
