"""What somebody must see before several papers are issued together. Each item stands once, with its papers."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping
from datetime import date
from functools import cached_property
from hashlib import sha256
from itertools import cycle
from typing import Any, Final, Generic, TypeVar

from attrs import evolve, field, frozen

from pbj_rules.app.editor.confirmations import Proposal
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.repeats import NumberForecast
from pbj_rules.app.permissions.access import Access
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.stage_forms.form_day import FormDay, Wait, warns_of_day_off
from pbj_rules.app.workflow.tables import apply_values
from pbj_rules.documents.fields.levels import Level
from pbj_rules.documents.guards.texts import list_invalid
from pbj_rules.documents.papers.contradicting import SkippedCheck
from pbj_rules.documents.papers.printed_values import index_place, read_place
from pbj_rules.engine.case.model import FirmDay
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.errors import InputError
from pbj_rules.inputs.paper_keys import PaperKey, find_paper
from pbj_rules.inputs.places import value_at
from pbj_rules.office.issuing.doubts import DATE, Candidate, Doubt, Subject, Viewer
from pbj_rules.office.issuing.finders.listing import list_doubts
from pbj_rules.office.issuing.refusal import list_questions
from pbj_rules.values.formatting import tanggal_panjang

_T = TypeVar("_T")
_ROW: Final = re.compile(r"isian\.[^.]+\.[^\[]+\[[0-9]+\]")


@frozen
class Shared(Generic[_T]):
    """An item, and the names of the papers that have it."""

    item: _T
    papers: tuple[str, ...]


@frozen
class Amount:
    """A sum of money that a paper computes and prints."""

    title: str
    text: str


@frozen
class SetPreview:
    """The drafts among ``papers``, named as for `--only`. Raises InputError for one that the package lacks."""

    session: Session
    package: Package
    papers: tuple[str, ...]
    _opened: Sheet | None = field(default=None, kw_only=True)
    _line: int | None = field(default=None, kw_only=True)  # the plan line of a purchase that is not stored yet
    form_day: FormDay | None = field(default=None, kw_only=True)

    @classmethod
    def on_day(
        cls, session: Session, form_day: FormDay, papers: tuple[str, ...], undated: Sheet | None = None
    ) -> SetPreview:
        """Return the preview of papers that get a form's day. ``undated``: the only one, if it is rendered already."""
        dates = form_day.plan_dates([PaperKey.from_name(name) for name in papers])
        package = form_day.package.with_days(dates, apply_values)
        return cls(session, package, papers, opened=None if dates else undated, form_day=form_day)

    @classmethod
    def of_sheet(cls, session: Session, sheet: Sheet) -> SetPreview:
        """Return the preview of one paper, without rendering it again."""
        return cls(session, sheet.package, (sheet.name,), opened=sheet)

    @cached_property
    def sheets(self) -> tuple[Sheet, ...]:
        """The papers that are not issued yet."""
        sheets = [self._opened] if self._opened else [Sheet(self.package, name) for name in self.papers]
        return tuple(one for one in sheets if one.issued is None)

    @cached_property
    def blanks(self) -> tuple[Shared[str], ...]:
        """The places that must be filled in, whichever paper they belong to."""

        def list_places(sheet: Sheet) -> Iterable[str]:
            unmarked = (at for at in sheet.form.lacks if at in sheet.form.values)  # such as an outside paper's number
            return (at for at in (*sheet.blanks, *sheet.elsewhere, *unmarked) if not self._find_numbered(at))

        return self._merge(list_places)

    @cached_property
    def awaited(self) -> tuple[Shared[str], ...]:
        """The papers outside the set that must be issued first, as it cites their numbers."""
        own = set(map(PaperKey.from_name, self.papers))
        cited = self._merge(lambda one: filter(None, map(self._find_numbered, one.form.lacks)))
        return tuple(one for one in cited if PaperKey.from_name(one.item) not in own)

    @cached_property
    def proposals(self) -> tuple[Shared[Proposal], ...]:
        """The values that nobody typed, and that issuing confirms."""
        return self._merge(lambda one: one.proposals)

    @property
    def guesses(self) -> list[Shared[Proposal]]:
        """The proposals that a person is asked about, the weighty ones first."""
        guesses = [one for one in self.proposals if one.item.is_guess]
        return sorted(guesses, key=lambda one: not one.item.is_weighty)

    @property
    def computed(self) -> list[Shared[Proposal]]:
        """The proposals that follow from other values, or were confirmed before."""
        return [one for one in self.proposals if not one.item.is_guess]

    @property
    def number_forms(self) -> dict[str, str]:
        """What the number of each paper will look like, as it cannot be changed once issued."""
        return {one.name: one.number_form for one in self.sheets if one.number_form.strip("…")}

    @cached_property
    def amounts(self) -> tuple[Shared[Amount], ...]:
        """The computed sums of money, such as totals and taxes."""

        def list_totals(sheet: Sheet) -> Iterable[Amount]:
            count = Counter(title for title, _ in sheet.form.amounts)  # a column has one title for many amounts
            return (Amount(title, text) for title, text in sheet.form.amounts if count[title] == 1)

        return self._merge(list_totals)

    @cached_property
    def _all_findings(self) -> list[Pemeriksaan]:
        return [finding for sheet in self.sheets for finding in sheet.form.findings]

    @cached_property
    def findings(self) -> tuple[Shared[Pemeriksaan], ...]:
        """The failed checks. One that is `salah` and has no ``alasan`` stops the issue."""
        shown = self.select_shown(self._all_findings)
        worded = self._merge(lambda sheet: [(finding.id, finding.pesan) for finding in sheet.form.findings])
        papers = {shared.item: shared.papers for shared in worded}
        return tuple(Shared(finding, papers[finding.id, finding.pesan]) for finding in shown)

    @cached_property
    def errors(self) -> list[Pemeriksaan]:
        """The blocking findings, also those that `findings` leaves out for now."""
        return [finding for finding in self._all_findings if finding.tingkat == "salah"]

    def select_shown(self, findings: Iterable[Pemeriksaan]) -> list[Pemeriksaan]:
        """Return one finding for each problem, unless `day_doubts` tells of it."""
        shown = self.package.bound.merge_findings(findings)
        day = self.form_day.day if self.form_day and self.dated else None
        return [finding for finding in shown if not warns_of_day_off(self.package, finding, day)]

    @cached_property
    def invalid(self) -> dict[str, str]:
        """What is wrong with each text that was given and cannot be meant, by its place."""
        return list_invalid(shared.item for shared in self.findings)

    @cached_property
    def skipped(self) -> tuple[Shared[SkippedCheck], ...]:
        """The blocking checks that cannot run on its complete papers, unless a finding says what they lack."""
        doubted = {index_place(place) for shared in self.findings for place in shared.item.tempat}
        skipped = self._merge(lambda sheet: sheet.skipped, lambda check: check.id)
        return tuple(shared for shared in skipped if not doubted.issuperset(map(index_place, shared.item.kurang)))

    @cached_property
    def dated(self) -> tuple[str, ...]:
        """The papers that bear the form's day."""
        if self.form_day is None or self.form_day.day is None:
            return ()
        names = {PaperKey.from_name(sheet.name): sheet.name for sheet in self.sheets}
        return tuple(names[paper] for paper in self.form_day.select_dated(names))

    def is_dated_at(self, place: str) -> bool:
        """Return whether the date at a place is the form's day."""
        return find_paper(place, "tanggal") in [PaperKey.from_name(name) for name in self.dated]

    @property
    def wait(self) -> Wait | None:
        """What its first paper waits for."""
        return self.form_day.waits.get(PaperKey.from_name(self.papers[0])) if self.form_day and self.papers else None

    @cached_property
    def _early_errors(self) -> list[Pemeriksaan]:
        """The blocking findings that say only that a paper did not wait."""
        return [error for error in self.errors if self._compares_waiting_day(error)]

    def _compares_waiting_day(self, finding: Pemeriksaan) -> bool:
        """Return whether a finding is about nothing but dates, one of them that of a paper which waits."""
        waiting = self.form_day.waits if self.form_day else {}
        if not any(find_paper(place, "tanggal") in waiting for place in finding.tempat):
            return False
        case = self.package.bound.case
        return all(place.startswith("isian.") and _is_day(read_place(case, place)) for place in finding.tempat)

    @property
    def early_checks(self) -> list[str]:
        """The ids of those that still lack a reason. Going ahead early is one decision, so one reason serves all."""
        return list(dict.fromkeys(error.id for error in self._early_errors if not error.alasan))

    @cached_property
    def day_doubts(self) -> tuple[Doubt, ...]:
        """The notes about the form's day, of which the gate knows nothing."""
        if self.form_day is None:
            return ()
        faulted = {find_paper(place, "tanggal") for error in self._early_errors for place in error.tempat}
        return (*self.form_day.list_doubts(self.dated, faulted), *self._doubt_unused_day(self.form_day))

    def _doubt_unused_day(self, form_day: FormDay) -> Iterator[Doubt]:
        """A paper's own page issues at once, so it must say when it passes over a day that was typed in the box."""
        draft, unused = self._opened.form.draft if self._opened else None, form_day.day
        if draft is None or self.dated or unused is None or unused == form_day.today:
            return
        day = draft.context["tanggal"]
        if isinstance(day, date) and day != unused:
            text = (
                f"bertanggal {tanggal_panjang(day)} menurut tanggal lain yang diketik, bukan {tanggal_panjang(unused)}"
            )
            yield Doubt(DATE, text, self.papers, day=day.isoformat(), level=Level.NOTE)

    @property
    def has_typed_dates(self) -> bool:
        """Whether the box has nothing to date, as somebody has dated every paper elsewhere."""
        papers = map(PaperKey.from_name, self.papers)
        return self.form_day is not None and all(map(self.form_day.has_typed_date, papers))

    @cached_property
    def backdated(self) -> dict[date, list[str]]:
        """The new papers that get a past day which nobody typed, by that day."""
        today, package = self.session.now().date(), self.package
        papers: dict[date, list[str]] = {}
        for sheet in self.sheets:
            day = sheet.form.draft.context["tanggal"] if sheet.form.draft else None
            is_typed = isinstance(day, FirmDay) or value_at(package.stored.file, _locate_day(sheet)) is not None
            is_new = PaperKey.from_name(sheet.name) not in package.issued
            if isinstance(day, date) and day < today and is_new and not is_typed:
                papers.setdefault(day, []).append(sheet.name)
        return dict(sorted(papers.items()))

    @cached_property
    def doubts(self) -> tuple[Doubt, ...]:
        """The gate's doubts and `day_doubts`. A page has its own places for errors and for the case's notes."""
        return (*filter(_needs_telling, self._gate_doubts), *self.day_doubts)

    @cached_property
    def _gate_doubts(self) -> tuple[Doubt, ...]:
        """The doubts that the gate would raise if the papers were issued now."""
        if not self.sheets:
            return ()
        stored, today = self.package.stored, self.session.now().date()
        with self.session.open_access() as access:
            kept = access.kept
            forecasts = {sheet.prepared: NumberForecast(sheet.prepared, kept) for sheet in self.sheets}
            papers = [_describe_draft(sheet, forecasts[sheet.prepared]) for sheet in self.sheets]
            line = self._line or kept.purchases.get_line(stored.id)
            if self.package.withheld:  # the amount may follow from a secret; the gate tells whoever may issue
                line = None
            viewer = build_viewer(access, self.package)
            load_content = kept.numbers.content_of
            subject = Subject(
                self.package.binding, papers, today, kept, stored, line, viewer, load_content=load_content
            )
            return list_doubts(subject)

    @property
    def stops(self) -> list[Doubt]:
        """The doubts that no answer lifts."""
        return [doubt for doubt in self.doubts if doubt.level is Level.STOP]

    @cached_property
    def questions(self) -> list[Doubt]:
        """One doubt for each question that has no answer yet."""
        worded = dict(zip(self.package.doubts, self.package.shown_doubts, strict=True))  # without raw places
        questions = list_questions(self._gate_doubts)
        return [_reword(doubt, worded) for doubt in questions]

    @property
    def notes(self) -> list[Doubt]:
        """The doubts that only tell."""
        return [doubt for doubt in self.doubts if doubt.level is Level.NOTE]

    def is_asked(self, finding: Pemeriksaan) -> bool:
        """Return whether one of `questions` has the words of a finding."""
        return any(finding.pesan.removesuffix(".") in doubt.text for doubt in self.questions)

    @cached_property
    def marks(self) -> frozenset[str]:
        """A short digest of each proposal, amount, finding and doubt, for a page to say what it showed."""
        shared: list[Shared[Any]] = [*self.proposals, *self.amounts, *self.findings]
        return list_marks(*(one.item for one in shared), *self.doubts)

    def _merge(
        self, list_items: Callable[[Sheet], Iterable[_T]], key: Callable[[_T], Hashable] = lambda one: one
    ) -> tuple[Shared[_T], ...]:
        found: dict[Hashable, tuple[_T, dict[str, None]]] = {}
        for sheet in self.sheets:
            for item in list_items(sheet):
                found.setdefault(key(item), (item, {}))[1][sheet.name] = None
        return tuple(Shared(item, tuple(papers)) for item, papers in found.values())

    def _find_numbered(self, place: str) -> str:
        """Return the paper that gets this number when it is issued; else an empty text."""
        key = find_paper(place, "nomor")
        return next((name for name, one in self.package.produced.items() if one.key == key), "")


def build_viewer(access: Access, package: Package) -> Viewer:
    """Return what the doubts about a package may tell a caller."""
    viewer, visible = access.build_viewer(package.stored), package if package.withheld else access.view(package)
    if not visible.withheld:
        return viewer
    return evolve(viewer, shows=lambda finding: any(seen.pesan == finding.pesan for seen in visible.findings))


def _reword(doubt: Doubt, worded: Mapping[str, str]) -> Doubt:
    shown = worded.get(doubt.source.pesan) if doubt.source else None
    return doubt if shown is None else evolve(doubt, text=shown.removesuffix("."))


def _needs_telling(doubt: Doubt) -> bool:
    if doubt.level is Level.NOTE:
        return doubt.source is None or (doubt.finding is None and doubt.source.is_noted)
    finding = doubt.finding
    return finding is None or finding.tingkat != "salah" or finding.is_certain or bool(doubt.remedy)


def list_marks(*items: object) -> frozenset[str]:
    """Return the digests that stand for what a page shows.

    A proposed table has one for each cell, as its other cells are no news once somebody types one.
    """
    shown: list[object] = []
    for item in items:
        if isinstance(item, Proposal):
            for position, (place, text) in enumerate(zip(cycle(item.places), item.texts), 1):
                shown += [(_locate_row(place, position), cell) for cell in text.split(" · ")]
        elif isinstance(item, Pemeriksaan):
            shown.append(item.pesan)
        elif isinstance(item, Doubt):
            shown.append(item.text)
        else:
            shown.append(item)
    return frozenset(sha256(repr(one).encode()).hexdigest()[:10] for one in shown)


def join_marks(marks: Iterable[str]) -> str:
    """Return one word for many marks, for a page that does not point out which of them are new."""
    return sha256(" ".join(sorted(marks)).encode()).hexdigest()[:24]


def require_shown(marks: Iterable[str], shown: str) -> None:
    """Raise InputError unless a page showed exactly these marks. ``shown``: what it sent of `join_marks`."""
    if join_marks(marks) != shown:
        message = "ada yang berubah sejak terakhir ditampilkan; periksa lagi, lalu terbitkan"
        raise InputError.of(message, kode="sudah-berubah")


def _is_day(value: Any) -> bool:
    """A day that a formula or the timeline gives is not in the case."""
    return value is None or isinstance(value, date)


def _locate_day(sheet: Sheet) -> str:
    draft = sheet.form.draft
    assert draft is not None  # a preview has no issued paper
    return draft.values.typed.locate_entry(*PaperKey.from_name(sheet.name), "tanggal")


def _describe_draft(sheet: Sheet, forecast: NumberForecast) -> Candidate:
    form = sheet.form
    assert form.draft is not None  # a preview has no issued paper
    number_doubt = forecast.question_number(form.draft)
    return Candidate(form.draft, sheet.name, tuple(form.unstated), number_doubt, form.unchosen, form.sources)


def _locate_row(place: str, position: int) -> str:
    """Return the row of a cell, or a table's row at a position."""
    found = _ROW.match(place := index_place(place))
    return found[0] if found else f"{place}[{position}]"
