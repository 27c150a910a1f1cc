"""A report as a Word file: paragraphs and tables, with bookmarks, links and a table of contents."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from typing import Final

from attrs import define, field

from pbj_rules.documents.ooxml.ooxml import TAB, docx, element, field_run, linked, run_properties, section, twips, words
from pbj_rules.documents.ooxml.tables import grid, paragraph
from pbj_rules.engine.explanation.paragraphs import Look, Paragraph, Span, Style, Table, TableRow

__all__ = ["report_body", "report_docx", "report_styles"]

_PAPER: Final = (215.0, 330.0)  # F4
_MARGINS: Final = (18.0, 15.0, 20.0, 15.0)
_FOOT: Final = 10.0
_PAD: Final = 1.6
_BLUE, _GREEN, _AMBER, _GREY, _RED = "1E3C5A", "2E6E48", "7A4B00", "595959", "9C2A1A"
_NAMES: Final = {
    Style.TITLE: "JudulBuku",
    Style.SUBTITLE: "SubjudulBuku",
    Style.CHAPTER: "Heading1",
    Style.SECTION: "Heading2",
    Style.BODY: "Isi",
    Style.BULLET: "Butir",
    Style.QUOTE: "Kutipan",
    Style.NOTE: "Catatan",
    Style.CONTENTS: "DaftarIsi",
}
_LOOKS: Final = {
    Look.PLAIN: "",
    Look.STRONG: element("w:b"),
    Look.FAINT: element("w:color", {"w:val": _GREY}),
    Look.TEXT: element("w:b") + element("w:color", {"w:val": _GREEN}) + element("w:sz", {"w:val": 15}),
    Look.LAW: element("w:b") + element("w:color", {"w:val": _RED}) + element("w:sz", {"w:val": 15}),
    Look.READ: element("w:b")
    + element("w:color", {"w:val": _AMBER})
    + element("w:sz", {"w:val": 15})
    + element("w:shd", {"w:val": "clear", "w:color": "auto", "w:fill": "FFECC2"}),
}
_LINK: Final = element("w:color", {"w:val": "1E4F8A"})
# At the left of a cell that holds an interpretation.
_READING_BAR: Final = '<w:tcBorders><w:left w:val="single" w:sz="24" w:space="0" w:color="C98A00"/></w:tcBorders>'


def report_docx(name: str, blocks: Iterable[Paragraph | Table], *, title: str, subject: str, day: date) -> bytes:
    """The Word file of a paper. ``title`` stands at the foot of its pages, ``day`` in its properties."""
    width = _PAPER[0] - _MARGINS[1] - _MARGINS[3]
    body = report_body(blocks, width) + section(*_PAPER, _MARGINS, _FOOT)
    footer = paragraph("Kaki", run=words(title) + TAB + field_run("PAGE", "1"))
    return docx(name, body, report_styles(width), footer, title=title, subject=subject, day=day)


def report_body(blocks: Iterable[Paragraph | Table], width: float) -> str:
    """What stands in a Word file between margins that are ``width`` millimetres apart; it needs ``report_styles``."""
    blocks = tuple(blocks)
    writer = _Writer(width, frozenset(_anchors(blocks)))
    return "".join(writer.table(block) if isinstance(block, Table) else writer.paragraph(block) for block in blocks)


def _anchors(blocks: Iterable[Paragraph | Table]) -> Iterator[str]:
    for block in blocks:
        if isinstance(block, Table):
            yield from (row.anchor for row in block.rows if row.anchor)
        elif block.anchor:
            yield block.anchor


@define
class _Writer:
    """Writes blocks on lines of a width; counts the bookmarks. ``anchors``: where links can lead."""

    width: float
    anchors: frozenset[str]
    bookmarks: int = field(init=False, default=0)

    def paragraph(self, block: Paragraph, anchor: str = "") -> str:
        content = "".join(map(self.span, block.spans))
        if block.style is Style.CONTENTS:
            content += TAB + _page_of(block.spans[0].link)
        return paragraph(_NAMES[block.style], run=self.marked(content, anchor or block.anchor))

    def span(self, span: Span) -> str:
        """A run; what leads to nothing in this file is plain text."""
        if span.link not in self.anchors:
            return words(span.text, _LOOKS[span.look])
        return linked(words(span.text, _LINK), span.link)

    def marked(self, content: str, anchor: str) -> str:
        if not anchor:
            return content
        self.bookmarks += 1
        start = element("w:bookmarkStart", {"w:id": self.bookmarks, "w:name": anchor})
        return start + content + element("w:bookmarkEnd", {"w:id": self.bookmarks})

    def table(self, table: Table) -> str:
        widths = [round(self.width * share / 100, 2) for share in table.shares]
        rows = [_head(table, widths), *self.rows(table.rows, widths)]
        drawn = grid(widths, rows, colour="A6A6A6", pad=_PAD, padded=("top", "left", "bottom", "right"))
        return drawn + element("w:p")

    def rows(self, rows: Iterable[TableRow], widths: list[float]) -> Iterator[str]:
        for row in rows:
            cells = []
            for number, (cell, width) in enumerate(zip(row.cells, widths, strict=True)):
                anchors = [row.anchor if not number else "", *[""] * len(cell)]
                content = "".join(self.paragraph(p, anchor) for p, anchor in zip(cell, anchors, strict=False))
                mark = row.read and number == len(row.cells) - 1
                cells.append(_cell(width, content or element("w:p"), _READING_BAR if mark else ""))
            # Only what is short is kept on one page: a long row would leave half a page blank.
            short = sum(len(span.text) for cell in row.cells for p in cell for span in p.spans) < 900
            yield element("w:tr", element("w:trPr", element("w:cantSplit")) if short else "", *cells)


def _page_of(anchor: str) -> str:
    """The page of an anchor; whoever opens the file counts it."""
    run = words("…")
    return element("w:fldSimple", {"w:instr": f" PAGEREF {anchor} \\h ", "w:dirty": "true"}, run)


def _head(table: Table, widths: list[float]) -> str:
    shade = element("w:shd", {"w:val": "clear", "w:color": "auto", "w:fill": "E9EDF1"})
    cells = (
        _cell(width, element("w:p", words(text, element("w:b"))), shade)
        for text, width in zip(table.head, widths, strict=True)
    )
    return element("w:tr", element("w:trPr", element("w:cantSplit"), element("w:tblHeader")), *cells)


def _cell(width: float, content: str, properties: str = "") -> str:
    size = element("w:tcW", {"w:w": twips(width), "w:type": "dxa"})
    return element("w:tc", element("w:tcPr", size, properties), content)


def report_styles(width: float) -> tuple[tuple[str, str, str], ...]:
    """The styles that ``report_body`` names."""
    return (
        ("JudulBuku", "Judul Buku", _style(before=700, after=120, size=56, bold=True, colour=_BLUE)),
        ("SubjudulBuku", "Subjudul Buku", _style(after=360, size=26, colour=_GREY)),
        ("Heading1", "heading 1", _style(after=120, size=28, bold=True, colour=_BLUE, heading=0)),
        ("Heading2", "heading 2", _style(before=360, after=120, size=22, bold=True, heading=1)),
        ("Isi", "Isi", _style(after=60, size=18)),
        ("Butir", "Butir", _style(after=40, size=18, left=4.0)),
        ("Kutipan", "Kutipan", _style(after=60, size=16, left=7.0, colour="404040")),
        ("Catatan", "Catatan", _style(after=40, size=16, colour=_GREY)),
        ("DaftarIsi", "Daftar Isi", _style(after=40, size=18, tab=width)),
        ("Kaki", "Kaki Halaman", _style(size=14, tab=width, colour=_GREY)),
    )


def _style(
    *,
    size: int,
    before: int = 0,
    after: int = 0,
    bold: bool = False,
    colour: str = "",
    left: float = 0.0,
    tab: float = 0.0,
    heading: int | None = None,
) -> str:
    dots: dict[str, str | int] = {"w:val": "right", "w:leader": "dot" if size > 16 else "none", "w:pos": twips(tab)}
    layout = [
        element("w:keepNext") if heading is not None else "",
        element("w:pageBreakBefore") if heading == 0 else "",
        element("w:tabs", element("w:tab", dots)) if tab else "",
        element("w:spacing", {"w:before": before, "w:after": after}),
        element("w:ind", {"w:left": twips(left)}) if left else "",
        element("w:outlineLvl", {"w:val": heading}) if heading is not None else "",
    ]
    run = run_properties(size, element("w:b") if bold else "", element("w:color", {"w:val": colour}) if colour else "")
    return element("w:pPr", *layout) + run
