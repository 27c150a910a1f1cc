"""The findings as a page shows them: one message for one problem. A program gets each of them."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from attrs import evolve

from pbj_rules.app.packages.package import Package
from pbj_rules.documents.fields.definitions import FindingTerms
from pbj_rules.documents.papers.printed_values import read_place
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.inputs.paper_keys import find_paper


def drop_repeats(package: Package, findings: Iterable[Pemeriksaan]) -> list[Pemeriksaan]:
    """Return one finding for each problem."""
    merged = merge_findings(findings, package.office.templates.definitions.findings)
    return _drop_same_slips(package, _drop_same_dates(package, merged))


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


def list_doubted_dates(package: Package, finding: Pemeriksaan) -> set[str]:
    """Return the places of a finding's dates; none if it is about anything but dates or their year."""
    terms = package.office.templates.definitions.findings
    dates = _list_dates(package, finding.tempat)
    is_about_dates = dates.issuperset(finding.tempat) or finding.id in terms.about_year
    return dates if is_about_dates else set()


def warns_of_day_off(package: Package, finding: Pemeriksaan, day: date | None) -> bool:
    """Return whether a finding only says that the office is closed on a day, which a form asks about itself."""
    terms = package.office.templates.definitions.findings
    if day is None or finding.tingkat != "periksa" or finding.id not in terms.about_day_off:
        return False
    return any(read_place(package.bound.case, place) == day for place in finding.tempat)


def _list_dates(package: Package, places: Iterable[str]) -> set[str]:
    dates = set()
    for place in places:
        if find_paper(place, "tanggal") or isinstance(read_place(package.bound.case, place), date):
            dates.add(place)
    return dates


def _drop_same_dates(package: Package, findings: list[Pemeriksaan]) -> list[Pemeriksaan]:
    """Leave out what only doubts dates, while an error without a reason doubts one of them."""
    open_errors = [finding for finding in findings if finding.tingkat == "salah" and finding.alasan is None]
    if not open_errors:
        return findings
    open_errors.sort(key=lambda error: len(list_doubted_dates(package, error)), reverse=True)
    shown = findings
    for error in open_errors:
        if error in shown:
            shown = [finding for finding in shown if finding is error or not _repeats_dates(package, finding, error)]
    return shown


def _repeats_dates(package: Package, finding: Pemeriksaan, error: Pemeriksaan) -> bool:
    """An issued date is settled: a report and an award before the end of its objection period are two problems."""
    shared = list_doubted_dates(package, finding) & list_doubted_dates(package, error)
    if error.slip and finding.slip == error.slip:
        shared |= _list_dates(package, [error.slip])
    shares_open_date = any(find_paper(place) not in package.issued for place in shared)
    return shares_open_date and finding.alasan is None


def _drop_same_slips(package: Package, findings: list[Pemeriksaan]) -> list[Pemeriksaan]:
    """Keep one warning of each check about a mistyped date. An order in the next year follows every later paper."""
    shown = []
    told = set()
    for finding in findings:
        if finding.tingkat == "periksa" and finding.slip and _list_dates(package, [finding.slip]):
            if (finding.id, finding.slip) in told:
                continue
            told.add((finding.id, finding.slip))
        shown.append(finding)
    return shown


def _join_findings(first: Pemeriksaan, second: Pemeriksaan) -> Pemeriksaan:
    """Return one finding with the places of both. It blocks if either does."""
    if second.tingkat == "salah" and first.tingkat != "salah":
        first, second = second, first
    places = tuple(dict.fromkeys((*first.tempat, *second.tempat)))
    return evolve(first, tempat=places)
