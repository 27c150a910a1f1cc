"""How far a package is: its stages, and its papers by the SOP that makes them."""

from __future__ import annotations

from collections.abc import Mapping

from attrs import frozen

from pbj_rules.app.packages.issuers import name_turn
from pbj_rules.app.packages.package import Package, PaperState
from pbj_rules.app.packages.work import Work
from pbj_rules.app.workflow.drafts import Addable, find_addable
from pbj_rules.app.workflow.route_papers import list_route_papers

__all__ = ["Before", "Stage", "before", "from_elsewhere", "papers_by_sop", "stages"]


@frozen
class Stage:
    """A row that runs other SOPs, or follows them. ``state``: sudah, kini or nanti."""

    title: str
    state: str


@frozen
class Before:
    """The papers to complete before a question is answered: of whoever is asked, and of others with who they are.

    ``missing``: papers of passed steps that the package has no draft of, such as one stored by an earlier release.
    """

    own: tuple[PaperState, ...]
    others: tuple[tuple[PaperState, str], ...]
    missing: tuple[Addable, ...] = ()


def stages(package: Package, work: Work | None = None) -> tuple[Stage, ...]:
    """The stages of a SOP that runs others; one that runs none is a single stage, of which nobody need be told.

    With ``work``, a package whose questions are all answered stands at its next task.
    """
    start = package.regulation.row(package.result.jalur[0]).sop
    rows = [row for row in package.regulation.sop[start].baris.values() if row.jenis == "kegiatan"]
    if not any(row.panggil for row in rows):
        return ()
    passed = [row.id for row in rows if row.id in package.result.jalur]
    now = passed[-1] if passed and package.questions else ""
    if passed and not now and work and (task := next((one for one in work.tasks if not one.menunggu), None)):
        path, row = package.result.jalur, next((one.baris for one in package.papers if one.id == task.naskah), "")
        passed = [one for one in passed if row not in path or path.index(one) <= path.index(row)] or passed[:1]
        now = passed[-1]
    return tuple(
        Stage(package.names.row(row), "kini" if row.id == now else "sudah" if row.id in passed else "nanti")
        for row in rows
    )


def before(package: Package) -> Before:
    """What rows that the package has passed left incomplete."""
    turn = name_turn(package, package.waiting, package.questions[0].fakta) if package.waiting is not None else ""
    drafts = [one for one in package.papers if one.keadaan == "konsep" and one.own_blanks and one.baris]
    told = [(one, package.names.doer(package.regulation.row(one.baris))) for one in drafts]
    route = list_route_papers(package.office, package.typed)
    missing = (find_addable(package, paper) for paper in route if package.typed.isian.get(paper) is None)
    return Before(
        tuple(one for one, who in told if who == turn),
        tuple((one, who) for one, who in told if who != turn),
        tuple(filter(None, missing)),
    )


def papers_by_sop(package: Package) -> Mapping[str, list[PaperState]]:
    """Its papers under the names of the SOPs that make them; last those that no row makes, under no name."""
    found: dict[str, list[PaperState]] = {}
    route = list_route_papers(package.office, package.typed)
    rows = {one.id: one.baris or route.get(one.id.partition(".")[0], "") for one in package.papers}
    for one in sorted(package.papers, key=lambda paper: not rows[paper.id]):
        group = package.names.sop(rows[one.id].partition("/")[0]) if rows[one.id] else ""
        found.setdefault(group if one.id in package.produced else "Terbit sebelum paket berubah", []).append(one)
    return found


def from_elsewhere(package: Package) -> tuple[str, ...]:
    """The papers that the rows name and others make."""
    entries = [one for one in package.result.dokumen if not one.templat and one.salinan_dari is None]
    return tuple(dict.fromkeys(package.names.paper(one.id) for one in entries))
