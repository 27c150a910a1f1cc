"""The reasons that a request declares, and the page that asks for a missing one and then repeats the request."""

from __future__ import annotations

from typing import Final

from fastapi import Request, Response
from starlette.datastructures import FormData, UploadFile

from pbj_rules.app.packages.refusals import ReasonRequiredError
from pbj_rules.app.permissions.access import LONGEST_REASON, Reasons
from pbj_rules.app.web.forms import read_form
from pbj_rules.app.web.rendering import page

__all__ = ["PARAMETERS", "ask_reason", "read_reasons"]

PARAMETERS: Final = {
    "atas_nama": "pelaku yang diwakili, dipisah koma: `seharusnya` dari kesalahan `perlu-atas-nama`",
    "alasan_wakil": "mengapa pelaku itu diwakili",
}
_IN_FORM: Final = "beralasan"  # in the query: the form has the reasons. Other forms are left for their routes to read


async def read_reasons(request: Request) -> Reasons:
    """Return the reasons of a program's query or of a repeated form. Raises InputError."""
    query = request.query_params
    given = await read_form(request) if _IN_FORM in query else query
    actors = tuple(actor.strip() for text in given.getlist("atas_nama") for actor in str(text).split(","))
    return Reasons(actors, str(given.get("alasan_wakil", "")))


def ask_reason(request: Request, error: ReasonRequiredError, form: FormData) -> Response:
    """Return the page that asks for the reason, with all that the refused form held."""
    sent = [(name, value) for name, value in form.multi_items() if name not in PARAMETERS]
    target, number = request.url.include_query_params(**{_IN_FORM: 1}), request.path_params.get("number")
    return page(
        request,
        "alasan.html",
        403,
        perlu=error,
        alasan=request.state.desk.reasons,
        batas=LONGEST_REASON,
        tujuan=f"{target.path}?{target.query}",
        kembali=f"/paket/{number}" if number else "/",
        kiriman=[(name, value) for name, value in sent if isinstance(value, str)],
        berkas=[(name, value.filename) for name, value in sent if isinstance(value, UploadFile) and value.filename],
    )
