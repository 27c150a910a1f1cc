"""What a package allows once a winner is named: replacing it, lifting its sanction, and ending without one."""

from __future__ import annotations

from pbj_rules.app.packages.endings import Ending, find_ending, find_ending_without_reserve, find_ending_without_winner
from pbj_rules.app.packages.package import Package
from pbj_rules.engine.case.exits import has_exits
from pbj_rules.inputs.paper_keys import PaperKey


def may_replace_winner(package: Package) -> bool:
    """Return whether an open package has named a winner, and has not issued its contract yet."""
    templates, bidders = package.office.templates, package.list_bidders()
    terms = templates.definitions.winner
    contract = PaperKey(templates.fields.standing_for(terms.contract, package.typed.isian))
    if package.stored.closed or contract in package.issued:
        return False
    is_named = any(bidder.hasil in ("pemenang", "keluar") and not bidder.usulan for bidder in bidders)
    is_awarded = any(paper.id in terms.selection for paper in package.issued)
    return is_named and (is_awarded or len(bidders) > 1)


def name_supplier(package: Package) -> str:
    """Return the firm that a package buys from: the only one of its method, or the appointed winner; else nothing."""
    definitions, firms = package.office.templates.definitions, package.typed.penyedia
    if len(firms) == 1 and package.typed.paket.get("metode") in definitions.form.one_firm:
        return str(firms[0].get("nama", ""))
    contract = package.office.templates.fields.standing_for(definitions.winner.contract, package.typed.isian)
    is_appointed = any(paper.id in (contract, definitions.winner.appointment) for paper in package.issued)
    winner = package.result.pemenang
    return (winner.nama or "") if is_appointed and winner is not None else ""


def find_package_ending(package: Package) -> Ending | None:
    """Return how a package's walk ended; None while it goes on. Without a bidder left, no answer can help."""
    result = package.evaluated
    if has_exits(package.typed.penyedia) and result.status in ("menunggu", "selesai"):
        outcomes = {bidder.hasil for bidder in package.binding.bound.verdicts}
        if "keluar" in outcomes and "pemenang" not in outcomes:
            return find_ending_without_reserve(result)
    if result.status == "menunggu" and _have_all_failed(package):
        return find_ending_without_winner(result)
    return find_ending(result)


def _have_all_failed(package: Package) -> bool:
    """Return whether the latest issued paper that gives the bidders' results fails every bid."""
    given = (paper.values.verdicts for paper in reversed(package.left) if paper.values and paper.values.verdicts)
    return {bidder.hasil for bidder in next(given, ())} - {"tidak-menawar"} == {"gugur"}


def ask_decree(package: Package, check: str) -> str:
    """Return the question that a page asks instead of "why", for a check that only a decree can lift; else nothing."""
    if check not in package.office.templates.definitions.findings.sanctions:
        return ""
    return "Keputusan mana yang mencabut atau menunda sanksi itu? Tulis nama, nomor, dan tanggalnya"
