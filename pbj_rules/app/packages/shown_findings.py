"""The findings as a page shows them: one message for one problem. A program gets each of them."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from attrs import evolve

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.fields.definitions import FindingTerms
from pbj_rules.documents.papers.printed_values import read_place
from pbj_rules.engine.result import Pemeriksaan


def merge_findings(findings: Iterable[Pemeriksaan], terms: FindingTerms) -> list[Pemeriksaan]:
    """Join the findings that say the same, and leave out those that another check covers.

    One that blocks is left out only while the other blocks too.
    """
    merged: dict[tuple[str, str], Pemeriksaan] = {}
    for finding in findings:
        words = finding.id, finding.pesan
        merged[words] = _join_findings(merged[words], finding) if words in merged else finding
    causes = [finding for finding in merged.values() if finding.id in terms.covered]
    shown = []
    for finding in merged.values():
        covering = [cause for cause in causes if finding.id in terms.covered[cause.id]]
        if finding.tingkat == "salah":
            covering = [cause for cause in covering if cause.tingkat == "salah" and cause.alasan is None]
        if not covering:
            shown.append(finding)
    return shown


def warns_of_day_off(package: Package, finding: Pemeriksaan, day: date | None) -> bool:
    """Return whether a finding only says that the office is closed on a day, which a form asks about itself."""
    terms = package.office.templates.definitions.findings
    if day is None or finding.tingkat != "periksa" or finding.id not in terms.about_day_off:
        return False
    return any(read_place(package.bound.case, place) == day for place in finding.tempat)


def _join_findings(first: Pemeriksaan, second: Pemeriksaan) -> Pemeriksaan:
    """Return one finding with the places of both. It blocks if either does."""
    if second.tingkat == "salah" and first.tingkat != "salah":
        first, second = second, first
    places = tuple(dict.fromkeys((*first.tempat, *second.tempat)))
    return evolve(first, tempat=places)
