"""The entry point of ``pbj``: dispatches a command and turns every error into words and a status."""

from __future__ import annotations

import argparse
import atexit
import gc
import io
import json
import os
import signal
import sys
import threading
from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Final, NoReturn, TextIO

from pbj_rules.cli.argument_parser import UsageError
from pbj_rules.cli.commands import parse
from pbj_rules.errors import InputError, Problem, describe_problems, reason_of, refusal_of
from pbj_rules.office.layout import UNFINISHED, is_office, require_readable
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.credentials import redact
from pbj_rules.runtime.file_names import is_litter, quote_path
from pbj_rules.runtime.open_files import FileInUseError, describe_in_use
from pbj_rules.runtime.resources import is_absent, require_folder

__all__ = ["main"]

_VARIABLE: Final = "PBJ_KANTOR"
_BAD_INPUT: Final = 2
_FAILED: Final = 1
_READ_ONLY: Final = ("check", "decide", "test")  # they never write, so they need not say that they have not
_SHOWN: Final = 100  # problems; a file that is wrong everywhere need not fill the screen


def main(arguments: list[str] | None = None) -> int:
    """Runs ``pbj``. Returns 0 for an evaluated case, 2 for a bad input or usage, 1 for anything else."""
    gc.set_threshold(250_000)  # what starting makes stays: to look for garbage among it takes a tenth of the time,
    atexit.register(gc.freeze)  # and at the end, when all of it goes anyway, a quarter
    _prepare_streams()
    if threading.current_thread() is threading.main_thread():
        signal.signal(signal.SIGTERM, _interrupt)
    ending = "; tidak ada yang ditulis"
    arguments = sys.argv[1:] if arguments is None else arguments
    refused = partial(_refused, as_json="--json" in arguments)
    try:
        command, options = parse(arguments)
        ending = "" if options.command in _READ_ONLY else ending
        ending = "; pemulihan tidak selesai" if options.command == "restore" else ending  # it may leave its mark
        status = command.run(options, _office(options))
        sys.stdout.flush()
        return status
    except UsageError as error:
        return refused(_BAD_INPUT, [Problem(redact(str(error)), kode="pemakaian-salah")])
    except InputError as error:
        from pbj_rules.runtime.files import HALF_WRITTEN

        ending = "" if any(one.kode == HALF_WRITTEN for one in error.problems) else ending
        return refused(_BAD_INPUT, error.problems, _problems(error, ending))
    except FileInUseError as error:
        problem = describe_in_use(error.filename)
        return refused(_BAD_INPUT, [problem], str(problem))
    except BrokenPipeError:
        # The reader of our output has gone; what is still buffered must not raise again at exit.
        _silence(sys.stdout)
        return _FAILED
    except KeyboardInterrupt:
        return refused(_FAILED, [Problem("dihentikan", kode="dihentikan")])
    except OSError as error:
        _silence(sys.stdout)
        place = f" `{error.filename}`" if error.filename else ""
        return refused(_FAILED, [Problem(f"sistem menolak{place}: {reason_of(error)}", kode="sistem-menolak")])
    except Exception as error:  # the last guard: a user gets a sentence, never a traceback
        return refused(_FAILED, refusal_of(error).problems)


def _office(options: argparse.Namespace) -> OfficeParts:
    """The office that a command is for: that of its options, else of the variable, else the shipped example."""
    given = vars(options)
    folder = given.get("kantor")
    if folder is None and "kantor" in given:
        folder = os.environ.get(_VARIABLE) or None
    if given["command"] == "restore":  # it creates the folder
        return OfficeParts(Path(folder) if folder else None, register=given["register"])
    if given["command"] == "serve" and folder and _is_new(Path(folder)):
        return OfficeParts(Path(folder))  # it is set up on the page
    if (
        given["command"] == "serve"
        and folder
        and (is_office(Path(folder)) if given["buka"] else os.path.lexists(Path(folder, UNFINISHED)))
    ):
        return OfficeParts(Path(folder))  # it is read once other starts and an interrupted restore are settled
    # Not `Office.open`: a command keeps its working directory, and messages name files as they were typed.
    office = OfficeParts(Path(folder) if folder is not None else None, given.get("profile"), given.get("register"))
    if office.folder is not None:
        require_readable(office.folder)
    if office.folder is not None and given["command"] not in _READ_ONLY:
        _tell_upgrade(office.folder)
    if office.folder is not None and (given["command"] != "check" or given["files"]):  # else part of its report
        for problem in office.unread_rules:
            print(f"Peringatan: {problem}", file=sys.stderr)
    return office


def _is_new(folder: Path) -> bool:
    """Whether a folder is absent or empty. Raises OfficeError where that cannot be told."""
    if is_absent(folder) or os.path.isfile(folder):
        return is_absent(folder)
    require_folder(folder)
    return all(name.startswith(".") or is_litter(name) for name in os.listdir(folder))


def _tell_upgrade(folder: Path) -> None:
    """Says once what an upgrade of the program changed beneath the office's own files, which go on as they are."""
    from pbj_rules.office.upgrades import changed_beneath

    if changed := changed_beneath(folder):
        files = "\n".join(f"  {folder / name}  di atas  {shipped}" for name, shipped in changed.items())
        look = f"Milik kantor tetap berlaku. Bandingkan keduanya, lalu periksa: pbj check --kantor {quote_path(folder)}"
        print(f"Pemutakhiran program mengubah bawaan di bawah berkas kantor ini:\n{files}\n{look}", file=sys.stderr)


def _prepare_streams() -> None:
    """UTF-8 everywhere; a stream that was closed before we started swallows what is written to it."""
    if sys.stdout is None:
        sys.stdout = open(os.devnull, "w", encoding="utf-8")  # noqa: SIM115  # it lives as long as the process
    if sys.stderr is None:
        sys.stderr = open(os.devnull, "w", encoding="utf-8")  # noqa: SIM115  # print would fall back to stdout
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(encoding="utf-8", errors="backslashreplace")


def _silence(stream: TextIO) -> None:
    """Sends what is still buffered nowhere, so that it does not raise again when the process ends."""
    with suppress(OSError, ValueError):
        os.dup2(os.open(os.devnull, os.O_WRONLY), stream.fileno())


def _interrupt(_signal: int, _frame: object) -> NoReturn:
    """A request to end is an interruption: what is under way is undone on the way out."""
    raise KeyboardInterrupt


def _problems(error: InputError, ending: str) -> str:
    described = describe_problems(error.problems)
    lines = described[:_SHOWN]
    if len(described) > _SHOWN:
        lines.append(f"… dan {len(described) - _SHOWN} kesalahan lagi.")
    return "\n".join([*lines, f"{len(described)} kesalahan{ending}."])


def _refused(status: int, problems: Sequence[Problem], said: str = "", *, as_json: bool) -> int:
    """Says what is wrong to people, and to programs that asked for JSON; gives the status."""
    print(redact(said or f"pbj: {problems[0].message}"), file=sys.stderr)
    if as_json:
        print(json.dumps(InputError(problems).to_dict(), ensure_ascii=False), flush=True)
    return status


if __name__ == "__main__":
    sys.exit(main())
