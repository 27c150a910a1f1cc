"""What is answered where something is refused: `pbj-kesalahan/1` for programs, the same words on a page for people."""

from __future__ import annotations

import logging
import os
import re
from contextlib import suppress
from pathlib import PurePath
from typing import Any, Final

from attrs import evolve
from fastapi import Request
from fastapi.concurrency import run_in_threadpool
from fastapi.exceptions import RequestValidationError
from fastapi.responses import HTMLResponse, JSONResponse, Response
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect

from pbj_rules.app.desk import StaleError, UnknownPackageError
from pbj_rules.app.packages.places import called, name_quoted
from pbj_rules.app.packages.refusals import NotAllowedError, ReasonRequiredError
from pbj_rules.app.web.access import UnknownPersonError, desk_of, entrance_of, key_of
from pbj_rules.app.web.forms import read_form
from pbj_rules.app.web.people import ask_who
from pbj_rules.app.web.reasons import ask_reason
from pbj_rules.app.web.rendering import describe_problem, moment, rendered
from pbj_rules.errors import (
    EvaluationError,
    InputError,
    MissingStoreError,
    OfficeError,
    PbjError,
    Problem,
    StoreUnavailableError,
)
from pbj_rules.store import Change
from pbj_rules.values.parse import format_value

__all__ = ["REFUSALS", "refusal"]

# What a status says where there is nothing more to say. What is not there and what one may not see are the same.
_SAID: Final = {
    400: Problem("kiriman ini rusak di jalan", remedy="kirim sekali lagi", kode="tulisan-rusak"),
    401: Problem(
        "kunci tidak ada atau tidak berlaku",
        remedy="sertakan kunci: `Authorization: Bearer KUNCI`",
        kode="tidak-dikenal",
    ),
    403: Problem("permintaan ini dikirim oleh halaman lain", remedy="ulangi dari halaman kantor", kode="asal-lain"),
    404: Problem("tidak ada apa-apa di alamat ini", kode="tidak-ada"),
    405: Problem("alamat ini tidak menerima permintaan seperti itu", kode="cara-tidak-dikenal"),
    412: Problem("sudah diubah sejak Anda melihatnya", remedy="muat ulang, lalu ulangi", kode="sudah-berubah"),
    413: Problem(
        "kiriman ini terlalu besar",
        expected="paling besar 20 MB, atau 60 MB untuk tabel yang diimpor",
        kode="berkas-terlalu-besar",
    ),
    500: Problem("kesalahan dalam program", remedy="laporkan beserta berkas kasusnya", kode="kesalahan-program"),
    503: Problem(
        "simpanan kantor sedang tidak dapat dipakai",
        remedy="coba lagi nanti, atau hubungi administrator; sebabnya tercatat dalam log server",
        kode="buku-register-ditolak",
    ),
}
_BROKEN: Final = Problem(
    "berkas kantor sedang tidak dapat dipakai",
    remedy="hubungi administrator; sebabnya tercatat dalam log server",
    kode="kantor-tidak-dapat-dipakai",
)
_FOLDERS: Final = re.compile(r"(?<![^\s`\"(])(?:[A-Za-z]:\\|/)(?:[^\s`\"/\\]+[/\\])+")
_GONE: Final = Problem(
    "paket ini tidak menghasilkan naskah itu", remedy="lihat naskahnya di halaman paket", kode="naskah-tidak-dihasilkan"
)
_WORD_FOR_PDF: Final = {"cetakan.pdf": "konsep.docx", "naskah.pdf": "naskah.zip"}
_PDF_FAULTS: Final = ("pdf-gagal", "pdf-sibuk", "program-lain-tidak-ada")
# What programs answer differently: an answer to a question that nobody asked is no wrong value.
_STATUS: Final = {
    "fakta-tidak-ditanyakan": 409,
    "nama-kasus-sudah-dipakai": 409,
    "proses-masih-berjalan": 409,
    "akun-tidak-dikenal": 404,
    "tidak-ada": 404,
    "pdf-sibuk": 503,
    _GONE.kode: 404,
}


def refusal(request: Request, status: int, error: InputError | None = None) -> Response:
    """The answer to whoever asks for something that they do not get."""
    error = error or InputError([_SAID[status]])
    if request.url.path.startswith("/api/"):
        return JSONResponse(error.to_dict(), status)
    if status == 401:
        return ask_who(request)
    problems = [_for_people(request, one) for one in error.problems]
    can_stop = status >= 500 and request.app.state.console and entrance_of(request).is_owners(key_of(request))
    word = _find_word_address(request, error)
    return HTMLResponse(rendered("ditolak.html", masalah=problems, dapat_berhenti=can_stop, word=word), status)


def _find_word_address(request: Request, error: InputError) -> str:
    """Return the relative address of the Word files of a PDF that could not be made, else nothing."""
    word = _WORD_FOR_PDF.get(request.url.path.rpartition("/")[2])
    if word is None or not any(one.kode in _PDF_FAULTS for one in error.problems):
        return ""
    return f"{word}?{request.url.query}".removesuffix("?")


def _for_people(request: Request, problem: Problem) -> Problem:
    """A problem as the pages of a package speak of it: they know no places, and no names of papers."""
    if problem.kode == _GONE.kode:
        return _GONE
    if problem.file:  # else its name would begin the sentence, with a capital
        problem = evolve(problem, file=f"berkas {problem.file}")
    if (problem.path or "`" in str(problem)) and hasattr(request.state, "person"):
        with suppress(PbjError, ValueError):  # where no package is asked for, or the rules no longer take it
            package = desk_of(request).package(int(request.path_params.get("number", "")))
            texts = (problem.message, problem.expected, problem.remedy)
            message, expected, remedy = (name_quoted(package, text) for text in texts)
            problem = evolve(problem, message=message, expected=expected, remedy=remedy)
            return evolve(problem, path=problem.path and called(package, problem.path))
    return problem


def _of_input(request: Request, error: InputError) -> Response:
    # A request names no file of the server, so a fault in one is never the caller's.
    if any(PurePath(one.file or "").is_absolute() for one in error.problems):
        return _report_office_fault(request, error)
    return refusal(request, next((_STATUS[one.kode] for one in error.problems if one.kode in _STATUS), 422), error)


def _report_office_fault(request: Request, error: InputError) -> Response:
    """Only the log has the paths. Whoever is logged in is told the file's name and line."""
    for problem in error.problems:  # its words may quote an official's number, or the values of a case
        place = ", ".join(str(part) for part in (problem.file, problem.line, problem.path) if part)
        logging.getLogger("pbj_rules").error("%s: %s; selengkapnya: `pbj check`", place or "kantor", problem.kode)
    is_known = getattr(request.state, "person", None) or entrance_of(request).is_owners(key_of(request))
    details = map(_hide_folders, error.problems) if is_known else ()
    is_told = is_known and isinstance(error, EvaluationError)  # no outage, so waiting will not help
    return refusal(request, 503, InputError(details if is_told else (*details, _BROKEN)))


def _hide_folders(problem: Problem) -> Problem:
    file = PurePath(problem.file or "")

    def hide(text: str) -> str:
        for folder in file.parents[:-1] if file.is_absolute() else ():  # these may have spaces
            text = text.replace(f"{folder}{os.sep}", "")
        return _FOLDERS.sub("", text)

    message, expected, remedy = map(hide, (problem.message, problem.expected, problem.remedy))
    return evolve(problem, file=file.name or None, message=message, expected=expected, remedy=remedy)


def _report_outage(request: Request, error: StoreUnavailableError) -> Response:
    """Only the log names the store: nobody can be authenticated now."""
    logging.getLogger("pbj_rules").error("%s", error)
    said = _SAID[503]
    if isinstance(error, MissingStoreError):  # waiting does not help
        remedy = f"hubungi administrator: {error.problems[0].remedy}"
        said = evolve(said, message=f"{said.message}, karena tidak ditemukan", remedy=remedy)
    answer = refusal(request, 503, InputError([said]))
    answer.headers["Retry-After"] = "30"
    return answer


async def _refuse_act(request: Request, error: NotAllowedError) -> Response:
    """Where a reason would do, a page asks for it; the editor's script asks by itself."""
    needs = error if isinstance(error, ReasonRequiredError) else None
    if not request.url.path.startswith("/api/"):
        if "application/json" in request.headers.get("accept", ""):
            message = " ".join(describe_problem(evolve(one, expected="")) for one in error.problems)
            return JSONResponse({"salah": message, "atas_nama": needs.actors if needs else None}, 403)
        if needs is not None:
            return await run_in_threadpool(ask_reason, request, needs, await read_form(request))
    return refusal(request, 403, InputError(error.problems))


def _of_values(request: Request, error: RequestValidationError) -> Response:
    """What an address or a form holds that is none of its values."""
    places = [".".join(map(str, one["loc"][1:])) for one in error.errors() if one["loc"][0] != "path"]
    if not places:
        return refusal(request, 404)
    return refusal(request, 422, InputError(Problem("isian ini tidak sesuai", path=place) for place in places))


def _of_stale(request: Request, error: StaleError) -> Response:
    """Who changed it, when and how; what was changed several times is told once, as it is now."""
    told: dict[str, Problem] = {}
    for change in error.changes:
        if change.issued:
            told.setdefault(change.issued, _changed(change, f"menerbitkan naskah `{change.issued}`"))
        for place, (_, now) in change.values.items():
            is_empty = now in (None, "", [], {})
            what = "mengosongkannya" if is_empty else f"mengubahnya menjadi “{format_value('', now)}”"
            told.setdefault(place, _changed(change, what, place))
    return refusal(request, 412, InputError(told.values()) if told else None)


def _changed(change: Change, what: str, place: str = "") -> Problem:
    return evolve(_SAID[412], message=f"{change.who} {what} pada {moment(change.when)}", path=place)


REFUSALS: Final[dict[Any, Any]] = {
    InputError: _of_input,
    OfficeError: _report_office_fault,
    StoreUnavailableError: _report_outage,
    RequestValidationError: _of_values,
    HTTPException: lambda request, error: refusal(request, error.status_code),
    UnknownPackageError: lambda request, _: refusal(request, 404),
    StaleError: _of_stale,
    ClientDisconnect: lambda request, _: refusal(request, 400),
    UnicodeEncodeError: lambda request, _: refusal(request, 400),  # half a character, which only a broken form brings
    NotAllowedError: _refuse_act,
    UnknownPersonError: lambda request, _: refusal(request, 401),
    Exception: lambda request, _: refusal(request, 500),
}
