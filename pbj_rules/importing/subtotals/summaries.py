"""Finds the rows that look like items, but whose amount is that of the rows above or below them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from attrs import frozen

from pbj_rules.importing.subtotals.lines import Line, are_siblings
from pbj_rules.importing.subtotals.rounding import count_parts, is_rounded
from pbj_rules.importing.tables.rows import SECTION, TOTAL
from pbj_rules.values.money import Money

__all__ = ["find_summaries"]


class _Passed(NamedTuple):
    """The items that a scan has passed: their running ``sums`` from 0, and the ``nearest`` of them."""

    sums: Sequence[Money]
    nearest: Line


def find_summaries(lines: Sequence[Line], taxes: Sequence[Money], *, strict: bool) -> dict[int, str]:
    """Return the position of each row that adds up others, with the reason to skip it.

    ``taxes``: what a total may hold besides its items. ``strict``: a row must also look unlike those that it adds up.
    """
    judge = _Judge(taxes, strict)
    downwards = range(len(lines))
    found = {position: TOTAL for position in downwards if lines[position].bare and not lines[position].label}
    scans = (
        (downwards[::-1], judge.is_heading, SECTION),
        (downwards, judge.is_total, TOTAL),
    )
    for order, is_summary, reason in scans:
        remaining = [position for position in order if position not in found]
        found |= dict.fromkeys(_scan(lines, remaining, is_summary), reason)
    return found


def _scan(lines: Sequence[Line], order: Iterable[int], is_summary: Callable[[Line, _Passed], bool]) -> list[int]:
    """Visit the rows in this order, and return the positions of those that sum up the items passed before them."""
    found = []
    sums: list[Money] = [0]
    nearest = None
    for position in order:
        line = lines[position]
        if nearest is not None and is_summary(line, _Passed(sums, nearest)):
            found.append(position)
        elif line.amount:
            sums.append(sums[-1] + line.amount)
            nearest = line
    return found


@frozen
class _Judge:
    """Tells whether a row sums up the items next to it. The attributes are the arguments of `find_summaries`."""

    taxes: Sequence[Money]
    strict: bool

    def is_total(self, line: Line, above: _Passed) -> bool:
        """Return whether a row without a volume is the sum of some rows above it, or of them all and a tax."""
        if not line.bare:
            return False
        has_tax = any(tax and is_rounded(line.amount, above.sums[-1] + tax) for tax in self.taxes)
        if has_tax:  # the tax counts as one more part
            return self._accepts(line, above.nearest, parts=len(above.sums))
        return self._accepts(line, above.nearest, _count_nearest_parts(line, above))

    def is_heading(self, line: Line, below: _Passed) -> bool:
        """Return whether a row is the sum of some rows below it, and lacks a volume or is numbered as their parent."""
        is_parent = below.nearest.number.startswith(f"{line.number}.")
        if not (line.bare or is_parent):
            return False
        parts = _count_nearest_parts(line, below)
        is_deeper = below.nearest.number and not are_siblings(line, below.nearest)
        if parts == 1 and below.nearest.bare and not is_deeper:  # rather an item above its subtotal
            return False
        return self._accepts(line, below.nearest, parts)

    def _accepts(self, line: Line, nearest: Line, parts: int) -> bool:
        """Return whether a row that equals so many rows next to it counts as their summary."""
        if not parts:
            return False
        return not (self.strict and _looks_like_item(line, nearest, parts))


def _count_nearest_parts(line: Line, passed: _Passed) -> int:
    return count_parts(line.amount, passed.sums, end=len(passed.sums) - 1)


def _looks_like_item(line: Line, nearest: Line, parts: int) -> bool:
    """Return whether a row is numbered like its neighbour, or merely costs the same as it in an unnumbered list."""
    if are_siblings(line, nearest):
        return True
    is_unnumbered = not line.number and not nearest.number
    return parts == 1 and is_unnumbered
