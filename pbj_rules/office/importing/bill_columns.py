"""Assigns the columns of a bill. Arithmetic decides; headings settle what it leaves open."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from itertools import chain, count, islice, repeat
from typing import Final

from attrs import evolve

from pbj_rules.documents.tables.cells import Cell, Row, cell_text, trim_cells
from pbj_rules.documents.tables.layout import Field, Layout, Role, is_unit
from pbj_rules.documents.tables.reader import Table
from pbj_rules.documents.tables.rows import is_figure, is_ordinal
from pbj_rules.documents.tables.vocabulary import is_blank
from pbj_rules.office.importing.products import Figures, Product, includes_tax, mentions_tax

__all__ = [
    "find_product",
    "fit_columns",
    "is_volume_proved",
    "join_split_cells",
    "list_rivals",
    "locate_roles",
    "map_places",
    "names_units",
]

_SAMPLE_ROWS: Final = 100
_UNIT_LENGTH: Final = 12
_SIGNS: Final = frozenset("xX*\u00d7=@")


def locate_roles(table: Table) -> dict[Role, int]:
    """The position of each column that has a role."""
    return {field.role: at for at, field in enumerate(table.fields) if field and field.role}


def map_places(fields: Iterable[Field | None]) -> dict[Role, str]:
    """Return the place of each field that has a role."""
    return {field.role: field.place for field in fields if field and field.role}


def fit_columns(table: Table, columns: Sequence[Field], layout: Layout) -> Table:
    """The table with the volume, price and amount that multiply out; unchanged if no columns do."""
    by_role = {column.role: column for column in columns}
    if not by_role.keys() >= {Role.QUANTITY, Role.PRICE, Role.AMOUNT}:
        return table
    wants_tax, wide = includes_tax(by_role[Role.PRICE].title), _widen(table)
    named = _name_roles(wide, layout)
    best = _choose_product(Figures.from_table(join_split_cells(wide)), named, wants_tax) if wide is not table else None
    last = len(table.headings) - 1
    # A first factor of 1 proves nothing, so the volume may begin after the last heading.
    if best and (best.factors[0] == last or best.factors[0] > last > max(best.prices[0], best.amount)):
        table = wide
    elif (best := _choose_product(Figures.from_table(join_split_cells(table)), named, wants_tax)) is None:
        return table
    chosen = {best.factors[0]: Role.QUANTITY, best.prices[0]: Role.PRICE, best.amount: Role.AMOUNT}
    beside = best.factors[0] + 1
    if names_units(table, beside) and (named[beside] is Role.UNIT or not (Role.UNIT in named or table.fields[beside])):
        chosen[beside] = Role.UNIT
    kept = [
        None if field and field.role and (field.role in chosen.values() or at in best.columns) else field
        for at, field in enumerate(table.fields)
    ]
    return table.with_fields(by_role.get(chosen[at]) if at in chosen else field for at, field in enumerate(kept))


def find_product(products: Sequence[Product], roles: Mapping[Role, int]) -> Product | None:
    """The product that proves the chosen columns. It may need others beside them: more factors, or a tax."""
    wanted = roles.get(Role.QUANTITY), roles.get(Role.PRICE), roles.get(Role.AMOUNT)
    fitting = [one for one in products if wanted[0] in one.factors and wanted[1:] == (one.prices[0], one.amount)]
    return max(fitting, key=lambda one: (one.hits, one.exact, -len(one.columns)), default=None)


def is_volume_proved(table: Table) -> bool:
    """Return whether the one column of volumes, times the price, gives every amount."""
    product = find_product(Figures.from_table(table).find_products(), locate_roles(table))
    return product is not None and len(product.factors) == 1 and product.share == 1


def list_rivals(figures: Figures, products: Sequence[Product], chosen: Product) -> list[int]:
    """The columns that hold other amounts for the same rows, which no tax or sum of parts explains."""
    taxed = {one.amount for one in products if one.tax is not None}
    others = [one for one in products if one.amount not in chosen.columns and one.prices[0] not in chosen.factors]
    parts = [one for one in others if figures.is_part(one, chosen, products) or set(one.prices) < set(chosen.prices)]
    explained = {at for one in parts for at in one.columns} | taxed | chosen.columns
    least = figures.find_median(chosen.amount) / 100
    amounts = {one.amount for one in others if figures.find_median(one.amount) > least}
    amounts = {at for at in amounts if not figures.is_same(at, chosen.prices[0])}
    prices = {at for one in products for at in one.prices} - amounts
    return [
        at
        for at in figures.columns
        if at not in explained | prices
        and not (mentions_tax(figures.headings[at]) and not includes_tax(figures.headings[chosen.amount]))
        and not figures.is_same(at, chosen.amount)
        and (at in amounts or figures.is_near(at, chosen.amount))
    ]


def names_units(table: Table, column: int) -> bool:
    """Whether a column holds short words, as units are."""
    rows = islice((row for row in table.sheet.rows() if row.line > table.line), _SAMPLE_ROWS)
    cells = [cell for row in rows for cell in row.cells[column : column + 1] if not is_blank(cell)]
    texts = [cell_text(cell) for cell in cells if not is_figure(cell)]
    units = [text for text in texts if len(text) <= _UNIT_LENGTH and text not in _SIGNS and not is_unit(text)]
    return column < len(table.headings) and 2 * len(units) > len(cells)


def join_split_cells(table: Table) -> Table:
    """A merged heading may cover several columns: an indented description, or `Rp` apart from its amount."""
    if not table.header.rows:
        return table
    width = len(table.headings)
    blank = {at for at in range(width) if not table.headings[at] and not table.fields[at]} | {width}
    spans = [
        (at, end, field.role)
        for at, field in enumerate(table.fields)
        if field and field.role and (end := next(one for one in count(at + 1) if one not in blank)) > at + 1
    ]

    def join(row: Row) -> Row:
        cells: list[Cell] = [*row.cells, *[None] * (width + 1 - len(row.cells))]
        for start, end, role in spans if any(map(is_figure, cells)) else ():
            parts = [cell for cell in cells[start:end] if not is_blank(cell) and not is_unit(cell_text(cell))]
            if role is Role.DESCRIPTION and len(parts) > 1 and end <= width:
                parts = [" ".join(map(cell_text, parts[1:] if is_ordinal(parts[0]) else parts))]
            if len(parts) < 2 and (end <= width or is_unit(cell_text(cells[start]))):
                cells[start:end] = [*parts, *[None] * (end - start - len(parts))]
        return row._replace(cells=trim_cells(cells))

    rows = tuple(map(join, table.sheet.rows()))
    return evolve(table, sheet=evolve(table.sheet, rows=rows.__iter__))


def _widen(table: Table) -> Table:
    """The last heading may be merged over the factors of a volume."""
    extra = max(len(row.cells) for row in islice(table.sheet.rows(), _SAMPLE_ROWS)) - len(table.headings)
    if extra < 1 or len(table.headings) < 4:
        return table
    headings, fields = (*table.headings, *[""] * extra), (*table.fields, *[None] * extra)
    return evolve(table, header=evolve(table.header, headings=headings, fields=fields))


def _name_roles(table: Table, layout: Layout) -> list[Role | None]:
    """The role that each heading names, even if another column has it."""
    lowest = table.header.rows[-1].cells if table.header.rows else ()
    columns = zip(table.fields, table.headings, chain(map(cell_text, lowest), repeat("")), strict=False)
    fields = (field or layout.find_field(heading) or layout.find_field(lower) for field, heading, lower in columns)
    return [field.role if field else None for field in fields]


def _choose_product(figures: Figures, named: Sequence[Role | None], wants_tax: bool) -> Product | None:
    def rank_factors(one: Product) -> tuple[float, ...]:
        agreement = (named[one.factors[0]] is Role.QUANTITY) + (named[one.prices[0]] is Role.PRICE)
        price_is_larger = figures.find_median(one.prices[0]) > max(map(figures.find_median, one.factors))
        spread = max(one.columns) - min(one.columns)
        return one.hits, agreement, price_is_larger, one.exact, -len(one.columns), -spread

    def rank_amounts(one: Product) -> tuple[float, ...]:
        is_part = any(figures.is_part(one, whole, products) or set(one.prices) < set(whole.prices) for whole in best)
        suits_tax = includes_tax(figures.headings[one.prices[0]]) == wants_tax
        # The factors of a volume multiply out too, and a volume of 1 does so in several directions.
        is_money = 100 * figures.find_median(one.amount) > max(figures.find_median(other.amount) for other in best)
        agreement = rank_factors(one)[1] + (named[one.amount] is Role.AMOUNT)
        return is_money, 2 * one.exact > one.hits, not is_part, suits_tax, one.tax is None, agreement, one.amount

    products = figures.find_products()
    best = [
        max((one for one in products if one.amount == amount), key=rank_factors)
        for amount in {one.amount for one in products}
    ]
    return max(best, key=rank_amounts, default=None)
