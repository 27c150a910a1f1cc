"""When a package's papers can be issued. Its forms and its task list both read this."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import suppress
from datetime import date

from attrs import evolve

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import called
from pbj_rules.app.packages.typed_dates import read_typed_papers
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.schedule.dates import BUDGET_YEAR, DATE, STAGE
from pbj_rules.documents.schedule.planning import find_dating_row
from pbj_rules.documents.schedule.scheduling import Scheduling
from pbj_rules.documents.schedule.windows import Window, find_windows
from pbj_rules.documents.timeline.fitting import Key
from pbj_rules.documents.timeline.statements import SCHEDULE
from pbj_rules.errors import PbjError
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.case_drafting.planning import prepare_scheduling


def find_package_windows(package: Package, sitting: Mapping[PaperKey, date]) -> Mapping[PaperKey, Window]:
    """Return the window of each undated paper. ``sitting``: the papers that are written on a day or later."""
    case = package.binding.bound.typed.as_typed()  # also for a reader with secrets: everybody must see the same days
    if case.isian.get("jadwal") is not None:
        with suppress(PbjError):  # a package works without a schedule
            scheduling = prepare_scheduling(package.office, case).outline()
            windows = package.recall(_fit_windows, scheduling, frozenset(package.issued), dict(sitting))
            return windows | _follow_waits(package, windows)
    return {}


def _fit_windows(
    scheduling: Scheduling, issued: Collection[PaperKey], sitting: Mapping[PaperKey, date]
) -> dict[PaperKey, Window]:
    """Work on a copy, so that the arguments that are kept for the next edit do not hold all the fitted dates."""
    return find_windows(evolve(scheduling), issued, sitting)


def _follow_waits(package: Package, windows: Mapping[PaperKey, Window]) -> dict[PaperKey, Window]:
    """Return the windows of papers that the schedule cannot place yet, as after a contract without a term."""
    typed = read_typed_papers(package, package.binding.bound.typed.as_typed())
    steps = {paper.key: step for paper in package.produced.values() if (step := find_step(package, paper)) is not None}
    followers, earliest = {}, None
    for paper in sorted(steps, key=steps.__getitem__):
        if paper in windows:
            earliest = max(filter(None, (earliest, windows[paper].earliest)), default=None)
        elif earliest and paper not in package.issued and typed.get_date(*paper) is None:
            followers[paper] = Window(earliest)
    return followers


def find_step(package: Package, paper: Production) -> int | None:
    """Return the index in the result of the document that a paper is, replaces or follows."""
    if paper.index is not None:
        return paper.index
    templates = package.office.templates
    extra = templates.fields.papers[paper.id].extra
    steps = (*(extra.instead if extra else ()), templates.definitions.papers.on_route.get(paper.id))
    return next((index for index, document in enumerate(package.evaluated.dokumen) if document.id in steps), None)


def find_paper_row(package: Package, index: int) -> str:
    """Return the row at which a document of the result is written. That may be later than the row that makes it."""
    result = package.evaluated
    document = result.dokumen[index]
    row, _ = find_dating_row(document, package.binding.bound.typed, package.regulation, result.jalur)
    return row if row in result.jalur[result.jalur.index(document.baris) :] else document.baris


def describe_wait(package: Package, cause: Key) -> str:
    """Return what a paper waits for, if its first day is counted from this date."""
    if cause == BUDGET_YEAR:
        return "menunggu awal tahun anggaran"
    if cause.owner == STAGE:
        stage = package.regulation.tahapan.get(cause.entry.partition(".")[0])
        return f"menunggu tahap “{stage.judul}” dalam jadwal" if stage else "menunggu tahapnya dalam jadwal"
    if cause.owner == SCHEDULE:
        return "menunggu hari yang diketik dalam jadwal"
    templates = package.office.templates
    if cause.owner not in templates.fields.papers:
        return "menunggu langkah sebelumnya"
    titles = {paper.id: paper.title for paper in package.produced.values()}
    title = package.names.paper(cause.owner, titles.get(cause.owner, cause.owner))
    for name, period in templates.definitions.stages.granted.items():
        paper, _, entry = name.partition(".")
        if paper == cause.owner and cause.entry in (entry, DATE):
            return f"menunggu {period} menurut {title}"
    if cause.entry == DATE:
        return f"dihitung dari tanggal {title}"
    return f"dihitung dari “{called(package, f'isian.{cause.owner}.{cause.entry}')}”"
