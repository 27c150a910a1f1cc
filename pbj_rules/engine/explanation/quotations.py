"""Whose words a quotation is: an article of national law, an office's setting, or the row that it is used at."""

from __future__ import annotations

from pbj_rules.engine.regulation.citations import Citation
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.quotes import list_cells, normal_text
from pbj_rules.engine.result import Dokumen, Keputusan

__all__ = ["find_article", "find_source", "name_procedure_kind"]


def find_source(regulation: Regulation, cited: Keputusan | Dokumen) -> str:
    """Return where the words shown for a decision or a paper stand; an empty text if they are its row's own."""
    if isinstance(cited, Dokumen):
        return find_article(regulation, cited.baris, cited.kutipan)
    is_set_locally = cited.sumber is not None and cited.sumber.regulasi in ("kantor", "kasus")
    if cited.sumber is not None and is_set_locally and not _is_in_row(regulation, cited.baris, cited.rumusan):
        return cited.sumber.pasal
    return find_article(regulation, cited.baris, cited.rumusan)


def find_article(regulation: Regulation, row: str, quotation: str) -> str:
    """Return the article of national law that a row quotes in these words; an empty text if there is none."""
    for citation in regulation.row(row).citations:
        if citation.kutipan == quotation and not citation.setelan:
            return _match_article(citation, quotation)
    if _is_in_row(regulation, row, quotation):
        return ""
    articles = (article for point in regulation.pengecualian.values() for article in point.menurut)
    return next((article.pasal for article in articles if normal_text(quotation) in normal_text(article.kutipan)), "")


def name_procedure_kind(regulation: Regulation, sop: str) -> str:
    """Return "SOP" for a procedure that a district or an office has issued, and "Alur" for one drawn from the law."""
    is_national = any(f"SOP {sop}" in point.mengubah for point in regulation.pengecualian.values())
    return "Alur" if is_national else "SOP"


def _match_article(citation: Citation, quotation: str) -> str:
    """A national rule may keep the words of the row that it changes."""
    articles = citation.sumber.menurut if citation.sumber is not None else ()
    return next((article.pasal for article in articles if normal_text(quotation) in normal_text(article.kutipan)), "")


def _is_in_row(regulation: Regulation, row: str, quotation: str) -> bool:
    return normal_text(quotation) in normal_text(" ".join(list_cells(regulation.row(row))))
