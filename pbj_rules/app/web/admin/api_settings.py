"""The office's profile in the API."""

from __future__ import annotations

from base64 import b64decode
from typing import Annotated, Any, Final

from fastapi import APIRouter, Request
from fastapi.responses import JSONResponse

from pbj_rules.app.admin.settings import SETUP
from pbj_rules.app.web.access import Managing, desk_of
from pbj_rules.app.web.api import sent
from pbj_rules.app.web.describing import READING, WRITING, gives, takes
from pbj_rules.app.web.schema_parts import (
    TEXT,
    add_optional,
    describe_array,
    describe_map,
    describe_object,
)
from pbj_rules.documents.papers.profile import MAX_LOGO_BYTES
from pbj_rules.errors import InputError
from pbj_rules.inputs.shapes import Anything, Field, MapOf, Record, Text

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter()
_PROFILE: Final = describe_map({}) | {"description": "isi profil.yaml, sebagaimana tertulis"}
_ALWAYS: Final = describe_object("revisi", profil=_PROFILE, nilai_contoh=describe_map(TEXT))
_STATE: Final = gives(add_optional(_ALWAYS, peringatan=describe_array(TEXT)))
_LOGO: Final = Record({"png": Field(Text(longest=2 * MAX_LOGO_BYTES), True, "berkas PNG dalam base64")})


@ROUTES.get("/api/kantor", responses=_STATE | READING)
def read_profile(request: Request, _: Managing) -> JSONResponse:
    """The profile, its revision, and the example values left in it."""
    return JSONResponse(desk_of(request).settings.read())


@ROUTES.patch("/api/kantor", responses=_STATE | WRITING, openapi_extra=takes(describe_map({})))
def change_profile(
    request: Request, who: Managing, patch: Annotated[dict[str, Any], sent(MapOf(Anything()))], revisi: str = ""
) -> JSONResponse:
    """Change the profile by a JSON merge patch, unless it has changed since `revisi`."""
    desk_of(request).settings.change(patch, revisi or None)
    return read_profile(request, who)


@ROUTES.post("/api/kantor/mulai", responses=_STATE | WRITING, openapi_extra=takes(SETUP.schema()))
def set_up_office(request: Request, who: Managing, given: Annotated[dict[str, Any], sent(SETUP)]) -> JSONResponse:
    """Make a new or example office a real one."""
    desk_of(request).settings.set_up(who.name, {key: one for key, one in given.items() if one is not None})
    return read_profile(request, who)


@ROUTES.post("/api/kantor/lambang", responses=_STATE | WRITING, openapi_extra=takes(_LOGO.schema()))
def set_logo(request: Request, who: Managing, given: Annotated[dict[str, Any], sent(_LOGO)]) -> JSONResponse:
    """Replace the logo."""
    try:
        logo = b64decode("".join(given["png"].split()), validate=True)
    except ValueError:
        raise InputError.of("ini bukan base64", path="png", kode="gambar-tidak-sah") from None
    desk_of(request).settings.change({}, logo=logo)
    return read_profile(request, who)


@ROUTES.post("/api/kantor/tanpa-contoh", responses=_STATE | WRITING)
def remove_examples(request: Request, who: Managing) -> JSONResponse:
    """Remove the example values left in the profile."""
    desk_of(request).settings.remove_examples()
    return read_profile(request, who)
