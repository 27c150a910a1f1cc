"""Keeps a change of wording in place that only a count locates, as earlier releases stored it."""

from __future__ import annotations

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.fields.declared import REWORDINGS
from pbj_rules.documents.papers.printed_values import write_places
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.templates.rewording import Rewording
from pbj_rules.engine.case.model import Case
from pbj_rules.inputs.paper_entries import get_entries, list_entries
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.checking.lost_rewordings import read_wording


def anchor_rewordings(before: Package, case: Case) -> Case:
    """Return a changed case in which each counted change is anchored where it stood before."""
    if not _has_counted(case) or before.faults:
        return case
    anchors: dict[str, str] = {}
    for paper in before.produced.values():
        if paper.key not in before.issued:
            anchors |= _find_anchors(before, paper, case)
    return write_places(case, anchors) if anchors else case


def keep_anchors(before: Package, undone: Case) -> Case:
    """Return an undone case with the anchors that the undone save had added, as those were nobody's act."""
    if not _has_counted(undone):
        return undone
    anchors = {}
    for paper, given in undone.isian.items():
        for number, entries in enumerate(list_entries(given), 1):
            saved = get_entries(before.typed.isian.get(paper), number).get(REWORDINGS) or ()
            place = f"{PaperKey(paper, number).place}.{REWORDINGS}"
            for position, (row, saved_row) in enumerate(zip(entries.get(REWORDINGS) or (), saved, strict=False), 1):
                if saved_row.get("jangkar") and not row.get("jangkar"):
                    anchors[f"{place}[{position}].jangkar"] = saved_row["jangkar"]
    return write_places(undone, anchors) if anchors else undone


def _has_counted(case: Case) -> bool:
    for given in case.isian.values():
        for entries in list_entries(given):
            if any(row.get("ke") and not row.get("jangkar") for row in entries.get(REWORDINGS) or ()):
                return True
    return False


def _find_anchors(before: Package, paper: Production, case: Case) -> dict[str, str]:
    """Return, by place, the anchors that one paper's changes lack."""
    rows = get_entries(case.isian.get(paper.id), paper.number).get(REWORDINGS)
    wording = read_wording(before.bound.papers.build_graph(), paper) if rows else None
    if not rows or wording is None:
        return {}
    anchors: dict[str, str] = {}
    for number, row in enumerate(rows, 1):
        change = Rewording(row.get("semula") or "", row.get("menjadi"), row.get("ke"), row.get("jangkar"))
        if change.is_counted and change in wording.anchors:
            anchors[f"{paper.key.place}.{REWORDINGS}[{number}].jangkar"] = wording.anchors[change]
    return anchors
