"""Members that `Package` had in 0.6.0. Most are now functions of the modules that were split from it."""

from __future__ import annotations

from typing import Any

from pbj_rules.app.packages import loose_ends, standing, winners
from pbj_rules.app.packages.package import Package
from pbj_rules.engine.case.parts import PROPOSED
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.inputs.places import values_at_places

ask_decree = winners.ask_decree
list_open_choices = loose_ends.list_open_choices
ending = property(winners.find_package_ending)
may_replace_winner = property(winners.may_replace_winner)
proposed_reason = property(loose_ends.propose_reason)


def plan_correction(package: Package, key: tuple[str, int], reason: str) -> dict[str, Any]:
    """Return the values that begin the correction of a paper in force."""
    return standing.plan_correction(package.stored.file, package.binding.in_force[PaperKey(*key)], reason)


def _list_unused(package: Package) -> tuple[str, ...]:
    return tuple(loose_ends.list_unused(package))


def _collect_typed_values(package: Package) -> frozenset[object]:
    values = values_at_places(package.stored.file)
    typed = (value for place, value in values if not place.startswith(f"paket.{PROPOSED}."))
    return frozenset(value for value in typed if isinstance(value, str | int))


unused = property(_list_unused)
typed_values = property(_collect_typed_values)
