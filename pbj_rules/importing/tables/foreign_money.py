"""Where one table names a foreign currency, and which of its amounts that concerns."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from attrs import Factory, define

from pbj_rules.importing.tables.cells import Row
from pbj_rules.importing.tables.currencies import (
    Mention,
    find_currency,
    find_lone_currency,
    find_mention,
    is_currency_column,
    read_currency,
)
from pbj_rules.importing.tables.headings import Header
from pbj_rules.importing.tables.layout import Role
from pbj_rules.importing.tables.vocabulary import mentions

__all__ = ["ForeignMoney"]


@define
class ForeignMoney:
    """It learns from one pass over the rows, by `watch`.

    Attributes:
        money: The columns of amounts whose heading does not say rupiah.
        headed: Those of them whose own heading names a currency.
        general: What a title, a note, a total or another heading names for the whole table.
        beside: The columns in which a row names its own currency.
        first: The first mention that concerns any amount.
    """

    header: Header
    money: list[int] = Factory(list)
    headed: dict[int, Mention] = Factory(dict)
    general: Mention | None = None
    beside: set[int] = Factory(set)
    first: Mention | None = None

    @classmethod
    def from_header(cls, header: Header) -> ForeignMoney:
        """Return what the titles and headings say. A heading that names only rupiah counts before all else."""
        found = cls(header, general=header.currency)
        amounts = [at for at, field in enumerate(header.fields) if field and field.kind == "rupiah"]
        for at in () if header.is_rupiah else amounts:
            heading = header.headings[at]
            if currency := find_currency(heading, heads_money=True):
                found.headed[at] = Mention(currency, f"“{heading:.80}”")
            if currency or not mentions("rupiah", heading):
                found.money.append(at)
        if found.money and len(found.money) == len(amounts):  # else the table has both kinds of money
            others = [heading for at, heading in enumerate(header.headings) if at not in amounts]
            found.general = found.general or next(iter(found.headed.values()), None) or _find_first(others)
        found.beside = {at for at, heading in enumerate(header.headings) if is_currency_column(heading)}
        return found

    def watch(self, rows: Iterable[tuple[Row, str]]) -> Iterator[tuple[Row, str]]:
        """Yield the rows with their reasons to be skipped, and learn what they name."""
        fields = self.header.fields
        texts = {
            at for at, field in enumerate(fields) if field and field.kind != "rupiah" and field.role is not Role.UNIT
        }
        for row, reason in rows:
            if self.money and reason:
                self.general = self.general or find_mention(row.cells, may_describe=True)
            elif self.money:
                self._learn_columns(row, texts)
                self.first = self.first or self.find_in_row(row)
            yield row, reason
        if self.money:
            self.first = next(iter(self.headed.values()), None) or self.general or self.first

    def find(self, row: Row, column: int) -> Mention | None:
        """Return why an amount may not be rupiah."""
        if self.first is None or column not in self.money:
            return None
        return self.headed.get(column) or self.general or self.find_in_row(row, column)

    def find_in_row(self, row: Row, column: int | None = None) -> Mention | None:
        """Return what a row itself names for one of its amounts, or for any."""
        for at, currency in row.currencies:
            if at == column or (column is None and at in self.money):
                return Mention(currency, "format selnya")
        for at in self.beside:
            if at < len(row.cells) and (currency := self._read_beside(row, at)):
                return Mention(currency, "kolom mata uangnya")
        return None

    def _learn_columns(self, row: Row, texts: set[int]) -> None:
        for at, cell in enumerate(row.cells):
            if type(cell) is str and at not in texts and at not in self.beside:
                is_money = at in self.money
                if currency := find_lone_currency(cell, has_heading=bool(self._get_heading(at)) and not is_money):
                    if is_money:  # a second line of the heading
                        self.general = self.general or Mention(currency, f"“{cell}”")
                    else:
                        self.beside.add(at)

    def _read_beside(self, row: Row, at: int) -> str:
        heading = self._get_heading(at)
        if is_currency_column(heading):
            return read_currency(row.cells[at])
        return find_lone_currency(row.cells[at], has_heading=bool(heading))

    def _get_heading(self, at: int) -> str:
        return self.header.headings[at] if at < len(self.header.headings) else ""


def _find_first(headings: Iterable[str]) -> Mention | None:
    return next(filter(None, (find_mention([heading]) for heading in headings)), None)
