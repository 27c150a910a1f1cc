"""Files in requests and responses."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from typing import Any, Final
from urllib.parse import quote

from attrs import frozen
from fastapi import Request, Response
from fastapi.responses import FileResponse, StreamingResponse
from starlette.datastructures import Headers
from starlette.staticfiles import NotModifiedResponse, StaticFiles
from starlette.types import Scope

from pbj_rules.app.web.access import SignedIn
from pbj_rules.app.web.describing import BINARY, READING, gives_file
from pbj_rules.app.web.forms import open_form
from pbj_rules.errors import InputError
from pbj_rules.runtime.file_names import make_safe_name

__all__ = ["FILE_BODY", "StaticFolder", "Upload", "describe_download", "read_upload", "send_download", "take_single"]

FILE_BODY: Final = {"requestBody": {"required": True, "content": {"application/octet-stream": BINARY}}}
_STATIC_TYPES: Final = {".css": "text/css", ".js": "text/javascript", ".woff2": "font/woff2", ".LICENSE": "text/plain"}


class StaticFolder(StaticFiles):
    """The page's own files, with fixed types: Starlette asks the machine, whose registry may call a script text."""

    def file_response(
        self, full_path: str | os.PathLike[str], stat_result: os.stat_result, scope: Scope, status_code: int = 200
    ) -> Response:
        media_type = _STATIC_TYPES.get(os.path.splitext(full_path)[1], "application/octet-stream")
        response = FileResponse(full_path, status_code, media_type=media_type, stat_result=stat_result)
        is_known = self.is_not_modified(response.headers, Headers(scope=scope))
        return NotModifiedResponse(response.headers) if is_known else response


@frozen
class Upload:
    """The files of a request, each with its name, and the other fields of its form."""

    files: list[tuple[str, bytes]]
    fields: dict[str, str]


async def read_upload(request: Request, _: SignedIn) -> Upload:
    """Read a multipart form, or any other body as one file without a name."""
    if not request.headers.get("content-type", "").lower().startswith("multipart/"):
        return Upload([("", await request.body())], {})
    async with open_form(request) as form:
        parts = form.multi_items()
        files = [(one.filename, await one.read()) for _key, one in parts if not isinstance(one, str) and one.filename]
        return Upload(files, {key: one for key, one in parts if isinstance(one, str)})


def take_single(upload: Upload) -> tuple[str, bytes]:
    """Return the only file. Raises InputError."""
    if len(upload.files) != 1:
        message = f"kiriman ini memuat {len(upload.files)} berkas"
        raise InputError.of(message, expected="tepat satu berkas", kode="berkas-tidak-terbaca")
    return upload.files[0]


def send_download(name: str, content: bytes | Iterator[bytes], media_type: str) -> Response:
    """Return a file that a browser saves and never displays."""
    name = make_safe_name(name, limit=200)  # an attachment keeps the name that it is listed by
    plain = re.sub(r"[^A-Za-z0-9 ._()-]", "_", name)
    disposition = f"attachment; filename=\"{plain}\"; filename*=UTF-8''{quote(name, safe='')}"
    kind: type[Response] = Response if isinstance(content, bytes) else StreamingResponse
    return kind(
        content, media_type=media_type, headers={"Content-Disposition": disposition, "Cache-Control": "no-store"}
    )


def describe_download(*media_types: str) -> dict[str, Any]:
    """Return the arguments of a route that gives a file."""
    return {"responses": gives_file(*media_types) | READING, "response_class": Response}
