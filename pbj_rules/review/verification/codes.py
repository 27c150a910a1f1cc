"""Verification codes as people type, paste or scan them."""

from __future__ import annotations

import re
import unicodedata
from typing import Final

from pbj_rules.documents.ooxml.seal import short_code
from pbj_rules.errors import InputError

__all__ = ["parse_code", "read_code"]

_LABEL: Final = re.compile(r"^\W*(?:kode(?:\s*verifikasi)?|pbj:[a-z0-9-]+:)")
# No code has these letters, so each can only be the digit that it looks like.
_LOOKALIKES: Final = str.maketrans("oil", "011")


def read_code(text: str) -> str | None:
    """Return a code as it is printed, from any spelling or from the text of a QR code; None if it is no code."""
    bare = _LABEL.sub("", unicodedata.normalize("NFKC", text).casefold())
    digits = re.sub(r"[\W_]", "", bare).translate(_LOOKALIKES)
    return short_code(digits) if re.fullmatch("[0-9a-f]{16}|[0-9a-f]{64}", digits) else None


def parse_code(text: str) -> str:
    """Return `read_code` of a text. Raises InputError if it is no code."""
    if code := read_code(text):
        return code
    expected = "16 angka dan huruf a sampai f dari kaki halaman naskah, mis. 9825-4912-9acd-c303"
    raise InputError.of("ini bukan kode verifikasi", expected=expected, kode="kode-verifikasi-salah")
