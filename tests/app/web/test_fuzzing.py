"""Requests drawn from the API's own description: none breaks the server, and every answer is one that it describes."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

import pytest
import schemathesis
from hypothesis import HealthCheck, given, settings
from schemathesis.specs.openapi.checks import positive_data_acceptance
from starlette.testclient import TestClient

from pbj_rules.app.desk import Desk
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.support.trials import scale

BEGUN = {"kasus": "prakualifikasi-1", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": {"jumlah_peserta": 5}}
TEXT = {"type": "string", "pattern": "^[A-Za-z ]{1,40}$"}
# What is there, which chance alone hardly ever meets.
PARAMETERS = {"kasus": {"enum": [1, 2, 3]}, "paper": {"enum": ["ba-evaluasi-kualifikasi", "bapp"]}}
FACTS = ("jumlah_peserta", "jumlah_lulus")
PLACES = ("paket.nama", "paket.pagu", "fakta.jumlah_lulus", "isian.ba-evaluasi-kualifikasi.tempat", "isian.bapp[2]")


def record(required: tuple[str, ...] = (), **values: Any) -> dict[str, Any]:
    return {"type": "object", "properties": values, "required": required, "additionalProperties": False}


BODIES = {
    "/api/kasus": record(
        ("kasus", "sop", "tanggal"),
        kasus=TEXT,
        sop={"enum": ["prakualifikasi", "tender-seleksi"]},
        tanggal={"type": "string", "format": "date"},
        paket=record(nama=TEXT, pagu={"type": "integer", "minimum": 1}),
        fakta=record(jumlah_peserta={"type": "integer"}),
    ),
    "/api/kasus/{kasus}": record(**{place: {} for place in PLACES}),
    "/api/kasus/{kasus}/jawaban": record(("fakta", "nilai"), fakta={"enum": FACTS}, nilai={}),
}


def aimed(described: dict[str, Any]) -> dict[str, Any]:
    """The API's description, narrowed to requests about what is there."""
    narrowed = deepcopy(described)
    for address, path in narrowed["paths"].items():
        for operation in path.values():
            for parameter in operation.get("parameters", ()):
                parameter["schema"] = PARAMETERS.get(parameter["name"], parameter["schema"])
            if "requestBody" in operation and address in BODIES:
                operation["requestBody"]["content"]["application/json"]["schema"] = BODIES[address]
    return narrowed


@pytest.mark.parametrize("key", [KEY, ""], ids=["with a key", "without"])
@pytest.mark.parametrize("requests", [60, pytest.param(scale(1_000, 10_000), marks=pytest.mark.lama)])
@pytest.mark.usefixtures("own_folder")
def test_no_request_breaks_the_server(desk: Desk, key: str, requests: int) -> None:
    app = create_app(desk, names=["testserver"])  # where calls are repeated without their key
    program = TestClient(app, ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    program.post("/api/kasus", json=BEGUN)
    described = program.get("/api/openapi.json").json()
    schemas = [schemathesis.openapi.from_dict(aimed(described))]
    described["components"]["schemas"]["kasus"] = {"type": "object"}  # whole cases take several times as long to draw
    schemas.append(schemathesis.openapi.from_dict(described))
    for schema in schemas:
        schema.app = app
    every = [one.ok() for schema in schemas for one in schema.get_all_operations()]
    operations = [one for one in every if one.path != "/api/sehat"]  # of which there is only one request

    for operation in operations:

        @settings(
            max_examples=max(1, requests // len(operations)),
            deadline=None,
            database=None,
            suppress_health_check=[*HealthCheck],
        )
        @given(operation.as_strategy())
        def ask(case: schemathesis.Case) -> None:
            # Its own limit of ten seconds says how busy the machine is.
            answer = case.call(base_url=ADDRESS, headers={"Authorization": f"Bearer {key}"}, timeout=600)
            # A schema cannot say which facts are asked, nor what a place may hold: such a value may be refused.
            case.validate_response(answer, excluded_checks=[positive_data_acceptance])
            assert key or answer.status_code in (200, 401, 404, 405)

        ask()
