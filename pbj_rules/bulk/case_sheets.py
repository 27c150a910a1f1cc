"""Finds the sheets that hold cases, and gives their columns their fields."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Final

from attrs import evolve

from pbj_rules.bulk.case_headings import CODES, FIRM_NAME, REQUIRED, CaseHeadings, describes_cases
from pbj_rules.bulk.whole_cases import find_whole_cases
from pbj_rules.errors import InputError, Problem
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Sheet
from pbj_rules.importing.tables.headings import Header
from pbj_rules.importing.tables.layout import Field, Layout
from pbj_rules.importing.tables.reader import Table, find_tables
from pbj_rules.importing.tables.rivals import Choice, find_qualified_field, settle_rivals
from pbj_rules.importing.tables.sources import Source
from pbj_rules.importing.tables.vocabulary import matches

__all__ = ["find_case_tables", "list_required", "read_typed_table", "require_sound"]

_IDENTITIES: Final = frozenset({"kasus", *CODES, "paket", "paket.nama", FIRM_NAME})


def list_required(supplied: Collection[str]) -> list[str]:
    """Return the places that need a column, since no option supplies them."""
    return [place for place in REQUIRED if place not in supplied]


def find_case_tables(source: Source, headings: CaseHeadings, required: Sequence[str], account: Account) -> list[Table]:
    """Return the sheets of cases in a file that people laid out. Raises InputError if there is none."""
    if whole := _find_sheets_of_whole_cases(source, headings, account):
        return whole
    # The reader's own checks are off, because these name every fault at once, and the option that fixes it.
    found = find_tables(source, Layout(headings.find_field, interactive=True), account)
    found = [headings.refine(table, account) for table in found]
    if "tanggal" in required:
        found = [headings.use_recorded_date(table, account) for table in found]
    complete = [table for table in found if describes_cases(table) and table.header.places.issuperset(required)]
    tables = [table for table in complete if table.header.places & _IDENTITIES] or complete
    require_sound(tables or [max(found, key=lambda table: len(table.header.places))], headings, required, source.choice)
    account.unused.clear()
    for table in found:
        if table not in tables:
            missing = ", ".join(place for place in required if place not in table.header.places)
            account.skip_sheet(table.sheet.name, f"tidak ada kolom {missing or 'nama atau kode paket'}")
    return tables


def require_sound(tables: Sequence[Table], headings: CaseHeadings, required: Collection[str], choice: Choice) -> None:
    """Raise InputError for the faults of headings that would affect every row."""
    problems: list[Problem] = []
    for table in tables:
        problems += headings.check(table, required)
        problems += table.list_questions(choice.how)
    if problems:
        raise InputError(problems)


def read_typed_table(
    sheet: Sheet, headings: CaseHeadings, required: Collection[str], choice: Choice, account: Account
) -> Table:
    """Return a sheet whose first row holds the names of its columns, as those of Parquet and Arrow do."""
    if whole := find_whole_cases(sheet, headings):
        return evolve(whole, header=evolve(whole.header, is_plain=True))
    top = next(sheet.rows())
    names = tuple(str(cell or "") for cell in top.cells)
    fields = [None if name.startswith("__") else find_qualified_field(headings.find_field, name) for name in names]
    is_plain = any(field and field.place == "kasus" for field in fields)  # else it may be a converted export
    if is_plain:
        fields = _prefer_stated(names, fields, headings)
    header = settle_rivals(Header((top,), names, tuple(fields), is_plain=is_plain), sheet, choice, account)
    table = headings.refine(Table(sheet, header), account)
    return headings.use_recorded_date(table, account) if "tanggal" in required else table


def _prefer_stated(names: Sequence[str], fields: Sequence[Field | None], headings: CaseHeadings) -> list[Field | None]:
    """Return the fields without those of aliases that name a partition, or a place that another column spells."""
    stated = [headings.find_stated_place(name) for name in names]
    preferred = list(fields)
    for at, field in enumerate(fields):
        if field and not stated[at] and (field.place in stated or matches("kolom_partisi", names[at])):
            preferred[at] = None
    return preferred


def _find_sheets_of_whole_cases(source: Source, headings: CaseHeadings, account: Account) -> list[Table]:
    found = [None if sheet.hidden else find_whole_cases(sheet, headings) for sheet in source.sheets]
    if not any(found):
        return []
    for sheet, table in zip(source.sheets, found, strict=True):
        if table is None:
            account.skip_sheet(sheet.name, "lembar tersembunyi" if sheet.hidden else "tidak memuat berkas kasus")
    return [evolve(table, file=source.name) for table in found if table]
