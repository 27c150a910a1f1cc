"""Finishes the stages of a plan, once all its rows are laid out."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from itertools import takewhile

from attrs import evolve

from pbj_rules.documents.schedule.planning.counting import DayCounter
from pbj_rules.documents.schedule.planning.model import ONE_DAY, Progress, Terms
from pbj_rules.documents.schedule.planning.timing import lasts_a_contract, read_timing
from pbj_rules.documents.schedule.stages import Tahap, UjungLain
from pbj_rules.engine.regulation.calendar import Calendar, describe_unknown_years
from pbj_rules.engine.regulation.deadlines import Limit

__all__ = ["list_after_work", "list_stage_warnings", "settle_stages"]


def settle_stages(terms: Terms, progress: Progress) -> tuple[Tahap, ...]:
    """Return the finished stages, each with its length in days; the one at which the case waits is marked `berjalan`.

    Planned stages are cut to end by the start of the next fixed one, and a row that calls a SOP spans that SOP's rows.
    """
    counter = DayCounter(terms, progress.floor, progress.contract_end)
    stages = _pull_back(terms, progress.stages)
    stages = _span_called_sops(stages, counter)
    if terms.is_waiting:
        current = terms.reached - 1
        stages[current] = evolve(stages[current], keadaan="berjalan")
    return tuple(_count_days(terms.calendar, stage) for stage in stages)


def _pull_back(terms: Terms, stages: Sequence[Tahap]) -> list[Tahap]:
    """End each merely planned stage by the start of the next fixed one: it was over by then."""
    pulled = []
    next_start: date | None = None
    for stage in reversed(stages):
        if stage.baris in terms.calling:
            pulled.append(stage)
        elif stage.tercatat or (stage.baris, stage.kunjungan) in terms.held:
            next_start = stage.mulai
            pulled.append(stage)
        else:
            pulled.append(_end_by(stage, next_start))
    return pulled[::-1]


def _end_by(stage: Tahap, day: date | None) -> Tahap:
    if day is None or stage.selesai is None or stage.selesai <= day:
        return stage
    return evolve(stage, mulai=min(stage.mulai or day, day), selesai=day, ujung_lain=())


def _span_called_sops(stages: Sequence[Tahap], counter: DayCounter) -> list[Tahap]:
    """Let each row that runs a SOP last as long as the rows of that SOP."""
    spanned = list(stages)
    for position, stage in reversed(list(enumerate(stages))):
        if stage.baris in counter.terms.calling:
            inner = _list_inner_stages(stage, spanned[position + 1 :])
            spanned[position] = _span_sop(stage, inner, counter)
    return spanned


def _list_inner_stages(caller: Tahap, following: Iterable[Tahap]) -> list[Tahap]:
    return list(takewhile(lambda stage: stage.tingkat > caller.tingkat, following))


def _span_sop(caller: Tahap, inner: Sequence[Tahap], counter: DayCounter) -> Tahap:
    """Return a calling row from the first day of its SOP to the last. Its end is unknown if one of theirs is."""
    starts = [stage.mulai for stage in inner if stage.mulai is not None]
    ends = [stage.selesai for stage in inner if stage.selesai is not None]
    first = min(starts, default=None)
    last = max(ends, default=None)
    is_end_known = len(ends) == len(inner)
    other_ends = _list_own_ends(caller, first, last, counter)
    return evolve(caller, mulai=first, selesai=last if is_end_known else None, ujung_lain=other_ends)


def _list_own_ends(caller: Tahap, first: date | None, last: date | None, counter: DayCounter) -> tuple[UjungLain, ...]:
    """Return the day on which a calling row would end by its own column Waktu, unless that is its ``last``."""
    timing = read_timing(counter.terms.regulation, caller.baris)
    word = timing.time.word
    if first is None or word is None or timing.is_contract:
        return ()
    own_end = counter.count_days(first - ONE_DAY, timing.time).last
    if own_end is None or own_end == last:
        return ()
    reason = f"menurut kolom Waktu baris ini, {caller.waktu}"
    return (UjungLain(selesai=own_end, sebab=reason, anomali=word.citation.anomali),)


def _count_days(calendar: Calendar, stage: Tahap) -> Tahap:
    """Return a stage with its length in calendar days and in working days."""
    if stage.mulai is None or stage.selesai is None:
        return stage
    eve = stage.mulai - ONE_DAY
    calendar_days = calendar.between(eve, stage.selesai, working=False)
    working_days = calendar.between(eve, stage.selesai, working=True)
    return evolve(stage, hari_kalender=calendar_days, hari_kerja=working_days)


def list_after_work(terms: Terms, stages: Sequence[Tahap]) -> Sequence[Tahap]:
    """Return the stages after the first one that lasts the contract."""
    for position, stage in enumerate(stages):
        if lasts_a_contract(terms.regulation, stage.baris) and stage.baris not in terms.calling:
            return stages[position + 1 :]
    return ()


def list_stage_warnings(calendar: Calendar, stages: Sequence[Tahap]) -> Iterator[str]:
    """Yield a warning for years whose holidays are unknown, and for each stage that ends after its deadline."""
    ends = [stage.selesai for stage in stages if stage.selesai]
    if unknown_years := describe_unknown_years(calendar, ends):
        yield unknown_years
    for stage in stages:
        for limit in stage.tenggat:
            if limit.batas == Limit.MOST and stage.selesai is not None and stage.selesai > limit.selesai:
                yield f"baris {stage.baris} berakhir sesudah batasnya: {limit.judul}"
