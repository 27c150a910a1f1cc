"""The values that a paper stores for one row of a bill, whose volume or price may take several cells."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from decimal import Decimal
from itertools import pairwise
from typing import Any, Final, NamedTuple

from attrs import evolve, frozen

from pbj_rules.importing.bill_columns import find_product, join_split_cells, locate_roles, names_units
from pbj_rules.importing.products import Figures, Product
from pbj_rules.importing.tables.layout import Field, Role
from pbj_rules.importing.tables.reader import Record, Table
from pbj_rules.values.money import Money, round_money
from pbj_rules.values.numbers import format_number
from pbj_rules.values.parse import parse_value
from pbj_rules.values.quantities import quantity_amount, quantity_unit

__all__ = [
    "BillColumns",
    "StoredItem",
    "complete_lump_sum",
    "compute_amount",
    "merge_helpers",
    "multiply",
    "prove_columns",
    "store_item",
]

# A helper field reads a column that the paper has no field for. Its place begins with `_`.
_FACTOR: Final = "_faktor"
_PRICE_PART: Final = "_harga"
_LUMP_SUM: Final = re.compile(r"(?i)(?:1(?:[.,]0+)? ?)?(?:l[./]?s\.?|lump? ?sum|paket|pkt)")


@frozen
class BillColumns:
    """A bill's ``table``, with helper fields for the columns of the ``product`` that proves it, if one does.

    ``products``: all that hold among its ``figures``.
    """

    table: Table
    figures: Figures
    products: Sequence[Product]
    product: Product | None

    @property
    def is_taxed(self) -> bool:
        """Whether the amounts include what a tax column adds."""
        return self.product is not None and self.product.tax is not None


class StoredItem(NamedTuple):
    """A row's ``values`` for its paper, and the ``amount`` that the paper will show."""

    values: dict[str, Any]
    amount: Money


def prove_columns(table: Table) -> BillColumns:
    """Find the product by which a table's chosen columns multiply out."""
    table = join_split_cells(table)
    figures = Figures.from_table(table)
    products = figures.find_products()
    product = find_product(products, locate_roles(table))
    if product is not None:
        table = _add_helpers(table, product)
    return BillColumns(table, figures, products, product)


def _add_helpers(table: Table, product: Product) -> Table:
    """Give fields to the other parts of the price, and to the other factors of the volume with their units."""
    fields = list(table.fields)
    for column in product.prices[1:]:
        fields[column] = Field(f"{_PRICE_PART}{column}", "rupiah")
    if len(product.factors) == 1:
        return table.with_fields(fields)
    quantity = _index_fields(table)[Role.QUANTITY]
    for column in product.factors:
        if fields[column] != quantity:
            fields[column] = Field(f"{_FACTOR}{column}", quantity.kind)
        beside = column + 1
        if names_units(table, beside) and not fields[beside]:
            fields[beside] = Field(f"{_FACTOR}{beside}")
    return table.with_fields(fields)


def _index_fields(table: Table) -> dict[Role, Field]:
    return {field.role: field for field in table.fields if field and field.role}


def merge_helpers(record: Record, table: Table) -> Record:
    """Add up a price of several cells, and write a volume of several as `2 org x 3 bln`."""
    values = dict(record.values)
    places = [field.place for field in table.fields if field]
    price_parts = [values.pop(place) for place in places if place.startswith(_PRICE_PART) and place in values]
    if price_parts:
        price = _index_fields(table)[Role.PRICE].place
        values[price] = values.get(price, 0) + sum(price_parts)
    if any(place.startswith(_FACTOR) for place in places):
        values = _join_factors(values, record, table)
    return evolve(record, values=values)


def _join_factors(values: Mapping[str, Any], record: Record, table: Table) -> dict[str, Any]:
    """Return the values with the factors of the volume and their units replaced by one volume.

    A field of kind `ukuran` (a measure with units) gets text such as `2 org x 3 bln`; any other gets the product, `6`.
    """
    quantity = _index_fields(table)[Role.QUANTITY]
    parts = {field.place for field in table.fields if field and _is_part_of_volume(field, quantity)}
    joined = {place: value for place, value in values.items() if place not in parts}
    factors = _list_factors(record, table, quantity)
    if not factors:
        return joined
    text = " x ".join(factors)
    if quantity.kind == "ukuran":
        return joined | {quantity.place: text}
    return joined | {quantity.place: format_number(quantity_amount(text) or Decimal(0))}


def _is_part_of_volume(field: Field, quantity: Field) -> bool:
    """Return whether a field is the volume, another of its factors, or a unit that the paper has no field for."""
    is_helper_unit = field.role is Role.UNIT and field.place.startswith("_")
    return field is quantity or field.place.startswith(_FACTOR) or is_helper_unit


def _list_factors(record: Record, table: Table, quantity: Field) -> list[str]:
    """Return the factors of a row's volume from left to right, with their units if the paper's volume takes any."""
    factors: list[str] = []
    for left, field in pairwise([None, *table.fields]):
        if field is None or field.place not in record.values or not _is_part_of_volume(field, quantity):
            continue
        value = record.values[field.place]
        if field.kind == quantity.kind and field.role is not Role.UNIT:
            factors.append(str(value))
        elif factors and quantity.kind == "ukuran" and _is_unit_of(factors[-1], field, left, record):
            factors[-1] += f" {value}"
    return factors


def _is_unit_of(factor: str, unit: Field, left: Field | None, record: Record) -> bool:
    """Return whether a unit belongs to the last factor: it stands beside it, or is the row's own and that has none."""
    is_beside = left is not None and left.place in record.values
    return is_beside or (unit.role is Role.UNIT and not quantity_unit(factor))


def complete_lump_sum(record: Record, table: Table) -> Record:
    """Return a lump sum (`ls`, `paket`) with a volume of 1, and its amount as its price if it has no price.

    Any other row is returned as it is, as is one that has problems or no cost.
    """
    fields = _index_fields(table)
    if record.problems or Role.QUANTITY not in fields or Role.PRICE not in fields:
        return record
    filled = {role: record.values[field.place] for role, field in fields.items() if field.place in record.values}
    volume = " ".join(str(filled[role]) for role in (Role.QUANTITY, Role.UNIT) if role in filled)
    cost = filled.get(Role.PRICE) or filled.get(Role.AMOUNT)
    if not cost or not _LUMP_SUM.fullmatch(volume):
        return record
    completed = {fields[Role.PRICE].place: cost}
    states_one_unit = volume.startswith("1")  # `1 paket`, but not a bare `ls`
    if not states_one_unit:
        quantity = fields[Role.QUANTITY]
        completed = {quantity.place: _write_one_unit(quantity, filled, volume), **completed}
    return evolve(record, values={**record.values, **completed})


def _write_one_unit(quantity: Field, filled: Mapping[Role, Any], unit: str) -> Any:
    """Return a volume of 1, in the form that the ``quantity`` field takes, for a lump sum that names only its unit.

    If `ls` stands in the volume's own cell and the field keeps units (kind `ukuran`), that is `1 ls`.
    """
    if Role.QUANTITY in filled and quantity.kind == "ukuran":
        return f"1 {unit}"
    return filled.get(Role.QUANTITY) or parse_value(quantity.kind, "1")


def store_item(record: Record, places: Mapping[Role, str], *, taxed: bool) -> StoredItem:
    """Return the values that a paper keeps of a row, without helper fields, and the amount that it will show.

    The written amount gives way to volume times price if it is 0, or includes a tax (``taxed``) and can be recomputed.
    """
    values = {place: value for place, value in record.values.items() if not place.startswith("_")}
    values |= _attach_unit(record, places)
    amount = places.get(Role.AMOUNT, "")
    is_recomputed = taxed and multiply(values, places) is not None
    if is_recomputed or not values.get(amount):  # some programs store 0 for every formula
        values.pop(amount, None)
    return StoredItem(values, compute_amount(values, places))


def _attach_unit(record: Record, places: Mapping[Role, str]) -> dict[str, str]:
    """Return a row's volume with its unit, where the paper has no field for that; else nothing."""
    unit_place = places.get(Role.UNIT, "")
    volume_place = places.get(Role.QUANTITY, "")
    if not unit_place.startswith("_") or volume_place not in record.values:
        return {}
    unit = record.values.get(unit_place)
    volume = record.values[volume_place]
    if not unit or quantity_unit(volume) == unit:
        return {}
    return {volume_place: f"{volume} {unit}"}


def multiply(values: Mapping[str, object], places: Mapping[Role, str]) -> tuple[Decimal, Money] | None:
    """Return a row's volume, and its volume times its price; None if either is missing."""
    volume = values.get(places.get(Role.QUANTITY, ""))
    price = values.get(places.get(Role.PRICE, ""))
    if isinstance(volume, str):
        volume = quantity_amount(volume)
    if not (isinstance(volume, int | Decimal) and isinstance(price, int | Decimal)):
        return None
    return Decimal(volume), round_money(Decimal(volume * price))


def compute_amount(values: Mapping[str, Any], places: Mapping[Role, str]) -> Money:
    """Return the amount that a paper shows for a row: the written one, else its volume times its price."""
    product = multiply(values, places)
    amount: Money = values.get(places.get(Role.AMOUNT, ""), product[1] if product else 0)
    return amount
