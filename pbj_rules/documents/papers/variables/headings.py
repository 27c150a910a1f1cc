"""Under whose letterhead a paper stands, who approves it, and who gets a copy."""

from __future__ import annotations

from typing import Any

from attrs import asdict

from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.papers.variables.common import CommonVariables
from pbj_rules.engine.case.terms import TEAM


def build_letterhead(common: CommonVariables, production: Production) -> dict[str, Any]:
    """Return the office's letterhead, or that of the package's own unit for the papers that the unit signs."""
    profile = common.profile
    if common.typed.choose_letterhead(production.id, production.number, production.conclusions.decisions) == "kantor":
        return asdict(profile.kop)
    unit = profile.defaults.find_unit(common.case.paket)
    if unit in profile.perangkat_daerah:
        return asdict(profile.perangkat_daerah[unit].kop)
    values = common.values  # of a unit that the profile does not know, the case gives the address
    no_address = common.blanks.blank("paket.perangkat_daerah", "alamat perangkat daerah")
    return {
        "induk": list(profile.kop.induk[:1]),
        "nama": unit.upper() if unit else values["perangkat_daerah"],
        "alamat": [values["alamat_perangkat_daerah"] if unit else no_address],
    }


def name_approver(profile: Profile, paper: str) -> str:
    """Return the role that approves a kind of paper: the one that the profile names, else the head of the office."""
    return profile.pengesah.get(paper) or profile.templates.definitions.roles.head


def list_recipients(common: CommonVariables, paper: str, conductor: str | None) -> list[Any]:
    """Return who gets a copy of a kind of paper. ``conductor``: the role that runs the selection."""
    recipients = common.profile.tembusan.get(paper) or ()
    if conductor == TEAM:
        return list(recipients)
    fits_method = common.profile.defaults.fits_method
    return [recipient for recipient in recipients if fits_method(recipient, common.case.paket)]
