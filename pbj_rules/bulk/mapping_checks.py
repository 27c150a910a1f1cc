"""Checks that each heading in an office's `impor.yaml` is mapped to a place that some reader fills."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from difflib import get_close_matches
from typing import Final

from pbj_rules.bulk.case_headings import CaseHeadings
from pbj_rules.bulk.listed import PLACES as BLACKLIST_PLACES
from pbj_rules.documents.fields.declared import Entry
from pbj_rules.errors import InputError, Problem
from pbj_rules.importing.tables.layout import Role
from pbj_rules.importing.tables.vocabulary import ALIAS_FILE, UNUSED, read_alias_file
from pbj_rules.importing.targets import PACKAGES_PLACE, target_named
from pbj_rules.office.parts import OfficeParts

__all__ = ["list_mapping_problems"]

_SECTIONS: Final = "paket, penyedia, rab, masa, daftar_hitam, atau tempat sebuah tabel, seperti isian.hps.rincian"


def list_mapping_problems(office: OfficeParts) -> Iterator[Problem]:
    """Yield each section and mapping that would have no effect. Raises InputError if the file cannot be read."""
    if office.folder is None:
        return
    file = office.folder / ALIAS_FILE
    headings = CaseHeadings(office)
    for section, mappings in read_alias_file(file).items():
        places = _list_places(office, section)
        if not places:
            message = f"bagian `{section:.60}` tidak dikenal"
            yield Problem(message, str(file), path=section, expected=_SECTIONS, kode="kunci-tidak-dikenal")
            continue
        for heading, place in mappings.items():
            if place == UNUSED or place in places or (section == PACKAGES_PLACE and headings.find_mapped_place(place)):
                continue
            meant = headings.columns.suggest_place(place) or next(iter(get_close_matches(place, places, 1)), None)
            remedy = f"mungkin maksudnya `{meant}`" if meant else f"tulis `{UNUSED}` bila kolom itu tidak dipakai"
            message = f"judul “{heading:.60}” menunjuk `{place:.60}`, yang tidak dapat diisi dari tabel ini"
            yield Problem(message, str(file), path=section, remedy=remedy, kode="kunci-tidak-dikenal")


def _list_places(office: OfficeParts, section: str) -> Collection[str]:
    """Return the places that a section may name; none if no reader uses the section."""
    if section == "daftar_hitam":
        return BLACKLIST_PLACES
    if section == "rab":
        return [role.value for role in Role]
    if section == "masa":  # it serves every table of a paper
        fields = office.templates.fields
        return {"_nama", *(name for paper in fields.papers for name in _name_columns(fields.entries_of(paper)))}
    try:
        target = target_named(office, section)
    except InputError:
        return ()
    return [column.place for column in target.columns] if target.place == section else ()


def _name_columns(entries: Iterable[Entry]) -> Iterator[str]:
    for entry in entries:
        if entry.kind == "daftar":
            yield from (column.name for column in entry.columns)
        yield from _name_columns(entry.columns)
