"""Where cases come from: a file with one a line, a table with one a row, or a folder of case or Parquet files.

Whoever hands cases out reads no more than it must; what a case says is read by the worker that gets it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from pathlib import Path
from typing import IO, Any, Final, Protocol

from attrs import frozen

from pbj_rules.bulk.case_table import CaseTable
from pbj_rules.bulk.columns import case_of_json
from pbj_rules.bulk.parquet_files import is_parquet, list_data_files, refuse_logged_table
from pbj_rules.bulk.whole_cases import is_case
from pbj_rules.errors import InputError
from pbj_rules.importing.tables.rivals import Choice
from pbj_rules.inputs import MAX_BYTES, read_file
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.open_files import open_to_read
from pbj_rules.runtime.resources import CASE_ENDINGS, cases_in
from pbj_rules.values.convention import FILE, Convention
from pbj_rules.values.formatting import angka

__all__ = ["Folder", "Lines", "Piece", "Source", "open_cases"]

Piece = tuple[int | None, Any]  # the line or row that it stands on, and what stands there
_LONGEST: Final = MAX_BYTES + 1  # of a line: one byte more than a case may have tells that it is too long
_NAMED: Final = 5  # of the files that are not read


class Source(Protocol):
    """Cases in their order. It is sent to every worker."""

    @property
    def path(self) -> Path:
        """What somebody named."""

    def files(self) -> Iterable[Path]:
        """What it is read from."""

    def pieces(self) -> Iterator[Piece]:
        """What there is of each case, unread. Raises InputError where nothing can be read any further."""

    def count(self) -> int | None:
        """How many there are, where that can be said soon."""

    def file(self, content: Any) -> Mapping[str, Any] | Path:
        """The case file that a piece is, or where it lies. Raises InputError."""


def open_cases(
    path: Path,
    office: OfficeParts,
    supplied: Collection[str] = (),
    choice: Choice | None = None,
    stated: Convention = FILE,
) -> Source:
    """``supplied``: the keys that options give. ``stated``: how a table is spelled. Raises InputError for no cases."""
    if path.is_dir():
        return _open_folder(path, office, supplied, choice, stated)
    if not path.exists():
        remedy = "periksa nama dan foldernya"
        raise InputError.of("berkas tidak ditemukan", str(path), remedy=remedy, kode="berkas-tidak-ditemukan")
    ending = path.suffix.lower()
    if ending in (".jsonl", ".ndjson"):
        return Lines(path)
    if ending in CASE_ENDINGS:  # anything else may be a table, whatever it is called
        expected = "folder berkas kasus, berkas .jsonl, atau tabel"
        raise InputError.of("ini bukan kumpulan kasus", str(path), expected=expected, kode="bukan-kasus")
    return CaseTable.open(path, office, supplied, choice, stated)


def _open_folder(
    path: Path, office: OfficeParts, supplied: Collection[str], choice: Choice | None, stated: Convention
) -> Source:
    """Return a folder's case files; if it has none, its Parquet files."""
    files = list_data_files(path)
    tables = [file for file in files if file.suffix not in CASE_ENDINGS and is_parquet(file)]
    if not tables or any(_holds_case(file) for file in files if file.suffix in CASE_ENDINGS):
        return Folder(path, len(tables))
    refuse_logged_table(path)
    source = CaseTable.open(path, office, supplied, choice, stated, tables)
    if others := sorted(file.relative_to(path).as_posix() for file in set(files) - set(tables)):
        more = f" dan {angka(len(others) - _NAMED)} lainnya" if len(others) > _NAMED else ""
        source.account.note(f"Bukan Parquet, jadi tidak dibaca: {', '.join(others[:_NAMED])}{more}.")
    return source


def _holds_case(file: Path) -> bool:
    """Tell a case file from the notes and schemas that lie beside tables."""
    try:
        return is_case(read_file(file).plain())
    except InputError:
        return False


@frozen
class Folder:
    """Case files, as ``pbj run`` takes them, in the order of their names. ``unread``: the Parquet files among them."""

    path: Path
    unread: int = 0

    def files(self) -> Iterable[Path]:
        return cases_in(self.path)

    def pieces(self) -> Iterator[Piece]:
        return ((None, file) for file in self.files())

    def count(self) -> int:
        return len(cases_in(self.path))

    def file(self, content: Path) -> Path:
        return content


@frozen
class Lines:
    """JSON Lines; empty lines are none."""

    path: Path

    def files(self) -> Iterable[Path]:
        return (self.path,)

    def pieces(self) -> Iterator[Piece]:
        with open_to_read(self.path) as stream:
            for number, line in enumerate(iter(lambda: _line(stream), b""), 1):
                if not line.isspace():
                    yield number, line

    def count(self) -> int:
        return sum(1 for _ in self.pieces())

    def file(self, content: bytes) -> Mapping[str, Any]:
        return case_of_json(content)


def _line(stream: IO[bytes]) -> bytes:
    """The next line, of one that is longer than any case only so much that this shows."""
    line = rest = stream.readline(_LONGEST)
    while len(rest) == _LONGEST and not rest.endswith(b"\n"):
        rest = stream.readline(_LONGEST)
    return line
