"""Keeps a profile from losing a unit that an open package or an account depends on."""

from __future__ import annotations

from typing import Final

from pbj_rules.app.packages.listing import list_unit_names
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.errors import InputError, Problem
from pbj_rules.office.parts import OfficeParts
from pbj_rules.store import Kept
from pbj_rules.store.package_list.filters import Filter
from pbj_rules.store.units import Roster
from pbj_rules.values.names import fold_name

_REMEDY: Final = (
    "kirim daftarnya lengkap, karena daftar itu menggantikan yang lama; bila unit itu berganti nama, "
    "tulis nama lamanya sebagai `alias`"
)


def require_used_units(office: OfficeParts, kept: Kept, changed: Profile) -> None:
    """Raise InputError for each unit of the office that is in use, and that a changed profile lacks."""
    problems = []
    for name in _list_removed(office.profile, kept, changed):
        if user := _describe_user(office, kept, name):
            message = f"perubahan ini menghapus {name} dan pejabatnya, padahal masih dipakai {user}"
            problems.append(Problem(message, path="perangkat_daerah", remedy=_REMEDY, kode="unit-masih-dipakai"))
    if problems:
        raise InputError(problems)


def _list_removed(profile: Profile, kept: Kept, changed: Profile) -> list[str]:
    """Return the units that a changed profile has neither by name, as an alias, nor under the same letterhead."""
    listed = set(map(changed.defaults.unit_key, changed.perangkat_daerah))
    missing = [name for name in profile.perangkat_daerah if changed.defaults.unit_key(name) not in listed]
    if not missing:
        return []
    roster = Roster.load(kept.connection)
    roster.apply_profile(changed)
    renamed = roster.map_former_names()
    return [name for name in missing if fold_name(name) not in renamed]


def _describe_user(office: OfficeParts, kept: Kept, unit: str) -> str:
    """Return an open package or an active account of a unit; an empty text if it has none."""
    wanted = Filter(berjalan=True, units=list_unit_names(office, [unit]))
    for entry in kept.listing.find(wanted, 1, None):
        return f"paket nomor {entry.summary.id}, yang belum selesai"
    key = office.defaults.unit_key
    for person in kept.people.all():
        if person.active and key(unit) in map(key, kept.access.get_membership(person.id).units):
            return f"akun {person.login}"
    return ""
