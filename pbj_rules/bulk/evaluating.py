"""Evaluates one case of a batch."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from pbj_rules.engine.case.model import Case
from pbj_rules.engine.result import Result
from pbj_rules.office.model import Office


def evaluate_case(office: Office, case: Case | Mapping[str, Any] | Path, perbedaan: bool, pemeriksaan: bool) -> Result:
    """Return a case's result without reading issued papers. Raises as `Office.evaluate` does.

    Without checks the engine decides alone, as finding each decision's papers would take most of a batch's time.
    """
    if pemeriksaan:
        return office.evaluate(case, perbedaan=perbedaan, issued=())
    return office.engine.evaluate(case, perbedaan=perbedaan)
