"""The unissued papers of a package by stage, whose turn each is, and which of them are ticked."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping

from attrs import frozen

from pbj_rules.app.packages.awaiting import list_awaiting, list_void
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.paper_states import PaperState
from pbj_rules.app.packages.windows import find_paper_row
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.workflow.progress import papers_by_sop
from pbj_rules.app.workflow.route_papers import list_route_papers
from pbj_rules.app.workflow.stage_rows import map_stages
from pbj_rules.inputs.paper_keys import PaperKey


@frozen
class StagePaper:
    """An unissued paper. ``owners``: by id, the actors for whom the reader would have to act."""

    state: PaperState
    stage: str
    owners: Mapping[str, str]
    is_open: bool  # else it is secret, or the reader may issue nothing
    is_awaiting: bool = False  # the open question comes first
    is_void: bool = False  # a decision has ruled its act out

    @property
    def is_due(self) -> bool:
        """Whether a form ticks it by default."""
        return not (self.is_awaiting or self.is_void)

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
    void = list_void(package)
    papers = []
    with session.open_access() as access:
        for state in states:
            if state.keadaan == "terbit":
                continue
            is_open = not package.stored.closed and access.may_issue(package, state.id)
            owner = access.find_owner(package, state.id) if is_open else None
            owners = {} if owner is None else {owner.actor: owner.name}
            key = PaperKey.from_name(state.id)
            index = package.produced[state.id].index
            row = route_rows.get(key.id, "") if index is None else find_paper_row(package, index)
            stage = stages.get(row, "Naskah lain")
            papers.append(StagePaper(state, stage, owners, is_open, key in awaiting, key in void))
    return tuple(papers)


def choose_papers(papers: Iterable[StagePaper], ticked: Collection[str] | None) -> tuple[StagePaper, ...]:
    """Return the open papers whose names are ``ticked``; for None, all that are due and the reader's own."""
    offered = [paper for paper in papers if paper.is_open]
    if ticked is None:
        return tuple(paper for paper in offered if paper.is_due and not paper.owners)
    keys = {PaperKey.from_name(name) for name in ticked}
    return tuple(paper for paper in offered if paper.key in keys)
