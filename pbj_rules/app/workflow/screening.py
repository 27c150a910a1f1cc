"""What the blacklist says about a package, and the changes with which an officer settles it."""

from __future__ import annotations

from typing import Any

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.engine.evaluation.blacklist_excerpt import derived_facts
from pbj_rules.engine.sanctions.notices import applicant_warnings, describe_source, list_warnings
from pbj_rules.engine.sanctions.screening import Match, screen_applicant, screen_bidders

__all__ = ["Screening", "reset_screening", "screen_package"]


@frozen
class Screening:
    """``source``: the date of the list in words. ``applicant``: entries behind the question or decision of its SOP.

    ``bidders``: doubtful entries, each a question of its own. ``outdated``: whether a newer list says something else.
    """

    source: str | None
    warnings: tuple[str, ...]
    applicant: tuple[Match, ...]
    bidders: tuple[Match, ...]
    outdated: bool


def screen_package(package: Package) -> Screening:
    """What the page of a package shows about the blacklist."""
    case, source = package.case, package.case.sumber_daftar_hitam
    facts = derived_facts(package.regulation, case.sop)
    warnings = [*list_warnings(source, case.tanggal)]
    applicant = screen_applicant(case) if facts else ()
    if facts and not applicant:
        warnings += applicant_warnings(case, case.fakta.get(facts[0], ()))
    bidders = () if facts else tuple(one for one in screen_bidders(case) if one.doubt and one.last >= case.tanggal)
    return Screening(describe_source(source, case.tanggal), tuple(warnings), applicant, bidders, "perubahan" in source)


def reset_screening(package: Package) -> dict[str, Any]:
    """The values that drop an outdated excerpt and its answer, so that the current list decides."""
    if "perubahan" not in package.case.sumber_daftar_hitam:
        return {}
    answers = (f"fakta.{name}" for name in derived_facts(package.regulation, package.case.sop))
    return dict.fromkeys(("daftar_hitam", "sumber_daftar_hitam", *answers))
