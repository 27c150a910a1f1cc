"""Finds where an office's own rules and field files calculate otherwise than they seem to."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from pbj_rules.documents.fields.declared import Fields
from pbj_rules.documents.fields.formulas.expressions import ExpressionFormula
from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.engine.regulation.library import shipped_regulations
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import Problem
from pbj_rules.inputs.shapes import nearest

__all__ = ["find_unknown_sources", "list_weekday_formulas"]


def find_unknown_sources(
    regulation: Regulation, fields: Fields, path: Sequence[str] | None = None
) -> Iterator[Problem]:
    """Yield a problem for each source under `dari` that nobody can type, so that the fact always passes over it.

    ``path``: only of the facts that these rows read.
    """
    shipped = shipped_regulations().get(regulation.id)
    for fact in regulation.fakta.values():
        if not fact.dari or (path is not None and set(fact.baris).isdisjoint(path)):
            continue
        enacted = shipped.fakta[fact.id].dari if shipped and fact.id in shipped.fakta else ()
        for source in fact.dari:
            if source.startswith("isian.") and source not in enacted and (fault := _describe_source(source, fields)):
                message = f"`{source}` di bawah `dari` {fault[0]}, jadi `{fact.id}` tidak pernah membacanya"
                yield Problem(message, *fact.written_at, f"fakta {fact.id}", remedy=fault[1], kode="nama-tidak-dikenal")


def _describe_source(source: str, fields: Fields) -> tuple[str, str] | None:
    """Return what is wrong with a paper's entry as a source, and what to do; None if it can be typed."""
    _, paper, name = source.split(".")
    papers = {*fields.papers, *fields.shared, *fields.cited}
    if paper not in papers:
        return "menyebut naskah yang tidak dikenal", nearest(paper, papers)
    entries = [entry.name for entry in fields.entries_of(paper)]
    if name in entries:
        return None
    declared = fields.papers.get(paper) or fields.shared.get(paper)
    if declared is not None and any(formula.name == name for formula in declared.derived):
        return "dihitung oleh naskah sesudah aturan berjalan", "hitung dalam fakta dengan `turunan: {nilai: …}`"
    return "bukan isian naskah itu", nearest(name, entries)


def list_weekday_formulas(templates: TemplateFolder) -> Iterator[str]:
    """Yield a warning for each of an office's formulas that skips weekends, and counts a holiday as a working day."""
    for value in templates.fields.list_derived():
        if isinstance(value.how, ExpressionFormula) and value.how.counts_holidays:
            yield (
                f"{Path(value.how.written_at[0] or '').name}: rumus `{value.name}` melewati Sabtu dan Minggu, tetapi "
                "tidak hari libur. Untuk hari kerja menurut kalender kantor, tulis `nilai: TANGGAL + N hari kerja` "
                "tanpa `tanpa_akhir_pekan`."
            )
