"""When a package's papers can be issued. Its forms and its task list both read this."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from datetime import date

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.places import called
from pbj_rules.documents.schedule.dates import BUDGET_YEAR, DATE, STAGE
from pbj_rules.documents.schedule.planning import find_dating_row
from pbj_rules.documents.schedule.windows import Window, find_windows
from pbj_rules.documents.timeline.fitting import Key
from pbj_rules.errors import PbjError
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.case_drafting.planning import prepare_scheduling


def find_package_windows(package: Package, sitting: Mapping[PaperKey, date]) -> Mapping[PaperKey, Window]:
    """Return the window of each undated paper. ``sitting``: the papers that are written on a day or later."""
    case = package.binding.bound.typed.as_typed()  # also for a reader with secrets: everybody must see the same days
    if case.isian.get("jadwal") is not None:
        with suppress(PbjError):  # a package works without a schedule
            return find_windows(prepare_scheduling(package.office, case), package.issued, sitting)
    return {}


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
    templates = package.office.templates
    if cause.owner not in templates.fields.papers:
        return "menunggu langkah sebelumnya"
    title = package.names.paper(cause.owner, templates.fields.papers[cause.owner].id)
    for name, period in templates.definitions.stages.granted.items():
        paper, _, entry = name.partition(".")
        if paper == cause.owner and cause.entry in (entry, DATE):
            return f"menunggu {period} menurut {title}"
    if cause.entry == DATE:
        return f"dihitung dari tanggal {title}"
    return f"dihitung dari “{called(package, f'isian.{cause.owner}.{cause.entry}')}”"
