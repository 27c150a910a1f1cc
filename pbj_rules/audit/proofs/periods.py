"""Proves an office's rules in each period that its dated changes make."""

from __future__ import annotations

from collections.abc import Container
from datetime import date

from attrs import frozen

from pbj_rules.audit.proofs.prover import Proof, Prover
from pbj_rules.engine.analysis.enumerating import Enumeration
from pbj_rules.engine.regulation.library import Library
from pbj_rules.engine.regulation.model import Regulation

__all__ = ["PeriodProof", "prove_periods"]


@frozen
class PeriodProof:
    """The proof of one law in one period; ``regulation.sejak`` is the period's start."""

    regulation: Regulation
    proof: Proof


def prove_periods(
    library: Library, since: date = date.min, sops: Container[str] | None = None
) -> tuple[PeriodProof, ...]:
    """Prove the default regulation and each law in force, in every period from ``since`` on. Raises RuleError.

    ``sops``: those to prove; by default those that a dated or formally based change touches.
    """
    proofs = []
    for start, name in library.list_versions(since):
        if sops is None and not _list_changed_sops(next(iter(library.on(start).values()))):
            continue
        regulation = library.on(start)[name]
        wanted = _list_changed_sops(regulation) if sops is None else sops
        skip = [one for one in regulation.sop if one not in wanted]
        if len(skip) < len(regulation.sop):
            proofs.append(PeriodProof(regulation, Prover(regulation, Enumeration(regulation)).prove((), skip)))
    return tuple(proofs)


def _list_changed_sops(regulation: Regulation) -> set[str]:
    settings = [one for one in regulation.setelan.values() if one.is_formal]
    numbers = (regulation.parameter.get(one.id) for one in settings if one.jenis == "parameter")
    rows = [row for number in numbers if number for row in number.baris]
    rows += [row for act in regulation.list_acts() for row in act.baris]
    return {setting.sop for setting in settings} | {row.partition("/")[0] for row in rows}
