"""Finds the laws that an office uses, so that its check can leave out the others."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from contextlib import suppress
from datetime import date
from typing import Any

from pbj_rules.engine.regulation.library import Library, in_force
from pbj_rules.errors import PbjError
from pbj_rules.inputs.places import value_at
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.store_questions import has_store

__all__ = ["find_used_laws"]


def find_used_laws(office: OfficeParts, case_files: Iterable[str] = ()) -> set[str] | None:
    """Return the ids of the laws that an office, its stored packages and these cases are under.

    None means all: there is no office, or a package or case could not be read, and so any law may matter.
    """
    if office.folder is None:
        return None
    try:
        laws = _list_standing_laws(office)
        packages = _pick_stored_packages(office)
        if packages is None:
            return None
        cases: list[Mapping[str, Any] | str] = [*packages, *case_files]
        for case in cases:
            ruling = office.engine.ruling(office.engine.read(case))
            laws.add(ruling.regulation.id)
    except PbjError:  # the check itself reports it
        return None
    return laws


def _list_standing_laws(office: OfficeParts) -> set[str]:
    """Return the laws that a new package may come under."""
    library = office.library
    laws = {next(iter(library))}
    if not office.stands_alone:
        laws.add(in_force(library, date.max).top)
    with suppress(PbjError):  # the profile needs sound rules, and an author who mends those should not wait longer
        if office.profile.regulasi in library:
            laws.add(str(office.profile.regulasi))
    return laws


def _pick_stored_packages(office: OfficeParts) -> list[Mapping[str, Any]] | None:
    """Return one package of each kind that the choice of law tells apart; None if the store awaits its migration."""
    if not has_store(office) or not office.store.exists():
        return []
    if office.store.needs_migration():
        return None
    places = _list_deciding_places(office.library)
    picked: dict[str, Mapping[str, Any]] = {}
    with office.store.reading() as kept:
        for file in kept.cases.list_files():
            law_of_day = in_force(office.library, date.fromisoformat(file["tanggal"])).top
            values = [value_at(file, place) for place in places]
            picked.setdefault(f"{law_of_day} {values}", file)
    return list(picked.values())


def _list_deciding_places(library: Library) -> list[str]:
    """Return the places of a case that choose its law, beside its day."""
    places = ["regulasi", "sop"]
    for law in library.national.values():
        facts = [referral.fakta for referral in law.rujukan.values()]
        facts += [point.peralihan.fakta for point in law.pengecualian.values() if point.peralihan is not None]
        places += [law.fakta[name].place for name in facts if name in law.fakta]
    return list(dict.fromkeys(places))
