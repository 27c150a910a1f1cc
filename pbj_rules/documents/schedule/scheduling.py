"""Dates a case: reads its statements, plans its rows, and fits the proposals between the stated dates."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from functools import cached_property
from operator import call
from typing import TYPE_CHECKING, Any

from attrs import evolve, field, frozen

from pbj_rules.documents.fields.schedule_terms import Spacing
from pbj_rules.documents.schedule.dates import DATE, STAGE, Dates, index_periods, name_edge
from pbj_rules.documents.schedule.execution import AS_SIGNED, drop_interim_payments, read_execution
from pbj_rules.documents.schedule.outline import outline_case
from pbj_rules.documents.schedule.planning import Givens, Planned, Span, Visit, plan_rows
from pbj_rules.documents.schedule.proposals import Proposals
from pbj_rules.documents.schedule.stage_tables import propose_day
from pbj_rules.documents.schedule.stages import Schedule
from pbj_rules.documents.timeline.closings import read_timeline
from pbj_rules.documents.timeline.fitting import Key
from pbj_rules.documents.timeline.statements import END, SCHEDULE, START, Origin, Statements, list_proposed_entries
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.calendar import Calendar
from pbj_rules.engine.regulation.deadlines import Edge, Limit
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Result
from pbj_rules.runtime.tracking import Recall

if TYPE_CHECKING:
    from pbj_rules.documents.fields.definitions import Definitions
    from pbj_rules.documents.fields.template_folder import TemplateFolder


def schedule_of(
    engine: Engine,
    calendar: Calendar,
    case: Case,
    result: Result | None = None,
    definitions: Definitions | None = None,
    *,
    as_signed: bool = False,
    recall: Recall = call,
) -> Schedule:
    """Return the plan of a case's rows. `Office.schedule` also fits it to the proposed dates of papers.

    With ``definitions``, typed stages count too, and unless ``as_signed`` so do addenda and instalments.
    """
    case = _with_proposed_days(case)
    if definitions is None:
        return plan_rows(engine, calendar, case, result, Givens(), recall).schedule
    givens = _collect_givens(case, Statements(case, engine.ruling(case).regulation, definitions))
    if as_signed:
        givens = givens._replace(execution=AS_SIGNED)
    case = evolve(case, isian=drop_interim_payments(case, definitions.stages.execution))
    return plan_rows(engine, calendar, case, result, givens, recall).schedule


@frozen
class Scheduling:
    """The dating of one case; only one that has ``isian.jadwal`` gets `proposals`. Each step runs on first use."""

    engine: Engine
    calendar: Calendar
    templates: TemplateFolder
    case: Case
    result: Result
    recall: Recall = field(default=call, eq=False)
    spacings: Sequence[tuple[str, Spacing]] = ()  # as `Checks.list_spacings` gives them

    def outline(self) -> Scheduling:
        """Return it without what no date depends on, so that it compares equal after most edits."""
        spacings = [spacing for _, spacing in self.spacings]
        return evolve(self, case=outline_case(self.case, self.regulation, self.templates, spacings))

    @cached_property
    def regulation(self) -> Regulation:
        return self.engine.ruling(self.case).regulation

    @cached_property
    def statements(self) -> Statements:
        return Statements(self.case, self.regulation, self.templates.definitions)

    @cached_property
    def _guided_case(self) -> Case:
        return _with_proposed_days(self.case)

    @property
    def _givens(self) -> Givens:
        if self._guided_case is self.case:
            return _collect_givens(self.case, self.statements)
        statements = Statements(self._guided_case, self.regulation, self.templates.definitions)
        return _collect_givens(self._guided_case, statements)

    @cached_property
    def dates(self) -> Dates:
        """The stated dates, and the plan's wish for each of the others."""
        statements, case = self.statements, self.case
        planned = self._plan(self._guided_case, self._givens)
        if any(one.origin is Origin.EDIT for one in statements.days):
            statements.drop_tables(planned.overtaken)
        return Dates(case, self.result, planned, statements, self.regulation, self.calendar, self.templates)

    @cached_property
    def proposals(self) -> Proposals:
        """The days of all papers and stages."""
        dates = self.dates  # first, as it drops the tables that have lapsed
        return Proposals(dates, read_timeline(self.statements, self.result.jalur), self.spacings)

    def build_schedule(self) -> Schedule:
        """Return the rows, laid out again around the proposals that had to move."""
        dates, days = self.proposals.dates, self.proposals.days
        wished = dates.planned.schedule
        events = {key: wish for key, wish in dates.wishes.items() if wish.is_event or key.owner == STAGE}
        moved = [wish.position for key, wish in events.items() if days[key] != wish.day]
        if not moved:
            return wished
        held: dict[Visit, Span] = {}
        for key, wish in events.items():
            row = wished.tahap[wish.position]
            moment = self.regulation.hari_naskah.get(f"{key.owner}.{key.entry}")
            ends_row = moment is not None and moment.edge is Edge.LAST and row.baris in moment.names
            if (key.entry == DATE or ends_row) and wish.position >= min(moved):
                span = held.get((row.baris, row.kunjungan), Span())
                held[row.baris, row.kunjungan] = Span(last=max(span.last or date.min, days[key]))
        held |= self._list_spans(days, min(moved))
        givens = self._givens._replace(held=tuple(held.items()), start=dates.planned.start)
        fitted = self._plan(self._guided_case, givens).schedule
        kept = [one for one in wished.peringatan if one.startswith("jadwal ")]  # those about its first day
        return evolve(fitted, peringatan=(*fitted.peringatan, *kept))

    def forecast_stages(self) -> dict[Key, date]:
        """Return the days of the stages as they were announced, before any addendum, extension or failure."""
        dates, statements = self.proposals.dates, self.statements
        turn = self._find_turn()
        days = {}
        for key, wish in dates.wishes.items():
            stage, _, edge = key.entry.partition(".")
            if key.owner != STAGE or (turn is not None and wish.position > turn):
                continue
            if statements.get_current(stage, key.number, edge) is statements.get_announced(stage, key.number, edge):
                days[key] = self.proposals.days[key]
        stated = {}
        for one in statements.days:
            announced = statements.get_announced(one.stage, one.round, one.edge)
            is_later = one.origin is Origin.ENTRY  # a paper after the turn knows of it, and the others are in `days`
            if announced is one and one.day is not None and not is_later:
                stated[name_edge(one.stage, one.round, one.edge)] = one.day
        if turn is not None:
            days = self._plan_undisturbed(days | stated, turn) | days
        return {key: propose_day(stated.get(key, day), is_firm=key in stated) for key, day in days.items()}

    def _find_turn(self) -> int | None:
        """Return the position of the last stage that began as scheduled; None if all did."""
        dates, terms = self.proposals.dates, self.statements.terms
        turns = []
        for one in self.statements.days:
            if one.origin is Origin.ADDENDUM:
                turns += [position for position, _ in dates.list_periods(one.stage)]
        if dates.list_periods(terms.extension):
            turns += [position for position, _ in dates.list_periods(terms.bids)]
        if self.result.status not in ("selesai", "menunggu") or self._waived:
            walked = [wish.position for key, wish in dates.wishes.items() if key.owner == STAGE]
            turns += sorted(walked)[-1:]
        return min(turns, default=None)

    def _plan_undisturbed(self, days: Mapping[Key, date], turn: int) -> dict[Key, date]:
        """Plan the stages after some given ones, as if nothing had been answered since a position."""
        dates = self.proposals.dates
        case = evolve(self.case, isian={SCHEDULE: {}})
        result: Result | None = dates.planned.result  # an addendum alone changes days, but not the path
        if dates.list_periods(self.statements.terms.extension) or dates.planned.result.status != "selesai":
            case, result = evolve(case, fakta=self._list_answers_before(turn)), None
        givens = Givens(held=tuple(self._list_spans(days, 0).items()), start=dates.planned.start)
        periods = index_periods(plan_rows(self.engine, self.calendar, case, result, givens, self.recall).preferred)
        found = {}
        for stage in self.regulation.tahapan.values():
            for round_, (_, period) in enumerate(periods.get(stage.selama, ()), 1):
                if period.mulai and period.selesai and stage.kecuali not in periods:
                    found[name_edge(stage.id, round_, START)] = period.mulai
                    found[name_edge(stage.id, round_, END)] = period.selesai
        return found

    def _list_answers_before(self, turn: int) -> dict[str, tuple[Any, ...]]:
        later = {stage.baris for stage in self.proposals.dates.planned.schedule.tahap[turn:]}
        answered = {
            name for decision in self.result.keputusan if decision.baris not in later for name in decision.fakta
        }
        facts = {}
        for name, answers in self.case.fakta.items():
            if name in answered or name not in self.regulation.fakta or not self.regulation.fakta[name].baris:
                facts[name] = answers
        return facts

    def _list_spans(self, days: Mapping[Key, date], since: int) -> dict[Visit, Span]:
        """Return the days of the stages from a position on, by their rows. Of two in one row, the first counts."""
        spans: dict[Visit, Span] = {}
        for stage, rows in self.statements.rows.items():
            for round_, (position, _) in enumerate(self.proposals.dates.list_periods(stage), 1):
                span = Span(days.get(name_edge(stage, round_, START)), days.get(name_edge(stage, round_, END)))
                for row in rows if position >= since and span != Span() else ():
                    spans.setdefault((row, round_), span)
        return spans

    def _plan(self, case: Case, givens: Givens) -> Planned:
        case = evolve(case, isian=drop_interim_payments(case, self.statements.terms.execution))
        givens = givens._replace(waived=self._waived)
        return plan_rows(self.engine, self.calendar, case, self.result, givens, self.recall)

    @cached_property
    def _waived(self) -> tuple[str, ...]:
        decided = {decision.id for decision in self.result.keputusan}
        abolished = (limit.id for limit in self.regulation.tenggat.values() if limit.kecuali in decided)
        return tuple(period for period in abolished if not self._is_held(period))

    def _is_held(self, period: str) -> bool:
        """An abolished period still runs if a paper announces it, or somebody has used it. Tables only forecast."""
        if any(said.stage == period and said.day and said.origin >= Origin.ENTRY for said in self.statements.days):
            return True
        for limit in self.regulation.tenggat.values():
            if limit.batas is Limit.BESIDE and period in limit.sejak and limit.baris in self.result.jalur:
                return True
        announcement = self.statements.terms.awaited.get(period, "").partition(".")[0]
        return announcement in self.templates.files and self.templates.is_replacement(announcement)


def _with_proposed_days(case: Case) -> Case:
    """Return the case as the plan reads it: with the days that a new round proposed for its entries."""
    days = list_proposed_entries(case.isian)
    if not days:
        return case
    isian = dict(case.isian)
    for place, day in days.items():
        paper, _, entry = place.partition(".")
        if not isinstance(isian.get(paper), list | tuple):
            isian[paper] = {**(isian.get(paper) or {}), entry: day}
    return evolve(case, isian=isian)


def _collect_givens(case: Case, statements: Statements) -> Givens:
    """Translate the statements about stages into spans of rows."""
    tables: dict[Visit, Span] = {}
    changes: dict[Visit, Span] = {}
    owners: dict[Visit, str] = {}
    for one in statements.days:
        spans = changes if one.origin >= Origin.ADDENDUM else tables
        for row in statements.rows.get(one.stage, (one.stage,)) if one.day else ():
            visit = row, one.round
            if spans is tables and owners.setdefault(visit, one.stage) != one.stage:
                continue
            span = spans.get(visit, Span(is_firm=one.stage == statements.terms.bids))
            spans[visit] = span._replace(first=one.day) if one.edge == START else span._replace(last=one.day)
    return Givens(tuple(tables.items()), tuple(changes.items()), read_execution(case, statements.terms.execution))
