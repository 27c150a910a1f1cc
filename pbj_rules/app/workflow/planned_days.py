"""Keeps the dates that an issued paper took from the schedule."""

from __future__ import annotations

from pbj_rules.app.packages.package import Package
from pbj_rules.engine.case.model import Case
from pbj_rules.office.stored_issuing import fix_days

__all__ = ["fix_planned_days"]


def fix_planned_days(package: Package, paper: str, number: int) -> Case:
    """Return a package's case as issuing a paper leaves it."""
    return fix_days(package.prepared, package.file, paper, number)
