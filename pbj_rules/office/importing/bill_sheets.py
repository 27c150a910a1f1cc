"""Chooses the sheet of a workbook that holds the bill. Beside it lie summaries, price lists and price analyses.

It takes the largest sheet with volumes and prices. An analysis is recognised by its repeated headings, or by totals
that are unit prices on another sheet.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import islice, permutations
from typing import Final

from attrs import evolve

from pbj_rules.documents.fields.declared import MAX_ROWS
from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.layout import Layout, Role
from pbj_rules.documents.tables.reader import Table, find_tables
from pbj_rules.documents.tables.sources import Source
from pbj_rules.errors import InputError
from pbj_rules.office.importing.bill_columns import locate_roles
from pbj_rules.office.importing.bill_reader import Bill, read_bill
from pbj_rules.values.formatting import rupiah

__all__ = ["check_overlap", "find_unnamed_bills", "rank_sheets"]

_ROUNDING: Final = 1_000
_EXAMPLES: Final = 5


def find_unnamed_bills(
    source: Source, layout: Layout, complete: Callable[[Table], Table], account: Account
) -> list[Table]:
    """The sheets that were left for their unknown headings, but whose columns multiply out."""
    found = []
    for sheet in (one for one in source.sheets if one.name in account.unread and not one.hidden):
        with suppress(InputError):
            (table,) = map(complete, find_tables(evolve(source, sheets=(sheet,)), layout, Account()))
            if _is_priced(table):
                found.append(table)
                del account.unread[sheet.name]
    return found


def rank_sheets(tables: Sequence[Table], account: Account) -> list[Table]:
    """The bill first: of the sheets with volumes and prices, the largest that is not a price analysis."""
    if len(tables) < 2:
        return list(tables)
    bills = [read_bill(_shorten(table).join_shared(), Account()) for table in tables]
    ranks = []
    for table, bill in zip(tables, bills, strict=True):
        is_analysis = bill.repeats or any(_feeds(bill, other) for other in bills if other is not bill)
        ranks.append((_is_priced(table) and bill.total > 0 and not is_analysis, not is_analysis, bill.total))
    order = sorted(range(len(tables)), key=lambda at: (ranks[at], len(tables[at].header.places)), reverse=True)
    largest = bills[order[0]].total + _ROUNDING
    # A summary, which has no volumes, counts only if it holds more than the chosen sheet.
    if rivals := [at for at in order[1:] if ranks[at][0] or (ranks[at][1] and bills[at].total > largest)]:
        named = (order[0], *rivals[:_EXAMPLES])
        sheets = ", ".join(f"“{tables[at].sheet.name}” {rupiah(bills[at].total)}" for at in named)
        account.note(f"Beberapa lembar memuat biaya ({sheets}); periksa lembar mana yang perlu dicentang.")
    return [tables[at] for at in order]


def check_overlap(bills: Mapping[str, Bill]) -> Iterator[str]:
    """Whether one of the chosen sheets, by name, sums up another."""
    seen = set()
    for (name, recap), (other, detail) in permutations(bills.items(), 2):
        sums = {round(detail.total), *detail.subtotals}
        shared = [one for one in sums if not {one - 1, one, one + 1}.isdisjoint(recap.lumps | recap.prices)]
        if not recap.prices and detail.prices and round(detail.total) in {round(recap.total), *recap.subtotals}:
            shared.append(round(detail.total))
        if any(shared) and (other, name) not in seen:
            seen.add((name, other))
            yield (
                f"Lembar “{name}” memuat jumlah {rupiah(max(shared))} dari lembar “{other}”, jadi biaya itu terhitung "
                "dua kali; periksa, dan centang salah satu saja, atau hapus baris rekapnya setelah diambil."
            )


def _is_priced(table: Table) -> bool:
    return locate_roles(table).keys() >= {Role.DESCRIPTION, Role.QUANTITY, Role.PRICE}


def _feeds(analysis: Bill, bill: Bill) -> bool:
    """The totals of an analysis are the unit prices of the bill. A few are equal by chance."""
    shared = len(analysis.subtotals & bill.prices)
    return not bill.repeats and 2 * shared > min(len(analysis.subtotals), len(bill.prices))


def _shorten(table: Table) -> Table:
    rows = tuple(islice(table.sheet.rows(), 2 * MAX_ROWS))
    return evolve(table, sheet=evolve(table.sheet, rows=rows.__iter__))
