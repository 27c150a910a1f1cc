"""The day that somebody saved in a form's date box. It stands in the papers' dates, and the history says which."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date
from typing import Any, Final, NamedTuple

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.typed_dates import read_typed_papers
from pbj_rules.app.stage_forms.sent_day import DAY
from pbj_rules.inputs.paper_keys import PaperKey, find_paper
from pbj_rules.office.issuing.signed_package import FORM_DAY
from pbj_rules.store import Kept

_ALIKE: Final = "sehari"


class SavedDay(NamedTuple):
    """``day``: the latest that was saved; None for an emptied box. ``papers``: the day of each that still has one."""

    day: date | None
    papers: Mapping[PaperKey, date | None]


def describe_saving(day: date | None, papers: Collection[PaperKey], alike: Collection[PaperKey]) -> dict[str, Any]:
    """Return the history's details for a day that is saved for some papers.

    ``alike``: those for which somebody has typed the same day. The box shows it again, but never moves theirs.
    """
    details = {FORM_DAY: True, DAY: day.isoformat() if day else None, "naskah": [paper.name for paper in papers]}
    return details | {_ALIKE: [paper.name for paper in alike]} if alike else details


def find_saved_day(kept: Kept, package: Package, papers: Collection[PaperKey]) -> SavedDay | None:
    """Return what the box holds for these papers, apart from those that were issued or given another date since."""
    savings = [details for details in kept.cases.list_details(package.id) if DAY in details]
    if not savings:
        return None
    typed = read_typed_papers(package, package.typed)
    unissued = {paper.name: paper for paper in papers if paper not in package.issued}
    shown: list[date | None] = []
    days: dict[PaperKey, date | None] = {}
    for details in savings:
        day = date.fromisoformat(details[DAY]) if details[DAY] else None
        for name in (*details["naskah"], *details.get(_ALIKE, ())):
            paper = unissued.get(name)
            if paper is None or typed.get_date(*paper) != day:
                continue
            shown.append(day)
            is_own_date = find_paper(typed.locate_entry(*paper, "tanggal"), "tanggal") == paper  # not its contract's
            if name in details["naskah"] and is_own_date:
                days.setdefault(paper, day)
    return SavedDay(shown[0], days) if shown else None
