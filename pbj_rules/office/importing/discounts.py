"""Finds the rows of a bill that are subtracted, by their sign, by the total below them, or by their name."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from itertools import combinations
from typing import Final, NamedTuple

from pbj_rules.documents.tables.cells import Row, cell_text
from pbj_rules.documents.tables.layout import Role
from pbj_rules.documents.tables.reader import Table
from pbj_rules.office.importing.bill_columns import locate_roles, map_places
from pbj_rules.office.importing.subtotals import Line, Stated, is_near
from pbj_rules.values.money import Money

__all__ = ["Discounts", "find_discounts"]

_MAX_RUN: Final = 4  # rows above a total whose signs are tried
_NAME: Final = re.compile(
    r"(?i)\W*(?:(?:diskon|disc(?:ount)?|rabat|korting)\b|potongan(?: harga\b|\W*(?:[0-9.,]+ ?%|$)))"
)
_NEGATIVE: Final = re.compile(r"(?i)(?:rp\.? ?)?(?:\((.+)\)|[-\u2212] ?(.+))")


class Discounts(NamedTuple):
    """``lines``: the other rows. ``totals``: rows that looked like items, but state what a discount leaves."""

    lines: list[Line]
    cuts: list[Stated]
    totals: list[Stated]


def find_discounts(table: Table, lines: Sequence[Line], stated: Sequence[Stated]) -> Discounts:
    places = map_places(table.fields)
    loose = {one.record.line for one in lines if one.label and _is_loose(one, places)}
    cuts = {one.record.line: cut for one in lines if one.record.line in loose and (cut := _read_negative(table, one))}
    named = {one.record.line for one in lines if one.record.line in loose and _NAME.match(one.label)}
    is_priced = len(loose) < len(lines)
    # A lump sum without an amount may be unused. That a total lacks it does not make it a discount.
    amount = places.get(Role.AMOUNT)
    loose -= {line.record.line for line in lines if amount and not line.record.values.get(amount)} - named - cuts.keys()
    totals: list[Stated] = []
    run: list[Line] = []
    net: Money = 0
    starts: list[Money] = [0]  # a total counts from the top, or from the total before it
    tax: Money = 0
    rows: list[Line | Stated] = [*lines, *(one for one in stated if one.line)]
    for row in sorted(rows, key=lambda one: one.line if isinstance(one, Stated) else one.record.line):
        if isinstance(row, Stated) and row.is_tax:
            tax = row.amount
            continue
        if isinstance(row, Stated):
            found = _find_subtracted(row.amount, run, [net - start for start in starts], tax, cuts)
            if found == []:
                named -= {one.record.line for one in run}  # the total adds them
        else:
            # Among lump sums, one may equal the difference of others by chance.
            is_marked = any(one.record.line in named or one.record.line in cuts for one in run)
            may_close = row.bare and (is_marked or (is_priced and not any(one.number for one in (*run, row))))
            found = _find_subtracted(row.amount, run, [net], tax, cuts) if may_close else None
            if not found and not (found == [] and cuts and not row.number):
                net += -cuts[row.record.line] if row.record.line in cuts else row.amount
                run = [*run, row][-_MAX_RUN:] if row.record.line in loose else []
                continue
            totals.append(Stated(row.record.line, row.amount, row.label))
        for one in found or ():
            cuts[one.record.line] = one.amount
            net -= 2 * one.amount
        run, starts = [], [0, net]
    cuts |= {one.record.line: one.amount for one in lines if one.record.line in named and one.amount}
    gone = {*cuts, *(one.line for one in totals)}
    return Discounts(
        [one for one in lines if one.record.line not in gone],
        [Stated(one.record.line, cuts[one.record.line], one.label) for one in lines if one.record.line in cuts],
        totals,
    )


def _find_subtracted(
    total: Money, run: Sequence[Line], sums: Sequence[Money], tax: Money, known: Mapping[int, Money]
) -> list[Line] | None:
    """The fewest rows of ``run`` that a total subtracts though ``sums`` added them; None if no choice gives it."""
    unsigned = [one for one in run if one.amount and one.record.line not in known]
    for size in range(len(unsigned) + 1):
        for chosen in combinations(unsigned, size):
            less = 2 * sum(one.amount for one in chosen)
            if any(is_near(total, one - less + added, 1) for one in sums for added in (0, tax)):
                return list(chosen)
    return None


def _is_loose(line: Line, places: Mapping[Role, str]) -> bool:
    """Whether a row has no measured volume, as a lump sum or a percentage has none."""
    volume, unit = (cell_text(line.record.cells.get(places.get(role, ""))) for role in (Role.QUANTITY, Role.UNIT))
    return re.fullmatch(r"(?i)1? ?(?:ls|paket)?|.*%", f"{volume} {unit}".strip()) is not None


def _read_negative(table: Table, line: Line) -> Money:
    """The size of an amount that is written with a minus or in brackets, else 0."""
    roles = locate_roles(table)
    for column in (roles[role] for role in (Role.AMOUNT, Role.PRICE) if role in roles and line.record.problems):
        place = field.place if (field := table.fields[column]) else ""
        cell = line.record.cells.get(place)
        if written := _NEGATIVE.fullmatch(cell_text(cell)):
            size = -cell if isinstance(cell, int | float) else written[1] or written[2]
            amount: Money = table.converter.convert(Row(0, (*[None] * column, size))).values.get(place, 0)
            return amount
    return 0
