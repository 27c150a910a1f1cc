"""What the drafts of one evaluated case are made from. Checks and issuing build on it."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from functools import cached_property, partial
from operator import call
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from pbj_rules.errors import InputError, MissingStoreError
from pbj_rules.office.case_drafting.planning import plan_case
from pbj_rules.runtime.tracking import Memo, Recall
from pbj_rules.values.arithmetic import use_own_arithmetic

if TYPE_CHECKING:  # imported where they are used: a command that only evaluates needs none of them
    from pbj_rules.documents.papers.case_papers import CasePapers
    from pbj_rules.documents.papers.draft_states import DraftInputs, DraftState
    from pbj_rules.documents.papers.production import Production
    from pbj_rules.documents.papers.profile import Profile
    from pbj_rules.documents.papers.rendering import Rendered
    from pbj_rules.engine.case.model import Case
    from pbj_rules.engine.regulation.model import Regulation
    from pbj_rules.engine.result import Result
    from pbj_rules.office.edit_cache import EditCache
    from pbj_rules.office.parts import OfficeParts


@frozen(eq=False)
class CaseDrafting:
    """Each step runs on first use. `CaseView` publishes and describes them."""

    office: OfficeParts
    typed: Case
    evaluated: Result
    confirmed: Collection[str]
    cache: EditCache | None
    view: str
    issued: int = 0
    opens_store: bool = True

    @cached_property
    def profile(self) -> Profile:
        from pbj_rules.values.names import fold_name

        if not self.opens_store:
            return self.office.stated_profile
        profile = self._read_series_profile()
        units, name = profile.perangkat_daerah, profile.defaults.find_unit(self.typed.paket)
        if self.office.folder is None or not name or name in units:
            return profile
        if (unit := units.get(self._read_former_names().get(fold_name(name), ""))) is None:
            return profile
        return evolve(profile, perangkat_daerah={**units, unit.nama: evolve(unit, alias=(*unit.alias, name))})

    def _read_series_profile(self) -> Profile:
        """An outage stops no draft."""
        try:
            return self.office.series_profile
        except InputError:
            return self.office.profile

    def _read_former_names(self) -> Mapping[str, str]:
        """A lost store stops no draft, which warns of it."""
        try:
            return self.office.former_names
        except MissingStoreError:
            return {}

    @cached_property
    def regulation(self) -> Regulation:
        return self.office.engine.ruling(self.typed).regulation

    @cached_property
    @use_own_arithmetic
    def case(self) -> Case:
        if self.cache is None:
            return plan_case(self.office, self.typed, self.evaluated).note_typed(self.typed)
        return self.cache.plan(self.view, self.typed, self.evaluated, partial(plan_case, self.office))

    @use_own_arithmetic
    def add_counted_days(self) -> Case:
        if self.typed.isian.get("jadwal") is None:
            return self.case
        from pbj_rules.office.case_drafting.counted_days import add_counted_days

        return add_counted_days(self.papers, self.typed)

    @cached_property
    def papers(self) -> CasePapers:
        from pbj_rules.documents.papers.case_papers import CasePapers

        return CasePapers(self.case, self.evaluated, self.profile, self.productions, self.confirmed, self.issued)

    @cached_property
    def productions(self) -> tuple[Production, ...]:
        from pbj_rules.documents.papers.production import productions

        templates = self.office.templates
        recall: Recall = call if self.cache is None else partial(self.cache.recall, self.view)
        return productions(self.evaluated, templates.fields, frozenset(templates.files), self.case.isian, recall)

    @cached_property
    @use_own_arithmetic
    def draft_states(self) -> tuple[DraftState, ...]:
        from pbj_rules.documents.papers.draft_states import list_draft_states

        return list_draft_states(self._draft_inputs, self._recall_drafts("drafts"), self.confirmed)

    @use_own_arithmetic
    def list_outlines(self, only: Iterable[str]) -> tuple[Rendered, ...]:
        """Return some drafts without their text. Raises InputError."""
        from pbj_rules.documents.papers.draft_states import list_outlines

        memo = self._recall_drafts("outlines", frozenset(self.confirmed))
        return tuple(list_outlines(self._draft_inputs, memo, self.confirmed, self.papers.select(only)))

    @cached_property
    def _draft_inputs(self) -> DraftInputs:
        from pbj_rules.documents.papers.draft_states import DraftInputs

        return DraftInputs(self.case, self.profile, self.productions)

    def _recall_drafts(self, step: str, *settings: object) -> Memo:
        """Return what the last revision knew of its drafts, as far as it still holds."""
        if self.cache is None:
            return Memo()
        context = self.profile, self.office.templates.fields, settings
        return self.cache.advance((self.view, step), context, self.case, outer=self._draft_inputs)
