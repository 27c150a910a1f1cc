"""The steps of a plan: carry the case on to its end, choose the first day, lay out the rows, and settle them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import cache
from operator import call
from typing import Any, Final, NamedTuple

from attrs import evolve

from pbj_rules.documents.schedule.anchors import find_start
from pbj_rules.documents.schedule.planning.known_days import collect_paper_days, collect_passed_on
from pbj_rules.documents.schedule.planning.model import Givens, Planned, Progress, Terms
from pbj_rules.documents.schedule.planning.settling import list_after_work, list_stage_warnings, settle_stages
from pbj_rules.documents.schedule.planning.walk import lay_rows
from pbj_rules.documents.schedule.stages import Dianggap, Schedule, Tahap
from pbj_rules.documents.schedule.usual_way import carried_on, evaluate_under
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.fallbacks import trim_case
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.calendar import Calendar
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Result
from pbj_rules.runtime.rule_caches import cache_with_rules
from pbj_rules.runtime.tracking import Recall

__all__ = ["plan_rows"]

_KEPT: Final = 200  # schedules


class _Course(NamedTuple):
    """A case under its law: its result ``so_far``, and the ``whole`` one, by the ``assumed`` usual answers."""

    case: Case
    regulation: Regulation
    so_far: Result
    whole: Result
    assumed: tuple[Dianggap, ...] = ()


class _Layout(NamedTuple):
    """The rows of a plan, and the warnings about its first day."""

    progress: Progress
    warnings: tuple[str, ...] = ()


def plan_rows(
    engine: Engine, calendar: Calendar, case: Case, result: Result | None, givens: Givens, recall: Recall = call
) -> Planned:
    """Return the days of every row of a case, assuming the usual answers to questions that are still open.

    ``result``: the case's result, or None to evaluate it here. ``recall``: may return an earlier plan for equal input.
    """
    days = {paper: _keep_days(entry) for paper, entry in case.isian.items() if entry is not None}
    cacheable_case = evolve(
        case.ruled, isian=days
    ).copy()  # it becomes a cache's key, and the caller may change its own
    return recall(_plan_case, repr(days), engine, calendar, cacheable_case, result, givens)


def _keep_days(entry: Any) -> Any:
    """Return a paper's entry, or a list of them, with only its dates and whole numbers; None for anything else.

    A plan reads nothing more, so typing a text finds the same plan in the cache.
    """
    if isinstance(entry, Mapping):
        return {key: value for key, value in entry.items() if isinstance(value, date | int)}
    if isinstance(entry, list | tuple):
        return [_keep_days(copy) for copy in entry]
    return None


@cache_with_rules(_KEPT)
def _plan_case(
    _days: str,  # the versions of a case share one hash, so a lookup would compare them all
    engine: Engine,
    calendar: Calendar,
    case: Case,
    result: Result | None,
    givens: Givens,
) -> Planned:
    """Plan a case. Cached, as people type many texts in papers for each day."""
    course = _find_course(engine, case, result)
    terms = _collect_terms(course, calendar, givens)
    if givens.start is not None:
        layout = _Layout(lay_rows(terms.start_on(givens.start)))
    elif _wants_proposals(case):
        layout = _lay_from_best_start(terms)
    else:
        layout = _Layout(lay_rows(terms))
    return _build_plan(terms, layout, course.assumed)


def _wants_proposals(case: Case) -> bool:
    return case.isian.get("jadwal") is not None


def _find_course(engine: Engine, case: Case, result: Result | None) -> _Course:
    """Return a case's result so far, and its result to the end if open questions get their usual answers.

    The case is evaluated here if no ``result`` is given, or if it is still undecided which law applies.
    """
    ruling = engine.ruling(case)
    regulation = ruling.regulation
    case = evolve(case, regulasi=regulation.id)
    if result is None or ruling.menunggu is not None:
        result = engine.evaluate(case)
    if not result.menunggu:
        return _Course(case, regulation, so_far=result, whole=result)
    program = engine.choose_program(case)
    answered, assumed = carried_on(program, trim_case(case, regulation))
    whole = evaluate_under(engine, program, answered)
    return _Course(case, regulation, so_far=result, whole=whole, assumed=assumed)


def _collect_terms(course: _Course, calendar: Calendar, givens: Givens) -> Terms:
    """Return the fixed inputs of a plan that starts on the case's own date.

    If the case wants proposed dates (it has `isian.jadwal`), papers of rows that it has not reached count too.
    """
    if _wants_proposals(course.case):
        # Otherwise the proposed dates would jump once the case reaches a paper that was dated in advance.
        paper_days = collect_paper_days(course.case, course.whole, course.regulation, course.whole.jalur)
    else:
        paper_days = collect_paper_days(course.case, course.so_far, course.regulation, ())
    is_begun_earlier = any(min(days) < course.case.tanggal for days in paper_days.values())
    return Terms(
        regulation=course.regulation,
        calendar=calendar,
        case=course.case,
        result=course.whole,
        calling=frozenset(step.baris for step in course.whole.jejak if step.jenis == "panggil"),
        reached=len(course.so_far.jalur),
        is_waiting=bool(course.so_far.menunggu),
        paper_days=paper_days,
        passed_on=collect_passed_on(course.case, course.whole),
        first_day=None if is_begun_earlier else course.case.tanggal,
        tables=dict(givens.tables),
        changes=dict(givens.changes),
        held=dict(givens.held),
        waived=givens.waived,
        execution=givens.execution,
    )


def _lay_from_best_start(terms: Terms) -> _Layout:
    """Lay out the rows from a start that suits the first date the case states (its anchor).

    Without such a date, start no earlier than the budget year. Warn if the start is moved to that year or is after it.
    A start from which a legal period is counted stays where it is.
    """
    year = terms.case.paket.get("tahun_anggaran")
    progress = lay_rows(terms)
    anchor = progress.anchor
    if anchor is not None and not anchor.fits and not _counts_from_start(terms, progress):
        progress = lay_rows(terms.start_on(_find_timely_start(terms, anchor.late)))
    elif anchor is None and year and progress.start.year < year and not _counts_from_start(terms, progress):
        return _lay_from_new_year(terms, year)
    if year and progress.start.year > year:
        return _Layout(progress, (f"jadwal dimulai sesudah Tahun Anggaran {year}; ketik tanggal naskah pertamanya",))
    return _Layout(progress)


def _counts_from_start(terms: Terms, progress: Progress) -> bool:
    """Return whether another start would move a legal period that no paper's date could hold in place.

    Such a period runs from the case's first day, or from a row without papers that precedes every stated date.
    """
    if terms.first_day is None:
        return False
    first_stated = next((position for position, stage in enumerate(progress.stages) if stage.tercatat), 0)
    for start in progress.starts.values():
        if start.is_first_day:
            return True
        if start.position is None or start.period or start.position >= first_stated:
            continue
        if not terms.regulation.row(progress.stages[start.position].baris).dokumen:
            return True
    return False


def _find_timely_start(terms: Terms, lateness: int) -> date:
    """Return the latest start from which a plan is not late for its first stated date.

    ``lateness``: that of a plan which starts on the case's own date.
    """

    @cache
    def measure_lateness(start: date) -> int:
        if start == terms.case.tanggal:
            return lateness
        anchor = lay_rows(terms.start_on(start), until_anchor=True).anchor
        return anchor.late if anchor else 0

    return find_start(terms.calendar, terms.case.tanggal, measure_lateness)


def _lay_from_new_year(terms: Terms, year: int) -> _Layout:
    first_working_day = terms.calendar.open_from(date(year, 1, 1))
    warning = f"jadwal dimulai pada awal Tahun Anggaran {year}; bila lebih dini, ketik tanggal naskah pertamanya"
    return _Layout(lay_rows(terms.start_on(first_working_day)), (warning,))


def _build_plan(terms: Terms, layout: _Layout, assumed: tuple[Dianggap, ...]) -> Planned:
    """Settle the rows that were laid out into a schedule."""
    progress = layout.progress
    stages = settle_stages(terms, progress)
    starts = [stage.mulai for stage in stages if stage.mulai is not None]
    schedule = Schedule(
        kasus=terms.case.kasus,
        regulasi=terms.regulation.id,
        mulai=min(starts, default=terms.case.tanggal),
        selesai=progress.before,
        tahap=stages,
        dianggap=assumed,
        peringatan=(*list_stage_warnings(terms.calendar, stages), *progress.warnings, *layout.warnings),
    )
    return Planned(
        schedule=schedule,
        preferred=_list_preferred(terms, laid_out=progress.stages, settled=stages),
        result=terms.result,
        start=progress.start,
        overtaken=frozenset(progress.overtaken),
        starts=progress.starts,
    )


def _list_preferred(terms: Terms, laid_out: Sequence[Tahap], settled: Sequence[Tahap]) -> tuple[Tahap, ...]:
    """Return the stages from which undated papers take their days: the settled ones, up to the contract's work.

    After the work, stages stay as they were laid out, so that one late paper's date does not pull the others back.
    """
    after_work = list_after_work(terms, laid_out)
    until_work = settled[: len(settled) - len(after_work)]
    return (*until_work, *after_work)
