"""Doubts the price of an item that is a digit off from the other prices of the same item."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from pbj_rules.documents.fields.guard_terms import AmountLimits
from pbj_rules.documents.guards.amounts import compare_amounts
from pbj_rules.documents.guards.declared_values import DeclaredList, DeclaredValue, Slip

__all__ = ["doubt_unit_prices"]


def doubt_unit_prices(
    amounts: Sequence[DeclaredValue], lists: Sequence[DeclaredList], limits: AmountLimits, read: Callable[[str], Any]
) -> Iterator[Slip]:
    """Yield a doubt for each price that does not fit the others of its item. ``read``: gives a table as printed."""
    for names in limits.comparable:
        tables = [listed for listed in lists if any(name.startswith(f"{listed.name}.") for name in names)]
        if len(tables) == 1 and _is_bill(tables[0]):
            continue
        items = _name_items([_add_labels(table, read) for table in tables])
        by_item: dict[str, list[DeclaredValue]] = {}
        for amount in amounts:
            if amount.name in names and amount.value and amount.record in items:
                by_item.setdefault(items[amount.record], []).append(amount)
        for prices in by_item.values():
            if len(prices) > 1:
                yield from compare_amounts(prices, names, limits)


def _add_labels(table: DeclaredList, read: Callable[[str], Any]) -> DeclaredList:
    """A row without a description answers a proposed row by its position, and prints that row's."""
    column = table.label
    if all(row.get(column) for row in table.rows):
        return table
    printed = read(table.name) or ()
    if len(printed) < len(table.rows):
        return table
    rows = [{column: row.get(column) or shown.get(column)} for row, shown in zip(table.rows, printed, strict=False)]
    return table._replace(rows=rows)


def _name_items(tables: Sequence[DeclaredList]) -> dict[str, str]:
    """Return the item of each row, by the row's place. Where only one thing is bought, every row is about that."""
    has_one_item = _have_one_item([table for table in tables if _is_bill(table)])
    items = {}
    for table in tables:
        is_bill = _is_bill(table)
        labels = _list_labels(table)
        counts = Counter(labels)
        for number, label in enumerate(labels, 1):
            if has_one_item:
                items[f"{table.place}[{number}]"] = ""
            elif not is_bill or (label and counts[label] == 1):  # a bill may repeat a description in another unit
                items[f"{table.place}[{number}]"] = label
    return items


def _have_one_item(bills: Sequence[DeclaredList]) -> bool:
    """A row under another description may be another thing, as where a contract prices a part of a lump sum."""
    descriptions = {label for bill in bills for label in _list_labels(bill) if label}
    return {len(bill.rows) for bill in bills} == {1} and len(descriptions) <= 1


def _list_labels(table: DeclaredList) -> list[str]:
    column = table.label
    return [" ".join((row.get(column) or "").casefold().split()) for row in table.rows]


def _is_bill(table: DeclaredList) -> bool:
    """A bill has quantities. A list of offers has none, and may price one item several times."""
    return any(column.kind in ("ukuran", "bilangan") for column in table.columns)
