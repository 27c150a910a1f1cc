"""Runs the guards of the values' types over a profile, and doubts its number patterns."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any, Final

from attrs import asdict, evolve

from pbj_rules.documents.fields.declared import BIDDERS, Entry
from pbj_rules.documents.guards.case_values import add_officials
from pbj_rules.documents.guards.declared_values import Declarations, DeclaredList, DeclaredValue, Slip, StatedValues
from pbj_rules.documents.guards.guarding import list_plain_slips
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.engine.case.terms import TEAM
from pbj_rules.errors import Problem
from pbj_rules.inputs.places import values_at_places

__all__ = ["doubt_letterheads", "find_written_year", "has_stray_brace", "list_patterns", "list_profile_doubts"]

ODD_PATTERN: Final = "pola-nomor-diragukan"

_PLACEHOLDER: Final = re.compile(r"\{[\w:]+\}")
_YEAR: Final = re.compile(r"(?<![0-9])(?<![0-9]\.)20[0-9]{2}(?![0-9]|\.[0-9])")  # not within a code such as 050.2021.3
_WITH_OWN_FIELDS: Final = ("pejabat", "kelompok_kerja", "lazim")
_TEXT: Final = Entry(name="teks", title="isian ini", kind="teks")


def list_profile_doubts(profile: Profile) -> list[Problem]:
    """Return what is doubtful in a profile, each with its place. None of it keeps the profile from opening."""
    doubts = []
    for slip in list_plain_slips(_collect_values(profile), profile.templates.definitions.guards):
        doubts.append(Problem(slip.message.removesuffix("."), path=slip.places[0], kode=slip.id))
    for place, pattern in list_patterns(profile).items():
        if year := find_written_year(pattern):
            message = f"pola nomor “{pattern}” memuat tahun {year}, yang akan tercetak juga pada naskah tahun lain"
            doubts.append(Problem(message, path=place, remedy=f"ganti {year} dengan {{tahun}}", kode=ODD_PATTERN))
        if has_stray_brace(pattern):
            message = f"pola nomor “{pattern}” memuat kurung kurawal tanpa pasangan, yang akan ikut tercetak"
            doubts.append(Problem(message, path=place, remedy="lengkapi, mis. {tahun}", kode=ODD_PATTERN))
    return doubts


def doubt_letterheads(profile: Profile, package: Mapping[str, Any]) -> list[Slip]:
    """Return the doubts about the office's name, place and letterhead, and the letterhead of a package's unit."""
    parts: dict[str, Any] = {"kantor": asdict(profile.kantor), "kop": asdict(profile.kop)}
    unit = profile.defaults.find_unit(package)
    if unit in profile.perangkat_daerah:
        parts[f"perangkat_daerah.{unit}.kop"] = asdict(profile.perangkat_daerah[unit].kop)
    stated = StatedValues()
    for text in _list_texts(parts, ""):
        stated.values.append(text._replace(entry=evolve(_TEXT, title=f"isian `{text.place}` dalam profil kantor")))
    return list_plain_slips(stated, profile.templates.definitions.guards)


def list_patterns(profile: Profile) -> dict[str, str]:
    """Return every number pattern of a profile, by its place."""
    patterns = {f"nomor.pola_naskah.{paper}": pattern for paper, pattern in profile.nomor.pola_naskah.items()}
    for name, unit in profile.perangkat_daerah.items():
        patterns[f"perangkat_daerah.{name}.pola_nomor"] = unit.pola_nomor
    patterns["nomor.pola"] = profile.nomor.pola
    return {place: pattern for place, pattern in patterns.items() if pattern}


def find_written_year(pattern: str) -> int | None:
    """Return the year that a pattern has in place of `{tahun}`, as one that was copied from a letter does."""
    found = None if "{tahun}" in pattern else _YEAR.search(pattern)
    return int(found[0]) if found else None


def has_stray_brace(pattern: str) -> bool:
    """Return whether a brace of a pattern belongs to no placeholder, as in `{urut}/DU/tahun}`."""
    return re.search("[{}]", _PLACEHOLDER.sub("", pattern)) is not None


def _collect_values(profile: Profile) -> StatedValues:
    stated, fields = StatedValues(), profile.templates.fields
    for place, given in profile.defaults.officials.items():
        role = TEAM if place.startswith("kelompok_kerja.") else place.rpartition(".")[2]
        add_officials(stated, role, given, place, fields.roles.get(role, role))
    written = profile.as_written()
    owners = {"": written} | {f"perangkat_daerah.{name}.": unit for name, unit in written["perangkat_daerah"].items()}
    for prefix, owner in owners.items():
        _add_wordings(stated, owner["lazim"], f"{prefix}lazim", profile)
        stated.values += _list_texts(owner, prefix)
    for paper, lines in profile.tembusan.items():
        rows = [{_TEXT.name: line} for line in lines or ()]
        stated.lists.append(DeclaredList(f"tembusan.{paper}", "tembusan", "daftar tembusan", [_TEXT], rows))
    return stated


def _add_wordings(stated: StatedValues, wordings: Mapping[str, Any], place: str, profile: Profile) -> None:
    fields = profile.templates.fields
    parts = {"paket": fields.package, "penyedia": BIDDERS}
    for kind, by_paper in wordings.items():
        for paper, entries in by_paper.items():
            declared = Declarations(parts.get(paper) or fields.entries_of(paper))
            stated.add_record(entries, declared, f"{place}.{kind}.{paper}", paper)


def _list_texts(owner: Mapping[str, Any], prefix: str) -> Iterator[DeclaredValue]:
    """Yield the texts that no field file declares, such as the lines of a letterhead."""
    for part, values in owner.items():
        if part in _WITH_OWN_FIELDS or part == "perangkat_daerah":
            continue
        for place, value in values_at_places(values, f"{prefix}{part}"):
            if isinstance(value, str):
                yield DeclaredValue("", place, f"profil.{part}", _TEXT, value, "")
