"""The progress of background jobs: `run_page` for a route that gives a page, `start_job` for one beneath /api."""

from __future__ import annotations

import json
import logging
from collections.abc import Callable
from concurrent.futures import wait
from copy import copy
from functools import partial
from typing import Any, Final

from fastapi import APIRouter, Request, Response
from fastapi.responses import JSONResponse, RedirectResponse

from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.app.web.access import SignedIn, entrance_of
from pbj_rules.app.web.describing import READING, gives
from pbj_rules.app.web.refusing import REFUSALS, refusal
from pbj_rules.app.web.rendering import page
from pbj_rules.app.web.schema_parts import (
    refer_to,
)
from pbj_rules.errors import InputError, reraise_outage
from pbj_rules.runtime.jobs import MAX_RUNNING, Job, Report, ignore_progress
from pbj_rules.runtime.logs import describe_defect
from pbj_rules.store.shared.jobs import JobBoard, PublishedJob

__all__ = ["JOB", "ROUTES", "run_page", "start_job"]

ROUTES: Final = APIRouter()
JOB: Final = refer_to("proses")
_WAIT_SECONDS: Final = 2
_Respond = Callable[[Job], Response]


def run_page(request: Request, title: str, work: Callable[[Report], Response]) -> Response:
    """Return the work's response, or send a browser to the progress page if it takes long.

    The response is then shown at another address, so its forms need an ``action``.
    """
    if "text/html" not in request.headers.get("accept", ""):  # a script would not reload the progress page
        return work(ignore_progress)
    job = _start(request, title, work, _copy_response)
    if not wait([job.outcome], _WAIT_SECONDS).done:
        return RedirectResponse(f"/proses/{job.id}", 303)
    request.app.state.jobs.forget(job)
    return _copy_response(job)


def start_job(request: Request, work: Callable[[Report], dict[str, Any]]) -> Response:
    """Answer 202 with the address at which a program follows the work."""
    job = _start(request, "", work, _describe_outcome)
    return JSONResponse(_describe(job), 202, {"Location": f"/api/proses/{job.id}"})


@ROUTES.get("/proses/{job}", include_in_schema=False)
def show_progress(request: Request, _: SignedIn, job: str) -> Response:
    found = _find(request, job, _copy_response)
    if isinstance(found, Response):
        return found
    answer = page(request, "proses.html", proses=found)
    answer.headers.update({"Refresh": str(_WAIT_SECONDS), "Cache-Control": "no-store"})
    return answer


@ROUTES.get("/api/proses/{job}", responses=gives(JOB) | READING)
def read_job(request: Request, _: SignedIn, job: str) -> Response:
    """Return the progress of one of the caller's jobs, and at its end `hasil` or `kesalahan`."""
    found = _find(request, job, _describe_outcome)
    return found if isinstance(found, Response) else JSONResponse(_describe(found))


def _name_owner(request: Request) -> str:
    """Pages and programs get different kinds of result, so neither finds the other's jobs."""
    return f"{'api' if request.url.path.startswith('/api/') else 'page'}/{request.state.person.login}"


def _open_board(request: Request) -> JobBoard | None:
    """A file has one server, whose jobs stay in memory."""
    store = entrance_of(request).store
    return None if store.is_file else JobBoard(store)


def _start(request: Request, title: str, work: Callable[[Report], object], respond: _Respond) -> Job:
    if board := _open_board(request):
        job = board.start(_name_owner(request), title, work, partial(_pack_answer, request, respond))
    else:
        job = request.app.state.jobs.start(_name_owner(request), title, work)
    if job is None:
        message = f"{MAX_RUNNING} proses Anda masih berjalan"
        raise InputError.of(message, remedy="tunggu sampai ada yang selesai", kode="proses-masih-berjalan")
    return job


def _find(request: Request, job: str, respond: _Respond) -> Job | PublishedJob | Response:
    """Return a running job, or the answer of a finished one."""
    if board := _open_board(request):
        if published := board.find(_name_owner(request), job):
            return published if published.result is None else _unpack_answer(published.result)
    elif isinstance(found := request.app.state.jobs.find(_name_owner(request), job), Job):
        return respond(found) if found.outcome.done() else found
    message = "proses ini tidak ada lagi: sudah lama selesai, atau server dimulai ulang"
    raise InputError.of(message, remedy="periksa hasilnya, dan ulangi bila perlu", kode="tidak-ada")


def _copy_response(job: Job) -> Response:
    response: Response = copy(job.outcome.result())
    response.raw_headers = list(response.raw_headers)  # middleware edits them, and a reload sends them again
    return response


def _describe(job: Job | PublishedJob) -> dict[str, Any]:
    step, done, total = job.progress
    return {"id": job.id, "keadaan": "berjalan", "langkah": step, "sudah": done, "jumlah": total}


def _describe_outcome(job: Job) -> Response:
    try:
        outcome = {"keadaan": "selesai", "sudah": job.progress[2], "hasil": job.outcome.result()}
    except (InputError, NotAllowedError) as error:
        reraise_outage(error)
        outcome = {"keadaan": "gagal", "kesalahan": InputError(error.problems).to_dict()["kesalahan"]}
    return JSONResponse(_describe(job) | outcome)


def _pack_answer(request: Request, respond: _Respond, job: Job) -> bytes:
    """Return a finished job's response, or its refusal, as a line of JSON followed by the body."""
    try:
        answer = respond(job)
    except NotAllowedError as error:  # its handler would read the form again
        answer = refusal(request, 403, InputError(error.problems))
    except Exception as error:
        kind = next(one for one in type(error).__mro__ if one in REFUSALS)
        if kind is Exception:
            logging.getLogger("pbj_rules").error("Proses %s gagal\n%s", job.id, describe_defect(error))
        answer = REFUSALS[kind](request, error)
    return json.dumps([answer.status_code, dict(answer.headers)]).encode() + b"\n" + answer.body


def _unpack_answer(packed: bytes) -> Response:
    head, _, body = packed.partition(b"\n")
    return Response(body, *json.loads(head))
