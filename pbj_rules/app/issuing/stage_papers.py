"""The unissued papers of a package by stage, whose turn each is, and which of them are ticked."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence

from attrs import frozen

from pbj_rules.app.packages.awaiting import list_awaiting
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.paper_states import PaperState
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.progress import papers_by_sop
from pbj_rules.app.workflow.route_papers import list_route_papers
from pbj_rules.app.workflow.sittings import get_sittings
from pbj_rules.documents.fields.definitions import Sitting
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.inputs.paper_keys import PaperKey


@frozen
class StagePaper:
    """An unissued paper. ``owners``: by id, the actors for whom the reader would have to act."""

    state: PaperState
    stage: str
    owners: Mapping[str, str]
    is_open: bool  # else it is secret, or the reader may issue nothing
    is_due: bool = True  # else the open question comes first

    @property
    def key(self) -> PaperKey:
        """Its identity, which stays when a second paper of its kind changes its name."""
        return PaperKey.from_name(self.state.id)


def list_stage_papers(session: Session, package: Package) -> tuple[StagePaper, ...]:
    """Return the unissued papers of a package in the order of its procedure, with who may issue each."""
    stages = map_stages(package)
    route_rows = list_route_papers(package.office, package.typed)
    states = [state for group in papers_by_sop(package).values() for state in group]
    awaiting = list_awaiting(package)
    papers = []
    with session.open_access() as access:
        for state in states:
            if state.keadaan == "terbit":
                continue
            is_open = not package.stored.closed and access.may_issue(package, state.id)
            owner = access.find_owner(package, state.id) if is_open else None
            owners = {} if owner is None else {owner.actor: owner.name}
            row = state.baris or route_rows.get(PaperKey.from_name(state.id).id, "")
            is_due = PaperKey.from_name(state.id) not in awaiting
            papers.append(StagePaper(state, stages.get(row, "Naskah lain"), owners, is_open, is_due))
    return tuple(papers)


def choose_papers(papers: Iterable[StagePaper], ticked: Collection[str] | None) -> tuple[StagePaper, ...]:
    """Return the open papers whose names are ``ticked``; for None, all that are due and the reader's own."""
    offered = [paper for paper in papers if paper.is_open]
    if ticked is None:
        return tuple(paper for paper in offered if paper.is_due and not paper.owners)
    keys = {PaperKey.from_name(name) for name in ticked}
    return tuple(paper for paper in offered if paper.key in keys)


def map_stages(package: Package) -> dict[str, str]:
    """Return the title of the stage in which each visited row was first reached; see `progress.stages`.

    Where the method has sittings, they are the stages. Each begins at its first question.
    """
    rows = [package.regulation.row(row_id) for row_id in package.result.jalur]
    if sittings := get_sittings(package):
        return _map_sittings(package, rows, sittings)
    first_sop = rows[0].sop
    has_stages = any(row.panggil for row in package.regulation.sop[first_sop].baris.values())
    stage = package.names.sop(first_sop)
    stages: dict[str, str] = {}
    for row in rows:
        if has_stages and row.sop == first_sop and row.jenis == "kegiatan":
            stage = package.names.row(row)
        stages.setdefault(row.id, stage)
    return stages


def _map_sittings(package: Package, rows: Iterable[Row], sittings: Sequence[Sitting]) -> dict[str, str]:
    titles = {fact: sitting.title for sitting in sittings for fact in sitting.usual}
    stage = sittings[0].title
    stages: dict[str, str] = {}
    for row in rows:
        facts = [fact.name for decision in row.keputusan for fact in decision.fakta]
        answered = [fact for fact in facts if fact in titles and fact in package.case.fakta]
        if answered:
            stage = titles[answered[0]]
        stages.setdefault(row.id, stage)
    return stages
