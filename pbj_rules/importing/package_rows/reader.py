"""The steps of reading a list of packages. Each is a stream, so that memory does not grow with the table."""

from __future__ import annotations

from collections.abc import Iterator

from pbj_rules.importing.agencies import find_title_agency
from pbj_rules.importing.package_rows.combining import combine_group
from pbj_rules.importing.package_rows.grouping import WINDOW, group_lines, join_names
from pbj_rules.importing.package_rows.lines import AGENCY, AMOUNTS, NAME, ListLine, PackageList
from pbj_rules.importing.package_rows.sections import select_packages
from pbj_rules.importing.package_sums import Sums
from pbj_rules.importing.row_doubts import mark_sums
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Row
from pbj_rules.importing.tables.conversion import Converter
from pbj_rules.importing.tables.dittos import fill_dittos
from pbj_rules.importing.tables.reader import Table

__all__ = ["read_package_rows"]


def read_package_rows(
    table: Table, converter: Converter, account: Account, prefix: str = "", window: int = WINDOW
) -> Iterator[Row]:
    """Return one row for each package of a table, some with a doubt. The other rows are recorded in ``account``.

    A table without package names, or with a column `kasus`, is read row by row as it is.
    ``prefix`` leads each place, as `paket.` does. ``window``: how many rows one row may be the sum of.
    """
    source = PackageList.from_table(table, converter, account, prefix)
    if NAME not in source.columns or "kasus" in source.columns:  # named cases are no hand-made list
        return table.rows(account)
    sums = Sums(account, table.sheet.name)
    lines = _read_lines(source)
    title_agency = find_title_agency(table, AGENCY in source.columns, account)
    lines = select_packages(source, lines, title_agency, sums.totals)
    lines = join_names(source, lines)
    groups = group_lines(source, lines)
    packages = sums.drop_parents(combine_group(source, group) for group in groups)
    packages = mark_sums(packages, source.columns[NAME], window, sums.totals)
    return sums.check_totals(packages)


def _read_lines(source: PackageList) -> Iterator[ListLine]:
    """Return all rows as lines, with ditto marks filled in from the row above, except in agencies and amounts."""
    # The agency above may be that of a section, and a copied amount may count twice.
    copied = [column for place, column in source.columns.items() if place not in (AGENCY, *AMOUNTS)]
    classified = source.table.classify(source.account)
    rows = fill_dittos(classified, copied, source.columns[NAME], source.account)
    return (source.read_line(row, reason) for row, reason in rows)
