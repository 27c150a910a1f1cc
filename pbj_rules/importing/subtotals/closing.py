"""Finds the rows that have only an amount, which is a sum or a rate of the rows above. Their words do not count."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import product
from typing import Final, NamedTuple

from attrs import Factory, define

from pbj_rules.importing.subtotals.lines import Line, Stated, are_siblings
from pbj_rules.importing.subtotals.rounding import THOUSAND, count_parts, is_near, is_rounded, measure_gap
from pbj_rules.importing.tables.cells import BadCell, cell_text
from pbj_rules.importing.tables.layout import Role
from pbj_rules.importing.tables.vocabulary import get_highest_rate
from pbj_rules.values.money import Money
from pbj_rules.values.number_words import find_decimals
from pbj_rules.values.numbers import round_decimal

__all__ = ["Closing", "find_closing_rows"]

_MAX_EXTRAS: Final = 4  # the taxes and discounts above a total whose signs are tried
_FINEST: Final = Decimal("0.05")  # a rate is a multiple of this percentage
_WORD: Final = re.compile(r"[^\W\d_]{2}")


class Closing(NamedTuple):
    """A row whose amount follows from those above: their sum, or a ``percent`` of a ``base``.

    ``is_sure``: it adds a tax or takes off a discount, which chance does not bring about.
    ``is_numbered``: as the item above it is.
    """

    row: Stated
    base: Money = 0
    percent: int | Decimal | None = None
    is_sure: bool = False
    is_numbered: bool = False


@define
class _Above:
    """What stands above a row.

    Attributes:
        sums: The running sum of the items, from 0.
        start: How many of them precede the current section. ``closed``: how many precede the last total.
        total: The last total, unless a measured item followed it.
        extras: The taxes and discounts since then.
        taxes: All taxes, added up. ``cuts``: all discounts.
    """

    sums: list[Money] = Factory(lambda: [0])
    start: int = 0
    closed: int = 0
    total: Money = 0
    extras: list[Money] = Factory(list)
    taxes: Money = 0
    cuts: Money = 0

    @property
    def bases(self) -> list[Money]:
        """The sums that a closing row may build on."""
        net = self.sums[-1]
        return [base for base in (self.total, net - self.cuts, net, net - self.sums[self.start]) if base > 0]

    def add_item(self, amount: Money, *, is_measured: bool) -> None:
        self.start = self.closed
        if is_measured:
            self.total, self.extras = 0, []
        self.sums.append(self.sums[-1] + amount)

    def add_stated(self, row: Stated, *, is_cut: bool = False) -> None:
        if is_cut or row.is_tax:
            self.extras = [*self.extras, row.amount][-_MAX_EXTRAS:]
            self.cuts += row.amount if is_cut else 0
            self.taxes += 0 if is_cut else row.amount
        else:
            self.total, self.extras, self.closed = row.amount, [], len(self.sums) - 1

    def list_totals(self) -> Iterator[Money]:
        """Yield what the taxes and discounts make of the sums."""
        if self.taxes or self.cuts:
            yield self.sums[-1] + self.taxes - self.cuts
        for signs in product((0, 1, -1), repeat=len(self.extras)):
            if change := sum(sign * extra for sign, extra in zip(signs, self.extras, strict=True)):
                yield from (base + change for base in self.bases)


def find_closing_rows(
    lines: Sequence[Line],
    stated: Sequence[Stated],
    cuts: Sequence[Stated],
    places: Mapping[Role, str],
    is_item: Callable[[Closing], bool],
) -> list[Stated]:
    """Return the totals and taxes among a bill's lines. ``is_item``: decides about each row that may be one."""
    above, found, last_item = _Above(), [], None
    has_volumes = not all(line.bare for line in lines)
    cut_lines = {cut.line for cut in cuts}
    rows: list[Line | Stated] = [*lines, *(row for row in (*stated, *cuts) if row.line)]
    for row in sorted(rows, key=lambda row: row.line if isinstance(row, Stated) else row.record.line):
        if isinstance(row, Stated):
            is_cut = row.line in cut_lines
            explained = None if is_cut or row.is_tax else _explain(row, above, has_volumes)
            above.add_stated(explained.row if explained else row, is_cut=is_cut)  # `Jumlah PPN` is a tax
            continue
        amount = _find_lone_amount(row, places)
        closing = _explain(Stated(row.record.line, amount, _find_label(row)), above, has_volumes) if amount else None
        if closing is not None and last_item is not None:
            closing = closing._replace(is_numbered=are_siblings(row, last_item))
        if closing is not None and not is_item(closing):
            found.append(closing.row)
            above.add_stated(closing.row)
        elif row.amount:
            above.add_item(row.amount, is_measured=not amount)
            last_item = row
    return found


def _find_lone_amount(line: Line, places: Mapping[Role, str]) -> Money:
    """Return a row's amount if that is its only figure, or is a percentage of its price; else 0."""
    cells = {role: line.record.cells[place] for role, place in places.items() if place in line.record.cells}
    price: Money = line.record.values.get(places.get(Role.PRICE, ""), 0)
    amount: Money = line.record.values.get(places.get(Role.AMOUNT, ""), 0)
    measures = [cells[role] for role in (Role.QUANTITY, Role.UNIT) if role in cells]
    if any(cell_text(cell).endswith("%") for cell in measures):
        return amount
    is_measured = line.volume or (line.label and measures) or any(isinstance(cell, BadCell) for cell in measures)
    return 0 if is_measured or (price and amount) else amount or price


def _find_label(line: Line) -> str:
    """A total's words may stand in any column."""
    return " ".join(cell for cell in line.record.cells.values() if isinstance(cell, str) and _WORD.search(cell))


def _explain(row: Stated, above: _Above, has_volumes: bool) -> Closing | None:
    items = len(above.sums) - 1
    if any(is_near(row.amount, total, items + 1) for total in above.list_totals()):
        return Closing(row, is_sure=True)
    parts = count_parts(row.amount, above.sums, end=items)
    is_sum = parts > 1 or (parts == 1 and items - above.start == 1)  # neighbours often cost the same
    is_cut_short = row.amount % THOUSAND == 0 and measure_gap(row.amount, above.total) < THOUSAND
    if is_sum or is_cut_short or any(is_rounded(row.amount, base) for base in above.bases[:2]):
        return Closing(row)
    # In a plain list of round amounts, nearly each is some rate of those above.
    is_set_apart = has_volumes or above.total or "%" in row.label
    for base in above.bases:
        percent = _find_percent(row, base)
        if percent and (is_set_apart or percent <= get_highest_rate()):
            return Closing(row._replace(is_tax=True), base, percent)
    return None


def _find_percent(row: Stated, base: Money) -> int | Decimal | None:
    """Return the round rate that gives a row from a base. One that the row names may have been rounded further."""
    for named in find_decimals(row.label) if "%" in row.label else ():
        if is_near(row.amount, base * named / 100, 1):
            return named
    exact = Decimal(row.amount) * 100 / base
    # A small sum has a fine rate near any amount, so its slack is less.
    for step, slack in ((Decimal(1), Decimal(1)), (_FINEST, min(Decimal(1), Decimal(base) / 100_000))):
        percent = round(exact / step) * step
        if 0 < percent < 100 and measure_gap(base * percent / 100, row.amount) <= slack:
            return round_decimal(percent)
    return None
