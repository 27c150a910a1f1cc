"""Runs the guards of the values' types over a profile, and doubts its number patterns."""

from __future__ import annotations

import re
from collections.abc import Collection, Container, Iterable, Mapping
from typing import Any, Final

from attrs import asdict

from pbj_rules.documents.fields.declared import BIDDERS, EVERY, Entry
from pbj_rules.documents.guards.case_values import add_officials
from pbj_rules.documents.guards.declared_values import Declarations, DeclaredList, DeclaredValue, Slip, StatedValues
from pbj_rules.documents.guards.guarding import list_plain_slips
from pbj_rules.documents.papers.numbering import bears_alias
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.engine.case.terms import TEAM
from pbj_rules.errors import Problem
from pbj_rules.inputs.places import values_at_places

__all__ = [
    "GUARDED_PARTS",
    "doubt_used_values",
    "find_written_year",
    "has_stray_brace",
    "list_patterns",
    "list_profile_doubts",
]

ODD_PATTERN: Final = "pola-nomor-diragukan"
# Where the places of `doubt_used_values` begin. A case has no such parts.
GUARDED_PARTS: Final = ("kantor", "kop", "nomor", "tembusan", "dasar_hukum", "lazim", "perangkat_daerah")

_PLACEHOLDER: Final = re.compile(r"\{[\w:]+\}")
_YEAR: Final = re.compile(r"(?<![0-9])(?<![0-9]\.)20[0-9]{2}(?![0-9]|\.[0-9])")  # not within a code such as 050.2021.3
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


def doubt_used_values(profile: Profile, package: Mapping[str, Any], papers: Collection[str]) -> list[Slip]:
    """Return the doubts about what a profile gives to some kinds of paper of a package, apart from officials."""
    unit = profile.defaults.find_unit(package)
    units = [unit] if unit in profile.perangkat_daerah else []
    kinds = (EVERY, package.get("jenis"), package.get("metode"))
    stated = _collect_settings(profile, units, kinds, {*papers, "paket"})
    slips = list_plain_slips(stated, profile.templates.definitions.guards)
    return [slip._replace(message=f"Profil kantor, `{slip.places[0]}`: {slip.message}") for slip in slips]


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
    stated = _collect_settings(profile, profile.perangkat_daerah)
    for place, given in profile.defaults.officials.items():
        role = TEAM if place.startswith("kelompok_kerja.") else place.rpartition(".")[2]
        add_officials(stated, role, given, place, profile.templates.fields.roles.get(role, role))
    return stated


def _collect_settings(
    profile: Profile, units: Iterable[str], kinds: Container[Any] | None = None, papers: Collection[str] | None = None
) -> StatedValues:
    """Return the values of the office and of some units. ``kinds`` of package and ``papers``: None for all."""
    stated = StatedValues()
    texts: dict[str, Any] = {
        "kantor": asdict(profile.kantor),
        "kop": asdict(profile.kop),
        "nomor.unit": profile.nomor.unit,
    }
    texts["nomor.kode"] = _select(profile.nomor.kode, papers)
    texts["tembusan"] = recipients = _select(profile.tembusan, papers)
    wordings = {"lazim": profile.lazim}
    for name in units:
        unit, place = profile.perangkat_daerah[name], f"perangkat_daerah.{name}"
        texts[place] = {"nama": unit.nama, "kop": asdict(unit.kop)}
        for position, alias in enumerate(unit.alias, 1):
            if papers is None or bears_alias(profile, papers, name, alias):
                _add_text(stated, f"{place}.alias[{position}]", alias)
        wordings[f"{place}.lazim"] = unit.lazim
    for part, values in texts.items():
        for place, text in values_at_places(values, part):
            _add_text(stated, place, text)
    for basis in profile.dasar_hukum:  # its position in the file is lost, since one entry there may stand for many
        _add_text(stated, "dasar_hukum", basis.teks)
    for paper, lines in recipients.items():
        rows = [{_TEXT.name: line} for line in lines or ()]
        stated.lists.append(DeclaredList(f"tembusan.{paper}", "tembusan", "daftar tembusan", [_TEXT], rows))
    for place, by_kind in wordings.items():
        for kind, by_paper in _select(by_kind, kinds).items():
            _add_wordings(stated, _select(by_paper, papers), f"{place}.{kind}", profile)
    return stated


def _select(values: Mapping[str, Any], keys: Container[Any] | None) -> dict[str, Any]:
    return {key: value for key, value in values.items() if keys is None or key in keys}


def _add_text(stated: StatedValues, place: str, text: object) -> None:
    """No field file declares such a text, such as a line of a letterhead."""
    if isinstance(text, str):
        stated.values.append(DeclaredValue("", place, f"profil.{place.partition('.')[0]}", _TEXT, text, ""))


def _add_wordings(stated: StatedValues, by_paper: Mapping[str, Any], place: str, profile: Profile) -> None:
    fields = profile.templates.fields
    parts = {"paket": fields.package, "penyedia": BIDDERS}
    for paper, entries in by_paper.items():
        declared = Declarations(parts.get(paper) or fields.entries_of(paper))
        stated.add_record(entries, declared, f"{place}.{paper}", paper)
