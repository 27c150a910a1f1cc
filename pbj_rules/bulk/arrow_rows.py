"""Reads an Arrow record batch as rows of cases."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any, Final

import pyarrow as pa
from attrs import evolve, frozen

from pbj_rules.bulk.case_headings import REQUIRED, CaseHeadings
from pbj_rules.bulk.case_rows import RowReader, describe_unread, name_case
from pbj_rules.bulk.case_sheets import read_typed_table
from pbj_rules.bulk.columns import LIMITS, WHOLE_CASE
from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.cells import Row, Sheet
from pbj_rules.importing.tables.parquet import has_bare_nanoseconds, read_batch
from pbj_rules.importing.tables.reader import Table
from pbj_rules.importing.tables.rivals import Choice
from pbj_rules.inputs.places import values_at_places
from pbj_rules.values.convention import Convention
from pbj_rules.values.formatting import tanggal_panjang
from pbj_rules.values.zones import ZONES

__all__ = ["BatchRows"]

_WRITTEN_BY_SPARK: Final = b"org.apache.spark.sql.parquet.row.metadata"
_EASTERNMOST: Final = ZONES["WIT"]  # where a day begins first


@frozen
class BatchRows:
    """``unsure``: the headings, by column, of times without a zone that may be in UTC. ``zone``: the office's."""

    rows: Sequence[Row]
    reader: RowReader
    unsure: dict[int, str]
    zone: str

    @classmethod
    def from_batch(
        cls, batch: pa.RecordBatch, headings: CaseHeadings, stated: Convention, int96: bool | None
    ) -> BatchRows:
        """``int96``: whether nanoseconds without a zone are in UTC; None if nobody said."""
        if int96 is None and _WRITTEN_BY_SPARK in (batch.schema.metadata or {}):
            int96 = True
        bare = [at for at, field in enumerate(batch.schema) if has_bare_nanoseconds(field.type)]
        rows = list(read_batch(batch, LIMITS, in_utc=bare if int96 else ()))
        table = _build_table(batch.schema.names, rows, headings, stated)
        unsure = {at: table.headings[at] for at in bare if int96 is None and table.fields[at]}
        reader = RowReader.from_table(table, headings, _list_unread(table, headings))
        return cls(rows, reader, unsure, headings.columns.zone)

    def read_case(self, row: Row) -> tuple[dict[str, Any], list[str]]:
        """Return the case file of a row, and its warnings. Raises InputError."""
        case, notes = self.reader.read_case(self.reader.converter.convert(row))
        for at, heading in self.unsure.items():
            if at < len(row.cells):
                notes += _question_times(row.cells[at], heading, self.zone)
        return case, notes

    def find_name(self, row: Row) -> Any:
        """Return the name of a row's case, if that much can be read."""
        return name_case(self.reader.converter.convert(row))


def _build_table(names: Sequence[str], rows: Sequence[Row], headings: CaseHeadings, stated: Convention) -> Table:
    """Return a batch as a table in which every row is a case. A value under a misspelt key refuses its row."""
    lines = [Row(0, tuple(names)), *(row for row in rows if row.cells)]
    table = read_typed_table(Sheet("", lines.__iter__), headings, REQUIRED, Choice(), Account())
    if WHOLE_CASE not in table.fields:
        table = headings.claim_misspelt(table)
    fields = list(table.fields)
    if names and not any(fields):  # then the first column is refused for what it holds; partitions come last
        fields[0] = WHOLE_CASE
    return Table(table.sheet, evolve(table.header, fields=tuple(fields), stated=stated, is_plain=True))


def _is_named(column: str) -> bool:
    return bool(column) and not column.startswith("__")  # pandas adds `__index_level_0__`


def _list_unread(table: Table, headings: CaseHeadings) -> list[str]:
    """Return a warning for each column that is not read: because it is unrelated, or because it has a rival."""
    doubted = {table.headings[at] for _, rivals in table.header.doubts for at in rivals}
    unused = [name for name in table.unused if _is_named(name) and name not in doubted]
    unrelated = [describe_unread(name) for name in unused if not headings.is_dismissed(name)]
    return unrelated + [f"{asked.message}, jadi tidak dibaca; {asked.remedy}" for asked in table.list_questions()]


def _question_times(cell: Any, heading: str, zone: str) -> list[str]:
    """Return a warning for each time in a cell that would fall on another day if it were in UTC."""
    notes = []
    for place, value in values_at_places(cell, heading):
        if not isinstance(value, datetime) or value.tzinfo:
            continue
        if value.replace(tzinfo=UTC).astimezone(ZONES.get(zone, _EASTERNMOST)).date() != value.date():
            taken = f"kolom `{place:.80}`: waktu tanpa zona dibaca sebagai waktu setempat, {tanggal_panjang(value)}"
            other = "bila berasal dari INT96, yang dalam UTC, harinya sehari kemudian"
            notes.append(f"{taken}; {other}. Nyatakan `int96=True` atau `int96=False`")
    return notes
