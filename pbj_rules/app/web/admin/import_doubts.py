"""Carries the doubts of an import to its result page, in a cookie, because addresses are shared and logged."""

from __future__ import annotations

from contextlib import suppress
from typing import Final

from fastapi import Request, Response

from pbj_rules.app.web.uploads import pack_upload, unpack_upload
from pbj_rules.errors import InputError
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.questions import AS_READ

__all__ = ["load_doubts", "save_doubts"]

_COOKIE: Final = "pbj_periksa"
_SECONDS: Final = 600
_MAX_LENGTH: Final = 3_000  # browsers drop a cookie above 4 KB
_MAX_DOUBTS: Final = 20


def save_doubts(answer: Response, package: int, account: Account) -> None:
    """Replace the doubts of the package's previous import."""
    differences = [question.text for question in account.questions if question.reply == AS_READ]
    doubts = [" ".join(note.split()) for note in (*differences, *account.list_doubts())]
    for shown in range(min(len(doubts), _MAX_DOUBTS), -1, -1):
        more = [f"Dan {len(doubts) - shown} hal lain dari pratinjau."] * (shown < len(doubts))
        if len(packed := pack_upload("\n".join((*doubts[:shown], *more)))) <= _MAX_LENGTH:
            break
    answer.set_cookie(_COOKIE, packed, _SECONDS if doubts else 0, path=f"/paket/{package}/impor", httponly=True)


def load_doubts(request: Request) -> list[str]:
    with suppress(InputError):
        return unpack_upload(request.cookies.get(_COOKIE, "")).decode(errors="replace").splitlines()[: _MAX_DOUBTS + 1]
    return []
