"""The papers of a run as files: in a folder or a single ZIP, with a page that says what is in it and why."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from pathlib import Path, PurePosixPath
from typing import IO, Final, cast
from urllib.parse import quote

from attrs import Factory, define, frozen
from jinja2 import Environment, FileSystemLoader, StrictUndefined, Template

from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.explanation.cases import CaseTeller, readings_used
from pbj_rules.engine.explanation.national import differences, title
from pbj_rules.engine.language.saying import say_value
from pbj_rules.engine.language.tree import Kind
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Result
from pbj_rules.review.filing.keeping import sealed_page, spare_file
from pbj_rules.runtime.files import write_files
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["INDEX", "bundle", "index_page", "load_page", "replace_papers", "stream_bundle", "write_papers"]

INDEX: Final = "indeks.html"
_KINDS_OF_FILE: Final = {".docx": "Word", ".pdf": "PDF"}
_TEXT: Final = (".html", ".json", ".yaml", ".txt", "")  # all else is compressed already
_CHUNK: Final = 2**19


@frozen
class _Sheet:
    """A paper as the page lists it. ``baris``: the rows that make it; none for a paper that no row names.

    ``files``: what a link says and where it leads. ``kode``: its verification code.
    """

    judul: str
    baris: tuple[str, ...]
    files: tuple[tuple[str, str], ...]
    kosong: int
    kode: str


def index_page(
    case: Case, result: Result, papers: Sequence[Paper], regulation: Regulation, templates: TemplateFolder
) -> bytes:
    """Return a self-contained HTML index of a case, with links to the Word and PDF ``papers`` beside it."""
    sop, teller = regulation.sop[result.sop], CaseTeller(regulation)
    page = load_page(templates.shipped, INDEX)
    text = page.render(
        kasus=case.kasus,
        status=result.status,
        sop=sop.sebutan,
        regulasi=regulation.amended_title,
        tanggal=tanggal_panjang(case.tanggal),
        paket=_package(case),
        setelan=teller.settings(case),
        menunggu=[(waiting.baris, regulation.fakta[waiting.fakta].pertanyaan) for waiting in result.menunggu],
        peringatan=result.peringatan,
        keputusan=[
            (decision, teller.named(decision).judul, teller.decision(decision)) for decision in result.keputusan
        ],
        hukum=title(result),
        perbedaan=differences(result),
        anomali=[regulation.anomali[name] for name in readings_used(result.keputusan)],
        pemeriksaan=result.pemeriksaan,
        naskah=_sheets(result, papers),
        pelengkap=f"tidak disebut dalam {templates.definitions.shorten_title(regulation)}",
        tanpa_berkas=_without_file(result, papers),
        kosong=_blanks(papers),
    )
    return sealed_page(templates.definitions.cite_as_amended(text).encode("utf-8"))


def write_papers(
    papers: Sequence[Paper],
    directory: str | os.PathLike[str],
    *,
    stale: Iterable[str] = (),
    when_staged: Callable[[], object] | None = None,
) -> tuple[Path, ...]:
    """Write all papers, and return their paths. A failure changes nothing.

    An issued paper, or a file that a person has changed, is never replaced.
    The new one is written beside it as ``NAME.baru.docx``.

    Args:
        papers: Their names may include a subfolder.
        directory: Created if missing.
        stale: Names of files to remove.
        when_staged: Called just before the files are moved into place.
    """
    placed = [spare_file(directory, paper) for paper in papers]
    return replace_papers(placed, directory, stale=stale, when_staged=when_staged)


def replace_papers(
    papers: Sequence[Paper],
    directory: str | os.PathLike[str],
    *,
    stale: Iterable[str] = (),
    when_staged: Callable[[], object] | None = None,
) -> tuple[Path, ...]:
    """Return `write_papers` of papers whose names are settled, so that they replace whatever is there."""
    target = Path(directory)
    files = tuple(target / paper.name for paper in papers)
    contents = (paper.content for paper in papers)
    stale_files = (target / name for name in stale)
    write_files(zip(files, contents, strict=True), folder=target, stale=stale_files, when_staged=when_staged)
    return files


def bundle(files: Mapping[str, bytes]) -> bytes:
    """Return a reproducible ZIP of the files, given by name.

    Raises:
        ValueError: A name leaves the archive's folder, or differs from another only in case.
    """
    return b"".join(stream_bundle(files))


def stream_bundle(files: Mapping[str, bytes | Callable[[], memoryview]]) -> Iterator[bytes]:
    """Yield `bundle` in chunks. A file that is given as a function is read in its turn, and then let go."""
    from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile, ZipInfo

    _validate_names(files)
    output = _Output()
    with ZipFile(cast("IO[bytes]", output), "w") as archive:
        for name, file in sorted(files.items()):
            entry = ZipInfo(name)  # dated 1980
            entry.create_system, entry.external_attr = 3, 0o100644 << 16
            method = ZIP_DEFLATED if PurePosixPath(name).suffix in _TEXT else ZIP_STORED
            archive.writestr(entry, file() if callable(file) else file, method)
            yield from output.drain()
    yield from output.drain()


@define
class _Output:
    """Holds one member, so that `zipfile` can go back and rewrite its header.

    Without seeking, sizes would follow the data, which some readers refuse for a member that is not compressed.
    """

    _position: int = 0
    _writes: dict[int, bytes] = Factory(dict)

    def write(self, data: bytes) -> int:
        self._writes[self._position] = data
        self._position += len(data)
        return len(data)

    def seek(self, position: int) -> None:
        self._position = position

    def tell(self) -> int:
        return self._position

    def flush(self) -> None:
        """`zipfile` calls it; only `drain` sends."""

    def drain(self) -> Iterator[bytes]:
        writes, self._writes = self._writes, {}
        for data in writes.values():
            yield from (bytes(data[start : start + _CHUNK]) for start in range(0, len(data), _CHUNK))


def _validate_names(names: Iterable[str]) -> None:
    seen: dict[str, str] = {}
    for name in names:
        path = PurePosixPath(name)
        if path.is_absolute() or ".." in path.parts or any(sign in name for sign in "\\:\0") or str(path) != name:
            raise ValueError(f"nama berkas tidak dapat dimuat dalam ZIP: {name!r}")
        other = seen.setdefault(name.casefold(), name)
        if other != name:
            raise ValueError(f"nama berkas sama di beberapa komputer: {other!r} dan {name!r}")


@lru_cache(maxsize=2)
def load_page(folder: Path, name: str) -> Template:
    """Return the template of a self-contained HTML page."""
    environment = Environment(
        loader=FileSystemLoader(folder),
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
    return environment.get_template(name)


def _package(case: Case) -> list[tuple[str, str]]:
    """What the case says of its package, as far as a reader recognises it by that."""
    kinds: dict[str, Kind | None] = {
        "nama": None,
        "jenis": None,
        "kode_rup": None,
        "kode_tender": None,
        "perangkat_daerah": None,
        "metode_pemilihan": None,
        "pagu": Kind.RUPIAH,
        "hps": Kind.RUPIAH,
    }
    short = {"nama": "Paket", "kode_rup": "Kode RUP", "hps": "HPS"}
    return [
        (short.get(name, name.replace("_", " ").capitalize()), say_value(case.paket[name], kind))
        for name, kind in kinds.items()
        if name in case.paket
    ]


def _sheets(result: Result, papers: Sequence[Paper]) -> list[_Sheet]:
    """The papers in the order of the case, the files of the same paper on one line."""
    files: dict[str, list[Paper]] = {}
    for paper in papers:
        files.setdefault(PurePosixPath(paper.name).stem, []).append(paper)
    sheets = []
    for same in files.values():
        rows = [result.dokumen[each].baris for each in (same[0].index, *same[0].salinan) if each is not None]
        names = [PurePosixPath(paper.name) for paper in same]
        links = tuple((_KINDS_OF_FILE.get(name.suffix, name.suffix[1:].upper()), quote(name.name)) for name in names)
        sheets.append(_Sheet(same[0].title, tuple(dict.fromkeys(rows)), links, len(same[0].kosong), same[0].kode))
    return sheets


def _without_file(result: Result, papers: Sequence[Paper]) -> list[tuple[str, str]]:
    """What the rows produce and no file here holds: title and row."""
    held = {index for paper in papers for index in (paper.index, *paper.salinan)}
    missing = [(entry.judul, entry.baris) for index, entry in enumerate(result.dokumen) if index not in held]
    return list(dict.fromkeys(missing))


def _blanks(papers: Sequence[Paper]) -> list[tuple[str, tuple[str, ...]]]:
    """What is still to be filled in, each with the papers that wait for it; the most awaited first."""
    waiting: dict[str, dict[str, None]] = {}
    for paper in papers:
        for path in paper.kosong:
            waiting.setdefault(path, {})[paper.title] = None
    return [(path, tuple(titles)) for path, titles in sorted(waiting.items(), key=lambda item: -len(item[1]))]
