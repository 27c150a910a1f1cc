"""What a package's page reminds staff of: unused answers, optional choices, and the reason for a correction."""

from __future__ import annotations

import re
from typing import Final

from pbj_rules.app.packages.package import Package
from pbj_rules.engine.evaluation.question import Question

_UNUSED: Final = re.compile("tidak terpakai|melompati baris|^aturan kantor .* tidak dipakai")
_ROWS: Final = re.compile(r" \([a-z-]+/[^)]*\)")


def list_unused(package: Package) -> list[str]:
    """Return the warnings of a package's result about answers, entries and rules that it passes by."""
    warnings = [warning for warning in package.result.peringatan if _UNUSED.search(warning)]
    return [_ROWS.sub("", warning) for warning in warnings]  # staff know an answer by its question, not by its row


def list_open_choices(package: Package) -> list[Question]:
    """Return the choices that a package went past unanswered, while their row still has a paper to issue."""
    optional = package.office.engine.questions(package.typed, optional=True)
    choices = [question for question in optional if not question.wajib and question.tipe == "pilihan"]
    if not choices:
        return []
    issued = {paper.id for paper in package.binding.in_force}
    waiting = {paper.id for paper in package.produced.values()} - issued
    open_rows = {paper.baris for paper in package.result.dokumen if paper.id in waiting}
    return [question for question in choices if question.baris in open_rows]


def propose_reason(package: Package) -> str:
    """Return a reason for the pending corrections. They are begun together, so it names every changed value."""
    values = [correction.value for correction in package.corrections if correction.value]
    titles = dict.fromkeys(value.judul.rpartition(": ")[2] for value in values)
    return f"perbaikan {'; '.join(titles)}" if titles else ""
