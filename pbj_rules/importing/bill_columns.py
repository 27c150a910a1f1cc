"""Assigns the columns of a bill. Arithmetic decides; headings settle what it leaves open."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from itertools import chain, islice, repeat
from typing import Final, NamedTuple

from attrs import evolve

from pbj_rules.importing.products import Figures, Product, includes_tax, mentions_tax
from pbj_rules.importing.tables.cells import Cell, Row, cell_text, trim_cells
from pbj_rules.importing.tables.layout import Field, Layout, Role, is_unit
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.rows import is_figure, is_ordinal
from pbj_rules.importing.tables.vocabulary import is_blank
from pbj_rules.values.money import Money

__all__ = [
    "find_product",
    "fit_columns",
    "is_volume_proved",
    "join_split_cells",
    "list_rivals",
    "list_roles",
    "locate_roles",
    "map_places",
    "names_units",
    "read_amount",
]

_SAMPLE_ROWS: Final = 100
_UNIT_LENGTH: Final = 12
_SIGNS: Final = frozenset("xX*\u00d7=@")


class _Headed(NamedTuple):
    """What the words say: the ``roles`` that the headings name, and whether the paper wants prices with tax."""

    roles: Sequence[Role | None]
    wants_tax: bool


class _Span(NamedTuple):
    """The columns from ``start`` up to ``end`` that one merged heading of a ``role`` covers."""

    start: int
    end: int
    role: Role


def list_roles(fields: Iterable[Field | None]) -> list[tuple[Role, int]]:
    """Return each role among these fields with its column. Several columns may have the same."""
    return [(field.role, column) for column, field in enumerate(fields) if field and field.role]


def locate_roles(table: Table) -> dict[Role, int]:
    """The position of each column that has a role."""
    return dict(list_roles(table.fields))


def map_places(fields: Iterable[Field | None]) -> dict[Role, str]:
    """Return the place of each field that has a role."""
    return {field.role: field.place for field in fields if field and field.role}


def read_amount(table: Table, column: int, cell: Cell) -> Money:
    """Return a cell's value as a column of the table would read it; 0 if it cannot."""
    field = table.fields[column]
    row = Row(0, (*[None] * column, cell))
    amount: Money = table.converter.convert(row).values.get(field.place if field else "") or 0
    return amount


def fit_columns(table: Table, columns: Sequence[Field], layout: Layout) -> Table:
    """Return the table with the volume, price and amount that multiply out; unchanged if no columns do.

    ``columns``: the paper's fields. Cells to the right of the last heading are taken only if the volume needs them.
    """
    by_role = {column.role: column for column in columns}
    if not by_role.keys() >= {Role.QUANTITY, Role.PRICE, Role.AMOUNT}:
        return table
    wide = _widen(table)
    headed = _Headed(_name_roles(wide, layout), wants_tax=includes_tax(by_role[Role.PRICE].title))
    product = None if wide is table else _choose_product(wide, headed)
    if product is not None and _needs_extra_columns(product, len(table.headings)):
        table = wide
    else:
        product = _choose_product(table, headed)
    if product is None:
        return table
    chosen = _assign_roles(table, product, headed)
    fields = _release_fields(table, product, set(chosen.values()))
    for column, role in chosen.items():
        fields[column] = by_role.get(role)
    return table.with_fields(fields)


def _needs_extra_columns(product: Product, width: int) -> bool:
    """Return whether a product's volume lies in the columns that the last of ``width`` headings is merged over.

    A table may end in `Harga | Jumlah | Volume`, with cells such as `2 | org | 3 | bln` under that last heading.
    """
    last_heading = width - 1
    first_factor = product.factors[0]
    begins_under_last = first_factor == last_heading
    # A column of 1s changes no product, so the first factor that was found may stand further right.
    begins_after_last = first_factor > last_heading and max(product.prices[0], product.amount) < last_heading
    return begins_under_last or begins_after_last


def _assign_roles(table: Table, product: Product, headed: _Headed) -> dict[int, Role]:
    """Return the role of a product's volume, price and amount columns, by column.

    A column of short words right after the volume is the unit, if it is headed so, or is unused and no other is.
    """
    chosen = {product.factors[0]: Role.QUANTITY, product.prices[0]: Role.PRICE, product.amount: Role.AMOUNT}
    beside = product.factors[0] + 1
    if not names_units(table, beside):
        return chosen
    is_free = Role.UNIT not in headed.roles and not table.fields[beside]
    if is_free or headed.roles[beside] is Role.UNIT:
        chosen[beside] = Role.UNIT
    return chosen


def _release_fields(table: Table, product: Product, roles: set[Role]) -> list[Field | None]:
    """Return a table's fields with None for those about to be reassigned.

    Those are the fields with one of these ``roles``, and any field with a role in one of the product's columns.
    """
    fields = list(table.fields)
    for role, column in list_roles(table.fields):
        if role in roles or column in product.columns:
            fields[column] = None
    return fields


def find_product(products: Sequence[Product], roles: Mapping[Role, int]) -> Product | None:
    """The best proved product of the chosen columns. It may need others beside them: more factors, or a tax."""
    fitting = [product for product in products if _uses_columns(product, roles)]
    return max(fitting, key=lambda product: (product.hits, product.exact, -len(product.columns)), default=None)


def _uses_columns(product: Product, roles: Mapping[Role, int]) -> bool:
    has_volume = roles.get(Role.QUANTITY) in product.factors
    return has_volume and roles.get(Role.PRICE) == product.prices[0] and roles.get(Role.AMOUNT) == product.amount


def is_volume_proved(table: Table) -> bool:
    """Return whether the one column of volumes, times the price, gives every amount."""
    product = find_product(Figures.from_table(table).find_products(), locate_roles(table))
    return product is not None and len(product.factors) == 1 and product.share == 1


def list_rivals(figures: Figures, products: Sequence[Product], chosen: Product) -> list[int]:
    """Return the columns that may be other amounts for the same rows, such as revised ones.

    A column is no rival if it belongs to the chosen product, is a price, adds a tax, or is a part of the amount.
    """
    others = [product for product in products if _is_apart(product, chosen)]
    amounts = _list_other_amounts(figures, others, chosen)
    prices = {column for product in products for column in product.prices} - amounts
    explained = chosen.columns | prices | _list_taxed_amounts(figures, products, chosen)
    for product in others:
        if _is_part(product, chosen, figures, products):
            explained |= product.columns
    unexplained = [column for column in figures.columns if column not in explained]
    return [column for column in unexplained if _differs(figures, column, chosen.amount, is_amount=column in amounts)]


def _is_apart(product: Product, chosen: Product) -> bool:
    """Return whether a product has an amount of its own, and does not take the chosen volume for a price."""
    return product.amount not in chosen.columns and product.prices[0] not in chosen.factors


def _list_other_amounts(figures: Figures, products: Sequence[Product], chosen: Product) -> set[int]:
    """Return the amounts of these products that are large enough to be money, and no copy of the chosen price."""
    least = figures.find_median(chosen.amount) / 100
    large = {product.amount for product in products if figures.find_median(product.amount) > least}
    return {column for column in large if not figures.is_same(column, chosen.prices[0])}


def _list_taxed_amounts(figures: Figures, products: Sequence[Product], chosen: Product) -> set[int]:
    """Return the columns that hold a tax, or amounts with a tax that the chosen ones lack."""
    taxed = {product.amount for product in products if product.tax is not None}
    if includes_tax(figures.headings[chosen.amount]):
        return taxed
    return taxed | {column for column in figures.columns if mentions_tax(figures.headings[column])}


def _is_part(product: Product, whole: Product, figures: Figures, products: Sequence[Product]) -> bool:
    """Return whether a product gives a part of another's amount, or uses only some parts of its price."""
    return figures.is_part(product, whole, products) or set(product.prices) < set(whole.prices)


def _differs(figures: Figures, column: int, amount: int, *, is_amount: bool) -> bool:
    """Return whether a column is another version of the amounts. ``is_amount``: a product gives it."""
    return not figures.is_same(column, amount) and (is_amount or figures.is_near(column, amount))


def names_units(table: Table, column: int) -> bool:
    """Whether a column holds short words, as units are."""
    if column >= len(table.headings):
        return False
    rows = islice((row for row in table.sheet.rows() if row.line > table.line), _SAMPLE_ROWS)
    cells = [cell for row in rows for cell in row.cells[column : column + 1] if not is_blank(cell)]
    return 2 * sum(map(_may_be_unit, cells)) > len(cells)


def _may_be_unit(cell: Cell) -> bool:
    """Return whether a cell is a short word, and no sign of arithmetic or of a currency."""
    text = cell_text(cell)
    return not is_figure(cell) and len(text) <= _UNIT_LENGTH and text not in _SIGNS and not is_unit(text)


def join_split_cells(table: Table) -> Table:
    """Return the table with each value under a merged heading moved into that heading's first column.

    Such a heading may cover an indented description, or `Rp` and its amount in separate cells.
    """
    if not table.header.rows:
        return table
    spans = _list_spans(table)
    rows = tuple(_join_row(row, spans, len(table.headings)) for row in table.sheet.rows())
    return evolve(table, sheet=evolve(table.sheet, rows=rows.__iter__))


def _list_spans(table: Table) -> list[_Span]:
    """Return a span for each column that has a role and is followed by unheaded columns, as a merged heading is.

    The column just past the table counts as unheaded, since `Rp` may push an amount into it.
    """
    width = len(table.headings)
    unheaded = {column for column in range(width) if not table.headings[column] and not table.fields[column]}
    unheaded.add(width)
    spans = []
    for role, start in list_roles(table.fields):
        end = start + 1
        while end in unheaded:
            end += 1
        if end > start + 1:
            spans.append(_Span(start, end, role))
    return spans


def _join_row(row: Row, spans: Sequence[_Span], width: int) -> Row:
    """Return a row that has figures with the value of each span in its first column; any other row as it is."""
    cells: list[Cell] = [*row.cells, *[None] * (width + 1 - len(row.cells))]
    if spans and any(map(is_figure, cells)):
        for span in spans:
            cells[span.start : span.end] = _join_cells(cells[span.start : span.end], span, width)
    return row._replace(cells=trim_cells(cells))


def _join_cells(cells: list[Cell], span: _Span, width: int) -> list[Cell]:
    """Return a span's cells with their one value first and `Rp` dropped; unchanged if they hold several values.

    The pieces of a description are joined into one value, without a leading row number. ``width``: the table's.
    """
    is_inside = span.end <= width
    if not is_inside and not is_unit(cell_text(cells[0])):  # only `Rp` pushes an amount out of the table
        return cells
    parts = [cell for cell in cells if not is_blank(cell) and not is_unit(cell_text(cell))]
    if len(parts) > 1 and span.role is Role.DESCRIPTION and is_inside:
        words = parts[1:] if is_ordinal(parts[0]) else parts
        parts = [" ".join(map(cell_text, words))]
    if len(parts) > 1:
        return cells
    return [*parts, *[None] * (len(cells) - len(parts))]


def _widen(table: Table) -> Table:
    """Return the table with blank headings for the cells right of its last heading; the same object if none are added.

    The last heading may be merged over the factors of a volume, such as `2 | org | 3 | bln`.
    """
    extra = max(len(row.cells) for row in islice(table.sheet.rows(), _SAMPLE_ROWS)) - len(table.headings)
    if extra < 1 or len(table.headings) < 4:
        return table
    headings, fields = (*table.headings, *[""] * extra), (*table.fields, *[None] * extra)
    return evolve(table, header=evolve(table.header, headings=headings, fields=fields))


def _name_roles(table: Table, layout: Layout) -> list[Role | None]:
    """Return each column's role: that of its field, else the one its heading names, even if another column has it.

    A heading of several rows is tried as a whole, then by its lowest row alone.
    """
    last_header_row = table.header.rows[-1].cells if table.header.rows else ()
    columns = zip(table.fields, table.headings, chain(map(cell_text, last_header_row), repeat("")), strict=False)
    fields = (
        field or layout.find_field(heading) or layout.find_field(subheading) for field, heading, subheading in columns
    )
    return [field.role if field else None for field in fields]


def _choose_product(table: Table, headed: _Headed) -> Product | None:
    """Return the likeliest product of a table: the best factors for each column of amounts, then the best amounts."""
    figures = Figures.from_table(join_split_cells(table))
    ranking = _Ranking(figures, figures.find_products(), headed)
    finalists = []
    for amount in {product.amount for product in ranking.products}:
        candidates = [product for product in ranking.products if product.amount == amount]
        finalists.append(max(candidates, key=ranking.rank_factors))
    return max(finalists, key=lambda product: ranking.rank_amount(product, finalists), default=None)


class _Ranking(NamedTuple):
    """Ranks the ``products`` that hold among a table's ``figures``. A rank lists reasons, the weightiest first."""

    figures: Figures
    products: Sequence[Product]
    headed: _Headed

    def rank_factors(self, product: Product) -> tuple[float, ...]:
        """Rank a product among those that give the same amounts."""
        largest_factor = max(map(self.figures.find_median, product.factors))
        price_is_larger = self.figures.find_median(product.prices[0]) > largest_factor
        spread = max(product.columns) - min(product.columns)
        headings = self._count_headed_factors(product)
        return product.hits, headings, price_is_larger, product.exact, -len(product.columns), -spread

    def rank_amount(self, product: Product, finalists: Sequence[Product]) -> tuple[float, ...]:
        """Return the sort key of a product among the ``finalists``, the best products for each column of amounts.

        The highest key wins; a tie goes to the rightmost column.
        """
        # Small figures multiply out too (2 org x 3 bln = 6), so money must exceed 1% of the largest amounts.
        largest = max(self.figures.find_median(finalist.amount) for finalist in finalists)
        is_money = 100 * self.figures.find_median(product.amount) > largest
        is_exact = 2 * product.exact > product.hits
        is_whole = not any(_is_part(product, whole, self.figures, self.products) for whole in finalists)
        suits_tax = includes_tax(self.figures.headings[product.prices[0]]) == self.headed.wants_tax
        headings = self._count_headed_factors(product) + (self.headed.roles[product.amount] is Role.AMOUNT)
        return is_money, is_exact, is_whole, suits_tax, product.tax is None, headings, product.amount

    def _count_headed_factors(self, product: Product) -> int:
        """Return how many of a product's volume and price have the heading for that."""
        roles = self.headed.roles
        return (roles[product.factors[0]] is Role.QUANTITY) + (roles[product.prices[0]] is Role.PRICE)
