"""Compares two tables of a file by their amounts: one may sum up the other, repeat it, or work out its prices."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable
from math import inf

from attrs import frozen

from pbj_rules.importing.bill_reader import Bill
from pbj_rules.importing.subtotals import Line, is_near
from pbj_rules.importing.tables.layout import normalize_heading
from pbj_rules.values.money import Money

__all__ = ["Outline"]


@frozen
class Outline:
    """Some rows of a bill. ``subtotals``: the stated totals, and each section's sum. ``titles``: the sections'.

    Amounts are in whole rupiah, and words are normalized.
    """

    items: tuple[Line, ...]
    total: Money
    subtotals: frozenset[int]
    titles: frozenset[str]

    @classmethod
    def from_bill(cls, bill: Bill, after: float = -1, until: float = inf) -> Outline:
        """Return the outline of a bill, or of its rows between two lines."""
        items = tuple(item for item in bill.items if after < item.record.line <= until and item.amount)
        sections: Counter[tuple[str, ...]] = Counter()
        for item in items:
            titles = bill.sections.get(item.record.line, ())
            for depth in range(len(titles)):
                sections[titles[: depth + 1]] += round(item.amount)
        stated = [round(row.amount) for row in bill.closing if after < row.line <= until and not row.is_tax]
        names = frozenset(normalize_heading(titles[-1]) for titles in sections)
        return cls(items, sum(item.amount for item in items), frozenset((*stated, *sections.values())), names)

    @property
    def prices(self) -> set[int]:
        """The unit prices of the items that are no lump sum."""
        return {round(item.amount / item.volume) for item in self.items if item.volume not in (0, 1)}

    @property
    def is_measured(self) -> bool:
        return any(item.volume not in (0, 1) for item in self.items)

    def has_total_of(self, other: Outline) -> bool:
        return bool(self.items) and is_near(self.total, other.total, len(self.items) + len(other.items))

    def holds(self, detail: Outline) -> bool:
        """Return whether this is a summary in which another table is one row or group among several."""
        amounts = {round(item.amount) for item in self.items} | self.subtotals
        is_larger = self.total > detail.total > 0 and not self.has_total_of(detail)
        return is_larger and not self.is_measured and _has_amount(amounts, detail.total)

    def sums_up(self, detail: Outline) -> bool:
        """Return whether these rows are a summary of ``detail``, even one whose figures are out of date.

        Most must match one of its sections by title or amount. One is enough for lump sums with the same total.
        """
        is_coarser = len(self.items) < len(detail.items) or (detail.is_measured and not self.is_measured)
        if not (is_coarser and self.items):
            return False
        is_equal = self.has_total_of(detail)
        # Rows with volumes equal a subtotal by chance, unless the totals agree too, as for `3 unit rumah`.
        trusts_amounts = is_equal or not self.is_measured
        amounts = detail.subtotals | {round(detail.total)} if trusts_amounts else frozenset()
        found = sum(_names_section(item, detail.titles, amounts) for item in self.items)
        is_plain_summary = is_equal and not self.is_measured
        return 2 * found > len(self.items) or (is_plain_summary and found > 0)

    def repeats(self, other: Outline) -> bool:
        """Return whether most of these items are named in another table too."""
        names = _list_names(self.items)
        return 2 * len(names & (_list_names(other.items) | other.titles)) > len(names)

    def feeds(self, bill: Outline) -> bool:
        """Return whether these totals are a bill's unit prices, as a price analysis's are. A few are so by chance."""
        prices = bill.prices
        return 2 * len(self.subtotals & prices) > min(len(self.subtotals), len(prices))


def _names_section(item: Line, titles: Collection[str], amounts: Collection[int]) -> bool:
    """Return whether an item has one of the titles, or one of the amounts, of another table's sections."""
    return normalize_heading(item.label) in titles or _has_amount(amounts, item.amount)


def _has_amount(amounts: Collection[int], amount: Money) -> bool:
    return any(round(amount) + step in amounts for step in (-1, 0, 1))


def _list_names(items: Iterable[Line]) -> set[str]:
    return {normalize_heading(item.label) for item in items}
