"""Merges the findings that tell of one problem. What blocks a paper is judged before, on all of them."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import date

from attrs import evolve

from pbj_rules.documents.fields.definitions import FindingTerms
from pbj_rules.documents.papers.printed_values import read_place
from pbj_rules.engine.case.model import Case
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.inputs.paper_keys import PaperKey, find_paper


def merge_findings(
    findings: Iterable[Pemeriksaan], terms: FindingTerms, case: Case, issued: Collection[PaperKey] = ()
) -> tuple[Pemeriksaan, ...]:
    """Return one finding for each problem. ``issued``: the case's papers whose dates are settled."""
    merged = _drop_covered(_join_equal(findings), terms)
    merged = _drop_same_dates(merged, terms, case, issued)
    return tuple(_drop_same_slips(merged, terms, case))


def list_doubted_dates(finding: Pemeriksaan, terms: FindingTerms, case: Case) -> set[str]:
    """Return the places of a finding's dates; none if it is about anything but dates or their year."""
    dates = {place for place in finding.tempat if _holds_date(case, place)}
    is_about_dates = dates.issuperset(finding.tempat) or finding.id in terms.about_year
    return dates if is_about_dates else set()


def _holds_date(case: Case, place: str) -> bool:
    return bool(find_paper(place, "tanggal")) or isinstance(read_place(case, place), date)


def _is_open_error(finding: Pemeriksaan) -> bool:
    return finding.tingkat == "salah" and finding.alasan is None


def _join_equal(findings: Iterable[Pemeriksaan]) -> list[Pemeriksaan]:
    """Return one finding for those that say the same, with the places of all. It blocks if any does."""
    joined: dict[tuple[str, str], Pemeriksaan] = {}
    for finding in findings:
        words = finding.id, finding.pesan
        if words not in joined:
            joined[words] = finding
            continue
        first, second = joined[words], finding
        if second.tingkat == "salah" and first.tingkat != "salah":
            first, second = second, first
        places = tuple(dict.fromkeys((*first.tempat, *second.tempat)))
        joined[words] = evolve(first, tempat=places)
    return list(joined.values())


def _drop_covered(findings: list[Pemeriksaan], terms: FindingTerms) -> list[Pemeriksaan]:
    """Leave out what another check covers. A finding that blocks is left out only while the other blocks too."""
    causes = [finding for finding in findings if finding.id in terms.covered]
    kept = []
    for finding in findings:
        covering = [cause for cause in causes if finding.id in terms.covered[cause.id]]
        if finding.tingkat == "salah":
            covering = list(filter(_is_open_error, covering))
        if not covering:
            kept.append(finding)
    return kept


def _drop_same_dates(
    findings: list[Pemeriksaan], terms: FindingTerms, case: Case, issued: Collection[PaperKey]
) -> list[Pemeriksaan]:
    """Leave out what only doubts the dates of an error that has no reason, and in which a guard suspects a slip.

    Without a slip, findings that share a date may be separate problems, such as a missed deadline and a wrong order.
    """

    def repeats(finding: Pemeriksaan, error: Pemeriksaan) -> bool:
        shared = list_doubted_dates(finding, terms, case) & list_doubted_dates(error, terms, case)
        if finding.slip == error.slip:
            shared.add(error.slip)
        # An issued date is settled: a report and an award before the end of its objection period are two problems.
        shares_open_date = any(find_paper(place) not in issued for place in shared)
        return shares_open_date and finding.alasan is None

    errors = []
    for finding in findings:
        if _is_open_error(finding) and finding.slip and _holds_date(case, finding.slip):
            errors.append(finding)
    errors.sort(key=lambda error: len(list_doubted_dates(error, terms, case)), reverse=True)
    kept = findings
    for error in errors:
        if error in kept:
            kept = [finding for finding in kept if finding is error or not repeats(finding, error)]
    return kept


def _drop_same_slips(findings: list[Pemeriksaan], terms: FindingTerms, case: Case) -> list[Pemeriksaan]:
    """Keep one warning of each check about a mistyped date. An order in the next year follows every later paper."""
    kept = []
    told = set()
    for finding in findings:
        if finding.tingkat == "periksa" and finding.slip in list_doubted_dates(finding, terms, case):
            if (finding.id, finding.slip) in told:
                continue
            told.add((finding.id, finding.slip))
        kept.append(finding)
    return kept
