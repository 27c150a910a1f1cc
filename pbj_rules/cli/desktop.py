"""What the shortcut runs: ``pythonw -m pbj_rules.cli.desktop``. It has no terminal, so it logs and shows message boxes.

The rest of the program is imported late, so that a broken installation is reported too.
"""

from __future__ import annotations

import gc
import io
import re
import sys
import traceback
from contextlib import redirect_stderr, redirect_stdout, suppress
from datetime import datetime
from pathlib import Path
from typing import TYPE_CHECKING, Final

if TYPE_CHECKING:
    from pbj_rules.errors import Problem

__all__ = ["main"]

_MAX_LOG_BYTES: Final = 1_000_000
_KEY: Final = re.compile(r"(?<=kunci=)\S+")
_SHOWN: Final = 3  # problems; the log has all
_BOX_STYLE: Final = 0x30 | 0x10000 | 0x40000  # MB_ICONWARNING, MB_SETFOREGROUND, MB_TOPMOST
_REINSTALL: Final = "Pasang ulang PBJ. Data kantor tidak terhapus karenanya."


class _Log(io.TextIOBase):
    """A bounded log without the key. Each write opens the file, because a second start shares it."""

    def __init__(self, file: Path) -> None:
        self._file = file

    def write(self, text: str) -> int:
        content = _KEY.sub("***", text).encode(errors="backslashreplace")
        with suppress(OSError), self._file.open("a+b") as stream:  # a full disk must not hide the message box
            if stream.tell() + len(content) > _MAX_LOG_BYTES:
                stream.seek(0)
                content = (stream.read() + content)[-_MAX_LOG_BYTES // 2 :].partition(b"\n")[2]
                stream.truncate(0)
            stream.write(content)
        return len(text)


def main() -> int:
    """Serve the user's office until the page stops it, and return the exit status."""
    home = Path.home() / "PBJ"  # not Documents, which OneDrive may synchronise
    with suppress(OSError):  # serving reports the cause
        home.mkdir(0o700, exist_ok=True)
    with redirect_stdout(io.StringIO()), redirect_stderr(_Log(home / "pbj.log")):
        print(f"{datetime.now().astimezone():%Y-%m-%d %H:%M:%S} PBJ dimulai.", file=sys.stderr)
        try:
            return _serve(home / "kantor")
        except KeyboardInterrupt:
            return 1
        except Exception as error:
            traceback.print_exc()
            failure = _explain_failure(error, home / "kantor")
    show_message(f"PBJ tidak dapat dimulai.\n\n{failure}\n\nRinciannya tercatat di {home / 'pbj.log'}")
    return 1


def show_message(text: str) -> None:
    """Show a message box and wait until it is closed. Other systems than Windows get the text on stderr."""
    if sys.platform == "win32":
        import ctypes

        ctypes.windll.user32.MessageBoxW(None, text, "PBJ", _BOX_STYLE)
    elif sys.__stderr__ is not None:
        print(text, file=sys.__stderr__, flush=True)


def _serve(folder: Path) -> int:
    gc.set_threshold(250_000)  # as in `main`, for a quicker start
    from pbj_rules.cli.commands import parse
    from pbj_rules.cli.serve import serve_once
    from pbj_rules.office.parts import OfficeParts

    _, options = parse(["serve", "--kantor", str(folder), "--buka"])
    return serve_once(options, OfficeParts(folder), _tell_no_browser)


def _tell_no_browser(address: str) -> None:
    print("Peramban tidak dapat dibuka.", file=sys.stderr)
    show_message(
        "PBJ sudah berjalan, tetapi peramban tidak dapat dibuka.\n\n"
        "Pilih peramban bawaan di Pengaturan Windows (Aplikasi, lalu Aplikasi default), lalu buka PBJ lagi. "
        f"Atau ketik alamat ini di Edge, Chrome, atau Firefox:\n\n{address}"
    )


def _explain_failure(error: Exception, folder: Path) -> str:
    """Say what failed, and what to do about it without a terminal."""
    problems: tuple[Problem, ...] = getattr(error, "problems", ())
    if isinstance(error, ImportError) or isinstance(error.__context__, ImportError):
        return f"Sebagian program hilang atau rusak ({error.__context__ or error}).\n\n{_REINSTALL}"
    if isinstance(error, OSError):
        return f"Sistem menolak: {error}\n\nPeriksa ruang disk dan izin folder {folder}, lalu buka PBJ lagi."
    if not problems:
        return f"Ada kesalahan dalam program ({error!r:.300}).\n\n{_REINSTALL}"
    said = "\n".join(_describe_problem(one) for one in problems[:_SHOWN])
    if any("yang lebih baru" in one.message for one in problems):
        return f"{said}\n\nPasang PBJ versi terbaru, lalu buka lagi. Data kantor tidak diubah."
    file = problems[0].file or ""
    if file.endswith(".sqlite"):
        advice = "Berkas itu memuat semua paket dan naskah. Bila terpindah atau terhapus, kembalikan ke tempatnya"
    elif file.endswith(".yaml") and Path(file).exists():
        advice = "Perbaiki yang disebut di atas dengan Notepad dan simpan dengan nama yang sama"
    else:
        advice = "Perbaiki yang disebut di atas"
    return (
        f"{said}\n\n{advice}, lalu buka PBJ lagi.\n\n"
        f"Bila tidak dapat: ganti nama folder {folder} menjadi kantor-lama, jangan dihapus. "
        "Lalu buka PBJ dan pilih “Pulihkan dari cadangan”."
    )


def _describe_problem(problem: Problem) -> str:
    from attrs import evolve

    needs_terminal = re.search(r"`pbj |--\w", problem.remedy)
    return f"{evolve(problem, remedy='') if needs_terminal else problem!s:.500}"


if __name__ == "__main__":
    sys.exit(main())
