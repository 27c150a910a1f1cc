"""The totals of a bill judge one reading of its items: whether they agree, and if not, what differs."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import accumulate

from pbj_rules.importing.subtotals.lines import Line, Stated, Sums
from pbj_rules.importing.subtotals.matching import Ledger, Matches, Run, Stray, match_totals
from pbj_rules.importing.subtotals.rounding import measure_gap
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.money import Money

__all__ = ["describe_difference", "judge_items"]


def judge_items(items: Sequence[Line], stated: Sequence[Stated], cuts: Sequence[Stated]) -> Sums:
    """Return how the items compare with the ``stated`` totals and taxes, given the discounts in ``cuts``.

    The first wrong total that matters is the difference. With only right subtotals and no grand total, it is any
    items that they leave out, else a section that looks like a summary.
    """
    ledger = Ledger.from_items(items, stated)
    matches = match_totals(ledger, stated, cuts)
    strays = _list_telling_strays(matches, ledger, stated)
    if strays:
        first = strays[0]
        difference = describe_difference(f"Baris {first.row.line}", first.row.amount, first.net, first.tax)
        missed = None if matches.whole else _find_missed(strays)
        return Sums(items, matches.whole, in_parts=False, difference=difference, missed=missed)
    if matches.whole or not matches.runs:
        return Sums(items, matches.whole, in_parts=bool(matches.runs))
    difference = _describe_uncovered(ledger.items, matches.runs) or _describe_recap(ledger.items, matches.runs)
    return Sums(items, None, in_parts=True, difference=difference)


def _list_telling_strays(matches: Matches, ledger: Ledger, stated: Sequence[Stated]) -> list[Stray]:
    """Return the totals that speak against the items. Beside a right grand total, wrong subtotals do not."""
    if matches.whole:
        return [stray for stray in matches.strays if not ledger.encloses(stray.row)]
    if matches.strays or len(matches.runs) > 1:
        return matches.strays
    return _doubt_lone_total(ledger, stated)


def _doubt_lone_total(ledger: Ledger, stated: Sequence[Stated]) -> list[Stray]:
    """Return as a stray the first total below the items, else the last total; an empty list if there are no totals.

    For a bill with no right grand total and at most one right subtotal: a lone total should have covered all items.
    """
    totals = sorted(row for row in stated if not row.is_tax)
    last_item = max(ledger.lines, default=0)
    closing = [row for row in totals if row.line > last_item]
    if closing:
        return [Stray(closing[0], ledger.total, 0, is_for_all=not ledger.is_sectioned)]
    if totals:
        return [Stray(totals[-1], ledger.total, 0, is_for_all=False)]
    return []


def _find_missed(strays: Sequence[Stray]) -> Stated | None:
    """Return the first wrong total that is meant for all items."""
    return next((stray.row for stray in strays if stray.is_for_all), None)


def describe_difference(where: str, stated: Money, net: Money, tax: Money) -> str:
    """Say that a total is not what its items give."""
    computed = f"{rupiah(net)} ditambah pajak {rupiah(tax)}" if tax > 0 else rupiah(net + tax)
    return (
        f"{where} menyebut jumlah {rupiah(stated)}, tetapi butirnya memberi {computed}: "
        f"selisih {rupiah(measure_gap(stated, net + tax))}; periksa butirnya dan rumus jumlah itu."
    )


def _describe_uncovered(items: Sequence[Line], runs: Sequence[Run]) -> str:
    """Name the items that no subtotal covers; empty if there are none."""
    uncovered: list[Line] = []
    covered_until = 0
    for run in sorted(runs):
        uncovered += items[covered_until : run.start]
        covered_until = max(covered_until, run.end)
    uncovered += items[covered_until:]
    if not uncovered:
        return ""
    gap = rupiah(sum(item.amount for item in uncovered))
    where = f"{len(uncovered)} butir, mulai baris {uncovered[0].record.line},"
    return f"{where} tidak termasuk dalam jumlah mana pun di tabel: selisih {gap}; periksa butirnya."


def _describe_recap(items: Sequence[Line], runs: Sequence[Run]) -> str:
    """Return a warning about the first section of several rows that has only bare amounts, while other rows have more.

    Such a section may be a summary (rekapitulasi) of the others. Empty if there is none.
    """
    priced_before = [0, *accumulate(not item.bare for item in items)]
    if not priced_before[-1]:
        return ""
    for run in runs:
        has_volumes = priced_before[run.end] > priced_before[run.start]
        if run.end - run.start > 1 and not has_volumes:
            return f"Bagian mulai baris {items[run.start].record.line} tanpa volume; periksa apakah itu rekapitulasi."
    return ""
