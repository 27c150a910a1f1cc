"""What a request must be before anything answers it, and what every answer carries, whoever asks."""

from __future__ import annotations

import re
from collections.abc import Collection
from ipaddress import ip_address
from typing import Final

from attrs import frozen
from fastapi import HTTPException, Request, Response
from fastapi.concurrency import run_in_threadpool
from starlette.datastructures import MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from pbj_rules.app.web.access import READING, opened, who_asks
from pbj_rules.app.web.refusing import refusal
from pbj_rules.app.web.uploads import MAX_BACKUP_GB, MAX_TABLE_REQUEST, RESTORE
from pbj_rules.errors import InputError, StoreUnavailableError

__all__ = ["MAX_CASE_MB", "Guard", "refuse_size"]

_LARGEST: Final = 20_000_000  # bytes of a request: a Word template with its pictures
MAX_CASE_MB: Final = 1  # of a case that is evaluated without storing it
_STATELESS: Final = "/api/evaluasi"
_LOGIN: Final = 20_000  # bytes that are read from somebody who has not said who they are
_HOST: Final = re.compile(r"(\[[0-9a-f:.]+\]|[^:\[\]]+)(?::[0-9]+)?")
# Papers bring their own styles; a script comes from our own files alone. With `no-referrer`, browsers would not say
# where a form comes from.
_HEADERS: Final = {
    "Content-Security-Policy": "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; "
    "object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'self'",
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "same-origin",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
}


@frozen(slots=False)
class Guard:
    """Stands before the application. ``names``: what it is called beside `localhost` and its numbers; ``*`` for any.

    Another site's page can make a browser ask us, under a name that it had lead here, too: neither gets an answer.
    """

    app: ASGIApp
    names: Collection[str] = ()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self.app(scope, receive, send)
            return
        request = Request(scope)
        if not self._is_ours(request):
            answer: ASGIApp = refusal(request, 421, _explain_host())
        elif request.method not in READING and not _is_from_here(request):
            answer = refusal(request, 403, _explain_origin(request))
        else:
            answer = await opened(request) or self.app
        await answer(scope, _limited(request, receive), _with_headers(request, send))

    def _is_ours(self, request: Request) -> bool:
        host = _HOST.fullmatch(request.headers.get("host", "").lower())
        if host is None:
            return False
        return "*" in self.names or host[1] in ("localhost", *self.names) or _is_number(host[1].strip("[]"))


def refuse_size(request: Request, _: Exception) -> Response:
    """Answer a request that is too long, naming the limit of its route."""
    if request.scope["path"] == RESTORE:
        expected, remedy = f"paling besar {MAX_BACKUP_GB} GB", "pulihkan dengan `pbj restore`"
        error = InputError.of(
            "cadangan ini terlalu besar", expected=expected, remedy=remedy, kode="berkas-terlalu-besar"
        )
        return refusal(request, 413, error)
    if not request.scope["path"].startswith(_STATELESS):
        return refusal(request, 413)
    expected, remedy = f"paling besar {MAX_CASE_MB} MB", "simpan sebagai paket dengan `POST /api/kasus`"
    error = InputError.of("kasus ini terlalu besar", expected=expected, remedy=remedy, kode="berkas-terlalu-besar")
    return refusal(request, 413, error)


def _explain_host() -> InputError:
    return InputError.of(
        "nama ini tidak dikenal sebagai alamat halaman kantor",
        remedy="sebutkan namanya dengan `pbj serve --nama` atau `create_app(hosts=…)`; "
        "proxy harus meneruskan header Host dari peramban",
        kode="alamat-tidak-dikenal",
    )


def _is_number(host: str) -> bool:
    """Whether a host is named by its number, which nobody can lead elsewhere."""
    try:
        ip_address(host)
    except ValueError:
        return False
    return True


def _is_from_here(request: Request) -> bool:
    """Whether a page of ours sends this, or a program, which does not say where it comes from."""
    origin = request.headers.get("origin")
    if request.headers.get("sec-fetch-site", "same-origin") not in ("same-origin", "none"):
        return False
    return origin is None or origin.partition("://")[2] == request.headers["host"]


def _explain_origin(request: Request) -> InputError | None:
    """A proxy that drops Host looks like another site, and over plain HTTP browsers do not say which it is."""
    origin = request.headers.get("origin", "")
    if "://" not in origin or request.headers.get("sec-fetch-site", "same-origin") != "same-origin":
        return None
    return InputError.of(
        f"peramban mengirim ini dari {origin:.100}, tetapi server menerima Host {request.headers['host']}",
        remedy="bila itu alamat kantor, proxy harus meneruskan header Host beserta portanya "
        "(nginx: `proxy_set_header Host $http_host;`); bila bukan, ulangi dari halaman kantor",
        kode="asal-lain",
    )


def _limited(request: Request, receive: Receive) -> Receive:
    """Stops reading a request where it becomes too long; forms are read before anything else asks whose they are."""
    size = 0
    largest = MAX_TABLE_REQUEST if request.scope["path"].endswith(("/impor", "/lampiran")) else _LARGEST
    if request.scope["path"].startswith(_STATELESS):
        largest = MAX_CASE_MB * 1_000_000
    elif request.scope["path"] == RESTORE:
        largest = MAX_BACKUP_GB * 1_000_000_000

    async def received() -> Message:
        nonlocal size
        message = await receive()
        before, size = size, size + len(message.get("body", b""))
        if size > largest:
            raise HTTPException(413)
        try:
            if before <= _LOGIN < size and await run_in_threadpool(who_asks, request) is None:
                raise HTTPException(401)
        except StoreUnavailableError as error:  # FastAPI would call it a broken body
            raise HTTPException(503) from error
        return message

    return received


def _with_headers(request: Request, send: Send) -> Send:
    is_static = request.scope["path"].startswith("/static/")

    async def sent(message: Message) -> None:
        if message["type"] == "http.response.start":
            headers = MutableHeaders(scope=message)
            headers.update(_HEADERS)
            if not is_static:  # or the Back button shows a package after logging out
                headers.setdefault("Cache-Control", "no-store")
        await send(message)

    return sent
