"""The API's description for programs, OpenAPI 3.1. Cases, results and refusals are those of `pbj schema`."""

from __future__ import annotations

from http import HTTPStatus
from typing import Any, Final

from fastapi import FastAPI

from pbj_rules.app.web.reasons import PARAMETERS
from pbj_rules.office.model import Office
from pbj_rules.office.schemas import answers

__all__ = ["OUTAGE", "READING", "WORD", "WRITING", "description", "gives", "takes"]

WORD: Final = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
_JSON: Final = "application/json"
_TEXT: Final = {"type": "string"}
_PAPER: Final = {
    "id": _TEXT,
    "judul": _TEXT,
    "keadaan": {"enum": ["konsep", "siap", "terbit"]},
    "kosong": {"type": "array", "items": _TEXT},
}


def _named(schema: str) -> dict[str, Any]:
    return {"$ref": f"#/components/schemas/{schema}"}


def _object(properties: dict[str, Any], **optional: Any) -> dict[str, Any]:
    return {"type": "object", "properties": properties | optional, "required": [*properties]}


_SKIPPED: Final = {
    "description": "pemeriksaan yang menahan naskah bila gagal, tetapi tidak dapat dijalankan",
    "type": "array",
    "items": _object({"id": _TEXT, "kurang": {"type": "array", "items": _TEXT}, "pesan": _TEXT}),
}
_REPEAT: Final = _object({"nomor": _TEXT, "unit": _TEXT, "sederet": {"type": "boolean"}})
_CHANGED: Final = _object(dict.fromkeys(("tempat", "judul", "terbit", "kini"), _TEXT))
_PENDING: Final = _object(
    dict.fromkeys(("naskah", "sebutan", "nomor"), _TEXT)
    | {"dimulai": {"type": "boolean"}, "perubahan": {"type": "array", "items": _CHANGED}}
)
_PACKAGE: Final = _object(
    {
        "id": _TEXT,
        "kasus": _named("kasus"),
        "hasil": _named("hasil"),
        "pertanyaan": _named("pertanyaan"),
        "naskah": {
            "type": "array",
            "items": _object(
                _PAPER,
                nomor=_TEXT,
                usulan={"type": "array", "items": _TEXT},
                kode=_TEXT,
                tak_terperiksa=_SKIPPED,
                nomor_ganda=_REPEAT,
                nilai_contoh={"type": "array", "items": _TEXT},
            ),
        },
        "revisi": {"type": "integer"},
        "aturan": _object({"sidik": _TEXT, "ada_yang_baru": {"type": "boolean"}}),
    },
    dirahasiakan={"type": "array", "items": _TEXT},
    ditutup=_TEXT,
    temuan_dihitung=_TEXT,
    koreksi_tertunda={"type": "array", "items": _PENDING},
    peringatan={"type": "array", "items": _TEXT},
)


def gives(schema: str | dict[str, Any], status: int = 200) -> dict[int | str, dict[str, Any]]:
    """What a call answers where nothing is wrong: a component by its name, or a schema."""
    content = _named(schema) if isinstance(schema, str) else schema
    return {status: {"description": HTTPStatus(status).phrase, "content": {_JSON: {"schema": content}}}}


def takes(schema: str | dict[str, Any]) -> dict[str, Any]:
    """What a call is sent."""
    content = _named(schema) if isinstance(schema, str) else schema
    return {"requestBody": {"required": True, "content": {_JSON: {"schema": content}}}}


def _refuses(*statuses: int) -> dict[int | str, dict[str, Any]]:
    return {status: gives("kesalahan", status)[status] for status in statuses}


OUTAGE: Final = _refuses(503)
READING: Final = OUTAGE | _refuses(401, 403, 404, 421, 422)
WRITING: Final = READING | _refuses(409, 412, 413)


def description(app: FastAPI, office: Office) -> dict[str, Any]:
    """The calls of the application, for the cases of an office."""
    described = app.openapi()
    schemas = {name.removesuffix(".schema.json"): schema for name, schema in answers().items()}
    schemas |= {"kasus": office.engine.schema(), "paket": _PACKAGE}
    used = ("kasus", "hasil", "pertanyaan", "kesalahan", "jadwal", "paket")
    components = {**described["components"], "schemas": {name: schemas[name] for name in used}}
    paths = {
        path: {
            method: _add_reasons(call) if method != "get" and "/kasus" in path else call
            for method, call in calls.items()
        }
        for path, calls in described["paths"].items()
    }
    return {**described, "paths": paths, "components": components}


def _add_reasons(call: dict[str, Any]) -> dict[str, Any]:
    reasons = ({"name": name, "in": "query", "description": text, "schema": _TEXT} for name, text in PARAMETERS.items())
    return {**call, "parameters": [*call.get("parameters", ()), *reasons]}
