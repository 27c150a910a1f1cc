"""The days that the papers of a case give its rows."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Iterator
from datetime import date

from pbj_rules.documents.schedule.planning.model import Visit
from pbj_rules.documents.schedule.planning.timing import lasts_a_contract
from pbj_rules.engine.case.model import Case, PlannedValue
from pbj_rules.engine.regulation.deadlines import Edge, Moment
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.result import Dokumen, Result
from pbj_rules.inputs.paper_entries import list_copies
from pbj_rules.inputs.places import value_at

__all__ = ["collect_paper_days", "collect_passed_on", "find_dating_row", "papers_of", "read_day", "select_moments"]


def papers_of(result: Result) -> Iterator[tuple[Dokumen, int]]:
    """Yield each paper of a result with its number, from 1, among the papers of its kind.

    A copy is skipped if the case went through the SOP that makes the original; otherwise it counts as a paper.
    """
    walked_sops = {_get_sop(row) for row in result.jalur}
    counts: Counter[str] = Counter()
    for paper in result.dokumen:
        is_redundant_copy = paper.salinan_dari is not None and _get_sop(paper.salinan_dari) in walked_sops
        if not is_redundant_copy:
            counts[paper.id] += 1
            yield paper, counts[paper.id]


def _get_sop(row_id: str) -> str:
    return row_id.partition("/")[0]


def select_moments(case: Case, regulation: Regulation) -> dict[str, Moment]:
    """Return the entries of `hari_naskah` that hold for a case."""
    moments = regulation.hari_naskah
    return {name: moment for name, moment in moments.items() if _holds(moment, case, regulation)}


def _holds(moment: Moment, case: Case, regulation: Regulation) -> bool:
    """Papers that are put off together stay at their own rows, if one of them is dated there."""
    if moment.kinds and case.paket.get("jenis") not in moment.kinds:
        return False
    if not moment.after:
        return True
    opened = _read_stated(case, f"{moment.after}.tanggal") or date.max
    days = (_read_stated(case, name) for name, other in regulation.hari_naskah.items() if other == moment)
    return all(day is None or day > opened for day in days)


def _read_stated(case: Case, field: str) -> date | None:
    day = read_day(case, field, 1)
    return None if isinstance(day, PlannedValue) else day


def find_dating_row(paper: Dokumen, case: Case, regulation: Regulation, rows: Container[str]) -> tuple[str, int]:
    """Return the row that gives a paper its date, and the number of the paper's visit.

    That is the first row in ``rows`` that the rules name for the paper's `tanggal`, else the row that makes the paper.
    """
    moment = regulation.hari_naskah.get(f"{paper.id}.tanggal")
    named_row = _find_first(moment.names, rows) if moment and _holds(moment, case, regulation) else None
    return named_row or paper.baris, paper.kunjungan


def _find_first(candidates: Iterable[str], rows: Container[str]) -> str | None:
    return next((row for row in candidates if row in rows), None)


def read_day(case: Case, field: str, number: int) -> date | None:
    """Return the date typed in a field, such as `kontrak.selesai`, of the ``number``th paper of its kind."""
    paper, _, key = field.partition(".")
    value = value_at(case.isian, f"{paper}[{number}].{key}")
    return value if isinstance(value, date) else None


def collect_paper_days(
    case: Case, result: Result, regulation: Regulation, planned_rows: Container[str]
) -> dict[Visit, list[date]]:
    """Return the days of each visit: the dates of its papers, and the starts and ends that papers state for it."""
    days: dict[Visit, list[date]] = {}
    dated = _list_paper_dates(case, result, regulation, planned_rows)
    stated = _list_stated_edges(case, result, regulation)
    for visit, day in (*dated, *stated):
        days.setdefault(visit, []).append(day)
    return days


def collect_passed_on(case: Case, result: Result) -> dict[Visit, date | None]:
    """Return the visits whose only document is a copy, each with the typed date of the original."""
    documents: dict[Visit, list[Dokumen]] = {}
    for paper in result.dokumen:
        documents.setdefault((paper.baris, paper.kunjungan), []).append(paper)
    days = {}
    for visit, (paper, *others) in documents.items():
        if paper.salinan_dari is not None and not others:
            copies = list(list_copies(case.isian, paper.id))
            days[visit] = read_day(case, f"{paper.id}.tanggal", max(len(copies), 1))
    return days


def _list_paper_dates(
    case: Case, result: Result, regulation: Regulation, planned_rows: Container[str]
) -> Iterator[tuple[Visit, date]]:
    """Yield the typed date of each original paper, with the visit that it dates."""
    for paper, number in papers_of(result):
        if paper.salinan_dari is not None:
            continue
        day = read_day(case, f"{paper.id}.tanggal", number)
        if day is not None:
            yield find_dating_row(paper, case, regulation, planned_rows), day


def _list_stated_edges(case: Case, result: Result, regulation: Regulation) -> Iterator[tuple[Visit, date]]:
    """Yield each first or last day that a paper states for a row, with the visit that it dates.

    A row that lasts the contract is skipped: its stated days say what was promised, not what happened.
    """
    visits = Counter(result.jalur)
    for field, moment in regulation.hari_naskah.items():
        row = _find_first(moment.names, visits)
        if row is None or moment.edge not in (Edge.FIRST, Edge.LAST) or lasts_a_contract(regulation, row):
            continue
        for number in range(1, visits[row] + 1):
            day = read_day(case, field, number)
            if day is not None:
                yield (row, number), day
