"""The Lampiran as a Word file: a table per SOP, page by page, with the chart drawn over the actors' columns."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final

from attrs import frozen

from pbj_rules.audit.rulebook.legend import ADDS, DIFFERS, ENDS, legend
from pbj_rules.audit.rulebook.word_drawing import anchored
from pbj_rules.documents.charts.layout import DEPARTED, ENDED, HEAD_POINTS, MARKER, POINTS, Sheet, laid_out
from pbj_rules.documents.charts.metrics import LINE_SPACING, MM_PER_POINT, wrapped
from pbj_rules.documents.charts.printed import Aside, Line, PlacedRow, PrintedRow, printed_table
from pbj_rules.documents.ooxml.ooxml import (
    TAB,
    Style,
    docx,
    element,
    field_run,
    linked,
    run_properties,
    section,
    twips,
    words,
)
from pbj_rules.documents.ooxml.report import report_body, report_styles
from pbj_rules.documents.ooxml.tables import GREY, cell, grid, paragraph, table_row
from pbj_rules.engine.explanation.departures import Departures
from pbj_rules.engine.explanation.paragraphs import Paragraph, Table, anchor_of, plain
from pbj_rules.engine.explanation.paragraphs import Style as TextStyle
from pbj_rules.engine.language.saying import say
from pbj_rules.engine.regulation.known import OTHERWISE
from pbj_rules.engine.regulation.model import Regulation

__all__ = ["Lampiran", "lampiran", "lampiran_docx"]

_PAPER: Final = (330.0, 215.0)  # F4, landscape
_MARGINS: Final = (12.0, 12.0, 14.0, 12.0)  # top, right, bottom, left
_FOOT: Final = 7.0
_SPARE: Final = 3.0  # at the foot of a page: no two programs set a row quite alike
_WIDTH: Final = _PAPER[0] - _MARGINS[1] - _MARGINS[3]
_ROOM: Final = _PAPER[1] - _MARGINS[0] - _MARGINS[2] - _SPARE
_TITLE_LINE, _TITLE_AFTER, _AGAIN, _ANCHOR = 5.6, 3.0, 6.0, 0.7
_ENCLOSURE_LINE, _ENCLOSURE_AFTER, _ENCLOSURE_LEFT = 4.4, 5.0, 196.0

_TITLE: Final = re.compile(r"(.*?) (Nomor .*?) tentang (.*)", re.DOTALL)


@frozen
class Lampiran:
    """The sheets of a regulation's tables, in its order."""

    national: Departures
    sheets: tuple[Sheet, ...]

    @property
    def pages(self) -> int:
        """The pages with tables, and that of the legend; the list of what national law says otherwise follows."""
        return sum(len(sheet.pages) for sheet in self.sheets) + 1


def lampiran(national: Departures, naskah: Sequence[str]) -> Lampiran:
    """Every table of the regulation, laid out on pages, with what national law says of its rows in the margin."""
    regulation = national.regulation
    asides = {row.id: (*_list_amendments(regulation, row.id), *_asides(national, row.id)) for row in regulation.rows()}
    sheets: list[Sheet] = []
    for sop in regulation.sop.values():
        used = len(_titles(sop.judul)) * _TITLE_LINE + _TITLE_AFTER + _ANCHOR
        used += 0.0 if sheets else len(_enclosure(regulation)) * _ENCLOSURE_LINE + _ENCLOSURE_AFTER
        rooms = (_ROOM - used, _ROOM - _AGAIN - _ANCHOR)
        sheets.append(laid_out(printed_table(regulation, sop, naskah, asides), _WIDTH, rooms))
    return Lampiran(national, tuple(sheets))


def _list_amendments(regulation: Regulation, row: str) -> Iterator[Aside]:
    """The table keeps its enacted words, so the margin says what an amendment made of them."""
    cited = [*regulation.grounds(regulation.row(row))]
    cited += [deadline.citation for deadline in regulation.tenggat.values() if deadline.baris == row]
    notes = [
        f"Diubah dengan {setting.sumber}: “{setting.kutipan}”" if setting.kutipan else citation.kutipan
        for citation in cited
        if (setting := citation.setelan) is not None and setting.dasar_hukum
    ]
    numbers = {name: parameter.nilai for name, parameter in regulation.parameter.items()}
    for branch in (branch for decision in regulation.row(row).keputusan for branch in decision.cabang):
        if ("aturan", branch.aturan) in regulation.setelan and notes:
            condition = OTHERWISE if branch.is_otherwise else f"bila {say(branch.written, numbers)}"
            notes.append(f"Kini {branch.nilai} {condition}.")
    for act in regulation.list_acts():
        if row in act.baris and act.dasar_hukum not in " ".join(notes):
            notes.append(f"Diubah dengan {act.dasar_hukum}" + (f": “{act.kutipan}”" if act.kutipan else ""))
    return (Aside(note, "") for note in dict.fromkeys(notes))


def _asides(national: Departures, row: str) -> Iterator[Aside]:
    for number, conflict in national.at(row):
        point, ends = conflict.pokok, row in conflict.ditiadakan
        sign = ENDS if ends else DIFFERS if point.sifat == "bertentangan" else ADDS
        departed = point.teks.kutipan if point.teks is not None and sign == DIFFERS else ""
        article = point.menurut[0]
        place = f"{article.judul[0]} {national.names[article.regulasi]}"
        words = f"{place}: “{article.kutipan}”" if ends else place
        anchor = anchor_of("pengecualian", point.id)
        yield Aside(f"{sign}\N{NO-BREAK SPACE}{number} {words}", anchor, departed, ends)


def lampiran_docx(of: Lampiran) -> bytes:
    """The Word file."""
    body = "".join(_body(of)) + report_body(_list(of.national), _WIDTH) + section(*_PAPER, _MARGINS, _FOOT)
    rules = of.national.regulation
    title = f"Lampiran {rules.judul}"
    return docx("lampiran", body, _styles(), _footer(rules), title=title, subject=rules.judul, day=rules.berlaku_sejak)


def _list(national: Departures) -> Iterator[Paragraph | Table]:
    """What the marks in the margin stand for, on pages of its own."""
    if national.points:
        yield plain("Yang berbeda menurut hukum nasional", TextStyle.CHAPTER)
        yield from map(plain, national.periods())
        yield from national.tables()


def _styles() -> tuple[Style, ...]:
    left, centred = _spacing(POINTS * LINE_SPACING), _spacing(POINTS * LINE_SPACING, centred=True)
    head = _spacing(HEAD_POINTS * LINE_SPACING, centred=True) + _size(HEAD_POINTS, bold=True)
    return (
        *report_styles(_WIDTH),
        ("Sel", "Sel", left + _size(POINTS)),
        ("SelTengah", "Sel Tengah", centred + _size(POINTS)),
        ("SelDicabut", "Sel Dicabut", left + _size(POINTS, struck=True)),
        ("SelTengahDicabut", "Sel Tengah Dicabut", centred + _size(POINTS, struck=True)),
        ("Kepala", "Kepala Tabel", head),
        ("Tepi", "Catatan Tepi", left + _size(POINTS)),
        ("Nomor", "Nomor Kolom", _spacing(HEAD_POINTS * LINE_SPACING, centred=True) + _size(HEAD_POINTS)),
        ("Judul", "Judul SOP", _spacing(_TITLE_LINE / MM_PER_POINT, centred=True) + _size(12, bold=True)),
        ("Sambungan", "Sambungan", _spacing(_AGAIN / MM_PER_POINT) + _size(8, italic=True)),
        ("Lampiran", "Kepala Lampiran", _spacing(_ENCLOSURE_LINE / MM_PER_POINT, left=_ENCLOSURE_LEFT) + _size(10)),
        ("Jangkar", "Jangkar", _spacing(_ANCHOR / MM_PER_POINT) + _size(1)),
    )


def _spacing(points: float, *, centred: bool = False, left: float = 0.0) -> str:
    """Lines of an exact height: the chart must meet its rows."""
    lines = element("w:spacing", {"w:before": 0, "w:after": 0, "w:line": round(points * 20), "w:lineRule": "exact"})
    indent = element("w:ind", {"w:left": twips(left)}) if left else ""
    return element("w:pPr", lines, indent, element("w:jc", {"w:val": "center"}) if centred else "")


def _size(points: float, *, bold: bool = False, italic: bool = False, struck: bool = False) -> str:
    looks = {"w:b": bold, "w:i": italic, "w:strike": struck}
    return run_properties(round(points * 2), *(element(name) for name, wanted in looks.items() if wanted))


def _footer(regulation: Regulation) -> str:
    tab = element("w:tabs", element("w:tab", {"w:val": "right", "w:pos": twips(_WIDTH)}))
    note = words(
        f"Bagan alur digambar kembali dari aturan {(regulation.daerah or regulation).id}; bukan salinan resmi."
    )
    page = words("Halaman ") + field_run("PAGE", "1") + words(" dari ") + field_run("NUMPAGES", "1")
    return paragraph("Kaki", run=note + TAB + page, look=tab)


def _body(of: Lampiran) -> Iterator[str]:
    number = 0
    for sheet in of.sheets:
        for position, page in enumerate(sheet.pages):
            yield from _opening(of, sheet, position, first=number == 0)
            number += 1
            drawn = anchored(page.drawing, (_MARGINS[3], _ANCHOR), number, f"Bagan alur {sheet.table.sop.judul}")
            yield paragraph("Jangkar", run=drawn)
            yield grid(sheet.widths, [*_head(sheet), *_rows(sheet, page.rows)])
    yield from legend(number + 1, (_MARGINS[3], _ANCHOR), _TITLE_AFTER, law=bool(of.national.points))
    yield paragraph("Jangkar")


def _opening(of: Lampiran, sheet: Sheet, position: int, *, first: bool) -> Iterator[str]:
    title = sheet.table.sop.judul
    if position:
        yield paragraph("Sambungan", f"{title} (lanjutan)", breaks=True)
        return
    if first:
        lines = _enclosure(of.national.regulation)
        yield from (paragraph("Lampiran", line, after=_ENCLOSURE_AFTER * (line is lines[-1])) for line in lines)
    titles = _titles(title)
    for line in titles:
        yield paragraph(
            "Judul", line, breaks=not first and line is titles[0], after=_TITLE_AFTER * (line is titles[-1])
        )


def _enclosure(regulation: Regulation) -> list[str]:
    """The lines at the head of the Lampiran, from the regulation's title."""
    parts = _TITLE.fullmatch(regulation.amended_title)
    if parts is None:
        return ["LAMPIRAN", *wrapped(regulation.amended_title.upper(), (_WIDTH - _ENCLOSURE_LEFT) * 0.96, 10)]
    about = wrapped(parts[3].upper(), (_WIDTH - _ENCLOSURE_LEFT) * 0.96, 10)
    return ["LAMPIRAN", parts[1].upper(), parts[2].upper(), "TENTANG", *about]


def _titles(title: str) -> list[str]:
    """A title breaks behind "(SOP)", as it is printed."""
    head, mark, rest = title.partition("(SOP) ")
    return [(head + mark).strip(), rest] if mark else [title]


def _head(sheet: Sheet) -> Iterator[str]:
    head, widths = sheet.table.head, sheet.widths
    tall = [part.column for part in head.rows[0] if part.rows > 1]
    for number, row in enumerate(head.rows):
        cells = {
            part.column: cell(
                sum(widths[part.column : part.column + part.columns]),
                paragraph("Kepala", part.text),
                columns=part.columns,
                merge="restart" if part.rows > 1 else "",
                fill=GREY,
            )
            for part in row
        }
        if number:
            empty = paragraph("Kepala")
            cells |= {column: cell(widths[column], empty, merge="continue", fill=GREY) for column in tall}
        margin = _margin(sheet, _head_margin(sheet) if not number else "")
        yield table_row(sheet.head[number], [*(cells[column] for column in sorted(cells)), *margin], head=True)
    if head.numbers:
        cells = {n: cell(widths[n], paragraph("Nomor", text), fill=GREY) for n, text in enumerate(head.numbers)}
        yield table_row(sheet.head[-1], [*cells.values(), *_margin(sheet)], head=True)


def _rows(sheet: Sheet, rows: Sequence[PlacedRow]) -> Iterator[str]:
    widths, lanes = sheet.widths, len(sheet.table.lanes)
    for number, placed in enumerate(rows):
        printed = placed.printed
        joined = number + 1 < len(rows) and rows[number + 1].printed.shared
        merge = "continue" if printed.shared and number else "restart" if joined or printed.shared else ""
        struck = "Dicabut" if printed.ended else ""
        cells = [
            cell(widths[0], paragraph(f"SelTengah{struck}", printed.number), fill=_fill(printed, ())),
            cell(widths[1], _lines(printed.charted, f"Sel{struck}"), fill=_fill(printed, printed.activity)),
            *(cell(widths[2 + lane], paragraph("Sel"), fill=_fill(printed, ())) for lane in range(lanes)),
        ]
        columns = range(2 + lanes, sheet.table.columns)
        for column, lines in zip(columns, printed.quality, strict=False):
            style = "SelTengah" if column == columns[1] else "Sel"
            content = paragraph("Sel") if merge == "continue" else _lines(lines, f"{style}{struck}")
            cells.append(cell(widths[column], content, merge=merge, fill=_fill(printed, lines)))
        runs = (linked(words(aside.text), aside.link) if aside.link else words(aside.text) for aside in printed.asides)
        notes = (paragraph("Tepi", run=run) for run in runs)
        yield table_row(placed.height, [*cells, *_margin(sheet, "".join(notes))])


def _fill(row: PrintedRow, lines: Sequence[Line]) -> str:
    """The shade of a cell whose row another law has ended, or from whose words it departs."""
    return ENDED if row.ended else DEPARTED if row.departed(lines) else ""


def _head_margin(sheet: Sheet) -> str:
    is_amended = any(not aside.link for row in sheet.table.rows for aside in row.asides)
    return paragraph("Tepi", run=words("Catatan" if is_amended else "Hukum nasional", element("w:b")))


def _margin(sheet: Sheet, content: str = "") -> Iterator[str]:
    """The cell beside a row where anything stands in the margin of its table."""
    if len(sheet.widths) > sheet.table.columns:
        yield cell(sheet.widths[-1], content or paragraph("Tepi"), outside=True)


def _lines(lines: Sequence[Line], style: str) -> str:
    return "".join(_marked(line, style) for line in lines) or paragraph(style)


def _marked(line: Line, style: str) -> str:
    if not line.marker:
        return paragraph(style, line.text)
    hang = element("w:ind", {"w:left": twips(MARKER), "w:hanging": twips(MARKER)})
    return paragraph(style, run=words(line.marker) + TAB + words(line.text), look=hang)
