"""Warns of what a change does to dates that its author is not looking at."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from datetime import date
from itertools import chain
from typing import Any, Final

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.fields.typed_papers import TypedPapers
from pbj_rules.documents.schedule.planning import lasts_a_contract
from pbj_rules.documents.schedule.stages import Tahap
from pbj_rules.engine.case.model import PlannedDay
from pbj_rules.errors import InputError
from pbj_rules.inputs.places import values_at_places
from pbj_rules.office.model import Office
from pbj_rules.values.formatting import tanggal_panjang

__all__ = ["MOVED_DATES", "list_date_warnings"]

MOVED_DATES: Final = "Tanggal usulan naskah lain ikut bergeser"
_YEAR: Final = "tahun_anggaran"
_TIME: Final = re.compile(r"[0-9]{1,4}(-[0-9]{2}-[0-9]{2})?")
_Days = dict[str, date]


def list_date_warnings(before: Package, after: Package) -> tuple[str, ...]:
    """Return sentences on the earlier drafts that a change moves, and on dates outside a changed budget year.

    Later drafts follow a date as a matter of course, so they are not mentioned. A package that is broken gives none.
    """
    if not _changes_time(before.stored.file, after.stored.file):
        return ()
    try:
        old, new = _list_days(before), _list_days(after)
    except InputError:
        return ()
    warnings = []
    if moved := list(_list_moved_earlier(before, after, old, new)):
        told = (f"{after.called(one)} dari {tanggal_panjang(old[one])} ke {tanggal_panjang(new[one])}" for one in moved)
        warnings.append(f"{MOVED_DATES}: {'; '.join(told)}. Ketik tanggal yang harus tetap.")
    year = after.typed.paket.get(_YEAR)
    if year and year != before.typed.paket.get(_YEAR):
        first = next(iter(new), None)
        name, day = (after.called(first), new[first]) if first else ("paket ini", after.typed.tanggal)
        if day.year != year and (first or not _starts_in(after, year)):
            warnings.append(f"Tahun anggarannya {year}, tetapi {name} bertanggal {tanggal_panjang(day)}.")
    return tuple(warnings)


def _changes_time(old: Mapping[str, Any], new: Mapping[str, Any]) -> bool:
    """Whether a date, a number of days or a year may have changed. Other edits are spared a second schedule."""
    changed = chain(values_at_places(old, beside=new), values_at_places(new, beside=old))
    return any(_TIME.fullmatch(str(value)) for _, value in changed)


def _starts_in(package: Package, year: int) -> bool:
    return Office(package.office).schedule(package.bound.typed).mulai.year == year


def _list_days(package: Package) -> _Days:
    """Return the date of each paper that has one, in the order of the papers."""
    typed = TypedPapers(package.bound.case, package.office.templates.fields)
    return {name: day for name, one in package.produced.items() if (day := typed.get_date(one.id, one.number))}


def _list_moved_earlier(before: Package, after: Package, old: _Days, new: _Days) -> Iterator[str]:
    proposed = [name for name in new if isinstance(new[name], PlannedDay) and isinstance(old.get(name), PlannedDay)]
    moved = [name for name in proposed if old[name] != new[name]]
    if not moved:
        return
    rows, changed = _find_first_change(before, after)
    is_past = False  # among the papers of the changed row, past the one that was dated
    for name, made in after.produced.items():
        if made.index is None:  # a supplementary paper has no row
            is_earlier = name in moved and (changed is None or old[name] < (changed.selesai or date.max))
        else:
            paper = after.evaluated.dokumen[made.index]
            is_past |= name not in proposed and old.get(name) != new.get(name)
            key = paper.baris, paper.kunjungan
            is_beside = changed is not None and key == (changed.baris, changed.kunjungan) and not is_past
            is_earlier = name in moved and (key in rows or is_beside)
        if is_earlier:
            yield name


def _find_first_change(before: Package, after: Package) -> tuple[set[tuple[str, int]], Tahap | None]:
    """Return the visits that precede the first stage whose stated dates differ, and that stage as it was."""
    rows: set[tuple[str, int]] = set()
    for old, new in zip(*(Office(one.office).schedule(one.bound.typed).tahap for one in (before, after)), strict=False):
        if (old.baris, old.kunjungan) != (new.baris, new.kunjungan):
            return rows, old
        # A contract that only slides along with the rows before it is not the cause.
        is_resized = lasts_a_contract(after.regulation, new.baris) and old.mulai == new.mulai
        is_stated = old.tercatat or new.tercatat or is_resized
        if is_stated and (old.tercatat, old.mulai, old.selesai) != (new.tercatat, new.mulai, new.selesai):
            return rows, old
        rows.add((new.baris, new.kunjungan))
    return rows, None
