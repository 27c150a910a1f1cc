"""Logging in and out, and changing one's own password."""

from __future__ import annotations

import re
from typing import Annotated, Final

from fastapi import APIRouter, Form, Request, Response
from fastapi.responses import HTMLResponse, RedirectResponse

from pbj_rules.app.admin.accounts import validate_account
from pbj_rules.app.admin.logins import change_password, end_session, log_failure, open_session
from pbj_rules.app.web.access import READING, WithAccount, actor_of, address_of, entrance_of, key_of, let_in
from pbj_rules.app.web.prefix import remove_prefix
from pbj_rules.app.web.rendering import page, rendered
from pbj_rules.errors import InputError, Refusal
from pbj_rules.store import Person as Account
from pbj_rules.store.shared.attempts import Attempts

__all__ = ["ROUTES", "Text", "ask_who"]

ROUTES: Final = APIRouter(include_in_schema=False)
_WITHIN: Final = re.compile(r"/(?![/\\]).*")
Text = Annotated[str, Form(max_length=200, pattern=r"^[^\x00-\x1f\x7f]*$")]


def ask_who(request: Request, refused: InputError | None = None, to: str = "") -> Response:
    """The page that asks who somebody is, wherever they were going; it names neither the office nor its people."""
    with entrance_of(request).store.reading() as kept:
        has_accounts = bool(kept.people.all())
    wrong = refused.problems if refused else ()
    shown = {"akun": has_accounts, "salah": wrong, "ke": to or _going(request), "desktop": request.app.state.console}
    return HTMLResponse(rendered("masuk.html", **shown), 401)


def _going(request: Request) -> str:
    """Where somebody was going; whoever sent a form goes back to its page."""
    is_reading = request.method in READING
    address = str(request.url) if is_reading else request.headers.get("referer", "")
    path = "/" + address.partition("://")[2].partition("/")[2]
    return path if is_reading else remove_prefix(path)


@ROUTES.get("/masuk")
def login_page(request: Request) -> Response:
    """Asks who somebody is."""
    return ask_who(request, to="/")


@ROUTES.post("/masuk")
def log_in(request: Request, nama: Text = "", sandi: Text = "", ke: Annotated[str, Form()] = "/") -> Response:
    """Lets somebody in; a wrong password and an unknown name are the same."""
    request.state.login = nama.strip().casefold()  # for `RequestLog`
    with Refusal() as refusal:
        account = _account_of(request, nama.strip().casefold(), sandi, "nama atau sandi tidak cocok")
        return _with_session(request, account, ke if _WITHIN.fullmatch(ke) else "/")
    return ask_who(request, InputError(refusal.problems), ke)


def _account_of(request: Request, login: str, password: str, message: str) -> Account:
    """Whoever this is. Raises InputError with the message where the password is another, or was too often."""
    entrance = entrance_of(request)
    now, address = entrance.now(), address_of(request)
    with entrance.store.reading() as kept:
        if Attempts(kept.connection, address, login, now).are_over():
            raise InputError.of("terlalu banyak percobaan", remedy="coba lagi seperempat jam lagi")
        account = kept.people.with_password(login, password)
    if account is None:
        with entrance.store.writing(()) as kept:
            Attempts(kept.connection, address, login, now).add()
            log_failure(kept, login, now, address)
        raise InputError.of(message)
    return account


def _with_session(request: Request, account: Account, to: str) -> Response:
    """Leads somebody on with a new key."""
    entrance = entrance_of(request)
    with entrance.store.writing(()) as kept:
        key = open_session(kept, account, entrance.now(), address_of(request))
    return let_in(request, RedirectResponse(to, 303), key)


@ROUTES.post("/keluar")
def log_out(request: Request) -> Response:
    """Ends a session, here and in the store."""
    with entrance_of(request).store.writing(()) as kept:
        end_session(kept, key_of(request), entrance_of(request).now())
    return let_in(request, RedirectResponse("/masuk", 303), "")


@ROUTES.get("/sandi")
def own_password(request: Request, _: WithAccount) -> Response:
    """Where people change their own password."""
    return page(request, "sandi.html", salah=())


@ROUTES.post("/sandi")
def change_own_password(request: Request, account: WithAccount, lama: Text = "", baru: Text = "") -> Response:
    """Changes it for whoever knows the one before. Their other sessions end, this one goes on."""
    with Refusal() as refusal:
        _account_of(request, account.login, lama, "sandi yang sekarang tidak cocok")
        validate_account(account.name, account.login, baru)
    if refusal.problems:
        return page(request, "sandi.html", 422, salah=refusal.problems)
    with entrance_of(request).store.writing() as kept:
        change_password(kept, account.id, baru, actor_of(request))
    return _with_session(request, account, "/")
