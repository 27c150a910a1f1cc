"""`create_app`, the public way to the ASGI application. It can be imported without the extra ``web``."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable
from os import PathLike
from typing import Any, Final

from pbj_rules.app.desk import Desk
from pbj_rules.errors import InputError, explain_missing_extra
from pbj_rules.office.model import Office, get_parts
from pbj_rules.office.parts import OfficeParts

__all__ = ["create_app"]

_SHORTEST_KEY: Final = 12


def create_app(
    office: str | PathLike[str] | Office | Desk,
    key: str | None = None,
    *,
    owner: str = "pemilik",
    hosts: str | Iterable[str] = (),
    prefix: str = "",
    login_header: str = "",
    proxy: str = "127.0.0.1",
) -> Callable[[Any, Any, Any], Awaitable[None]]:
    """Return the page and the HTTP API as an ASGI application, to serve alone or to mount in another.

    Args:
        office: A folder made by ``pbj init``, an `Office` or a `Desk`.
        key: A secret of 12 characters or more that gives full rights. Without one, only accounts are let in.
        owner: The name that the history records for the holder of that key.
        hosts: The host names to answer to, beside ``localhost`` and IP addresses. ``"*"`` allows any.
        prefix: The path that browsers see, if it is not the mount's or the server's ``root_path``.
        login_header: The header in which a proxy names the account that has logged in there.
        proxy: That proxy's IP address.

    Raises:
        InputError: The extra ``web`` is not installed, the folder is not an office, the key is short,
            or the prefix is invalid.
    """
    try:
        from pbj_rules.app.web.app import application
        from pbj_rules.app.web.background import BackgroundWork
    except ModuleNotFoundError as error:
        raise explain_missing_extra("halaman kantor", error.name, "web") from None
    if key and len(key) < _SHORTEST_KEY:
        message = f"kunci yang kurang dari {_SHORTEST_KEY} karakter mudah ditebak, padahal memberi hak penuh"
        raise InputError.of(message, path="key", remedy="buat dengan `secrets.token_urlsafe()`", kode="argumen-salah")
    desk = _open_desk(office)
    names = [name.lower() for name in ([hosts] if isinstance(hosts, str) else hosts)]
    app = application(desk, key or "", owner, names=names, login=login_header, proxy=proxy, prefix=prefix)
    app.add_middleware(BackgroundWork, get_office=desk.office)
    return app


def _open_desk(office: str | PathLike[str] | Office | Desk) -> Desk:
    if isinstance(office, Desk):
        return office
    if not isinstance(office, Office):
        return Desk.open(office)
    parts = get_parts(office)
    if parts.folder is not None and parts == OfficeParts(parts.folder, register=parts.register):
        return Desk.open(parts.folder, database=parts.register)  # so that the page's own edits take effect
    return Desk(lambda: office, parts.now)
