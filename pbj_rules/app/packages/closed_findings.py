"""The findings of a closed package. They are stored, because tax tables and holidays go on changing."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import TYPE_CHECKING, Any

from pbj_rules.documents.papers.contradicting import SkippedCheck
from pbj_rules.engine.result import Result
from pbj_rules.office.skipped_checks import StoredChecks

if TYPE_CHECKING:
    from pbj_rules.app.packages.package import Package

__all__ = ["dump_findings", "load_findings", "select_findings"]


def dump_findings(package: Package, views: Mapping[frozenset[str], Package], late: date | None) -> dict[str, Any]:
    """Return a package's findings as JSON values.

    A finding may quote a secret or a sum of secrets, so it cannot be filtered later. ``views``: the package by
    what is hidden in it, the fullest first. ``late``: today, if the package was closed earlier.
    """
    skipped = {
        "{}.{}".format(*key): {one.id: list(one.kurang) for one in found}
        for key, found in package.find_skipped().items()
        if found
    }
    found = [
        {"tanpa": sorted(hidden), "temuan": [] if view.faults else view.result.to_dict()["pemeriksaan"]}
        for hidden, view in views.items()
    ]
    return {"pembaca": found, "tak_terperiksa": skipped, "dihitung": late and late.isoformat()}


def select_findings(stored: Mapping[str, Any] | None, hidden: frozenset[str]) -> dict[str, Any] | None:
    """Keep the views made without what is ``hidden``. None if the office has declared another secret since."""
    views = [one for one in stored["pembaca"] if hidden.issubset(one["tanpa"])] if stored else []
    return {**stored, "pembaca": views} if stored and views else None


def load_findings(stored: Mapping[str, Any] | None, result: Result) -> StoredChecks | None:
    """Parse the fullest view. ``result``: that of the package, without checks."""
    if stored is None:
        return None
    failed = Result.from_dict({**result.to_dict(), "pemeriksaan": stored["pembaca"][0]["temuan"]}).pemeriksaan
    skipped = {
        paper: tuple(SkippedCheck(check, tuple(places)) for check, places in checks.items())
        for paper, checks in stored["tak_terperiksa"].items()
    }
    return StoredChecks(failed or (), skipped)
