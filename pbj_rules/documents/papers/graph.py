"""The one computation of a case's values. Papers, checks, forms and the API all read it.

Each paper is a node, and so are shared entries. A value is computed when it is first read. `ValueGraph.compute` runs
whatever reads values, such as a template, and returns what it rested on and which of those values cannot be printed.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from functools import cached_property, partial
from typing import Any, Final, Generic, TypeVar

from attrs import define, evolve, field, frozen

from pbj_rules.documents.fields.blanks import Blank, Blanks
from pbj_rules.documents.fields.conclusions import Conclusions
from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.embedding import build_embedded_variables
from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.fields.formulas.operands import Sparse, is_known
from pbj_rules.documents.fields.names import GROUPS, PACKAGE, USUAL, package_name
from pbj_rules.documents.fields.records import LazyRecord
from pbj_rules.documents.fields.revisions import Revised, Reviser
from pbj_rules.documents.fields.typed_papers import Before, TypedPapers
from pbj_rules.documents.papers.case_variables import CaseVariables
from pbj_rules.documents.papers.nodes import Node, ProblemTable
from pbj_rules.documents.papers.paper_numbers import Numbers, PaperNumbers
from pbj_rules.documents.papers.printed_values import join_number
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.sources import ValueSource
from pbj_rules.documents.papers.variables.common import CommonVariables
from pbj_rules.engine.case.model import Case
from pbj_rules.errors import InputError, Problem
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.runtime.tracking import Memo, drop_origins, isolate, note_origins, note_read, track
from pbj_rules.values.arithmetic import use_own_arithmetic

T = TypeVar("T")
VARIABLE: Final = "variabel"  # under this name `note_read` knows the variables that formulas read


@frozen
class Computation(Generic[T]):
    """The result of reading a case's values.

    Attributes:
        dependencies: The names of the inputs that it read. A cached result holds until one of them changes.
        origins: The values of the case that went into it, each with its place and whether it is only proposed.
        problems: Why some of those values cannot be printed.
    """

    value: T
    dependencies: Collection[str]
    origins: Sequence[ValueSource]
    problems: Sequence[Problem]

    def require_printable(self) -> None:
        """Raise InputError if it has problems."""
        if self.problems:
            raise InputError(self.problems)


@define(eq=False)
class ValueGraph:
    """The values of a case's ``papers``.

    ``numbers`` gives the running numbers that the case does not state; without it they are blanks. ``memo`` may hold
    the parties of an earlier revision. Without ``has_origins`` it computes faster, but cannot say what is proposed.
    ``knows_appointers``: a signer who is the PA or KPA is called so.
    """

    case: Case
    profile: Profile
    numbers: Numbers | None = None
    papers: Sequence[Production] = ()
    _memo: Memo = field(factory=Memo, kw_only=True)
    has_origins: bool = field(default=True, kw_only=True)
    knows_appointers: bool = field(default=True, kw_only=True)
    _papers: dict[tuple[str, int], PaperNode] = field(factory=dict, init=False)
    _shared: dict[str, SharedNode] = field(factory=dict, init=False)
    _revisers: dict[str, Reviser] = field(factory=dict, init=False)
    problems: ProblemTable = field(factory=ProblemTable, init=False)

    @property
    def fields(self) -> Fields:
        return self.profile.templates.fields

    @property
    def blanks(self) -> Blanks:
        """The blanks that the latest paper met."""
        return self.variables.common.blanks

    @cached_property
    def typed(self) -> TypedPapers:
        # A triggered paper that nobody has filled in is not yet one that others can read or check.
        made = {one.id: one.number for one in self.papers if not one.is_unasked}
        earlier = {}
        for paper in self.papers:
            if paper.index is not None and self.fields.papers[paper.id].extra is None:
                earlier[paper.key] = paper.earlier
        return TypedPapers(self.case, self.fields, made, earlier)

    @cached_property
    def variables(self) -> CaseVariables:
        return CaseVariables(CommonVariables(self.case, self.profile, self.typed, self._memo, self.knows_appointers))

    @cached_property
    def register(self) -> PaperNumbers:
        return PaperNumbers(self.typed, self.profile, self.blanks)

    @cached_property
    def produced(self) -> dict[PaperKey, Production]:
        return {one.key: one for one in self.papers}

    def get_paper(self, paper: str, number: int = 1, made: Production | None = None) -> PaperNode:
        """Return the values of a paper. One that is only typed counts as made last."""
        if (paper, number) not in self._papers:
            self._papers[paper, number] = PaperNode(
                self, paper, number, made or self.produced.get(PaperKey(paper, number))
            )
        return self._papers[paper, number]

    def get_shared(self, name: str) -> SharedNode:
        """Return shared entries as they were signed, before any amendment."""
        if name not in self._shared:
            self._shared[name] = SharedNode(self, name)
        return self._shared[name]

    @use_own_arithmetic
    def compute(self, read: Callable[..., T], *arguments: Any) -> Computation[T]:
        """Run something that reads values of this graph."""
        tracked = track(read, *arguments)
        problems = [*self.variables.common.problems, *self.problems.select(tracked.dependencies)]
        problems += self.fields.select_faults(tracked.dependencies)
        return Computation(tracked.value, tracked.dependencies, list(tracked.origins), list(dict.fromkeys(problems)))

    def build_context(self, production: Production, read: Collection[str]) -> Computation[dict[str, Any]]:
        """Compute the variables of a paper. Papers must come in their order, as they take numbers.

        ``read``: the variables that its template reads.
        """
        self.blanks.met.clear()
        node = self.get_paper(production.id, production.number, production)
        context = self.compute(node.build_context, read)
        if not self.fields.faults:
            return context
        needed = self.compute(self.note_variables, production, read).problems
        unneeded = set(self.fields.faults.values()).difference(needed)
        return evolve(context, problems=[problem for problem in context.problems if problem not in unneeded])

    def note_variables(self, production: Production, names: Iterable[str]) -> None:
        """Make the running computation rest on variables of a paper, as a template that names them does."""
        node = self.get_paper(production.id, production.number, production)
        for name in names:
            node.read_printed(name)

    def note_variable_origins(self, name: str, reader: Production | None) -> None:
        """Record the values of the case that a variable stands for on a paper; None means in shared entries."""
        if self.has_origins:
            note_origins(*self.variables.origins.list_sources(name, reader))

    def get_numbers(self) -> Numbers | None:
        """Return the source of running numbers; None once a paper is sure to be refused."""
        is_refused = self.problems.stops_numbering or self.variables.common.problems
        return None if is_refused else self.numbers

    def read_amended(self, name: str, reader: Production, *, printed: bool = False) -> Mapping[str, Any]:
        """Return shared entries as amended on a paper's date."""
        signed, revision, holder = self.get_shared(name), self.fields.shared[name].revision, self.typed.holder(name)
        is_numbered = reader.id == holder or holder in reader.earlier

        def read(key: str) -> Any:
            if key not in signed.names:
                raise KeyError(key)
            return self.read_number(holder, 1, reader) if key == "nomor" and is_numbered else signed.read(key)

        if revision is not None:
            if name not in self._revisers:
                scope, derived = LazyRecord(signed.names, signed.read), self.fields.shared[name].derived
                self._revisers[name] = Reviser(self.typed, name, revision, scope, self.get_record, self.blanks, derived)
            if (revised := self._revisers[name].revise(reader.id, reader.number, printed=printed)) is not None:
                return Revised({**revised, "nomor": read("nomor")}, revised.places)
        return LazyRecord(signed.names, read)

    def get_record(self, paper: str, number: int, *, derived: bool = True) -> Mapping[str, Any]:
        """Return a paper as later ones read it; without ``derived``, before its formulas."""
        node = self.get_paper(paper, number)
        read = node.read if derived else node.read_given
        return LazyRecord(node.names, lambda name: read(name) if name in node.names else None)

    def find_cited(self, paper: str, number: int, kind: str, latest: int) -> int:
        """Return which paper of a kind another cites: the ``latest``, or for a meeting its firm's appointment."""
        terms = self.profile.templates.definitions.winner
        if latest > 1 and kind == terms.appointment and paper in terms.preparations:
            return self.variables.appointments.find_appointment(paper, number)
        return latest

    def read_number(self, paper: str, number: int, reader: Production) -> Any:
        """Return a paper's number as another cites it. One that comes later has no running number yet."""
        node = self.get_paper(paper, number)
        made = (paper, number) == reader.key or number <= reader.earlier.get(paper, 0)
        # Supplementary papers are not listed in order of time, so a later one may have its number already.
        return node.read("nomor") if made or (node.made and node.made.index is None) else node.read_later_number()


class PaperNode(Node):
    """One paper. ``made``: None if the case only types or cites it."""

    def __init__(self, graph: ValueGraph, paper: str, number: int, made: Production | None) -> None:
        declared = graph.fields.papers.get(paper)
        derived = declared.derived if declared else ()
        path = graph.typed.locate(paper, number)
        super().__init__(graph.variables, graph.problems, paper, path, derived, has_origins=graph.has_origins)
        self.graph, self.number, self.made = graph, number, made
        self._is_dating = False
        self._stated = isolate(self._read_stated)  # `_find_stated` notes each entry that is read

    def build_context(self, read: Collection[str]) -> dict[str, Any]:
        """Return all its variables, with the other papers and shared entries that ``read`` names."""
        graph, fields = self.graph, self.graph.fields
        variables = isolate(self.get_variables)  # `read_printed` notes those that the template names
        for name in self.entries.keys() - {"nomor"}:  # first, so that a paper which is refused takes no number
            self.read_given(name)
        context = {**variables, "sebelumnya": self.read("sebelumnya"), **{name: self.read(name) for name in self.names}}
        for name in graph.profile.templates.definitions.papers.by_round:
            if name in read and (setting := self._find_replaced(name)):
                context[name] = setting()
        if self.paper in fields.embeddings:
            changed = build_embedded_variables(fields, self.paper).changed
            context |= {name: self.read_printed(name) for name in sorted(changed.intersection(read))}
        if "berkas_terdahulu" in read or graph.numbers is not None:  # the register takes note of all earlier numbers
            context["berkas_terdahulu"] = self.read("berkas_terdahulu")
        for name in sorted({*read, *(name for one in self._derived for name in one.variables)} - context.keys()):
            if name in fields.shared or (name in fields.citable and name not in ("berkas_terdahulu", GROUPS)):
                context[name] = self.read_printed(name)
                for key in ("nomor", "tanggal"):  # now, as numbers are taken in order
                    context[name].get(key)
            elif name in (PACKAGE, GROUPS, USUAL):
                context[name] = self.read(name)
        return context

    def read_printed(self, name: str) -> Any:
        """Return a variable as its template reads it; None for an unknown name."""
        if self.paper in self.graph.fields.embeddings:
            embedded = build_embedded_variables(self.graph.fields, self.paper)
            if name in embedded.changed:
                read = self._read_borrowed if name in embedded.borrowed else self._read_as_printed
                return embedded.show(name, embedded.meanings[name], partial(read, name), self.read)
        return self._read_as_printed(name)

    def _read_borrowed(self, name: str) -> Any:
        """Return a value of the paper that this one embeds, or else of another that its template may embed."""
        embedding = self.graph.fields.embeddings[self.paper]
        chosen = embedding.papers.get(self.read(embedding.chosen_by))
        for paper in filter(None, (chosen, *embedding.papers.values())):
            node = self.graph.get_paper(paper)
            if name in node.names:
                return node.read(name)
        return None

    def _read_as_printed(self, name: str) -> Any:
        if name in self.graph.fields.shared and name not in self.names:
            return self._memo.get((name, "cetak"), partial(self.graph.read_amended, printed=True), name, self._reader)
        if setting := self._find_replaced(name):
            return setting()
        if name not in self.names and name in (variables := self.get_variables()):
            self.graph.note_variable_origins(name, self._reader)
            return variables[name]  # whoever caches by the template notes how that depends on it
        try:
            return self.read(name)
        except KeyError:
            return None

    def _find_replaced(self, name: str) -> Callable[[], Any] | None:
        """Return what reads a package's value as this paper's round set it, if a later round has set it anew."""
        graph = self.graph
        source = graph.profile.templates.definitions.papers.by_round.get(name)
        if source is None or name in self.names or self.made is None:
            return None
        paper, value = source
        number = self.number if paper == self.paper else self.made.earlier.get(paper, 0)
        if not 0 < number < graph.typed.made.get(paper, 0) or value not in graph.get_paper(paper, number).names:
            return None
        return partial(graph.get_paper(paper, number).read, value)

    def read_later_number(self) -> Any:
        """Return its number as an earlier paper sees it."""
        return self._memo.get(("nomor", "nanti"), self._note_later_number)

    def _note_later_number(self) -> Any:
        value, stated = self._number(None), self._find_stated("nomor").get("nomor")
        note_origins(ValueSource(self._locate("nomor"), stated, value, self.entries["nomor"]))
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
        if name == "tanggal" and self.paper in by_case and not is_known(value):
            return self.graph.variables.get_decision_day(self._reader)
        if name == "tanggal" and name in self._order and self.made and not (is_known(value) or self._is_dating):
            return self._propose_day(value)  # numbers and citations read the date as given
        return value

    def _propose_day(self, blank: Any) -> Any:
        """Its formula may read what depends on the date, such as officials. Those see the paper undated."""
        at = self._order["tanggal"]
        self._is_dating = True
        try:
            return self._derived[at].resolve(blank, self._get_scope(at))
        finally:
            self._is_dating = False

    def _number(self, made: Production | None) -> Any:
        graph, stated = self.graph, super()._fill("nomor")
        is_unrequested = self.made is None and self.paper in graph.fields.on_request
        if is_unrequested or self.paper not in graph.fields.papers:
            return stated  # a paper from elsewhere does not follow the office's pattern
        day = self.read_given("tanggal") if isinstance(stated, Blank) else drop_origins(self.read_given, "tanggal")
        filler = Filler(graph.blanks)
        number = graph.register.assign(self.paper, made, stated, day, graph.get_numbers(), filler)
        # Other papers' numbers are still checked.
        self.problems.add(self.paper, "nomor", filler.problems, stops_numbering=False)
        return number

    def _find_stated(self, name: str) -> Mapping[str, Any]:
        self.graph.typed.note_entry(self.paper, self.number, name)
        return self._stated

    def _read_stated(self) -> Mapping[str, Any]:
        given, timeline = self.graph.typed.given(self.paper, self.number)[0], self.graph.case.timeline
        if given is None and timeline is not None:
            return {"tanggal": timeline.unasked.get((self.paper, self.number))}
        return given or {}

    def _locate(self, name: str) -> str:
        return self.graph.typed.locate_entry(self.paper, self.number, name)

    def get_variables(self) -> dict[str, Any]:
        return self._memo.get(
            PaperNode, lambda: self.graph.variables.collect(self._reader, drop_origins(self.read_given, "tanggal"))
        )

    def _read_outer(self, name: str) -> Any:
        graph, reader = self.graph, self._reader
        if name == "sebelumnya":
            return Before(graph.typed, self.paper, self.number, graph.get_record)
        if name == "berkas_terdahulu":
            return [self._enclose(earlier) for earlier in self._list_earlier(reader)]
        if name in graph.fields.shared:
            return graph.read_amended(name, reader)
        if name == USUAL and name not in graph.fields.citable:
            return Sparse(self.usual)
        if name == GROUPS:
            return [Sparse(self.read(group.name) or {}) for group in graph.fields.papers[self.paper].groups]
        if name == PACKAGE and name not in graph.fields.citable:  # lazy, so that a paper is bound only to what it reads
            variables = {entry.name: package_name(entry.name) for entry in graph.fields.package}
            return LazyRecord(variables, lambda key: self._read_package(key, variables[key]))
        if name not in graph.fields.citable or name in self.get_variables():
            note_read(VARIABLE, name)
            graph.note_variable_origins(name, reader)
            return self.get_variables()[name]
        paper = graph.typed.holder(graph.fields.citable[name])
        number = reader.earlier.get(paper) or graph.typed.count(paper) or 1  # the latest so far, else as typed
        number = graph.find_cited(self.paper, self.number, paper, number)
        return LazyRecord([one.name for one in graph.fields.common], partial(self._cite, paper, number))

    def _read_package(self, key: str, variable: str) -> Any:
        setting = self._find_replaced(variable)
        value = setting() if setting else self._read_outer(variable)
        if key == "metode" and value is None:
            return self.graph.profile.templates.definitions.find_running_method(self.graph.case)
        return value

    def _cite(self, paper: str, number: int, name: str) -> Any:
        if name == "nomor":
            return self.graph.read_number(paper, number, self._reader)
        if any(entry.name == name for entry in self.graph.fields.common):
            return self.graph.get_paper(paper, number).read_given(name)
        if paper == USUAL:  # an office's paper of this name must not hide what shipped formulas read
            return self.usual.get(name)
        raise KeyError(name)

    def _list_earlier(self, reader: Production) -> list[Production]:
        """Return the latest paper of each kind before one, in the order of the procedure."""
        earlier = {paper.id: paper for paper in reader.before}
        placed = []
        for paper in earlier.values():
            placed.append(paper)
            placed += (extra for extra in self._list_on_route(paper.id) if extra.id not in (*earlier, reader.id))
        return placed

    def _list_on_route(self, step: str) -> Iterator[Production]:
        """Yield the papers that follow a step without a row of their own. One without a number may never be issued."""
        graph = self.graph
        for kind, after in graph.profile.templates.definitions.papers.on_route.items():
            paper = graph.produced.get(PaperKey(kind)) if after == step else None
            if paper is None or graph.fields.papers[kind].off_row is None:
                continue
            number = drop_origins(graph.get_paper(kind, 1, paper).read, "nomor")
            if join_number(number):
                yield paper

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
        path, derived = f"isian.{name}", graph.fields.shared[name].derived
        super().__init__(graph.variables, graph.problems, name, path, derived, has_origins=graph.has_origins)
        self.graph = graph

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
        graph.note_variable_origins(name, None)
        return self.get_variables()[name]

    def get_variables(self) -> dict[str, Any]:
        return self.graph.variables.collect_shared(drop_origins(self.read_given, "tanggal"))
