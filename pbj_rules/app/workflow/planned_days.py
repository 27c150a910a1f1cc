"""Keeps the dates that an issued paper took from the schedule."""

from __future__ import annotations

from pbj_rules.app.packages.package import Package
from pbj_rules.engine.case.model import Case, PlannedDay, written_value
from pbj_rules.inputs.places import value_at, values_at_places, with_values

__all__ = ["fix_planned_days"]


def fix_planned_days(package: Package, paper: str, number: int) -> Case:
    """Return the case with a paper's scheduled dates and tables written in, so that nothing can move them."""
    entries = value_at(package.prepared.case.isian, f"{paper}[{number}]") or {}
    place = package.place_of(paper, number)
    days = {
        f"{place}.{key}": written_value(value)
        for key, value in entries.items()
        if any(isinstance(one, PlannedDay) for _, one in values_at_places(value))
    }
    return package.office.engine.read(with_values(package.file, days)) if days else package.typed
