"""The file's own grand total judges a bill: which of its rows are charged, and whether the taken ones add up."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from decimal import Decimal
from typing import Final

from pbj_rules.documents.tables.account import Account, FileTotal
from pbj_rules.documents.tables.cells import BadCell, Doubt
from pbj_rules.documents.tables.layout import Role
from pbj_rules.documents.tables.reader import Table
from pbj_rules.office.importing.subtotals import (
    Line,
    Stated,
    Sums,
    describe_difference,
    find_items,
    is_near,
    is_rounded,
    list_taxes,
)
from pbj_rules.values.money import Money

__all__ = ["adds_up", "describe_gap", "find_total", "find_uncharged", "list_unpriced"]

_UNCHARGED: Final = "jumlah harganya kosong atau 0"
_PROVED: Final = Doubt(f"{_UNCHARGED}, dan jumlah dalam berkas tidak menghitungnya", is_proved=True)


def find_total(sheet: str, sums: Sums, stated: Sequence[Stated], cuts: Sequence[Stated]) -> FileTotal | None:
    """Return the total that a table states for all its items, whether or not they give it; never a subtotal."""
    row = sums.whole or sums.missed
    if row is None:
        return None
    discount = sum(cut.amount for cut in cuts if cut.line < row.line)
    # A total below its items can only hold the taxes above it.
    is_below = any(item.record.line < row.line for item in sums.items)
    taxes = list_taxes(tax for tax in stated if tax.line < row.line or sums.whole or not is_below)
    tax = min(taxes, key=lambda tax: abs(Decimal(sums.total - discount + tax - row.amount)))
    return FileTotal(sheet, row.line, row.amount, tax, discount, len(sums.items) + 1, "bulat" in row.label.lower())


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
    """Return the rows whose amount is empty or 0, in a table whose other rows have one."""
    amount, price = places.get(Role.AMOUNT, ""), places.get(Role.PRICE, "")
    if not any(line.record.values.get(amount) and not line.bare for line in lines):
        return []
    unpriced = []
    for line in lines:
        record = line.record
        is_lost = isinstance(record.cells.get(amount), BadCell) or any(
            problem.path in ("", amount) for problem in record.problems
        )
        is_free = record.values.get(price) == 0 and line.volume and record.line not in hidden
        if not (record.values.get(amount) or is_lost or is_free):
            unpriced.append(line)
    return unpriced


def find_uncharged(
    table: Table, lines: Sequence[Line], unpriced: Sequence[Line], stated: Sequence[Stated], cuts: Sequence[Stated]
) -> dict[int, Doubt]:
    """Return why to leave out rows, by line. The bill is tried only with and without its ``unpriced`` rows."""
    hidden = {row.line for row in table.sheet.rows() if row.hidden}
    numbers = {line.record.line for line in unpriced}
    last_total = max((row.line for row in stated), default=0)
    if table.total is None and lines and lines[0].record.line < last_total:
        # A total between the items is a subtotal, and says nothing of the visible rows below it.
        numbers -= {line.record.line for line in unpriced if line.amount and line.record.line > last_total} - hidden
    if not numbers:
        return {}
    charged = [line for line in lines if line.record.line not in numbers]
    with_them, without = (_measure_gap(table, rows, stated, cuts) for rows in (lines, charged))
    if with_them is None and without is None:  # nothing judges, but nobody hides a row that is meant
        return dict.fromkeys(numbers & hidden, Doubt(f"disembunyikan, dan {_UNCHARGED}"))
    if with_them is None or (without is not None and without <= with_them):
        return dict.fromkeys(numbers, Doubt(_UNCHARGED) if without else _PROVED)
    # The total counts the rows that have a volume and a price. The others add nothing.
    empty = {line.record.line for line in unpriced if not line.amount and not line.record.problems}
    return {} if with_them else dict.fromkeys(empty, _PROVED)


def _measure_gap(
    table: Table, lines: Sequence[Line], stated: Sequence[Stated], cuts: Sequence[Stated]
) -> Decimal | None:
    """Return 0 if the rows give the file's total or all its subtotals, else how far they miss; None without a total."""
    sums = find_items(lines, stated, Account(), cuts)
    own = find_total(table.sheet.name, sums, stated, cuts)
    totals = [total for total in (table.total, own) if total]
    if sums.agrees or any(adds_up(total, sums.total) for total in totals):
        return Decimal(0)
    gaps = [abs(Decimal(total.amount + total.discount - total.tax - sums.total)) for total in totals]
    return min(gaps, default=None)
