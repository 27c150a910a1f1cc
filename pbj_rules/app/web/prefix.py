"""Serves the application under a sub-path: a configured prefix, a mount, or the server's ``root_path``.

Routes and templates are written as if at the root. The prefix is removed from each request, and added to redirects,
cookies and the links of every rendered template. Scripts take their URLs from ``data-alamat*`` attributes.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from contextvars import ContextVar
from typing import Final
from urllib.parse import quote

from fastapi import FastAPI
from starlette.datastructures import Headers
from starlette.types import Message, Receive, Scope, Send

from pbj_rules.errors import InputError

__all__ = ["PREFIX", "PrefixedApp", "parse_prefix", "prefix_links", "remove_prefix"]

PREFIX: Final = ContextVar("prefix", default="")  # of the current request
_VALID: Final = re.compile(r"(/[A-Za-z0-9_][A-Za-z0-9_.-]*)*")
# The lookahead keeps to tags: in users' text, `>` is escaped.
_LINK: Final = re.compile(r"""(\s(?:href|src|action|formaction|data-alamat[\w-]*)=["'])(/[^"'<>]*+)(?=[^<>]*+>)""")


def parse_prefix(text: str, routes: Iterable[str]) -> str:
    """Return ``/pbj`` for ``pbj``, ``/pbj`` or ``/pbj/``. Raises InputError.

    It may not begin like one of the ``routes``: a path must show whether it has the prefix already.
    """
    prefix = f"/{text.strip().strip('/')}".rstrip("/")
    if not _VALID.fullmatch(prefix):
        expected = "jalur dari huruf, angka, dan tanda hubung, mis. /pbj"
        raise InputError.of(f"awalan `{text}` tidak sah", expected=expected, kode="alamat-tidak-dikenal")
    if prefix and prefix.split("/")[1] in {route.split("/")[1] for route in routes}:
        message = f"awalan `{text}` sudah dipakai sebagai alamat halaman"
        raise InputError.of(message, remedy="pilih yang lain, mis. /pbj", kode="alamat-tidak-dikenal")
    return prefix


def prefix_links(html: str) -> str:
    """Add the current prefix to the root-relative links in a page or fragment."""
    prefix = PREFIX.get()
    return _LINK.sub(lambda link: link[1] + _add_prefix(link[2], prefix), html) if prefix else html


def remove_prefix(url: str) -> str:
    """Return a root-relative URL of the browser's as the routes know it; the home page for one outside them."""
    prefix = PREFIX.get()
    return url.removeprefix(prefix) if url.startswith(f"{prefix}/") else "/"


class PrefixedApp(FastAPI):
    """Accepts paths with or without ``prefix``, since a proxy may strip it. Without one, ``root_path`` is the prefix.

    Not a middleware, because the page for status 500 is rendered outside all middleware.
    """

    prefix: str = ""

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await super().__call__(scope, receive, send)
            return
        prefix = self.prefix or quote(f"/{scope.get('root_path', '').strip('/')}".rstrip("/"))
        scope = _move_to_root(scope, self.prefix)

        async def send_prefixed(message: Message) -> None:
            if message["type"] == "http.response.start":
                message["headers"] = [(name, _rewrite(name, one, scope, prefix)) for name, one in message["headers"]]
            await send(message)

        token = PREFIX.set(prefix)
        try:
            await super().__call__(scope, receive, send_prefixed)
        finally:
            PREFIX.reset(token)


def _move_to_root(scope: Scope, prefix: str) -> Scope:
    """Return the request as if this were the only application, and served at the root."""
    path, root = scope["path"], scope.get("root_path", "")
    # `FastAPI(root_path=...)` of a host sets a root that its paths lack.
    for head in (root.rstrip("/"), root.removeprefix(scope.get("app_root_path", ""))):
        if _is_under(path, head):
            path = path.removeprefix(head)
            break
    path = (path.removeprefix(prefix) if _is_under(path, prefix) else path) or "/"
    moved = {"path": path, "raw_path": quote(path).encode(), "root_path": "", "app_root_path": ""}
    return {**scope, **moved, "path_params": {}, "state": {}}


def _is_under(path: str, head: str) -> bool:
    return f"{path}/".startswith(f"{head}/")


def _rewrite(header: bytes, value: bytes, scope: Scope, prefix: str) -> bytes:
    if header == b"location" and (prefix or "x-forwarded-proto" in Headers(scope=scope)):
        # Without our origin: behind a proxy, the scheme may be another.
        host = re.escape(Headers(scope=scope).get("host", ""))
        path = re.sub(rf"^https?://{host}(?=/(?![/\\]))", "", value.decode("latin-1"))
        return _add_prefix(path, prefix).encode("latin-1")
    if header == b"set-cookie" and prefix:
        return re.sub(rb"; Path=(?:/(?=;|$))?", f"; Path={prefix}".encode(), value)
    return value


def _add_prefix(url: str, prefix: str) -> str:
    return prefix + url if url.startswith("/") and not url.startswith("//") else url
