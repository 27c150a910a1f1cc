"""Reads the dates that somebody typed for a package's papers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from attrs import evolve

from pbj_rules.documents.fields.twins import apply_aliases
from pbj_rules.documents.fields.typed_papers import TypedPapers
from pbj_rules.engine.case.model import Case

if TYPE_CHECKING:
    from pbj_rules.app.packages.package import Package


def read_typed_papers(package: Package, case: Case) -> TypedPapers:
    """Return the papers of an unplanned state of its case, with the dates that are typed under another name.

    The procedure adds an SPK that the case need not name, and the contract's typed date is then that paper's.
    """
    templates = package.office.templates
    unnamed = (paper.id for paper in package.produced.values() if case.isian.get(paper.id) is None)
    named = evolve(case, isian={**case.isian, **{paper: {} for paper in unnamed}})
    return TypedPapers(apply_aliases(named, templates.definitions.twins.aliases, ()), templates.fields)
