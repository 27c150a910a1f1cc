"""Finds, by arithmetic, the rows of a bill that add up others although their label does not say so."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from itertools import accumulate, takewhile
from typing import Final

from attrs import frozen

from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.layout import Role
from pbj_rules.documents.tables.reader import Record
from pbj_rules.documents.tables.rows import SECTION, TOTAL, is_section_number
from pbj_rules.documents.tables.vocabulary import matches
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.money import Money, round_money
from pbj_rules.values.quantities import quantity_amount

__all__ = ["Line", "drop_subtotals"]

_ROUNDING: Final = 1_000  # a grand total is often rounded to thousands


@frozen
class Line:
    """A row of a bill. Only a ``bare`` one, which has an amount but no quantity, unit or price, can be a sum."""

    record: Record
    number: str
    label: str
    amount: Money
    bare: bool

    @classmethod
    def from_record(cls, record: Record, places: Mapping[Role, str], number: str) -> Line:
        row = {role: record.values[place] for role, place in places.items() if record.values.get(place)}
        quantity = quantity_amount(str(row.get(Role.QUANTITY, ""))) or 0
        amount = row.get(Role.AMOUNT) or quantity * row.get(Role.PRICE, 0)
        bare = row.keys() - {Role.DESCRIPTION} == {Role.AMOUNT}
        return cls(record, number, row.get(Role.DESCRIPTION, ""), amount, bare)


def drop_subtotals(lines: Sequence[Line], stated: Sequence[Money], account: Account) -> list[Line]:
    """The lines that are items. ``stated``: the amounts of the totals and taxes that were recognised by label."""
    items: list[Line] = []
    totals = list(stated)
    priced = not all(line.bare for line in lines)
    for at, line in enumerate(lines):
        record = line.record
        if line.bare:
            closes = _sums_above(line, items, stated, priced)
            if closes or _sums_below(line, lines[at + 1 :], priced):
                account.skip(record.line, TOTAL if closes else SECTION, record.sheet)
                totals.append(line.amount)
                continue
            if priced:
                account.note(f"Baris {record.line} (“{line.label:.40}”) diambil tanpa volume dan harga satuan.")
        items.append(line)
    _report_sum([item.amount for item in items if not item.record.problems], totals, account)
    return items


def _sums_above(line: Line, items: Sequence[Line], stated: Sequence[Money], priced: bool) -> bool:
    if not line.label:
        return True
    if line.number[:1].isdigit() or not items:
        return False
    amounts = [item.amount for item in reversed(items)]
    # Equal sums happen by chance, so the row must also look different from an item.
    if matches("mungkin_jumlah", line.label) or (items[-1].number and not line.number):
        rest = Decimal(line.amount - sum(amounts))
        with_tax = any(abs(rest - tax) < _ROUNDING for tax in stated if tax < sum(amounts))
        return with_tax or _count_parts(line.amount, amounts) >= (1 if priced else 2)
    return False


def _sums_below(line: Line, below: Sequence[Line], priced: bool) -> bool:
    children = [*takewhile(lambda one: one.number.startswith(f"{line.number}."), below)]
    if not children and (is_section_number(line.number) or (priced and line.label.isupper())):
        children = list(below)
    elif not children and below and line.number.isdigit() != below[0].number.isdigit():
        children = [*takewhile(lambda one: not one.bare, below)]
    details = _count_parts(line.amount, (one.amount for one in children if not one.bare))
    return bool(details) or _count_parts(line.amount, (one.amount for one in children)) > 1


def _count_parts(amount: Money, parts: Iterable[Money]) -> int:
    """How many of the first parts add up to the amount, else 0. Each may have been rounded to a rupiah."""
    sums = enumerate(accumulate(filter(None, parts)), 1)
    return next((count for count, total in sums if abs(Decimal(amount - total)) <= count), 0)


def _report_sum(amounts: Sequence[Money], totals: Sequence[Money], account: Account) -> None:
    """State the items' sum, and warn if the bill's own totals differ: a row may have been misjudged."""
    if total := Decimal(sum(amounts)):
        agrees = not totals or any(abs(total - one) <= len(amounts) for one in (*totals, *accumulate(totals)))
        warning = "" if agrees else " Tidak ada baris jumlah dalam tabel yang sebesar itu; periksa butirnya."
        account.note(f"Jumlah semua butir {rupiah(round_money(total))}.{warning}")
