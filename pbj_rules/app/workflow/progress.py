"""How far a package is: its stages, and its papers by the SOP that makes them."""

from __future__ import annotations

from collections.abc import Mapping

from attrs import evolve, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.paper_states import PaperState
from pbj_rules.app.packages.work import Work
from pbj_rules.app.workflow.drafts import Addable, find_addable
from pbj_rules.app.workflow.route_papers import list_route_papers

__all__ = ["Stage", "find_next_sop", "from_elsewhere", "list_missing", "papers_by_sop", "stages"]


@frozen
class Stage:
    """A row that runs other SOPs, or follows them. ``state``: sudah, kini or nanti."""

    title: str
    state: str


def stages(package: Package, work: Work | None = None) -> tuple[Stage, ...]:
    """The stages of a SOP that runs others; one that runs none is a single stage, of which nobody need be told.

    With ``work``, a package whose questions are all answered stands at its next task.
    """
    start = package.office.engine.choose_program(package.typed).start
    rows = [row for row in start.baris.values() if row.jenis == "kegiatan"]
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


def find_next_sop(package: Package) -> str:
    """Return the name of the SOP with which a package that has finished its own can go on; else an empty text."""
    case, result = package.typed, package.evaluated
    if case.berlanjut or result.status != "selesai":
        return ""
    longer = package.office.engine.evaluate(evolve(case, berlanjut=True))
    walked = {row.partition("/")[0] for row in (*result.jalur, longer.jalur[0])}
    following = (row.partition("/")[0] for row in longer.jalur)
    return next((package.names.sop(sop) for sop in following if sop not in walked), "")


def list_missing(package: Package) -> list[Addable]:
    """Return the papers of passed steps that have no draft, as in a package that an earlier release stored."""
    route = list_route_papers(package.office, package.typed)
    missing = (find_addable(package, paper) for paper in route if package.typed.isian.get(paper) is None)
    return [one for one in missing if one]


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
