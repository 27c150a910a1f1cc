"""How far a package is: its stages, and its papers by the SOP that makes them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from attrs import evolve, frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.paper_states import PaperState
from pbj_rules.app.packages.work import Work
from pbj_rules.app.workflow.drafts import Addable, find_addable, list_requestable
from pbj_rules.app.workflow.route_papers import list_route_papers
from pbj_rules.app.workflow.sittings import get_sittings
from pbj_rules.app.workflow.stage_rows import map_stages

__all__ = ["Stage", "find_next_sop", "from_elsewhere", "list_missing", "papers_by_sop", "stages"]


@frozen
class Stage:
    """A row that runs other SOPs, or follows them. ``state``: sudah, kini or nanti."""

    title: str
    state: str


def stages(package: Package, work: Work | None = None) -> tuple[Stage, ...]:
    """The stages of a SOP that runs others: its method's sittings, else its rows. One that runs none has no stages.

    With ``work``, a package whose questions are all answered stands at its next task.
    """
    start = package.office.engine.choose_program(package.typed).start
    rows = [row for row in start.baris.values() if row.jenis == "kegiatan"]
    if not any(row.panggil for row in rows):
        return ()
    if get_sittings(package):
        return _list_sittings(package, work)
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


def _list_sittings(package: Package, work: Work | None) -> tuple[Stage, ...]:
    """The present sitting is the earliest one that has work left."""
    titles = [sitting.title for sitting in get_sittings(package)]
    stage_of = map_stages(package)
    reached = max(map(titles.index, stage_of.values()))
    unfinished = _list_unfinished(package, work, stage_of)
    now = min((titles.index(title) for title in unfinished if title), default=None)
    passed = reached if now is None else now
    return tuple(
        Stage(title, "kini" if position == now else "sudah" if position <= passed else "nanti")
        for position, title in enumerate(titles)
    )


def _list_unfinished(package: Package, work: Work | None, stage_of: Mapping[str, str]) -> Iterator[str]:
    """Yield the sittings of the papers to be issued, and that of the open question."""
    tasks = {task.naskah for task in work.tasks if not task.menunggu} if work else set()
    route = list_route_papers(package.office, package.typed)
    for paper in package.papers:
        if paper.id in tasks:
            yield stage_of.get(paper.baris or route.get(paper.id.partition(".")[0], ""), "")
    for question in package.questions[:1]:
        own = [sitting.title for sitting in get_sittings(package) if question.fakta in sitting.usual]
        yield from own or [stage_of.get(question.baris, "")]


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


def offer_requests(package: Package) -> Mapping[str, list[Addable]]:
    """Return the papers that one click would add, under the names of the SOPs whose rows make them."""
    offers: dict[str, list[Addable]] = {}
    for paper in list_requestable(package):
        row = package.evaluated.dokumen[paper.index or 0].baris
        offer = Addable(paper.id, package.names.paper(paper.id, paper.title), "")
        offers.setdefault(package.names.sop(row.partition("/")[0]), []).append(offer)
    return offers


def from_elsewhere(package: Package) -> Mapping[str, str]:
    """Return the titles of the documents that the rows name and others make, each with where it comes from."""
    origins = package.office.templates.fields.origins
    documents = {}
    for entry in package.result.dokumen:
        if entry.templat or entry.salinan_dari is not None:
            continue
        origin = origins[entry.id].describe(package.names.paper) if entry.id in origins else ""
        documents[package.names.paper(entry.id)] = origin
    return documents
