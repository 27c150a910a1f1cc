"""Keeps a formula and its check at one version. Templates are always today's, also under a package's older rules."""

from __future__ import annotations

import re

from attrs import evolve

from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.engine.regulation.checks import Check
from pbj_rules.engine.regulation.model import Regulation


def renew_checks(pinned: Regulation, plain: Regulation, today: Regulation) -> Regulation:
    """Return older rules with today's checks of what the templates compute.

    ``plain``: those older rules without the office's changes. What the office rewrote, removed or eased stays so.
    """
    if plain.versi == today.versi:
        return pinned
    checks = dict(pinned.pemeriksaan)
    for name, check in today.pemeriksaan.items():
        own, old = checks.get(name), plain.pemeriksaan.get(name)
        if _spell(own) != _spell(old) or not _reads_formula(check):
            continue
        is_eased = own is not None and old is not None and own.tingkat != old.tingkat
        checks[name] = evolve(check, tingkat=own.tingkat) if own and is_eased else check
    quantities = dict(pinned.besaran)
    for name, quantity in today.besaran.items():
        quantities.setdefault(name, quantity)
    grounds = {**today.dasar_pemeriksaan, **pinned.dasar_pemeriksaan}
    return evolve(pinned, pemeriksaan=checks, besaran=quantities, dasar_pemeriksaan=grounds)


def _reads_formula(check: Check) -> bool:
    words = {*check.dasar, *re.findall(r"[\w-]+", _spell(check))}
    return not words.isdisjoint(SHIPPED.definitions.findings.unpinned)


def _spell(check: Check | None) -> str:
    """Return what a check tests, without its level, its messages and its place in a file."""
    findings = check.temuan if check else ()
    return " ".join(f"{one.setiap} {' '.join(one.nilai.values())} {one.bila}" for one in findings)
