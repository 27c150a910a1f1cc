"""What may be meant at a blank: whom the office knows, what this unit wrote there before, the days that are near."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any, Final

from pbj_rules.desk.sheet import Sheet
from pbj_rules.inputs.places import strip_indexes, values_at_places
from pbj_rules.store import StoredCase
from pbj_rules.values.parse import format_value

__all__ = ["proposals"]

_MOST: Final = 3
# Other packages have other codes, amounts, days, outcomes and bidders.
_KINDS: Final = ("teks", "paragraf")
_OWN: Final = re.compile(r"(?:.*\.)?(?:nomor|kode)[^.]*|penyedia\..*|paket\.nama")


def proposals(sheet: Sheet, others: Iterable[StoredCase]) -> dict[str, tuple[str, ...]]:
    """What is proposed for each blank of a paper, by place; ``others``: the office's packages, the latest first."""
    blanks = [one for one in sheet.form.values.values() if one.source == "kosong"]
    days = _days(sheet.package.stored.file)
    before = _written_before(sheet.package.stored, others)
    texts = {one.place: before.get(strip_indexes(one.place), {}) for one in blanks if one.kind in _KINDS}
    found = texts | {one.place: days for one in blanks if one.kind == "tanggal"}
    profile = sheet.package.office.profile
    known = {"paket.kelompok_kerja": profile.kelompok_kerja, "paket.perangkat_daerah": profile.perangkat_daerah}
    shown = {place: tuple(said)[:_MOST] for place, said in found.items() if said}
    return shown | {place: tuple(names) for place, names in known.items() if names and place in found}


def _days(file: Mapping[str, Any]) -> dict[str, None]:
    """The latest days of the package's papers: papers follow each other."""
    known = {
        value for place, value in values_at_places(file) if re.fullmatch(r"isian\.[^.]+\.tanggal", place) and value
    }
    return {format_value("tanggal", day): None for day in sorted(known, reverse=True)}


def _written_before(package: StoredCase, others: Iterable[StoredCase]) -> dict[str, dict[str, None]]:
    """What earlier packages of the same unit say, by place."""
    unit = package.file.get("paket", {}).get("perangkat_daerah")
    found: dict[str, dict[str, None]] = {}
    for other in others:
        if other.id != package.id and unit and other.file.get("paket", {}).get("perangkat_daerah") == unit:
            for place, value in values_at_places(other.file):
                if isinstance(value, str) and not _OWN.fullmatch(plain := strip_indexes(place)):
                    found.setdefault(plain, {})[value] = None
    return found
