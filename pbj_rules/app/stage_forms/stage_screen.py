"""The screen of the stages that a package has reached. It joins their papers, blanks and inputs."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from functools import cached_property
from typing import Final

from attrs import evolve, frozen

from pbj_rules.app.editor.confirmations import Proposal
from pbj_rules.app.editor.field_list import FieldList
from pbj_rules.app.editor.inputs import Input, list_suggestions
from pbj_rules.app.editor.parties import Parties, Party
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import entry_of
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.stage_forms.form_day import FormDay, Wait, list_old_work
from pbj_rules.app.stage_forms.preview import SetPreview, Shared
from pbj_rules.app.stage_forms.sent_day import SentDay
from pbj_rules.app.stage_forms.stage_blanks import StageBlanks
from pbj_rules.app.stage_forms.stage_inputs import StageInputs
from pbj_rules.app.stage_forms.stage_papers import StagePaper, choose_papers, list_stage_papers
from pbj_rules.app.workflow.drafts import Addable, find_addable
from pbj_rules.documents.papers.sources import is_listed
from pbj_rules.engine.result import FALSE_PREMISE, Pemeriksaan
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import strip_indexes, value_at

_BIDDER_NAME: Final = re.compile(r"(?P<bidder>penyedia\[[0-9]+\])\.nama")


@frozen
class StageScreen:
    """``ticked``: the names of the chosen papers; by default all that are the reader's own.

    ``opened``: the place to show among `fields`. ``form_day``: from `open`; without it papers keep their planned days.
    """

    session: Session
    _package: Package
    ticked: Collection[str] | None = None
    opened: str = ""
    form_day: FormDay | None = None

    @classmethod
    def open(
        cls, session: Session, package: Package, ticked: Collection[str] | None, opened: str, sent: SentDay | None
    ) -> StageScreen:
        """Return the screen whose papers bear one day, as `FormDay.open` chooses it. Raises InputError."""
        chosen = choose_papers(list_stage_papers(session, package), ticked)
        form_day = FormDay.open(session, package, [paper.key for paper in chosen], sent)
        if ticked is None:
            ticked = _tick_ready(chosen, form_day)
        return cls(session, package, ticked, opened, form_day)

    @classmethod
    def propose(cls, session: Session, package: Package, ticked: Collection[str] | None, opened: str) -> StageScreen:
        """Return the screen as it opens: on the saved day, else today. Old work keeps the days of its schedule."""
        screen = cls.open(session, package, ticked, opened, None)
        form_day = screen.form_day
        if form_day is None or form_day.saved is not None:
            return screen
        old_work = list_old_work(session, package, form_day.papers)
        chosen = [paper.key for paper in screen.chosen] if old_work else []
        dated = form_day.select_dated(chosen) or chosen  # before a typed day that is past, today dates none of them
        if not dated or not set(dated) <= set(old_work):
            return screen
        form_day = evolve(form_day, day=None)
        if ticked is None:
            past = [paper for paper in screen.papers if paper in screen.chosen or paper.key in old_work]
            ticked = _tick_ready(past, form_day)
        return cls(session, package, ticked, opened, form_day)

    @property
    def package(self) -> Package:
        """The package, with the form's day on the chosen papers."""
        return self.preview.package

    @property
    def waits(self) -> Mapping[PaperKey, Wait]:
        """The papers whose first day has not come."""
        return self.form_day.waits if self.form_day else {}

    @property
    def waiting(self) -> dict[Wait, list[StagePaper]]:
        """The due papers that are not ticked because they wait, the soonest first."""
        waiting: dict[Wait, list[StagePaper]] = {}
        for paper in self.papers:
            if paper.is_due and paper.key in self.waits and paper not in self.chosen:
                waiting.setdefault(self.waits[paper.key], []).append(paper)
        return dict(sorted(waiting.items()))

    @cached_property
    def papers(self) -> tuple[StagePaper, ...]:
        """The unissued papers, in the order of the procedure."""
        return list_stage_papers(self.session, self._package)

    @cached_property
    def chosen(self) -> tuple[StagePaper, ...]:
        """The ticked papers."""
        return choose_papers(self.papers, self.ticked)

    @property
    def stages(self) -> dict[str, list[StagePaper]]:
        """The unissued papers by the title of their stage."""
        stages: dict[str, list[StagePaper]] = {}
        for paper in self.papers:
            stages.setdefault(paper.stage, []).append(paper)
        return stages

    @cached_property
    def preview(self) -> SetPreview:
        """What the chosen papers lack, propose and contradict."""
        names = tuple(paper.state.id for paper in self.chosen)
        if self.form_day is None:
            return SetPreview(self.session, self._package, names)
        return SetPreview.on_day(self.session, self.form_day, names)

    @cached_property
    def blanks(self) -> StageBlanks:
        """What must still be typed or chosen for the chosen papers."""
        groups = self.package.office.profile.kelompok_kerja
        # With separated duties, assigning a working group is somebody's act.
        only_group = next(iter(groups)) if len(groups) == 1 and not self._is_separated else ""
        return StageBlanks(self.package, self.preview, only_group)

    @cached_property
    def inputs(self) -> StageInputs:
        """The inputs of its form, apart from `others`."""
        return StageInputs(self.package, self.preview, self.blanks, self.opened if len(self.chosen) == 1 else "")

    @cached_property
    def _is_separated(self) -> bool:
        """Whether the office has separated its officials' duties."""
        with self.session.open_access() as access:
            return access.separated

    @property
    def guesses(self) -> list[Shared[Proposal]]:
        """The guessed values of the chosen papers, except those that the form asks for outright."""
        asked = (*self.blanks.unstated, *self.blanks.asked_first)
        return [guess for guess in self.preview.guesses if guess.item.places[0] not in asked]

    @cached_property
    def presets(self) -> dict[str, str]:
        """What empty inputs are filled with: an inherited or neighbouring value, or the profile's only name.

        With separated duties, naming a working group is somebody's act.
        """
        presets = dict(self.blanks.inherited)
        sources = self.package.office.templates.definitions.form.prefilled
        for field in self.inputs.single:
            source = sources.get(strip_indexes(field.place))
            if source and not field.text and (text := value_at(self.package.stored.file, source)):
                presets[field.place] = str(text)
            names = list_suggestions(self.package.office.profile, field.place)
            if not field.text and len(names) == 1 and not self._is_separated:
                presets[field.place] = names[0]
        return presets

    @cached_property
    def parties(self) -> dict[str, tuple[Party, ...]]:
        """Suppliers of earlier packages to pick from, by the place of each bidder that has no name."""
        parties = {}
        for field in self.inputs.single:
            unnamed = _BIDDER_NAME.fullmatch(field.place)
            if unnamed and (known := Parties(self.session).search(unnamed["bidder"])):
                parties[unnamed["bidder"]] = known
        return parties

    def is_optional(self, place: str) -> bool:
        """Return whether the form says that an input may stay empty."""
        blanks = self.blanks
        if blanks.is_expected(place) or place in (*blanks.team, *blanks.copied, *self.inputs.remedies):
            return False
        if place.startswith("fakta."):
            return not self.package.regulation.fakta[strip_indexes(place).removeprefix("fakta.")].wajib
        if place in blanks.places:
            return True
        entry = entry_of(self.package, place)
        if entry is None or entry.required or entry.required_if is not None:
            return False
        return not (place.startswith("penyedia") and self.texts.get(place))  # a paper may need it, as an agreed price

    def is_premature(self, finding: Pemeriksaan) -> bool:
        """Return whether a finding is about a missing value, while the form still asks for others that may give it."""
        if finding.id == FALSE_PREMISE and self.blanks.unstated:  # it counts results that nobody has given yet
            return True
        if all(is_listed(place, "dihitung") for place in self.blanks.required):
            return False
        return any(map(self._is_awaited, finding.tempat))

    def _is_awaited(self, place: str) -> bool:
        if value_at(self.package.stored.file, place) is not None:
            return False
        if place in self.blanks.places:
            return True
        is_known = any(place in sheet.form.unstated for sheet in self.preview.sheets)
        return is_listed(place, "dihitung") and not is_known

    def list_remedies(self, check: str) -> list[Addable]:
        """Return the papers that can be added to settle a check's finding, except kinds that have a draft."""
        kinds = self.package.office.templates.definitions.papers.remedies.get(check, ())
        drafted = {paper.key.id for paper in self.papers}
        addable = [find_addable(self.package, kind) for kind in kinds if kind not in drafted]
        return list(filter(None, addable))

    @cached_property
    def fields(self) -> FieldList | None:
        """All that the chosen paper can read, if only one is chosen."""
        if len(self.chosen) != 1:
            return None
        return FieldList(self.package, self.chosen[0].state.id, self.opened)

    @property
    def opens_fields(self) -> bool:
        """Whether the place to show is among `fields`."""
        return self.fields is not None and any(section.holds(self.opened) for section in self.fields.sections)

    @cached_property
    def others(self) -> dict[str, Input]:
        """The inputs for those of `fields` that the form does not offer anyway, by place."""
        controls = self.fields.build_inputs(self.opened) if self.fields else {}
        return {place: control for place, control in controls.items() if place not in self.inputs.texts}

    @cached_property
    def texts(self) -> dict[str, str]:
        """What each input of the screen says before anything is typed, by place."""
        return self.inputs.texts | {place: field.text for place, field in self.others.items()}

    @property
    def opened_places(self) -> tuple[str, ...]:
        """The place to show, with the others of its proposal, such as the corrected price of every bidder."""
        proposals = (shared.item.places for shared in self.preview.proposals)
        return next((places for places in proposals if places[0] == self.opened), (self.opened,))

    def list_leftovers(self, typed: Iterable[str]) -> tuple[Input, ...]:
        """Return inputs for unsaved typing at places that the screen no longer offers."""
        return self.inputs.build_inputs(place for place in typed if place not in self.texts)


def _tick_ready(papers: Iterable[StagePaper], form_day: FormDay) -> list[str]:
    """A paper is not ticked before its first day, unless somebody has ticked it and saved a day for it."""
    waiting = form_day.waits.keys() - set(form_day.saved_papers)
    return [paper.state.id for paper in papers if paper.key not in waiting]
