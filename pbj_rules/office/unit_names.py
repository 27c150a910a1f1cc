"""Writes a new name or an alias into an office's profile, keeping its comments."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Any

from pbj_rules.errors import InputError
from pbj_rules.inputs.migrations.plan import Plan
from pbj_rules.office.layout import PROFILE
from pbj_rules.office.parts import OfficeParts
from pbj_rules.runtime.files import write_files
from pbj_rules.values.names import fold_name

__all__ = ["write_unit_name"]


def write_unit_name(office: OfficeParts, known: Sequence[str], name: str, *, rename: bool) -> None:
    """Edit the entry that has one of the ``known`` names. Raises InputError without a profile to edit."""
    file = Path(office.own_profile) if office.own_profile else office.folder and office.folder / PROFILE
    if file is None or file.suffix not in (".yaml", ".yml") or not file.is_file():
        message, remedy = f"kantor ini tidak mempunyai {PROFILE} sendiri", "buat kantor dengan `pbj init FOLDER`"
        raise InputError.of(message, remedy=remedy, kode="berkas-tidak-ditemukan")
    plan, keys = Plan(), {fold_name(one) for one in known}
    profile = plan.load(file, "profil")
    if rename and fold_name(str(profile["kantor"]["nama"])) in keys:
        _rename(profile["kantor"], profile["kop"], name)
    for entry in profile.get("perangkat_daerah") or ():
        if fold_name(old := str(entry["nama"])) in keys:
            if rename:
                _rename(entry, entry["kop"], name)
            aliases = {fold_name(str(one)): one for one in (*(entry.pop("alias", None) or ()), old, name)}
            del aliases[fold_name(str(entry["nama"]))]
            if aliases:
                entry.insert(list(entry).index("nama") + 1, "alias", list(aliases.values()))
            break
    plan.save(file, profile)
    write_files(plan.files.items())


def _rename(entry: Any, letterhead: Any, name: str) -> None:
    if fold_name(printed := str(letterhead["nama"])) == fold_name(str(entry["nama"])):
        letterhead["nama"] = name.upper() if printed.isupper() else name
    entry["nama"] = name
