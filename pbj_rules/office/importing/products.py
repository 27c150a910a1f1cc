"""Finds the columns of a bill by arithmetic: those whose volume times price gives the amounts."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from math import prod
from statistics import median
from typing import Final

from attrs import frozen

from pbj_rules.documents.tables.cells import BadCell, Cell, cell_text
from pbj_rules.documents.tables.layout import Role
from pbj_rules.documents.tables.reader import Table
from pbj_rules.documents.tables.rows import is_figure
from pbj_rules.documents.tables.vocabulary import matches
from pbj_rules.values.quantities import quantity_amount

__all__ = ["Figures", "Product", "includes_tax", "mentions_tax", "read_number"]

_SAMPLE_ROWS: Final = 30
_MAX_COLUMNS: Final = 16  # the search is cubic in the columns of figures
_MAX_FACTORS: Final = 4
_MAX_PRICE_PARTS: Final = 3
_TOLERANCE: Final = 0.005  # printed volumes are rounded; the exact check follows once the columns are chosen
_SHARE_SLACK: Final = 0.2  # a wrong product still holds in rows whose volume is 1
_SCALES: Final = (1, 1e3, 1e-3, 1e6, 1e-6)  # a column in thousands, or `1.500` with a decimal point
_TAX: Final = r"(?:ppn|pajak|vat|tax)\b"
_INCLUDED: Final = re.compile(
    rf"(?<!belum )(?<!tidak )(?<!blm )(?<!not )(?:\b(?:termasuk|inc[a-z]*|se[ts][eu][ld]ah|dengan|plus)|\+)\W*"
    rf"(?:[a-z]+\W+){{0,4}}?{_TAX}"
)

_Row = Mapping[int, float]


@frozen
class Product:
    """Columns by position: the ``factors`` times the sum of the ``prices`` give the ``amount`` in ``hits`` rows.

    ``tax``: the column whose rate or amount comes on top. ``exact``: the hits that are right to the rupiah.
    ``share``: the hits among the rows that could be tested.
    """

    factors: tuple[int, ...]
    prices: tuple[int, ...]
    amount: int
    tax: int | None = None
    hits: int = 0
    exact: int = 0
    share: float = 0

    @property
    def columns(self) -> set[int]:
        return {*self.factors, *self.prices, self.amount, *(() if self.tax is None else (self.tax,))}


@frozen
class Figures:
    """The numbers in a sample of a table's rows, by column."""

    headings: Sequence[str]
    rows: Sequence[_Row]
    columns: Sequence[int]

    @classmethod
    def from_table(cls, table: Table) -> Figures:
        usable = [
            at
            for at, (heading, field) in enumerate(zip(table.headings, table.fields, strict=True))
            if not matches("nomor_urut", heading) and not (field and field.role is Role.DESCRIPTION)
        ]
        body = [row.cells for row in table.sheet.rows() if row.line > table.line and not row.problem]
        body = [cells for cells in body if sum(is_figure(cells[at]) for at in usable if at < len(cells)) > 1]
        rows = [
            {at: number for at in usable if at < len(cells) and (number := read_number(cells[at]))}
            for cells in body[:: len(body) // _SAMPLE_ROWS + 1]
        ]
        rows = [row for row in rows if len(row) < 3 or any(number != at + 1 for at, number in row.items())]
        columns = [at for at in usable if any(at in row for row in rows)]
        return cls(table.headings, rows, columns[:_MAX_COLUMNS])

    def find_products(self) -> list[Product]:
        """The products that hold in most of their rows, the best proved first."""
        found = [one for candidate in self._list_candidates() if (one := self._test(candidate))]
        most = max((one.hits for one in found), default=0)
        found = [one for one in found if 2 * one.hits >= most]
        least = max((one.share for one in found if one.hits == most), default=0) - _SHARE_SLACK
        return sorted((one for one in found if one.share >= least), key=lambda one: (-one.hits, -one.exact))

    def find_median(self, column: int) -> float:
        return median([row[column] for row in self.rows if column in row] or [0])

    def is_same(self, column: int, other: int) -> bool:
        return all(row.get(column) == row.get(other) for row in self.rows)

    def is_near(self, column: int, other: int) -> bool:
        """Whether a column could be another version of these amounts: revised, or less a discount."""
        ratios = [row[column] / row[other] for row in self.rows if column in row and other in row]
        return 2 * sum(0.5 <= one <= 2 for one in ratios) > len(ratios) and not self.is_same(column, other)

    def is_part(self, part: Product, whole: Product, products: Sequence[Product]) -> bool:
        """Whether an amount is one of several that add up to another, as materials and wages do."""
        parts = {one.amount for one in products if one.factors == whole.factors and one.tax is None} - {whole.amount}
        rows = [row for row in self.rows if whole.amount in row and whole.factors[0] in row]
        adds_up = (_is_close(sum(row.get(at, 0) for at in parts), row[whole.amount]) for row in rows)
        return len(parts) > 1 and part.amount in parts and 2 * sum(adds_up) > len(rows)

    def _list_candidates(self) -> Iterator[Product]:
        taxes = [at for at in self.columns if mentions_tax(self.headings[at])]
        for amount in self.columns:
            others = [at for at in self.columns if at != amount]
            for prices in _list_runs(others, _MAX_PRICE_PARTS):
                rest = [at for at in others if at not in prices]
                for factors, tax in product(_list_runs(rest, _MAX_FACTORS if len(prices) == 1 else 1), (None, *taxes)):
                    if tax is None or (tax in rest and tax not in factors):
                        yield Product(factors, prices, amount, tax)

    def _test(self, one: Product) -> Product | None:
        hits = exact = misses = 0
        used: set[int] = set()
        for row in self.rows:
            factors, price = [row[at] for at in one.factors if at in row], sum(row.get(at, 0) for at in one.prices)
            if not (factors and price and one.amount in row):
                continue
            volume, amount = prod(factors), row[one.amount]
            net, tax = volume * price, 0 if one.tax is None else row.get(one.tax, 0)
            results = (net + tax, net + volume * tax, net * (1 + tax / 100), net * (1 + tax)) if tax else (net,)
            if any(_is_close(result * scale, amount) for scale in _SCALES for result in results):
                hits, exact = hits + 1, exact + any(abs(result - amount) <= volume / 2 + 1 for result in results)
                used.update(row)
            elif (misses := misses + 1) > hits + 4:
                return None
        holds = hits >= max(misses, 1) and used >= one.columns
        return (
            Product(one.factors, one.prices, one.amount, one.tax, hits, exact, hits / (hits + misses))
            if holds
            else None
        )


def read_number(cell: Cell) -> float:
    """A cell's number for comparing columns, 0 if it has none. Stored values are parsed by their column's kind."""
    if isinstance(cell, BadCell) or not is_figure(cell):
        return 0
    if isinstance(cell, int | float):
        return cell
    return float(quantity_amount(re.sub(r"(?i)^(?:rp|idr)\W*|[.,]-$", "", cell_text(cell)[:100])) or 0)


def mentions_tax(text: str) -> bool:
    return re.search(rf"\b{_TAX}", text.lower()) is not None


def includes_tax(text: str) -> bool:
    """Whether a text says that amounts include tax.

    >>> [includes_tax(text) for text in ("Harga (incl. PPN)", "Jumlah + PPN", "belum termasuk PPN", "PPN 11%")]
    [True, True, False, False]
    """
    return _INCLUDED.search(text[:300].lower()) is not None


def _list_runs(columns: Sequence[int], longest: int) -> Iterator[tuple[int, ...]]:
    for size in range(1, longest + 1):
        yield from (tuple(columns[at : at + size]) for at in range(len(columns) - size + 1))


def _is_close(one: float, other: float) -> bool:
    return abs(one - other) <= _TOLERANCE * abs(other)
