"""Asks how many of each item arrived, once the clerk has said that not all did."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from pbj_rules.app.editor.inputs import Input
from pbj_rules.app.purchases.form import Form
from pbj_rules.documents.fields.formulas.operands import is_same
from pbj_rules.errors import Problem
from pbj_rules.values.quantities import find_figures, quantity_amount, quantity_unit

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
    is_count = quantity_amount(typed) is not None and not typed.startswith(("-", "\u2212"))
    if quantity_amount(ordered) is not None and not is_count:
        message = f"{name}: “{typed:.60}” bukan jumlah yang datang"
        form.problems.append(Problem(message, path=field.place, remedy="tulis angkanya, atau 0", kode="bukan-bilangan"))
        return {}
    row = {"volume": _add_unit(typed, ordered)}
    unit, ordered_unit = quantity_unit(row["volume"]), quantity_unit(ordered)
    if unit and ordered_unit and not is_same(unit, ordered_unit):
        title = f"{name}: {row['volume']} itu berapa {ordered_unit}?"
        converted = form.ask(Input(f"{place}.setara", title, "bilangan", ARRIVED), required=True)
        if converted is not None:
            row["setara"] = converted
    return row


def _add_unit(volume: str, ordered: str) -> str:
    """A bare number counts what was ordered: 7 of "10 unit" is "7 unit"."""
    unit = quantity_unit(ordered)
    return f"{volume} {unit}" if unit and find_figures(volume) == [volume] else volume
