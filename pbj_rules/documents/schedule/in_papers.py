"""Gives the papers of a case the days of its schedule, where nobody typed them: each the day of its row."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from operator import call
from typing import TYPE_CHECKING, Any

from attrs import define, evolve, field

from pbj_rules.documents.fields.proposed_rows import FOLLOWS, name_stage
from pbj_rules.documents.fields.single_sheet import is_single_sheet
from pbj_rules.documents.schedule.execution import AS_SIGNED, read_execution
from pbj_rules.documents.schedule.planning import Time, lasts_a_contract, papers_of, read_timing, schedule_of
from pbj_rules.documents.schedule.stages import Schedule, Tahap, Tenggat
from pbj_rules.engine.case.model import Case, PlannedDay
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.calendar import Calendar
from pbj_rules.engine.regulation.deadlines import Count, Edge, Moment, Stage
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Dokumen, Result
from pbj_rules.inputs.places import copy_values
from pbj_rules.runtime.tracking import Recall

if TYPE_CHECKING:
    from pbj_rules.documents.fields.declared import Entry, Fields
    from pbj_rules.documents.fields.template_folder import TemplateFolder
    from pbj_rules.engine.regulation.stage_names import StageNames

__all__ = ["with_planned_days"]


def with_planned_days(
    engine: Engine,
    calendar: Calendar,
    case: Case,
    templates: TemplateFolder,
    result: Result | None = None,
    recall: Recall = call,
) -> Case:
    """The case with the days of its schedule in its ``isian``; what is typed there stays."""
    result = result or engine.evaluate(case)
    regulation = engine.ruling(case).regulation
    schedule = schedule_of(engine, calendar, case, result, templates.definitions, recall=recall)
    asked = {**case.isian, "jadwal": None}  # what is given once is not asked for again
    stage_names = templates.definitions.build_stage_names(regulation)
    giving = _Giving(schedule, regulation, calendar, templates.fields, stage_names, copy_values(asked))
    made = list(papers_of(result))
    for each, number in made:
        giving.place(each, number)
    if read_execution(case, templates.definitions.stages.execution) != AS_SIGNED:
        signed = schedule_of(engine, calendar, case, result, templates.definitions, as_signed=True, recall=recall)
        evolve(giving, schedule=signed).give_contract_ends()
    for name, moment in regulation.hari_naskah.items():
        paper, _, key = name.partition(".")
        giving.tell(paper, key, moment)
    for each, number in made:
        giving.date_paper(each, number)
    for paper, step in templates.definitions.papers.on_route.items():
        if paper != step and any(each.id == step for each, _ in made):
            giving.date_follower(paper, step)
    for name in templates.definitions.events.asked:  # last, whichever rule proposed it; pinned rules may still do so
        giving.withdraw(*name.split("."))
    return evolve(case, isian=giving.isian)


@define
class _Giving:
    """``isian``: what the papers say so far. ``made``: where in the schedule each paper of a row is made.

    ``by_name``: the rows and limits of each name, with their places in the schedule.
    """

    schedule: Schedule
    regulation: Regulation
    calendar: Calendar
    fields: Fields
    stage_names: StageNames
    isian: dict[str, Any]
    made: dict[tuple[str, int], int] = field(factory=dict)
    by_name: dict[str, list[tuple[int, Tahap | Tenggat]]] = field(factory=dict, init=False)

    def __attrs_post_init__(self) -> None:
        for at, stage in enumerate(self.schedule.tahap):
            self.by_name.setdefault(stage.baris, []).append((at, stage))
            for limit in stage.tenggat:
                self.by_name.setdefault(limit.id, []).append((at, limit))

    def place(self, made: Dokumen, number: int) -> None:
        """Notes where a paper is made, if this case makes or cites it."""
        declared, written = self.fields.papers.get(made.id), self.isian.get(made.id)
        typed = len(written) if isinstance(written, list) else int(written is not None)
        # Of a paper that only a case asks for there are as many as it types, however often rows name it.
        asked = declared is None or declared.extra is None or number <= typed
        if number > 1 and is_single_sheet(written):
            return
        if made.id in self.isian and asked and self.fields.standing_for(made.id, self.isian) == made.id:
            self.made[made.id, number], _ = self.by_name[made.baris][made.kunjungan - 1]
            self.entry(made.id, number)

    def date_paper(self, made: Dokumen, number: int) -> None:
        """Gives a paper the day of its row; what comes from a SOP that the case did not run is older."""
        if (made.id, number) in self.made and self.entry(made.id, number).get("tanggal") is None:
            one = self.schedule.tahap[self.made[made.id, number]]
            day = self.day_of(one) if made.salinan_dari is None else one.mulai
            _give(self.entry(made.id, number), "tanggal", day)

    def date_follower(self, paper: str, step: str) -> None:
        """Date a paper like the one that it follows. Several, such as instalments, each need their own date."""
        written, before = self.isian.get(paper), self.isian.get(self.fields.standing_for(step, self.isian))
        if isinstance(written, dict) and isinstance(before, dict):
            _give(written, "tanggal", before.get("tanggal"))

    def withdraw(self, paper: str, key: str) -> None:
        """Leave an entry blank unless it was typed."""
        written = self.isian.get(paper) or []
        for entry in written if isinstance(written, list) else [written]:
            if isinstance(entry.get(key), PlannedDay):
                del entry[key]

    def give_contract_ends(self) -> None:
        """Fill in the end that a contract itself states, which later events must not move."""
        rows = {stage.baris for stage in self.schedule.tahap if lasts_a_contract(self.regulation, stage.baris)}
        for name, moment in self.regulation.hari_naskah.items():
            if moment.edge is Edge.LAST and rows.intersection(moment.names):
                paper, _, key = name.partition(".")
                self.tell(paper, key, moment)

    def tell(self, paper: str, key: str, moment: Moment) -> None:
        """Gives a value to each paper of a kind that the case has; one from elsewhere needs no entry of its own."""
        written = self.isian.get(paper)
        if written is None and (paper not in self.fields.cited or paper not in self.isian):
            return
        if self.is_only_read(paper, key, moment):
            return
        for number in range(1, len(written) + 1 if isinstance(written, list) else 2):
            if moment.edge is Edge.STAGES:
                self.give_table(paper, number, key, moment.names)
            elif (one := self.first_of(moment.names, paper, number)) is not None:
                days = {Edge.FIRST: one.mulai, Edge.LAST: one.selesai, Edge.BY: self.last_open(one)}
                rows, _, column = key.rpartition(".")
                for entry in (self.entry(paper, number).get(rows) or ()) if rows else (self.entry(paper, number),):
                    _give(entry, column, days[moment.edge])

    def is_only_read(self, paper: str, key: str, moment: Moment) -> bool:
        """Whether a value moves the schedule when typed, but otherwise comes from elsewhere."""
        if paper in self.fields.shared:
            return key == "tanggal"  # from the paper that is made for these entries
        declared = self.fields.papers.get(paper)
        if declared is None or all(one.name != key for one in declared.derived):
            return False
        # A period that is copied from an earlier paper must not follow the reports on the work.
        rows = (one for name in moment.names for _, one in self.by_name.get(name, ()))
        return any(self.count_of(one) is Count.CONTRACT for one in rows)

    def entry(self, paper: str, number: int) -> dict[str, Any]:
        """What the case says of the paper of a kind with this number: one mapping is a list of one."""
        written = self.isian.get(paper) or {}
        if number > 1 and not isinstance(written, list):
            written = [written]
        if isinstance(written, list):
            written += [{} for _ in range(number - len(written))]
        self.isian[paper] = written
        found: dict[str, Any] = written[number - 1] if isinstance(written, list) else written
        return found

    def give_table(self, paper: str, number: int, key: str, names: Sequence[str]) -> None:
        """Gives a paper a table of stages; to one that somebody typed, the days that it lacks."""
        columns = next((entry.columns for entry in self.fields.entries_of(paper) if entry.name == key), ())
        stages, entry = self.regulation.tahapan, self.entry(paper, number)
        if entry.get(key) is None:
            rows = (self.row(stages[name], paper, number, columns) for name in names or stages if name in stages)
            entry[key] = [row for row in rows if row] or None
            return
        for row in entry[key]:
            stage = stages.get(self.stage_names.match_stage(name_stage(row)) or "")
            for column, value in self.row(stage, paper, number, columns).items() if stage is not None else ():
                if isinstance(value, date):
                    _give(row, column, value)
                elif row.get(FOLLOWS) and row.get(column) is None:
                    row[column] = value

    def row(self, stage: Stage, paper: str, number: int, columns: Iterable[Entry]) -> dict[str, Any]:
        """A stage in the columns of a paper's table; empty where the case does not come to it."""
        one = self.first_of((stage.selama,), paper, number)
        if one is None or one.mulai is None or one.selesai is None or stage.kecuali in self.by_name:
            return {}
        told: dict[str, Any] = {
            **dict.fromkeys(("tahap", "tahapan"), stage.judul),
            "jam_mulai": stage.jam_mulai or None,
            "jam_selesai": stage.jam_selesai or None,
            "waktu": stage.waktu or None,
            "jenis_hari": "kalender" if self.count_of(one) is Count.CALENDAR else "kerja",
        }
        for name, day in (("mulai", one.mulai), ("selesai", one.selesai), ("tanggal", self.day_of(one))):
            _give(told, name, day)
        return {column.name: told.get(column.name) for column in columns}

    def first_of(self, names: Iterable[str], paper: str, number: int) -> Tahap | Tenggat | None:
        """The first row or limit that the case comes to, at the visit that is nearest to the row of the paper."""
        for name in names:
            if found := self.by_name.get(name):
                here = self.made.get((paper, number), found[min(number, len(found)) - 1][0])
                return min(found, key=lambda each: abs(each[0] - here))[1]
        return None

    def time_of(self, stage: Tahap) -> Time:
        return read_timing(self.regulation, stage.baris).time

    def count_of(self, one: Tahap | Tenggat) -> Count | None:
        """What its days are."""
        if isinstance(one, Tenggat):
            return self.regulation.tenggat[one.id].hitungan
        word = self.time_of(one).word
        return word.hitungan if word is not None else None

    def day_of(self, one: Tahap | Tenggat) -> date | None:
        """The day that a paper of it bears: its last working day, of an announcement the first."""
        word = self.time_of(one).word if isinstance(one, Tahap) else None
        return one.mulai if word is not None and word.sejak_naskah else self.last_open(one)

    def last_open(self, one: Tahap | Tenggat) -> date | None:
        """Its last working day, else the first after it."""
        if one.mulai is None or one.selesai is None:
            return None
        days = (one.selesai - timedelta(days=number) for number in range((one.selesai - one.mulai).days + 1))
        last = next((day for day in days if not self.calendar.closed(day)), None)
        return last or self.calendar.open_from(one.selesai)


def _give(entry: dict[str, Any], key: str, day: date | None) -> None:
    """Gives an entry a day where it has none."""
    if day is not None and entry.get(key) is None:
        entry[key] = PlannedDay.fromordinal(day.toordinal())
