"""Fills the schedule tables of papers. They are written before the bids come in, and foresee nothing."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from attrs import evolve, frozen

from pbj_rules.documents.fields.proposed_rows import FOLLOWS, name_stage
from pbj_rules.documents.schedule.dates import Dates, name_edge
from pbj_rules.documents.schedule.planning import read_timing
from pbj_rules.documents.timeline.fitting import Key
from pbj_rules.documents.timeline.statements import END, START, Origin
from pbj_rules.engine.case.model import FirmDay, PlannedDay
from pbj_rules.engine.regulation.deadlines import Count, Stage


def propose_day(day: date, *, is_firm: bool = False) -> PlannedDay:
    """Mark a day as given by the schedule. ``is_firm``: it only follows a stated day."""
    kind = FirmDay if is_firm or isinstance(day, FirmDay) else PlannedDay
    return kind(day.year, day.month, day.day)


@frozen
class StageTables:
    """``days``: the start and end of each stage as they were announced."""

    dates: Dates
    days: Mapping[Key, date]

    def build(self, stages: Sequence[str], round_: int, columns: Sequence[str]) -> list[dict[str, Any]]:
        """Return a table of these stages, without those that the case does not have."""
        rows = []
        for stage in stages:
            for cells in self._list_rows(self.dates.regulation.tahapan[stage], round_):
                row = {column: cells.get(column) for column in columns}
                row[FOLLOWS] = cells["tahap"]  # issuing stores the table, and its hours must remain proposals
                if row not in rows:  # one typed row may be about two stages
                    rows.append(row)
        return rows

    def complete(self, row: dict[str, Any], round_: int, columns: Sequence[str]) -> None:
        """Give a typed row the days that it lacks, and the hours that are stated elsewhere."""
        declared, statements = self.dates.regulation.tahapan, self.dates.statements
        for stage in statements.names.find_stages(name_stage(row)):
            cells = self._describe(declared[stage], round_) if stage in declared else {}
            twins = [one for one in statements.lines.get((stage, round_), ()) if one.name == name_stage(row)]
            if cells and twins and self._is_current(stage, round_):
                typed = twins[0].cells
                cells |= {edge: propose_day(typed[edge], is_firm=True) for edge in (START, END) if typed.get(edge)}
            hours = {"waktu", "jam_selesai"} if statements.get_hour(stage, round_, END, Origin.ENTRY) else set()
            for column in columns:
                is_known = isinstance(cells.get(column), date) or (column in hours and stage == statements.terms.bids)
                if row.get(column) is None and (is_known or row.get(FOLLOWS)):
                    row[column] = cells.get(column)

    def _list_rows(self, stage: Stage, round_: int) -> Iterator[dict[str, Any]]:
        """Typed rows that split a stage, or join it with another, are repeated as they stand."""
        cells = self._describe(stage, round_)
        lines = self.dates.statements.lines.get((stage.id, round_), [])
        is_plain = len(lines) == 1 and len(self.dates.regulation.tahapan.keys() & lines[0].stages) == 1
        is_dated = bool(lines) and all(one.cells.get(START) and one.cells.get(END) for one in lines)
        if cells and is_dated and not is_plain and self._is_current(stage.id, round_):
            for line in lines:
                own = evolve(stage, judul=line.name, jam_mulai=line.get_hour(START), jam_selesai=line.get_hour(END))
                first, last = (propose_day(line.cells[edge], is_firm=True) for edge in (START, END))
                yield self._list_cells(own, first, last)
        elif cells:
            yield cells

    def _is_current(self, stage: str, round_: int) -> bool:
        """Return whether nothing has replaced the typed rows of a stage."""
        announced = [self.dates.statements.get_announced(stage, round_, edge) for edge in (START, END)]
        return all(one is not None and one.origin in (Origin.TABLE, Origin.MASTER) for one in announced)

    def _describe(self, stage: Stage, round_: int) -> dict[str, Any]:
        if name_edge(stage.id, round_, END) not in self.days:
            round_ = 1
        first, last = (self.days.get(name_edge(stage.id, round_, edge)) for edge in (START, END))
        if first is None or last is None:
            return {}
        statements = self.dates.statements
        opens, closes = (statements.get_hour(stage.id, round_, edge, Origin.ENTRY) for edge in (START, END))
        if not opens and not closes:
            opens, closes = statements.propose_hours(stage, round_)
            if (opens, closes) == (stage.jam_mulai, stage.jam_selesai):
                return self._list_cells(stage, first, last)
        stage = evolve(stage, jam_mulai=opens, jam_selesai=closes)
        return self._list_cells(stage, first, last)

    def _list_cells(self, stage: Stage, first: date, last: date) -> dict[str, Any]:
        regulation = self.dates.regulation
        word = None if stage.selama in regulation.tenggat else read_timing(regulation, stage.selama).time.word
        counted = regulation.tenggat.get(stage.selama) or word
        hours = stage.waktu
        if first != last and stage.jam_mulai and stage.jam_selesai and stage is not regulation.tahapan[stage.id]:
            hours = f"mulai {stage.jam_mulai}, sampai {stage.jam_selesai}"  # not daily opening hours
        return {
            "tahap": stage.judul,
            "tahapan": stage.judul,
            START: propose_day(first),
            END: propose_day(last),
            "tanggal": propose_day(first if word is not None and word.sejak_naskah else last),
            "jam_mulai": stage.jam_mulai or None,
            "jam_selesai": stage.jam_selesai or None,
            "waktu": hours or None,
            "jenis_hari": "kalender" if counted is not None and counted.hitungan is Count.CALENDAR else "kerja",
        }
