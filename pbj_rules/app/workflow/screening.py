"""What the blacklist says about a package, and the changes with which an officer settles it."""

from __future__ import annotations

from datetime import date
from typing import Any

from attrs import frozen

from pbj_rules.app.packages.package import Package
from pbj_rules.app.permissions.access import require_reason
from pbj_rules.engine.evaluation.blacklist_excerpt import derived_facts
from pbj_rules.engine.evaluation.decision_days import list_applicant_checks, view_screening
from pbj_rules.engine.sanctions.notices import (
    applicant_warnings,
    describe_source,
    has_excerpt,
    list_mismatch_notices,
    list_warnings,
)
from pbj_rules.engine.sanctions.screening import Match, can_be_contested, screen_applicant, screen_bidders
from pbj_rules.engine.sanctions.vocabulary import get_denial_key

__all__ = ["Screening", "contest_screening", "reset_screening", "screen_package"]


@frozen
class Screening:
    """``source``: the date of the list in words. ``applicant``: entries behind the question or decision of its SOP.

    ``bidders``: doubtful entries, each a question of its own. ``outdated``: whether a newer list says something else.
    ``can_be_contested``: the applicant has a certain sanction, and nobody has denied it yet.
    """

    source: str | None
    warnings: tuple[str, ...]
    applicant: tuple[Match, ...]
    bidders: tuple[Match, ...]
    outdated: bool
    can_be_contested: bool = False


def screen_package(package: Package) -> Screening:
    """What the page of a package shows about the blacklist."""
    case = view_screening(package.case, package.regulation, package.evaluated.jalur)
    source, start = case.sumber_daftar_hitam, package.case.tanggal
    facts = derived_facts(package.regulation, case.sop)
    warnings = [*list_warnings(source, case.tanggal)]
    applicant = screen_applicant(case) if facts else ()
    if facts and not applicant:
        warnings += applicant_warnings(case, case.fakta.get(facts[0], ()))
    days = (case.tanggal, case.tanggal) if facts else (start, date.max)
    warnings += [notice.pesan for notice in list_mismatch_notices(case, *days)]
    bidders = () if facts else tuple(one for one in screen_bidders(case) if one.doubt and one.last >= start)
    is_open = bool(facts) and can_be_contested(case) and False not in case.fakta.get(facts[0], ())
    dated = describe_source(source, case.tanggal)
    return Screening(dated, tuple(warnings), applicant, bidders, "perubahan" in source, is_open)


def contest_screening(package: Package, reason: str) -> dict[str, Any]:
    """Return the values that deny the applicant's sanction. Raises InputError without a reason."""
    visits = len(list_applicant_checks(package.case, package.regulation, package.evaluated.jalur))
    denial = [False] * visits if visits > 1 else False
    answers = {f"fakta.{name}": denial for name in derived_facts(package.regulation, package.case.sop)}
    return {**answers, f"alasan.{get_denial_key()}": require_reason(reason)}


def reset_screening(package: Package) -> dict[str, Any]:
    """Return the values that let the current list decide. The answer goes, and a package's own entries stay."""
    case = package.case
    if "perubahan" not in case.sumber_daftar_hitam:
        return {}
    answers = (f"fakta.{name}" for name in derived_facts(package.regulation, case.sop))
    outdated = ("daftar_hitam", "sumber_daftar_hitam") if has_excerpt(case) else ("sumber_daftar_hitam.sidik_pemohon",)
    return dict.fromkeys((*outdated, *answers))
