"""Validates every answer beneath /api against the OpenAPI description, whichever test asked for it."""

import json
import re
from functools import cache
from types import SimpleNamespace

from jsonschema_rs import Draft202012Validator
from starlette.datastructures import Headers

from pbj_rules.app.web.describing import description

JSON = "application/json"
_DESCRIBED = {}


def validate_answers(app):
    """Make an application raise on an answer that is not described. `app.state.validated` collects the others."""
    inner, validated = app.build_middleware_stack(), set()

    async def handle(scope, receive, send):
        if scope["type"] != "http" or not scope["path"].startswith("/api/"):
            return await inner(scope, receive, send)
        start, chunks = {}, []

        async def send_validated(message):
            if message["type"] == "http.response.start":
                start.update(message)
            chunks.append(message.get("body", b""))
            if message["type"] == "http.response.body" and not message.get("more_body"):
                answer = start["status"], Headers(raw=start["headers"]), b"".join(chunks)
                validated.add((validate_answer(app, scope["method"], scope["path"], *answer), start["status"]))
            await send(message)

        return await inner(scope, receive, send_validated)

    app.middleware_stack, app.state.validated = handle, validated
    return app


def validate_answer(app, method, path, status, headers, body):
    """Return the operationId; None for a request that is no operation, whose refusal is validated too."""
    if not _DESCRIBED:
        # Case files differ by office, and a stored one may follow older rules: test_description.py validates them.
        office = SimpleNamespace(engine=SimpleNamespace(schema=lambda: {"type": "object"}))
        _DESCRIBED.update(_close(json.loads(json.dumps(description(app, office)))))
    told, operation = f"{method} {path} answered {status}", _find_operation(method.lower(), path)
    if 300 <= status < 400 or (operation is None and status < 400):
        return None
    answers = (
        operation["responses"]
        if operation
        else {str(status): _DESCRIBED["paths"]["/api/sehat"]["get"]["responses"]["503"]}
    )
    assert str(status) in answers, f"{told}, which is not described"
    described, kind = answers[str(status)], headers["content-type"].partition(";")[0]
    assert kind in {one.partition(";")[0] for one in described["content"]}, f"{told} as {kind}"
    assert all(name in headers for name, one in described.get("headers", {}).items() if one["required"]), told
    if kind == JSON:
        errors = _compile(json.dumps(described["content"][JSON]["schema"])).iter_errors(json.loads(body))
        problems = [f"{one.instance_path}: {one.message[-300:]}" for one in errors]
        assert not problems, f"{told}: {problems[:5]}"
    return operation and operation["operationId"]


def _find_operation(method, path):
    found = (calls[method] for pattern, calls in _list_routes() if method in calls and pattern.fullmatch(path))
    return next(found, None)


@cache
def _list_routes():
    return [(re.compile(re.sub(r"{\w+}", "[^/]+", path)), calls) for path, calls in _DESCRIBED["paths"].items()]


@cache
def _compile(schema):
    return Draft202012Validator({**json.loads(schema), "components": _DESCRIBED["components"]})


def _close(part):
    """The description leaves room for later keys; here a key that it does not name is an error."""
    if isinstance(part, list):
        return [_close(one) for one in part]
    if not isinstance(part, dict):
        return part
    closed = {"additionalProperties": False} if part.get("type") == "object" and "properties" in part else {}
    return closed | {key: _close(one) for key, one in part.items()}
