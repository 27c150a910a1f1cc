"""Tells a reviewer which days of a draft nobody has typed. An approval leaves them free to move."""

from __future__ import annotations

from typing import Final

from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.papers.rendering import Rendered
from pbj_rules.engine.case.model import PlannedDay
from pbj_rules.inputs.places import values_at_places
from pbj_rules.values.formatting import rangkai, tanggal_angka, tanggal_panjang

_MEANING: Final = "Tanggal yang belum diketik, dan yang dihitung darinya, dapat bergeser tanpa menggugurkan persetujuan"


def describe_provisional(draft: Rendered) -> list[str]:
    """Return the sentence that names the planned days which a draft prints; none if it prints none."""
    values = [source.known for source in draft.sources if source.place.startswith("isian.")]
    values += [draft.context[name] for name in draft.computed if isinstance(draft.context[name], PlannedDay)]
    planned = {value for _, value in values_at_places(values) if isinstance(value, PlannedDay)}
    body = draft.parts[BODY].decode() if planned else ""
    days = [day for day in sorted(planned) if tanggal_panjang(day) in body or tanggal_angka(day) in body]
    if not days:
        return []
    return [f"Tanggal sementara: {rangkai([tanggal_panjang(day) for day in days])}. {_MEANING}."]
