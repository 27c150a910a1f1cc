"""The rule book and the Lampiran, as files: Word, HTML, PDF and SVG, the same bytes for the same rules."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from attrs import frozen

from pbj_rules.audit.rulebook.book import Figure, book_blocks
from pbj_rules.audit.rulebook.book_html import book_html
from pbj_rules.audit.rulebook.lampiran import Lampiran, lampiran, lampiran_docx
from pbj_rules.documents.charts.layout import laid_out
from pbj_rules.documents.charts.printed import naskah_lines
from pbj_rules.documents.charts.svg import sheet_svg
from pbj_rules.documents.checks.telling import ToldCheck
from pbj_rules.documents.ooxml.report import report_docx
from pbj_rules.documents.papers.paper import Paper
from pbj_rules.engine.explanation.departures import Departures

__all__ = ["RuleBook", "rule_book"]


@frozen
class RuleBook:
    """The files: ``word`` the two that also become PDF, ``others`` the page and the charts."""

    word: tuple[Paper, ...]
    others: tuple[Paper, ...]
    pages: int


def rule_book(national: Departures, directory: Path, checks: Sequence[ToldCheck] = ()) -> RuleBook:
    """The book of a regulation with its checks, and national law beside it; its text stands in ``directory``."""
    regulation = national.regulation
    sheets = lampiran(national, naskah_lines(directory))
    tables = [sheet.table for sheet in sheets.sheets]
    blocks = book_blocks(national, tables, _pages(sheets), checks)
    width = sum(sheets.sheets[0].widths)
    charts = {table.sop.id: sheet_svg(laid_out(table, width), table.sop.judul) for table in tables}
    title = f"Buku aturan {regulation.judul}"
    # The charts are a Word file of their own, on paper that holds them.
    told = [block for block in blocks if not isinstance(block, Figure)]
    book = report_docx("buku-aturan", told, title=title, subject=regulation.judul, day=regulation.berlaku_sejak)
    page = book_html(blocks, title, charts)
    svgs = (
        _file(f"lampiran/{number:02}-{sop}.svg", svg.encode()) for number, (sop, svg) in enumerate(charts.items(), 1)
    )
    return RuleBook(
        (_file("buku-aturan.docx", book), _file("lampiran.docx", lampiran_docx(sheets))),
        (_file("buku-aturan.html", page), *svgs),
        sheets.pages,
    )


def _file(name: str, content: bytes) -> Paper:
    return Paper(None, Path(name).stem, name, content, ())


def _pages(sheets: Lampiran) -> dict[str, str]:
    """On which pages of the Lampiran an SOP's table stands: "6–7"."""
    found: dict[str, str] = {}
    first = 1
    for sheet in sheets.sheets:
        last = first + len(sheet.pages) - 1
        found[sheet.table.sop.id] = str(first) if last == first else f"{first}–{last}"
        first = last + 1
    return found
