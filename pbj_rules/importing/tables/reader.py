"""The table reader that batch, import, paste and the blacklist share: from an opened source to converted rows."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property, partial
from itertools import islice
from typing import Final

from attrs import evolve, frozen

from pbj_rules.errors import InputError, Problem
from pbj_rules.importing.tables.account import Account, FileTotal
from pbj_rules.importing.tables.cells import Row, Sheet, cell_name, fill_merged
from pbj_rules.importing.tables.conversion import Converter, Record
from pbj_rules.importing.tables.currencies import is_currency_column
from pbj_rules.importing.tables.foreign_money import ForeignMoney
from pbj_rules.importing.tables.headings import SEARCHED_ROWS, Header, find_header
from pbj_rules.importing.tables.layout import Field, Layout
from pbj_rules.importing.tables.questions import AS_READ
from pbj_rules.importing.tables.rivals import ask_about_rivals, find_qualified_field, settle_rivals
from pbj_rules.importing.tables.rows import NUMBER_KINDS, UNIT_NOTE, classify_rows
from pbj_rules.importing.tables.scales import find_unit_note
from pbj_rules.importing.tables.shared_columns import can_share, join_row
from pbj_rules.importing.tables.sources import Source

__all__ = ["ABOVE_HEADINGS", "HIDDEN_ROWS", "Record", "Table", "find_tables"]

ABOVE_HEADINGS: Final = "di atas judul kolom"
HIDDEN_ROWS: Final = "Baris yang disembunyikan atau tersaring di Excel ikut dibaca."


@frozen(slots=False)
class Table:
    """A sheet with its headings. Every pass over it is a stream.

    ``total``: the grand total that another table of the file states for this one, as a summary does.
    """

    sheet: Sheet
    header: Header
    file: str | None = None
    total: FileTotal | None = None

    @property
    def line(self) -> int:
        return self.header.last_line

    @property
    def headings(self) -> tuple[str, ...]:
        return self.header.headings

    @property
    def fields(self) -> tuple[Field | None, ...]:
        return self.header.fields

    @property
    def unused(self) -> list[str]:
        columns = enumerate(zip(self.headings, self.fields, strict=True))
        unmapped = [heading for at, (heading, field) in columns if field is None and at not in self.header.shared]
        return [heading for heading in unmapped if not is_currency_column(heading)]

    def get_heading(self, place: str) -> str:
        """Return the heading of a field's column; empty if it has none."""
        columns = zip(self.headings, self.fields, strict=True)
        return next((heading for heading, field in columns if field and field.place == place), "")

    def with_fields(self, fields: Iterable[Field | None]) -> Table:
        """The same table with other fields for its columns. Of two columns for one place, the first is used."""
        unique: list[Field | None] = []
        for field in fields:
            unique.append(None if field and any(one and one.place == field.place for one in unique) else field)
        places = {field.place for field in unique if field}
        doubts = tuple(doubt for doubt in self.header.doubts if doubt[0] not in places)
        return evolve(self, header=evolve(self.header, fields=tuple(unique), doubts=doubts))

    def share_fields(self, fields: Sequence[Field | None]) -> Table:
        """Like `with_fields`, but a later column for a volume or a text adds to the first."""
        firsts = {at: fields.index(field) for at, field in enumerate(fields) if field and can_share(field)}
        table = self.with_fields(fields)
        shared = {at: first for at, first in firsts.items() if at != first}
        return evolve(table, header=evolve(table.header, shared=shared))

    def is_struck(self, row: Row) -> bool:
        """Return whether a row is struck through in a column that is used; a former amount beside it often is."""
        return any(at in self.header.shared or any(self.fields[at : at + 1]) for at in row.struck)

    def with_multiplier(self, multiplies: bool | None) -> Table:
        """Return the table with an answer to `Header.multiplies`."""
        return self if multiplies is None else evolve(self, header=evolve(self.header, multiplies=multiplies))

    def join_shared(self) -> Table:
        """Return the table with the whole of each value in one column."""
        if not self.header.shared:
            return self
        rows = [
            join_row(row, self.fields, self.header.shared) if row.line > self.line else row for row in self.sheet.rows()
        ]
        return evolve(self, sheet=evolve(self.sheet, rows=rows.__iter__))

    def list_questions(self, how: str = "") -> list[Problem]:
        """What must be answered before the rows are read. ``how``: the route's way to answer."""
        return ask_about_rivals(self.header, self.sheet.name, self.file, how)

    @cached_property
    def converter(self) -> Converter:
        """Costs one pass over the sheet, to learn how each column writes its numbers and dates."""
        footnotes: dict[str, None] = {}
        foreign = ForeignMoney.from_header(self.header)

        def scan() -> Iterator[Row]:
            for row, reason in foreign.watch(self.classify(Account())):
                if not reason:
                    yield row
                elif reason == UNIT_NOTE and len(footnotes) < SEARCHED_ROWS and (note := find_unit_note(row)):
                    footnotes[note] = None

        converter = Converter.from_rows(self.header, scan(), self.sheet.name, self.file)
        if footnotes:
            header = evolve(self.header, units=(*self.header.units, *footnotes))
            converter = Converter.from_rows(header, self.rows(Account()), self.sheet.name, self.file)
        return converter if foreign.first is None else evolve(converter, foreign=foreign)

    def ask_currency(self, account: Account) -> Table:
        """Return the table as a person has answered about a foreign currency that it names."""
        mention = self.converter.foreign and self.converter.foreign.first
        if not mention:
            return self
        text = f"Tabel menyebut {mention.currency} ({mention.source}); periksa apakah jumlahnya dalam rupiah."
        choices = {"rupiah": "Semua jumlahnya sudah dalam rupiah", AS_READ: "Bukan rupiah: jumlah itu jangan diambil"}
        is_rupiah = account.ask(text, choices) == "rupiah"
        return evolve(self, header=evolve(self.header, is_rupiah=True)) if is_rupiah else self

    def rows(self, account: Account) -> Iterator[Row]:
        """The data rows. All other rows are recorded in ``account``."""
        for row, reason in self.classify(account):
            if reason:
                account.skip(row.line, reason, self.sheet.name)
            else:
                yield row

    def classify(self, account: Account) -> Iterator[tuple[Row, str]]:
        """Each row below the headings with the reason to skip it, which the caller records. It is empty for data."""
        for row, reason in classify_rows(self._body(account), self.header):
            if row.hidden and not reason:
                account.note(HIDDEN_ROWS)
            if len(row.cells) > len(self.headings) and not (reason or row.problem):
                column = cell_name(1, len(self.headings))[:-1]
                account.note(f"Isi mulai kolom {column} tidak dibaca, karena kolomnya tidak berjudul.")
            yield row, reason

    def records(self, account: Account) -> Iterator[Record]:
        """The converted data rows. The caller records each in ``account`` as taken or refused."""
        for note in self.converter.notes:
            account.note(note)
        return map(self.converter.convert, self.rows(account))

    def _body(self, account: Account) -> Iterator[Row]:
        # A name merged over several rows holds for each; an amount copied down would count twice.
        names = {at for at, one in enumerate(self.fields) if one and one.kind not in NUMBER_KINDS and not one.role}
        merges = [merge for merge in self.sheet.merged() if merge.top > self.line and merge.left in names]
        last = self.line
        for row in fill_merged(self.sheet.rows(), merges) if merges else self.sheet.rows():
            if row.line > last:
                yield row
            elif row.line < self.header.rows[0].line:
                account.skip(row.line, ABOVE_HEADINGS, self.sheet.name)


def find_tables(source: Source, layout: Layout, account: Account) -> list[Table]:
    """The visible sheets that hold the expected table. Raises InputError if there is none.

    The other sheets and the unused columns are recorded in ``account``.
    """
    layout = evolve(layout, find_field=partial(find_qualified_field, layout.find_field))
    for note in filter(None, source.notes):
        account.note(note)
    found = list(_find_headers(source, layout, account))
    best = max(found, key=lambda one: (not _missing(one, layout), len(one.header.places)), default=None)
    if best is None or not (best.header.places or layout.interactive or layout.required):
        raise _no_headings(source, account)
    if missing := _missing(best, layout):
        raise InputError([_missing_column(best, place) for place in missing])
    tables = []
    for table in found:
        if missing := _missing(table, layout):
            account.skip_sheet(table.sheet.name, f"tidak ada kolom {', '.join(missing)}")
        elif len(table.header.places) < min(2, len(best.header.places)):
            account.skip_sheet(table.sheet.name, "judul kolomnya tidak dikenal")
        else:
            settled = evolve(table, header=settle_rivals(table.header, table.sheet, source.choice, account))
            if not layout.interactive and (questions := settled.list_questions(source.choice.how)):
                raise InputError(questions)
            tables.append(settled.with_fields(settled.fields))
            account.ignore_columns(tables[-1].unused)
    return tables


def _find_headers(source: Source, layout: Layout, account: Account) -> Iterator[Table]:
    for sheet in source.sheets:
        if sheet.hidden:
            account.skip_sheet(sheet.name, "lembar tersembunyi")
            continue
        top = list(islice(sheet.rows(), 1 if source.kind == "parquet" else SEARCHED_ROWS))
        if header := find_header(top, layout):
            yield Table(sheet, header, source.name or None)
        elif sheet.name:
            account.skip_sheet(sheet.name, "judul kolom tidak ditemukan" if top else "kosong")
        elif top and top[0].problem:
            raise InputError([top[0].problem])


def _missing(table: Table, layout: Layout) -> Sequence[str]:
    return [place for place in layout.required if place not in table.header.places]


def _missing_column(table: Table, place: str) -> Problem:
    remedy = f"tambahkan kolom `{place}`"
    return Problem(f"kolom `{place}` belum ada", table.file, remedy=remedy, kode="kunci-wajib-tidak-ada")


def _no_headings(source: Source, account: Account) -> InputError:
    sheets = "".join(f"; lembar “{name}”: {reason}" for name, reason in account.unread.items())
    return InputError.of(
        f"judul kolom tidak ditemukan{sheets}",
        source.name or None,
        expected=f"judul kolom yang dikenal dalam {SEARCHED_ROWS} baris pertama",
        remedy="salin tabelnya bersama baris judul kolomnya",
        kode="bukan-tabel",
    )
