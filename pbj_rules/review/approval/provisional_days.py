"""Tells a reviewer which days of a draft nobody has typed. An approval leaves them free to move."""

from __future__ import annotations

from datetime import date
from typing import Final

from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.papers.rendering import Rendered
from pbj_rules.engine.case.model import FirmDay, PlannedDay
from pbj_rules.inputs.places import values_at_places
from pbj_rules.values.formatting import rangkai, tanggal_angka, tanggal_panjang

_MEANING: Final = "Tanggal yang belum diketik, dan yang dihitung darinya, dapat bergeser tanpa menggugurkan persetujuan"


def is_provisional(value: object) -> bool:
    """Return whether a value is a day that may move although no stated day does."""
    return isinstance(value, PlannedDay) and not isinstance(value, FirmDay)


def describe_provisional(draft: Rendered) -> list[str]:
    """Return the sentence that names the planned days which a draft prints; none if it prints none."""
    values = [source.known for source in draft.sources if source.place.startswith("isian.")]
    values += [draft.context[name] for name in draft.computed if is_provisional(draft.context[name])]
    planned = {value for _, value in values_at_places(values) if is_provisional(value)}
    body = draft.parts[BODY].decode() if planned else ""
    days = [day for day in sorted(planned) if tanggal_panjang(day) in body or tanggal_angka(day) in body]
    if not days:
        return []
    return [f"Tanggal sementara: {rangkai([_name_day(day, draft) for day in days])}. {_MEANING}."]


def _name_day(day: date, draft: Rendered) -> str:
    """Where the paper has the same day as a firm one too, say which of its entries may move."""
    entries = [(source.entry.title, source.known) for source in draft.sources if source.entry and source.known == day]
    titles = dict.fromkeys(title for title, value in entries if is_provisional(value))
    is_also_firm = any(not is_provisional(value) for _, value in entries)
    if not is_also_firm or not titles:
        return tanggal_panjang(day)
    return f"{tanggal_panjang(day)} (hanya sebagai {rangkai(list(titles))})"
