"""Fills the screen of a new purchase with an earlier one's shop, purpose and items."""

from __future__ import annotations

from typing import Final

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import entry_of
from pbj_rules.inputs.places import value_at
from pbj_rules.office.purchase_terms import load_definition
from pbj_rules.values.budget_years import fits_year, move_budget_year
from pbj_rules.values.parse import format_value

__all__ = ["list_repeated_texts"]

_SOURCE: Final = "paket.sumber_dana"


def list_repeated_texts(package: Package, year: int) -> dict[str, str]:
    """Return the screen's texts by field, for a purchase like this one in a budget year. Dates are not repeated."""
    definition = load_definition()
    texts = {}
    for place in definition["diulang"]:
        texts[place] = move_budget_year(_format_place(package, place), lambda _: year)
    source = _format_place(package, _SOURCE)
    if _SOURCE in texts:
        texts[_SOURCE] = source if fits_year(source, year) else ""
    for place, rate_place in definition["persen_diulang"].items():
        if rate := _format_place(package, rate_place):
            texts[place] = f"{rate}%"
    items = definition["butir"]
    table = f"isian.{items['naskah']}.{items['tabel']}"
    count = len(value_at(package.stored.file, table) or ())
    for number in range(1, count + 1):
        for column in items["kolom"]:
            texts[f"butir.{number}.{column}"] = _format_place(package, f"{table}[{number}].{column}")
    return texts


def _format_place(package: Package, place: str) -> str:
    entry = entry_of(package, place)
    return format_value(entry.kind if entry else "", value_at(package.stored.file, place))
