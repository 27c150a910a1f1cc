"""Carries an uploaded table through its preview page, so that the server keeps nothing between requests."""

from __future__ import annotations

import zlib
from base64 import urlsafe_b64decode, urlsafe_b64encode
from contextlib import suppress
from typing import Final

from pbj_rules.errors import InputError

__all__ = ["MAX_BACKUP_GB", "MAX_TABLE_BYTES", "MAX_TABLE_REQUEST", "RESTORE", "pack_upload", "unpack_upload"]

RESTORE: Final = "/cadangan/pulihkan"
MAX_BACKUP_GB: Final = 20  # it goes to disk, never whole into memory
MAX_TABLE_BYTES: Final = 60_000_000  # room for 50,000 rows of a wide export
MAX_TABLE_REQUEST: Final = MAX_TABLE_BYTES * 4 // 3 + 1_000_000  # the same in base64, with the rest of its form


def pack_upload(content: bytes | str) -> str:
    """The content as the value of a hidden field."""
    data = content.encode(errors="replace") if isinstance(content, str) else content
    return urlsafe_b64encode(zlib.compress(data, 3)).decode()


def unpack_upload(packed: str) -> bytes:
    """The content that `pack_upload` was given. Raises InputError."""
    with suppress(ValueError, zlib.error):
        stream = zlib.decompressobj()
        content = stream.decompress(urlsafe_b64decode(packed), MAX_TABLE_BYTES + 1)
        if stream.eof:
            return content
    raise InputError.of("tabelnya tidak terkirim utuh", remedy="pilih berkasnya lagi", kode="bukan-tabel")
