"""What is particular to a bill of quantities (RAB): the roles of its columns, and what their headings suggest."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from functools import partial
from itertools import islice
from typing import Final

from attrs import evolve

from pbj_rules.importing.bill_columns import locate_roles
from pbj_rules.importing.bill_questions import TaxRule
from pbj_rules.importing.bill_reader import Bill, read_bill
from pbj_rules.importing.bill_sheets import check_overlap
from pbj_rules.importing.file_totals import adds_up
from pbj_rules.importing.subtotals import is_near
from pbj_rules.importing.tables.account import Account, FileTotal
from pbj_rules.importing.tables.cells import Row, cell_text
from pbj_rules.importing.tables.layout import Field, Role
from pbj_rules.importing.tables.questions import AS_READ
from pbj_rules.importing.tables.reader import Record, Table
from pbj_rules.importing.tables.rows import SECTION, is_figure
from pbj_rules.importing.tables.vocabulary import matches
from pbj_rules.values.formatting import rupiah

__all__ = [
    "SECTION_PLACE",
    "add_section",
    "assign_roles",
    "bill_aliases",
    "correct_fields",
    "describe_sections",
    "guess_description",
    "prefer_details",
    "read_bills",
]

SECTION_PLACE: Final = "bagian"
_UNIT: Final = Field("_satuan", title="satuan", role=Role.UNIT)
_AMOUNT: Final = Field("_jumlah", "rupiah", title="jumlah harga (tidak disimpan)", role=Role.AMOUNT)
_NAMED_SECTIONS: Final = 12
_SAMPLE_ROWS: Final = 20
_ROLES: Final = {role.value: role for role in Role} | {"kuantitas": Role.QUANTITY}


def assign_roles(columns: Sequence[Field]) -> list[Field]:
    """Return a paper's fields with their bill roles; unchanged without a description and either a volume or a price.

    If the paper has no field for the unit or the amount, a helper field is added so that the file's column can be read.
    """
    roles = {_ROLES.get(column.place) for column in columns}
    if Role.DESCRIPTION not in roles or roles.isdisjoint({Role.QUANTITY, Role.PRICE}):
        return list(columns)
    assigned = []
    for column in columns:
        assigned.append(evolve(column, role=_ROLES.get(column.place)))
        if assigned[-1].role is Role.QUANTITY and Role.UNIT not in roles:
            assigned.append(_UNIT)
    return [*assigned, _AMOUNT] if Role.PRICE in roles and Role.AMOUNT not in roles else assigned


def bill_aliases(columns: Sequence[Field], aliases: Mapping[str, str]) -> dict[str, str]:
    """The `rab` aliases, which name roles, as places of these columns."""
    places = {column.role.value: column.place for column in columns if column.role}
    return {heading: places[role] for heading, role in aliases.items() if role in places}


def correct_fields(
    headings: Sequence[str], found: Sequence[Field | None], columns: Sequence[Field]
) -> list[Field | None]:
    """Return the fields ``found`` for the headings, with a missing volume or unit filled in by its position.

    `Jumlah` before the price or unit is the volume; a blank heading after the volume is the unit.
    ``columns``: the paper's fields.
    """
    by_role = {column.role: column for column in columns}
    fields = list(found)
    roles = [field.role if field else None for field in fields]
    for column, heading in enumerate(headings):
        role = _guess_role(heading, column, roles)
        if role is not None:
            roles[column] = role
            fields[column] = by_role.get(role)
    return fields


def _guess_role(heading: str, column: int, roles: Sequence[Role | None]) -> Role | None:
    """Return a missing role that a column has by its place: `Jumlah` before the price is the volume."""
    is_before_price = Role.PRICE in roles[column + 1 :] or Role.UNIT in roles[column + 1 :]
    if Role.QUANTITY not in roles and is_before_price and matches("volume", heading):
        return Role.QUANTITY
    follows_volume = column > 0 and roles[column - 1] is Role.QUANTITY
    if Role.UNIT not in roles and follows_volume and not heading:
        return Role.UNIT
    return None


def guess_description(table: Table, columns: Sequence[Field], unknown: Sequence[int]) -> Table:
    """Return the table with its first unused column of words as the description, if no heading names one.

    Bills head that column in many ways. ``columns``: the paper's fields. ``unknown``: the positions to try.
    """
    description = next((column for column in columns if column.role is Role.DESCRIPTION), None)
    if description is None or description in table.fields or len(table.header.places) < 2:
        return table
    rows = list(islice(table.rows(Account()), _SAMPLE_ROWS))
    for column in unknown:
        if table.fields[column] is None and _holds_words(rows, column):
            fields = list(table.fields)
            fields[column] = description
            return table.with_fields(fields)
    return table


def _holds_words(rows: Sequence[Row], column: int) -> bool:
    """Return whether at least half of these rows have a word in a column."""
    cells = [row.cells[column] for row in rows if column < len(row.cells)]
    words = [cell for cell in cells if not is_figure(cell) and re.search("[A-Za-z]{4}", cell_text(cell))]
    return bool(rows) and 2 * len(words) >= len(rows)


def prefer_details(table: Table) -> Table:
    """Return the table with an unused column such as `Detail Uraian` added to the description (`Uraian`).

    With several rows, that is done only if the details tell apart rows that have the same description.
    If they all have the same one and each has details, the details replace it.
    """
    name_column = locate_roles(table).get(Role.DESCRIPTION)
    detail_column = _find_detail_column(table)
    if name_column is None or detail_column is None or table.header.shared:
        return table
    rows = [row for row, reason in table.classify(Account()) if reason in ("", SECTION)]
    pairs = {_read_texts(row, name_column, detail_column) for row in rows}
    names = {name for name, _ in pairs}
    fields = list(table.fields)
    fields[detail_column] = fields[name_column]
    if len(rows) > 1:
        if len(pairs) == len(names):  # the details tell no rows apart
            return table
        if len(names) == 1 and all(detail for _, detail in pairs):
            fields[name_column] = None
    return table.share_fields(fields)


def _find_detail_column(table: Table) -> int | None:
    """Return the first unused column that is headed as the details of the description."""
    for column, field in enumerate(table.fields):
        if not field and matches("kolom_rincian", table.headings[column]):
            return column
    return None


def _read_texts(row: Row, *columns: int) -> tuple[str, ...]:
    return tuple("".join(map(cell_text, row.cells[column : column + 1])) for column in columns)


def read_bills(
    tables: Sequence[Table], account: Account, rule: TaxRule | None = None, *, takes_discount: bool = False
) -> list[tuple[Table, Bill]]:
    """Return the bill of each table, and record the file's total for them all in ``account``."""
    read = partial(read_bill, one_of_several=len(tables) > 1, takes_discount=takes_discount, rule=rule)
    bills = [(table, read(table, account)) for table in tables]
    bills = _name_sites(bills)
    _ask_about_differences(bills, account)
    overlaps = list(check_overlap({table.sheet.name: bill for table, bill in bills}))
    for note in overlaps:
        account.note(note)
    if rule and not overlaps and (question := _compare_tax([bill for _, bill in bills], rule)):
        account.ask(question, {AS_READ: "Ambil butirnya; PPN saya tentukan di naskahnya"})
    account.total = _find_common_total([bill for _, bill in bills]) or account.total
    return bills


def _ask_about_differences(bills: Sequence[tuple[Table, Bill]], account: Account) -> None:
    """The total below the last of several tables may be that of them all."""
    net = sum(bill.total for _, bill in bills)
    for table, bill in bills:
        own = bill.stated if bill.stated and bill.stated.sheet == table.sheet.name else None
        is_for_all = len(bills) > 1 and own is not None and adds_up(own, net)
        if bill.difference and not is_for_all:
            account.ask(f"Lembar “{table.sheet.name}”: {bill.difference}" if len(bills) > 1 else bill.difference)


def _find_common_total(bills: Sequence[Bill]) -> FileTotal | None:
    """Return the file's total if all these bills point to the same row for it, with their slacks added; else None."""
    totals = [bill.stated for bill in bills if bill.stated]
    total_rows = {(total.sheet, total.line) for total in totals}
    if len(totals) < len(bills) or len(total_rows) != 1:
        return None
    return totals[0]._replace(slack=sum(total.slack for total in totals))


def _name_sites(bills: list[tuple[Table, Bill]]) -> list[tuple[Table, Bill]]:
    """Return the bills with each sheet's name as its outermost section, if two sheets share a section or a loose item.

    Such sheets are usually the same work at different sites, whose rows could not be told apart otherwise.
    """
    sheets_by_name: Counter[object] = Counter()
    for _, bill in bills:
        sheets_by_name.update({bill.sections.get(item.record.line) or item.label for item in bill.items})
    if max(sheets_by_name.values(), default=0) < 2:
        return bills
    named = []
    for table, bill in bills:
        sections = {row.line: (table.sheet.name, *bill.sections.get(row.line, ())) for row in bill.records}
        named.append((table, evolve(bill, sections=sections)))
    return named


def add_section(record: Record, bill: Bill) -> Record:
    """Return a row with the titles that it stands under, unless a column gives its section."""
    titles = bill.sections.get(record.line)
    return evolve(record, values={SECTION_PLACE: ": ".join(titles), **record.values}) if titles else record


def describe_sections(bill: Bill) -> str:
    """Name the sections that a paper will print; empty if there are none."""
    sections = dict.fromkeys(bill.sections.get(item.record.line, ()) for item in bill.items)
    names = [f"“{': '.join(titles):.80}”" for titles in sections if titles]
    more = f" dan {len(names) - _NAMED_SECTIONS} lainnya" if len(names) > _NAMED_SECTIONS else ""
    return f"Bagian dari berkas: {', '.join(names[:_NAMED_SECTIONS])}{more}." if names else ""


def _compare_tax(bills: Sequence[Bill], rule: TaxRule) -> str:
    """Return a warning if the PPN that the bills state differs from what the paper will compute; else an empty string.

    The paper's own figure must not silently replace the bills'. ``rule`` computes it from the taxed sum.
    """
    taxed = [bill.tax for bill in bills if bill.tax]
    base = sum(base for base, _ in taxed)
    tax = sum(tax for _, tax in taxed)
    paper = rule(base) if taxed else None
    rounding_slack = sum(len(bill.records) for bill in bills) + 1
    if paper is None or is_near(tax, paper.amount, rounding_slack):
        return ""
    return (
        f"RAB menyebut PPN {rupiah(tax)} dengan total {rupiah(base + tax)}, tetapi naskah akan memakai PPN "
        f"{rupiah(paper.amount)} dengan total {rupiah(paper.total)}; periksa, dan bila RAB yang benar, ketik "
        f"{rupiah(tax)} pada isian “{paper.title}” di naskahnya."
    )
