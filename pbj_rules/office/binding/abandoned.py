"""Finds an office's own letters that were issued for an answer which has since been changed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.papers.letters import IssuedPaper
from pbj_rules.engine.result import FALSE_PREMISE, Bunyi, Pemeriksaan
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.case_view import CaseView

__all__ = ["find_abandoned"]


def find_abandoned(case: CaseView, in_force: Mapping[PaperKey, IssuedPaper]) -> Iterator[Pemeriksaan]:
    """Yield a `periksa` finding for each issued own paper whose row the case still visits, but no longer makes it.

    Such a paper needs no premises, as the condition at its row says when it is true.
    """
    own_keys = [key for key in in_force if key.id not in SHIPPED.fields.papers]
    if not own_keys:
        return
    made = {paper.id for paper in case.productions}
    conditional = _list_conditional_papers(case)
    for key in own_keys:
        if key.id in made or key.id not in conditional:
            continue
        title = case.regulation.dokumen[key.id].judul
        message = (
            f"{title} sudah terbit, tetapi menurut jawaban yang sekarang naskah itu tidak dibuat. "
            "Kembalikan jawabannya, atau cabut naskah itu dengan surat tersendiri."
        )
        yield Pemeriksaan(FALSE_PREMISE, "periksa", message, (key.place,), (Bunyi(conditional[key.id], title),), None)


def _list_conditional_papers(case: CaseView) -> dict[str, str]:
    """Return the id of each paper that a visited row makes under a condition, with that row."""
    rows = filter(None, map(case.regulation.find_row, case.evaluated.jalur))
    return {paper.id: row.id for row in rows for paper in row.dokumen if paper.jika is not None}
