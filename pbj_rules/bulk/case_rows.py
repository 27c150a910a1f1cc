"""Reads a row of a table as a case, with a warning for all that was guessed or left out. Every route uses it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from typing import Any, Final

from attrs import evolve, frozen

from pbj_rules.bulk.case_headings import CODES, FIRM_NAME, CaseHeadings
from pbj_rules.bulk.columns import WHOLE_CASE
from pbj_rules.documents.guards.amounts import question_unit
from pbj_rules.errors import InputError
from pbj_rules.importing.exports import (
    Spellings,
    adjust_package,
    excuse_mixed_kind,
    get_smallest_budget,
    is_too_small,
    list_method_spellings,
)
from pbj_rules.importing.tables.conversion import Converter, Record
from pbj_rules.importing.tables.reader import Table
from pbj_rules.inputs.places import value_at, with_values
from pbj_rules.values.convention import DAY_FIRST, MONTH_FIRST, Convention
from pbj_rules.values.parse import parse_value

__all__ = ["RowReader", "describe_unread", "name_case", "parse_convention"]

_NAME_LENGTH: Final = 80
_BUDGET: Final = "paket.pagu"
_ADJUSTED: Final = ("paket._", "paket.metode_pemilihan")  # the helper columns and the method of an export
_HOW_DATES: Final = "urutannya dengan `--urutan-tanggal` atau `urutan_tanggal=`"
_HOW_NUMBERS: Final = "tanda desimalnya dengan `--desimal` atau `desimal=`"
_PARTS: Final = (WHOLE_CASE.place, "paket", "penyedia")  # a column may hold one whole, and an alias a key of it


@frozen
class RowReader:
    """``stated``: the places that a heading spells. ``notes``: the warnings that every row of the table gets."""

    converter: Converter
    stated: frozenset[str]
    methods: Spellings
    notes: tuple[str, ...] = ()

    @classmethod
    def from_table(cls, table: Table, headings: CaseHeadings, notes: Sequence[str] = ()) -> RowReader:
        """Costs one pass over the table, to learn how it writes its dates and numbers."""
        used = [(name, field.place) for name, field in zip(table.headings, table.fields, strict=True) if field]
        stated = frozenset(place for name, place in used if headings.columns.find_place(name) == place)
        # Under its own name the column is the free text of a case file, which does not choose the procedure.
        is_own = any(name.lower() == "paket.metode_pemilihan" for name in table.headings)
        methods = () if is_own else list_method_spellings(headings.office.engine.regulation)
        return cls(table.converter, stated, methods, tuple(notes))

    def read_case(self, record: Record, fallback_name: str = "") -> tuple[dict[str, Any], list[str]]:
        """Return the case file of a converted row, and its warnings. Raises InputError."""
        fields = (column.field for column in self.converter.columns)
        record = excuse_mixed_kind(record, fields, "paket.jenis")
        removal = ""
        if any(place.startswith(_ADJUSTED) for place in record.values):
            values, removal = adjust_package(record.values, "paket.", self.methods)
            record = evolve(record, values=values)
        case, notes = self.build_case(record, fallback_name)
        notes += _question_budget(case, record)
        if removal:
            notes.append(f"paket ini {removal}")
        return case, notes

    def build_case(self, record: Record, fallback_name: str = "") -> tuple[dict[str, Any], list[str]]:
        """Like `read_case`, for a row whose helper columns and small amounts the caller has seen to."""
        overruled = self._list_overruled(record)
        if problems := [problem for problem in record.problems if problem.path not in overruled]:
            raise InputError(problems)
        values = {place: value for place, value in record.values.items() if place not in overruled}
        whole = values.pop(WHOLE_CASE.place, None)
        case = with_values(whole or {}, values) if values else dict(whole or {})
        if "kasus" not in case and whole is None and (name := name_case(record) or fallback_name):
            case["kasus"] = name
        notes = [
            f"kolom untuk `{place}` tidak dibaca, karena kasusnya sendiri menyebut nilai lain"
            for place, given in overruled.items()
            if str(given) != str(record.values.get(place))
        ]
        return case, [*notes, *self._list_guesses(record), *self.converter.list_doubts(record), *self.notes]

    def _list_overruled(self, record: Record) -> dict[str, Any]:
        """Return, by place, what a column that holds a whole case or part says where another column says it too."""
        overruled = {}
        for part in _PARTS:
            if part not in record.values:
                continue
            holder = {part: record.values[part]} if part else record.values[part]
            for place in {**record.cells, **record.values}:
                may_contradict = part and place in self.stated  # that is refused, as in any change of a case
                if place != part and not may_contradict and (given := value_at(holder, place)) is not None:
                    overruled[place] = given
        return overruled

    def _list_guesses(self, record: Record) -> Iterator[str]:
        for field, guess in self.converter.list_guesses(record):
            if "._" not in field.place:  # a helper's value is not in the case
                yield f"{guess}; nyatakan {_HOW_DATES if field.kind == 'tanggal' else _HOW_NUMBERS}"


def _question_budget(case: Mapping[str, Any], record: Record) -> list[str]:
    """Return a warning if the pagu is too small to be in rupiah."""
    package = case.get("paket")
    written = package.get("pagu") if isinstance(package, dict) else None
    budget = int(written) if isinstance(written, str) and re.fullmatch("[0-9]{1,5}", written) else written
    if not isinstance(budget, int | float | Decimal) or not is_too_small(budget, record.cells.get(_BUDGET)):
        return []
    question = question_unit("pagu", get_smallest_budget())
    return [f"{_BUDGET}: {question}, atau satuannya di judul kolom: “Pagu (Rp juta)”"]


def name_case(record: Record) -> Any:
    """Return a row's own name, else the package's code or name; a bidder's row adds the firm, as it shares the code."""
    values = record.values
    if name := value_at(values.get(WHOLE_CASE.place, {}), "kasus") or values.get("kasus"):
        return name
    package = next((values[place] for place in (*CODES, "paket.nama") if place in values), None)
    firm = None if "paket.nama" in values or _BUDGET in values else values.get(FIRM_NAME)
    return " ".join(" ".join(str(part).split())[:_NAME_LENGTH].strip() for part in (package, firm) if part) or None


def describe_unread(heading: str) -> str:
    """Return the warning for a column that is not read."""
    return f"kolom `{heading:.80}` bukan bagian kasus, jadi tidak dibaca"


def parse_convention(date_order: str | None, decimal: str | None) -> Convention:
    """Return what a caller states of how a table spells dates and numbers. Raises InputError."""
    order = parse_value("pilihan", date_order, (DAY_FIRST, MONTH_FIRST), place="urutan_tanggal")
    if decimal not in (None, "", ",", "."):
        message = f"“{decimal!s:.20}” bukan tanda desimal"
        raise InputError.of(message, path="desimal", expected="`,` atau `.`", kode="pilihan-tidak-dikenal")
    return Convention(decimal or "", order or "")
