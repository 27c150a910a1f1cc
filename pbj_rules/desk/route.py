"""Supplementary papers that a stored package gets on its way, as ``naskah.dalam_alur`` in definisi.yaml lists them."""

from __future__ import annotations

from typing import Any

from pbj_rules.case.model import Case
from pbj_rules.desk.package import Package, evaluate_case
from pbj_rules.errors import InputError
from pbj_rules.inputs.places import values_at_places, with_values
from pbj_rules.office.model import Office

__all__ = ["add_route_papers"]


def add_route_papers(office: Office, case: Case, before: Package | None = None) -> Case:
    """Return the case with a draft for each step just reached, and without untouched drafts of steps taken back.

    Drafts are written into the file, so its export makes the same papers and a removed draft stays removed.
    """
    if before is None and case.isian:  # a file that brings its own papers is stored as it is
        return case
    due = _list_due(office, case)
    changes: dict[str, Any] = {}
    for paper in office.templates.definitions.papers.on_route:
        typed = case.isian.get(paper)
        if paper in due and typed is None:
            if before is None or not _was_due(before, paper):
                changes[f"isian.{paper}"] = {}
        elif paper not in due and typed is not None and before is not None:
            is_empty = all(value in (None, {}) for _, value in values_at_places(typed))
            if is_empty and _was_due(before, paper) and (paper, 1) not in before.issued:
                changes[f"isian.{paper}"] = None
    return office.engine.read(with_values(case.to_dict(), changes)) if changes else case


def _list_due(office: Office, case: Case) -> set[str]:
    templates = office.templates
    if case.paket.get("metode") in templates.fields.methods:  # a national procedure lists them in its own rows
        return set()
    reached = {one.id for one in evaluate_case(office.engine, case).dokumen}
    route = templates.definitions.papers.on_route
    return {paper for paper, step in route.items() if step in reached and paper in templates.files}


def _was_due(package: Package, paper: str) -> bool:
    try:
        return paper in _list_due(package.office, package.typed)
    except InputError:  # repairing a package reaches no new step
        return True
