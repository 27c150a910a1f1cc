"""Finds the rows of a bill that are subtracted, by their sign, by the total below them, or by their name."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence
from itertools import combinations
from typing import Final, NamedTuple

from attrs import Factory, define

from pbj_rules.importing.bill_columns import locate_roles, map_places, read_amount
from pbj_rules.importing.subtotals import Line, Stated, is_near
from pbj_rules.importing.subtotals.rounding import count_parts
from pbj_rules.importing.tables.cells import cell_text
from pbj_rules.importing.tables.layout import Role
from pbj_rules.importing.tables.reader import Table
from pbj_rules.values.money import Money

__all__ = ["Discounts", "find_discounts"]

_MAX_RUN: Final = 4  # rows above a total whose signs are tried
_NAME: Final = re.compile(
    r"(?i)\W*(?:(?:diskon|disc(?:ount)?|rabat|korting)\b|potongan(?: harga\b|\W*(?:[0-9.,]+ ?%|$)))"
)
_UNMEASURED: Final = re.compile(r"(?i)1? ?(?:ls|paket)?|.*%")
_NEGATIVE: Final = re.compile(r"(?i)(?:rp\.? ?)?(?:\((.+)\)|[-\u2212] ?(.+))")


class Discounts(NamedTuple):
    """``lines``: the other rows. ``totals``: rows that looked like items, but state what a discount leaves."""

    lines: list[Line]
    cuts: list[Stated]
    totals: list[Stated]


class _Hints(NamedTuple):
    """What the rows say by themselves, by line.

    Attributes:
        negative: The size of each amount that is written with a minus or in brackets.
        named: The rows that are called a discount.
        possible: The rows that a total may turn out to subtract.
        has_volumes: Whether any row has a measured volume.
    """

    negative: Mapping[int, Money]
    named: Collection[int]
    possible: Collection[int]
    has_volumes: bool

    def marks(self, line: Line) -> bool:
        """Return whether a row is a discount by its name or its sign."""
        return line.record.line in self.named or line.record.line in self.negative


@define
class _Tally:
    """A bill, added up from the top down to some row.

    Attributes:
        cuts: The discounts so far, by line.
        net: The sum of the rows, less those discounts.
        section_start: That sum at the last total.
        tax: The last tax row.
        run: The last few rows, while each of them may be a discount.
        added: The lines that a total has added, whatever they are called.
        totals: The rows that looked like items, but are totals.
    """

    cuts: dict[int, Money]
    net: Money = 0
    section_start: Money = 0
    tax: Money = 0
    run: list[Line] = Factory(list)
    added: set[int] = Factory(set)
    totals: list[Stated] = Factory(list)

    def add_item(self, line: Line, *, may_be_discount: bool) -> None:
        """Add a row's amount, or subtract it if it is a known discount. A sure item ends the run."""
        if line.record.line in self.cuts:
            self.net -= self.cuts[line.record.line]
        else:
            self.net += line.amount
        self.run = [*self.run, line][-_MAX_RUN:] if may_be_discount else []

    def close_section(self, subtracted: Sequence[Line]) -> None:
        """Record the ``subtracted`` rows as discounts, correct the sum for them, and start a new section."""
        for line in subtracted:
            self.cuts[line.record.line] = line.amount
            self.net -= 2 * line.amount  # once to undo adding it, and once to subtract it
        self.run = []
        self.section_start = self.net


def find_discounts(table: Table, lines: Sequence[Line], stated: Sequence[Stated]) -> Discounts:
    """Separate the discounts from the other rows. ``stated``: the table's totals and taxes."""
    hints = _read_hints(table, lines)
    tally = _add_up(lines, stated, hints)
    total_lines = {total.line for total in tally.totals}
    others = []
    cuts = []
    for line in lines:
        amount = _find_cut(line, hints, tally)
        if amount:
            cuts.append(Stated(line.record.line, amount, line.label))
        elif line.record.line not in total_lines:
            others.append(line)
    return Discounts(others, cuts, tally.totals)


def _find_cut(line: Line, hints: _Hints, tally: _Tally) -> Money:
    """Return the amount that a row takes off the bill; 0 if it is no discount.

    A row named as a discount counts unless a total added it. Any other needs a minus, or a total that subtracts it.
    """
    sheet_line = line.record.line
    if sheet_line in hints.named and sheet_line not in tally.added and line.amount:
        return line.amount
    return tally.cuts.get(sheet_line, 0)


def _read_hints(table: Table, lines: Sequence[Line]) -> _Hints:
    """Return what marks rows as discounts before any total is consulted: a minus or brackets, or a name like `Diskon`.

    Only labelled rows without a measured volume qualify. Any of them that has an amount is a possible discount.
    """
    places = map_places(table.fields)
    unmeasured = [line for line in lines if line.label and _is_unmeasured(line, places)]
    negative = {}
    named = set()
    charged = set()
    for line in unmeasured:
        if size := _read_negative(table, line):
            negative[line.record.line] = size
        if _NAME.match(line.label):
            named.add(line.record.line)
        # A lump sum without an amount may be unused. That a total lacks it does not make it a discount.
        if Role.AMOUNT not in places or line.record.values.get(places[Role.AMOUNT]):
            charged.add(line.record.line)
    possible = {*negative, *named, *(charged - _list_restated(lines))}
    return _Hints(negative, named, possible, has_volumes=len(unmeasured) < len(lines))


def _list_restated(lines: Sequence[Line]) -> set[int]:
    """Return the lines of subtotals and of what they add up. Subtracting one side would only cancel the other."""
    restated: set[int] = set()
    passed: list[int] = []
    sums: list[Money] = [0]
    for line in lines:
        if line.bare and (parts := count_parts(line.amount, sums, end=len(passed))):
            restated.update([line.record.line, *passed[-parts:]])
        elif line.amount:
            passed.append(line.record.line)
            sums.append(sums[-1] + line.amount)
    return restated


def _add_up(lines: Sequence[Line], stated: Sequence[Stated], hints: _Hints) -> _Tally:
    """Add up the rows from the top, and let each total tell which of the rows just above it it subtracts."""
    tally = _Tally(cuts=dict(hints.negative))
    rows: list[Line | Stated] = [*lines, *(row for row in stated if row.line)]
    for row in sorted(rows, key=_get_line):
        if isinstance(row, Line):
            _take_line(tally, row, hints)
        elif row.is_tax:
            tally.tax = row.amount
        else:
            _take_total(tally, row)
    return tally


def _get_line(row: Line | Stated) -> int:
    return row.line if isinstance(row, Stated) else row.record.line


def _take_total(tally: _Tally, total: Stated) -> None:
    """Update the tally at a total: learn which of the rows just above it are discounts, and close the section.

    The total may count from the top or from the previous total. If it fits as it is, those rows are marked as added.
    """
    subtracted = _find_subtracted(total.amount, tally, [tally.net, tally.net - tally.section_start])
    subtracts_nothing = subtracted == []  # None proves nothing
    if subtracts_nothing:
        tally.added.update(line.record.line for line in tally.run)
    tally.close_section(subtracted or ())


def _take_line(tally: _Tally, line: Line, hints: _Hints) -> None:
    """Add a row as an item, unless it states what the discounts above it leave."""
    subtracted = _find_subtracted(line.amount, tally, [tally.net]) if _may_be_total(line, tally.run, hints) else None
    follows_known_discounts = subtracted == [] and bool(tally.cuts) and not line.number
    if subtracted or follows_known_discounts:
        tally.totals.append(Stated(line.record.line, line.amount, line.label))
        tally.close_section(subtracted or ())
    else:
        tally.add_item(line, may_be_discount=line.record.line in hints.possible)


def _may_be_total(line: Line, run: Sequence[Line], hints: _Hints) -> bool:
    """Return whether a row with only an amount may be the total left after the possible discounts above it (``run``).

    It may if one of those is named or signed as a discount. Otherwise the bill must have measured volumes and none of
    these rows a number, since among lump sums one may equal a difference by chance.
    """
    if not line.bare:
        return False
    if any(map(hints.marks, run)):
        return True
    is_numbered = any(row.number for row in (*run, line))
    return hints.has_volumes and not is_numbered


def _find_subtracted(total: Money, tally: _Tally, sums: Sequence[Money]) -> list[Line] | None:
    """Return the fewest rows of `tally.run` that must be discounts for ``total`` to fit, with or without the last tax.

    An empty list means that it fits as it is; None, that no choice fits.
    ``sums``: what the total may stand for. They count those rows as added, so each is taken off twice.
    """
    unsigned = [line for line in tally.run if line.amount and line.record.line not in tally.cuts]
    expected = [*sums, *(amount + tally.tax for amount in sums)]
    for size in range(len(unsigned) + 1):
        for chosen in combinations(unsigned, size):
            correction = 2 * sum(line.amount for line in chosen)
            if any(is_near(total, amount - correction, 1) for amount in expected):
                return list(chosen)
    return None


def _is_unmeasured(line: Line, places: Mapping[Role, str]) -> bool:
    """Return whether a row has no measured volume, as a lump sum or a percentage has none."""
    volume = cell_text(line.record.cells.get(places.get(Role.QUANTITY, "")))
    unit = cell_text(line.record.cells.get(places.get(Role.UNIT, "")))
    return _UNMEASURED.fullmatch(f"{volume} {unit}".strip()) is not None


def _read_negative(table: Table, line: Line) -> Money:
    """Return the size of an amount or price that is written with a minus or in brackets, else 0."""
    if not line.record.problems:  # a negative amount is refused when its row is read
        return 0
    roles = locate_roles(table)
    places = map_places(table.fields)
    for role in (Role.AMOUNT, Role.PRICE):
        cell = line.record.cells.get(places.get(role, ""))
        if written := _NEGATIVE.fullmatch(cell_text(cell)):
            size = -cell if isinstance(cell, int | float) else written[1] or written[2]
            return read_amount(table, roles[role], size)
    return 0
