"""Walks the path of a case, and lays each row on the calendar after the one before it."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from pbj_rules.documents.schedule.planning.anchoring import complete_proposal, may_anchor, measure_anchor
from pbj_rules.documents.schedule.planning.counting import DayCounter
from pbj_rules.documents.schedule.planning.model import ONE_DAY, UNSTATED, PeriodStart, Progress, RowVisit, Terms
from pbj_rules.documents.schedule.planning.periods import Period, count_periods, find_bounds, find_since, follow_period
from pbj_rules.documents.schedule.planning.placing import Placement, Slot, place_row, propose_days
from pbj_rules.documents.schedule.planning.statements import Statement, find_edge, read_statement
from pbj_rules.documents.schedule.planning.timing import read_timing
from pbj_rules.documents.schedule.stages import Tahap
from pbj_rules.engine.regulation.deadlines import Edge, Limit

__all__ = ["lay_rows"]


class _LaidRow(NamedTuple):
    """A visit to a row, with what the case says of it, its legal periods and its days."""

    visit: RowVisit
    statement: Statement
    periods: Sequence[Period]
    placement: Placement


def lay_rows(terms: Terms, *, until_anchor: bool = False) -> Progress:
    """Give days to each row of the result's path, in order. With ``until_anchor``, stop at the first stated date.

    The trace (``jejak``) is read beside the path, because it tells where a called SOP begins and ends.
    """
    start = terms.case.tanggal
    after_rows = PeriodStart(is_first_day=start == terms.first_day)
    progress = Progress(start, before=start - ONE_DAY, after_rows=after_rows, floor=start)
    path = iter(terms.result.jalur)
    _lay_row(terms, progress, next(path))
    for step in terms.result.jejak:
        if until_anchor and progress.anchor is not None:
            break
        if step.jenis == "panggil":  # a row calls another SOP
            progress.is_in_sop = True
        elif step.jenis in ("kembali", "putus"):  # that SOP is over, and with it the calling row
            progress.is_in_sop = False
            progress.ends[step.baris] = progress.before
            progress.after_ends[step.baris] = progress.after_rows
        enters_row = step.jenis == "panggil" or "baris" in step.kesimpulan
        if enters_row:
            _lay_row(terms, progress, next(path))
    return progress


def _lay_row(terms: Terms, progress: Progress, row_id: str) -> None:
    """Add the next visit to a row: find where it can begin, read what the case says, and choose its days."""
    visit = _begin_visit(terms, progress, row_id)
    limits = visit.timing.limits

    waits = count_periods(terms, progress, [limit for limit in limits if limit.batas is Limit.AFTER])
    _record_periods(progress, visit, waits)
    since = find_since(progress, visit, waits)

    statement = read_statement(terms, progress, visit, since)
    periods = count_periods(terms, progress, limits, statement.span.first)
    _record_periods(progress, visit, periods)

    counter = DayCounter(terms, progress.floor, progress.contract_end)
    slot = Slot(counter, since, visit.timing.time, find_bounds(progress, limits, periods))
    if progress.anchor is None and may_anchor(visit, statement):
        proposal = complete_proposal(propose_days(slot), progress)
        progress.anchor = measure_anchor(terms, visit, statement, proposal)

    laid = _LaidRow(visit, statement, periods, place_row(slot, statement))
    _record_departures(terms, progress, laid)
    _record_days(terms, progress, laid)
    _record_start(terms, progress, laid)
    progress.stages.append(_build_stage(terms, progress, laid))


def _begin_visit(terms: Terms, progress: Progress, row_id: str) -> RowVisit:
    """Count a visit to a row. If the row lasts the contract, note the end that a paper states for it."""
    progress.visits[row_id] += 1
    timing = read_timing(terms.regulation, row_id)
    visit = RowVisit(terms.regulation.row(row_id), progress.visits[row_id], timing, row_id in terms.calling)
    if timing.is_contract:
        progress.contract_end = find_edge(terms.case, visit, Edge.LAST) or progress.contract_end
    return visit


def _record_periods(progress: Progress, visit: RowVisit, periods: Sequence[Period]) -> None:
    """Keep the days of legal periods for what counts from them, and their warnings."""
    position = len(progress.stages)
    for period in periods:
        name = period.tenggat.id
        progress.starts[position, name] = period.start
        progress.after_ends[name] = follow_period(period, position)
        progress.begins[name] = period.tenggat.mulai
        progress.ends[name] = period.tenggat.selesai
        if period.is_overtaken:
            progress.overtaken.add((name, visit.number))
        if period.warning and period.warning not in progress.warnings:
            progress.warnings.append(period.warning)


def _record_departures(terms: Terms, progress: Progress, laid: _LaidRow) -> None:
    """Note where a row departs from its schedule table or from its legal minimum."""
    if laid.statement.is_overtaken:
        progress.overtaken.add(laid.visit.key)
    if laid.placement.missed is not None:
        limit = laid.placement.missed.judul
        progress.warnings.append(f"baris {laid.visit.row.id} lebih singkat daripada batasnya: {limit}")
    end = laid.placement.days.last
    forecast_end = terms.tables.get(laid.visit.key, UNSTATED).last
    if end is not None and forecast_end is not None and end > forecast_end:
        progress.has_slipped = True


def _record_days(terms: Terms, progress: Progress, laid: _LaidRow) -> None:
    """Record a row's days in ``progress``, and move ``progress.before``, the day that the next row follows.

    A start row and a row that runs a SOP do not move it. Only a row with fixed days, or the work, can move it back.
    The row of the work also sets the contract's end, if that is not known yet.
    """
    visit = laid.visit
    first, last = laid.placement.days
    is_start_row = visit.row.jenis == "mulai"
    if not is_start_row and not visit.runs_sop:
        progress.before = last if laid.statement.is_fixed else _find_later(progress.before, last)
    if visit.timing.is_contract and not visit.runs_sop:
        progress.contract_end = progress.contract_end or last
        progress.before = _find_work_end(terms, visit, progress.before)
    progress.floor = min(progress.floor, first or progress.floor)
    progress.begins[visit.row.id] = first
    progress.ends[visit.row.id] = progress.before if is_start_row else last


def _record_start(terms: Terms, progress: Progress, laid: _LaidRow) -> None:
    """Note how firm a row's end is, for the periods that run from it.

    A row that only passes a paper on within a day, as with the report of a selection, counts from that paper's date.
    """
    visit, position = laid.visit, len(progress.stages)
    first, last = laid.placement.days
    if laid.statement.is_recorded:
        start = PeriodStart(position, is_stated=True)
        if laid.statement.papers and not (visit.timing.time.opens or visit.timing.is_contract):
            progress.ends[visit.row.id] = max(laid.statement.papers)  # also if its stage was widened for a later act
    elif first == last and visit.key in terms.passed_on:
        passed = terms.passed_on[visit.key]
        progress.ends[visit.row.id] = passed or last
        start = PeriodStart(position, is_stated=passed is not None)
    elif visit.timing.time.word is None and not visit.row.dokumen and progress.after_rows.position is not None:
        progress.after_ends[visit.row.id] = PeriodStart(position)
        return  # it only decides, so the next row still follows the one before it
    else:
        is_first_row = progress.after_rows.position is None
        start = PeriodStart(position, is_first_day=is_first_row and first == last and progress.after_rows.is_first_day)
    progress.after_ends[visit.row.id] = start
    if visit.row.jenis != "mulai" and not visit.runs_sop:
        progress.after_rows = start


def _find_later(before: date | None, last: date | None) -> date | None:
    """Return a row's ``last`` day, unless the rows ``before`` it are known to end later."""
    if before is None or last is None:
        return last
    return max(before, last)


def _find_work_end(terms: Terms, visit: RowVisit, planned_end: date | None) -> date | None:
    """Return the day after which the handover follows.

    That is the day of the supplier's letter which reports the work done, else the planned end. An early letter does
    not count once an inspection found the work unfinished. The handover also follows the last interim payment.
    """
    execution = terms.execution
    reported = find_edge(terms.case, visit, Edge.BY)
    if reported is None:
        end = planned_end
    elif execution.unfinished_on:
        end = _find_later(planned_end, reported)
    else:
        end = reported
    if end is not None and execution.paid_on is not None:  # a late payment is not late work
        return max(end, execution.paid_on + ONE_DAY)
    return end


def _build_stage(terms: Terms, progress: Progress, laid: _LaidRow) -> Tahap:
    """Return a row as a schedule shows it."""
    row = laid.visit.row
    is_reached = len(progress.stages) < terms.reached
    return Tahap(
        baris=row.id,
        kunjungan=laid.visit.number,
        tingkat=int(progress.is_in_sop),
        judul=laid.visit.timing.title,
        pelaksana=terms.regulation.peran[row.pelaksana.peran].nama if row.pelaksana is not None else "",
        waktu=row.waktu,
        keadaan="terjadi" if is_reached else "rencana",
        tercatat=laid.statement.is_recorded,
        mulai=laid.placement.days.first,
        selesai=laid.placement.days.last,
        ujung_lain=laid.placement.other_ends,
        tenggat=tuple(period.tenggat for period in laid.periods),
    )
