"""Finds out what each total of a bill adds up: all items, a run of them, other totals, or nothing."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from itertools import accumulate
from typing import NamedTuple

from attrs import frozen

from pbj_rules.importing.products import includes_tax
from pbj_rules.importing.subtotals.lines import Line, Stated, list_taxes
from pbj_rules.importing.subtotals.rounding import THOUSAND, count_parts, is_near, is_rounded, measure_gap
from pbj_rules.values.money import Money

__all__ = ["Ledger", "Matches", "Run", "Stray", "match_totals"]


@frozen
class Ledger:
    """The ``items`` that have an amount, with their ``lines`` in the sheet and their running ``sums`` from 0.

    Attributes:
        taxes: What may come on top of all items.
        is_sectioned: Whether a total stands between the items.
    """

    items: Sequence[Line]
    lines: Sequence[int]
    sums: Sequence[Money]
    taxes: Sequence[Money]
    is_sectioned: bool

    @classmethod
    def from_items(cls, items: Sequence[Line], stated: Sequence[Stated]) -> Ledger:
        """Add up the items that could be read and have an amount. ``stated``: the bill's totals and taxes."""
        counted = [item for item in items if item.amount and not item.record.problems]
        lines = [item.record.line for item in counted]
        sums = [0, *accumulate(item.amount for item in counted)]
        is_sectioned = any(_is_between(row, lines) and not row.is_tax for row in stated)
        return cls(counted, lines, sums, list_taxes(stated), is_sectioned)

    @property
    def total(self) -> Money:
        return self.sums[-1]

    def encloses(self, row: Stated) -> bool:
        """Return whether a row stands between the items."""
        return _is_between(row, self.lines)

    def is_same(self, amount: Money, other: Money) -> bool:
        """Return whether two amounts differ by no more than rounding each item explains."""
        return measure_gap(amount, other) <= len(self.items) + 1


def _is_between(row: Stated, lines: Sequence[int]) -> bool:
    return bool(lines) and lines[0] < row.line < lines[-1]


class Run(NamedTuple):
    """The items from position ``start`` up to, but without, ``end``."""

    start: int
    end: int


class Stray(NamedTuple):
    """A total that nothing gives, with the nearest ``net`` sum and ``tax``. ``is_for_all``: meant as the grand one."""

    row: Stated
    net: Money
    tax: Money
    is_for_all: bool


class Matches(NamedTuple):
    """The first total that gives the ``whole`` bill, the ``runs`` that subtotals give, and the ``strays``."""

    whole: Stated | None
    runs: list[Run]
    strays: list[Stray]


class _Total(NamedTuple):
    """A total ``row``, and what stands above it.

    Attributes:
        section: The items since the total before it.
        section_sum: The sum of the latest section that has items and a total, unless that is the first; else 0.
        discounts: The running sums of the discounts above it, from 0, the nearest first.
        taxes: What the tax rows above it may add.
        last_tax: The nearest tax above it, else 0.
        previous: The total before it, else 0.
        is_repeat: Whether an earlier total has the same amount.
    """

    row: Stated
    section: Run
    section_sum: Money
    discounts: Sequence[Money]
    taxes: Sequence[Money]
    last_tax: Money
    previous: Money
    is_repeat: bool

    @property
    def discount(self) -> Money:
        return self.discounts[-1]

    @property
    def says_rounded(self) -> bool:
        return "bulat" in self.row.label.lower()


def match_totals(ledger: Ledger, stated: Sequence[Stated], cuts: Sequence[Stated]) -> Matches:
    """Try each total, from the top down, against the items. ``cuts``: the discounts."""
    whole = None
    runs = []
    strays = []
    for total in _list_totals(ledger, stated, cuts):
        if _gives_all(total, ledger):
            whole = whole or total.row
        elif run := _find_run_above(total, ledger) or _find_run_below(total, ledger):
            runs.append(run)
        elif _gives_all_rounded(total, ledger):  # only now, as an exact subtotal beats a rounded grand total
            whole = whole or total.row
        elif not _follows_from_totals(total, ledger, has_whole=whole is not None):
            strays.append(_measure_stray(total, ledger))
    return Matches(whole, runs, strays)


def _list_totals(ledger: Ledger, stated: Sequence[Stated], cuts: Sequence[Stated]) -> Iterator[_Total]:
    """Yield each stated row that is no tax, from the top down, with what stands above it."""
    taxes = list_taxes(())
    section = Run(0, 0)
    section_sum: Money = 0
    last_tax: Money = 0
    previous: Money = 0
    earlier: set[Money] = set()
    for row in sorted(stated):
        if row.is_tax:
            last_tax = row.amount
            taxes = list_taxes(other for other in stated if other.line <= row.line)
            continue
        section = Run(section.end, bisect_left(ledger.lines, row.line))
        if 0 < section.start < section.end:
            section_sum = _add_up(section, ledger)
        discounts = _list_discounts_above(row, cuts)
        yield _Total(row, section, section_sum, discounts, taxes, last_tax, previous, row.amount in earlier)
        previous = row.amount
        earlier.add(row.amount)


def _add_up(run: Run, ledger: Ledger) -> Money:
    return ledger.sums[run.end] - ledger.sums[run.start]


def _list_discounts_above(row: Stated, cuts: Sequence[Stated]) -> list[Money]:
    nearest_first = [cut.amount for cut in reversed(cuts) if cut.line < row.line]
    return [0, *accumulate(nearest_first)]


def _gives_all(total: _Total, ledger: Ledger) -> bool:
    """Return whether a total is the sum of all items, less the discounts above it, with or without a tax."""
    net = ledger.total - total.discount
    return any(ledger.is_same(total.row.amount, net + tax) for tax in ledger.taxes)


def _find_run_above(total: _Total, ledger: Ledger) -> Run | None:
    """Return the items just above a total that give it, less any of the nearest discounts."""
    end = total.section.end
    parts = max(count_parts(total.row.amount + discount, ledger.sums, end) for discount in total.discounts)
    return Run(end - parts, end) if parts else None


def _find_run_below(total: _Total, ledger: Ledger) -> Run | None:
    """Return the items just below a total that give it."""
    start = total.section.end
    count = len(ledger.items)
    least_sum = ledger.sums[start] + total.row.amount - count  # each item may be rounded down
    run = Run(start, bisect_left(ledger.sums, least_sum, lo=start, hi=count))
    return run if ledger.is_same(_add_up(run, ledger), total.row.amount) else None


def _gives_all_rounded(total: _Total, ledger: Ledger) -> bool:
    """Return whether a total is that of all items, rounded to thousands, or further if its row says so."""
    amount = total.row.amount
    if amount % THOUSAND and not total.says_rounded:
        return False
    # A total below its items can only hold the taxes above it.
    taxes = total.taxes if total.section.end else ledger.taxes
    exact_sums = [ledger.total - total.discount + tax for tax in taxes]
    if total.says_rounded:
        return any(is_rounded(amount, exact) for exact in exact_sums)
    return any(is_near(amount, exact, 0) for exact in exact_sums)


def _follows_from_totals(total: _Total, ledger: Ledger, *, has_whole: bool) -> bool:
    """Return whether a total repeats one above it, adds the tax to it, or restates the grand total."""
    adds_tax = bool(total.previous) and ledger.is_same(total.row.amount, total.previous + total.last_tax)
    return total.is_repeat or adds_tax or (has_whole and _restates_whole(total, ledger))


def _restates_whole(total: _Total, ledger: Ledger) -> bool:
    """Return whether a row below the grand total rounds it, adds a tax that has no row, or takes the tax out."""
    if total.says_rounded and _is_rounding_of(total.row.amount, total.previous):
        return True
    if includes_tax(total.row.label) and not total.last_tax:
        return True
    return ledger.is_same(total.row.amount + total.last_tax, ledger.total)


def _is_rounding_of(amount: Money, exact: Money) -> bool:
    """Return whether a row labelled as rounding holds ``exact`` rounded, or just the remainder (under 1,000).

    Unlike `is_rounded` alone, it accepts rounding to thousands even where that is one per cent or more of ``exact``.
    """
    is_remainder = amount < THOUSAND
    is_in_thousands = amount % THOUSAND == 0 and measure_gap(amount, exact) < THOUSAND
    return is_remainder or is_in_thousands or is_rounded(amount, exact)


def _measure_stray(total: _Total, ledger: Ledger) -> Stray:
    """Find the sum that a wrong total most likely means: the items above it with some tax, or its section."""
    items_above = ledger.sums[total.section.end] or ledger.total  # one at the top means all items
    readings = [(items_above - total.discount, tax) for tax in total.taxes]
    if total.section.start < total.section.end:
        readings.append((_add_up(total.section, ledger), 0))
    net, tax = min(readings, key=lambda reading: measure_gap(sum(reading), total.row.amount))
    return Stray(total.row, net, tax, _is_meant_for_all(total, ledger, net, tax))


def _is_meant_for_all(total: _Total, ledger: Ledger, net: Money, tax: Money) -> bool:
    """Return whether a wrong total, whose nearest reading is ``net`` plus ``tax``, is meant as the grand total."""
    if net != ledger.total - total.discount:
        return False
    is_above_all = total.section.end == 0
    if is_above_all:
        return not ledger.is_sectioned
    is_below_all = total.section.end == len(ledger.items)
    # It is the last section's if it is nearer to that section's sum.
    amount = total.row.amount
    is_of_section = total.section_sum and measure_gap(total.section_sum, amount) < measure_gap(net + tax, amount)
    return is_below_all and not is_of_section
