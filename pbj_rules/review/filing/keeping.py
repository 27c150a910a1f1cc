"""What a person has changed since it was written is kept: new files go beside it, never over it."""

from __future__ import annotations

import hashlib
import io
import re
import zipfile
from os import PathLike
from os.path import isfile
from pathlib import Path, PurePosixPath
from typing import Final

from attrs import evolve

from pbj_rules.documents.papers.paper import Paper
from pbj_rules.errors import InputError
from pbj_rules.runtime.open_files import FileInUseError, describe_in_use, is_unreadable, read_whole
from pbj_rules.runtime.resources import list_files

__all__ = ["BESIDE", "free_name", "sealed_page", "spare_file"]

# What the name of a file that another had to make way for ends in, before its kind.
BESIDE: Final = ".baru"
_KINDS: Final = ".docx", ".pdf", ".zip", ".html"
_BLANK: Final = b'<w:highlight w:val="yellow"/>'
_PAGE_SEAL: Final = re.compile(rb"<!-- pbj-rules ([0-9a-f]{64}) -->\n\Z")


def free_name(folder: str | PathLike[str], name: str, *others: str) -> str:
    """``name``, or ``NAME.baru.docx`` where a person has changed the file of that name in the folder.

    ``others``: endings of files that are written beside it under the same name, and make way with it.
    """
    path = PurePosixPath(name)
    while any(_is_changed(Path(folder, path.with_suffix(ending))) for ending in (path.suffix, *others)):
        path = path.with_stem(path.stem + BESIDE)
    return str(path)


def spare_file(folder: str | PathLike[str], paper: Paper, *others: str) -> Paper:
    """Return a paper with a name under which it replaces nobody's work and no issued paper. See `free_name`."""
    path = PurePosixPath(paper.name)
    while _is_kept(Path(folder, path), paper) or any(
        _is_changed(Path(folder, path.with_suffix(end))) for end in others
    ):
        path = path.with_stem(path.stem + BESIDE)
    return evolve(paper, name=str(path))


def _is_kept(file: Path, paper: Paper) -> bool:
    """Return whether a paper must not take the place of a file."""
    if not isfile(file) or (content := _read(file)) == paper.content:
        return False
    return not _is_as_written(file.name, content) or (file.suffix == ".docx" and _may_be_issued(content, paper))


def _may_be_issued(content: bytes, successor: Paper) -> bool:
    """A draft of 0.11.0 bears no mark. A sample may give way to its own case, as its office keeps no record."""
    from pbj_rules.documents.ooxml.packing import BODY, unpack
    from pbj_rules.documents.ooxml.properties import read_property
    from pbj_rules.documents.ooxml.seal import SEAL_PART, read_seal
    from pbj_rules.documents.ooxml.watermarks import DRAFT, SAMPLE, find_watermark
    from pbj_rules.review.approval.cover_sheet import SHEET

    parts = unpack(content)
    seal, watermark = read_seal(parts[SEAL_PART]), find_watermark(parts)
    if seal is None or seal.paper == SHEET or watermark == DRAFT or _BLANK in parts[BODY]:
        return False
    if watermark != SAMPLE:
        return True
    try:
        return read_property(parts, "subject") != read_property(unpack(successor.content), "subject")
    except ValueError:  # it is no Word file
        return True


def sealed_page(page: bytes) -> bytes:
    """A page that tells whether somebody changed it."""
    return page + f"<!-- pbj-rules {hashlib.sha256(page).hexdigest()} -->\n".encode()


def _is_changed(file: Path) -> bool:
    """Whether a file is there that is not, to the byte, what this program writes."""
    return isfile(file) and not _is_as_written(file.name, _read(file))


def _read(file: Path) -> bytes:
    """A file that cannot be read may hold somebody's work. All such papers are named, to be closed in one go."""
    try:
        return read_whole(file)
    except FileInUseError as error:
        others = filter(is_unreadable, (one for kind in _KINDS for one in list_files(file.parent, f"*{kind}")))
        raise InputError(map(describe_in_use, sorted({file, *others}))) from error


def _is_as_written(name: str, data: bytes) -> bool:
    # Needed only where papers are written a second time.
    from pbj_rules.documents.papers.pdf import is_as_made
    from pbj_rules.review.approval.sheet_reading import is_whole
    from pbj_rules.review.filing.adoption import read_original
    from pbj_rules.review.filing.verifying import verify_paper

    kind = PurePosixPath(name).suffix
    if kind == ".docx":
        try:
            return verify_paper(data).putusan == "asli" and read_original(name, data) is None
        except InputError:
            return False
    if kind == ".zip":
        return _holds_only_ours(data)
    if kind == ".html":
        seal = _PAGE_SEAL.search(data)
        return seal is not None and sealed_page(data[: seal.start()]) == data
    return is_as_made(data) if kind == ".pdf" else is_whole(data)


def _holds_only_ours(data: bytes) -> bool:
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            return all(_is_as_written(name, archive.read(name)) for name in archive.namelist())
    except (zipfile.BadZipFile, RuntimeError, NotImplementedError):  # damaged, locked with a password, of another kind
        return False
