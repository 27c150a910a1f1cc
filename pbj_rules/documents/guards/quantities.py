"""Doubts a quantity that is negative, zero or a part of a countable thing, and one that a price cannot multiply."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, Final

from pbj_rules.documents.fields.guard_terms import QuantityLimits, is_named
from pbj_rules.documents.guards.declared_values import DeclaredList, DeclaredValue, Slip
from pbj_rules.engine.result import ODD_QUANTITY
from pbj_rules.values.formatting import kapital_awal
from pbj_rules.values.quantities import counts_each, find_figures, list_factors, quantity_unit
from pbj_rules.values.text import fold_text

__all__ = ["doubt_quantities"]

_UNIT: Final = "satuan"
_PRICE: Final = "harga_satuan"
_AMOUNT: Final = "jumlah"


def doubt_quantities(
    quantities: Sequence[DeclaredValue],
    lists: Sequence[DeclaredList],
    limits: QuantityLimits,
    read: Callable[[str], Any],
) -> Iterator[Slip]:
    """Yield at most one doubt for each quantity. ``read``: gives a table as its paper prints it."""
    rows = {f"{listed.place}[{number}]": row for listed in lists for number, row in enumerate(listed.rows, 1)}
    by_row: dict[str, list[DeclaredValue]] = {}
    for quantity in quantities:
        slip = _doubt_quantity(quantity, rows.get(quantity.record, {}), limits, read)
        if slip is not None:
            yield slip
        elif quantity.record in rows:
            by_row.setdefault(quantity.record, []).append(quantity)
    yield from filter(None, map(_doubt_comparison, by_row.values()))


def _doubt_comparison(quantities: Sequence[DeclaredValue]) -> Slip | None:
    """The checks compare a row's quantities, such as what was ordered and received, only if they can read them."""
    first, *others = quantities
    figures = find_figures(str(first.value))
    differing = [other for other in others if find_figures(str(other.value)) != figures]
    if not (figures and differing) or list_factors(str(first.value)):
        return None
    other = differing[0]
    message = (
        f"{kapital_awal(first.title)} tertulis “{first.value}”, yang bukan satu bilangan, sehingga tidak dapat "
        f"dibandingkan dengan {other.title} “{other.value}”. Tulis angkanya lalu satuannya, mis. 2,5 m3."
    )
    return Slip(ODD_QUANTITY, (first.place, other.place), message)


def _doubt_quantity(
    quantity: DeclaredValue, row: Mapping[str, Any], limits: QuantityLimits, read: Callable[[str], Any]
) -> Slip | None:
    def doubt(words: str, *, is_certain: bool = False) -> Slip:
        message = f"{kapital_awal(quantity.title)} tertulis “{quantity.value}”{words}"
        return Slip(ODD_QUANTITY, (quantity.place,), message, is_certain=is_certain)

    factors = list_factors(str(quantity.value))
    is_multiplied = row.get(_PRICE) is not None and row.get(_AMOUNT) is None
    if is_multiplied and not factors:
        remedy = "Tulis angkanya lalu satuannya, mis. 2,5 m3."
        return doubt(f", yang bukan satu bilangan, sehingga harganya tidak terhitung. {remedy}", is_certain=True)
    if is_multiplied and counts_each(str(quantity.value)):
        return doubt(", dan harga satuannya hanya dikalikan dengan angka itu. Apakah itu banyak seluruhnya?")
    for number, unit in factors:
        if number < 0:
            return doubt(", yaitu kurang dari nol. Tulis banyaknya yang sebenarnya.", is_certain=True)
        if number == 0 and not is_named(quantity.name, limits.may_be_zero):
            return doubt(". Isi banyaknya, atau hapus baris itu.")
        if is_multiplied and unit.startswith("%"):
            return doubt(", dan harga satuannya dikalikan dengan angka itu, bukan perseratusnya. Apakah itu maksudnya?")
        if number != int(number):
            counted = unit or row.get(_UNIT) or _find_ordered_unit(quantity, row, limits, read)
            if counted and not _is_divisible(counted, limits):
                return doubt(f". Apakah “{counted}” memang dapat dibagi?")
    return None


def _find_ordered_unit(
    quantity: DeclaredValue, row: Mapping[str, Any], limits: QuantityLimits, read: Callable[[str], Any]
) -> str:
    """Return the unit of what was ordered, for a quantity that arrived: by its description, else by its position."""
    source = limits.unit_sources.get(quantity.name)
    ordered = (read(source) or ()) if source else ()
    position = int(quantity.record.rpartition("[")[2].rstrip("]")) if ordered else 0
    name = fold_text(row.get("uraian", ""))
    namesakes = [item for item in ordered if fold_text(item.get("uraian")) == name]
    for item in namesakes or ordered[position - 1 : position]:
        return str(item.get(_UNIT) or quantity_unit(str(item.get("volume"))) or "")
    return ""


def _is_divisible(unit: str, limits: QuantityLimits) -> bool:
    """Things to count are without number, and measures are few. `orang bulan` has a measure."""
    words = re.findall(r"[a-z]+", unit.casefold())
    return not words or any(is_named(word, limits.divisible_units) for word in words)
