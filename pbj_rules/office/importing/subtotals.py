"""Finds, by arithmetic, the rows of a bill that add up others, and compares its items with its own totals."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Collection, Iterable, Mapping, Sequence
from decimal import Decimal
from itertools import accumulate
from typing import Final, NamedTuple

from attrs import frozen

from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.layout import Role
from pbj_rules.documents.tables.reader import Record
from pbj_rules.documents.tables.rows import SECTION, TOTAL
from pbj_rules.documents.tables.vocabulary import matches
from pbj_rules.office.importing.products import includes_tax
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.money import Money, round_money
from pbj_rules.values.quantities import quantity_amount

__all__ = [
    "Line",
    "Stated",
    "Sums",
    "describe_difference",
    "find_items",
    "is_near",
    "is_rounded",
    "list_taxes",
    "number_style",
]

_ROUNDING: Final = 1_000  # a grand total is often rounded to thousands


@frozen
class Line:
    """A row of a bill. A ``bare`` one has an amount but no quantity, unit or price."""

    record: Record
    number: str
    label: str
    amount: Money
    bare: bool
    volume: Decimal = Decimal(0)

    @classmethod
    def from_record(cls, record: Record, places: Mapping[Role, str], number: str) -> Line:
        row = {role: record.values[place] for role, place in places.items() if record.values.get(place)}
        quantity = quantity_amount(str(row.get(Role.QUANTITY, ""))) or 0
        amount = row.get(Role.AMOUNT) or round_money(Decimal(quantity * row.get(Role.PRICE, 0)))
        bare = row.keys() - {Role.DESCRIPTION} == {Role.AMOUNT}
        return cls(record, number, row.get(Role.DESCRIPTION, ""), amount, bare, Decimal(quantity))


class Stated(NamedTuple):
    """A total, a tax or a discount that the bill states."""

    line: int
    amount: Money
    label: str = ""
    is_tax: bool = False


@frozen
class Sums:
    """How the ``items`` compare with the bill's totals.

    ``whole``: the total that equals them all. ``in_parts``: subtotals account for every item.
    ``difference``: what does not agree, as a sentence. ``missed``: a total that is meant for them all, but differs.
    """

    items: Sequence[Line]
    whole: Stated | None
    in_parts: bool
    difference: str = ""
    missed: Stated | None = None

    @property
    def total(self) -> Money:
        return sum(item.amount for item in self.items if not item.record.problems)

    @property
    def agrees(self) -> bool:
        return not self.difference and (self.whole is not None or self.in_parts)


def number_style(number: str) -> str:
    """Rows of one level share a style.

    >>> [number_style(number) for number in ("12", "2.10", "IV", "b", "")]
    ['1', '1.1', 'A', 'a', '']
    """
    return re.sub("[0-9]+", "1", re.sub("[A-Z]+", "A", re.sub("[a-z]+", "a", number)))


def find_items(lines: Sequence[Line], stated: Sequence[Stated], account: Account, cuts: Sequence[Stated] = ()) -> Sums:
    """Drop the rows that add up others. Equal sums happen by chance, so the stated totals decide between readings.

    ``cuts``: the discounts, which the totals below them may subtract.
    """
    stated = [*stated, *(Stated(one.record.line, one.amount) for one in lines if one.bare and not one.label)]
    taxes = list_taxes(stated)
    sure, possible = (_find_summaries(lines, taxes, strict=strict) for strict in (True, False))
    totals = {one.amount for one in stated if not one.is_tax}
    recap = {at: TOTAL for at, line in enumerate(lines) if line.bare and line.amount in totals}
    readings = (sure, possible, recap | sure, {at: sure[at] for at in sure if not lines[at].label})
    proved = next((one for one in readings if _compare(_omit(lines, one), stated, cuts).agrees), None)
    dropped = sure if proved is None else proved
    summaries = [Stated(lines[at].record.line, lines[at].amount) for at in sorted(dropped)]
    sums = _compare(_omit(lines, dropped), stated if totals else [*stated, *summaries], cuts)
    priced = not all(line.bare for line in lines)
    for at, line in enumerate(lines):
        where = f"Baris {line.record.line} (“{line.label:.40}”)"
        if at in dropped:
            account.skip(line.record.line, dropped[at], line.record.sheet)
        elif proved is None and at in possible:
            account.note(f"{where} sama dengan jumlah baris di dekatnya; periksa apakah itu butir atau subtotal.")
        elif line.bare and priced:
            is_item = sums.agrees or any(_are_siblings(line, one) for one in lines[at + 1 : at + 2] or lines[-2:-1])
            doubt = "" if is_item else "; periksa apakah itu butir atau subtotal"
            account.note(f"{where} diambil tanpa volume dan harga satuan{doubt}.")
    return sums


def _omit(lines: Sequence[Line], dropped: Collection[int]) -> list[Line]:
    return [line for at, line in enumerate(lines) if at not in dropped]


def list_taxes(stated: Iterable[Stated]) -> list[Money]:
    """What may come on top of all items: one of the last tax rows, or those of all sections together."""
    taxes = [one.amount for one in stated if one.is_tax]
    return [0, *taxes[-3:], sum(taxes)]


def _find_summaries(lines: Sequence[Line], taxes: Sequence[Money], *, strict: bool) -> dict[int, str]:
    """Reasons by position. ``strict``: a row must also look different from the rows that it adds up."""
    found = {at: TOTAL for at, line in enumerate(lines) if line.bare and not line.label}
    down = range(len(lines))
    worded = {at for at in down if matches("mungkin_jumlah", lines[at].label)}
    # A heading may span closing rows and the reverse, so the plainest closing rows go first.
    for order, reason, only in ((down, TOTAL, worded), (down[::-1], SECTION, down), (down, TOTAL, down)):
        sums: list[Money] = [0]
        near: Line | None = None
        for at in (one for one in order if one not in found):
            line = lines[at]
            heads = near is not None and reason == SECTION and near.number.startswith(f"{line.number}.")
            if near and at in only and (line.bare or heads):
                parts = _count_parts(line.amount, sums)
                if reason == TOTAL and any(tax and is_rounded(line.amount, sums[-1] + tax) for tax in taxes):
                    parts = len(sums)
                alike = _are_siblings(line, near) or (parts == 1 and not (line.number or near.number or at in worded))
                if parts and not (strict and alike):
                    found[at] = reason
                    continue
            if line.amount:
                sums.append(sums[-1] + line.amount)
                near = line
    return found


def _are_siblings(line: Line, other: Line) -> bool:
    """Whether two rows are numbered one after the other."""
    if not line.number or number_style(line.number) != number_style(other.number):
        return False
    first, second = (one.number.rpartition(".")[2] for one in sorted((line, other), key=lambda one: one.record.line))
    return not first.isdecimal() or int(second) > int(first)


def _count_parts(amount: Money, sums: Sequence[Money], end: int = -1) -> int:
    """How many rows before ``end`` add up to the amount, else 0. ``sums``: their running sums, from 0."""
    end %= len(sums)
    slack = min(Decimal(_ROUNDING), Decimal(amount) / 10_000) + 1  # applications round each level on its own
    start = bisect_left(sums, sums[end] - amount - slack, hi=end)
    return end - start if abs(Decimal(sums[end] - sums[start] - amount)) <= slack else 0


def is_rounded(amount: Money, exact: Money) -> bool:
    gap = abs(Decimal(amount - exact))
    steps = (10**power for power in range(1, 7) if not amount % 10**power)
    return gap <= 1 or (100 * gap < exact and any(gap < step for step in steps))


def _is_rounding_of(amount: Money, total: Money) -> bool:
    """Whether a row that says that it rounds holds the remainder or the result, however small the total."""
    to_thousands = not amount % _ROUNDING and abs(Decimal(amount - total)) < _ROUNDING
    return amount < _ROUNDING or to_thousands or is_rounded(amount, total)


def is_near(amount: Money, exact: Money, slack: int) -> bool:
    """Whether an amount is the exact one, but for the rounding of its rows or of itself to at most thousands."""
    gap = abs(Decimal(amount - exact))
    return gap <= slack or (gap < _ROUNDING and is_rounded(amount, exact))


def _compare(items: Sequence[Line], stated: Sequence[Stated], cuts: Sequence[Stated]) -> Sums:
    counted = [item for item in items if item.amount and not item.record.problems]
    lines, sums = [item.record.line for item in counted], [0, *accumulate(item.amount for item in counted)]
    taxes, above = list_taxes(stated), list_taxes(())
    whole, missed, strays, spans = None, None, [], []
    is_sectioned = any(lines[0] < total.line < lines[-1] for total in stated if lines and not total.is_tax)
    known: set[Money] = set()
    last: Money = 0
    tax: Money = 0
    end = 0
    section: Money = 0  # the sum of the last section that has a total, unless it is the first
    for row in sorted(stated):
        if row.is_tax:
            tax = row.amount
            # A total below its items can only hold the taxes above it.
            above = list_taxes(other for other in stated if other.line <= row.line)
            continue
        start, end = end, bisect_left(lines, row.line)
        section = sums[end] - sums[start] if start < end and start else section
        ahead = bisect_left(sums, sums[end] + row.amount - len(lines), lo=end, hi=len(lines))
        rounds = "bulat" in row.label.lower()
        slack = len(lines) + 1
        less = [0, *accumulate(cut.amount for cut in reversed(cuts) if cut.line < row.line)]
        grand = [sums[-1] - less[-1] + added for added in taxes]
        if any(abs(Decimal(row.amount - total)) <= slack for total in grand):
            whole = whole or row
        elif parts := max(_count_parts(row.amount + cut, sums, end) for cut in less):
            spans.append((end - parts, end))
        elif abs(Decimal(sums[ahead] - sums[end] - row.amount)) <= slack:
            spans.append((end, ahead))
        elif (rounds or not row.amount % _ROUNDING) and any(
            is_near(row.amount, exact, 0) or (rounds and is_rounded(row.amount, exact))
            for exact in (sums[-1] - less[-1] + added for added in (above if end else taxes))
        ):
            whole = whole or row
        elif not (
            row.amount in known
            or (last and abs(Decimal(row.amount - last - tax)) <= slack)
            or (whole and rounds and _is_rounding_of(row.amount, last))
            or (whole and includes_tax(row.label) and not tax)
            or (whole and abs(Decimal(row.amount + tax - sums[-1])) <= slack)
        ):
            bases = [((sums[end] or sums[-1]) - less[-1], added) for added in above]
            bases += [(sums[end] - sums[start], 0)] * (start < end)
            base = min(bases, key=lambda parts: abs(Decimal(sum(parts) - row.amount)))
            strays.append((row, *base))
            # A total beside the items is a section's if it is nearer to that section's sum than to theirs.
            is_nearer = not section or abs(Decimal(sum(base) - row.amount)) <= abs(Decimal(section - row.amount))
            if end in (0, len(lines)) and base[0] == sums[-1] - less[-1] and (is_nearer if end else not is_sectioned):
                missed = missed or row
        known.add(last := row.amount)
    if whole:
        strays = [stray for stray in strays if not lines or not lines[0] < stray[0].line < lines[-1]]
    elif not strays and len(spans) < 2:
        totals = sorted(row for row in stated if not row.is_tax)
        closing = [row for row in totals if row.line > max(lines, default=0)]
        strays = [(row, sums[-1], 0) for row in closing[:1] or totals[-1:]]
        missed = closing[0] if closing and not is_sectioned else None
    if strays:
        stray, net, tax = strays[0]
        difference = describe_difference(f"Baris {stray.line}", stray.amount, net, tax)
        return Sums(items, whole, False, difference, None if whole else missed)
    return Sums(items, whole, bool(spans), "" if whole or not spans else _check_parts(counted, spans))


def describe_difference(where: str, stated: Money, net: Money, tax: Money) -> str:
    """Say that a total is not what its items give."""
    computed = f"{rupiah(net)} ditambah pajak {rupiah(tax)}" if tax > 0 else rupiah(net + tax)
    return (
        f"{where} menyebut jumlah {rupiah(stated)}, tetapi butirnya memberi {computed}: "
        f"selisih {rupiah(abs(Decimal(stated - net - tax)))}; periksa butirnya dan rumus jumlah itu."
    )


def _check_parts(items: Sequence[Line], spans: Sequence[tuple[int, int]]) -> str:
    """Without a grand total, the subtotals must cover every item, and none may cover a recap."""
    reach, left = 0, list[Line]()
    for start, end in sorted((*spans, (len(items), len(items)))):
        left += items[reach:start]
        reach = max(reach, end)
    if left:
        gap = rupiah(sum(item.amount for item in left))
        where = f"{len(left)} butir, mulai baris {left[0].record.line},"
        return f"{where} tidak termasuk dalam jumlah mana pun di tabel: selisih {gap}; periksa butirnya."
    priced = [0, *accumulate(not item.bare for item in items)]
    if priced[-1] and (recap := [start for start, end in spans if end - start > 1 and priced[end] == priced[start]]):
        return f"Bagian mulai baris {items[recap[0]].record.line} tanpa volume; periksa apakah itu rekapitulasi."
    return ""
