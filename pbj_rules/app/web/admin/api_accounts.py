"""The API for accounts, the assignment of packages and the separation of duties."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import APIRouter, Query, Request
from fastapi.responses import JSONResponse

from pbj_rules.app.web.access import Asking, Assigning, Managing, desk_of
from pbj_rules.app.web.api import sent
from pbj_rules.app.web.describing import READING, WRITING, gives, takes
from pbj_rules.app.web.schema_parts import (
    CREDENTIAL,
    FLAG,
    OPTIONAL_TEXT,
    TEXT,
    add_optional,
    describe_array,
    describe_list,
    describe_object,
    refer_to,
)
from pbj_rules.inputs.shapes import Field, Flag, Record, Text, TupleOf
from pbj_rules.store.people import identify_key

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(prefix="/api")
_NAME: Final = Text(longest=200)
_LISTS: Final = {name: Field(TupleOf(_NAME), False) for name in ("peran", "unit", "kelompok")}
_NEW: Final = Record({"masuk": Field(_NAME), "nama": Field(_NAME), "sandi": Field(_NAME), **_LISTS})
_CHANGE: Final = Record({"sandi": Field(_NAME, False), "aktif": Field(Flag(), False), **_LISTS})
_SWITCH: Final = Record({"aktif": Field(Flag())})
_GROUP: Final = Record(
    {"kelompok": Field(Text(longest=200, blank=True), True, "nama kelompok kerja; teks kosong mencabut penugasan")}
)
_ACCOUNTS: Final = gives(describe_object(akun=describe_array(refer_to("akun"))))
_SEPARATION: Final = gives(describe_object(aktif=FLAG, riwayat=describe_list("oleh", "kapan", aktif=FLAG)))
_ASSIGNED: Final = gives(describe_object(kelompok=OPTIONAL_TEXT))
_KEY: Final = add_optional(CREDENTIAL, dibuat=TEXT, sampai=TEXT) | {"required": ["jenis", "id", "sampai"]}
_KEYS: Final = gives(describe_object(kunci=describe_array(_KEY)))
Json = dict[str, Any]


@ROUTES.get("/akun", responses=_ACCOUNTS | READING)
def list_accounts(request: Request, _: Managing) -> JSONResponse:
    """List the accounts with their roles, units and working groups."""
    return JSONResponse({"akun": [one.to_dict() for one in desk_of(request).accounts.all()]})


@ROUTES.post("/akun", status_code=201, responses=gives("akun", 201) | WRITING, openapi_extra=takes(_NEW.schema()))
def add_account(request: Request, _: Managing, given: Annotated[Json, sent(_NEW)]) -> JSONResponse:
    """Create an account."""
    lists = (given[name] or () for name in _LISTS)
    return JSONResponse(
        desk_of(request).accounts.add(given["masuk"], given["nama"], given["sandi"], *lists).to_dict(), 201
    )


@ROUTES.patch("/akun/{number}", responses=gives("akun") | WRITING, openapi_extra=takes(_CHANGE.schema()))
def change_account(request: Request, _: Managing, number: int, given: Annotated[Json, sent(_CHANGE)]) -> JSONResponse:
    """Change what is given of an account."""
    lists = {"roles": given["peran"], "units": given["unit"], "groups": given["kelompok"]}
    return JSONResponse(
        desk_of(request).accounts.change(number, active=given["aktif"], password=given["sandi"], **lists).to_dict()
    )


@ROUTES.post("/akun/{number}/kunci", responses=gives(add_optional(describe_object("kunci"), "id")) | WRITING)
def create_key(
    request: Request, _: Managing, number: int, nama: Annotated[str, Query(description="untuk apa kunci ini")] = ""
) -> JSONResponse:
    """Create an API key with the rights of an account. It is shown only this once."""
    key = desk_of(request).accounts.create_key(number, nama)
    return JSONResponse({"kunci": key, "id": identify_key(key)})


@ROUTES.get("/akun/{number}/kunci", responses=_KEYS | READING)
def list_keys(request: Request, _: Managing, number: int) -> JSONResponse:
    """List the valid keys and sessions of an account, without their secrets."""
    return JSONResponse({"kunci": [one.to_dict() for one in desk_of(request).accounts.list_keys(number)]})


@ROUTES.delete("/akun/{number}/kunci/{kunci}", responses=_KEYS | WRITING)
def revoke_key(request: Request, who: Managing, number: int, kunci: str) -> JSONResponse:
    """End one key or session by its `id`, and list those that remain."""
    desk_of(request).accounts.revoke_key(number, kunci)
    return list_keys(request, who, number)


@ROUTES.get("/pemisahan-tugas", responses=_SEPARATION | READING)
def show_separation(request: Request, _: Asking) -> JSONResponse:
    """Tell whether duties are separated, and who switched that when."""
    switches = desk_of(request).accounts.list_switches()
    history = [{"aktif": one.enabled, "oleh": one.who, "kapan": one.when.isoformat()} for one in switches]
    return JSONResponse({"aktif": bool(switches) and switches[0].enabled, "riwayat": history})


@ROUTES.post("/pemisahan-tugas", responses=_SEPARATION | WRITING, openapi_extra=takes(_SWITCH.schema()))
def separate_duties(request: Request, who: Managing, given: Annotated[Json, sent(_SWITCH)]) -> JSONResponse:
    """Turn the separation of duties on or off."""
    desk_of(request).accounts.separate_duties(who.name, given["aktif"])
    return show_separation(request, who)


@ROUTES.post("/kasus/{kasus}/kelompok", responses=_ASSIGNED | WRITING, openapi_extra=takes(_GROUP.schema()))
def assign_group(request: Request, who: Assigning, kasus: int, given: Annotated[Json, sent(_GROUP)]) -> JSONResponse:
    """Assign a package to a working group."""
    return JSONResponse({"kelompok": desk_of(request).assign_group(kasus, who.name, given["kelompok"])})
