"""The API for accounts, the assignment of packages and the separation of duties."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import APIRouter, Request

from pbj_rules.app.web.access import Asking, Assigning, Managing, desk_of
from pbj_rules.app.web.api import sent
from pbj_rules.app.web.describing import READING, WRITING, gives, takes
from pbj_rules.inputs.shapes import Field, Flag, Record, Text, TupleOf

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
_ACCOUNT: Final = {"type": "object", "required": ["id", "masuk", "nama", "aktif", *_LISTS]}
Json = dict[str, Any]


def _gives_keys(*keys: str) -> dict[int | str, dict[str, Any]]:
    return gives({"type": "object", "required": list(keys)})


@ROUTES.get("/akun", responses=_gives_keys("akun") | READING)
def list_accounts(request: Request, _: Managing) -> Json:
    """List the accounts with their roles, units and working groups."""
    return {"akun": [one.to_dict() for one in desk_of(request).accounts.all()]}


@ROUTES.post("/akun", status_code=201, responses=gives(_ACCOUNT, 201) | WRITING, openapi_extra=takes(_NEW.schema()))
def add_account(request: Request, _: Managing, given: Annotated[Json, sent(_NEW)]) -> Json:
    """Create an account."""
    lists = (given[name] or () for name in _LISTS)
    return desk_of(request).accounts.add(given["masuk"], given["nama"], given["sandi"], *lists).to_dict()


@ROUTES.patch("/akun/{number}", responses=gives(_ACCOUNT) | WRITING, openapi_extra=takes(_CHANGE.schema()))
def change_account(request: Request, _: Managing, number: int, given: Annotated[Json, sent(_CHANGE)]) -> Json:
    """Change what is given of an account."""
    lists = {"roles": given["peran"], "units": given["unit"], "groups": given["kelompok"]}
    return desk_of(request).accounts.change(number, active=given["aktif"], password=given["sandi"], **lists).to_dict()


@ROUTES.post("/akun/{number}/kunci", responses=_gives_keys("kunci") | WRITING)
def create_key(request: Request, _: Managing, number: int) -> Json:
    """Create an API key with the rights of an account."""
    return {"kunci": desk_of(request).accounts.create_key(number)}


@ROUTES.get("/pemisahan-tugas", responses=_gives_keys("aktif", "riwayat") | READING)
def show_separation(request: Request, _: Asking) -> Json:
    """Tell whether duties are separated, and who switched that when."""
    switches = desk_of(request).accounts.list_switches()
    history = [{"aktif": one.enabled, "oleh": one.who, "kapan": one.when.isoformat()} for one in switches]
    return {"aktif": bool(switches) and switches[0].enabled, "riwayat": history}


@ROUTES.post(
    "/pemisahan-tugas", responses=_gives_keys("aktif", "riwayat") | WRITING, openapi_extra=takes(_SWITCH.schema())
)
def separate_duties(request: Request, who: Managing, given: Annotated[Json, sent(_SWITCH)]) -> Json:
    """Turn the separation of duties on or off."""
    desk_of(request).accounts.separate_duties(who.name, given["aktif"])
    return show_separation(request, who)


@ROUTES.post(
    "/kasus/{kasus}/kelompok", responses=_gives_keys("kelompok") | WRITING, openapi_extra=takes(_GROUP.schema())
)
def assign_group(request: Request, who: Assigning, kasus: int, given: Annotated[Json, sent(_GROUP)]) -> Json:
    """Assign a package to a working group."""
    return {"kelompok": desk_of(request).assign_group(kasus, who.name, given["kelompok"])}
