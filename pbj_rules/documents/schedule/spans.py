"""Collects the dates that a case states for whole stages: in papers' tables, in addenda and on the schedule page."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from typing import TYPE_CHECKING, Any, Final

from attrs import frozen

from pbj_rules.documents.fields.proposed_rows import name_stage
from pbj_rules.engine.case.model import Case, PlannedDay
from pbj_rules.engine.regulation.deadlines import Edge
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.inputs.places import value_at
from pbj_rules.values.periods import find_last_day

if TYPE_CHECKING:
    from pbj_rules.documents.fields.definitions import Definitions

__all__ = ["EDGES", "EDITS", "Span", "StatedDay", "list_stated_days", "merge_spans"]

EDITS: Final = "isian.jadwal.diubah"
EDGES: Final = {Edge.FIRST: "mulai", Edge.LAST: "selesai"}


@frozen
class StatedDay:
    """The start or end (``edge``) of a visit to a row or deadline (``name``), typed in the record at ``record``.

    ``is_change``: it overrides the tables of papers.
    """

    name: str
    visit: int
    edge: str
    day: date
    record: str
    key: str
    is_change: bool = False


@frozen
class Span:
    """The stated start and end of a stage; either may be open."""

    first: date | None = None
    last: date | None = None


def list_stated_days(case: Case, regulation: Regulation, definitions: Definitions) -> tuple[StatedDay, ...]:
    """Return the typed dates of stages; a later one overrides an earlier one."""
    names = definitions.build_stage_names(regulation)

    def find_name(text: str | None) -> str | None:
        stage = regulation.tahapan.get(names.match_stage(text or "") or "")
        return stage.selama if stage is not None else None

    found: list[StatedDay] = []

    def add(name: str | None, visit: int, edge: str, day: Any, record: str, key: str, is_change: bool = False) -> None:
        if name and isinstance(day, date) and not isinstance(day, PlannedDay):
            found.append(StatedDay(name, visit, edge, day, record, key, is_change))

    for target, moment in regulation.hari_naskah.items():
        paper, _, key = target.partition(".")
        for visit, place, typed in _list_records(case, f"isian.{paper}") if case.isian.get(paper) else ():
            if moment.edge is Edge.STAGES:
                for _, record, row in _list_records(case, f"{place}.{key}"):
                    for edge in EDGES.values():
                        add(find_name(name_stage(row)), visit, edge, row.get(edge), record, edge)
            elif moment.edge in EDGES:
                deadline = next((name for name in moment.names if name in regulation.tenggat), None)
                add(deadline, visit, EDGES[moment.edge], typed.get(key), place, key)
    paper, key, column = definitions.stages.changes.stage.split(".")
    new = definitions.stages.changes.new.rpartition(".")[2]
    for _, place, _ in _list_records(case, f"isian.{paper}"):
        for _, record, row in _list_records(case, f"{place}.{key}"):
            add(find_name(row.get(column)), 1, "selesai", find_last_day(row.get(new) or ""), record, new, True)
    for _, record, row in _list_records(case, EDITS):
        for edge in EDGES.values():
            add(row.get("baris"), row.get("kunjungan") or 1, edge, row.get(edge), record, edge, True)
    return tuple(found)


def merge_spans(days: Iterable[StatedDay]) -> dict[tuple[str, int], Span]:
    """Return the span of each stage and visit. Several lines of one table that name a stage are joined."""
    edges: dict[tuple[str, int], dict[str, date]] = {}
    tables: dict[tuple[str, int, str], str] = {}
    for one in days:
        own, table = edges.setdefault((one.name, one.visit), {}), one.record.rpartition("[")[0]
        joins = tables.get((one.name, one.visit, one.edge)) == table
        own[one.edge] = (min if one.edge == "mulai" else max)(own[one.edge], one.day) if joins else one.day
        tables[one.name, one.visit, one.edge] = table
    return {stage: Span(own.get("mulai"), own.get("selesai")) for stage, own in edges.items()}


def _list_records(case: Case, place: str) -> Iterator[tuple[int, str, Mapping[str, Any]]]:
    given = value_at({"isian": case.isian}, place)
    if isinstance(given, Mapping):
        yield 1, place, given
    elif isinstance(given, list | tuple):
        yield from ((at, f"{place}[{at}]", one) for at, one in enumerate(given, 1) if isinstance(one, Mapping))
