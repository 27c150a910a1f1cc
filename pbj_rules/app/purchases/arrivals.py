"""Asks how many of each item arrived, once the clerk has said that not all did."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from pbj_rules.app.editor.inputs import Input
from pbj_rules.app.purchases.form import Form
from pbj_rules.values.quantities import find_figures, quantity_amount, quantity_unit

__all__ = ["ARRIVED", "ask_arrivals"]

ARRIVED: Final = "datang"


def ask_arrivals(form: Form, table: str, items: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Add a field for each item, and return the rows of the handover. There are none while nothing has arrived."""
    places = [f"{table}[{number}].volume" for number in range(1, len(items) + 1)]
    is_begun = any(map(form.get_text, places))
    rows = []
    for place, item in zip(places, items, strict=True):
        ordered = str(item.get("volume", ""))
        field = Input(place, str(item.get("uraian", "")), "ukuran", ARRIVED, hint=f"Dipesan {ordered}")
        volume = form.ask(field, required=is_begun)
        rows.append({"volume": _add_unit(volume, ordered)} if volume is not None else {})
    has_arrived = any(row and quantity_amount(row["volume"]) != 0 for row in rows)
    return rows if has_arrived else []


def _add_unit(volume: str, ordered: str) -> str:
    """A bare number counts what was ordered: 7 of "10 unit" is "7 unit"."""
    unit = quantity_unit(ordered)
    return f"{volume} {unit}" if unit and find_figures(volume) == [volume] else volume
