"""The API's description for programs, OpenAPI 3.1. Cases, results and refusals are those of `pbj schema`."""

from __future__ import annotations

from http import HTTPStatus
from typing import Any, Final

from fastapi import FastAPI
from fastapi.routing import APIRoute

from pbj_rules.app.web.components import list_components
from pbj_rules.app.web.prefix import PREFIX
from pbj_rules.app.web.reasons import PARAMETERS
from pbj_rules.app.web.schema_parts import TEXT, Schema, refer_to
from pbj_rules.office.parts import OfficeParts

__all__ = [
    "BINARY",
    "OUTAGE",
    "READING",
    "SENDING",
    "WORD",
    "WRITING",
    "description",
    "gives",
    "gives_file",
    "name_operation",
    "takes",
]

WORD: Final = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
BINARY: Final = {"schema": {"type": "string", "format": "binary"}}
_JSON: Final = "application/json"
_REVISION: Final = {"ETag": {"description": "revisinya, untuk If-Match", "required": True, "schema": TEXT}}
# Answers give these ids as text, so paths take them as text.
_TEXT_IDS: Final = ("kasus", "usulan")
_ID: Final = {"type": "string", "pattern": "^[0-9]+$"}
_Responses = dict[int | str, dict[str, Any]]


def gives(schema: str | Schema, status: int = 200) -> _Responses:
    """What a call answers where nothing is wrong: a component by its name, or a schema."""
    content = refer_to(schema) if isinstance(schema, str) else schema
    headers = {"headers": _REVISION} if schema == "paket" else {}
    return {status: {"description": HTTPStatus(status).phrase, "content": {_JSON: {"schema": content}}, **headers}}


def gives_file(*media_types: str) -> _Responses:
    """The same for a download."""
    named = {"Content-Disposition": {"description": "nama berkasnya", "required": True, "schema": TEXT}}
    return {200: {"description": "OK", "content": dict.fromkeys(media_types, BINARY), "headers": named}}


def takes(schema: str | Schema) -> dict[str, Any]:
    """What a call is sent."""
    content = refer_to(schema) if isinstance(schema, str) else schema
    return {"requestBody": {"required": True, "content": {_JSON: {"schema": content}}}}


def _refuses(*statuses: int) -> _Responses:
    return {status: gives("kesalahan", status)[status] for status in statuses}


OUTAGE: Final = _refuses(421, 500, 503)
READING: Final = OUTAGE | _refuses(401, 403, 404, 422)
SENDING: Final = READING | _refuses(400, 413)
WRITING: Final = SENDING | _refuses(409, 412)


def name_operation(route: APIRoute) -> str:
    """Return the operationId: the route's name in camel case. Generated clients depend on it."""
    first, *others = route.name.split("_")
    return first + "".join(map(str.capitalize, others))


def description(app: FastAPI, office: OfficeParts) -> dict[str, Any]:
    """The calls of the application, for the cases of an office."""
    described = app.openapi()
    components = {**described["components"], "schemas": list_components(office.engine.schema())}
    paths = {
        path: {method: _complete_parameters(call, method, path) for method, call in calls.items()}
        for path, calls in described["paths"].items()
    }
    servers = {"servers": [{"url": PREFIX.get()}]} if PREFIX.get() else {}
    return {**described, **servers, "paths": paths, "components": components}


def _complete_parameters(call: dict[str, Any], method: str, path: str) -> dict[str, Any]:
    parameters = [
        {**one, "schema": _ID} if one["in"] == "path" and one["name"] in _TEXT_IDS else one
        for one in call.get("parameters", ())
    ]
    if method != "get" and "/kasus" in path:
        parameters += (
            {"name": name, "in": "query", "description": text, "schema": TEXT} for name, text in PARAMETERS.items()
        )
    return {**call, "parameters": parameters}
