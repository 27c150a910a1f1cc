"""The file's own grand total judges a bill: which of its rows are charged, and whether the taken ones add up."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from decimal import Decimal
from typing import Final

from pbj_rules.importing.subtotals import (
    Line,
    Stated,
    Sums,
    describe_difference,
    find_items,
    is_near,
    is_rounded,
    list_taxes,
)
from pbj_rules.importing.subtotals.rounding import measure_gap
from pbj_rules.importing.tables.account import Account, FileTotal
from pbj_rules.importing.tables.cells import BadCell, Doubt
from pbj_rules.importing.tables.layout import Role
from pbj_rules.importing.tables.reader import Table
from pbj_rules.values.money import Money

__all__ = ["adds_up", "describe_gap", "find_total", "find_uncharged", "list_hidden", "list_unpriced"]

_NO_TOTAL: Final = Decimal("Infinity")  # the gap where no total judges
_UNCHARGED: Final = "jumlah harganya kosong atau 0"
_PROVED: Final = Doubt(f"{_UNCHARGED}, dan jumlah dalam berkas tidak menghitungnya", is_proved=True)


def find_total(sheet: str, sums: Sums, stated: Sequence[Stated], cuts: Sequence[Stated]) -> FileTotal | None:
    """Return the total that a table states for all its items, whether or not they give it; never a subtotal."""
    row = sums.whole or sums.missed
    if row is None:
        return None
    discount = sum(cut.amount for cut in cuts if cut.line < row.line)
    taxes = _list_possible_taxes(row, sums, stated)
    tax = min(taxes, key=lambda tax: measure_gap(sums.total - discount + tax, row.amount))
    return FileTotal(sheet, row.line, row.amount, tax, discount, sums.slack, is_rounded="bulat" in row.label.lower())


def _list_possible_taxes(total: Stated, sums: Sums, stated: Sequence[Stated]) -> list[Money]:
    """Return the amounts of tax that a grand total may include, 0 among them.

    If the items do not give that total and it stands below any of them, only the tax rows above it count.
    """
    is_below_items = any(item.record.line < total.line for item in sums.items)
    is_missed = sums.whole is None  # one that the items give has proved its tax, wherever that row stands
    if is_missed and is_below_items:
        return list_taxes(row for row in stated if row.line < total.line)
    return list_taxes(stated)


def adds_up(total: FileTotal, net: Money) -> bool:
    """Return whether the sum of some items gives a total, allowing for its tax, discount and rounding."""
    exact = net - total.discount + total.tax
    return is_near(total.amount, exact, int(total.slack)) or (total.is_rounded and is_rounded(total.amount, exact))


def describe_gap(total: FileTotal, net: Money, sheets: Collection[str]) -> str:
    """Say that the taken rows miss the file's total, with both figures; empty if they give it."""
    if adds_up(total, net):
        return ""
    where = total.locate(sheets)
    difference = describe_difference(where[0].upper() + where[1:], total.amount, net - total.discount, total.tax)
    return f"Butir yang diambil tidak cocok dengan jumlah dalam berkas. {difference}"


def list_unpriced(lines: Sequence[Line], places: Mapping[Role, str], hidden: Collection[int]) -> list[Line]:
    """Return the rows whose written amount is empty or 0; none unless some row with a volume, unit or price has one.

    Rows whose amount is unreadable do not count, nor do free items: visible, with a volume and a price of 0.
    """
    amount = places.get(Role.AMOUNT, "")
    has_amounts = any(line.record.values.get(amount) and not line.bare for line in lines)
    if not has_amounts:
        return []
    empty = [line for line in lines if not line.record.values.get(amount)]
    return [line for line in empty if not _is_unreadable(line, amount) and not _is_free(line, places, hidden)]


def _is_unreadable(line: Line, place: str) -> bool:
    """Return whether a cell, or its whole row, could not be read."""
    if isinstance(line.record.cells.get(place), BadCell):
        return True
    return any(problem.path in ("", place) for problem in line.record.problems)


def _is_free(line: Line, places: Mapping[Role, str], hidden: Collection[int]) -> bool:
    """Return whether a visible row has a volume and a written price of 0."""
    price = line.record.values.get(places.get(Role.PRICE, ""))
    return price == 0 and bool(line.volume) and line.record.line not in hidden


def find_uncharged(
    table: Table, lines: Sequence[Line], unpriced: Sequence[Line], stated: Sequence[Stated], cuts: Sequence[Stated]
) -> dict[int, Doubt]:
    """Return why to leave out rows that have no amount, by line.

    The bill is added up twice, with and without those ``unpriced`` rows. The reading nearer to its total wins.
    """
    hidden = list_hidden(table)
    suspects = {line.record.line for line in unpriced} - _list_unjudged(table, lines, stated, hidden)
    if not suspects:
        return {}
    others = [line for line in lines if line.record.line not in suspects]
    gap_with = _measure_miss(table, lines, stated, cuts)
    gap_without = _measure_miss(table, others, stated, cuts)
    if gap_with == gap_without == _NO_TOTAL:  # nothing judges, but nobody hides a row that is meant
        return dict.fromkeys(suspects & hidden, Doubt(f"disembunyikan, dan {_UNCHARGED}"))
    if gap_without == 0:
        return dict.fromkeys(suspects, _PROVED)
    if gap_without <= gap_with:
        unread = {line.record.line for line in unpriced if line.record.problems} - hidden  # these are refused
        return dict.fromkeys(suspects - unread, Doubt(_UNCHARGED))
    if gap_with == 0:  # the total counts the rows that have a volume and a price; the others add nothing
        return dict.fromkeys(_list_worthless(unpriced), _PROVED)
    return {}


def list_hidden(table: Table) -> set[int]:
    """Return the lines of a table's hidden rows."""
    return {row.line for row in table.sheet.rows() if row.hidden}


def _list_unjudged(table: Table, lines: Sequence[Line], stated: Sequence[Stated], hidden: set[int]) -> set[int]:
    """Return the lines of the visible rows with a cost below the last total or tax row, which says nothing about them.

    Empty if that row stands above all items, or another table states the total: either one covers every row.
    """
    last_total = max((row.line for row in stated), default=0)
    is_subtotal = table.total is None and bool(lines) and lines[0].record.line < last_total
    if not is_subtotal:
        return set()
    return {line.record.line for line in lines if line.amount and line.record.line > last_total} - hidden


def _list_worthless(lines: Sequence[Line]) -> set[int]:
    return {line.record.line for line in lines if not line.amount and not line.record.problems}


def _measure_miss(table: Table, lines: Sequence[Line], stated: Sequence[Stated], cuts: Sequence[Stated]) -> Decimal:
    """Return by how much these rows miss the nearer of the table's own total and the one another table states for it.

    It is 0 if they give either, or all the subtotals; `_NO_TOTAL` (infinity) if there is no grand total to miss.
    """
    sums = find_items(lines, stated, Account(), cuts)
    own_total = find_total(table.sheet.name, sums, stated, cuts)
    totals = list(filter(None, (table.total, own_total)))
    if sums.agrees or any(adds_up(total, sums.total) for total in totals):
        return Decimal(0)
    gaps = [measure_gap(total.amount, sums.total - total.discount + total.tax) for total in totals]
    return min(gaps, default=_NO_TOTAL)
