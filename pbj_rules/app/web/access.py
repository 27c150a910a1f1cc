"""Who is asking, and what they may do."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from datetime import datetime
from hmac import compare_digest
from typing import Annotated, Any, Final

from attrs import evolve, frozen
from fastapi import Depends, HTTPException, Request, Response, Security
from fastapi.concurrency import run_in_threadpool
from fastapi.responses import RedirectResponse
from fastapi.security import HTTPBearer
from fastapi.security.utils import get_authorization_scheme_param

from pbj_rules.app.admin.logins import log_owner
from pbj_rules.app.desk import Desk
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.app.web.prefix import PREFIX
from pbj_rules.app.web.reasons import read_reasons
from pbj_rules.errors import InputError
from pbj_rules.office.parts import OfficeParts
from pbj_rules.store import Store
from pbj_rules.store.callers import Credential
from pbj_rules.store.events import Actor
from pbj_rules.store.people import Person as Account

__all__ = [
    "READING",
    "Asking",
    "Assigning",
    "Entrance",
    "Managing",
    "Person",
    "Requested",
    "Reviewing",
    "SignedIn",
    "UnknownPersonError",
    "WithAccount",
    "actor_of",
    "address_of",
    "desk_of",
    "entrance_of",
    "get_office",
    "key_of",
    "let_in",
    "opened",
    "require_operator",
    "who_asks",
]

READING: Final = ("GET", "HEAD", "OPTIONS")
_ADDRESS: Final = "kunci"  # what the key is called in the address that `pbj serve` prints
_BEARER: Final = HTTPBearer(scheme_name="kunci", auto_error=False)


@frozen
class Person:
    """Somebody who was let in. ``roles``: those of the regulation that they have here; empty for all of them.

    ``account``: the one that they logged in with; None for whoever came in without a password.
    """

    name: str
    roles: frozenset[str] = frozenset()
    may: frozenset[str] = frozenset()
    account: Account | None = None
    login: str = ""
    separated: bool = False
    is_prompted: bool = False  # to decide about the separation of duties
    credential: Credential | None = None


@frozen
class Entrance:
    """How people come in: with the key of whoever started the server, ``owner``, or with an account of the store.

    ``login``: the header in which a proxy at the address ``proxy``, and nobody else, says who has logged in there.
    """

    find_store: Callable[[], Store]
    now: Callable[[], datetime]
    key: str
    owner: str
    login: str = ""
    proxy: str = ""

    @property
    def store(self) -> Store:
        return self.find_store()

    def is_owners(self, key: str) -> bool:
        """Whether this is the key that opens the page for whoever started it."""
        return bool(self.key) and compare_digest(key.encode(), self.key.encode())

    def person(self, request: Request, key: str) -> Person | None:
        """Whom a request comes from."""
        if self.is_owners(key):
            return Person(self.owner, credential=self._owners_key)
        with self.store.reading() as kept:
            if key and (found := kept.people.find_key(key, self.now())):
                account = found.holder
                return Person(account.name, account=account, login=account.login, credential=found.credential)
            named = self._named(request)
            accounts = (one for one in kept.people.all() if one.active and one.login == named)
            return next((Person(one.name, login=one.login, credential=Credential("proxy")) for one in accounts), None)

    def log_owner(self, address: str) -> None:
        """Log a login with the owner's key, once the office has accounts. It must also work during an outage."""
        with suppress(InputError):
            with self.store.reading() as kept:
                is_shared = bool(kept.people.all())
            if is_shared:
                with self.store.writing(()) as kept:
                    log_owner(kept, Actor(self.owner, self.now(), self._owners_key), address)

    @property
    def _owners_key(self) -> Credential:
        return Credential("server", dibuat_oleh=self.owner)

    def _named(self, request: Request) -> str:
        """Whom the proxy names. A header that came twice is not its own."""
        if not self.login or request.client is None or request.client.host != self.proxy:
            return ""
        names = request.headers.getlist(self.login)
        return names[0].casefold() if len(names) == 1 else ""


class UnknownPersonError(Exception):
    """Nobody who may come in."""


def entrance_of(request: Request) -> Entrance:
    """That of the application."""
    entrance: Entrance = request.app.state.entrance
    return entrance


def desk_of(request: Request) -> Desk:
    """The desk, limited to the caller. Only a route that declares who may call it has one."""
    desk: Desk = request.state.desk
    return desk


def get_office(request: Request) -> OfficeParts:
    """Return the office for the health check, which has no caller and reads no package."""
    desk: Desk = request.app.state.desk
    return desk.office()


def actor_of(request: Request) -> Actor:
    """The caller, as the event log names them."""
    who: Person = request.state.person
    return Actor(who.name, desk_of(request).now(), who.credential)


def address_of(request: Request) -> str:
    """The IP address that a request comes from, if the server knows it."""
    return request.client.host if request.client else ""


async def opened(request: Request) -> Response | None:
    """Lets in whoever brings the key in the address: it moves to a cookie, and the address forgets it at once."""
    if request.method != "GET" or _ADDRESS not in request.query_params:
        return None
    key = request.query_params[_ADDRESS]
    answer = RedirectResponse(request.url.remove_query_params(_ADDRESS), 303)
    if not entrance_of(request).is_owners(key):
        return answer
    await run_in_threadpool(entrance_of(request).log_owner, address_of(request))
    return let_in(request, answer, key)


def let_in(request: Request, answer: Response, key: str) -> Response:
    """Leaves a key with a browser until it is closed; an empty one takes it away."""
    is_secure = "https" in (request.url.scheme, request.headers.get("x-forwarded-proto"))
    answer.set_cookie(_cookie(request), key, httponly=True, samesite="lax", secure=is_secure)
    return answer


def key_of(request: Request) -> str:
    """The key that a program brings, or a browser."""
    scheme, key = get_authorization_scheme_param(request.headers.get("authorization"))
    return key if scheme.lower() == "bearer" else request.cookies.get(_cookie(request), "")


def who_asks(request: Request) -> Person | None:
    """Whom a request comes from, if from anybody who may come in."""
    return entrance_of(request).person(request, key_of(request))


def _cookie(request: Request) -> str:
    """Its name. A browser sends it to every port of a machine: two offices that are open at once need two."""
    return f"pbj_{request.url.port or ''}{PREFIX.get().replace('/', '_')}"


def _identify(request: Request, _: Annotated[object, Security(_BEARER)]) -> Person:
    who = who_asks(request)
    if who is None:
        raise UnknownPersonError
    request.state.desk = evolve(request.app.state.desk, login=who.login, credential=who.credential)
    with desk_of(request).open_access() as access:
        request.state.can_store = access.office.keeps_numbers
        actors = frozenset(actor for role in access.roles.values() for actor in role.pelaku)
        is_asked = request.method in READING and "mengelola" in access.rights
        is_prompted = is_asked and not access.kept.access.list_switches() and bool(access.kept.people.all())
    who = evolve(who, roles=actors, may=access.rights, separated=access.separated, is_prompted=is_prompted)
    request.state.person = who
    return who


def require_operator(request: Request) -> None:
    """Let through an administrator, or whoever started the server, even while the office cannot be read."""
    if not entrance_of(request).is_owners(key_of(request)) and "mengelola" not in _identify(request, None).may:
        raise NotAllowedError.of()


async def _person(request: Request, who: Annotated[Person, Depends(_identify)]) -> Person:
    request.state.desk = evolve(desk_of(request), reasons=await read_reasons(request))
    return who


def _may(what: str, *, read: bool = False) -> Any:
    """A dependency: somebody whose roles do this; ``read``: or who only wants to read."""

    async def allowed(request: Request, who: Annotated[Person, Depends(_person)]) -> Person:
        if request.method not in READING and not request.state.can_store:
            message, remedy = "kantor contoh tidak menyimpan apa pun", "buat kantor dengan `pbj init FOLDER`"
            raise InputError.of(message, remedy=remedy, kode="kantor-tidak-ditemukan")
        if what in who.may or (read and request.method in READING):
            return who
        raise NotAllowedError.of()

    return Depends(allowed)


def _account(who: Annotated[Person, Depends(_person)]) -> Account:
    if who.account is None:
        raise HTTPException(404)
    return who.account


SignedIn = Annotated[Person, Depends(_person)]  # for a POST that changes nothing, or whose rights the desk checks
WithAccount = Annotated[Account, Depends(_account)]
# Whoever is let in may read; what changes a package needs a role that does.
Asking = Annotated[Person, _may("mengisi", read=True)]
Reviewing = Annotated[Person, _may("meninjau")]
Assigning = Annotated[Person, _may("menugaskan")]
Managing = Annotated[Person, _may("mengelola")]


def _load_package(request: Request, _: Asking, number: int) -> Package:
    return desk_of(request).package(number)


Requested = Annotated[Package, Depends(_load_package)]  # the package in the address
