"""Asks how many of each item arrived, once the clerk has said that not all did."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from pbj_rules.app.editor.inputs import Input
from pbj_rules.app.purchases.form import Form
from pbj_rules.documents.fields.formulas.operands import is_same
from pbj_rules.values.quantities import quantity_amount, quantity_unit

__all__ = ["ARRIVED", "ask_arrivals"]

ARRIVED: Final = "datang"


def ask_arrivals(form: Form, table: str, items: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Add a field for each item, and return the rows of the handover. There are none while nothing has arrived."""
    places = [f"{table}[{number}]" for number in range(1, len(items) + 1)]
    is_begun = any(form.get_text(f"{place}.volume") for place in places)
    rows = [_ask_row(form, place, item, is_required=is_begun) for place, item in zip(places, items, strict=True)]
    has_arrived = any(row and quantity_amount(row["volume"]) != 0 for row in rows)
    return rows if has_arrived else []


def _ask_row(form: Form, place: str, item: Mapping[str, Any], *, is_required: bool) -> dict[str, Any]:
    """Ask what arrived of one item; if that is in another unit, also how much it is in the order's."""
    name, ordered = str(item.get("uraian", "")), str(item.get("volume", ""))
    field = Input(f"{place}.volume", name, "ukuran", ARRIVED, hint=f"Dipesan {ordered}")
    typed = form.ask(field, required=is_required)
    if typed is None:
        return {}
    row = {"volume": typed}
    unit, ordered_unit = quantity_unit(typed), quantity_unit(ordered)
    if unit and ordered_unit and not is_same(unit, ordered_unit):
        title = f"{name}: {typed} itu berapa {ordered_unit}?"
        converted = form.ask(Input(f"{place}.setara", title, "bilangan", ARRIVED), required=True)
        if converted is not None:
            row["setara"] = converted
    return row
