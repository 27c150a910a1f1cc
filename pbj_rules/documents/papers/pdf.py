"""PDF of rendered papers, by LibreOffice: any number of them in one start, the same bytes for the same run.

LibreOffice runs apart from the user's own: with a profile, a cache and a temporary folder that go when it
ends, in a process group that goes with it. A process runs one at a time, as each takes about 200 MB.
"""

from __future__ import annotations

import hashlib
import io
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import zipfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from itertools import chain
from pathlib import Path
from threading import Semaphore
from time import monotonic
from typing import Final

from attrs import evolve

from pbj_rules.documents.papers.paper import Paper
from pbj_rules.errors import InputError, Problem, Refusal, reason_of
from pbj_rules.runtime.processes import NO_WINDOW

__all__ = ["MAX_WAITING", "count_pages", "find_soffice", "has_soffice", "is_as_made", "join_pdfs", "to_pdf"]

MAX_WAITING: Final = 8  # each holds one of a web server's 40 threads

# Where LibreOffice is when the search path does not name it.
_USUAL_PLACES: Final = (
    "/Applications/LibreOffice.app/Contents/MacOS/soffice",
    "/opt/libreoffice/program/soffice",
    "/snap/bin/libreoffice",
)
# On Windows: the variables that name the folders of programs, for everyone and for one user.
_PROGRAM_FOLDERS: Final = ("PROGRAMW6432", "PROGRAMFILES", "PROGRAMFILES(X86)", "LOCALAPPDATA")
_WINDOWS_NAMES: Final = ("soffice.com", "soffice.exe")
_PER_START: Final = 200  # the Unix launcher silently drops its arguments after the 253rd
# Seconds. A start takes two and a paper a fifth of one; a slow office computer may take twenty times that.
_START_LIMIT: Final = 60.0
_PAPER_LIMIT: Final = 5.0
_KILL_LIMIT: Final = 10.0
# The filters are named: left to guess, LibreOffice takes a broken Word file for plain text and prints its bytes.
_READ_AS: Final = "--infilter=MS Word 2007 XML"
_WRITE_AS: Final = "pdf:writer_pdf_Export"
_SCRATCH_VARIABLES: Final = ("TMPDIR", "TEMP", "TMP", "XDG_CACHE_HOME", "XDG_RUNTIME_DIR")
# Where LibreOffice puts the socket by which a second start would find the first; it heeds no setting.
_SOCKET_FOLDERS: Final = ("/tmp", "/var/tmp")

# Where LibreOffice writes the clock. What takes its place is as long, because a PDF finds its parts by counting bytes.
_STAMP: Final = re.compile(rb"(/(?:Creation|Mod)Date ?\(D:)\d{14}")
_IDENTITY: Final = re.compile(rb"(/ID ?\[ ?<)[0-9A-F]{32}(>\s*<)[0-9A-F]{32}(?=>)")
_CHECKSUM: Final = re.compile(rb"(/DocChecksum /)[0-9A-F]{32}")
_CREATED: Final = re.compile(rb"<dcterms:created[^>]*>(\d{4})-(\d\d)-(\d\d)T")


class _Queue:
    """Conversions take turns."""

    def __init__(self) -> None:
        self.reset()

    def reset(self) -> None:
        self._turn, self._places = Semaphore(), Semaphore(1 + MAX_WAITING)

    @contextmanager
    def take_turn(self, limit: float | None) -> Iterator[None]:
        with ExitStack() as held:
            for gate, patience in ((self._places, None if limit is None else 0), (self._turn, limit)):
                if not gate.acquire(timeout=patience):
                    remedy = "coba lagi sebentar lagi, atau unduh naskah Word-nya"
                    raise InputError.of("antrean PDF sedang penuh", remedy=remedy, kode="pdf-sibuk")
                held.callback(gate.release)
            yield


_QUEUE: Final = _Queue()
if sys.platform != "win32":
    os.register_at_fork(after_in_child=_QUEUE.reset)


def find_soffice() -> Path:
    """Return the path of LibreOffice. Raises InputError if it is not installed."""
    is_windows = sys.platform == "win32"
    named = map(shutil.which, _WINDOWS_NAMES if is_windows else ("soffice", "libreoffice"))
    for place in chain(named, _list_windows_places() if is_windows else _USUAL_PLACES):
        if place is not None and os.access(place, os.X_OK):
            return Path(place)
    advice = "" if is_windows else " (Debian/Ubuntu: `apt install libreoffice-writer-nogui`)"
    raise InputError.of(
        "PDF dibuat oleh LibreOffice, yang tidak ditemukan di komputer ini",
        remedy=f"pasang LibreOffice dari libreoffice.org{advice}, "
        "atau jalankan tanpa PDF lalu simpan berkas Word-nya sebagai PDF di Word",
        kode="program-lain-tidak-ada",
    )


def has_soffice() -> bool:
    """Whether LibreOffice is installed now: it may be while a server runs."""
    with Refusal():
        return bool(find_soffice())
    return False


def _list_windows_places() -> Iterator[Path]:
    """Its installer leaves the search path alone, and notes the chosen folder in the registry."""
    homes = filter(None, map(os.environ.get, _PROGRAM_FOLDERS))
    folders = [Path(home, inner, "LibreOffice", "program") for home in homes for inner in ("", "Programs")]
    if sys.platform == "win32":
        import winreg

        for root in (winreg.HKEY_CURRENT_USER, winreg.HKEY_LOCAL_MACHINE):
            with suppress(OSError):
                if noted := winreg.QueryValue(root, r"SOFTWARE\LibreOffice\UNO\InstallPath"):
                    folders.append(Path(noted))
    return (folder / name for folder in folders for name in _WINDOWS_NAMES)


def to_pdf(papers: Sequence[Paper], *, limit: float | None = None) -> tuple[Paper, ...]:
    """Return the papers converted to PDF, within ``limit`` seconds in all. No file or process is left behind.

    Calls take turns. One with a ``limit`` also waits that long for its turn, and not at all behind a full queue.

    Raises:
        InputError: LibreOffice is missing, fails or times out, or the queue is full.
    """
    if isinstance(papers, Paper):
        raise InputError.of("`to_pdf` menerima daftar naskah", remedy="tulis `to_pdf([paper])`", kode="argumen-salah")
    if not papers:
        return ()
    soffice = find_soffice()
    seconds = _START_LIMIT + _PAPER_LIMIT * len(papers) if limit is None else limit
    try:
        # On Windows a file that is still held cannot be deleted, which must not cost the PDF.
        with _QUEUE.take_turn(limit), tempfile.TemporaryDirectory(prefix="pbj-", ignore_cleanup_errors=True) as made:
            folder = Path(made).resolve()
            # Papers of several cases may have the same name; their numbers differ.
            sources = [folder / f"{number:05}.docx" for number in range(1, len(papers) + 1)]
            for source, paper in zip(sources, papers, strict=True):
                source.write_bytes(paper.content)
            names, deadline = [source.name for source in sources], monotonic() + seconds
            for first in range(0, len(names), _PER_START):
                left = max(deadline - monotonic(), 0) if first else seconds
                _convert(soffice, folder, names[first : first + _PER_START], left)
            return _collect(papers, [source.with_suffix(".pdf") for source in sources])
    except OSError as error:
        raise InputError([_failed(reason_of(error), error.filename)]) from error


def join_pdfs(files: Sequence[bytes]) -> bytes:
    """Return one PDF with the pages of all. Raises InputError without pypdf, which the `web` extra brings."""
    if len(files) == 1:
        return files[0]
    try:
        from pypdf import PdfWriter
    except ModuleNotFoundError:
        message, remedy = "PDF digabung oleh pypdf, yang belum terpasang", "pasang `pbj-rules[web]`, atau unduh ZIP-nya"
        raise InputError.of(message, remedy=remedy, kode="program-lain-tidak-ada") from None
    writer, joined = PdfWriter(), io.BytesIO()
    for file in files:
        writer.append(io.BytesIO(file))
    writer.write(joined)
    return joined.getvalue()


def _convert(soffice: Path, folder: Path, names: Sequence[str], seconds: float) -> None:
    """Runs LibreOffice once for all the files."""
    profile = folder / "profil"
    process = subprocess.Popen(
        [
            str(soffice),
            f"-env:UserInstallation={profile.as_uri()}",
            *("--headless", "--norestore", "--nolockcheck", "--nodefault"),
            _READ_AS,
            *("--convert-to", _WRITE_AS, "--outdir", str(folder)),
            *names,
        ],
        cwd=folder,
        env={**os.environ, **dict.fromkeys(_SCRATCH_VARIABLES, str(folder)), "TZ": "UTC"},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        start_new_session=True,  # `soffice` starts others, and all of them must be reached
        creationflags=NO_WINDOW,
    )
    try:
        output, _ = process.communicate(timeout=seconds)
    except subprocess.TimeoutExpired as error:
        raise InputError.of(
            f"LibreOffice tidak selesai dalam {seconds:.0f} detik dan dihentikan",
            remedy="coba lagi saat komputer tidak sibuk, atau dengan lebih sedikit kasus",
            kode="pdf-gagal",
        ) from error
    finally:
        # Also where it has ended by itself: what it started must not outlive it.
        _kill(process)
        _remove_socket(profile)
    said = output.decode(errors="replace").strip().splitlines()
    # It also ends with 0 after a failed write.
    if process.returncode or any("impl_store" in line for line in said):
        raise InputError.of(
            f"LibreOffice sendiri gagal (status {process.returncode}): {said[-1] if said else 'tanpa pesan':.300}",
            remedy="periksa memori, ruang disk dan pemasangan LibreOffice, atau jalankan tanpa PDF",
            kode="pdf-gagal",
        )


def _kill(process: subprocess.Popen[bytes]) -> None:
    """Ends the process and those that it started, and waits until the last of them is gone."""
    if sys.platform == "win32":
        command = ["taskkill", "/F", "/T", "/PID", str(process.pid)]
        subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, check=False, creationflags=NO_WINDOW)
    else:
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
    # All of them hold the pipe, so it ends with the last one; one that escaped must not block us.
    with suppress(subprocess.TimeoutExpired):
        process.communicate(timeout=_KILL_LIMIT)


def _remove_socket(profile: Path) -> None:
    """A LibreOffice that was killed leaves its socket, which is named after the profile's address."""
    address = hashlib.md5(profile.as_uri().encode("utf-16-le"), usedforsecurity=False).digest()
    mark = "".join(f"{byte:x}" for byte in address)
    for folder in _SOCKET_FOLDERS:
        for socket in Path(folder).glob(f"OSL_PIPE_*_SingleOfficeIPC_{mark}"):
            socket.unlink(missing_ok=True)


def _collect(papers: Sequence[Paper], files: Sequence[Path]) -> tuple[Paper, ...]:
    """The papers with what LibreOffice made of them; it reports success where it has made nothing."""
    missing = [paper.name for paper, file in zip(papers, files, strict=True) if not file.is_file()]
    if missing:
        raise InputError([_failed("LibreOffice tidak dapat membaca naskahnya", name) for name in missing])
    return tuple(
        evolve(
            paper,
            name=f"{paper.name.removesuffix('.docx')}.pdf",
            content=_without_clock(file.read_bytes(), paper.content),
        )
        for paper, file in zip(papers, files, strict=True)
    )


def _failed(reason: str, file: str | None) -> Problem:
    return Problem(
        f"PDF tidak dapat dibuat: {reason}",
        file,
        remedy="buka naskah Word-nya dengan LibreOffice untuk memeriksanya, atau jalankan tanpa PDF",
        kode="pdf-gagal",
    )


def _without_clock(pdf: bytes, word: bytes) -> bytes:
    """The PDF with the day and an identity of its Word file: the same run gives the same bytes."""
    identity = hashlib.sha256(word).hexdigest()[:32].upper().encode("ascii")
    dated = _STAMP.sub(rb"\g<1>" + _day_of(word) + b"000000", pdf)
    named = _IDENTITY.sub(rb"\g<1>" + identity + rb"\g<2>" + identity, dated)
    return _sealed(named)


def _sealed(pdf: bytes) -> bytes:
    """The PDF with a digest of all the rest of it where LibreOffice has its own."""
    unsealed = _CHECKSUM.sub(rb"\g<1>" + b"0" * 32, pdf)
    return _CHECKSUM.sub(rb"\g<1>" + hashlib.sha256(unsealed).hexdigest()[:32].upper().encode("ascii"), unsealed)


def is_as_made(pdf: bytes) -> bool:
    """Whether a PDF is one that `to_pdf` made, and nobody signed or changed it since."""
    return _CHECKSUM.search(pdf) is not None and _sealed(pdf) == pdf


def _day_of(word: bytes) -> bytes:
    """The day that the Word file says it was made, which is the case's: ``20200401``."""
    with zipfile.ZipFile(io.BytesIO(word)) as archive, suppress(KeyError):
        found = _CREATED.search(archive.read("docProps/core.xml"))
        if found is not None:
            return b"".join(found.groups())
    return b"19800101"  # the day of the parts of our archives


def count_pages(pdf: bytes) -> int:
    """Return the number of pages of a PDF that LibreOffice wrote, which compresses no page's dictionary."""
    return len(re.findall(rb"/Type\s*/Page\b", pdf))
