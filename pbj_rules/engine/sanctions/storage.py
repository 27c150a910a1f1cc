"""The blacklist that an office has imported, as one file in its folder."""

from __future__ import annotations

import json
from datetime import date
from pathlib import Path
from typing import Any, Final

from pbj_rules.engine.case.model import written_value
from pbj_rules.engine.sanctions.blacklist import Blacklist
from pbj_rules.errors import InputError
from pbj_rules.inputs.formats import current_tag, parse_version
from pbj_rules.runtime.open_files import read_whole

__all__ = ["load_blacklist", "serialize_blacklist"]

_FORMAT: Final = current_tag("daftar-hitam")
_DAYS: Final = ("tanggal", "mulai", "selesai", "tanggal_status")


def serialize_blacklist(blacklist: Blacklist) -> bytes:
    """The content of the file."""
    content = {"skema": _FORMAT, "tanggal": blacklist.day, "tak_terbaca": blacklist.unread, "entri": blacklist.entries}
    return json.dumps(written_value(content), ensure_ascii=False).encode()


def load_blacklist(file: Path) -> Blacklist:
    """The list in such a file. Raises InputError for a damaged one, which must not pass for an empty list."""
    try:
        content = json.loads(read_whole(file), object_hook=_parse_days)
        parse_version(content["skema"], "daftar-hitam", str(file))
        if content["skema"] == _FORMAT and all(isinstance(entry["nama"], str) for entry in content["entri"]):
            return Blacklist.of(content["entri"], content.get("tanggal"), int(content["tak_terbaca"]))
    except InputError:
        raise
    except (OSError, ValueError, KeyError, TypeError):
        pass
    remedy = "impor lagi dengan `pbj blacklist BERKAS`"
    raise InputError.of("daftar hitam kantor tidak terbaca", str(file), remedy=remedy, kode="daftar-hitam-rusak")


def _parse_days(record: dict[str, Any]) -> dict[str, Any]:
    return record | {key: date.fromisoformat(record[key]) for key in _DAYS if key in record}
