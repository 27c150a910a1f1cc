"""The accounts page: roles, units and working groups, the assignment of packages, and the separation of duties."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Annotated, Any, Final

from attrs import frozen
from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import RedirectResponse

from pbj_rules.app.packages.policy import load_policy
from pbj_rules.app.web.access import Assigning, Managing, desk_of
from pbj_rules.app.web.people import Text
from pbj_rules.app.web.rendering import page
from pbj_rules.errors import InputError, Problem, Refusal

__all__ = ["ROUTES"]

ROUTES: Final = APIRouter(include_in_schema=False)
Names = Annotated[tuple[str, ...], Form()]
Flag = Annotated[bool, Form()]


@frozen
class Refused:
    """A refused form. ``account``: whose it was, 0 for a new one."""

    account: int
    given: Mapping[str, Any]
    problems: Sequence[Problem]


@ROUTES.get("/orang")
def show_accounts(request: Request, _: Managing, buka: int = 0) -> Response:
    """List the accounts. ``buka``: the one to unfold."""
    return _render(request, unfolded=buka)


@ROUTES.post("/orang")
def add_account(
    request: Request,
    _: Managing,
    peran: Names = (),
    unit: Names = (),
    kelompok: Names = (),
    nama: Text = "",
    masuk: Text = "",
    sandi: Text = "",
) -> Response:
    """Create an account."""
    with Refusal() as refusal:
        desk_of(request).accounts.add(masuk, nama, sandi, peran, unit, kelompok)
        return RedirectResponse("/orang", 303)
    given = {"nama": nama, "masuk": masuk, "roles": peran, "units": unit, "groups": kelompok}
    return _render(request, Refused(0, given, refusal.problems))


@ROUTES.post("/orang/{number}")
def change_account(
    request: Request,
    _: Managing,
    number: int,
    peran: Names = (),
    unit: Names = (),
    kelompok: Names = (),
    sandi: Text = "",
    aktif: Flag = False,
) -> Response:
    """Change an account."""
    given: dict[str, Any] = {"roles": peran, "units": unit, "groups": kelompok, "active": aktif}
    with Refusal() as refusal:
        desk_of(request).accounts.change(number, password=sandi or None, **given)
        return RedirectResponse("/orang", 303)
    if refusal.problems[0].kode == "akun-tidak-dikenal":
        raise InputError(refusal.problems)
    return _render(request, Refused(number, given, refusal.problems))


@ROUTES.post("/orang/{number}/kunci")
def create_key(request: Request, _: Managing, number: int, nama: Text = "") -> Response:
    """Show a new API key, once."""
    accounts = desk_of(request).accounts
    key = accounts.create_key(number, nama)
    return _render(request, key=next(f"{one.name}: {key}" for one in accounts.all() if one.id == number))


@ROUTES.post("/orang/{number}/kunci/{kunci}/cabut")
def revoke_key(request: Request, _: Managing, number: int, kunci: str) -> Response:
    """End one key or session."""
    desk_of(request).accounts.revoke_key(number, kunci)
    return RedirectResponse(f"/orang?buka={number}#orang-{number}", 303)


@ROUTES.post("/pemisahan-tugas")
def separate_duties(request: Request, who: Managing, aktif: Flag) -> Response:
    """Turn the separation of duties on or off."""
    desk_of(request).accounts.separate_duties(who.name, aktif)
    return RedirectResponse("/orang#pemisahan", 303)


@ROUTES.post("/paket/{number}/kelompok")
def assign_group(
    request: Request, who: Assigning, number: int, kelompok: Text = "", dari_akun: Flag = False
) -> Response:
    """Assign a package to a working group."""
    desk_of(request).assign_group(number, who.name, kelompok or None)
    return RedirectResponse("/orang#penugasan" if dari_akun else f"/paket/{number}", 303)


def _render(request: Request, refused: Refused | None = None, key: str = "", unfolded: int = 0) -> Response:
    desk = desk_of(request)
    office = desk.office()
    return page(
        request,
        "orang.html",
        422 if refused else 200,
        orang=desk.accounts.all(),
        peran=load_policy(office).peran,
        unit=desk.accounts.list_units(),
        kelompok=list(office.profile.kelompok_kerja),
        pemisahan=desk.accounts.list_switches(),
        tanpa_kelompok=desk.list_unassigned() if "menugaskan" in request.state.person.may else {},
        kunci=key,
        semua_kunci=desk.accounts.list_keys(),
        dibuka=unfolded,
        ditolak=refused,
    )
