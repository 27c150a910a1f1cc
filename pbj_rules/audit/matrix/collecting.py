"""Builds the matrix: follows every link from the rows outward, then looks for what was never met on the way."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from typing import Final

from attrs import evolve

from pbj_rules.audit.matrix.contents import Matrix, MatrixRow, Orphan
from pbj_rules.audit.matrix.papers import extras_at, paper_orphans
from pbj_rules.audit.matrix.printed_text import text_orphans
from pbj_rules.audit.matrix.scenario_orphans import scenario_orphans
from pbj_rules.audit.matrix.sources import Sources
from pbj_rules.audit.matrix.unused_names import vocabulary_orphans
from pbj_rules.documents.checks.telling import ToldCheck
from pbj_rules.engine.evaluation.program import Rule
from pbj_rules.engine.regulation.citations import Basis
from pbj_rules.engine.regulation.layers import Layers
from pbj_rules.engine.regulation.loading import survey_regulation
from pbj_rules.engine.regulation.tables import Row

__all__ = ["build_matrix"]

# Orphans that lack a user. That a row lacks a sample, or a copy its first sheet, is a lack of the layered rules too.
_UNUSED: Final = frozenset(
    {
        "baris-tercetak-tanpa-aturan",
        "kolom-tanpa-pelaku",
        "peran-tak-terpakai",
        "fakta-tak-terpakai",
        "parameter-tak-terpakai",
        "koleksi-tak-terpakai",
        "dokumen-tanpa-baris",
        "templat-tanpa-baris",
        "templat-tanpa-keputusan",
        "pelengkap-tanpa-baris",
    }
)


def build_matrix(sources: Sources, checks: Sequence[ToldCheck] = ()) -> Matrix:
    """The matrix of the sources, orphans in the order of the regulation's parts: text, names, cases, papers.

    ``checks``: those over the papers that the rows make.
    """
    rows = tuple(_row(sources, row, checks) for row in sources.regulation.rows())
    orphans = dict.fromkeys(_orphans(sources))
    left = _find_leavings(sources, orphans)
    return Matrix(
        sources.regulation,
        rows,
        tuple(orphan for orphan in orphans if orphan not in left),
        {name: result.jalur for name, result in sources.results.items()},
        left,
    )


def _orphans(sources: Sources) -> Iterator[Orphan]:
    return chain(
        refusal_orphans(sources),
        text_orphans(sources),
        vocabulary_orphans(sources),
        scenario_orphans(sources),
        paper_orphans(sources),
    )


def _row(sources: Sources, row: Row, checks: Sequence[ToldCheck]) -> MatrixRow:
    rules = sources.rules[row.id]
    read = dict.fromkeys(symbol.name for rule in rules for symbol in rule.names)
    papers = tuple(dict.fromkeys(paper.id for paper in row.dokumen))
    known = {*row.anomali, *sources.regulation.readings(row)}
    return MatrixRow(
        row,
        tuple(rule.id for rule in rules),
        tuple(decision.id for decision in row.keputusan),
        tuple(rule.id for rule in rules if _is_interpretation(rule)),
        tuple(name for name in read if name in sources.regulation.fakta),
        tuple(name for name in read if name in sources.regulation.parameter),
        tuple(name for name, result in sources.results.items() if row.id in result.jalur),
        papers,
        tuple(name for name in papers if name in sources.templates and sources.templates[name].file is not None),
        extras_at(sources, row.id),
        tuple(name for name in sources.regulation.anomali if name in known),
        tuple(check.id for check in checks if row.id in check.baris),
    )


def _is_interpretation(rule: Rule) -> bool:
    """Whether what the rule concludes is a reading; so is one that rests on a parameter read so."""
    if rule.branch is not None:
        return rule.branch.citation.dasar is Basis.INTERPRETATION
    if rule.document is not None:
        return rule.document.citation.dasar is Basis.INTERPRETATION
    onward = rule.row.lanjut
    return rule.id == f"{rule.row.id}:lanjut" and onward is not None and onward.dasar is Basis.INTERPRETATION


def refusal_orphans(sources: Sources) -> Iterator[Orphan]:
    """Every problem of loading, as an orphan at its row."""
    for problem in sources.refused:
        row = re.match(r"baris ([a-z0-9-]+/[0-9]+[a-z]?)", problem.path)
        yield Orphan(
            "berkas-aturan",
            problem.path,
            row[1] if row else None,
            sources.shown(problem.file or sources.layers.base),
            problem.line,
            problem.message,
            problem.expected or "aturan yang dapat dimuat",
            problem.remedy or "perbaiki di berkas ini",
        )


def _find_leavings(sources: Sources, orphans: Iterable[Orphan]) -> tuple[Orphan, ...]:
    """Those of the orphans that a layer explains: the regulation at the bottom has the thing, and a use for it."""
    if sources.layers.top is None:
        return ()
    regulation, _ = survey_regulation(sources.layers.base)
    bottom = evolve(sources, regulation=regulation, layers=Layers(sources.layers.base))
    unused_there = set(map(_key, _orphans(bottom)))
    return tuple(
        orphan
        for orphan in orphans
        if orphan.jenis in _UNUSED and _key(orphan) not in unused_there and not _is_new(orphan, bottom)
    )


def _key(orphan: Orphan) -> tuple[str, str, str | None]:
    return orphan.jenis, orphan.id, orphan.baris


def _is_new(orphan: Orphan, bottom: Sources) -> bool:
    """Whether the layer itself brought the thing."""
    regulation = bottom.regulation
    declared = {
        "peran-tak-terpakai": regulation.peran,
        "fakta-tak-terpakai": regulation.fakta,
        "parameter-tak-terpakai": regulation.parameter,
        "koleksi-tak-terpakai": regulation.koleksi,
        "dokumen-tanpa-baris": regulation.dokumen,
    }
    return orphan.jenis in declared and orphan.id not in declared[orphan.jenis]
