"""Warns of papers that are dated after a deadline, as long as its start is more than a plan."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from datetime import date

from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.papers.checked_values import CheckedGraph
from pbj_rules.documents.papers.lateness import find_late_paper
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.case.model import Case, PlannedDay
from pbj_rules.engine.case.timeline import LastDay
from pbj_rules.engine.regulation.deadlines import Deadline
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import MISSED_DEADLINE, Bunyi, Pemeriksaan
from pbj_rules.inputs.paper_keys import PaperKey, find_paper
from pbj_rules.inputs.places import value_at
from pbj_rules.values.formatting import tanggal_panjang


def find_missed_deadlines(
    values: CheckedGraph, regulation: Regulation, checked: Collection[str], found: Sequence[Pemeriksaan]
) -> Iterator[Pemeriksaan]:
    """Yield a `periksa` finding for each paper that is dated after its row's deadline.

    ``checked``: the deadlines that checks count. ``found``: their findings, none of which is repeated.
    """
    graph = values.graph
    timeline = graph.case.timeline
    last_days = [last for last in timeline.last_days if last.tenggat not in checked] if timeline else []
    compared = [set(map(index_place, finding.tempat)) for finding in found] if last_days else []
    closing_papers = graph.profile.templates.definitions.stages.closing_papers  # they only record what followed
    for (name, number), (position, _) in values.steps.items() if last_days else ():
        paper = graph.produced.get(PaperKey(graph.typed.holder(name), number))
        limits = [last for last in last_days if last.position == position]
        if paper is None or not limits or paper.id in closing_papers:
            continue
        last = min(limits, key=lambda last: last.day)
        day = graph.typed.get_date(paper.id, paper.number)
        if day is None or day <= last.day:
            continue
        place = graph.typed.locate_entry(paper.id, paper.number, "tanggal")
        places = (place, last.since) if last.since else (place,)
        is_told = last.since and any(others.issuperset(map(index_place, places)) for others in compared)
        if not is_told:
            deadline = regulation.tenggat[last.tenggat]
            message = _describe_lateness(paper, day, deadline, last)
            reason = graph.case.find_reason(MISSED_DEADLINE)
            yield Pemeriksaan(MISSED_DEADLINE, "periksa", message, places, (_cite(deadline),), reason)


def _describe_lateness(paper: Production, day: date, deadline: Deadline, last: LastDay) -> str:
    message = (
        f"{paper.title} bertanggal {tanggal_panjang(day)}, padahal tenggat “{deadline.judul}” "
        f"berakhir {tanggal_panjang(last.day)}."
    )
    return f"{message} Karena lewat, {deadline.bila_lewat.rstrip('.')}." if deadline.bila_lewat else message


def _cite(deadline: Deadline) -> Bunyi:
    citation = deadline.citation
    article = citation.sumber.article(citation.kutipan).pasal if citation.sumber is not None else ""
    return Bunyi(article or deadline.baris, citation.kutipan or deadline.judul)


def is_counted_from_plan(finding: Pemeriksaan, templates: TemplateFolder, case: Case) -> bool:
    """Return whether a check finds a paper late by a day that the schedule has only proposed."""
    late_paper = find_late_paper(finding, templates, case)
    if late_paper is None:
        return False
    counted = case.timeline.counted if case.timeline else ()
    for place in finding.tempat:
        owner = find_paper(place)
        if owner is None or templates.fields.standing_for(owner.id, case.isian) == late_paper.id:
            continue
        if isinstance(value_at({"isian": case.isian}, place), PlannedDay) and index_place(place) not in counted:
            return True
    return False
