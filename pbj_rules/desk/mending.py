"""Findings that know what would be right: what somebody who agrees puts in its place."""

from __future__ import annotations

from attrs import frozen

from pbj_rules.desk.package import Package
from pbj_rules.desk.places import quoted
from pbj_rules.inputs.places import value_at
from pbj_rules.result import Pemeriksaan

__all__ = ["Remedy", "remedy"]


@frozen
class Remedy:
    """A value that mends a finding, as people type it. ``now``: what stands at its place."""

    place: str
    right: str
    now: str


def remedy(package: Package, finding: Pemeriksaan) -> tuple[Remedy, ...]:
    """What to write where; nothing where there is no single way to mend it."""
    file = package.stored.file
    return tuple(
        Remedy(place, quoted(package, place, value), quoted(package, place, value_at(file, place)))
        for place, value in finding.seharusnya.items()
    )
