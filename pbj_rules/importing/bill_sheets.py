"""Chooses the table of a workbook that holds the bill. Beside it lie summaries, schedules, price lists and analyses.

The bill is the table with volumes and prices that gives the file's own total. Failing that, it is the largest.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from itertools import islice, permutations
from typing import Final, NamedTuple

from attrs import evolve, frozen

from pbj_rules.documents.fields.declared import MAX_ROWS
from pbj_rules.errors import InputError
from pbj_rules.importing.bill_columns import locate_roles
from pbj_rules.importing.bill_outlines import Outline
from pbj_rules.importing.bill_reader import Bill, read_bill
from pbj_rules.importing.file_totals import adds_up
from pbj_rules.importing.sheet_parts import cut_at_summary
from pbj_rules.importing.tables.account import Account, FileTotal
from pbj_rules.importing.tables.cells import name_sheet
from pbj_rules.importing.tables.layout import Layout, Role
from pbj_rules.importing.tables.reader import Table, find_tables
from pbj_rules.importing.tables.sources import Source
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.money import Money

__all__ = ["check_overlap", "find_unnamed_bills", "rank_sheets"]

_ROUNDING: Final = 1_000
_EXAMPLES: Final = 5


def find_unnamed_bills(
    source: Source, layout: Layout, complete: Callable[[Table], Table], account: Account
) -> list[Table]:
    """Return the bills on the visible sheets that were left unread, and remove those sheets from `account.unread`.

    ``complete`` guesses the columns that headings do not name. A bill then needs a description, a volume and a price.
    """
    found = []
    for sheet in (one for one in source.sheets if one.name in account.unread and not one.hidden):
        with suppress(InputError):
            (table,) = map(complete, find_tables(evolve(source, sheets=(sheet,)), layout, Account()))
            if _is_priced(table):
                found.append(table)
                del account.unread[sheet.name]
    return found


@frozen(eq=False)
class _Candidate:
    table: Table
    bill: Bill
    outline: Outline

    @classmethod
    def from_table(cls, table: Table) -> _Candidate:
        bill = read_bill(_shorten(table).join_shared(), Account())
        return cls(table, bill, Outline.from_bill(bill))

    @property
    def name(self) -> str:
        return self.table.sheet.name

    @property
    def claim(self) -> Money:
        """What the file says that its items cost, else their sum."""
        stated = self.bill.stated
        return self.bill.total if stated is None or self.table.total else stated.amount - stated.tax + stated.discount

    def gives(self, total: FileTotal | None) -> bool:
        """Return whether its items give a total, with or without the rows that have no amount."""
        return total is not None and any(net and adds_up(total, net) for net in self.bill.sums)

    @property
    def adds_up(self) -> bool:
        """Whether its items give the total that the file states for them."""
        return self.gives(self.bill.stated)

    def may_sum_up(self, detail: _Candidate) -> bool:
        """Return whether it can be another table's summary: it has only lump sums, or names that table's sections."""
        return not self.outline.is_measured or self.outline.sums_up(detail.outline)

    def offer_total(self) -> FileTotal | None:
        """Return its total for the judging of other tables, which do not take its discount."""
        return self.bill.stated and self.bill.stated._replace(discount=0)


class _Rank(NamedTuple):
    """What speaks for a table being the bill, the weightiest first."""

    is_bill: bool
    is_no_analysis: bool
    is_no_copy: bool
    gives_file_total: bool
    claim: Money
    places: int


def rank_sheets(tables: Sequence[Table], account: Account) -> list[Table]:
    """Return the tables, the bill first, each with the total that another one states for it."""
    candidates = _read_candidates(tables)
    if len(candidates) < 2:
        return list(tables)
    analyses = {candidate.name for candidate in candidates if _is_analysis(candidate, candidates)}
    costs = [candidate for candidate in candidates if candidate.name not in analyses]
    judged = [_attach_total(candidate, costs) for candidate in candidates]
    ranks = {candidate.name: _rank(candidate, judged, analyses) for candidate in judged}
    judged.sort(key=lambda candidate: ranks[candidate.name], reverse=True)
    _note_rivals(judged, ranks, account)
    return [candidate.table for candidate in judged]


def _read_candidates(tables: Sequence[Table]) -> list[_Candidate]:
    """Read each table as a bill. One that holds its own summary or analysis gives two candidates."""
    candidates: list[_Candidate] = []
    for table in tables:
        whole = _Candidate.from_table(table)
        parts = cut_at_summary(table, whole.bill)
        candidates += map(_Candidate.from_table, parts) if len(parts) > 1 else [whole]
    return candidates


def check_overlap(bills: Mapping[str, Bill]) -> Iterator[str]:
    """Yield a warning for each chosen sheet that already holds the costs of another, which would then count twice.

    It does if it sums up the other, or takes its unit prices from it. ``bills``: by sheet name.
    """
    outlines = {name: Outline.from_bill(bill) for name, bill in bills.items()}
    for (name, recap), (other, detail) in permutations(outlines.items(), 2):
        is_same = recap.has_total_of(detail) and detail.is_measured and not recap.is_measured
        if is_same or recap.holds(detail) or recap.sums_up(detail) or detail.feeds(recap):
            yield (
                f"Lembar “{name}” sudah memuat biaya dari lembar “{other}”, jadi biaya itu terhitung "
                "dua kali; periksa, dan centang salah satu saja, atau hapus baris rekapnya setelah diambil."
            )


def _is_analysis(candidate: _Candidate, candidates: Sequence[_Candidate]) -> bool:
    """Return whether a table works out unit prices: it is many small tables, or its totals are another's prices.

    One that another table sums up is part of the costs, whatever it looks like.
    """
    others = [other for other in candidates if other is not candidate]
    if any(candidate.gives(other.offer_total()) or other.outline.sums_up(candidate.outline) for other in others):
        return False
    return candidate.bill.repeats or any(
        candidate.outline.feeds(other.outline) for other in others if not other.bill.repeats
    )


def _attach_total(candidate: _Candidate, candidates: Sequence[_Candidate]) -> _Candidate:
    """Read a table again with the total that another one states for it, if any does."""
    judge = next(_list_judges(candidate, candidates), None)
    if judge is None:
        return candidate
    return _Candidate.from_table(evolve(candidate.table, total=judge.offer_total()))


def _list_judges(candidate: _Candidate, candidates: Sequence[_Candidate]) -> Iterator[_Candidate]:
    """Yield the other tables whose total stands for this one, the surest first."""
    others = [other for other in candidates if other.bill.stated and other is not candidate]
    # A schedule repeats the summary, with more columns and no tax.
    others.sort(key=lambda other: (other.bill.tax is None, len(other.table.unused)))
    summaries = [other for other in others if other.may_sum_up(candidate)]
    yield from filter(partial(_holds_as_part, detail=candidate), summaries)
    yield from filter(partial(_closes_sheet, part=candidate, candidates=candidates), others)
    yield from filter(partial(_confirms, detail=candidate), summaries)
    if not candidate.bill.stated:  # then even an outdated summary is better than none
        yield from (summary for summary in summaries if summary.outline.sums_up(candidate.outline))


def _holds_as_part(summary: _Candidate, detail: _Candidate) -> bool:
    """Return whether a table is one row or group of a summary, and not the whole of it."""
    return summary.outline.holds(detail.outline) and not detail.gives(summary.offer_total())


def _confirms(summary: _Candidate, detail: _Candidate) -> bool:
    """Return whether a summary's total should stand for ``detail``, whose items give it.

    It should not if ``detail`` already gives the total stated for it and states its PPN.
    """
    has_total_and_tax = detail.adds_up and detail.bill.tax
    if has_total_and_tax or not detail.gives(summary.offer_total()):
        return False
    is_summary_too = detail.bill.stated and not detail.outline.is_measured
    # Two summaries prove nothing of each other.
    return not is_summary_too or summary.outline.sums_up(detail.outline)


def _closes_sheet(last: _Candidate, part: _Candidate, candidates: Sequence[_Candidate]) -> bool:
    """Return whether a table's total is that of all the tables on its sheet down to it, of which ``part`` is one."""
    sheet = name_sheet(last.name)
    above = [other for other in candidates if name_sheet(other.name) == sheet and other.table.line <= last.table.line]
    total = last.bill.stated
    if total is None or part not in above or not part.bill.total or last.gives(total):
        return False
    return adds_up(total, sum(other.bill.total for other in above))


def _rank(candidate: _Candidate, candidates: Sequence[_Candidate], analyses: Collection[str]) -> _Rank:
    """Return what speaks for a table being the bill. ``analyses``: the names of the price analyses."""
    others = [other for other in candidates if other is not candidate and other.name not in analyses]
    # A summary is no bill, and only a copy of its details, unless nothing else covers the whole work.
    is_whole = _is_only_whole(candidate, others)
    is_no_analysis = candidate.name not in analyses
    has_costs = candidate.bill.total > 0 and (is_whole or _is_priced(candidate.table))
    return _Rank(
        is_bill=has_costs and is_no_analysis,
        is_no_analysis=is_no_analysis,
        is_no_copy=is_whole or not any(_is_copy(candidate, other) for other in others),
        gives_file_total=_gives_file_total(candidate, others),
        claim=candidate.claim,
        places=len(candidate.table.header.places),
    )


def _is_only_whole(summary: _Candidate, others: Sequence[_Candidate]) -> bool:
    """Return whether a summary that adds up is the only table to cover the whole work.

    It is if several priced tables each detail a part of it, or one does and covers less than half of its sum.
    """
    details = [other for other in others if _is_priced(other.table) and summary.outline.holds(other.outline)]
    is_spread = len(details) > 1 or any(2 * detail.bill.total < summary.bill.total for detail in details)
    return is_spread and summary.adds_up


def _gives_file_total(candidate: _Candidate, others: Sequence[_Candidate]) -> bool:
    """Return whether a table gives its stated total, and that is the largest or one that a summary confirms."""
    if not candidate.adds_up:
        return False
    rivals = [other for other in others if not _is_copy(other, candidate)]
    is_largest = all(candidate.claim >= rival.claim for rival in rivals)
    return is_largest or _is_confirmed(candidate, others)


def _is_confirmed(candidate: _Candidate, others: Sequence[_Candidate]) -> bool:
    """Return whether a summary states the very total that a table's items give."""
    summaries = [other for other in others if other.may_sum_up(candidate) and other.table.total is None]
    return any(candidate.gives(summary.offer_total()) for summary in summaries)


def _is_copy(candidate: _Candidate, original: _Candidate) -> bool:
    """Return whether a table sums up another, or repeats its items beside columns of its own, as a schedule does."""
    outline = candidate.outline
    if not (_is_priced(original.table) and original.bill.total):
        return False
    if outline.sums_up(original.outline) or outline.holds(original.outline):
        return True
    if not outline.is_measured and original.outline.is_measured and outline.has_total_of(original.outline):
        return True
    is_wider = len(candidate.table.unused) > len(original.table.unused) + 1
    return is_wider and outline.repeats(original.outline)


def _note_rivals(candidates: Sequence[_Candidate], ranks: Mapping[str, _Rank], account: Account) -> None:
    """Note in ``account`` the other tables that may hold costs of the same work. ``candidates``: the chosen one first.

    Price analyses do not count, nor do the tables that share a sheet with one, unless that is the chosen sheet.
    """
    chosen, *others = candidates
    is_confirmed = _is_confirmed(chosen, others)
    analysis_sheets = {name_sheet(name) for name, rank in ranks.items() if not rank.is_no_analysis} - {
        name_sheet(chosen.name)
    }
    costs = [
        other for other in others if ranks[other.name].is_no_analysis and name_sheet(other.name) not in analysis_sheets
    ]
    rivals = [other for other in costs if _is_rival(other, ranks[other.name], chosen, is_confirmed=is_confirmed)]
    if rivals:
        named = (chosen, *rivals[:_EXAMPLES])
        sheets = ", ".join(f"“{candidate.name}” {rupiah(candidate.bill.total)}" for candidate in named)
        account.note(f"Beberapa lembar memuat biaya ({sheets}); periksa lembar mana yang perlu dicentang.")


def _is_rival(other: _Candidate, other_rank: _Rank, chosen: _Candidate, *, is_confirmed: bool) -> bool:
    """Return whether another table may be the bill too. ``is_confirmed``: a summary bears out the chosen one."""
    if _is_copy(other, chosen):  # a summary or schedule matters only if it may show a newer total
        return not is_confirmed and not other.outline.has_total_of(chosen.outline)
    if is_confirmed:  # only a complete second bill still raises a doubt
        return other_rank.is_bill and other.adds_up
    # A table without volumes counts only if it holds more than the chosen one.
    return other_rank.is_bill or other.bill.total > chosen.bill.total + _ROUNDING


def _is_priced(table: Table) -> bool:
    return locate_roles(table).keys() >= {Role.DESCRIPTION, Role.QUANTITY, Role.PRICE}


def _shorten(table: Table) -> Table:
    rows = tuple(islice(table.sheet.rows(), 2 * MAX_ROWS))
    return evolve(table, sheet=evolve(table.sheet, rows=rows.__iter__))
