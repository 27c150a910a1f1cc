"""Kasus yang dijawab lewat HTTP: `uvicorn fastapi_app:app`."""

import json
import logging
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from sqlite3 import Connection
from typing import Annotated, Any

from basis_data import NotStoredError, load, load_records, register, save, save_records, transaction
from fastapi import Body, Depends, FastAPI, Query, Response
from fastapi.responses import JSONResponse

from pbj_rules import Case, InputError, Office, OfficeError, Offices, Paper, PreparedCase, with_values
from pbj_rules.documents import bundle

OFFICES = Offices(Path(__file__).parent)
WORKERS = ProcessPoolExecutor(max_tasks_per_child=1000)  # which are then spawned, not forked


def report_fault(_request: object, error: OfficeError) -> JSONResponse:
    logging.getLogger(__name__).error("%s", error)  # it names the server's files
    return JSONResponse("kantor sedang tidak dapat dipakai", status_code=503)


REFUSALS: dict[Any, Any] = {
    OfficeError: report_fault,
    InputError: lambda _, error: JSONResponse(error.to_dict(), status_code=422),
    NotStoredError: lambda _, error: JSONResponse(str(error), status_code=404),
}
app = FastAPI(exception_handlers=REFUSALS)


def opened(office: str) -> Office:
    if office not in OFFICES:
        raise NotStoredError(office)
    return OFFICES[office]


Opened = Annotated[Office, Depends(opened)]


def prepare(database: Connection, office: Office, name: str, case: Case | dict[str, Any]) -> PreparedCase:
    """This application keeps the register, so the office's own store is never opened."""
    records = load_records(database, office.name, name)
    return office.prepare(case, issued=records, numbers=register(database, office.name))


def keep(database: Connection, office: Office, name: str, case: Case | dict[str, Any]) -> dict[str, Any]:
    prepared = prepare(database, office, name, case)
    save(database, office.name, name, prepared.typed.to_dict())
    questions = [question.to_dict() for question in office.engine.questions(prepared.typed)]
    return {"pertanyaan": questions, "peringatan": prepared.result.peringatan}


def describe(paper: Paper) -> dict[str, Any]:
    warnings = [warning.to_dict() for warning in paper.peringatan]
    return {"id": paper.id, "berkas": paper.name, "nomor": paper.nomor, "peringatan": warnings}


@app.put("/{office}/{name}")
def begin(office: Opened, name: str, file: dict[str, Any]) -> dict[str, Any]:
    with transaction() as database:
        return keep(database, office, name, {**file, "kasus": name})


@app.post("/{office}/{name}/jawaban")
def answer(office: Opened, name: str, fakta: Annotated[str, Body()], nilai: Annotated[Any, Body()]) -> dict[str, Any]:
    with transaction() as database:
        case = office.engine.answer(load(database, office.name, name), fakta, nilai)
        return keep(database, office, name, case)


@app.patch("/{office}/{name}")
def edit(office: Opened, name: str, values: dict[str, Any]) -> dict[str, Any]:
    """Set values and reasons by their paths. `isian.ID.koreksi` begins the correction of an issued paper."""
    with transaction() as database:
        file = with_values(load(database, office.name, name), values)
        return keep(database, office, name, {**file, "kasus": name})


@app.get("/{office}/{name}/naskah")
def preview(office: Opened, name: str) -> list[dict[str, Any]]:
    with transaction() as database:
        prepared = prepare(database, office, name, load(database, office.name, name))
    return [describe(paper) for paper in prepared.render()]  # drafts ask for no number, so they need no lock


@app.get("/{office}/{name}/naskah/{paper}")
def download(office: Opened, name: str, paper: str) -> Response:
    """An issued paper comes back as it was issued, whatever the case says now."""
    with transaction() as database:
        prepared = prepare(database, office, name, load(database, office.name, name))
    return Response(prepared.render([paper])[0].content, media_type="application/octet-stream")


@app.post("/{office}/{name}/naskah")
def papers(office: Opened, name: str, hanya: Annotated[list[str] | None, Query()] = None) -> Response:
    """A refusal is a 422 with all problems. The client shows them, PATCHes each `tempat`, and posts again."""
    return Response(WORKERS.submit(issue, office.name, name, hanya).result(), media_type="application/zip")


def issue(office: str, name: str, only: list[str] | None) -> bytes:
    with transaction() as database:
        prepared = prepare(database, OFFICES[office], name, load(database, office, name))
        made = prepared.render(only, final=True)
        save_records(database, office, name, made)
    files = {paper.name: paper.content for paper in made}
    files["naskah.json"] = json.dumps([describe(paper) for paper in made]).encode()
    return bundle(files)
