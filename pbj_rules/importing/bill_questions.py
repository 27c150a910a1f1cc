"""What a person must answer about a bill: whether a row is an item, and which of two totals is right."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from decimal import Decimal
from typing import Final, NamedTuple

from attrs import Factory, frozen

from pbj_rules.importing.item_values import StoredItem, compute_amount
from pbj_rules.importing.subtotals import Closing, is_near
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.layout import Role
from pbj_rules.importing.tables.questions import AS_READ
from pbj_rules.importing.tables.vocabulary import mentions
from pbj_rules.values.formatting import angka, rupiah
from pbj_rules.values.money import Money, round_money

__all__ = ["BillQuestions", "PaperTax", "TaxRule", "add_tax"]

_ITEM: Final = "butir"
_WITH_TAX: Final = "tabel"


class PaperTax(NamedTuple):
    """The PPN and the grand total that a paper shows. ``title``: of the field in which another PPN can be typed."""

    amount: Money
    total: Money
    title: str


TaxRule = Callable[[Money], PaperTax | None]  # from the sum of the items


@frozen
class BillQuestions:
    """Asks through an account.

    ``prefix``: names the sheet, if several are read. ``rule``: the paper's PPN. ``asked``: the lines in question.
    """

    account: Account
    prefix: str = ""
    rule: TaxRule | None = None
    asked: set[int] = Factory(set)

    def ask(self, text: str) -> None:
        """Ask whether the items are right, although the table says otherwise."""
        self.account.ask(self.prefix + text)

    def is_item(self, closing: Closing, *, totals: Collection[int], is_counted: bool) -> bool:
        """Return whether a row that follows from those above it is an item: the reply, else a guess.

        ``totals``: the lines that are known to add up others. ``is_counted``: a total counts all the other lines.
        """
        row = closing.row
        if closing.is_sure or (row.line in totals and not row.is_tax) or self._is_paper_tax(closing):
            return False
        same = f"{angka(closing.percent)}% dari {rupiah(closing.base)}" if closing.percent else "jumlah baris"
        text = (
            f"{self.prefix}Baris {row.line} (“{row.label:.40}”) berisi {rupiah(row.amount)}, sama dengan {same} "
            f"di atasnya; periksa apakah itu butir atau {'pajak' if row.is_tax else 'subtotal'}."
        )
        self.asked.add(row.line)
        reply = self.account.ask(text, {_ITEM: "Butir", AS_READ: "Pajak" if row.is_tax else "Subtotal atau total"})
        if reply:
            return reply == _ITEM
        return closing.is_numbered or (mentions("keuntungan", row.label) if row.is_tax else is_counted)

    def ask_added_tax(self, doubt: str, base: Money, tax: Money) -> Decimal | None:
        """Return the factor by which a person has all prices raised to hold the table's tax; None to leave them."""
        text = f"{self.prefix}Total tabel {rupiah(base + tax)}, tetapi naskah akan memuat {rupiah(base)}. {doubt}"
        choices = {AS_READ: f"{rupiah(base)}: ambil harganya tanpa pajak itu"}
        percent = round(Decimal(tax) * 100 / base)
        if is_near(tax, base * Decimal(percent) / 100, 1):  # else the tax may be on only some of the items
            choices = {_WITH_TAX: f"{rupiah(base + tax)}: tambahkan {percent}% pada setiap harga", **choices}
        return Decimal(base + tax) / base if self.account.ask(text, choices) == _WITH_TAX else None

    def _is_paper_tax(self, closing: Closing) -> bool:
        """If the paper adds the same itself, its total is the table's."""
        paper = self.rule(closing.base) if self.rule and closing.row.is_tax else None
        return paper is not None and is_near(closing.row.amount, paper.amount, 1)


def add_tax(item: StoredItem, places: Mapping[Role, str], factor: Decimal) -> StoredItem:
    """Return an item whose price and amount are raised by a factor."""
    money = [places[role] for role in (Role.PRICE, Role.AMOUNT) if places.get(role) in item.values]
    values = item.values | {place: round_money(item.values[place] * factor) for place in money}
    return StoredItem(values, compute_amount(values, places))
