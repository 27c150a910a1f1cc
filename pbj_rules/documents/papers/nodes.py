"""The nodes of the value graph: the entries and formulas of one paper, or of shared entries."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cache, partial
from typing import TYPE_CHECKING, Any, Final

from attrs import evolve

from pbj_rules.documents.fields.blanks import Blank
from pbj_rules.documents.fields.conclusions import Conclusions
from pbj_rules.documents.fields.declared import Entry
from pbj_rules.documents.fields.derived import Derived
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.fields.records import LazyRecord
from pbj_rules.documents.fields.typed_papers import Before
from pbj_rules.documents.fields.ways import is_known
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.sources import (
    Assumption,
    ValueSource,
    find_assumptions,
    load_assumptions,
    read_unmarked,
)
from pbj_rules.errors import Problem
from pbj_rules.runtime.tracking import Memo, note_mark, note_read, track

if TYPE_CHECKING:
    from pbj_rules.documents.papers.graph import ValueGraph

__all__ = ["VARIABLE", "Node", "PaperNode", "SharedNode"]

VARIABLE: Final = "variabel"  # under this name `note_read` knows the variables that formulas read


@cache
def _list_assuming(paper: str) -> frozenset[str]:
    """Return the entries of a paper for which, or for whose columns, something is assumed."""
    places = (f"{record}.{name}".split(".") for record, names in load_assumptions().items() for name in names)
    return frozenset(steps[2] for steps in places if steps[:2] == ["isian", paper])


class Node(ABC):
    """``names``: those of its entries and formulas. ``path``: where the case states them."""

    def __init__(self, graph: ValueGraph, paper: str, path: str, derived: Sequence[Derived]) -> None:
        self.graph, self.paper, self.path = graph, paper, path
        self.entries = {one.name: one for one in graph.fields.entries_of(paper)}
        self.names = {**self.entries, **dict.fromkeys(one.name for one in derived)}
        self.usual = graph.variables.get_usual(paper)
        self._derived = derived
        self._order = {one.name: at for at, one in enumerate(derived)}
        self._memo = Memo()

    def read(self, name: str) -> Any:
        """Return a value of its own, or a variable of the case. Raises KeyError for an unknown name."""
        return self._memo.get(name, self._compute if name in self.names else self._read_outer, name)

    def read_given(self, name: str) -> Any:
        """Return a value before its formula: as the case states it, else as usual, else a blank."""
        return self._memo.get((name,), self._mark_given, name) if name in self._order else self.read(name)

    def list_computed(self) -> list[str]:
        """Return the names of the values that something has read so far."""
        known = self._memo.known
        return [name for name in self.names if name in known]

    def calculate(self, name: str) -> Any:
        """Return what a formula gives, whatever is stated in its place."""
        formula = self._derived[at := self._order[name]]
        rows = self._complete_table(name, None) if formula.widens else None
        return formula.how.value(self._get_scope(at)) if rows is None else rows

    def _complete_table(self, name: str, given: Any) -> Any:
        """Return a stated table with the cells that its formula adds; None where it adds none."""
        entry, at = self.entries.get(name), self._order[name]
        if entry is None or entry.kind != "daftar" or not (stated := self._find_stated(name).get(name)):
            return None
        return self._derived[at].complete_table(given, stated, entry.columns[0].name, self._get_scope(at))

    def _get_scope(self, at: int) -> Mapping[str, Any]:
        """A formula sees the results of those before it, and the others' entries as they were given."""
        return LazyRecord((), lambda name: self.read(name) if self._order.get(name, -1) < at else self.read_given(name))

    def _compute(self, name: str) -> Any:
        entry, stated = self.entries.get(name), self._find_stated(name).get(name)
        if entry is None and stated is None:
            return self._apply_formula(name)[0]
        (value, formula), reads = track(self._apply_formula, name)
        note_mark(*reads, ValueSource(self._locate(name), stated, value, entry, formula, self._derived, reads))
        if name in _list_assuming(self.paper):
            note_mark(*self._find_assumptions(name, stated, value))
        return value

    def _find_assumptions(self, name: str, stated: Any, value: Any) -> Iterator[Assumption]:
        record, graph = f"isian.{self.paper}", self.graph
        if name not in load_assumptions().get(record, ()):
            yield from find_assumptions(self._locate(name), stated)
        elif value is None:
            yield Assumption(self._locate(name), None, load_assumptions()[record][name])
        elif fact := load_assumptions("menurut").get(record, {}).get(name):
            is_decided = graph.case.paket.get("metode") in graph.fields.methods
            yield from (one for one in find_assumptions("paket", graph.case.paket) if is_decided and one.place == fact)

    def _mark_given(self, name: str) -> Any:
        value = self._fill(name)
        if name in self.entries:
            stated = self._find_stated(name).get(name)
            note_mark(ValueSource(self._locate(name), stated, value, self.entries[name]))
        return value

    def _apply_formula(self, name: str) -> tuple[Any, Derived | None]:
        """Return a value, and its formula if that supplied any of it."""
        given = self._fill(name)
        if name not in self._order:
            return given, None
        formula, entry = self._derived[self._order[name]], self.entries.get(name)
        rows = self._complete_table(name, given)
        value = formula.unless(given, self._get_scope(self._order[name])) if rows is None else rows
        is_used = (formula.widens or rows is not None or not is_known(given)) and is_known(value)
        return self._complete(entry, value) if entry and name in self.usual else value, formula if is_used else None

    def _fill(self, name: str) -> Any:
        given, entry = self._find_stated(name), self.entries.get(name)
        if entry is None:  # an issued paper states its amounts; a formula may also complete a variable of the case
            is_variable = given.get(name) is None and self.graph.variables.is_common(name)
            return self._read_outer(name) if is_variable else given.get(name)
        if entry.required_if is not None:
            self._find_stated(entry.required_if.entry)
        filler = Filler(self.graph.blanks)
        value = filler.record([entry], given, self.path)[name]
        self.graph.report(filler.problems)
        return self._complete(entry, value) if name in self.usual and not self._waits_for_formula(entry) else value

    def _complete(self, entry: Entry, value: Any) -> Any:
        filler, given = Filler(self.graph.blanks), self._find_stated(entry.name)
        value = filler.completed([entry], {entry.name: value}, given, self.usual, self.path)[entry.name]
        self.graph.report(filler.problems)
        return value

    def _waits_for_formula(self, entry: Entry) -> bool:
        """A formula precedes the usual wording, unless it is a fallback."""
        fields, columns = self.graph.fields, [one.name for one in entry.columns]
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


class PaperNode(Node):
    """One paper. ``made``: None if the case only types or cites it."""

    def __init__(self, graph: ValueGraph, paper: str, number: int, made: Production | None) -> None:
        declared = graph.fields.papers.get(paper)
        super().__init__(graph, paper, graph.typed.locate(paper, number), declared.derived if declared else ())
        self.number, self.made = number, made

    def build_context(self, read: Collection[str]) -> dict[str, Any]:
        """Return all its variables, with the other papers and shared entries that ``read`` names."""
        graph, fields = self.graph, self.graph.fields
        variables, marks = track(self.get_variables)
        graph.report([one for one in marks if isinstance(one, Problem)])
        for name in self.entries.keys() - {"nomor"}:  # first, so that a paper which is refused takes no number
            self.read_given(name)
        context = {**variables, "sebelumnya": self.read("sebelumnya"), **{name: self.read(name) for name in self.names}}
        if "berkas_terdahulu" in read or graph.numbers is not None:  # the register takes note of all earlier numbers
            context["berkas_terdahulu"] = self.read("berkas_terdahulu")
        for name in sorted({*read, *(name for one in self._derived for name in one.variables)} - context.keys()):
            if name in fields.shared or name in fields.citable:
                context[name] = self.read_printed(name)
                for key in ("nomor", "tanggal"):  # now, as numbers are taken in order
                    context[name].get(key)
        return context

    def read_printed(self, name: str) -> Any:
        """Return a variable as its template reads it; None for an unknown name."""
        if name in self.graph.fields.shared and name not in self.names:
            return self._memo.get((name, "cetak"), partial(self.graph.read_amended, printed=True), name, self._reader)
        if name not in self.names and name in (variables := self.get_variables()):
            note_mark(*self.graph.variables.list_sources(name, self._reader))
            return variables[name]  # whoever caches by the template notes how that depends on it
        try:
            return self.read(name)
        except KeyError:
            return None

    def read_later_number(self) -> Any:
        """Return its number as an earlier paper sees it."""
        return self._memo.get(("nomor", "nanti"), self._mark_later_number)

    def _mark_later_number(self) -> Any:
        value, stated = self._number(None), self._find_stated("nomor").get("nomor")
        note_mark(ValueSource(self._locate("nomor"), stated, value, self.entries["nomor"]))
        return value

    @property
    def _reader(self) -> Production:
        last = self.graph.papers[-1] if self.graph.papers else Production(None, "", "", 1, {}, (), (), Conclusions())
        return self.made or evolve(last, id=self.paper, number=self.number)

    def _fill(self, name: str) -> Any:
        if name == "nomor":
            return self._number(self.made)
        value = super()._fill(name)
        by_case = self.graph.profile.templates.definitions.papers.dated_by_case
        return self.graph.case.tanggal if name == "tanggal" and self.paper in by_case and not is_known(value) else value

    def _number(self, made: Production | None) -> Any:
        graph, stated = self.graph, super()._fill("nomor")
        if self.paper not in graph.fields.papers:  # a paper from elsewhere does not follow the office's pattern
            return stated
        day = self.read_given("tanggal") if isinstance(stated, Blank) else read_unmarked(self.read_given, "tanggal")
        filler = Filler(graph.blanks)
        number = graph.register.assign(self.paper, made, stated, day, graph.get_numbers(), filler)
        note_mark(*filler.problems)  # other papers' numbers are still checked
        return number

    def _find_stated(self, name: str) -> Mapping[str, Any]:
        return self.graph.typed.given(self.paper, self.number, name)[0] or {}

    def _locate(self, name: str) -> str:
        return self.graph.typed.locate_entry(self.paper, self.number, name)

    def get_variables(self) -> dict[str, Any]:
        return self._memo.get(
            PaperNode, lambda: self.graph.variables.collect(self._reader, read_unmarked(self.read_given, "tanggal"))
        )

    def _read_outer(self, name: str) -> Any:
        graph, reader = self.graph, self._reader
        if name == "sebelumnya":
            return Before(graph.typed, self.paper, self.number, graph.get_record)
        if name == "berkas_terdahulu":
            return [self._enclose(one) for one in {one.id: one for one in reader.before}.values()]
        if name in graph.fields.shared:
            return graph.read_amended(name, reader)
        if name not in graph.fields.citable or name in self.get_variables():
            note_read(VARIABLE, name)
            note_mark(*graph.variables.list_sources(name, reader))
            return self.get_variables()[name]
        paper = graph.typed.holder(graph.fields.citable[name])
        number = reader.earlier.get(paper) or graph.typed.count(paper) or 1  # the latest so far, else as typed
        return LazyRecord([one.name for one in graph.fields.common], partial(self._cite, paper, number))

    def _cite(self, paper: str, number: int, name: str) -> Any:
        if name == "nomor":
            return self.graph.read_number(paper, number, self._reader)
        if all(one.name != name for one in self.graph.fields.common):
            raise KeyError(name)
        return self.graph.get_paper(paper, number).read_given(name)

    def _enclose(self, earlier: Production) -> dict[str, Any]:
        node = self.graph.get_paper(earlier.id, earlier.number, earlier)
        return {
            "naskah": earlier.id,
            "dokumen": earlier.title,
            "nomor": node.read("nomor"),
            "tanggal": node.read_given("tanggal"),
        }


class SharedNode(Node):
    """Entries that are given once and read by several papers."""

    def __init__(self, graph: ValueGraph, name: str) -> None:
        super().__init__(graph, name, f"isian.{name}", graph.fields.shared[name].derived)

    def _find_stated(self, name: str) -> Mapping[str, Any]:
        return self.graph.typed.given_to_several(self.paper, name)

    def _locate(self, name: str) -> str:
        is_common = any(one.name == name for one in self.graph.fields.common)
        holder = self.graph.typed.holder(self.paper)
        return self.graph.typed.locate_entry(holder, 1, name) if is_common else super()._locate(name)

    def _read_outer(self, name: str) -> Any:
        graph = self.graph
        if name == "sebelumnya":  # as given: the formulas of those papers may read these entries
            return Before(graph.typed, graph.typed.holder(self.paper), 1, partial(graph.get_record, derived=False))
        if name in graph.fields.shared:
            other = graph.get_shared(name)
            return LazyRecord(other.names, other.read)
        note_read(VARIABLE, name)
        note_mark(*graph.variables.list_sources(name, None))
        return self.get_variables()[name]

    def get_variables(self) -> dict[str, Any]:
        return self.graph.variables.collect_shared(read_unmarked(self.read_given, "tanggal"))
