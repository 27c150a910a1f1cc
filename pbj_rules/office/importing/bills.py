"""What is particular to a bill of quantities (RAB): the roles of its columns, and what their headings suggest."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from itertools import islice
from typing import Final, NamedTuple

from attrs import evolve

from pbj_rules.documents.tables.account import Account
from pbj_rules.documents.tables.cells import Row, cell_text
from pbj_rules.documents.tables.layout import Field, Role
from pbj_rules.documents.tables.reader import Record, Table
from pbj_rules.documents.tables.rows import SECTION, is_figure
from pbj_rules.documents.tables.vocabulary import matches
from pbj_rules.office.importing.bill_columns import locate_roles
from pbj_rules.office.importing.bill_reader import Bill, read_bill
from pbj_rules.office.importing.bill_sheets import check_overlap
from pbj_rules.office.importing.subtotals import is_near
from pbj_rules.values.formatting import rupiah
from pbj_rules.values.money import Money

__all__ = [
    "SECTION_PLACE",
    "PaperTax",
    "TaxRule",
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


class PaperTax(NamedTuple):
    """The PPN and the grand total that a paper shows. ``title``: of the field in which another PPN can be typed."""

    amount: Money
    total: Money
    title: str


TaxRule = Callable[[Money], PaperTax | None]  # from the sum of the items


def assign_roles(columns: Sequence[Field]) -> list[Field]:
    """The columns with their roles if they make a bill, plus helpers for a unit and an amount that it lacks."""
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
    """Settle headings whose meaning depends on their position."""
    by_role = {column.role: column for column in columns}
    fields = list(found)
    roles = [field.role if field else None for field in fields]
    for at, heading in enumerate(headings):
        before_price = not {Role.PRICE, Role.UNIT}.isdisjoint(roles[at + 1 :])
        if Role.QUANTITY not in roles and matches("volume", heading) and before_price:
            roles[at], fields[at] = Role.QUANTITY, by_role.get(Role.QUANTITY)
        elif Role.UNIT not in roles and not heading and at and roles[at - 1] is Role.QUANTITY:
            roles[at], fields[at] = Role.UNIT, by_role.get(Role.UNIT)
    return fields


def guess_description(table: Table, columns: Sequence[Field], unknown: Sequence[int]) -> Table:
    """Bills call their items anything: without a known heading, take the first ``unknown`` column of words."""
    description = next((column for column in columns if column.role is Role.DESCRIPTION), None)
    if description is None or description in table.fields or len(table.header.places) < 2:
        return table
    rows = list(islice(table.rows(Account()), _SAMPLE_ROWS))
    for at in unknown:
        cells = [cell for row in rows for cell in row.cells[at : at + 1] if cell]
        words = [cell for cell in cells if not is_figure(cell) and re.search("[A-Za-z]{4}", cell_text(cell))]
        if table.fields[at] is None and 2 * len(words) >= len(rows) > 0:
            return table.with_fields([*table.fields[:at], description, *table.fields[at + 1 :]])
    return table


def prefer_details(table: Table) -> Table:
    """Take the goods from `Detail Uraian` where `Uraian` repeats itself: beside it, or alone if it never changes."""
    at = locate_roles(table).get(Role.DESCRIPTION)
    unused = [column for column, field in enumerate(table.fields) if not field and column not in table.header.shared]
    details = [column for column in unused if matches("kolom_rincian", table.headings[column])]
    if at is None or not details or table.header.shared:
        return table
    rows = [row for row, reason in table.classify(Account()) if reason in ("", SECTION)]
    names = [_read_texts(row, at) for row in rows]
    pairs = {_read_texts(row, at, details[0]) for row in rows}
    if len(pairs) == len(set(names)) and len(rows) > 1:
        return table  # the details tell no rows apart
    fields = list(table.fields)
    fields[details[0]] = fields[at]
    if len(set(names)) == 1 and len(rows) > 1 and all(detail for _, detail in pairs):
        fields[at] = None
    return table.share_fields(fields)


def _read_texts(row: Row, *columns: int) -> tuple[str, ...]:
    return tuple("".join(map(cell_text, row.cells[column : column + 1])) for column in columns)


def read_bills(
    tables: Sequence[Table], account: Account, rule: TaxRule | None = None, *, takes_discount: bool = False
) -> list[tuple[Table, Bill]]:
    """Return the bill of each table, and record the file's total for them all in ``account``."""
    read = partial(read_bill, one_of_several=len(tables) > 1, takes_discount=takes_discount)
    bills = [(table, read(table, account)) for table in tables]
    bills = _name_sites(bills)
    overlaps = list(check_overlap({table.sheet.name: bill for table, bill in bills}))
    for note in overlaps:
        account.note(note)
    if rule and not overlaps and (note := _compare_tax([bill for _, bill in bills], rule)):
        account.note(note)
    # Tables with totals of their own have no common one.
    totals = [bill.stated for _, bill in bills]
    if totals and totals[0] and len({total and (total.sheet, total.line) for total in totals}) == 1:
        account.total = totals[0]._replace(slack=sum(total.slack for total in totals if total))
    return bills


def _name_sites(bills: list[tuple[Table, Bill]]) -> list[tuple[Table, Bill]]:
    """Put each sheet's name above its sections if several sheets have the same section or item, as sites do."""
    seen = Counter(
        name for _, bill in bills for name in {bill.sections.get(item.record.line) or item.label for item in bill.items}
    )
    if max(seen.values(), default=0) < 2:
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
    """The paper computes its own PPN, which must not silently replace the bill's."""
    taxed = [bill.tax for bill in bills if bill.tax]
    base, tax = sum(one[0] for one in taxed), sum(one[1] for one in taxed)
    paper = rule(base) if taxed else None
    if paper is None or is_near(tax, paper.amount, sum(len(bill.records) for bill in bills) + 1):
        return ""
    return (
        f"RAB menyebut PPN {rupiah(tax)} dengan total {rupiah(base + tax)}, tetapi naskah akan memakai PPN "
        f"{rupiah(paper.amount)} dengan total {rupiah(paper.total)}; periksa, dan bila RAB yang benar, ketik "
        f"{rupiah(tax)} pada isian “{paper.title}” di naskahnya."
    )
