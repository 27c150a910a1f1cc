"""Stores the findings of a closed package for each kind of reader."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from datetime import date
from typing import Any, Final

from attrs import evolve

from pbj_rules.app.packages.package import Package
from pbj_rules.app.packages.policy import load_policy
from pbj_rules.app.permissions.redaction import Redaction, add_repetitions
from pbj_rules.errors import InputError

_LOCK_TIMEOUT: Final = 0.2  # seconds


def collect_findings(package: Package, late: date | None = None) -> dict[str, Any] | None:
    """Return the findings to store for a whole package; None if it cannot be checked."""
    if package.faults:
        return None
    policy, issued = load_policy(package.home), {paper for paper, _ in package.issued}
    every = tuple(policy.rahasia.values())
    in_force = tuple(one for one in every if issued.isdisjoint(one.terbuka_setelah))
    repeated = tuple(add_repetitions(secret, package.stored.file) for secret in in_force)
    readers = (Redaction(secrets, policy.naskah_terbuka) for secrets in ((), in_force, repeated, every))
    return _dump_findings(package, {one.hidden: one.redact_package(package) for one in readers}, late)


def _dump_findings(package: Package, views: Mapping[frozenset[str], Package], late: date | None) -> dict[str, Any]:
    """Return a package's findings as JSON values.

    A finding may quote a secret or a sum of secrets, so it cannot be filtered later. ``views``: the package by
    what is hidden in it, the fullest first. ``late``: today, if the package was closed earlier.
    """
    skipped = {
        key.name: {one.id: list(one.kurang) for one in found} for key, found in package.find_skipped().items() if found
    }
    found = [
        {"tanpa": sorted(hidden), "temuan": [] if view.faults else [finding.to_dict() for finding in view.findings]}
        for hidden, view in views.items()
    ]
    return {"pembaca": found, "tak_terperiksa": skipped, "dihitung": late and late.isoformat()}


def store_missing_findings(package: Package, today: date) -> Package:
    """Return a package that was closed without findings with today's, marked as computed later, and store them."""
    if (findings := collect_findings(package, today)) is not None:
        # Reading must not wait for a writer, nor fail on a read-only store. The next reader tries again.
        with suppress(InputError), evolve(package.home.store, timeout=_LOCK_TIMEOUT).writing([package.id]) as kept:
            kept.cases.add_findings(package.stored, findings)
    return Package(evolve(package.stored, findings=findings), package.home)
