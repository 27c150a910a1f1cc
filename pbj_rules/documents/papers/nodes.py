"""A node of the value graph. It takes each value from the case, from a formula or from the usual wording."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cache, partial
from typing import Any

from attrs import Factory, define

from pbj_rules.documents.fields.blanks import Blank
from pbj_rules.documents.fields.declared import Entry
from pbj_rules.documents.fields.derived import Derived
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.fields.formulas.operands import CALENDAR, MAKE_BLANK, is_known
from pbj_rules.documents.fields.records import LazyRecord
from pbj_rules.documents.papers.case_variables import CaseVariables
from pbj_rules.documents.papers.sources import (
    Assumption,
    NegativeResult,
    ValueSource,
    find_assumptions,
    is_listed,
    load_assumptions,
)
from pbj_rules.errors import Problem
from pbj_rules.runtime.tracking import Memo, name_input, note_origins, track
from pbj_rules.values.arithmetic import use_own_arithmetic


@cache
def _list_assuming(paper: str) -> frozenset[str]:
    """Return the entries of a paper for which, or for whose columns, something is assumed."""
    places = (f"{record}.{name}".split(".") for record, names in load_assumptions().items() for name in names)
    return frozenset(steps[2] for steps in places if steps[:2] == ["isian", paper])


@define
class ProblemTable:
    """The values that cannot be printed, by their inputs. A computation has the problems of the inputs that it read.

    ``stops_numbering``: a paper will be refused for one of them, so no running number is taken from now on.
    """

    _by_input: dict[str, list[Problem]] = Factory(dict)
    stops_numbering: bool = False

    def add(self, paper: str, name: str, problems: Sequence[Problem], *, stops_numbering: bool = True) -> None:
        """Record what is wrong with an entry of a paper, if anything is."""
        if problems:
            self._by_input.setdefault(name_input(paper, name), []).extend(problems)
            self.stops_numbering |= stops_numbering

    def select(self, dependencies: Collection[str]) -> list[Problem]:
        """Return the problems of a computation that has these dependencies."""
        found = []
        for name, problems in self._by_input.items():
            if name in dependencies:
                found += problems
        return found


class _Operands(LazyRecord):
    """What one run of a formula reads. Each row of a table reads the same names, and only the first must be tracked."""

    __slots__ = ()

    def __missing__(self, name: str) -> Any:
        value = self._read(name)
        self[name] = value
        return value


class Node(ABC):
    """``names``: those of its entries and formulas. ``path``: where the case states them.

    ``has_origins``: it records where its values come from.
    """

    def __init__(
        self,
        variables: CaseVariables,
        problems: ProblemTable,
        paper: str,
        path: str,
        derived: Sequence[Derived],
        *,
        has_origins: bool,
    ) -> None:
        self._has_origins = has_origins
        self.variables, self.problems = variables, problems
        self.paper, self.path = paper, path
        self.entries = {one.name: one for one in variables.fields.entries_of(paper)}
        self.names = {**self.entries, **dict.fromkeys(one.name for one in derived)}
        self.usual = variables.common.get_usual(paper)
        self._derived = derived
        self._order = {one.name: at for at, one in enumerate(derived)}
        self._memo = Memo()

    def read(self, name: str) -> Any:
        """Return a value of its own, or a variable of the case. Raises KeyError for an unknown name."""
        return self._memo.get(name, self._compute if name in self.names else self._read_outer, name)

    def read_given(self, name: str) -> Any:
        """Return a value before its formula: as the case states it, else as usual, else a blank."""
        return self._memo.get((name,), self._note_given, name) if name in self._order else self.read(name)

    def list_computed(self) -> list[str]:
        """Return the names of the values that something has read so far."""
        known = self._memo.known
        return [name for name in self.names if name in known]

    def calculate(self, name: str) -> Any:
        """Return what a formula gives, whatever is stated in its place."""
        formula = self._derived[at := self._order[name]]
        rows = self._complete_table(name, None) if formula.widens else None
        return formula.compute(self._get_scope(at)) if rows is None else rows

    def _complete_table(self, name: str, given: Any) -> Any:
        """Return a stated table with the cells that its formula adds; None where it adds none."""
        entry, at = self.entries.get(name), self._order[name]
        if entry is None or entry.kind != "daftar" or not (stated := self._find_stated(name).get(name)):
            return None
        return self._derived[at].complete_table(given, stated, entry.columns[0].name, self._get_scope(at))

    def _get_scope(self, at: int) -> Mapping[str, Any]:
        """A formula sees the results of those before it, and the others' entries as they were given."""

        def read_operand(name: str) -> Any:
            if name == CALENDAR:
                return self.variables.common.profile.calendar
            if name == MAKE_BLANK:
                return partial(self._make_blank, self._derived[at])
            return self.read(name) if self._order.get(name, -1) < at else self.read_given(name)

        return _Operands((), read_operand)

    def _make_blank(self, formula: Derived, reason: str) -> Blank:
        """Return the blank of a formula that has no value."""
        return self.variables.common.blanks.blank(self._locate(formula.name), formula.title, reason=reason)

    def _compute(self, name: str) -> Any:
        if not self._has_origins:
            return self._apply_formula(name)[0]
        entry, stated = self.entries.get(name), self._find_stated(name).get(name)
        if entry is None and stated is None:
            return self._apply_formula(name)[0]
        inputs: Collection[ValueSource] = ()
        if name in self._order:
            computed = track(self._apply_formula, name)
            (value, formula), inputs = computed.value, computed.origins
        else:
            value, formula = self._apply_formula(name)
        is_from_formula = formula is not None and (
            entry is None or not formula.widens or self._waits_for_formula(entry)
        )
        usual = "" if is_from_formula else self._find_usual_origin(name)
        place = self._locate(name)
        note_origins(ValueSource(place, stated, value, entry, formula, self._derived, inputs, usual))
        if name in _list_assuming(self.paper):
            note_origins(*self._find_assumptions(name, stated, value))
        return value

    def _find_assumptions(self, name: str, stated: Any, value: Any) -> Iterator[Assumption]:
        record, package = f"isian.{self.paper}", self.variables.common.case.paket
        if name not in load_assumptions().get(record, ()):
            place = self._locate(name)
            yield from find_assumptions(place, value if is_listed(place, "selalu") else stated)
        elif value is None:
            yield Assumption(self._locate(name), None, load_assumptions()[record][name])
        elif fact := load_assumptions("menurut").get(record, {}).get(name):
            is_decided = package.get("metode") in self.variables.fields.methods
            yield from (one for one in find_assumptions("paket", package) if is_decided and one.place == fact)

    def _note_given(self, name: str) -> Any:
        value = self._fill(name)
        if self._has_origins and name in self.entries:
            stated = self._find_stated(name).get(name)
            usual = self._find_usual_origin(name)
            note_origins(ValueSource(self._locate(name), stated, value, self.entries[name], usual=usual))
        return value

    def _find_usual_origin(self, name: str) -> str:
        return self.variables.common.find_usual_origin(self.paper, name) if name in self.usual else ""

    @use_own_arithmetic
    def _apply_formula(self, name: str) -> tuple[Any, Derived | None]:
        """Return a value, and its formula if that supplied any of it."""
        given = self._fill(name)
        if name not in self._order:
            return given, None
        formula, entry = self._derived[self._order[name]], self.entries.get(name)
        if entry is not None and entry.may_be_empty and self._find_stated(name).get(name) in ([], ()):
            return given, None  # "none" is an answer
        rows = self._complete_table(name, given)
        value = formula.resolve(given, self._get_scope(self._order[name])) if rows is None else rows
        is_used = (formula.widens or rows is not None or not is_known(given)) and is_known(value)
        if is_used and formula.doubts_negatives:
            for negative in formula.list_negatives(value):
                note_origins(NegativeResult(self._locate(name), None, negative))
        return self._complete(entry, value) if entry and name in self.usual else value, formula if is_used else None

    def _fill(self, name: str) -> Any:
        given, entry = self._find_stated(name), self.entries.get(name)
        if entry is None:  # an issued paper states its amounts; a formula may also complete a variable of the case
            is_variable = given.get(name) is None and name in self.variables.common.names
            return self._read_outer(name) if is_variable else given.get(name)
        if entry.required_if is not None:
            self._find_stated(entry.required_if.entry)
        filler = Filler(self.variables.common.blanks)
        value = filler.record([entry], given, self.path)[name]
        self.problems.add(self.paper, name, filler.problems)
        return self._complete(entry, value) if name in self.usual and not self._waits_for_formula(entry) else value

    def _complete(self, entry: Entry, value: Any) -> Any:
        filler, given = Filler(self.variables.common.blanks), self._find_stated(entry.name)
        value = filler.completed([entry], {entry.name: value}, given, self.usual, self.path)[entry.name]
        self.problems.add(self.paper, entry.name, filler.problems)
        return value

    def _waits_for_formula(self, entry: Entry) -> bool:
        """A formula precedes the usual wording, unless it is a fallback."""
        fields, columns = self.variables.fields, [one.name for one in entry.columns]
        owners = (of[self.paper] for of in (fields.papers, fields.shared) if self.paper in of)
        return any(one.gives(entry.name, columns) and not one.is_fallback for of in owners for one in of.derived)

    def _locate(self, name: str) -> str:
        return f"{self.path}.{name}"

    @abstractmethod
    def get_variables(self) -> dict[str, Any]:
        """Return what it gets from outside ``isian``."""

    @abstractmethod
    def _find_stated(self, name: str) -> Mapping[str, Any]:
        """Return the stated entries, and note that only ``name`` is read of them."""

    @abstractmethod
    def _read_outer(self, name: str) -> Any:
        """Return a variable that is not its own."""
