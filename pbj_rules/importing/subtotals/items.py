"""Chooses which rows of a bill are its items. Equal sums happen by chance, so its totals decide between readings."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple, TypeAlias

from pbj_rules.importing.subtotals.lines import Line, Stated, Sums, are_siblings, list_taxes
from pbj_rules.importing.subtotals.summaries import find_summaries
from pbj_rules.importing.subtotals.verdicts import judge_items
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.rows import TOTAL

__all__ = ["find_items"]

_Dropped: TypeAlias = Mapping[int, str]  # the positions of rows that are no items, each with its reason


class _Reading(NamedTuple):
    """The rows that are ``dropped``, and the ``doubted`` ones, which may add up others too."""

    dropped: _Dropped
    doubted: Collection[int] = ()


def find_items(lines: Sequence[Line], stated: Sequence[Stated], account: Account, cuts: Sequence[Stated] = ()) -> Sums:
    """Return a bill's items, without the rows that only add up others, and how they compare with its totals.

    The dropped rows and the doubtful ones are recorded in ``account``.
    ``stated``: the totals and taxes. ``cuts``: the discounts, which the totals below them may subtract.
    """
    nameless = [line for line in lines if line.bare and not line.label]
    stated = [*stated, *map(_take_as_total, nameless)]
    reading = _choose_reading(lines, stated, cuts)
    if all(row.is_tax for row in stated):  # the dropped rows are the only totals there are
        stated += [_take_as_total(lines[position]) for position in sorted(reading.dropped)]
    sums = judge_items(_omit(lines, reading.dropped), stated, cuts)
    _record_reading(lines, reading, sums, account)
    return sums


def _take_as_total(line: Line) -> Stated:
    return Stated(line.record.line, line.amount)


def _omit(lines: Sequence[Line], dropped: Collection[int]) -> list[Line]:
    return [line for position, line in enumerate(lines) if position not in dropped]


def _choose_reading(lines: Sequence[Line], stated: Sequence[Stated], cuts: Sequence[Stated]) -> _Reading:
    """Return which rows to drop as summaries: the first of four choices that makes the items agree with the totals.

    If none does, drop the sure summaries, and mark the possible ones as doubted.
    """
    taxes = list_taxes(stated)
    sure = find_summaries(lines, taxes, strict=True)
    possible = find_summaries(lines, taxes, strict=False)
    with_recap = _find_recap(lines, stated) | sure
    only_nameless = {position: reason for position, reason in sure.items() if not lines[position].label}
    for dropped in (sure, possible, with_recap, only_nameless):
        if judge_items(_omit(lines, dropped), stated, cuts).agrees:
            return _Reading(dropped)
    return _Reading(sure, doubted=possible.keys())


def _find_recap(lines: Sequence[Line], stated: Sequence[Stated]) -> dict[int, str]:
    """Return the rows without a volume that repeat the amount of a total."""
    totals = {row.amount for row in stated if not row.is_tax}
    return {position: TOTAL for position, line in enumerate(lines) if line.bare and line.amount in totals}


def _record_reading(lines: Sequence[Line], reading: _Reading, sums: Sums, account: Account) -> None:
    """Record the dropped rows, and note the items that may be subtotals."""
    has_volumes = not all(line.bare for line in lines)
    for position, line in enumerate(lines):
        if position in reading.dropped:
            account.skip(line.record.line, reading.dropped[position], line.record.sheet)
        elif position in reading.doubted:
            doubt = "sama dengan jumlah baris di dekatnya; periksa apakah itu butir atau subtotal"
            account.note(f"{_name_row(line)} {doubt}.")
        elif line.bare and has_volumes:
            is_item = sums.agrees or _is_numbered_like_neighbour(lines, position)
            doubt = "" if is_item else "; periksa apakah itu butir atau subtotal"
            account.note(f"{_name_row(line)} diambil tanpa volume dan harga satuan{doubt}.")


def _name_row(line: Line) -> str:
    return f"Baris {line.record.line} (“{line.label:.40}”)"


def _is_numbered_like_neighbour(lines: Sequence[Line], position: int) -> bool:
    """Return whether a row is numbered as a sibling of the next one; for the last row, of the one before.

    ``lines`` must hold at least two rows.
    """
    is_last = position == len(lines) - 1
    neighbour = lines[position - 1] if is_last else lines[position + 1]
    return are_siblings(lines[position], neighbour)
