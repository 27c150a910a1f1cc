"""Reads cells that were pasted into a paper's table, with or without their headings."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import combinations, islice
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.app.editor.paper_tax import add_tax_rule
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import entries_in, entry_of
from pbj_rules.app.workflow.tables import DISCOUNT_DROPPED, locate_discount, replace_table
from pbj_rules.documents.papers.zone import locate_printed_zone
from pbj_rules.errors import InputError
from pbj_rules.importing.headings import Headings
from pbj_rules.importing.hours import omit_hour_columns
from pbj_rules.importing.incoming import Fault, Record, load_source, read_rows, row_limit
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Limits, Row, Sheet
from pbj_rules.importing.tables.conversion import Converter
from pbj_rules.importing.tables.headings import Header
from pbj_rules.importing.tables.layout import Field, Role, find_alias
from pbj_rules.importing.tables.questions import Question
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.rows import is_figure, is_ordinal
from pbj_rules.importing.tables.sources import Source
from pbj_rules.importing.tables.vocabulary import is_blank
from pbj_rules.importing.targets import Target, build_target
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.values.money import Money
from pbj_rules.values.zones import ZONES

__all__ = ["Pasted", "build_paste_target", "fit_to_package", "parse_clipboard", "parse_table"]

_SAMPLE_ROWS: Final = 20
_MAX_OPTIONAL: Final = 5  # each doubles the column orders to try
_MAX_FAULTS: Final = 10
_TEXT_KINDS: Final = ("teks", "paragraf")


@frozen
class Pasted:
    """``rows``: values by column, None for an empty or unreadable cell.

    Attributes:
        faults: Why some cells are unreadable, by the index of their row.
        doubts: What else a person should look at. ``details``: the rest of the account.
        questions: What must be answered before the rows are taken, with the replies so far.
        is_table: The rows are whole ones, with their names; else they are cells for existing rows.
    """

    rows: tuple[dict[str, Any], ...]
    faults: Mapping[int, str]
    doubts: Sequence[str]
    details: Sequence[str]
    questions: Sequence[Question]
    is_table: bool = False
    has_headings: bool = False
    discount: Money | None = None  # None if its table can have none

    @property
    def message(self) -> str:
        """The account of the read, with what needs attention first."""
        faults = list(self.faults.values())
        if len(faults) > _MAX_FAULTS:
            faults[_MAX_FAULTS:] = [f"{len(faults) - _MAX_FAULTS} baris lain juga tidak terbaca."]
        return " ".join((*(question.text for question in self.unanswered), *faults, *self.doubts, *self.details))

    @property
    def unanswered(self) -> list[Question]:
        return [question for question in self.questions if not question.reply]

    def replace(self, package: Package, place: str) -> tuple[dict[str, Any], str]:
        """Return the values that put these rows in place of a table, and the account of it."""
        values = replace_table(package.stored.file, place, [with_values({}, row) for row in self.rows], self.discount)
        is_dropped = locate_discount(place) in values and not self.discount
        return values, f"{self.message} {DISCOUNT_DROPPED}" if is_dropped else self.message


def parse_clipboard(
    text: str,
    headings: Headings,
    cursor: str,
    tender: str = "",
    shown: Sequence[str] = (),
    replies: Mapping[str, str] | None = None,
) -> Pasted:
    """Headings decide the columns if they were copied too; else cells fill the columns from ``cursor`` on.

    ``shown``: the columns that the paper prints, in its order. ``replies``: to its questions, by key.
    Raises InputError for a table that is too large or has no data row.
    """
    account, target = Account(replies=replies or {}), headings.target
    source = load_source(text, separator="\t")
    table = _find_headed_table(source, headings, account) or _lay_out(source.sheets[0], target, cursor, shown)
    records = read_rows(target, [table], account, tender)
    if records and not table.header.rows and cursor != target.columns[0].place:
        # These cells complete existing rows, so an empty line must keep its place.
        by_line = {record.row: record for record in records}
        lines = range(1, records[-1].row + 1)
        blank = {number for number, line in enumerate(text.split("\n"), 1) if is_blank(line.strip())}
        records = [by_line.get(line, Record(line, {})) for line in lines if line in by_line or line in blank]
        Limits(rows=row_limit(target)).check_size(len(records), 0)
    places = set(table.header.places)
    if any(field and field.role in (Role.QUANTITY, Role.PRICE) for field in table.fields):
        places |= {column.place for column in target.columns if column.role is Role.AMOUNT}  # it would be stale
    rows = []
    for record in records:
        values = {column.place: value_at(record.value, column.place) for column in target.columns}
        rows.append({at: one for at, one in values.items() if one is not None or (at in places and at[0] != "_")})
    faults = {at: _describe_fault(record.faults[0]) for at, record in enumerate(records) if record.faults}
    details = [f"{len(records)} baris ditempel."]
    if account.unused:
        details.append(f"Tidak dipakai: {', '.join(account.unused)}.")
    details += evolve(account, unused=[]).list_details()
    pasted = Pasted(
        rows=tuple(rows),
        faults=faults,
        doubts=account.list_doubts(),
        details=details,
        questions=account.questions,
        is_table=target.columns[0].place in places and len(places) > 1,
        has_headings=bool(table.header.rows),
        discount=sum(account.discounts.values()) if target.takes_discount else None,
    )
    if not rows:
        raise InputError.of(pasted.message.rstrip("."), kode="bukan-tabel")
    return pasted


def build_paste_target(package: Package, place: str) -> Target:
    """Return what cells pasted into a package's table become. A bill is read as an imported one is."""
    target = build_target(place, "", entries_in(package, place), package.office.templates.fields.words)
    target = evolve(target, takes_discount=target.is_bill and entry_of(package, locate_discount(place)) is not None)
    return fit_to_package(target, package, place)


def fit_to_package(target: Target, package: Package, place: str) -> Target:
    """Return a target with what its table takes from a package: the time zone, and its paper's PPN."""
    *_, paper, entry = locate_printed_zone()
    typed = str(value_at(package.stored.file, f"isian.{paper}.{entry}")).upper()
    zone = typed if typed in ZONES else package.office.zone or ""
    return add_tax_rule(evolve(target, zone=zone), package, place)


def parse_table(package: Package, place: str, text: str, replies: Mapping[str, str] | None = None) -> Pasted:
    """Return a whole table that was pasted for a place. Raises InputError."""
    target = build_paste_target(package, place)
    tender = str(value_at(package.stored.file, "paket.kode_tender") or "")
    headings = Headings(package.office.folder, target)
    return parse_clipboard(text, headings, target.columns[0].place, tender, replies=replies)


def _find_headed_table(source: Source, headings: Headings, account: Account) -> Table | None:
    """Return the table that has headings. Of several, return the best, and record the others in ``account``."""
    top = list(islice(source.sheets[0].rows(), 2))
    aliases, found = headings.aliases(), Account()
    with suppress(InputError):
        table, *others = headings.find_tables(source, found)
        first = table.header.rows[0]
        exact = len({find_alias(aliases, heading) for heading in table.headings} - {None})
        leads = len(top) > 1 and first == top[0] and (exact or len(table.header.places) > 1)
        if exact > 2 or ((exact > 1 or leads) and not any(map(is_figure, first.cells))):
            account.unread |= found.unread | {other.sheet.name: "tabel lain" for other in others}
            account.notes += found.notes if others else []
            return table
    return None


def _lay_out(sheet: Sheet, target: Target, cursor: str, shown: Sequence[str]) -> Table:
    """A paper may hide its optional columns, so the cells go to the order of columns that fits them best."""
    columns = [column for column in target.columns if column.role or not column.place.startswith("_")]
    columns = columns[[column.place for column in columns].index(cursor) :]
    sample = list(islice(sheet.rows(), _SAMPLE_ROWS))
    columns = omit_hour_columns(columns, sample)
    width = max((len(row.cells) for row in sheet.rows()), default=0)
    lead = [None] if width > 1 and _has_running_numbers(sample, columns[0]) else []
    headers = []
    visible = [column for place in shown for column in columns if column.place == place]
    is_visible = visible[:1] == columns[:1] and width - len(lead) <= len(visible) and not target.is_bill
    for order in (*([visible] if is_visible else []), *_column_orders(columns, target)):  # the first wins a tie
        fields = (*lead, *order, *[None] * width)[:width]
        titles = [one.title if one else f"kolom ke-{at + 1}" if at else "" for at, one in enumerate(fields)]
        headers.append(Header((), tuple(titles), fields))
    return Table(sheet, max(headers, key=lambda header: _score_fit(header, sample)))


def _has_running_numbers(rows: Sequence[Row], first: Field) -> bool:
    cells = [cell for row in rows for cell in row.cells[:1] if cell is not None]
    if first.kind == "paragraf" or first.role is Role.DESCRIPTION:
        return 2 * sum(map(is_ordinal, cells)) > len(cells) and any(map(is_figure, cells))
    counted = [str(number) for number in range(1, len(cells) + 1)]
    return first.kind == "teks" and len(cells) > 1 and [str(cell).rstrip(".") for cell in cells] == counted


def _column_orders(columns: Sequence[Field], target: Target) -> Iterator[list[Field]]:
    optional = [one for one in columns[1:] if one.place in target.optional or one.role is Role.UNIT][:_MAX_OPTIONAL]
    for size in range(len(optional) + 1):
        for omitted in combinations(optional, size):
            order = [column for column in columns if column not in omitted]
            yield order
            roles = [column.role for column in order]
            if Role.QUANTITY in roles and Role.UNIT in roles:
                swap = {Role.QUANTITY: Role.UNIT, Role.UNIT: Role.QUANTITY}
                yield [order[roles.index(swap[one.role])] if one.role in swap else one for one in order]


def _score_fit(header: Header, rows: Sequence[Row]) -> int:
    """Cells that suit their column's kind, less those that do not. Any cell suits a text, which proves nothing."""
    score = 0
    for record in map(Converter.from_rows(header, rows).convert, rows):
        for field in (one for one in header.fields if one and one.place in record.cells):
            figure = is_figure(record.cells[field.place])
            if field.role is Role.UNIT or field.kind == "ukuran":
                score += 1 if figure != (field.role is Role.UNIT) else -1
            elif field.kind not in _TEXT_KINDS:
                score += 1 if field.place in record.values else 0 if figure else -1
    return score


def _describe_fault(fault: Fault) -> str:
    return f"Baris {fault.row}, {fault.heading or 'seluruhnya'}: {fault.problem.message}."
