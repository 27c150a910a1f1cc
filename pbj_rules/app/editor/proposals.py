"""What may be meant at a blank: whom the office knows, what this unit wrote there before, the days that are near."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final

from pbj_rules.app.editor.inputs import list_suggestions
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.workflow.known_values import load_latest
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.inputs.places import strip_indexes, value_at, values_at_places
from pbj_rules.store import StoredCase
from pbj_rules.store.package_list.filters import Filter
from pbj_rules.values.parse import format_value

__all__ = ["list_models", "load_earlier", "proposals"]

_MOST: Final = 3
_MODELS: Final = 30
# Other packages have other codes, amounts, days, outcomes and bidders. People are picked whole, in parties.py.
_KINDS: Final = ("teks", "paragraf")
_OWN: Final = re.compile(r"(?:.*\.)?(?:nomor|kode)[^.]*|penyedia\..*|paket\.nama|pejabat\.[^.]+\.nama")


def proposals(sheet: Sheet, others: Iterable[StoredCase]) -> dict[str, tuple[str, ...]]:
    """What is proposed for each blank of a paper, by place; ``others``: its unit's packages, the latest first."""
    blanks = [one for one in sheet.form.values.values() if one.source == "kosong"]
    days = _days(sheet.package.stored.file) if any(one.kind == "tanggal" for one in blanks) else {}
    before = _written_before(others) if any(one.kind in _KINDS for one in blanks) else {}
    texts = {one.place: before.get(strip_indexes(one.place), {}) for one in blanks if one.kind in _KINDS}
    found = texts | {one.place: days for one in blanks if one.kind == "tanggal"}
    known = {place: list_suggestions(sheet.package.office.profile, place) for place in found}
    shown = {place: tuple(said)[:_MOST] for place, said in found.items() if said}
    return shown | {place: names for place, names in known.items() if names}


def load_earlier(access: Access, package: StoredCase) -> Iterator[StoredCase]:
    """Yield the unit's latest other packages with filled-in papers, as the caller sees them."""
    latest = load_latest(access, value_at(package.file, "paket.perangkat_daerah"), typed=True)
    return (one for one in latest if one.id != package.id)


def list_models(access: Access, kind: str, chosen: str) -> dict[str, str]:
    """Return titles by id for a new package to copy: the chosen one, the latest with filled-in papers, the newest."""
    listing, wanted = access.kept.listing, (Filter(perihal=kind, diketik=True), Filter(perihal=kind))
    entries = [entry for one in wanted for entry in listing.find(access.narrow(one), _MODELS)]
    if re.fullmatch("[0-9]{1,9}", chosen):
        entries[:0] = listing.find(access.narrow(Filter()), 1, int(chosen) + 1)
    return {str(entry.summary.id): entry.summary.nama for entry in entries}


def _days(file: Mapping[str, Any]) -> dict[str, None]:
    """The latest days of the package's papers: papers follow each other."""
    known = {value for place, value in values_at_places(file) if find_paper(place, "tanggal") and value}
    return {format_value("tanggal", day): None for day in sorted(known, reverse=True)}


def _written_before(others: Iterable[StoredCase]) -> dict[str, dict[str, None]]:
    """What earlier packages say, by place."""
    found: dict[str, dict[str, None]] = {}
    for other in others:
        for place, value in values_at_places(other.file):
            if isinstance(value, str) and not _OWN.fullmatch(plain := strip_indexes(place)):
                found.setdefault(plain, {})[value] = None
    return found
