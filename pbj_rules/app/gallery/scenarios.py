"""The cards of galeri.yaml, and their samples."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import cache
from pathlib import Path
from typing import Any

from attrs import Factory, frozen

from pbj_rules.errors import InputError
from pbj_rules.inputs import read_file
from pbj_rules.inputs.places import with_values
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.resources import samples_directory

__all__ = [
    "Scenario",
    "follow_later_law",
    "list_playable",
    "list_scenarios",
    "read_sample",
    "require_demo",
]


@frozen
class Scenario:
    """An entry of galeri.yaml."""

    id: str
    kelompok: str
    judul: str
    uraian: str
    contoh: str
    awal: Mapping[str, str] = Factory(dict)
    masukan: Mapping[str, Mapping[str, Any]] = Factory(dict)
    keputusan: Sequence[str] = ()
    hasil: Sequence[Mapping[str, Any]] = ()
    isi: Mapping[str, Any] = Factory(dict)
    nasional: Mapping[str, str] = Factory(dict)


@cache
def list_scenarios() -> Mapping[str, Scenario]:
    """Return the shipped scenarios by id."""
    data: Any = read_file(Path(__file__).with_name("galeri.yaml")).plain()
    found = {}
    for group, entries in data["kelompok"].items():
        for name, entry in entries.items():
            found[name] = Scenario(name, group, **entry)
    return found


def read_sample(name: str) -> dict[str, Any]:
    """Return a case file of ``samples``; without a folder, of ``mulai``."""
    path = name if "/" in name else f"mulai/{name}"
    file: Any = read_file(samples_directory() / f"{path}.yaml").plain()
    return dict(file)


def follow_later_law(name: str, file: dict[str, Any], day: date) -> dict[str, Any]:
    """Return a sample with what the law of a later day demands of it."""
    data: Any = read_file(Path(__file__).with_name("galeri.yaml"), cached=True).plain()
    for change in data["digeser"]:
        if name not in change["contoh"] or day.isoformat() < str(change["sejak"]):
            continue
        values = dict(change.get("isi", {}))
        for number, bidder in enumerate(file.get("penyedia", ()), 1):
            if not bidder.get("penawaran", {}).get("gugur"):
                for place, value in change.get("peserta_lulus", {}).items():
                    values[f"penyedia[{number}].{place}"] = value
        file = with_values(file, values)
    return file


def list_playable(office: OfficeParts) -> list[Scenario]:
    """Return the cards, unless the office has a regulation of its own, which none of them follows."""
    return [] if office.stands_alone else list(list_scenarios().values())


def require_demo(office: OfficeParts) -> None:
    """Raise InputError for a real office, because a package can never be deleted."""
    if not office.profile.examples.is_demo:
        remedy = "untuk berlatih, jalankan `pbj serve` tanpa `--kantor`"
        raise InputError.of("paket contoh hanya dibuka di kantor contoh", remedy=remedy, kode="pemakaian-salah")
