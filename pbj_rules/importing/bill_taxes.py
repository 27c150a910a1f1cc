"""The PPN of a bill: how much it states, and whether its prices already hold it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Final, NamedTuple

from pbj_rules.importing.bill_columns import locate_roles
from pbj_rules.importing.products import includes_tax
from pbj_rules.importing.subtotals import Stated, Sums, is_near
from pbj_rules.importing.subtotals.rounding import measure_gap
from pbj_rules.importing.tables.layout import Field, Role
from pbj_rules.importing.tables.reader import Table
from pbj_rules.values.money import Money, round_money

__all__ = ["check_tax", "find_tax", "wants_tax"]

_TAX_BASE: Final = re.compile(r"(?i)\W*(?:dpp|dasar)")
_EXEMPT: Final = re.compile(r"(?i)bebas|nihil|tidak (?:di)?(?:pungut|kena)|ditanggung|(?<![0-9.,])0 ?%")


class _TaxSigns(NamedTuple):
    """What a bill shows of the tax in its prices.

    Attributes:
        is_added: It adds a tax to its items.
        is_inside: Its last rows only split the sum of its items into base and tax.
        words: A heading, label or remark that says that the prices include tax; else empty.
    """

    is_added: bool
    is_inside: bool
    words: str


def check_tax(
    table: Table, sums: Sums, stated: Sequence[Stated], remarks: Sequence[str], *, taxed: bool
) -> Iterator[str]:
    """Yield a warning if the bill's prices include tax and the paper wants them without it, or the reverse.

    ``remarks``: the bill's titles and notes. ``taxed``: its amounts include what a tax column adds.
    """
    field = _find_price_field(table)
    if field is None:
        return
    signs = _read_signs(table, sums, stated, remarks, taxed=taxed)
    paper_wants_tax = includes_tax(field.title)
    if paper_wants_tax and signs.is_added and not signs.words:
        yield f"Tabel menambahkan pajak di luar harganya, padahal yang diminta {field.title}; periksa harganya."
    if not paper_wants_tax and (signs.words or signs.is_inside):
        source = f"“{signs.words:.60}”" if signs.words else "menurut baris pajaknya"
        yield (
            f"Harga dalam tabel sudah termasuk PPN ({source}), padahal naskah menghitung PPN sendiri; "
            "periksa, dan pakai harga sebelum PPN supaya pajaknya tidak terhitung dua kali."
        )


def wants_tax(table: Table) -> bool:
    """Return whether the paper takes prices with their tax."""
    field = _find_price_field(table)
    return field is not None and includes_tax(field.title)


def _find_price_field(table: Table) -> Field | None:
    roles = locate_roles(table)
    column = roles.get(Role.PRICE, roles.get(Role.AMOUNT))
    return None if column is None else table.fields[column]


def _read_signs(
    table: Table, sums: Sums, stated: Sequence[Stated], remarks: Sequence[str], *, taxed: bool
) -> _TaxSigns:
    """Read a bill's tax rows and its words about tax. ``taxed``: it has a column that adds a tax."""
    taxes = [row.amount for row in stated if row.is_tax and row.amount > 0]
    is_split = _splits_total(sums, stated, taxes)
    is_added = taxed or (bool(taxes) and not is_split)
    texts = [] if taxed else _list_price_headings(table)
    if not is_added:  # else "including tax" speaks of the grand total
        texts += _list_total_labels(sums, stated)
        texts += remarks
    words = next(filter(includes_tax, texts), "")
    return _TaxSigns(is_added, is_split and not _exceeds_items(stated, sums), words)


def _splits_total(sums: Sums, stated: Sequence[Stated], taxes: Sequence[Money]) -> bool:
    """Return whether one of the closing rows plus one of the last taxes gives the sum of the items."""
    items_sum = sums.total
    return any(measure_gap(row.amount + tax, items_sum) <= sums.slack for row in stated[-4:] for tax in taxes[-2:])


def _exceeds_items(stated: Sequence[Stated], sums: Sums) -> bool:
    most = sums.total + sums.slack
    return any(row.amount > most for row in stated)


def _list_price_headings(table: Table) -> list[str]:
    roles = locate_roles(table)
    return [table.headings[roles[role]] for role in (Role.PRICE, Role.AMOUNT) if role in roles]


def _list_total_labels(sums: Sums, stated: Sequence[Stated]) -> list[str]:
    """Return the labels of the rows that state the sum of the items."""
    items_sum = sums.total
    return [row.label for row in stated if measure_gap(row.amount, items_sum) <= sums.slack]


def find_tax(sums: Sums, stated: Sequence[Stated], cuts: Sequence[Stated], net: Money) -> tuple[Money, Money] | None:
    """The sum on which a bill charges PPN, and that PPN; None if it states none, or if its sums are wrong."""
    tax_rows = _list_tax_rows(stated)
    if not tax_rows or sums.difference or not net:
        return None
    base = net - sum(cut.amount for cut in cuts if cut.line < tax_rows[-1].line)
    totals = [row.amount for row in stated if not row.is_tax]
    if any(row.amount for row in tax_rows):
        return base, _add_taxes(tax_rows, totals, base, sums.slack)
    # A tax of 0 may be a formula without a value, so it needs a word or a total that bears it out.
    is_exempt = any(_EXEMPT.search(row.label) for row in tax_rows)
    ends_untaxed = bool(totals) and is_near(totals[-1], base, sums.slack)
    return (base, 0) if is_exempt or ends_untaxed else None


def _list_tax_rows(stated: Sequence[Stated]) -> list[Stated]:
    """Return the tax rows that have an amount; failing those, the empty ones and the sum of a tax column (line 0).

    Rows that state the tax base (DPP) are never returned.
    """
    rows = [row for row in stated if row.is_tax and not _TAX_BASE.match(row.label)]
    filled = [row for row in rows if row.line and row.amount]
    return filled or rows


def _add_taxes(tax_rows: Sequence[Stated], totals: Sequence[Money], base: Money, slack: int) -> Money:
    """Return a bill's whole tax: its last tax row if that covers all sections, else the sum of all its tax rows.

    The last covers all if a total is ``base`` plus that row, or if it equals the sum of the earlier rows.
    """
    *earlier, last = (abs(Decimal(row.amount)) for row in tax_rows)
    total_adds_last = any(is_near(total, base + last, slack) for total in totals)
    # If a total adds both, the last row equals the earlier ones by chance, as with two equal sections.
    total_adds_it_twice = any(is_near(total, base + 2 * last, slack) for total in totals)
    last_sums_up = is_near(last, sum(earlier), slack) and not total_adds_it_twice
    if total_adds_last or last_sums_up:
        return round_money(last)
    return round_money(last + sum(earlier))
