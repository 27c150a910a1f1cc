"""Finds the date in a text that cites a letter, such as "INV-457 tanggal 15 Desember 2026", so that it is guarded."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from attrs import evolve

from pbj_rules.documents.guards.declared_values import DeclaredValue
from pbj_rules.values.dates import find_date

__all__ = ["list_cited_days"]


def list_cited_days(values: Sequence[DeclaredValue], letters: Collection[str]) -> list[DeclaredValue]:
    """Return the dates in each text that cites a letter, unless the letter's date is given in its own field.

    ``letters``: the names of those fields, such as ``kuitansi.bukti_pembelian_tanggal``.
    """
    dated_places = {value.place for value in values if value.name in letters}
    days = []
    for text in values:
        name = f"{text.name}_tanggal"
        if name not in letters or f"{text.place}_tanggal" in dated_places:
            continue
        for day in find_date(str(text.value)).days:
            days.append(text._replace(name=name, entry=evolve(text.entry, kind="tanggal"), value=day))
    return days
