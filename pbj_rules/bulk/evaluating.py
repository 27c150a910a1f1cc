"""Evaluates one case of a batch."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from attrs import evolve

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.result import Result
from pbj_rules.office.model import Office


def evaluate_case(
    office: Office, case: Case | Mapping[str, Any] | Path, perbedaan: bool, pemeriksaan: bool, notes: Sequence[str] = ()
) -> Result:
    """Return a case's result, with ``notes`` on its row, without reading issued papers. Raises as `Office.evaluate`.

    Without checks the engine decides alone, as finding each decision's papers would take most of a batch's time.
    """
    if pemeriksaan:
        result = office.evaluate(case, perbedaan=perbedaan, issued=())
    else:
        result = office.engine.evaluate(case, perbedaan=perbedaan)
    return evolve(result, peringatan=(*result.peringatan, *notes)) if notes else result
