"""Evaluates one case of a batch."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import Any

from attrs import evolve

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.result import ODD_AMOUNT, Result
from pbj_rules.office.model import Office
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.registers import keep_issued_law


def read_case(office: OfficeParts, file: Mapping[str, Any] | Path, issued_cases: Collection[str]) -> Case:
    """Return a case under the law of its issued papers. The store is asked only about ``issued_cases``."""
    case = office.engine.read(file)
    return keep_issued_law(office, case) if case.kasus in issued_cases else case


def evaluate_case(
    office: OfficeParts, case: Case, perbedaan: bool, pemeriksaan: bool, notes: Sequence[str] = ()
) -> Result:
    """Return a case's result, with ``notes`` on its row, without reading issued papers. Raises as `Office.evaluate`.

    Without checks the engine decides alone, as finding each decision's papers would take most of a batch's time.
    """
    if pemeriksaan:
        result = Office(office).evaluate(case, perbedaan=perbedaan, issued=())
        doubted = tuple(f"{finding.tempat[0]}: " for finding in result.pemeriksaan or () if finding.id == ODD_AMOUNT)
        notes = [note for note in notes if not note.startswith(doubted)]  # one slip, one message
    else:
        result = office.engine.evaluate(case, perbedaan=perbedaan)
    return evolve(result, peringatan=(*result.peringatan, *notes)) if notes else result
