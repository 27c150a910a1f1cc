"""Each paper's place in time: the row or the decision that calls for it. Proposals and checks both read it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from pbj_rules.documents.fields.conclusions import Walk, find_triggered
from pbj_rules.documents.schedule.planning import find_dating_row, papers_of, select_moments
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Result

if TYPE_CHECKING:
    from pbj_rules.documents.fields.template_folder import TemplateFolder


class Step(NamedTuple):
    """``position``: of a row on the case's path. ``turn``: 0 for the row's own papers, more for those it triggers."""

    position: int
    turn: int = 0


def list_triggered(result: Result, templates: TemplateFolder) -> Iterator[tuple[tuple[str, int], Step]]:
    """Yield each paper that a decision calls for, by id and number, with its step."""
    for paper, positions in find_triggered(result, templates.fields).items():
        turn = 2 if paper in templates.definitions.stages.closing_papers else 1
        for number, position in enumerate(positions, 1):
            yield (paper, number), Step(position, turn)


def find_steps(
    case: Case, result: Result, regulation: Regulation, templates: TemplateFolder
) -> dict[tuple[str, int], Step]:
    """Return the step of each paper that has one on a case's path."""
    walk, steps = Walk(result), {}
    for name, moment in select_moments(case, regulation).items():
        paper, _, entry = name.partition(".")
        rows = [row for row in moment.names if row in walk.visits]
        if entry == "tanggal" and rows and len(walk.visits[rows[0]]) == 1:
            steps[paper, 1] = Step(walk.position(rows[0], 1))
    for made, number in papers_of(result):
        if made.salinan_dari is None:
            row, visit = find_dating_row(made, case, regulation, walk.visits)
            visits = walk.visits.get(made.baris, [])
            if len(visits) > 1 and len(walk.visits.get(row, ())) == 1 and visits[1] < walk.position(row, 1):
                row = made.baris  # it was sent back before that row, so each round has the step of its own
            steps[made.id, number] = Step(walk.position(row, visit))
    steps.update(list_triggered(result, templates))
    return {key: step for key, step in steps.items() if key[0] not in templates.definitions.stages.unordered}
