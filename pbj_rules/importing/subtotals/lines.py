"""The rows of a bill as its arithmetic sees them."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from typing import NamedTuple

from attrs import frozen

from pbj_rules.importing.tables.layout import Role
from pbj_rules.importing.tables.reader import Record
from pbj_rules.values.money import Money, round_money
from pbj_rules.values.quantities import quantity_amount

__all__ = ["Line", "Stated", "Sums", "are_siblings", "list_taxes", "number_style"]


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
        """Read a row. Its amount is the written one, else its volume times its price."""
        filled = {role: record.values[place] for role, place in places.items() if record.values.get(place)}
        volume = Decimal(quantity_amount(str(filled.get(Role.QUANTITY, ""))) or 0)
        amount = filled.get(Role.AMOUNT) or round_money(volume * filled.get(Role.PRICE, 0))
        is_bare = filled.keys() - {Role.DESCRIPTION} == {Role.AMOUNT}
        return cls(record, number, filled.get(Role.DESCRIPTION, ""), amount, is_bare, volume)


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

    @property
    def slack(self) -> int:
        """The rupiah that rounding each item explains."""
        return len(self.items) + 1


def number_style(number: str) -> str:
    """Rows of one level share a style.

    >>> [number_style(number) for number in ("12", "2.10", "IV", "b", "")]
    ['1', '1.1', 'A', 'a', '']
    """
    return re.sub("[0-9]+", "1", re.sub("[A-Z]+", "A", re.sub("[a-z]+", "a", number)))


def are_siblings(line: Line, other: Line) -> bool:
    """Return whether two rows are numbered in the same style and, if the numbers end in digits, rise down the sheet.

    `2` above `3` and `a` above `b` are siblings; `3` above `1` is not, nor is `1` above `1.1`.
    """
    if not line.number or number_style(line.number) != number_style(other.number):
        return False
    upper, lower = (line, other) if line.record.line <= other.record.line else (other, line)
    upper_number = upper.number.rpartition(".")[2]
    lower_number = lower.number.rpartition(".")[2]
    return not upper_number.isdecimal() or int(lower_number) > int(upper_number)


def list_taxes(stated: Iterable[Stated]) -> list[Money]:
    """Return what may come on top of all items: nothing, one of the last tax rows, or those of all sections."""
    taxes = [row.amount for row in stated if row.is_tax]
    return [0, *taxes[-3:], sum(taxes)]
