"""A package as a line of the plan, which small purchases can draw on."""

from __future__ import annotations

from pbj_rules.app.packages.package import Package
from pbj_rules.engine.result import Pemeriksaan
from pbj_rules.office.issuing.plan_lines import load_purchases, read_budget
from pbj_rules.office.purchase_terms import load_definition
from pbj_rules.store.package_list.filters import CANCELLED


def is_plan(package: Package) -> bool:
    """Return whether a package is open, has a budget, and has not begun a procurement of its own."""
    stored = package.stored
    return bool(read_budget(stored)) and not (stored.closed or stored.file.get("fakta") or package.left)


def is_moot(package: Package, finding: Pemeriksaan) -> bool:
    """Return whether a finding advises a procurement of its own to a line that purchases draw on."""
    if finding.id not in load_definition()["rencana"]["tanpa_pemeriksaan"] or not is_plan(package):
        return False
    with package.office.store.reading() as kept:
        return any(purchase.closed != CANCELLED for purchase in load_purchases(kept, package.id))
