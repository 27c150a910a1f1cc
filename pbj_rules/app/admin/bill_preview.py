"""The rows of an imported bill as its paper will show them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any, NamedTuple

from pbj_rules.documents.tables.layout import Role
from pbj_rules.inputs.places import value_at
from pbj_rules.office.importing.bill_checks import multiply
from pbj_rules.office.importing.targets import Target
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.parse import format_value

__all__ = ["BillPreview", "preview_bill"]


class BillPreview(NamedTuple):
    """``total``: empty where the rows have no amounts."""

    headings: list[str]
    rows: list[list[str]]
    total: str


def preview_bill(target: Target, rows: Sequence[Mapping[str, Any]]) -> BillPreview | None:
    """Format the rows that will be stored, with the amounts that the paper computes. None for any other table."""
    if not (target.is_bill and rows):
        return None
    columns = [column for column in target.columns if not column.place.startswith("_")]
    places = {column.role: column.place for column in target.columns if column.role}
    amount, total, shown = places.get(Role.AMOUNT, ""), Decimal(0), []
    for row in rows:
        values = {column.place: value_at(row, column.place) for column in columns}
        numbers = {
            one.place: Decimal(values[one.place]) for one in columns if one.kind == "rupiah" and values[one.place]
        }
        if values.get(amount) is None and (found := multiply(values | numbers, places)):
            values[amount] = found[1]
        total += Decimal(values.get(amount) or 0)
        shown.append([format_value(column.kind, values[column.place]) for column in columns])
    return BillPreview([column.title for column in columns], shown, rupiah(total) if total else "")
