"""The drafts of a package, each made from the view of its case that it would be issued from."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from contextlib import AbstractContextManager
from functools import cached_property
from operator import attrgetter
from typing import TypeVar

from attrs import frozen

from pbj_rules.app.packages.repeats import Repeat, predict_repeats
from pbj_rules.documents.papers.contradicting import SkippedCheck
from pbj_rules.documents.papers.draft_states import DraftState
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.rendering import Rendered
from pbj_rules.engine.case.notices import Peringatan
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.binding.reading import Reading
from pbj_rules.office.case_view import CaseView
from pbj_rules.office.issuing.drafts import list_draft_warnings
from pbj_rules.store import Kept

_Draft = TypeVar("_Draft", Rendered, DraftState)


@frozen(eq=False)
class PackageDrafts:
    """All its mappings are by the names that ``--only`` has for the papers.

    Attributes:
        binding: Says which issued papers wait for a correction.
        bound: The view that new papers read.
        load_corrected: Returns the view that corrections read, which most packages never need.
        load_content: Returns the file of an issued paper.
        open_store: Opens the store, of which some doubts need to know.
    """

    binding: Binding
    bound: CaseView
    load_corrected: Callable[[], CaseView]
    load_content: Callable[[IssuedPaper], bytes]
    open_store: Callable[[], AbstractContextManager[Kept]] | None = None

    def choose_view(self, paper: PaperKey) -> CaseView:
        """Return the view that a paper's draft is made from."""
        return self.load_corrected() if paper in self.binding.pending else self.bound

    @cached_property
    def productions(self) -> Mapping[str, Production]:
        """The papers that the case makes. Only those of which it makes several have a position in their name."""
        counts = Counter(paper.id for paper in self.bound.productions)
        return {paper.id if counts[paper.id] == 1 else paper.key.name: paper for paper in self.bound.productions}

    @cached_property
    def rendered(self) -> Mapping[str, Rendered]:
        """The drafts as they would be printed now."""
        return self._collect(attrgetter("drafts"))

    @cached_property
    def states(self) -> Mapping[str, DraftState]:
        """What each draft lacks and proposes, which is cheaper than printing it."""
        return self._collect(attrgetter("draft_states"))

    def _collect(self, list_drafts: Callable[[CaseView], Iterable[_Draft]]) -> dict[str, _Draft]:
        """Return each paper's draft from the bound view, or from the corrected one if it waits for a correction."""
        drafts = {draft.production.key: draft for draft in list_drafts(self.bound)}
        if self.binding.pending:
            for draft in list_drafts(self.load_corrected()):
                if draft.production.key in self.binding.pending:
                    drafts[draft.production.key] = draft
        return {name: drafts[paper.key] for name, paper in self.productions.items()}

    def find_skipped(self, name: str) -> tuple[SkippedCheck, ...]:
        """Return the blocking checks on a paper that cannot run."""
        draft = self.states[name]
        return self.choose_view(draft.production.key).find_skipped(draft)

    def list_warnings(self, names: Iterable[str], *, follows_issued: bool = True) -> dict[str, tuple[Peringatan, ...]]:
        """Return what the signer of each draft should know. ``follows_issued``: False reads only the draft's view."""
        warnings = {}
        for view, own in self._group_by_view(names).items():
            by_key = {self.productions[name].key: name for name in own}
            for draft in view.list_outlines([key.name for key in by_key]):  # together, as they share most values
                prepared = self.binding.prepared if follows_issued else view
                reading = (
                    Reading(self.binding, self.load_content, None, self.open_store) if follows_issued else Reading()
                )
                name = by_key[draft.production.key]
                warnings[name] = list_draft_warnings(prepared, reading, draft, self.states[name].examples)
        return warnings

    def predict_repeats(self, names: Iterable[str]) -> dict[str, Repeat]:
        """Return which of these complete drafts would get a number that another paper prints already."""
        repeats: dict[str, Repeat] = {}
        for view, own in self._group_by_view(names).items():
            repeats |= predict_repeats(view, {name: self.states[name] for name in own})
        return repeats

    def _group_by_view(self, names: Iterable[str]) -> dict[CaseView, list[str]]:
        by_view: dict[CaseView, list[str]] = {}
        for name in names:
            by_view.setdefault(self.choose_view(self.productions[name].key), []).append(name)
        return by_view
