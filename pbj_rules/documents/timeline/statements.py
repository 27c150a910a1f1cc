"""Reads the days and hours that a case states for the stages of its selection."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from enum import IntEnum, auto
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from pbj_rules.documents.fields.proposed_rows import FOLLOWS, name_stage
from pbj_rules.engine.case.model import Case, PlannedHour
from pbj_rules.engine.regulation.deadlines import Edge, Stage
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.inputs.paper_entries import list_copies, list_entries
from pbj_rules.values.periods import find_hours, find_last_day

if TYPE_CHECKING:
    from pbj_rules.documents.fields.definitions import Definitions

SCHEDULE: Final = "jadwal"
EDITS: Final = "isian.jadwal.diubah"
PROPOSED_DAYS: Final = "isian.jadwal.diusulkan"
START: Final = "mulai"
END: Final = "selesai"
EDGES: Final = {Edge.FIRST: START, Edge.LAST: END}


class Origin(IntEnum):
    """Where a stage's day is stated. Each overrides those above it."""

    SCHEDULE = auto()  # an entry of `isian.jadwal`
    TABLE = auto()  # an announcement's table
    FORMER = auto()  # what an addendum says that it replaces
    MASTER = auto()
    ENTRY = auto()  # a paper's own entry, such as the last day for objections
    ADDENDUM = auto()
    EDIT = auto()  # the schedule page


class Statement(NamedTuple):
    """The start or end of a stage in one round. ``day`` is None where an addendum's new date is unreadable.

    ``stage``: its id; for an edit of a row that is no stage, that row. ``is_proposed``: a new round wrote it.
    It sets the earlier statements aside and guides the plan, but nothing is bound by it.
    """

    stage: str
    round: int
    edge: str
    day: date | None
    origin: Origin
    place: str
    is_proposed: bool = False


class Line(NamedTuple):
    """A row of a schedule table. ``stages``: those that its name mentions."""

    name: str
    stages: tuple[str, ...]
    cells: Mapping[str, Any]
    place: str

    def get_hour(self, edge: str) -> str:
        opens, closes = find_hours(self.cells["waktu"]) if self.cells.get("waktu") else ("", "")
        return self.cells.get(f"jam_{edge}") or (opens if edge == START else closes)


class Statements:
    """All that a case states about its stages.

    Attributes:
        days: Every statement, weakest first.
        lines: The typed rows about each stage and round; the master schedule's, if it has any.
        rows: The SOP rows or the legal deadline for which each stage lasts.
    """

    def __init__(self, case: Case, regulation: Regulation, definitions: Definitions) -> None:
        self.terms = definitions.stages
        self.names = definitions.build_stage_names(regulation)
        self.rows: dict[str, tuple[str, ...]] = {name: (one.selama,) for name, one in regulation.tahapan.items()}
        for stage, rows in self.terms.rows.items():
            self.rows[stage] = self.rows.get(stage, ()) + rows
        self.days: list[Statement] = []
        self.lines: dict[tuple[str, int], list[Line]] = {}
        self._hours: dict[tuple[str, int, str, Origin], str] = {}
        self._carried_hours: dict[tuple[str, int, str, Origin], str] = {}
        self._isian = case.isian
        self._stages = regulation.tahapan
        self._read_tables(regulation)
        self._read_entries(regulation)
        self._read_addenda()
        self._read_proposed_rows()
        self._read_edits()
        self._admit_carried_hours()
        self.days.sort(key=lambda one: one.origin)
        self._versions: dict[tuple[str, int, str], list[Statement]] = {}
        for one in self.days:
            self._versions.setdefault((one.stage, one.round, one.edge), []).append(one)

    def get_current(self, stage: str, round_: int, edge: str) -> Statement | None:
        """Return the statement that holds after every change."""
        versions = self._versions.get((stage, round_, edge))
        return versions[-1] if versions and not versions[-1].is_proposed else None

    def get_announced(self, stage: str, round_: int, edge: str) -> Statement | None:
        """Return the statement that held before any addendum."""
        versions = self._versions.get((stage, round_, edge), [])
        amended = [one.day for one in versions if one.origin is Origin.ADDENDUM]
        if not amended:
            return self.get_current(stage, round_, edge)
        earlier = [one for one in versions if one.origin < Origin.ADDENDUM]
        # A table that was typed afterwards may show the new day already.
        earlier = [one for one in earlier if one.day not in amended] or earlier
        return earlier[-1] if earlier else None

    def get_hour(self, stage: str, round_: int, edge: str, until: Origin = Origin.EDIT) -> str:
        """Return a stage's hour as typed. It stands until a stronger statement names another."""
        for origin in reversed(Origin):
            if origin <= until and (hour := self._hours.get((stage, round_, edge, origin))):
                return hour
        return ""

    def propose_hours(self, stage: Stage, round_: int) -> tuple[str, str]:
        """Return the hours of a stage for which none are stated. What starts when bids close follows their hour."""
        bids = self._stages.get(self.terms.bids)
        if bids is None or not stage.jam_mulai or stage.jam_mulai != bids.jam_selesai:
            return stage.jam_mulai, stage.jam_selesai
        return self.get_hour(bids.id, round_, END, Origin.ENTRY) or stage.jam_mulai, stage.jam_selesai

    def count_rounds(self, stage: str) -> int:
        """Return the last round for which something is stated of a stage."""
        return max((one.round for one in self.days if one.stage == stage), default=1)

    def drop_tables(self, rows: Collection[tuple[str, int]]) -> None:
        """Forget what tables say of these visits to rows, because a change of schedule has overtaken them."""
        for (stage, round_, _), versions in self._versions.items():
            if any((row, round_) in rows for row in self.rows.get(stage, ())):
                versions[:] = [one for one in versions if one.origin > Origin.MASTER]

    def _add(self, statement: Statement, hour: str = "") -> None:
        if statement.day is not None or statement.origin is Origin.ADDENDUM:
            self.days.append(statement)
        if hour:
            self._hours[statement.stage, statement.round, statement.edge, statement.origin] = hour

    def _read_tables(self, regulation: Regulation) -> None:
        for name in list_tables(regulation, self.terms.master):
            paper, _, entry = name.partition(".")
            origin = Origin.MASTER if paper == self.terms.master else Origin.TABLE
            for round_, place, typed in list_copies(self._isian, paper):
                lines = []
                for number, row in enumerate(typed.get(entry) or (), 1):
                    title = row.get("tahap") or row.get("tahapan") or name_stage(row)
                    lines.append(
                        Line(title, self.names.find_stages(name_stage(row)), row, f"{place}.{entry}[{number}]")
                    )
                for stage, own in _group_lines(lines).items():
                    self._read_lines(stage, round_, own, origin)
                    if stage in self.terms.second_parts and len(own) > 1:
                        self._read_lines(self.terms.second_parts[stage], round_, own[-1:], origin)

    def _read_lines(self, stage: str, round_: int, lines: list[Line], origin: Origin) -> None:
        """Several rows about one stage give it their first start and their last end."""
        self.lines[stage, round_] = lines
        first = min(lines, key=lambda one: one.cells.get(START) or date.max)
        last = max(reversed(lines), key=lambda one: one.cells.get(END) or date.min)
        for edge, line in ((START, first), (END, last)):
            statement = Statement(stage, round_, edge, line.cells.get(edge), origin, f"{line.place}.{edge}")
            if line.cells.get(FOLLOWS) and stage in self._stages:
                self._add(statement)
                self._carried_hours[stage, round_, edge, origin] = line.get_hour(edge)
            else:
                self._add(statement, line.get_hour(edge))

    def _admit_carried_hours(self) -> None:
        """A row that follows a proposal states only the hours that differ from it, also after its paper is issued."""
        bids_first = sorted(self._carried_hours, key=lambda key: key[0] != self.terms.bids)
        for key in bids_first:
            stage, round_, edge, _ = key
            opens, closes = self.propose_hours(self._stages[stage], round_)
            usual = opens if edge == START else closes or opens  # a lone hour in `waktu` reads as an end
            hour = self._carried_hours[key]
            if hour and hour != usual:
                self._hours[key] = hour

    def _read_entries(self, regulation: Regulation) -> None:
        targets = {name: edges[0] for name, edges in self.terms.copies.items()}
        for name, moment in regulation.hari_naskah.items():  # an office may give a deadline an entry of its own
            limits = [one for one in moment.names if one in regulation.tenggat]
            if limits and moment.edge in EDGES:
                targets.setdefault(name, f"{self._find_stages(limits[0])[0]}.{EDGES[moment.edge]}")
        for name, target in targets.items():
            paper, _, entry = name.partition(".")
            stage, _, edge = target.partition(".")
            origin = Origin.SCHEDULE if paper == SCHEDULE else Origin.ENTRY
            for round_, place, typed in list_copies(self._isian, paper):
                self._add(Statement(stage, round_, edge, typed.get(entry), origin, f"{place}.{entry}"))
        for name, stage in self.terms.hours.items():
            paper, _, entry = name.partition(".")
            # An announcement that has a table uses its entry only where the table gives no hour.
            has_table = any(one.startswith(f"{paper}.") for one in list_tables(regulation, self.terms.master))
            for round_, _, typed in list_copies(self._isian, paper):
                if typed.get(entry) and not isinstance(typed[entry], PlannedHour):
                    self._hours[stage, round_, END, Origin.SCHEDULE if has_table else Origin.ENTRY] = typed[entry]

    def _read_addenda(self) -> None:
        changes = self.terms.changes
        paper, table, name = changes.stage.split(".")
        columns = {Origin.FORMER: changes.old.rpartition(".")[2], Origin.ADDENDUM: changes.new.rpartition(".")[2]}
        for _, place, addendum in list_copies(self._isian, paper):
            round_ = self._find_round(addendum.get("tanggal"))
            for number, row in enumerate(addendum.get(table) or (), 1):
                for stage in self.names.find_stages(row[name]) if row.get(name) else (self.terms.bids,):
                    is_first = not any(one[:2] == (stage, round_) and one.origin in columns for one in self.days)
                    for origin in columns if is_first else (Origin.ADDENDUM,):
                        text = row.get(columns[origin]) or ""
                        cell = f"{place}.{table}[{number}].{columns[origin]}"
                        self._add(Statement(stage, round_, END, find_last_day(text), origin, cell), find_hours(text)[1])

    def _find_round(self, day: date | None) -> int:
        """An addendum changes the last master schedule that is not dated after it."""
        found = 1
        for round_, _, master in list_copies(self._isian, self.terms.master):
            if (master.get("tanggal") or date.min) <= (day or date.max):
                found = round_
        return found

    def _read_proposed_rows(self) -> None:
        for number, proposal in enumerate(list_proposed_days(self._isian), 1):
            if "/" not in proposal["untuk"]:  # an entry, not a row
                continue
            for stage in self._find_stages(proposal["untuk"]):
                for edge in (START, END):
                    place = f"{PROPOSED_DAYS}[{number}].{edge}"
                    self._add(Statement(stage, 1, edge, proposal.get(edge), Origin.EDIT, place, is_proposed=True))

    def _read_edits(self) -> None:
        for number, edit in enumerate((self._isian.get(SCHEDULE) or {}).get("diubah") or (), 1):
            for stage in self._find_stages(edit.get("baris") or ""):
                for edge in (START, END):
                    place = f"{EDITS}[{number}].{edge}"
                    self._add(Statement(stage, edit.get("kunjungan") or 1, edge, edit.get(edge), Origin.EDIT, place))

    def _find_stages(self, row: str) -> list[str]:
        return [stage for stage, rows in self.rows.items() if row in rows] or [row]


def list_proposed_days(isian: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return the days that a new round proposed, each for a row or for an entry of a paper."""
    proposals = (isian.get(SCHEDULE) or {}).get("diusulkan") or ()
    return [proposal for proposal in proposals if proposal.get("untuk")]


def list_proposed_entries(isian: Mapping[str, Any]) -> dict[str, date]:
    """Return the days that a new round proposed, by entry. They all lapse once one of those entries is stated."""
    days = {}
    for proposal in list_proposed_days(isian):
        if "/" not in proposal["untuk"] and proposal.get(END):
            days[proposal["untuk"]] = proposal[END]
    for name in days:
        paper, _, entry = name.partition(".")
        if any(entries.get(entry) for entries in list_entries(isian.get(paper))[-1:]):
            return {}
    return days


def list_tables(regulation: Regulation, master: str) -> list[str]:
    """Return the schedule tables of papers, as `paper.entry`, with the master schedule's last."""
    tables = [name for name, moment in regulation.hari_naskah.items() if moment.edge is Edge.STAGES]
    return sorted(tables, key=lambda name: name.startswith(f"{master}."))


def count_cited(made: Sequence[str], paper: str, cited: str) -> int | None:
    """Return how many copies of ``cited`` the last ``paper`` can rest on; None for all. ``made``: ids along the path.

    A later visit that has not come to ``paper`` again does not count.
    """
    last = max((position for position, one in enumerate(made) if one == paper), default=0)
    before = made[:last].count(cited)
    return max(before, made.count(paper)) if before and cited in made[last:] else None


def _group_lines(lines: Sequence[Line]) -> dict[str, list[Line]]:
    """Return the rows of each stage. A row of its own beats one that it shares with other stages."""
    groups: dict[str, list[Line]] = {}
    for line in sorted(lines, key=lambda one: len(one.stages)):
        for stage in line.stages:
            group = groups.setdefault(stage, [])
            if not group or group[0].stages == line.stages:
                group.append(line)
    return groups
