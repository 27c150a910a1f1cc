"""Refuses a query of the API that would be answered as if a filter had not been given."""

from __future__ import annotations

from typing import Any

from fastapi import Request
from fastapi.concurrency import run_in_threadpool

from pbj_rules.app.web.access import who_asks
from pbj_rules.app.web.reasons import PARAMETERS
from pbj_rules.errors import InputError
from pbj_rules.inputs.shapes import nearest, shown

__all__ = ["require_known_query"]


async def require_known_query(request: Request) -> None:
    """Raise InputError for an unknown parameter of a call that takes some, or for a `hanya` that names no paper."""
    route = request.scope["route"]
    if not request.query_params or not route.path.startswith("/api/"):
        return
    try:
        _validate_query(request, _list_parameters(route.dependant))
    except InputError:
        if await run_in_threadpool(who_asks, request) is not None:  # a stranger is told only to sign in
            raise


def _validate_query(request: Request, known: list[str]) -> None:
    for name in request.query_params if known else ():
        if name not in known and name not in PARAMETERS:
            message, expected = f"parameter {shown(name)} tidak dikenal", "salah satu dari " + ", ".join(known)
            raise InputError.of(message, expected=expected, remedy=nearest(name, known), kode="kunci-tidak-dikenal")
    papers = request.query_params.getlist("hanya")
    if papers and not "".join(papers).strip(", "):
        remedy = "sebutkan id naskahnya, atau hapus `hanya`"
        raise InputError.of("tidak ada naskah yang disebut", path="hanya", remedy=remedy, kode="teks-kosong")


def _list_parameters(dependant: Any) -> list[str]:
    """Return the names that a route and its dependencies declare."""
    names = [parameter.alias for parameter in dependant.query_params]
    for dependency in dependant.dependencies:
        names += _list_parameters(dependency)
    return names
