"""Where a value of the graph comes from, and which parts of it are only proposed."""

from __future__ import annotations

import fnmatch
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache, cached_property
from itertools import takewhile
from typing import Any, Final

from attrs import define, evolve

from pbj_rules.documents.fields.blanks import Blank, MissingList, PartlyBlank
from pbj_rules.documents.fields.declared import Entry, Fields
from pbj_rules.documents.fields.derived import Derived, Each
from pbj_rules.documents.fields.formulas.expressions import ExpressionFormula
from pbj_rules.documents.fields.formulas.operands import SINGLE_VALUES
from pbj_rules.documents.fields.formulas.tables import Counted, Summed
from pbj_rules.documents.fields.formulas.wording import First
from pbj_rules.engine.case.model import PlannedHour, PlannedValue
from pbj_rules.inputs import read_file
from pbj_rules.inputs.places import strip_indexes
from pbj_rules.runtime.resources import templates_directory
from pbj_rules.runtime.tracking import note_origins

OFFICE: Final = "kantor"
SHIPPED: Final = "bawaan"
_ASSUMED: Final = (".penawaran.gugur", ".penawaran.tahap_gugur", ".penawaran.dievaluasi", ".pembuktian.wakil")


@define(eq=False)  # never changed, but made by the thousand, and a frozen one takes three times as long
class ValueSource:
    """A value of a case at its place, which is stated, computed or proposed.

    Attributes:
        stated: What the case says: typed, imported, confirmed, or taken from an issued paper.
        value: What papers print.
        entry: Its declaration; None for a value that is never proposed.
        formula: The one of ``formulas`` that gave the value, or its missing cells.
        inputs: The origins of what it was computed from.
        usual: `OFFICE` or `SHIPPED` if that `lazim` supplies what is not stated; else empty.
    """

    place: str
    stated: Any
    value: Any
    entry: Entry | None = None
    formula: Derived | None = None
    formulas: Sequence[Derived] = ()
    inputs: Collection[ValueSource] = ()
    usual: str = ""

    @property
    def known(self) -> Any:
        """The value as a case would hold it, without blanks and helper columns."""
        return drop_blanks(self.value) if self.entry is None else _select(self.entry, self.value)

    @property
    def can_be_stated(self) -> bool:
        """False if an earlier formula asks whether the value was typed, so that stating it would change others.

        A sum of money always can: it was paid, whatever is corrected later.
        """
        if self.entry is not None and self.entry.kind == "rupiah":
            return True
        earlier = takewhile(lambda one: one is not self.formula, self.formulas)
        return self.formula is None or not any(self.formula.name in one.looks_at for one in earlier)

    @cached_property
    def proposals(self) -> Mapping[str, Any]:
        """Its proposed values by place. A table that nobody typed is one proposal."""
        entry, formula = self.entry, self.formula
        if isinstance(self.value, PartlyBlank):  # the register's number is no proposal
            return {}
        if entry is None or (
            not entry.columns and self.stated is not None and not isinstance(self.stated, PlannedValue)
        ):
            return {}
        if formula is not None and _is_exact(formula, self.formulas):
            inputs = (one for one in self.inputs if type(one) is ValueSource)  # assumptions are listed by themselves
            if not any(one.proposals for one in inputs):
                return {}
        columns = formula.how.derived if formula is not None and isinstance(formula.how, Each) else ()
        exact = {one.name for one in columns if _is_exact(one, columns)}
        return dict(_find_proposals(entry, self.place, self.stated, self.known, exact))


class Assumption(ValueSource):
    """An optional value that is missing, so that papers print something else. ``value`` says in words what."""

    __slots__ = ()

    @property
    def proposals(self) -> Mapping[str, Any]:
        return {self.place: self.value}


class Guess(Assumption):
    """A missing value that a formula passed over, by `menduga` or `saring`. ``value`` is what it goes by."""

    __slots__ = ()


class NegativeResult(Assumption):
    """An own formula's amount or count below zero. ``value`` is its name and its number as printed."""

    __slots__ = ()

    @property
    def proposals(self) -> Mapping[str, Any]:
        return {}


def outline_source(source: ValueSource) -> ValueSource:
    """Return the part of a source that stays true until its paper reads a changed value.

    An entry of ``isian`` is read whole, so it keeps its value. Any other source may hold more than the paper read,
    such as all bidders for the winner's name, and keeps only its place. So may the inputs of a computed entry.
    """
    if isinstance(source, Assumption):
        return source
    if not source.place.startswith("isian."):
        return ValueSource(source.place, None, None)
    outline = evolve(source, inputs=())
    outline.proposals = source.proposals  # they follow from the inputs
    return outline


def note_guess(place: str, value: str) -> None:
    """Make the running computation rest on a guess."""
    note_origins(Guess(place, None, value))


class MarkingRecord(dict[str, Any]):
    """A record that marks whoever reads one of some keys, where most readers need only the others."""

    def __init__(self, values: Mapping[str, Any], marks: Mapping[str, Sequence[ValueSource]]) -> None:
        super().__init__(values)
        self.marks = marks

    def __getitem__(self, name: str) -> Any:
        if name in self.marks:
            note_origins(*self.marks[name])
        return super().__getitem__(name)


@cache
def load_assumptions(section: str = "anggapan") -> Mapping[str, Mapping[str, Any]]:
    """Return a section of ``anggapan.yaml``, by the place of a record and then by the name of its value."""
    found: dict[str, dict[str, Any]] = {}
    for place, node in read_file(templates_directory() / "anggapan.yaml", cached=True).value[section].value.items():
        record, _, name = place.rpartition(".")
        found.setdefault(record, {})[name] = node.plain()
    return found


def is_assumed(place: str) -> bool:
    """Return whether a place may hold an assumption: a missing value, why or where a bid failed, who attended.

    So does a remembered detail of an official.
    """
    record, _, name = strip_indexes(place).rpartition(".")
    return name in load_assumptions().get(record, ()) or place.endswith(_ASSUMED) or place.startswith("pejabat.")


def find_assumptions(place: str, stated: Any) -> Iterator[Assumption]:
    """Yield what is assumed for the values that a stated record lacks, or the rows of a table."""
    if isinstance(stated, list | tuple):
        for number, row in enumerate(stated, 1):
            yield from find_assumptions(f"{place}[{number}]", row)
    elif stated:
        record = strip_indexes(place)
        for name, words in load_assumptions().get(record, {}).items():
            exceptions = load_assumptions("kecuali").get(record, {}).get(name, {})
            is_usual = any(stated.get(column) == value for column, value in exceptions.items())
            if stated.get(name) is None and not is_usual:
                yield Assumption(f"{place}.{name}", None, words)


def list_proposals(sources: Iterable[ValueSource]) -> dict[str, Any]:
    """Return the proposed values, by place, among those that a computation read."""
    return {place: value for one in sources for place, value in one.proposals.items()}


def find_computed(sources: Iterable[ValueSource]) -> frozenset[str]:
    """Return the places of the proposals that are no guess: they follow from other values, or are a default."""
    settled: set[str] = set()
    guessed: set[str] = set()
    for source in sources:
        if isinstance(source, Guess):
            guessed.add(source.place)
        elif source.proposals:
            settled.update(place for place in source.proposals if _is_settled(source, place))
    return frozenset(settled - guessed)


def _is_settled(source: ValueSource, place: str) -> bool:
    if source.formula is not None and _is_exact(source.formula, source.formulas):
        return True
    if source.usual and not isinstance(source.proposals[place], PlannedValue):
        return source.usual == OFFICE or not is_listed(place, "ditawarkan")
    return is_listed(place, "dihitung") or is_listed(place, "bawaan")


def is_listed(place: str, section: str) -> bool:
    """Return whether a list of ``anggapan.yaml`` has a pattern for a place."""
    return _load_patterns(section).match(strip_indexes(place)) is not None


@cache
def _load_patterns(section: str) -> re.Pattern[str]:
    patterns = read_file(templates_directory() / "anggapan.yaml", cached=True).value[section].plain()
    return re.compile("|".join(map(fnmatch.translate, patterns)))


def load_defaults() -> Mapping[str, str]:
    """Return what holds in every package until something else is typed, in words, by the pattern of its place."""
    file = read_file(templates_directory() / "anggapan.yaml", cached=True)
    defaults: Mapping[str, str] = file.value["bawaan"].plain()
    return defaults


def is_calculated(fields: Fields, place: str) -> bool:
    """Return whether a field file calculates the value or the cell at a place from other values."""
    part, owner, *names = [*strip_indexes(place).split("."), ""]
    declared = fields.shared.get(owner) or fields.papers.get(owner)
    if part != "isian" or declared is None or len(names) < 2:
        return False
    *tables, name, _ = names
    formulas: Sequence[Derived] = declared.derived
    for table in tables:
        rows = [formula.how for formula in formulas if formula.name == table]
        formulas = rows[0].derived if rows and isinstance(rows[0], Each) else ()
    return any(formula.name == name and _is_exact(formula, formulas) for formula in formulas)


def _is_exact(formula: Derived, siblings: Sequence[Derived]) -> bool:
    """A formula that calculates is exact. One that copies or chooses a value only proposes it."""
    how = formula.how
    if isinstance(how, First):  # another name for a calculation, such as a total
        earlier = list(takewhile(lambda one: one is not formula, siblings))
        return all(any(one.name == term and _is_exact(one, earlier) for one in earlier) for term in how.terms)
    if isinstance(how, ExpressionFormula) and how.gives_date:
        # The law's period is a limit, within which somebody chooses the day.
        return bool(how.period) and not how.period.startswith("menurut_aturan.")
    return isinstance(how, ExpressionFormula | Summed | Counted)


def drop_blanks(value: Any) -> Any:
    """Return a value with None for each part that nobody knows, and tuples for lists."""
    if not isinstance(value, (dict, list, Blank, PartlyBlank)):
        return value
    if isinstance(value, PartlyBlank) and all(isinstance(piece, str) for piece in value.pieces):
        return "".join(value.pieces)  # a number that the register has just completed
    if isinstance(value, (Blank, PartlyBlank, MissingList)):
        return None
    if isinstance(value, dict):
        record = dict(value.items())
        for key, part in record.items():
            if part is not None and type(part) not in SINGLE_VALUES:  # most cells stay as they are
                record[key] = drop_blanks(part)
        return record
    return tuple(map(drop_blanks, value))


def merge_typed(typed: Any, other: Any) -> Any:
    """Return ``typed`` with its gaps filled from ``other``. A table with another number of rows stays as typed."""
    if isinstance(typed, Mapping) and isinstance(other, Mapping):
        return {name: merge_typed(typed.get(name), other.get(name)) for name in (*other, *typed)}
    if isinstance(typed, list | tuple) and isinstance(other, list | tuple) and len(typed) == len(other):
        return [merge_typed(row, more) for row, more in zip(typed, other, strict=True)]
    return other if typed is None else typed


def _select(entry: Entry, value: Any) -> Any:
    if value is None or isinstance(value, (Blank, MissingList)):
        return None
    if not entry.columns:
        return drop_blanks(value)
    if entry.kind == "daftar":  # most cells of a long table are helper columns, so they are left out first
        return [_select_cells(entry, row) or {} for row in value] or None
    return _select_cells(entry, drop_blanks(value))


def _select_cells(entry: Entry, record: Mapping[str, Any]) -> dict[str, Any] | None:
    cells = {one.name: _select(one, record.get(one.name)) for one in entry.columns}
    return cells if any(cell is not None for cell in cells.values()) else None


def _find_proposals(entry: Entry, place: str, stated: Any, value: Any, exact: set[str]) -> Iterator[tuple[str, Any]]:
    if not value and (value is None or entry.columns):
        return
    if not entry.columns or (entry.kind == "daftar" and not stated):
        if stated is None or isinstance(stated, PlannedValue):
            yield place, str(value) if isinstance(value, PlannedHour) else value
        return
    rows = enumerate(zip(stated, value, strict=False), 1) if entry.kind == "daftar" else [(0, (stated or {}, value))]
    columns = [column for column in entry.columns if column.name not in exact]
    for number, (typed, row) in rows:
        record = f"{place}[{number}]" if number else place
        for column in columns:
            cell = row.get(column.name)
            if cell is not None:
                yield from _find_proposals(column, f"{record}.{column.name}", typed.get(column.name), cell, set())
