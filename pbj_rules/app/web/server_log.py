"""The log of ``pbj serve``: a time on every line, and no query, header, cookie or body of a request."""

from __future__ import annotations

import logging
import re
from datetime import datetime
from os import getpid
from time import perf_counter
from typing import Any, Final
from urllib.parse import quote

from attrs import frozen
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from pbj_rules.runtime.credentials import redact
from pbj_rules.runtime.logs import describe_defect

__all__ = ["RequestLog", "build_log_config", "format_lines"]

# Not under `pbj_rules`, which promises to name nobody.
_ACCESS: Final = logging.getLogger("pbj_server.akses")
_LOGINS: Final = logging.getLogger("pbj_server.masuk")
_SECRET: Final = re.compile(r"((?:kunci|sandi|pbj_\d*)(?:=|%3D)|Bearer(?: |%20))\S+", re.IGNORECASE)


def format_lines(text: str, level: str = "INFO") -> str:
    """Return a message without secrets, and with the time and the process on each line."""
    head = f"{datetime.now().astimezone().isoformat(timespec='milliseconds')} [{getpid()}] {level}"
    return "\n".join(f"{head} {line}" for line in _SECRET.sub(r"\1***", redact(text)).splitlines())


class _Formatter(logging.Formatter):
    def format(self, record: logging.LogRecord) -> str:
        return format_lines(super().format(record), record.levelname)

    def formatException(self, ei: Any) -> str:  # noqa: N802 - logging's name
        return describe_defect(ei[1])


def build_log_config(*, access: bool) -> dict[str, Any]:
    """Return uvicorn's ``log_config``. Its own access log must stay off, as it prints the key in an address."""
    own = {"handlers": ["stderr"], "level": "WARNING", "propagate": False}
    return {
        "version": 1,
        "disable_existing_loggers": False,
        "formatters": {"timed": {"()": _Formatter}},
        "handlers": {"stderr": {"class": "logging.StreamHandler", "formatter": "timed"}},
        "loggers": {
            "uvicorn": own,
            "pbj_rules": own,
            _LOGINS.name: own | {"level": "INFO"},
            _ACCESS.name: own | {"level": "INFO" if access else "WARNING"},
        },
    }


@frozen
class RequestLog:
    """Logs each request, and each login. A refused login has no name: people type their password there."""

    app: ASGIApp

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self.app(scope, receive, send)
            return
        start, status, state, path = perf_counter(), 500, scope.setdefault("state", {}), scope["path"]

        async def note_status(message: Message) -> None:
            nonlocal status
            status = message.get("status", status)
            await send(message)

        try:
            await self.app(scope, receive, note_status)
        finally:
            address = _escape((scope.get("client") or "-")[0])
            if "login" in state:
                _LOGINS.info(
                    "masuk %s %s", address, f"berhasil {_escape(state['login'])}" if status < 400 else "ditolak"
                )
            if _ACCESS.isEnabledFor(logging.INFO):
                who = _escape(person.login or "pemilik") if (person := state.get("person")) else "-"
                spent = 1000 * (perf_counter() - start)
                _ACCESS.info("akses %s %s %s %s %d %.0fms", address, who, scope["method"], _escape(path), status, spent)


def _escape(text: str) -> str:
    return quote(text[:200], safe="/:@", errors="replace")
