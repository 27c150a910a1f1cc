"""Writes the dates that nobody typed into the papers of a case, and adds its timeline."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from operator import call
from typing import TYPE_CHECKING, Any

from attrs import evolve

from pbj_rules.documents.fields.declared import entry_at
from pbj_rules.documents.fields.schedule_terms import Spacing
from pbj_rules.documents.schedule.dates import BUDGET_YEAR, DATE, STAGE, Dates, list_decision_days
from pbj_rules.documents.schedule.firm_days import list_following_dates
from pbj_rules.documents.schedule.legal_periods import LegalPeriod, list_firm_dates, list_last_days, list_legal_periods
from pbj_rules.documents.schedule.proposals import Proposals
from pbj_rules.documents.schedule.scheduling import Scheduling
from pbj_rules.documents.schedule.stage_tables import StageTables, propose_day
from pbj_rules.documents.timeline.closings import read_timeline
from pbj_rules.documents.timeline.fitting import Key
from pbj_rules.documents.timeline.statements import END, SCHEDULE, Origin, Statements, list_tables
from pbj_rules.engine.case.model import Case, PlannedHour
from pbj_rules.engine.case.timeline import Closing, Conflict, Timeline
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.calendar import Calendar
from pbj_rules.engine.regulation.deadlines import Edge, Limit
from pbj_rules.engine.result import Result
from pbj_rules.inputs.paper_entries import list_copies
from pbj_rules.inputs.places import copy_values, strip_indexes, value_at
from pbj_rules.runtime.tracking import Recall
from pbj_rules.values.formatting import tanggal_panjang
from pbj_rules.values.periods import normalize_hour

if TYPE_CHECKING:
    from pbj_rules.documents.fields.template_folder import TemplateFolder

__all__ = ["with_last_days", "with_planned_days", "with_stated_days"]


def with_stated_days(engine: Engine, case: Case, templates: TemplateFolder, result: Result) -> Case:
    """Return a case that asks for no proposals, with its stated deadlines and the days of its decisions."""
    regulation = engine.ruling(case).regulation
    for key, day in list_decision_days(case, result, regulation):
        if key.owner in case.isian:
            isian = {**case.isian, key.owner: copy_values(case.isian[key.owner])}
            _write_day(isian, key, day)
            case = evolve(case, isian=isian)
    statements = Statements(case, regulation, templates.definitions)
    case = _with_meeting_hours(case, statements)
    timeline = read_timeline(statements, result.jalur)
    is_stated = any(one.place for one in timeline.closings.values()) or timeline.revised
    return evolve(case, timeline=timeline) if is_stated or case.timeline else case


def with_last_days(engine: Engine, calendar: Calendar, case: Case, templates: TemplateFolder, result: Result) -> Case:
    """Return a case that asks for no proposals, with the deadlines that run from a firm day. They are no plan."""
    dates = Scheduling(engine, calendar, templates, case, result).dates
    periods = list_legal_periods(dates)
    isian = copy_values(case.isian)
    following = list_following_dates(dates, periods)
    for period in periods:
        for key in _select_counted(period, dates):
            wish = dates.wishes[key]
            if wish.is_printed and wish.day is not None:
                _write_day(isian, key, wish.day, is_firm=key in following)
    timeline = case.timeline or read_timeline(dates.statements, result.jalur)
    last_days = list_last_days(dates, periods, dates.stated)
    return evolve(case, isian=isian, timeline=timeline._replace(last_days=last_days, counted=_locate_firm(periods)))


def _select_counted(period: LegalPeriod, dates: Dates) -> list[Key]:
    """Return the dates that a period with a firm start gives by itself. A mere minimum leaves its end to a person."""
    if not period.start.is_firm:
        return []
    if period.tenggat.batas == Limit.MOST:
        return [*period.select(Edge.LAST), *period.select(Edge.BY)]
    is_awaited = any(dates.statements.terms.ends_awaited_period(dates.locate(key)) for key in period.edges)
    return [*period.select(Edge.FIRST), *period.select(Edge.LAST)] if is_awaited else []


def _locate_firm(periods: list[LegalPeriod]) -> tuple[str, ...]:
    return tuple(sorted({f"isian.{key.owner}[{key.number}].{key.entry}" for key in list_firm_dates(periods)}))


def with_planned_days(
    engine: Engine,
    calendar: Calendar,
    case: Case,
    templates: TemplateFolder,
    result: Result | None = None,
    recall: Recall = call,
    spacings: Sequence[tuple[str, Spacing]] = (),
) -> Case:
    """Return the case with the days of its schedule in its ``isian``; what is typed there stays."""
    unfitted = Scheduling(engine, calendar, templates, case, result or engine.evaluate(case), recall, spacings)
    scheduling = recall(_fit_dates, unfitted.outline())
    proposals = scheduling.proposals
    dates = proposals.dates
    isian = copy_values({**case.isian, SCHEDULE: None})  # what is given once is not asked for again
    for paper, number in dates.made:
        if (paper, number) in dates.reached:
            _get_entries(isian, paper, number)
    for key, day in list_decision_days(case, unfitted.result, dates.regulation):
        if key in dates.wishes and dates.wishes[key].is_printed:
            _write_day(isian, key, day)  # its rules have counted from this day, whatever the plan prefers
    following = list_following_dates(dates, proposals.periods)
    for key, wish in dates.wishes.items():
        if wish.is_printed:
            _write_day(isian, key, proposals.days[key], is_firm=key in following)
    _write_tables(isian, scheduling)
    _write_hours(isian, dates)
    case = evolve(case, isian=isian, timeline=_build_timeline(proposals, scheduling.result))
    return _with_meeting_hours(case, dates.statements)


def _fit_dates(scheduling: Scheduling) -> Scheduling:
    _ = scheduling.proposals  # before other threads can see it
    return scheduling


def _get_entries(isian: dict[str, Any], paper: str, number: int) -> dict[str, Any]:
    """Return the entries of one copy of a paper, adding it if it is missing. One mapping is a list of one."""
    written = isian.get(paper) or {}
    if isinstance(written, tuple):
        written = list(written)
    elif number > 1 and not isinstance(written, list):
        written = [written]
    if isinstance(written, list):
        written += [{} for _ in range(number - len(written))]
    isian[paper] = written
    entries: dict[str, Any] = written[number - 1] if isinstance(written, list) else written
    return entries


def _write_day(isian: dict[str, Any], key: Key, day: date, *, is_firm: bool = False) -> None:
    row, _, name = key.entry.rpartition(".")
    entries = _get_entries(isian, key.owner, key.number)
    record = value_at(entries, row) if row else entries
    if record.get(name) is None:
        record[name] = propose_day(day, is_firm=is_firm)


def _write_tables(isian: dict[str, Any], scheduling: Scheduling) -> None:
    dates, regulation = scheduling.proposals.dates, scheduling.regulation
    names = list_tables(regulation, dates.statements.terms.master)
    names = [name for name in names if isian.get(name.partition(".")[0]) is not None]
    if not names:
        return
    tables = StageTables(dates, scheduling.forecast_stages())
    for name in names:
        paper, _, table = name.partition(".")
        declared = entry_at(dates.fields.entries_of(paper), table)
        columns = [column.name for column in declared.columns] if declared else []
        stages = [one for one in regulation.hari_naskah[name].names or regulation.tahapan if one in regulation.tahapan]
        for round_, _, entries in list_copies(isian, paper) if declared else ():
            for row in entries.get(table) or ():
                tables.complete(row, round_, columns)
            if entries.get(table) is None:
                entries[table] = tables.build(stages, round_, columns) or None


def _write_hours(isian: dict[str, Any], dates: Dates) -> None:
    for name, stage in dates.statements.terms.hours.items():
        paper, _, entry = name.partition(".")
        for round_, _, entries in list_copies(isian, paper):
            hour = dates.statements.get_hour(stage, round_, END, Origin.ENTRY)
            if hour and entries.get(entry) is None and entry_at(dates.fields.entries_of(paper), entry):
                entries[entry] = hour


def _with_meeting_hours(case: Case, statements: Statements) -> Case:
    """An hour that the case states for a meeting's day beats the office's usual one."""
    for name, edges in statements.terms.meetings.items():
        paper, _, entry = name.partition(".")
        for number, _, entries in list_copies(case.isian, paper):
            hours = _list_hours(statements, edges, entries.get(DATE))
            if entries.get(entry) is None and (hour := max(hours, key=normalize_hour, default="")):
                isian = {**case.isian, paper: copy_values(case.isian[paper])}
                _get_entries(isian, paper, number)[entry] = PlannedHour(hour)
                case = evolve(case, isian=isian)
    return case


def _list_hours(statements: Statements, edges: Sequence[str], day: date | None) -> Iterator[str]:
    for name in edges:
        stage, _, edge = name.partition(".")
        for round_ in range(1, statements.count_rounds(stage) + 1):
            stated = statements.get_current(stage, round_, edge)
            if stated is not None and stated.day == day:
                yield statements.get_hour(stage, round_, edge)


def _build_timeline(proposals: Proposals, result: Result) -> Timeline:
    """Add the proposed deadlines for bids, and the conflicts, to what the case states."""
    dates, statements = proposals.dates, proposals.dates.statements
    stated = read_timeline(statements, result.jalur)
    closings = dict(stated.closings)
    for name, edges in statements.terms.copies.items():
        stage = edges[0].partition(".")[0]
        for key in dates.select(f"{STAGE}.{edges[0]}")[-1:] if name.startswith(f"{SCHEDULE}.") else ():
            closing = closings.get(stage, Closing(None))
            if not closing.place and key in dates.wishes:
                day = proposals.days[key]
                closings[stage] = closing._replace(
                    day=day, place=f"isian.{name}", is_proposed=True, is_stretched=key in proposals.stretched
                )
    unasked = {}
    for key, wish in dates.wishes.items():
        if wish.turn and not wish.is_printed:
            unasked[key.owner, key.number] = propose_day(proposals.days[key])
    conflicts = tuple(_list_conflicts(proposals))
    last_days = list_last_days(dates, proposals.periods, proposals.days)
    return Timeline(closings, stated.revised, conflicts, unasked, last_days, _locate_firm(proposals.periods))


def _list_conflicts(proposals: Proposals) -> Iterator[Conflict]:
    dates = proposals.dates
    for link, causes in proposals.broken:
        compared = tuple(dates.locate(key) for key in (link.earlier, link.later) if key.owner != STAGE)
        statements = {}
        for key in causes:
            if key in dates.stated:
                statements[dates.locate(key)] = f"{_name_date(dates, key)} ({tanggal_panjang(dates.stated[key])})"
        is_late_act = link.days < 0 and link.earlier in dates.stated  # its own finding says all
        if statements and not is_late_act:
            yield Conflict(link.check, compared, statements)


def _name_date(dates: Dates, key: Key) -> str:
    """Return what people call a date."""
    from pbj_rules.documents.checks.names import call_paper  # few cases have a conflict

    if key == BUDGET_YEAR:
        return "awal tahun anggaran"
    if key.owner == STAGE:
        stage, _, edge = key.entry.partition(".")
        return f"{'akhir' if edge == END else 'awal'} tahap {stage.replace('-', ' ')}"
    if key.owner not in dates.case.isian:
        return f"tanggal penawaran {dates.case.penyedia[key.number - 1].get('nama', '')}"
    title = call_paper(key.owner, dates.regulation, dates.fields)
    entry = entry_at(dates.fields.entries_of(key.owner), strip_indexes(key.entry))
    return f"tanggal {title}" if entry is None or key.entry == DATE else f"{entry.title} pada {title}"
