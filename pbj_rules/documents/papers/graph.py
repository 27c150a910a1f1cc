"""The one computation of a case's values. Papers, checks, forms and the API all read it.

Each paper is a node, and so are shared entries. A value is computed when it is first read, and marks its readers with
the `ValueSource` of all that it rests on. So whoever tracks a computation learns which of its inputs are only proposed.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import cached_property
from typing import Any

from attrs import define, field

from pbj_rules.documents.fields.blanks import Blanks
from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.records import LazyRecord
from pbj_rules.documents.fields.revisions import Revised, Reviser
from pbj_rules.documents.fields.typed_papers import TypedPapers
from pbj_rules.documents.papers.case_variables import CaseVariables
from pbj_rules.documents.papers.nodes import PaperNode, SharedNode
from pbj_rules.documents.papers.paper_numbers import Numbers, PaperNumbers
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.engine.case.model import Case
from pbj_rules.errors import Problem
from pbj_rules.runtime.tracking import Memo, note_mark, track

__all__ = ["ValueGraph"]


@define(eq=False)
class ValueGraph:
    """The values of a case's ``papers``.

    ``numbers`` gives the running numbers that the case does not state; without it they are blanks. ``memo`` may hold
    the parties of an earlier revision.
    """

    case: Case
    profile: Profile
    numbers: Numbers | None = None
    papers: Sequence[Production] = ()
    _memo: Memo = field(factory=Memo, kw_only=True)
    _papers: dict[tuple[str, int], PaperNode] = field(factory=dict, init=False)
    _shared: dict[str, SharedNode] = field(factory=dict, init=False)
    _revisers: dict[str, Reviser] = field(factory=dict, init=False)
    _is_refused: bool = field(default=False, init=False)

    @property
    def fields(self) -> Fields:
        return self.profile.templates.fields

    @property
    def blanks(self) -> Blanks:
        """The blanks that the latest paper met."""
        return self.variables.blanks

    @cached_property
    def typed(self) -> TypedPapers:
        # A triggered paper that nobody has filled in is not yet one that others can read or check.
        made = {one.id: one.number for one in self.papers if not one.is_unasked}
        return TypedPapers(self.case, self.fields, made)

    @cached_property
    def variables(self) -> CaseVariables:
        return CaseVariables(self.case, self.profile, self.typed, self._memo)

    @cached_property
    def register(self) -> PaperNumbers:
        return PaperNumbers(self.typed, self.profile, self.blanks)

    @cached_property
    def produced(self) -> dict[tuple[str, int], Production]:
        return {(one.id, one.number): one for one in self.papers}

    def get_paper(self, paper: str, number: int = 1, made: Production | None = None) -> PaperNode:
        """Return the values of a paper. One that is only typed counts as made last."""
        if (paper, number) not in self._papers:
            self._papers[paper, number] = PaperNode(self, paper, number, made or self.produced.get((paper, number)))
        return self._papers[paper, number]

    def get_shared(self, name: str) -> SharedNode:
        """Return shared entries as they were signed, before any amendment."""
        if name not in self._shared:
            self._shared[name] = SharedNode(self, name)
        return self._shared[name]

    def build_context(self, production: Production, read: Collection[str]) -> tuple[dict[str, Any], list[Problem]]:
        """Return the variables of a paper, and the values of the case that cannot be printed.

        ``read``: the variables that its template reads. Papers must come in their order, as they take numbers.
        """
        self.blanks.met.clear()
        node = self.get_paper(production.id, production.number, production)
        context, marks = track(node.build_context, read)
        note_mark(*marks)
        return context, [one for one in marks if isinstance(one, Problem)]

    def mark_variables(self, production: Production, names: Iterable[str]) -> None:
        """Make the running computation depend on variables of a paper, as a template that names them does."""
        node = self.get_paper(production.id, production.number, production)
        for name in names:
            node.read_printed(name)

    def report(self, problems: Sequence[Problem]) -> None:
        """Give unprintable values to whoever reads them. From then on no running number is taken."""
        self._is_refused |= bool(problems)
        note_mark(*problems)

    def get_numbers(self) -> Numbers | None:
        return None if self._is_refused else self.numbers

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

    def read_number(self, paper: str, number: int, reader: Production) -> Any:
        """Return a paper's number as another cites it. One that comes later has no running number yet."""
        node = self.get_paper(paper, number)
        made = (paper, number) == (reader.id, reader.number) or number <= reader.earlier.get(paper, 0)
        # Supplementary papers are not listed in order of time, so a later one may have its number already.
        return node.read("nomor") if made or (node.made and node.made.index is None) else node.read_later_number()
