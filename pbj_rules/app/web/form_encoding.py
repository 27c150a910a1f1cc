"""Validate the encoding of a submitted form.

Starlette ignores a form's charset and never refuses bytes: it replaces invalid UTF-8 with U+FFFD or reads it as
Latin-1. Either would store text that nobody typed.
"""

from __future__ import annotations

from typing import Final
from urllib.parse import unquote_to_bytes

from python_multipart.multipart import parse_options_header

__all__ = ["has_broken_text"]

# Some HTTP clients declare these by default; their text is intact as long as it is also valid UTF-8.
_CHARSETS: Final = (b"utf-8", b"utf8", b"us-ascii", b"iso-8859-1", b"windows-1252")


def has_broken_text(content_type: str, body: bytes) -> bool:
    """Tell whether a request is a form with a text field that is not UTF-8. Uploaded files may hold any bytes."""
    kind, options = parse_options_header(content_type)
    if kind.lower() == b"application/x-www-form-urlencoded":
        texts = [unquote_to_bytes(body)]
    elif kind.lower() == b"multipart/form-data":
        parts = (part.partition(b"\r\n\r\n") for part in body.split(b"\r\n--" + options.get(b"boundary", b"")))
        texts = [content for headers, _, content in parts if b"filename" not in headers.lower()]
    else:
        return False
    try:
        for text in texts:
            text.decode()
    except UnicodeDecodeError:
        return True
    return options.get(b"charset", b"utf-8").lower() not in _CHARSETS
