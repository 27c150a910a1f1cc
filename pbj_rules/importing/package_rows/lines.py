"""A list of packages and its rows, as the steps of reading pass them on."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from decimal import Decimal
from typing import Any, Final

from attrs import define, evolve, frozen

from pbj_rules.importing.package_sums import Amount, find_level
from pbj_rules.importing.row_doubts import list_remark_columns
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Cell, Row, cell_text
from pbj_rules.importing.tables.conversion import Converter
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.vocabulary import is_blank, matches

__all__ = [
    "AGENCY",
    "AMOUNTS",
    "FUNDING",
    "LEADING_NUMBER",
    "LISTED",
    "NAME",
    "NUMBER",
    "ListLine",
    "PackageList",
    "pair_with_following",
]

NAME: Final = "nama"
AGENCY: Final = "perangkat_daerah"
NUMBER: Final = "#"  # the running number, among a row's cells
AMOUNTS: Final = ("pagu", "hps")
FUNDING: Final = ("sumber_dana", "kode_rekening")
LISTED: Final = {"sumber_dana": ", ", "kode_rekening": ", ", "lokasi": "; ", "jenis": ";"}  # and what joins them
LEADING_NUMBER: Final = re.compile(r"([IVX]{1,5}|[A-Z]|[0-9]{1,3})[.)] +")
_SUB_NUMBER: Final = re.compile(r"([-\u2013•*]|\(?[0-9a-z.]{1,7}[.)]|[0-9]+\.[0-9]{1,2}) ")  # typed before the name


@define
class ListLine:
    """A row, the reason to skip it, and its filled cells by place. ``opens``: it follows a section or a total."""

    row: Row
    reason: str
    cells: dict[str, Cell]
    opens: bool = False

    @property
    def details(self) -> set[str]:
        """The places that only a package fills."""
        return self.cells.keys() - {NUMBER, NAME, AGENCY, *AMOUNTS}

    @property
    def has_amount(self) -> bool:
        return not self.cells.keys().isdisjoint(AMOUNTS)

    @property
    def is_first(self) -> bool:
        """Whether its running number is 1."""
        return self.get_text(NUMBER).rstrip(".") == "1"

    @property
    def level(self) -> int:
        """How deep a named row is numbered, in its own column or before its name; 0 if it is not."""
        if NAME not in self.cells:
            return 0
        typed = _SUB_NUMBER.match(self.get_text(NAME))
        number = self.get_text(NUMBER) or (typed[1] if typed else "")
        return find_level(number)

    def get_text(self, place: str) -> str:
        return cell_text(self.cells.get(place))


@frozen(kw_only=True)
class PackageList:
    """A table of packages.

    Attributes:
        prefix: What leads the place of each of its fields.
        columns: The position of each field, by its place without the prefix.
        read_columns: Those, and the column of running numbers.
        merged_names: The last line of each merged name cell, by its first.
        remark_columns: The positions of the unused columns of remarks.
        budgets: A converter of the column `pagu` alone.
    """

    table: Table
    converter: Converter
    account: Account
    prefix: str
    columns: Mapping[str, int]
    read_columns: Mapping[str, int]
    merged_names: Mapping[int, int]
    remark_columns: list[int]
    budgets: Converter

    @classmethod
    def from_table(cls, table: Table, converter: Converter, account: Account, prefix: str) -> PackageList:
        """Locate the columns of a table. ``prefix``: what leads the place of each field, such as `paket.`."""
        columns = {field.place.removeprefix(prefix): column for column, field in enumerate(table.fields) if field}
        name_merges = [merge for merge in table.sheet.merged() if merge.left == columns.get(NAME)]
        budget_columns = tuple(column for column in converter.columns if column.field.place == f"{prefix}pagu")
        return cls(
            table=table,
            converter=converter,
            account=account,
            prefix=prefix,
            columns=columns,
            read_columns=columns | _locate_numbers(table),
            merged_names={merge.top: merge.bottom for merge in name_merges},
            remark_columns=list_remark_columns(table),
            budgets=evolve(converter, columns=budget_columns),
        )

    def read_line(self, row: Row, reason: str) -> ListLine:
        """Return a row with its filled cells by place."""
        cells = {}
        for place, column in self.read_columns.items():
            if column < len(row.cells) and not is_blank(row.cells[column]):
                cells[place] = row.cells[column]
        return ListLine(row, reason, cells)

    def read_budget(self, row: Row) -> Amount | None:
        """Return a row's pagu, if it can be read."""
        amount = self.budgets.convert(row).values.get(f"{self.prefix}pagu")
        return amount if isinstance(amount, int | Decimal) else None

    def skip(self, line: ListLine, reason: str) -> None:
        self.account.skip(line.row.line, reason, self.table.sheet.name)

    def set_cell(self, line: ListLine, place: str, cell: Any) -> None:
        """Write a cell into a line and its row. For a place without a column, the row carries it as an added text."""
        line.cells[place] = cell
        column = self.read_columns.get(place)
        if column is None:
            line.row = line.row._replace(added={self.prefix + place: " ".join(cell.split())})
            return
        cells = list(line.row.cells)
        cells += [None] * (column + 1 - len(cells))
        cells[column] = cell
        line.row = line.row._replace(cells=tuple(cells))


def _locate_numbers(table: Table) -> dict[str, int]:
    """Return the position of the first column of running numbers, under its place; nothing if there is none."""
    for column, heading in enumerate(table.headings):
        if matches("nomor_urut", heading):
            return {NUMBER: column}
    return {}


def pair_with_following(lines: Iterable[ListLine]) -> Iterator[tuple[ListLine, ListLine | None]]:
    """Yield each line with the next one, and the last with None."""
    stream = iter(lines)
    line = next(stream, None)
    while line is not None:
        following = next(stream, None)
        yield line, following
        line = following
