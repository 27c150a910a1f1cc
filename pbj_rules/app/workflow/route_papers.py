"""The supplementary papers that a package needs on its way, although no row names them."""

from __future__ import annotations

from pbj_rules.app.packages.evaluating import evaluate_case
from pbj_rules.engine.case.model import Case
from pbj_rules.inputs.places import with_values
from pbj_rules.office.parts import OfficeParts

__all__ = ["add_route_papers", "list_route_papers"]


def add_route_papers(office: OfficeParts, case: Case) -> Case:
    """Return a new case with the drafts of the steps that it has reached, unless it brings its own papers."""
    if case.isian or not (papers := list_route_papers(office, case)):
        return case
    return office.engine.read(with_values(case.to_dict(), {f"isian.{paper}": {} for paper in papers}))


def list_route_papers(office: OfficeParts, case: Case) -> dict[str, str]:
    """Return the papers of ``naskah.dalam_alur`` in definisi.yaml that a case has reached, each with its row."""
    templates = office.templates
    if case.paket.get("metode") in templates.fields.methods:  # a national procedure lists them in its own rows
        return {}
    result = evaluate_case(office.engine, case)
    rows = {one.id: one.baris for one in reversed(result.dokumen)}
    papers = templates.definitions.papers
    stand_ins = papers.on_route_by_kind.get(str(case.paket.get("jenis")), {})
    route = {paper: step for paper, step in stand_ins.items() if not case.isian.get(step)} | dict(papers.on_route)
    decisions = {one.id: one.nilai for one in result.keputusan}
    reached = {}
    for paper, step in route.items():
        if step in rows and paper in templates.files:
            off_row = templates.fields.papers[paper].off_row
            if off_row is None or off_row.is_open(decisions):
                reached[paper] = rows[step]
    return reached
