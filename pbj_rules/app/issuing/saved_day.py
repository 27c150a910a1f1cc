"""The day that somebody saved in a form's date box. It stands in the papers' dates, and the history says which."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date
from typing import Any, NamedTuple

from pbj_rules.app.issuing.sent_day import DAY
from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.typed_dates import read_typed_papers
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.issuing.signed_package import FORM_DAY
from pbj_rules.office.store import Kept


class SavedDay(NamedTuple):
    """``day``: the latest that was saved; None for an emptied box. ``papers``: the day of each that still has one."""

    day: date | None
    papers: Mapping[PaperKey, date | None]


def describe_saving(day: date | None, papers: Collection[PaperKey]) -> dict[str, Any]:
    """Return the history's details for a day that is saved for some papers."""
    return {FORM_DAY: True, DAY: day.isoformat() if day else None, "naskah": [paper.name for paper in papers]}


def find_saved_day(kept: Kept, package: Package, papers: Collection[PaperKey]) -> SavedDay | None:
    """Return what the box holds for these papers, apart from those that were issued or given another date since."""
    savings = [details for details in kept.cases.list_details(package.id) if DAY in details]
    if not savings:
        return None
    typed = read_typed_papers(package, package.typed)
    days: dict[PaperKey, date | None] = {}
    for details in savings:
        day = date.fromisoformat(details[DAY]) if details[DAY] else None
        for paper in map(PaperKey.from_name, details["naskah"]):
            if paper in papers and paper not in package.issued and typed.get_date(*paper) == day:
                days.setdefault(paper, day)
    return SavedDay(next(iter(days.values())), days) if days else None
