"""Kasus yang dijawab lewat HTTP: `uvicorn fastapi_app:app`."""

import logging
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from sqlite3 import Connection
from typing import Annotated, Any

from basis_data import NotStoredError, load, register, save, transaction
from fastapi import Body, Depends, FastAPI, Response
from fastapi.responses import JSONResponse

from pbj_rules import Case, InputError, Office, OfficeError, Offices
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


def keep(database: Connection, office: Office, case: Case) -> dict[str, Any]:
    save(database, office.name, case.kasus, case.to_dict())
    return {"pertanyaan": [question.to_dict() for question in office.engine.questions(case)]}


@app.put("/{office}/{name}")
def begin(office: Opened, name: str, file: dict[str, Any]) -> dict[str, Any]:
    with transaction() as database:
        return keep(database, office, office.engine.read({**file, "kasus": name}))


@app.post("/{office}/{name}/jawaban")
def answer(office: Opened, name: str, fakta: Annotated[str, Body()], nilai: Annotated[Any, Body()]) -> dict[str, Any]:
    with transaction() as database:
        return keep(database, office, office.engine.answer(load(database, office.name, name), fakta, nilai))


@app.post("/{office}/{name}/naskah")
def papers(office: Opened, name: str) -> Response:
    return Response(WORKERS.submit(issue, office.name, name).result(), media_type="application/zip")


def issue(office: str, name: str) -> bytes:
    with transaction() as database:
        file = load(database, office, name)
        made = OFFICES[office].render(file, final=True, numbers=register(database, office))
    return bundle({paper.name: paper.content for paper in made})
