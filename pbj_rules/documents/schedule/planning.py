"""Lays the rows of a case on a calendar by the times that the law gives. These are the preferred days of its papers."""

from __future__ import annotations

import re
from calendar import monthrange
from collections import Counter
from collections.abc import Container, Iterable, Iterator, Mapping
from datetime import date, timedelta
from functools import cache
from itertools import takewhile
from operator import call
from typing import Any, Final, NamedTuple, TypeAlias

from attrs import define, evolve, field, frozen

from pbj_rules.documents.schedule.anchors import Anchor, find_start
from pbj_rules.documents.schedule.execution import AS_SIGNED, Execution
from pbj_rules.documents.schedule.stages import Dianggap, Schedule, Tahap, Tenggat, UjungLain
from pbj_rules.documents.schedule.usual_way import carried_on, evaluate_under
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.fallbacks import trim_case
from pbj_rules.engine.explanation.rules import activity_in_short
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.calendar import Calendar, describe_unknown_years
from pbj_rules.engine.regulation.deadlines import ORDINARY_TIME_WORDS, Count, Deadline, Edge, Limit, Moment, TimeWord
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.engine.result import Dokumen, Result
from pbj_rules.inputs.places import value_at
from pbj_rules.runtime.rule_caches import cache_with_rules
from pbj_rules.runtime.tracking import Recall

__all__ = ["Time", "find_dating_row", "lasts_a_contract", "papers_of", "plan_rows", "read_timing"]

_ONE_DAY: Final = timedelta(days=1)
_MET: Final = Anchor(0, fits=True)
_KEPT: Final = 200  # schedules
_BID_DATE: Final = "penyedia.penawaran.tanggal"  # in `hari_naskah`: the row whose nth visit receives the nth bid


Visit: TypeAlias = tuple[str, int]  # a row or a legal deadline, and which visit to it


class Span(NamedTuple):
    """The stated start and end of a stage; either may be open. ``is_firm``: no delay moves its end."""

    first: date | None = None
    last: date | None = None
    is_firm: bool = False


class Givens(NamedTuple):
    """What a plan follows besides the dates of papers.

    Attributes:
        tables: The spans that schedule tables forecast.
        changes: The spans that addenda and edits put in their place.
        held: The spans that fitting chose. They stand, but do not count as recorded.
        start: The first day, where an earlier plan has chosen it.
        waived: The legal periods that a decision has abolished.
    """

    tables: tuple[tuple[Visit, Span], ...] = ()
    changes: tuple[tuple[Visit, Span], ...] = ()
    execution: Execution = AS_SIGNED
    held: tuple[tuple[Visit, Span], ...] = ()
    start: date | None = None
    waived: tuple[str, ...] = ()


class Planned(NamedTuple):
    """A plan.

    Attributes:
        preferred: Its rows. Those after the work keep their usual times, whatever date is stated later.
        result: The case, carried on to its end.
        overtaken: Where a delay made a table lapse.
    """

    schedule: Schedule
    preferred: tuple[Tahap, ...]
    result: Result
    start: date
    overtaken: frozenset[Visit]


def plan_rows(
    engine: Engine, calendar: Calendar, case: Case, result: Result | None, givens: Givens, recall: Recall = call
) -> Planned:
    """Plan a case under the law that decides it; one that waits is carried on along the usual way."""
    days = {paper: _days_in(given) for paper, given in case.isian.items() if given is not None}
    dated = evolve(case.ruled, isian=days).copy()  # it becomes a cache's key, and the caller may change its own
    return recall(_scheduled, repr(days), engine, calendar, dated, result, givens)


def _days_in(given: Any) -> Any:
    """What papers say of days, the number of a contract's among it, without their texts and tables."""
    if isinstance(given, Mapping):
        return {key: value for key, value in given.items() if isinstance(value, date | int)}
    return [_days_in(one) for one in given] if isinstance(given, list | tuple) else None


@cache_with_rules(_KEPT)
def _scheduled(
    _days: str,  # the versions of a case share one hash, so a lookup would compare them all
    engine: Engine,
    calendar: Calendar,
    case: Case,
    result: Result | None,
    givens: Givens,
) -> Planned:
    """Remembered, as people type many texts in papers for each day."""
    ruling = engine.ruling(case)
    regulation = ruling.regulation
    case = evolve(case, regulasi=regulation.id)
    if result is None or ruling.menunggu is not None:  # which law it is need not be known to go on
        result = engine.evaluate(case)
    done = result
    assumed: tuple[Dianggap, ...] = ()
    if done.menunggu:
        program = engine.choose_program(case)
        whole, assumed = carried_on(program, trim_case(case, regulation))
        result = evaluate_under(engine, program, whole)
    proposes = case.isian.get("jadwal") is not None
    # Proposals must not jump when an answer reaches a paper that was dated in advance.
    known = _known_days(case, result if proposes else done, regulation, result.jalur if proposes else ())
    tables, changes, execution = dict(givens.tables), dict(givens.changes), givens.execution

    def plan_from(start: date, *, until_anchor: bool = False) -> _Plan:
        begun, walked, waits = evolve(case, tanggal=start), len(done.jalur), bool(done.menunggu)
        before = start - _ONE_DAY
        plan = _Plan(regulation, calendar, begun, walked, waits, known, before, tables, changes, execution, start)
        plan.held, plan.waived = dict(givens.held), givens.waived
        return plan.laid(result, until_anchor=until_anchor)

    @cache
    def measure(start: date) -> int:
        return (plan_from(start, until_anchor=True).anchor or _MET).late

    seeks_start = proposes and givens.start is None
    plan = plan_from(givens.start or case.tanggal, until_anchor=seeks_start)
    year = case.paket.get("tahun_anggaran") if seeks_start else None
    if seeks_start and plan.anchor is not None:
        plan = plan_from(case.tanggal if plan.anchor.fits else find_start(calendar, case.tanggal, measure))
    elif year and plan.anchor is None and case.tanggal.year < year:
        plan = plan_from(calendar.open_from(date(year, 1, 1)))
        plan.warnings.append(
            f"jadwal dimulai pada awal Tahun Anggaran {year}; bila lebih dini, ketik tanggal naskah pertamanya"
        )
    if year and plan.case.tanggal.year > year:
        plan.warnings.append(f"jadwal dimulai sesudah Tahun Anggaran {year}; ketik tanggal naskah pertamanya")
    stages = tuple(_counted(calendar, stage) for stage in plan.stages)
    schedule = Schedule(
        kasus=case.kasus,
        regulasi=regulation.id,
        mulai=min((stage.mulai for stage in stages if stage.mulai is not None), default=case.tanggal),
        selesai=plan.before,
        tahap=stages,
        dianggap=assumed,
        peringatan=tuple(_warnings(calendar, stages)) + tuple(plan.warnings),
    )
    preferred = (*stages[: len(stages) - len(plan.after_work)], *plan.after_work)
    return Planned(schedule, preferred, result, plan.case.tanggal, frozenset(plan.overtaken))


def _counted(calendar: Calendar, stage: Tahap) -> Tahap:
    if stage.mulai is None or stage.selesai is None:
        return stage
    before = stage.mulai - _ONE_DAY
    days, working = (calendar.between(before, stage.selesai, working=kind) for kind in (False, True))
    return evolve(stage, hari_kalender=days, hari_kerja=working)


def _warnings(calendar: Calendar, stages: tuple[Tahap, ...]) -> Iterator[str]:
    if unknown := describe_unknown_years(calendar, (stage.selesai for stage in stages if stage.selesai)):
        yield unknown
    for stage in stages:
        for limit in stage.tenggat:
            if limit.batas == Limit.MOST and stage.selesai is not None and stage.selesai > limit.selesai:
                yield f"baris {stage.baris} berakhir sesudah batasnya: {limit.judul}"


def papers_of(result: Result) -> Iterator[tuple[Dokumen, int]]:
    """Each paper that rows make, with its number among those of its kind."""
    walked, made = {row.partition("/")[0] for row in result.jalur}, Counter[str]()
    for paper in result.dokumen:
        if paper.salinan_dari is None or paper.salinan_dari.partition("/")[0] not in walked:
            made[paper.id] += 1
            yield paper, made[paper.id]


def find_dating_row(paper: Dokumen, regulation: Regulation, rows: Container[str]) -> tuple[str, int]:
    """Return the row and visit whose date a paper bears: its own, unless the rules name another of ``rows``."""
    moment = regulation.hari_naskah.get(f"{paper.id}.tanggal")
    return next((row for row in (moment.names if moment else ()) if row in rows), paper.baris), paper.kunjungan


def _known_days(
    case: Case, result: Result, regulation: Regulation, planned: Container[str]
) -> Mapping[tuple[str, int], list[date]]:
    """The days of each row and visit that the case says: those of its papers, and what else they tell of a row."""
    found: dict[tuple[str, int], list[date]] = {}
    for made, number in papers_of(result):
        if made.salinan_dari is None and isinstance(day := value_at(case.isian, f"{made.id}[{number}].tanggal"), date):
            found.setdefault(find_dating_row(made, regulation, planned), []).append(day)
    visits = Counter(result.jalur)
    for name, moment in regulation.hari_naskah.items():
        paper, _, key = name.partition(".")
        row = next((row for row in moment.names if row in visits), None)
        if row is not None and moment.edge in (Edge.FIRST, Edge.LAST) and not lasts_a_contract(regulation, row):
            for visit in range(1, visits[row] + 1):
                if isinstance(day := value_at(case.isian, f"{paper}[{visit}].{key}"), date):
                    found.setdefault((row, visit), []).append(day)
    return found


def lasts_a_contract(regulation: Regulation, row: str) -> bool:
    """Whether a row ends with a contract at the latest: the day that the contract names is not when it did."""
    word = read_timing(regulation, row).time.word
    return word is not None and word.hitungan is Count.CONTRACT


@frozen
class Time:
    """What the column Waktu of a row says: so many of a count; ``word`` None for a row that says nothing."""

    amount: int
    word: TimeWord | None

    @property
    def opens(self) -> bool:
        """Whether the row's paper opens that time, as an announcement does."""
        return self.word is not None and self.word.sejak_naskah

    @classmethod
    def of(cls, row: Row, words: Mapping[str, TimeWord]) -> Time:
        number, _, unit = row.waktu.casefold().partition(" ")
        unit = re.sub(r"^\([a-z ]+\) ", "", unit)  # 2 (dua) hari
        if not number.isdigit():
            number, unit = "1", row.waktu.casefold()
        fitting = (
            word for word in words.values() if word.tertulis == unit and (not word.baris or row.id in word.baris)
        )
        return cls(int(number), next(fitting, ORDINARY_TIME_WORDS.get(unit)))


@frozen
class Timing:
    """What the rules say about the days of a row, whatever the case."""

    title: str
    time: Time
    limits: tuple[Deadline, ...]
    moments: tuple[tuple[str, Moment], ...]


@cache_with_rules(2048)
def read_timing(regulation: Regulation, row_id: str) -> Timing:
    """Return a row's timing. Cached: one edit lays out every row several times."""
    row = regulation.row(row_id)
    return Timing(
        activity_in_short(row),
        Time.of(row, regulation.satuan_waktu),
        tuple(limit for limit in regulation.tenggat.values() if limit.baris == row_id),
        tuple((name, moment) for name, moment in regulation.hari_naskah.items() if row_id in moment.names),
    )


@define
class _Plan:
    """The stages so far. ``before``: the day on which what came before ended; None once that is not known.

    ``walked``: how many rows the case has come to, ``waits``: whether it stands at the last of them. ``begins`` and
    ``ends``: the first and the last day of each row and limit. ``running``: the position of the row whose SOP is being
    run; ``own_times``: what the column Waktu gives each such row. ``contracted``: the last day of the contract.
    ``floor``: the day of the case, until a row is stated to be earlier. ``anchor``: the first stated date, once met.
    ``tables``, ``changes``: the stated spans of stages. ``slipped``: whether a stage ended later than its table says.
    """

    regulation: Regulation
    calendar: Calendar
    case: Case
    walked: int
    waits: bool
    papers: Mapping[tuple[str, int], list[date]]
    before: date | None
    tables: Mapping[tuple[str, int], Span]
    changes: Mapping[tuple[str, int], Span]
    execution: Execution
    floor: date
    slipped: bool = False
    warnings: list[str] = field(factory=list)
    stages: list[Tahap] = field(factory=list)
    begins: dict[str, date | None] = field(factory=dict)
    ends: dict[str, date | None] = field(factory=dict)
    visits: Counter[str] = field(factory=Counter)
    running: int | None = None
    own_times: dict[int, Time] = field(factory=dict)
    contracted: date | None = None
    anchor: Anchor | None = None
    held: Mapping[Visit, Span] = field(factory=dict)
    waived: tuple[str, ...] = ()
    after_work: list[Tahap] = field(factory=list)
    overtaken: set[Visit] = field(factory=set)

    def laid(self, result: Result, *, until_anchor: bool) -> _Plan:
        """Lay out the rows. With ``until_anchor``, a plan that has an anchor is left unfinished."""
        calling = {step.baris for step in result.jejak if step.jenis == "panggil"}
        rows = map(self.regulation.row, result.jalur)
        self.add(next(rows), calling)
        for step in result.jejak:
            if until_anchor and self.anchor is not None:
                return self
            if step.jenis == "panggil":
                self.running = max(number for number, stage in enumerate(self.stages) if stage.baris == step.baris)
            elif step.jenis in ("kembali", "putus"):
                self.running = None
                self.ends[step.baris] = self.before
            if step.jenis == "panggil" or "baris" in step.kesimpulan:
                self.add(next(rows), calling)
        works = [lasts_a_contract(self.regulation, one.baris) and one.baris not in calling for one in self.stages]
        self.after_work = self.stages[works.index(True) + 1 :] if any(works) else []
        self.settle()
        return self

    def measure_anchor(
        self, row: Row, proposed: tuple[date | None, date | None], stated: Span, bid: date | None
    ) -> Anchor | None:
        """Compare what the case states of a row with the days proposed for it; None if it states nothing."""
        time, papers = read_timing(self.regulation, row.id).time, self.papers.get((row.id, self.visits[row.id]), [])
        # After a contract of unknown length, all that is known is that the row follows the last dated one.
        latest = max((one.selesai for one in self.stages if one.selesai), default=self.case.tanggal)
        first = proposed[0] or (self.before + _ONE_DAY if self.before else latest)
        last = proposed[1] or first

        def count_late(day: date, planned: date) -> int:
            return self.calendar.between(day, planned, working=True)

        if bid is not None:  # it may come on any day from its invitation on
            return Anchor(count_late(bid, last), fits=(self.before or first) <= bid <= last)
        start = stated.first or self.find_stated(row, Edge.FIRST)
        if papers and (len(set(papers)) > 1 or time.opens):
            start = start or min(papers)
        if start is not None or papers:
            late = count_late(start, first) if start is not None else count_late(papers[0], last)
            # Work that is finished early does not make its package older.
            is_early = self.contracted is not None and late > 0 and self.case.tanggal <= min(papers, default=date.min)
            return Anchor(late, fits=not late or is_early)
        end = stated.last
        if end is None and lasts_a_contract(self.regulation, row.id):
            contract = self.case.isian.get("kontrak") or {}
            end, last = contract.get("selesai") or self.find_stated(row, Edge.LAST), first
            if end is not None and (days := contract.get("masa_hari")):
                late = count_late(end - (days - 1) * _ONE_DAY, first - _ONE_DAY)
                return Anchor(late, fits=not late)
        # Another end only changes the length of its stage.
        return None if end is None else Anchor(count_late(end, last), fits=first <= end)

    def find_papers(self, key: tuple[str, int]) -> list[date]:
        """Return the dates of a row's papers. Those typed ahead of the case lapse once an earlier row passes them."""
        days = self.papers.get(key, [])
        if days and len(self.stages) >= self.walked:
            passed = max((one.selesai for one in self.stages if one.tercatat and one.selesai), default=date.min)
            return [day for day in days if day >= passed]
        return days

    def find_bid_date(self, row: Row) -> date | None:
        """Return the date of the bid that this visit to a row receives."""
        moment = self.regulation.hari_naskah.get(_BID_DATE)
        if moment is None or row.id not in moment.names:
            return None
        day = value_at({"penyedia": self.case.penyedia}, _BID_DATE.replace(".", f"[{self.visits[row.id]}].", 1))
        return day if isinstance(day, date) else None

    def find_span(self, key: tuple[str, int], since: date | None) -> Span:
        """Return the stated dates of a stage, without those of a table that an earlier delay has overtaken."""
        table, change = self.tables.get(key, Span()), self.changes.get(key, Span())
        if self.slipped and since is not None and (table.first or table.last or since) < since:
            if table.is_firm and table.last is not None and (table.last >= since or not self.changes):
                table = Span(last=table.last)
            else:
                table = Span()
                self.overtaken.add(key)
        if change.first is not None and table.last is not None and table.last < change.first:
            table = Span()
            self.overtaken.add(key)
        return Span(change.first or table.first, change.last or table.last)

    def note_delay(self, key: tuple[str, int], last: date | None) -> None:
        self.slipped |= last is not None and last > (self.tables.get(key, Span()).last or last)

    def lay_row(
        self, since: date | None, time: Time, told: list[date], stated: Span
    ) -> tuple[date | None, date | None]:
        """Return a row's dates: as its papers record them, else as stated, else by its time."""
        if stated.first is not None:
            since = stated.first - _ONE_DAY
        first, last = self.told(since, time, told) if told else self.span(since, time)
        if stated == Span():
            return first, last
        if told and time.opens:
            return first, stated.last if stated.last is not None and stated.last >= min(told) else last
        if told:
            end = max(told)
            # A paper bears the last working day of a stage that ends on a day off.
            if stated.last is not None and end < stated.last < self.calendar.open_from(end + _ONE_DAY):
                end = stated.last
            return min(stated.first or first or end, *told), end
        is_one_day = first == last
        end = stated.last or max(day for day in (stated.first, None if is_one_day else last) if day is not None)
        return min(stated.first or (None if is_one_day else first) or end, end), end

    def add(self, row: Row, calling: Container[str]) -> None:
        """Lays a row at its next visit. One that runs a SOP takes as long as that does."""
        self.visits[row.id] += 1
        timing = read_timing(self.regulation, row.id)
        time, limits = timing.time, timing.limits
        since = self.since(limits)
        is_contract, bid = lasts_a_contract(self.regulation, row.id), self.find_bid_date(row)
        start = self.find_stated(row, Edge.FIRST) if is_contract else None
        if is_contract:
            self.contracted = self.find_stated(row, Edge.LAST) or self.contracted
        key = row.id, self.visits[row.id]
        papers, stated = self.find_papers(key), self.find_span(key, since)
        found = [one for limit in limits if (one := self.limited(limit, stated.first)) is not None]
        if self.anchor is None and (papers or bid or is_contract or timing.moments or stated != Span()):
            first, last = self.span(since, time)
            proposed = self.bounded(first, last, limits, found) if first and last else (first, last)
            self.anchor = self.measure_anchor(row, proposed, stated, bid)
        first, last = self.lay_row(start - _ONE_DAY if start else since, time, papers, stated)
        told = bool(papers) or stated != Span()
        others = () if told else tuple(self.other_ends(since, last, time))
        if first is not None and last is not None and not told:
            first, last = self.bounded(first, last, limits, found)
        if (held := self.held.get(key)) is not None:
            first, last = self.lay_row(since, time, [], held)
            if papers and first is not None and last is not None and stated.last is not None and not time.opens:
                first, last = min(first, *papers), max(last, *papers)
            others = ()
        least = max((one for one in found if one.batas == Limit.LEAST), key=lambda one: one.selesai, default=None)
        if least is not None and last is not None and last < least.selesai:
            if stated.last is not None:
                self.warnings.append(f"baris {row.id} lebih singkat daripada batasnya: {least.judul}")
            elif told and not papers and held is None:
                last = least.selesai
        self.note_delay(key, last)
        self.floor = min(self.floor, first or self.floor)
        if row.jenis != "mulai" and row.id not in calling:
            is_fixed = told or start or held
            self.before = last if is_fixed or last is None or self.before is None else max(self.before, last)
        if row.id not in calling and is_contract:
            self.contracted = self.contracted or last
            if (reported := self.find_stated(row, Edge.BY)) is not None:  # what follows answers that letter
                self.before = max(self.before or reported, reported) if self.execution.unfinished_on else reported
            if self.before is not None and self.execution.paid_on is not None:  # a late payment is not late work
                self.before = max(self.before, self.execution.paid_on + _ONE_DAY)
        self.begins[row.id], self.ends[row.id] = first, self.before if row.jenis == "mulai" else last
        number = len(self.stages)
        if row.id in calling:
            self.own_times[number] = time
        self.stages.append(
            Tahap(
                baris=row.id,
                kunjungan=self.visits[row.id],
                tingkat=int(self.running is not None),
                judul=timing.title,
                pelaksana=self.regulation.peran[row.pelaksana.peran].nama if row.pelaksana is not None else "",
                waktu=row.waktu,
                keadaan="rencana" if number >= self.walked else "terjadi",
                tercatat=told,
                mulai=first,
                selesai=last,
                ujung_lain=others,
                tenggat=tuple(found),
            )
        )

    def since(self, limits: Iterable[Deadline]) -> date | None:
        """The day after which a row begins."""
        day = self.before
        for limit in limits:
            if limit.batas is Limit.BESIDE:
                begun = [first for name in limit.sejak if (first := self.begins.get(name)) is not None]
                day = max(begun) - _ONE_DAY if begun else day
            elif limit.batas is Limit.AFTER and day is not None and (window := self.limited(limit)) is not None:
                day = max(day, window.selesai)
        return day

    def bounded(
        self, first: date, last: date, limits: Iterable[Deadline], found: Iterable[Tenggat]
    ) -> tuple[date, date]:
        """The days that a row is planned for, within its limits."""
        for limit in limits:
            if limit.batas is Limit.BESIDE:
                last = max([last, *(day for name in limit.sejak if (day := self.ends.get(name)) is not None)])
        last = max([last, *(one.selesai for one in found if one.batas == Limit.LEAST)])
        if any(limit.batas is Limit.LEAST and limit.hari_kerja for limit in limits):
            last = self.calendar.open_from(last)
        latest = min((one.selesai for one in found if one.batas == Limit.MOST and one.selesai < last), default=last)
        while latest < last and self.calendar.closed(latest):  # an office does not wait for a day on which it is closed
            latest -= _ONE_DAY
        return min(first, latest), latest

    def find_stated(self, row: Row, edge: Edge) -> date | None:
        """Return the first day that a paper states as an edge of this visit to a row. One end serves all visits."""
        for name, moment in read_timing(self.regulation, row.id).moments:
            if moment.edge is edge:
                paper, _, key = name.partition(".")
                is_shared = edge is Edge.LAST and not isinstance(self.case.isian.get(paper), list | tuple)
                day = value_at(self.case.isian, f"{paper}[{1 if is_shared else self.visits[row.id]}].{key}")
                if isinstance(day, date):
                    return day
        return None

    def span(self, since: date | None, time: Time) -> tuple[date | None, date | None]:
        """The first and the last day of a time after a day."""
        if since is None:
            return None, None
        count = time.word.hitungan if time.word is not None else None
        match count:
            case Count.CALENDAR:
                first = self.calendar.open_from(since + _ONE_DAY)
                return first, self.calendar.open_from(self.calendar.after(first, time.amount - 1))
            case Count.WORKING:
                first = self.calendar.after(since, 1, working=True)
                return first, self.calendar.after(since, time.amount, working=True)
            case Count.MONTHS:
                return since + _ONE_DAY, _months_after(since, time.amount)
            case Count.CONTRACT:
                contract = self.case.isian.get("kontrak") or {}
                last, days = contract.get("selesai") or self.contracted, contract.get("masa_hari")
                if last is None and days is not None:  # counted from the day on which work begins
                    last = (contract.get("mulai") or since) + (days - 1) * _ONE_DAY
                last = self.execution.amended_end or last
                earliest = max(since, self.execution.unfinished_on or since) + _ONE_DAY
                return (since + _ONE_DAY, max(last, earliest)) if last is not None else (None, None)
            case _:
                day = max(since, self.floor)
                day = self.calendar.open_from(day) if count is Count.SAME_DAY else day
                return day, day

    def told(self, since: date | None, time: Time, papers: list[date]) -> tuple[date | None, date | None]:
        """The same where its papers say when it was."""
        if time.opens:
            return self.span(min(papers) - _ONE_DAY, time)
        begun, _ = self.span(since, time)
        return min(begun or min(papers), *papers), max(papers)

    def other_ends(self, since: date | None, last: date | None, time: Time) -> Iterator[UjungLain]:
        """The other days on which a row can be said to end, where the text does not say what it counts."""
        word = time.word
        if word is not None and word.lain is not None:
            _, other = self.span(since, evolve(time, word=evolve(word, hitungan=word.lain)))
            if other is not None and other != last:
                said = f"dihitung dalam {word.lain.replace('-', ' ')}"
                yield UjungLain(selesai=other, sebab=said, anomali=word.citation.anomali)

    def limited(self, limit: Deadline, start: date | None = None) -> Tenggat | None:
        """The days of a limit; none where what it is counted from is not known. ``start``: stated for its row."""
        known = [day for name in limit.sejak if (day := self.ends.get(name)) is not None]
        since = max(known, default=None) if limit.sejak else self.before
        if since is None or limit.batas is Limit.BESIDE or limit.id in self.waived:
            return None
        key = limit.id, self.visits[limit.baris]
        stated = self.held.get(key) or self.find_span(key, since + _ONE_DAY)
        if first := stated.first or (start if limit.batas is Limit.LEAST and not limit.sejak else None):
            since = first - _ONE_DAY
        days = int(self.case.parameter.get(limit.parameter, limit.lama))
        last = self.calendar.after(since, days, working=limit.hitungan is Count.WORKING)
        if limit.hari_kerja:
            last = self.calendar.open_from(last)
        if stated.last is not None:
            warning = f"{limit.judul} lebih singkat daripada {days} hari, atau berakhir pada hari libur"
            if stated.last < last and warning not in self.warnings:
                self.warnings.append(warning)
            since, last = min(since, stated.last - _ONE_DAY), stated.last
        self.begins[limit.id], self.ends[limit.id] = since + _ONE_DAY, last
        cited = limit.citation
        return Tenggat(
            id=limit.id,
            judul=limit.judul,
            batas=limit.batas.value,
            mulai=since + _ONE_DAY,
            selesai=last,
            bila_lewat=limit.bila_lewat,
            dasar=cited.dasar.value,
            menurut=cited.sumber.article(cited.kutipan).pasal if cited.sumber is not None else "",
            kutipan=cited.kutipan,
            anomali=cited.anomali,
        )

    def settle(self) -> None:
        """What happened before a day that a paper bears was over by then; a row that ran a SOP lasted as long as it."""
        latest: date | None = None
        for number in range(len(self.stages) - 1, -1, -1):
            stage = self.stages[number]
            if number in self.own_times:
                self.stages[number] = self.around(number)
            elif stage.tercatat or (stage.baris, stage.kunjungan) in self.held:
                latest = stage.mulai
            elif latest is not None and stage.selesai is not None and stage.selesai > latest:
                self.stages[number] = evolve(
                    stage, mulai=min(stage.mulai or latest, latest), selesai=latest, ujung_lain=()
                )
        if self.waits:
            self.stages[self.walked - 1] = evolve(self.stages[self.walked - 1], keadaan="berjalan")

    def around(self, number: int) -> Tahap:
        """A row that ran SOPs, from the first day of theirs to the last; and where its own time would end."""
        stage, time = self.stages[number], self.own_times[number]
        inner = list(takewhile(lambda one: one.tingkat > stage.tingkat, self.stages[number + 1 :]))
        first = min((one.mulai for one in inner if one.mulai is not None), default=None)
        last = max((one.selesai for one in inner if one.selesai is not None), default=None)
        others: tuple[UjungLain, ...] = ()
        if first is not None and time.word is not None and time.word.hitungan is not Count.CONTRACT:
            _, own = self.span(first - _ONE_DAY, time)
            if own is not None and own != last:
                said = f"menurut kolom Waktu baris ini, {stage.waktu}"
                others = (UjungLain(selesai=own, sebab=said, anomali=time.word.citation.anomali),)
        known = all(one.selesai is not None for one in inner)
        return evolve(stage, mulai=first, selesai=last if known else None, ujung_lain=others)


def _months_after(day: date, number: int) -> date:
    """The same day of a later month, or its last."""
    years, month = divmod(day.month - 1 + number, 12)
    return date(day.year + years, month + 1, min(day.day, monthrange(day.year + years, month + 1)[1]))
