"""All the dates of a scheduled case: those that are stated, and a wish from the plan for each of the others."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from pbj_rules.documents.fields.declared import is_requested
from pbj_rules.documents.fields.typed_papers import is_single_sheet
from pbj_rules.documents.schedule.execution import list_interim_payments, read_execution
from pbj_rules.documents.schedule.planning import Planned, lasts_a_contract, papers_of, read_timing, select_moments
from pbj_rules.documents.schedule.stages import Tahap, Tenggat
from pbj_rules.documents.schedule.steps import Step, list_triggered
from pbj_rules.documents.timeline.fitting import Key
from pbj_rules.documents.timeline.statements import EDGES, END, SCHEDULE, START, Statements
from pbj_rules.engine.case.exits import EXIT, get_exit_day
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.evaluation.decision_days import collect_dated_decisions, dates_a_decision, find_decision_day
from pbj_rules.engine.regulation.calendar import Calendar
from pbj_rules.engine.regulation.deadlines import Edge, Moment
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Result
from pbj_rules.inputs.paper_entries import list_copies
from pbj_rules.inputs.places import value_at
from pbj_rules.values.periods import find_last_day

if TYPE_CHECKING:
    from pbj_rules.documents.fields.template_folder import TemplateFolder

DATE: Final = "tanggal"
STAGE: Final = "tahap"
FORMER: Final = "semula"
BUDGET_YEAR: Final = Key("tahun_anggaran", 1, START)
LAST_DEADLINE: Final = "batas-penawaran"  # names the extension if there is one, else the stage for bids
_UNFINISHED: Final = Key("pekerjaan", 1, "belum_selesai")
_BIDDERS: Final = "penyedia"


class Wish(NamedTuple):
    """The preferred day for a date.

    Attributes:
        position: Of its row in the schedule.
        is_event: It says when that row took place, so later wishes move along with it.
        is_printed: False for a paper that the case has not reached.
        turn: Its order among the papers of that row, as in `Step`.
    """

    day: date | None
    position: int
    is_event: bool
    is_printed: bool
    turn: int = 0


def name_edge(stage: str, round_: int, edge: str) -> Key:
    """Return the key of a stage's start or end."""
    return Key(STAGE, round_, f"{stage}.{edge}")


def index_periods(stages: Iterable[Tahap]) -> dict[str, list[tuple[int, Tahap | Tenggat]]]:
    """Return the visits to each row and legal deadline, with their positions."""
    periods: dict[str, list[tuple[int, Tahap | Tenggat]]] = {}
    for position, stage in enumerate(stages):
        periods.setdefault(stage.baris, []).append((position, stage))
        for limit in stage.tenggat:
            periods.setdefault(limit.id, []).append((position, limit))
    return periods


def list_decision_days(case: Case, result: Result, regulation: Regulation) -> Iterator[tuple[Key, date]]:
    """Yield the dates of the papers that print the day of a decision."""
    rules = collect_dated_decisions(regulation)
    visits = Counter(decision.id for decision in result.keputusan if decision.id in rules)
    for decision, count in visits.items():
        for visit in range(1, count + 1):
            yield Key(rules[decision].naskah, visit, DATE), find_decision_day(case, rules[decision], visit)


class Dates:
    """The dates of one case. A stated date has a wish too, if a row dates it.

    Attributes:
        made: The position of each paper that a row makes, by id and number.
        reached: Those of them that the case has come to.
        shared: The dates of the papers that stand for shared entries, and are dated there.
        recorded: The positions of the rows whose days follow a stated date.
        edges: The dates that give a legal period's first or last day, by the position of its row and its id.
    """

    def __init__(
        self,
        case: Case,
        result: Result,
        planned: Planned,
        statements: Statements,
        regulation: Regulation,
        calendar: Calendar,
        templates: TemplateFolder,
    ) -> None:
        self.case, self.planned, self.statements = case, planned, statements
        self.regulation, self.calendar = regulation, calendar
        self.fields, self.definitions = templates.fields, templates.definitions
        self.periods = index_periods(planned.preferred)
        self.stated: dict[Key, date] = {}
        self.shared: set[Key] = set()
        self.wishes: dict[Key, Wish] = {}
        self.made: dict[tuple[str, int], int] = {}
        self.reached = {(paper.id, number) for paper, number in papers_of(result)}
        self.recorded = {position for position, stage in enumerate(planned.preferred) if stage.tercatat}
        self.edges: dict[tuple[int, str], dict[Key, Edge]] = {}
        self._rows: dict[Key, Mapping[str, Any]] = {}
        self._keys: dict[str, dict[Key, None]] = {}
        self._interim: set[Key] = set()
        self._read_case()
        self._read_decision_days(result)
        self._wish_for_papers()
        self._wish_for_triggered(list_triggered(result, templates))
        self._wish_for_followers()
        self._read_stages()
        self._forget_leftovers()

    def select(self, name: str) -> list[Key]:
        """Return the known dates of a name such as `sppbj.tanggal` or `ba-pembayaran[2].tanggal`, by copy."""
        owner, _, entry = name.partition(".")
        owner, _, number = owner.partition("[")
        if entry == DATE and owner in self.fields.stand_ins:
            owner = self.fields.standing_for(owner, self.case.isian)
        elif entry.startswith(LAST_DEADLINE):
            terms = self.statements.terms
            return self.select(f"{STAGE}.{terms.extension}.{END}") or self.select(f"{STAGE}.{terms.bids}.{END}")
        keys = sorted(self._keys.get(f"{owner}.{entry}", ()))
        return [key for key in keys if f"{key.number}]" == number] if number else keys

    def get_day(self, key: Key) -> date | None:
        """Return a date as stated, else as wished."""
        return self.stated.get(key) or (self.wishes[key].day if key in self.wishes else None)

    def get_row(self, key: Key) -> Mapping[str, Any]:
        """Return the table row that holds a date; empty for any other date."""
        return self._rows.get(key, {})

    def list_periods(self, stage: str) -> list[tuple[int, Tahap | Tenggat]]:
        """Return the planned rounds of a stage; none if the case does not come to it."""
        declared = self.regulation.tahapan.get(stage)
        if declared is not None and declared.kecuali in self.periods:
            return []
        return next((self.periods[row] for row in self.statements.rows.get(stage, ()) if row in self.periods), [])

    def locate(self, key: Key) -> str:
        """Return where a date stands in the case file."""
        if key.owner == STAGE:
            stage, _, edge = key.entry.partition(".")
            statement = self.statements.get_current(stage, key.number, edge)
            return statement.place if statement else ""
        if key.owner == _BIDDERS:
            return f"{_BIDDERS}[{key.number}].{key.entry}"
        if key == BUDGET_YEAR:
            return f"paket.{key.owner}"
        is_listed = (key.owner, 2) in self.reached & self.made.keys() or isinstance(
            self.case.isian.get(key.owner), list
        )
        return f"isian.{key.owner}[{key.number}].{key.entry}" if is_listed else f"isian.{key.owner}.{key.entry}"

    def _state(self, key: Key, day: date, name: str = "") -> None:
        self.stated[key] = day
        self._keys.setdefault(f"{key.owner}.{name or key.entry}", {})[key] = None

    def _wish(self, key: Key, wish: Wish, name: str = "") -> None:
        """The first wish for a date counts."""
        if f"{key.owner}.{key.entry}" in self.definitions.events.asked:  # only the other party knows it
            return
        if key not in self.wishes and key not in self._interim and (wish.day is not None or key in self.stated):
            self.wishes[key] = wish
            self._keys.setdefault(f"{key.owner}.{name or key.entry}", {})[key] = None

    def _read_decision_days(self, result: Result) -> None:
        """State the day of each paper that bears its decision's day. Older rules decide on the day of the case."""
        # Any other may stand late in a long procedure, where the case's date would pull the earlier papers back.
        papers = [paper for paper in self.definitions.papers.dated_by_case if paper in self.case.isian]
        for key, day in list_decision_days(self.case, result, self.regulation):
            if key.owner in papers:
                self._state(key, day)
        for paper, number in sorted(self.reached):
            key = Key(paper, number, DATE)
            if paper in papers and key not in self.stated and not dates_a_decision(paper, self.regulation):
                self._state(key, self.case.tanggal)

    def _read_case(self) -> None:
        interim = list_interim_payments(self.case, self.statements.terms.execution)
        for paper, given in self.case.isian.items():
            for number, _, entries in list_copies(self.case.isian, paper) if given else ():
                if any(entries is one for one in interim):  # it precedes the handover, unlike the payment of its row
                    self._interim.add(Key(paper, number, DATE))
                    continue
                for name, value in entries.items():
                    if isinstance(value, date):
                        self._state(Key(paper, number, name), value)
                    elif isinstance(value, list):
                        self._read_table(Key(paper, number, name), value)
                    elif isinstance(value, str) and entries.get(f"{name}_{DATE}") is None:
                        self._read_citation(Key(paper, number, f"{name}_{DATE}"), value)
        for name in self.fields.shared:  # the paper that stands for shared entries may be dated there
            holder = Key(self.fields.standing_for(name, self.case.isian), 1, DATE)
            if holder not in self.stated and (day := self.stated.get(Key(name, 1, DATE))):
                self._state(holder, day)
                self.shared.add(holder)
        for number, firm in enumerate(self.case.penyedia, 1):
            bid = firm.get("penawaran") or {}
            if bid.get(DATE):
                self._state(Key(_BIDDERS, number, f"penawaran.{DATE}"), bid[DATE])
                self._rows[Key(_BIDDERS, number, f"penawaran.{DATE}")] = bid
        exits = [(day, at) for at, firm in enumerate(self.case.penyedia, 1) if (day := get_exit_day(firm))]
        if exits:
            day, number = max(exits)
            self._state(Key(_BIDDERS, number, f"{EXIT}.{DATE}"), day)
        if year := self.case.paket.get(BUDGET_YEAR.owner):
            self._state(BUDGET_YEAR, date(year, 1, 1))
        work = read_execution(self.case, self.statements.terms.execution)
        if work.unfinished_on or work.paid_on:
            self._state(_UNFINISHED, max(filter(None, (work.unfinished_on, work.paid_on))))

    def _read_citation(self, key: Key, text: str) -> None:
        """A cited letter's date may be typed together with its number, instead of in its own field."""
        declared = self.fields.papers.get(key.owner)
        has_field = declared is not None and any(one.name == key.entry and not one.required for one in declared.entries)
        if has_field and (day := find_last_day(text)):
            self._state(key, day)

    def _read_table(self, table: Key, rows: Iterable[Any]) -> None:
        for number, row in enumerate(rows, 1):
            for column, cell in row.items() if isinstance(row, dict) else ():
                if isinstance(cell, date):
                    key = table._replace(entry=f"{table.entry}[{number}].{column}")
                    self._state(key, cell, f"{table.entry}.{column}")
                    self._rows[key] = row

    def _read_stages(self) -> None:
        for stage in self.statements.names.ids:
            periods = self.list_periods(stage)
            for round_ in range(1, max(len(periods), 1) + 1):
                for edge in (START, END):
                    statement = self.statements.get_current(stage, round_, edge)
                    if statement is not None and statement.day is not None:
                        self._state(name_edge(stage, round_, edge), statement.day)
                announced = self.statements.get_announced(stage, round_, END)
                if announced is not None and announced.day is not None:
                    self._state(name_edge(stage, round_, FORMER), announced.day)
            for round_, (position, period) in enumerate(periods, 1):
                self._wish(name_edge(stage, round_, START), Wish(period.mulai, position, False, False))
                self._wish(name_edge(stage, round_, END), Wish(period.selesai, position, True, False))
                self._note_edge(name_edge(stage, round_, START), Edge.FIRST, position, period)
                self._note_edge(name_edge(stage, round_, END), Edge.LAST, position, period)

    def _note_edge(self, key: Key, edge: Edge, position: int, period: Tahap | Tenggat) -> None:
        if isinstance(period, Tenggat) and key.entry != DATE:
            self.edges.setdefault((position, period.id), {})[key] = edge

    def _forget_leftovers(self) -> None:
        """A paper that is not reached, and whose date events have overtaken, must not pull proposals back."""
        events = [Key(*paper, DATE) for paper in self.reached] + self.select(f"{STAGE}.{LAST_DEADLINE}")
        latest = max((self.stated[key] for key in events if key in self.stated), default=date.min)
        stale = {one for one in self.made.keys() - self.reached if self.stated.get(Key(*one, DATE), latest) < latest}
        indexes: list[dict[Key, Any]] = [self.stated, self.wishes, *self._keys.values()]
        for keyed in indexes if stale else ():
            for key in [key for key in keyed if (key.owner, key.number) in stale]:
                del keyed[key]

    def _wish_for_papers(self) -> None:
        papers = [
            (paper, number) for paper, number in papers_of(self.planned.result) if self._is_made(paper.id, number)
        ]
        for paper, number in papers:
            self.made[paper.id, number] = self.periods[paper.baris][paper.kunjungan - 1][0]
        self._wish_for_entries()
        for paper, number in papers:
            position = self.made[paper.id, number]
            stage = self.planned.preferred[position]
            # An announcement opens its row, and what comes from an SOP that the case did not run is older.
            is_first = paper.salinan_dari is not None or read_timing(self.regulation, stage.baris).time.opens
            day = stage.mulai if is_first else self._find_last_open(stage)
            wish = Wish(day, position, paper.salinan_dari is None, (paper.id, number) in self.reached)
            self._wish(Key(paper.id, number, DATE), wish)
            if paper.id == self.definitions.winner.appointment:  # the reserve's is due on the same row
                for later, _, _ in list(list_copies(self.case.isian, paper.id))[number:]:
                    self._wish(Key(paper.id, later, DATE), wish)

    def _wish_for_triggered(self, papers: Iterable[tuple[tuple[str, int], Step]]) -> None:
        """Further copies, such as the answers to several objections, share the last decision's step."""
        steps = dict(papers)
        for (paper, number), step in list(steps.items()):
            for later, _, _ in list_copies(self.case.isian, paper) if (paper, number + 1) not in steps else ():
                steps.setdefault((paper, later), step)
        for (paper, number), step in steps.items():
            key = Key(paper, number, DATE)
            self.wishes.pop(key, None)
            day = self._find_last_open(self.planned.preferred[step.position])
            is_typed = number <= len(list(list_copies(self.case.isian, paper)))
            self._wish(key, Wish(day, step.position, True, is_typed, step.turn))

    def _wish_for_followers(self) -> None:
        for follower, step in self.definitions.papers.on_route.items():
            keys = self.select(f"{step}.{DATE}")
            # Several, such as instalments, each need their own date.
            if isinstance(self.case.isian.get(follower), dict) and len(keys) == 1 and keys[0] in self.wishes:
                wish = Wish(self.get_day(keys[0]), self.wishes[keys[0]].position, False, (step, 1) in self.reached)
                if follower != step:
                    self._wish(Key(follower, 1, DATE), wish)

    def _wish_for_entries(self) -> None:
        counts = Counter(paper for paper, _ in self.made)
        for name, moment in select_moments(self.case, self.regulation).items():
            paper, _, entry = name.partition(".")
            if moment.edge in EDGES and Key(paper, 1, entry) in self.stated:
                self.recorded.update(self.periods[row][0][0] for row in moment.names if row in self.periods)
            if moment.edge is not Edge.STAGES and self._is_proposed(paper, entry, moment):
                self._wish_for_entry(paper, entry, moment, counts[paper])

    def _wish_for_entry(self, paper: str, entry: str, moment: Moment, made: int) -> None:
        periods = next((self.periods[name] for name in moment.names if name in self.periods), [])
        copies = [entries for _, _, entries in list_copies(self.case.isian, paper)]
        if not copies and paper in self.fields.cited:
            copies = [{}]  # a paper from elsewhere needs no entry of its own
        for number in range(1, max(len(copies), made) + 1) if periods else ():
            here = self.made.get((paper, number), periods[min(number, len(periods)) - 1][0])
            position, period = min(periods, key=lambda one: abs(one[0] - here))
            if (
                entry == DATE
                and here < position
                and len(periods) == 1
                and self.made.get((paper, 2), position) < position
            ):
                continue  # it was sent back before that row, so each round keeps the day of its own
            day = period.mulai if moment.edge is Edge.FIRST else period.selesai
            if moment.edge is Edge.BY:
                day = self._find_last_open(period)
            is_event = moment.edge is not Edge.BY or (entry == DATE and (paper, number) in self.made)
            is_event &= number <= len(periods) and f"{paper}.{entry}" != self.statements.terms.term.end
            wish = Wish(day, position, is_event, number <= len(copies) or (paper, number) in self.reached)
            typed = copies[number - 1] if number <= len(copies) else {}
            for key in self._list_cells(Key(paper, number, entry), typed):
                self._wish(key, wish, entry)
                self._note_edge(key, moment.edge, position, period)

    def _list_cells(self, key: Key, typed: Mapping[str, Any]) -> Iterator[Key]:
        """Yield a key itself; for a table's column, its key in each typed row."""
        table, _, column = key.entry.rpartition(".")
        if not table:
            yield key
        for number, row in enumerate(typed.get(table) or (), 1):
            cell = key._replace(entry=f"{table}[{number}].{column}")
            self._rows[cell] = row
            yield cell

    def _is_made(self, paper: str, number: int) -> bool:
        isian = self.case.isian
        if paper not in isian or self.fields.standing_for(paper, isian) != paper:
            return False
        if number > 1 and is_single_sheet(isian[paper]):
            return False
        if paper in self.fields.on_request and paper not in self.fields.cited and not is_requested(isian[paper]):
            return False
        declared = self.fields.papers.get(paper)
        # Of a paper that only a case asks for there are as many as it types, however often rows name it.
        return declared is None or declared.extra is None or number <= len(list(list_copies(isian, paper)))

    def _is_proposed(self, paper: str, entry: str, moment: Moment) -> bool:
        """Some entries move the schedule when they are typed, but otherwise come from elsewhere."""
        if paper == SCHEDULE or paper not in self.case.isian:
            return False
        term = self.statements.terms.term
        if f"{paper}.{entry}" == term.end:
            return bool(value_at(self.case.isian, term.days))
        if paper in self.fields.shared:
            return entry != DATE
        declared = self.fields.papers.get(paper)
        formulas = [formula for formula in declared.derived if formula.name == entry] if declared else []
        if not formulas:
            return True
        if any(formula.counts_working_days for formula in formulas):
            return False  # it counts its own days, also where older rules tie it to the row that it is a deadline for
        # A period that is copied from an earlier paper must not follow the reports on the work.
        rows = (name for name in moment.names if name in self.periods and name not in self.regulation.tenggat)
        return not any(lasts_a_contract(self.regulation, row) for row in rows)

    def _find_last_open(self, period: Tahap | Tenggat) -> date | None:
        """Return a period's last working day, else the first after it."""
        if period.mulai is None or period.selesai is None:
            return None
        last = self.calendar.open_until(period.selesai)
        return last if last >= period.mulai else self.calendar.open_from(period.selesai)
