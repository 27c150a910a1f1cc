"""Final papers of the first release, whose register kept only numbers: the files are their only record."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from zipfile import BadZipFile, ZipFile

from pbj_rules.documents.ooxml.opened import OpenedPaper, open_paper
from pbj_rules.documents.ooxml.properties import read_property
from pbj_rules.documents.papers.kept_papers import Original
from pbj_rules.documents.templates.signatures import lacks_company
from pbj_rules.errors import InputError
from pbj_rules.review.filing.verifying import verify_paper
from pbj_rules.runtime.open_files import open_to_read, read_whole
from pbj_rules.runtime.resources import sort_paths

__all__ = ["find_originals", "is_first_release", "read_original"]


def is_first_release(opened: OpenedPaper) -> bool:
    """Return whether a file looks like a final paper of the first release."""
    body = opened.parts.get(opened.body, b"").decode(errors="replace")
    # Its seal names no release, but every later one keeps the lines above a signature on the signature's page.
    return lacks_company(body) and '<w:highlight w:val="yellow"/>' not in body


def read_original(name: str, content: bytes) -> Original | None:
    """Return the file as an original if it is of the first release, untouched and without blanks; else None."""
    try:
        opened = open_paper(content)
    except InputError:
        return None
    if not is_first_release(opened):
        return None
    verdict = verify_paper(content)
    subject = read_property(opened.parts, "subject")
    if verdict.putusan != "asli" or verdict.alasan or not subject:
        return None
    return Original(name, content, verdict.naskah, subject, verdict.kode, opened.pages[0].words)


def find_originals(*places: Path) -> tuple[Original, ...]:
    """Return the originals in these folders and ZIP files, as far as they exist."""
    found = (read_original(*file) for place in places for file in _read_word_files(place))
    return tuple({one.content: one for one in found if one is not None}.values())


def _read_word_files(place: Path) -> Iterator[tuple[str, bytes]]:
    # What cannot be read is not overwritten either.
    with suppress(OSError, BadZipFile, RuntimeError):
        if place.is_file():
            with open_to_read(place) as stream, ZipFile(stream) as archive:
                yield from ((name, archive.read(name)) for name in archive.namelist() if name.endswith(".docx"))
        else:
            yield from (
                (file.name, read_whole(file)) for file in sort_paths(place.glob("[!~]*.docx")) if file.is_file()
            )
