"""The progress of background jobs: `run_page` for a route that gives a page, `start_job` for one beneath /api."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import wait
from copy import copy
from typing import Any, Final

from fastapi import APIRouter, Request, Response
from fastapi.responses import JSONResponse, RedirectResponse

from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.app.web.access import SignedIn
from pbj_rules.app.web.describing import READING, gives
from pbj_rules.app.web.rendering import page
from pbj_rules.app.web.schema_parts import (
    refer_to,
)
from pbj_rules.errors import InputError, reraise_outage
from pbj_rules.runtime.jobs import MAX_RUNNING, Job, Report, ignore_progress

__all__ = ["JOB", "ROUTES", "run_page", "start_job"]

ROUTES: Final = APIRouter()
JOB: Final = refer_to("proses")
_WAIT_SECONDS: Final = 2


def run_page(request: Request, title: str, work: Callable[[Report], Response]) -> Response:
    """Return the work's response, or send a browser to the progress page if it takes long.

    The response is then shown at another address, so its forms need an ``action``.
    """
    if "text/html" not in request.headers.get("accept", ""):  # a script would not reload the progress page
        return work(ignore_progress)
    job = _start(request, title, work)
    if not wait([job.outcome], _WAIT_SECONDS).done:
        return RedirectResponse(f"/proses/{job.id}", 303)
    request.app.state.jobs.forget(job)
    return _get_response(job)


def start_job(request: Request, work: Callable[[Report], dict[str, Any]]) -> Response:
    """Answer 202 with the address at which a program follows the work."""
    job = _start(request, "", work)
    return JSONResponse(_describe(job), 202, {"Location": f"/api/proses/{job.id}"})


@ROUTES.get("/proses/{job}", include_in_schema=False)
def show_progress(request: Request, _: SignedIn, job: str) -> Response:
    found = _find(request, job)
    if found.outcome.done():
        return _get_response(found)
    answer = page(request, "proses.html", proses=found)
    answer.headers.update({"Refresh": str(_WAIT_SECONDS), "Cache-Control": "no-store"})
    return answer


@ROUTES.get("/api/proses/{job}", responses=gives(JOB) | READING)
def read_job(request: Request, _: SignedIn, job: str) -> Response:
    """Return the progress of one of the caller's jobs, and at its end `hasil` or `kesalahan`."""
    return JSONResponse(_describe(_find(request, job)))


def _name_owner(request: Request) -> str:
    """Pages and programs get different kinds of result, so neither finds the other's jobs."""
    return f"{'api' if request.url.path.startswith('/api/') else 'page'}/{request.state.person.login}"


def _start(request: Request, title: str, work: Callable[[Report], object]) -> Job:
    job: Job | None = request.app.state.jobs.start(_name_owner(request), title, work)
    if job is None:
        message = f"{MAX_RUNNING} proses Anda masih berjalan"
        raise InputError.of(message, remedy="tunggu sampai ada yang selesai", kode="proses-masih-berjalan")
    return job


def _find(request: Request, job: str) -> Job:
    found: Job | None = request.app.state.jobs.find(_name_owner(request), job)
    if found is None:
        message = "proses ini tidak ada lagi: sudah lama selesai, atau server dimulai ulang"
        raise InputError.of(message, remedy="periksa hasilnya, dan ulangi bila perlu", kode="tidak-ada")
    return found


def _get_response(job: Job) -> Response:
    response: Response = copy(job.outcome.result())
    response.raw_headers = list(response.raw_headers)  # middleware edits them, and a reload sends them again
    return response


def _describe(job: Job) -> dict[str, Any]:
    is_done, (step, done, total) = job.outcome.done(), job.progress
    state = {"id": job.id, "keadaan": "berjalan", "langkah": step, "sudah": done, "jumlah": total}
    try:
        return {**state, "keadaan": "selesai", "sudah": total, "hasil": job.outcome.result()} if is_done else state
    except (InputError, NotAllowedError) as error:
        reraise_outage(error)
        return {**state, "keadaan": "gagal", "kesalahan": InputError(error.problems).to_dict()["kesalahan"]}
