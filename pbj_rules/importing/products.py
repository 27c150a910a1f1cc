"""Finds the columns of a bill by arithmetic: those whose volume times price gives the amounts."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from enum import Enum, auto
from math import prod
from statistics import median
from typing import Final

from attrs import evolve, frozen

from pbj_rules.importing.tables.cells import BadCell, Cell, cell_text
from pbj_rules.importing.tables.layout import Role
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.rows import is_figure
from pbj_rules.importing.tables.vocabulary import matches
from pbj_rules.values.quantities import quantity_amount

__all__ = ["Figures", "Product", "includes_tax", "mentions_tax", "read_number"]

_SAMPLE_ROWS: Final = 30
_MAX_COLUMNS: Final = 16  # the search is cubic in the columns of figures
_MAX_FACTORS: Final = 4
_MAX_PRICE_PARTS: Final = 3
_TOLERANCE: Final = 0.005  # printed volumes are rounded; the exact check follows once the columns are chosen
_SHARE_SLACK: Final = 0.2  # a wrong product still holds in rows whose volume is 1
_SPARE_MISSES: Final = 4  # more misses than hits by this many end the test of a product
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
        """Read the numbers of a sample of a table's rows."""
        usable = _list_usable_columns(table)
        rows = _sample_rows(table, usable)
        columns = [column for column in usable if any(column in row for row in rows)]
        return cls(table.headings, rows, columns[:_MAX_COLUMNS])

    def find_products(self) -> list[Product]:
        """Return the choices of columns whose volume times price gives the amount in at least half of the rows tested.

        The most hits come first. Any with under half the best one's hits, or a much lower share, are dropped.
        """
        proved = list(filter(None, map(self._test, self._list_candidates())))
        if not proved:
            return []
        best = max(proved, key=lambda product: (product.hits, product.share))
        frequent = [product for product in proved if 2 * product.hits >= best.hits]
        steady = [product for product in frequent if product.share >= best.share - _SHARE_SLACK]
        return sorted(steady, key=lambda product: (-product.hits, -product.exact))

    def find_median(self, column: int) -> float:
        return median([row[column] for row in self.rows if column in row] or [0])

    def is_same(self, column: int, other: int) -> bool:
        return all(row.get(column) == row.get(other) for row in self.rows)

    def is_near(self, column: int, other: int) -> bool:
        """Whether a column could be another version of these amounts: revised, or less a discount."""
        ratios = [row[column] / row[other] for row in self.rows if column in row and other in row]
        return 2 * sum(0.5 <= one <= 2 for one in ratios) > len(ratios) and not self.is_same(column, other)

    def is_part(self, part: Product, whole: Product, products: Sequence[Product]) -> bool:
        """Return whether ``part``'s amount is one of several that add up to ``whole``'s, as materials and wages do.

        The parts are the other untaxed ``products`` with the same volume. Their sum must fit in most rows.
        """
        parts = {one.amount for one in products if one.factors == whole.factors and one.tax is None} - {whole.amount}
        rows = [row for row in self.rows if whole.amount in row and whole.factors[0] in row]
        adds_up = (_is_close(sum(row.get(at, 0) for at in parts), row[whole.amount]) for row in rows)
        return len(parts) > 1 and part.amount in parts and 2 * sum(adds_up) > len(rows)

    def _list_candidates(self) -> Iterator[Product]:
        """Yield every product worth testing, without a tax and with each column that is headed as one."""
        taxes = [column for column in self.columns if mentions_tax(self.headings[column])]
        for untaxed in _list_products(self.columns):
            yield untaxed
            for tax in taxes:
                if tax not in untaxed.columns:
                    yield Product(untaxed.factors, untaxed.prices, untaxed.amount, tax)

    def _test(self, candidate: Product) -> Product | None:
        """Return a product with its counts, if it holds in half of its rows and needs each of its columns."""
        hits: list[_Row] = []
        misses = 0
        exact = 0
        for row in self.rows:
            fit = _test_row(candidate, row)
            if fit is _Fit.MISS:
                misses += 1
                if misses > len(hits) + _SPARE_MISSES:
                    return None
            elif fit is not _Fit.UNTESTED:
                hits.append(row)
                exact += fit is _Fit.EXACT
        if len(hits) < max(misses, 1) or not candidate.columns <= set().union(*hits):
            return None
        return evolve(candidate, hits=len(hits), exact=exact, share=len(hits) / (len(hits) + misses))


class _Fit(Enum):
    """How a product holds in one row."""

    UNTESTED = auto()
    MISS = auto()
    CLOSE = auto()
    EXACT = auto()


def _list_usable_columns(table: Table) -> list[int]:
    """Return the columns that may hold figures: all but the running number and the description."""
    usable = []
    for column, (heading, field) in enumerate(zip(table.headings, table.fields, strict=True)):
        is_description = field is not None and field.role is Role.DESCRIPTION
        if not is_description and not matches("nomor_urut", heading):
            usable.append(column)
    return usable


def _sample_rows(table: Table, columns: Sequence[int]) -> list[_Row]:
    """Return the numbers of some rows that have several figures, evenly spread over the table."""
    body = [row.cells for row in table.sheet.rows() if row.line > table.line and not row.problem]
    with_figures = [cells for cells in body if _count_figures(cells, columns) > 1]
    step = len(with_figures) // _SAMPLE_ROWS + 1
    sample = [_read_numbers(cells, columns) for cells in with_figures[::step]]
    return [row for row in sample if not _numbers_the_columns(row)]


def _count_figures(cells: Sequence[Cell], columns: Sequence[int]) -> int:
    return sum(is_figure(cells[column]) for column in columns if column < len(cells))


def _read_numbers(cells: Sequence[Cell], columns: Sequence[int]) -> _Row:
    """Return the numbers other than 0 in these columns."""
    numbers = {column: read_number(cells[column]) for column in columns if column < len(cells)}
    return {column: number for column, number in numbers.items() if number}


def _numbers_the_columns(row: _Row) -> bool:
    """Return whether a row only counts the columns, as many tables do below their headings."""
    return len(row) >= 3 and all(number == column + 1 for column, number in row.items())


def _list_products(columns: Sequence[int]) -> Iterator[Product]:
    """Yield each way to take an amount, neighbouring prices and neighbouring factors from these columns."""
    for amount in columns:
        others = [column for column in columns if column != amount]
        for prices in _list_runs(others, _MAX_PRICE_PARTS):
            rest = [column for column in others if column not in prices]
            most_factors = _MAX_FACTORS if len(prices) == 1 else 1
            for factors in _list_runs(rest, most_factors):
                yield Product(factors, prices, amount)


def _test_row(candidate: Product, row: _Row) -> _Fit:
    """Return how well a row's volume times its price, with its tax if any, gives its amount."""
    factors = [row[column] for column in candidate.factors if column in row]
    price = sum(row.get(column, 0) for column in candidate.prices)
    if not (factors and price and candidate.amount in row):
        return _Fit.UNTESTED
    volume = prod(factors)
    amount = row[candidate.amount]
    tax = 0 if candidate.tax is None else row.get(candidate.tax, 0)
    results = _list_results(volume, price, tax)
    if not any(_is_close(result * scale, amount) for scale in _SCALES for result in results):
        return _Fit.MISS
    is_exact = any(abs(result - amount) <= volume / 2 + 1 for result in results)  # a price may be rounded
    return _Fit.EXACT if is_exact else _Fit.CLOSE


def _list_results(volume: float, price: float, tax: float) -> tuple[float, ...]:
    """Return what a row may cost. Its tax may be an amount, an amount per unit, a percentage or a fraction."""
    net = volume * price
    if not tax:
        return (net,)
    return net + tax, net + volume * tax, net * (1 + tax / 100), net * (1 + tax)


def read_number(cell: Cell) -> float:
    """Return a cell's number, ignoring `Rp` or `IDR` before it and `,-` after it; 0 if it has none.

    This reading is only for comparing figures. The values that are stored are parsed by their column's kind.
    """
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
