"""Finds an office's own letters that were issued for an answer or a value which has since been changed."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from pbj_rules.documents.fields.template_folder import is_office_paper
from pbj_rules.engine.result import FALSE_PREMISE, Bunyi, Pemeriksaan
from pbj_rules.inputs.paper_keys import PaperKey
from pbj_rules.office.case_view import CaseView

__all__ = ["find_abandoned", "list_abandoned"]


def list_abandoned(case: CaseView, issued: Iterable[PaperKey]) -> dict[PaperKey, str]:
    """Return each issued own paper whose row the case still passes without making it, with that row.

    Such a paper needs no premises, as the condition at its row says when it is true.
    """
    own_keys = [key for key in issued if is_office_paper(key.id)]
    if not own_keys:
        return {}
    made = {paper.key for paper in case.productions}
    conditional = _list_conditional_papers(case)
    return {key: conditional[key.id] for key in own_keys if key not in made and key.id in conditional}


def find_abandoned(case: CaseView, abandoned: Mapping[PaperKey, str]) -> Iterator[Pemeriksaan]:
    """Yield a `periksa` finding for each paper of `list_abandoned`."""
    for key, row in abandoned.items():
        title = case.regulation.dokumen[key.id].judul
        message = (
            f"{title} sudah terbit, tetapi menurut jawaban yang sekarang naskah itu tidak dibuat. "
            "Kembalikan jawabannya, atau cabut naskah itu dengan surat tersendiri di luar program ini."
        )
        yield Pemeriksaan(FALSE_PREMISE, "periksa", message, (key.place,), (Bunyi(row, title),), None)


def _list_conditional_papers(case: CaseView) -> dict[str, str]:
    """Return the id of each paper that a passed row makes under a condition, with that row."""
    result = case.evaluated
    passed = result.jalur[:-1] if result.menunggu else result.jalur
    rows = filter(None, map(case.regulation.find_row, passed))
    return {paper.id: row.id for row in rows for paper in row.dokumen if paper.jika is not None}
