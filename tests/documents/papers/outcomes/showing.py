"""Renders the case of each outcome once, and keeps what its papers say."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Any

from attrs import field, frozen

from pbj_rules.documents.papers.production import Production
from pbj_rules.engine.result import FALSE_PREMISE, Pemeriksaan
from pbj_rules.inputs.paper_keys import find_paper
from pbj_rules.office.prepared import PreparedCase
from tests.documents.papers.outcomes.choosing import Outcome, choose_walks, list_values
from tests.documents.papers.outcomes.composing import compose_case
from tests.documents.papers.outcomes.reading import Reading, read_draft
from tests.documents.papers.outcomes.stories import LAWS, RULED_OUT
from tests.documents.papers.outcomes.walks import Walk
from tests.support.internals import get_view


@frozen
class RenderedCase:
    """What is kept of a case's drafts. ``decided``: each decision with its value."""

    case: dict[str, Any] = field(repr=False)
    status: str
    decided: frozenset[tuple[str, str]]
    blanks: tuple[str, ...]
    errors: tuple[Pemeriksaan, ...]
    papers: tuple[tuple[Production, Reading], ...] = field(repr=False)

    def find_reading(self, paper: str) -> Reading | None:
        """Return what the first paper of a kind says."""
        return next((reading for _, reading in self.papers if reading.paper == paper), None)


@frozen
class Shown:
    """An outcome under a law, with the case that shows it."""

    law: str
    outcome: Outcome
    rendered: RenderedCase

    def __str__(self) -> str:
        return f"{self.outcome.decision}: {self.outcome} under {self.law}"

    @property
    def readings(self) -> dict[str, Reading]:
        """The papers that record it, by id. Of several rounds, the first."""
        found: dict[str, Reading] = {}
        for production, reading in self.rendered.papers:
            if self.outcome.is_recorded_by(production):
                found.setdefault(production.id, reading)
        return found


def show_sop(sop: str) -> Iterator[list[Shown]]:
    """Yield the outcomes of each decision of an SOP, law by law."""
    for law in LAWS:
        for decision in list_values(law, sop):
            yield show_decision(law, sop, decision)


@cache
def show_decision(law: str, sop: str, decision: str) -> list[Shown]:
    """Return the outcomes of a decision that a story reaches, in the order of its branches."""
    values = list_values(law, sop)[decision]
    shown = []
    for outcome, walk in choose_walks(law, decision).items():
        shown.append(Shown(law, outcome, render_walk(walk)))
    return sorted(shown, key=lambda one: (values.index(one.outcome.value), one.outcome.cause))


def render_case(case: dict[str, Any], prepared: PreparedCase) -> RenderedCase:
    view = get_view(prepared)
    blanks = []
    papers = []
    ruled_out = RULED_OUT.get(prepared.typed.fakta.get("sebab_gagal", ("",))[0], ())
    errors = []
    for finding in view.findings:
        is_expected = finding.id == FALSE_PREMISE and find_paper(finding.tempat[0])[0] in ruled_out
        if finding.tingkat == "salah" and finding.alasan is None and not is_expected:
            errors.append(finding)
    for draft in view.drafts:
        if draft.production.id in ruled_out:
            continue
        blanks += draft.kosong
        papers.append((draft.production, read_draft(draft)))
    return RenderedCase(
        case=case,
        status=view.evaluated.status,
        decided=frozenset((one.id, one.nilai) for one in view.evaluated.keputusan),
        blanks=tuple(blanks),
        errors=tuple(errors),
        papers=tuple(papers),
    )


@cache
def render_walk(walk: Walk) -> RenderedCase:
    return render_case(*compose_case(walk))
