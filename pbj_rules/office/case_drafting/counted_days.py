"""Adds the deadlines that papers count by the office's calendar to a scheduled case, where programs read them."""

from __future__ import annotations

from datetime import date

from pbj_rules.documents.fields.declared import PaperFields
from pbj_rules.documents.papers.case_papers import CasePapers
from pbj_rules.documents.papers.printed_values import write_places
from pbj_rules.documents.schedule.stage_tables import propose_day
from pbj_rules.engine.case.model import Case
from pbj_rules.inputs.places import value_at


def add_counted_days(papers: CasePapers, typed: Case) -> Case:
    """Return the planned case with those days. Papers are not made from it, as it would state what they compute."""
    graph, days = papers.build_graph(), {}
    for paper in papers.productions:
        for name in _list_counted_entries(graph.fields.papers[paper.id]):
            entries = value_at({"isian": papers.case.isian}, paper.key.place)
            if entries is None or entries.get(name) is not None:
                continue
            day = graph.get_paper(paper.id, paper.number).read(name)
            if isinstance(day, date):
                days[f"{paper.key.place}.{name}"] = propose_day(day)
    return write_places(papers.case, days).note_typed(typed) if days else papers.case


def _list_counted_entries(declared: PaperFields) -> list[str]:
    counted = {formula.name for formula in declared.derived if formula.counts_working_days}
    return [entry.name for entry in declared.entries if entry.name in counted]
