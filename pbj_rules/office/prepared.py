"""The one preparation of a case, on every route to a paper: evaluate, plan its days, check."""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterable, Sequence
from contextlib import nullcontext
from copy import copy
from datetime import date
from functools import cached_property, partial
from operator import call
from os import PathLike
from typing import TYPE_CHECKING, Any, TypeVar

from attrs import evolve, field, frozen

from pbj_rules.errors import InputError
from pbj_rules.runtime.logs import log
from pbj_rules.runtime.tracking import Memo, Recall

if TYPE_CHECKING:  # imported where they are used: a command that only evaluates needs none of them
    from pbj_rules.documents.checks.values import CaseValues as CheckedValues
    from pbj_rules.documents.forms.form import Form
    from pbj_rules.documents.papers.checked_values import CheckedGraph
    from pbj_rules.documents.papers.contradicting import SkippedCheck
    from pbj_rules.documents.papers.draft_states import DraftState
    from pbj_rules.documents.papers.issuing import Original
    from pbj_rules.documents.papers.letters import NumberFunction, NumberSource
    from pbj_rules.documents.papers.paper import Paper
    from pbj_rules.documents.papers.production import Production
    from pbj_rules.documents.papers.profile import Profile
    from pbj_rules.documents.papers.rendering import BoundTemplate, Rendered
    from pbj_rules.documents.review.reviewing import Review
    from pbj_rules.documents.verification.by_case import CaseReference
    from pbj_rules.documents.verification.verifying import Verification
    from pbj_rules.engine.case.model import Case
    from pbj_rules.engine.regulation.model import Regulation
    from pbj_rules.engine.result import Pemeriksaan, Result
    from pbj_rules.office.edit_cache import EditCache
    from pbj_rules.office.issuing.stored import Authorize
    from pbj_rules.office.model import Office
    from pbj_rules.office.skipped_checks import SkippedChecks, StoredChecks


T = TypeVar("T")


@frozen(eq=False)
class PreparedCase:
    """The case ``typed``, evaluated, scheduled and checked by `Office.prepare`. Each step runs once, on first use."""

    office: Office = field(repr=False)
    typed: Case
    _evaluated: Result = field(repr=False)
    _cache: EditCache | None = field(default=None, kw_only=True, repr=False)
    _view: str = field(default="", kw_only=True, repr=False)
    _entered: Case | None = field(default=None, kw_only=True, repr=False)
    _stored: StoredChecks | None = field(default=None, kw_only=True, repr=False)  # of a closed package
    _confirmed: Collection[str] = field(default=(), kw_only=True, repr=False)

    @property
    def evaluated(self) -> Result:
        """The result without the checks."""
        return self._evaluated

    def with_values(
        self,
        case: Case,
        view: str,
        *,
        entered: Case | None = None,
        may_decide: bool = False,
        confirmed: Collection[str] = (),
    ) -> PreparedCase:
        """Return a view of the case with issued values written in. ``entered``: what of it was stated.

        It keeps the decisions of the case as entered; ``may_decide``: rules may read a value that differs.
        ``confirmed``: the places of the assumptions that issued papers confirmed.
        """
        result = self._evaluated
        if may_decide and self.decides_like(case):
            result = self.office.engine.evaluate(case, perbedaan=True)
        return evolve(self, typed=case, evaluated=result, view=view, entered=entered, confirmed=confirmed)

    def decides_like(self, case: Case) -> bool:
        """Return whether another state of the case takes the same way with the same decisions."""
        own, other = self._evaluated, self.office.engine.evaluate(case)
        return (own.jalur, [one.nilai for one in own.keputusan]) == (
            other.jalur,
            [one.nilai for one in other.keputusan],
        )

    def remember(self, question: Hashable, answer: Callable[..., T], *arguments: Any) -> T:
        """Return an answer that depends on nothing but ``question``, from an earlier revision if that had it."""
        return answer(*arguments) if self._cache is None else self._cache.remember(question, answer, *arguments)

    def recall_entered(self, context: object) -> Memo:
        """Return what earlier revisions found out about the case as entered, as far as it still holds."""
        return Memo() if self._cache is None else self._cache.advance("entered", (context, self.profile), self.typed)

    @cached_property
    def profile(self) -> Profile:
        """The office's profile, in which the case's unit is also found under a former name."""
        from pbj_rules.values.names import fold_name

        profile = self.office.profile
        units, name = profile.perangkat_daerah, profile.defaults.find_unit(self.typed.paket)
        if self.office.folder is None or not name or name in units:
            return profile
        if (unit := units.get(self.office.former_names.get(fold_name(name), ""))) is None:
            return profile
        return evolve(profile, perangkat_daerah={**units, unit.nama: evolve(unit, alias=(*unit.alias, name))})

    @cached_property
    def regulation(self) -> Regulation:
        """The regulation that decides the case."""
        return self.office.engine.ruling(self.typed).regulation

    @cached_property
    def case(self) -> Case:
        """The case with the days that its schedule gives."""
        if self._cache is None:
            return self.office.planned(self.typed, self._evaluated)
        return self._cache.plan(self._view, self.typed, self._evaluated, self.office._plan)

    @property
    def findings(self) -> tuple[Pemeriksaan, ...]:
        """The checks that fail on the values that the papers print, then the papers that contradict a decision."""
        return self._checked[0] + self._false_premises if self._stored is None else self._stored.failed

    @cached_property
    def _false_premises(self) -> tuple[Pemeriksaan, ...]:
        if not self.case.isian and not any(one.get("penawaran") for one in self.case.penyedia):
            return ()  # it only asks for decisions
        from pbj_rules.documents.papers.premises import find_false_premises

        return tuple(find_false_premises(self._graph, self.regulation))

    @property
    def unfilled_warnings(self) -> tuple[str, ...]:
        """A warning for each triggered paper that a final call without ``only`` skips."""
        return tuple(
            dict.fromkeys(
                f"naskah `{one.id}` ({one.title}) mencatat sebuah keputusan, tetapi tidak diterbitkan karena kasus "
                f"belum memuat `isian.{one.id}`; isilah bagian itu, lalu terbitkan lagi"
                for one in self.productions
                if one.is_unasked
            )
        )

    @cached_property
    def _checked(self) -> tuple[tuple[Pemeriksaan, ...], CheckedValues | None]:
        if not self.regulation.pemeriksaan:
            return (), None
        checks = self.office.checks(self.regulation)
        known = None
        found: list[Pemeriksaan] = []
        entered = self._entered or self.case  # what issuing only confirmed was not typed
        for roster, case in enumerate(self._staffed):
            recall = (
                None if self._cache is None or self._is_bare else partial(self._recall, ("checks", roster), entered)
            )
            known = checks.collect_values(case, self._reader, entered, recall)
            found += [one for one in checks.failed(case, known) if one not in found]
        return tuple(found), known

    def _recall(self, step: Hashable, *derived: Case) -> Memo:
        """Return the results of a step that the last revision left, and that this one does not change."""
        if self._cache is None:
            return Memo()
        papers = [(one.id, one.number) for one in self.productions]
        context = (self.profile, self.office.templates.fields, self._evaluated, papers)
        return self._cache.advance((self._view, step), context, self.case, *derived)

    @cached_property
    def _staffed(self) -> tuple[Case, ...]:
        """`_printed` once for each set of officials that its papers name."""
        from pbj_rules.engine.case.terms import has_terms, list_rosters

        case = self._printed
        if not any(has_terms(role, given) for role, given in case.pejabat.items()):
            return (case,)
        from pbj_rules.documents.fields.typed_papers import TypedPapers

        typed = TypedPapers(case, self.office.templates.fields)
        days = [day for one in self.productions if (day := typed.get_date(one.id, one.number))]
        return tuple(evolve(case, pejabat=one) for one in list_rosters(case.pejabat, days or [case.tanggal]))

    @cached_property
    def result(self) -> Result:
        """The result with ``perbedaan`` and ``pemeriksaan``, as `pbj run` gives it."""
        result = self._evaluated
        if result.perbedaan is None and result.versi == self._current.versi:
            result = evolve(result, perbedaan=self._current.perbedaan)
        return self.add_checks(result)

    def add_checks(self, result: Result) -> Result:
        """Return a result with the failed checks, and with a warning of those that the templates cannot serve."""
        result, warnings = evolve(result, pemeriksaan=self.findings), self.case.doubts
        if self._stored is None and (dropped := self.office.checks(self.regulation).dropped):
            warnings += (
                f"folder templat tidak memuat isian atau rumus yang diperlukan {len(dropped)} pemeriksaan, jadi itu "
                f"tidak dijalankan seluruhnya: {', '.join(dropped)}; mutakhirkan folder itu dengan `pbj upgrade`",
            )
        added = [one for one in warnings if one not in result.peringatan]
        return evolve(result, peringatan=(*result.peringatan, *added)) if added else result

    @cached_property
    def productions(self) -> tuple[Production, ...]:
        """The papers that the case produces, in order."""
        from pbj_rules.documents.papers.production import productions

        templates = self.office.templates
        recall: Recall = call if self._cache is None else partial(self._cache.recall, self._view)
        return productions(self._evaluated, templates.fields, frozenset(templates.files), self.case.isian, recall)

    @cached_property
    def drafts(self) -> tuple[Rendered, ...]:
        """Every draft with its template and values. Raises InputError."""
        return self.render_drafts(None)

    def render_drafts(self, only: Iterable[str] | None) -> tuple[Rendered, ...]:
        """Return some drafts, named as in `render`, with their templates and values. Raises InputError."""
        from pbj_rules.documents.papers.rendering import rendered_papers

        return rendered_papers(self.case, self._evaluated, self.profile, only=only, confirmed=self._confirmed)

    @cached_property
    def draft_states(self) -> tuple[DraftState, ...]:
        """What each draft lacks and proposes. Raises InputError."""
        from pbj_rules.documents.papers.draft_states import DraftInputs, list_draft_states

        inputs, memo = DraftInputs(self.case, self.profile, self.productions), Memo()
        if self._cache is not None:
            context = self.profile, self.office.templates.fields
            memo = self._cache.advance((self._view, "drafts"), context, self.case, outer=inputs)
        return list_draft_states(inputs, memo, self._confirmed)

    def validate(self) -> None:
        """Raise InputError for what would stop every paper, such as two bidders of one rank. Nothing is rendered."""
        _ = self.result
        papers = self.productions
        if not papers:
            return
        problems = self._parties.get("problems", lambda: self._graph.graph.build_context(papers[0], ()).problems)
        if problems:
            raise InputError(problems)

    def render(
        self,
        only: Iterable[str] | None = None,
        final: bool = False,
        numbers: NumberSource | NumberFunction | None = None,
    ) -> tuple[Paper, ...]:
        """Return the Word papers. No file is written, but final papers and their numbers are stored.

        Args:
            only: Paper ids: ``sppbj`` selects all of that kind, ``sppbj.2`` the second.
            final: Issue numbered papers instead of drafts. A paper issued before is returned unchanged.
                Without ``only``, a triggered paper that has no ``isian`` is skipped: see `unfilled_warnings`.
            numbers: A register to use in place of the office's store.

        Raises:
            InputError: A paper cannot be rendered, or a final one has a blank or fails a blocking check.
        """
        from pbj_rules.documents.papers.letters import source_of

        if not final:
            papers = tuple(one.paper for one in self.render_drafts(only))
            log("drafts made: %s", ", ".join(one.id for one in papers))
            return papers
        own = self.office.numbering(final=numbers is None, cases=[self.typed.kasus])
        with own if numbers is None else nullcontext(source_of(numbers)) as source:
            papers = self.issue(only, source)
        warnings = [f"Peringatan: {one}" for one in self.unfilled_warnings] if only is None else []
        if named := ", ".join(one.id for one in papers if one.nilai_contoh):
            warnings.append(f"Naskah jadi memuat nilai contoh (Paper.nilai_contoh): {named}")
        for warning in warnings:
            import logging  # commands start without it

            logging.getLogger("pbj_rules").warning("%s", warning)
        return papers

    def issue(
        self,
        only: Iterable[str] | None,
        numbers: NumberSource | None,
        originals: Sequence[Original] = (),
        *,
        today: date | None = None,
        authorize: Authorize | None = None,
    ) -> tuple[Paper, ...]:
        """Return final papers numbered by a register that is already open; without one the case states the numbers.

        ``today``, by default the office's, decides only whether ``catatan`` warns of a date in the future.
        A package of that store issues its own papers, and records them as ``authorize`` says.
        """
        from pbj_rules.office.issuing.consent import Caller, Consent
        from pbj_rules.office.issuing.gate import Request, issue

        names = [only] if isinstance(only, str) else None if only is None else list(only)
        day = today or self.office.now().date()
        request = Request(names, Consent(Caller.LIBRARY), day, originals=originals, authorize=authorize)
        return tuple(issue(self, numbers, request).values())

    def refresh(self) -> PreparedCase:
        """Return the case to issue from: without cached checks, or a result that is outdated or another case's.

        A result of this case by other rules stands: the caller chose that engine, and we cannot run it.
        """
        given, current = self._evaluated, self._current
        same_case = (given.kasus, given.sop, given.regulasi) == (current.kasus, current.sop, current.regulasi)
        if given != current and not (same_case and given.versi.aturan != current.versi.aturan):
            return PreparedCase(self.office, self.typed, current)
        return self if self._cache is None else evolve(self, cache=None)

    def issue_as_is(
        self, only: Iterable[str] | None, numbers: NumberSource | None, originals: Sequence[Original]
    ) -> dict[tuple[str, int], Paper]:
        """Return final papers of exactly this view of the case, by id and position. Only the gate calls it."""
        from pbj_rules.documents.papers.rendering import rendered_papers

        made = rendered_papers(
            self.case,
            self.result,
            self.profile,
            only=only,
            final=True,
            numbers=numbers,
            originals=originals,
            entered=self._entered or self.typed,
            confirmed=self._confirmed,
        )
        papers = {}
        for one in made:
            examples = self.profile.examples.search_file(one.paper.content)
            paper = evolve(one.paper, tanggal=one.day, tak_terperiksa=self.find_skipped(one), nilai_contoh=examples)
            papers[one.production.id, one.production.number] = paper
        return papers

    def find_examples(self, paper: str | Rendered) -> tuple[str, ...]:
        """Return the shipped example's fictitious values that a paper would print. Ask before issuing it."""
        drafts = self.render_drafts([paper]) if isinstance(paper, str) else (paper,)
        return self.profile.examples.search_markup(
            " ".join(xml.decode() for one in drafts for xml in one.parts.values())
        )

    def find_skipped(
        self, paper: str | Rendered | BoundTemplate | DraftState, blanks: tuple[str, ...] | None = None
    ) -> tuple[SkippedCheck, ...]:
        """Return the blocking checks on a paper that cannot run, as issuing it now would report them.

        ``blanks``: the `Form.lacks` of a form whose draft is given, which spares printing it again.
        """
        from pbj_rules.documents.papers.contradicting import match_printed
        from pbj_rules.documents.papers.rendering import BoundTemplate, Rendered, ready_paper

        made = ready_paper(self.case, self._evaluated, self.profile, paper) if isinstance(paper, str) else paper
        if self._stored is not None:
            return self._stored.skipped.get(f"{made.production.id}.{made.production.number}", ())
        templates = self.profile.templates
        is_printed = (
            match_printed(made.production, made.compiled, templates) if isinstance(made, Rendered) else made.is_printed
        )
        if not isinstance(paper, BoundTemplate):
            skipped = self._skipped if isinstance(made, Rendered | BoundTemplate) else self._skipped_in_drafts
            return skipped.find(made.production, is_printed)
        # A form asks about its paper alone, after every change. An edited template may print other names.
        names = {name for part in made.compiled.parts for site in part.sites for name in site}
        key = " ".join((made.production.id, str(made.production.number), *sorted(names)))
        skipped = self._collect_skipped(is_printed, key)
        if blanks is not None:
            skipped.set_blanks(made.production, blanks)
        return skipped.find(made.production, is_printed)

    def form(self, paper: str) -> Form:
        """Return a paper, named as in `render`, as a form. Raises InputError if the case does not produce it."""
        from pbj_rules.documents.forms.form import form_of
        from pbj_rules.documents.papers.printed_values import drop_confirmed

        form = form_of(self.case, self.result, self.profile, self.regulation, paper, self.productions)
        return evolve(form, proposals=drop_confirmed(form.proposals, self._confirmed)) if self._confirmed else form

    def review(self) -> tuple[Review, ...]:
        """Return the review draft of every paper."""
        return self.reference.reviews

    def verify(self, file: str | PathLike[str] | bytes) -> Verification:
        """Compare a Word file with what the office issued, else with what the case makes now."""
        return self.office.verify(file, self.read_register())

    @cached_property
    def reference(self) -> CaseReference:
        """The reference that builds the review sheet and finds changes since it was signed."""
        from pbj_rules.documents.verification.by_case import CaseReference

        return CaseReference(self.case, self.result, self.profile, self.regulation)

    def read_register(self) -> CaseReference:
        """Return `reference` with the numbers that the office has given until now."""
        if not self.office.keeps_numbers:
            return self.reference
        current = (one for one in self.office.numbers() if not one.letter.ended_round)
        return evolve(self.reference, register={one.letter: str(one.number) for one in current})

    @cached_property
    def _skipped(self) -> SkippedChecks:
        return self._collect_skipped(None)

    @cached_property
    def _skipped_in_drafts(self) -> SkippedChecks:
        return evolve(self._skipped, blanks={at: one.kosong for at, one in enumerate(self.draft_states)})

    def _collect_skipped(self, wanted: Callable[[str], bool] | None, key: Hashable = None) -> SkippedChecks:
        from pbj_rules.office.skipped_checks import SkippedChecks

        checks, (*earlier, latest) = self.office.checks(self.regulation), self._staffed
        reader, known = self._reader, copy(self._checked[1])
        if reader is not None and (unproposed := reader.hide_proposed_events()) is not None:
            reader = unproposed
            known = checks.collect_values(latest, reader, self.case, partial(self._recall, "events"))
        undecided = checks.find_undecided(latest, known, wanted, key)
        for case in earlier:
            undecided += checks.find_undecided(case, checks.collect_values(case, reader, self.case), wanted)
        papers, failed = self.productions, self.findings
        dropped = checks.find_dropped(latest)
        return SkippedChecks(
            undecided, self.case, self._evaluated, self.profile, self.regulation, papers, failed, dropped=dropped
        )

    @cached_property
    def _current(self) -> Result:
        return self.office.engine.evaluate(self.typed, perbedaan=True)

    @property
    def _reader(self) -> CheckedGraph | None:
        return None if self._is_bare or not self._printed.isian else self._graph

    @cached_property
    def _graph(self) -> CheckedGraph:
        """For checks and validation. Rendering has a graph of its own, as it counts the blanks that it meets."""
        from pbj_rules.documents.papers.checked_values import CheckedGraph
        from pbj_rules.documents.papers.graph import ValueGraph

        return CheckedGraph(ValueGraph(self.case, self.profile, None, self.productions, memo=self._parties))

    @cached_property
    def _parties(self) -> Memo:
        return self._recall("parties")

    @property
    def _is_bare(self) -> bool:
        """Whether the case only asks the shipped example for decisions."""
        has_bids = any(one.get("penawaran") for one in self.case.penyedia)
        return not self.case.isian and not has_bids and self.office.is_example

    @cached_property
    def _printed(self) -> Case:
        """The case as checks see it: with all its papers, and the profile's officials."""
        case = self.case
        has_papers = any(paper.templat for paper in self._evaluated.dokumen)
        if not has_papers and not case.isian and not any(one.get("penawaran") for one in case.penyedia):
            return case
        defaults, reached = self.office.defaults, {paper.id for paper in self._evaluated.dokumen}
        if not self._is_bare:
            return self._graph.outline(reached)
        # A case that only asks for decisions gives the shipped papers nothing to compute with. Taking the wordings as
        # they stand spares start-up and batches the profile and a context for every paper.
        compared = self.office.checks(self.regulation).compared_entries
        usual = defaults.list_usual_entries(
            case, {paper: compared.get(paper, ()) for paper in sorted(reached) if paper in self.office.templates.files}
        )
        return defaults.complete_case(evolve(case, isian=usual))
