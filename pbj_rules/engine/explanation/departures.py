"""Where national law departs from a regulation: each point with the words of both, and the articles quoted."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from itertools import groupby
from typing import Final

from attrs import evolve, frozen

from pbj_rules.engine.analysis.conflicts import Conflict, conflicts
from pbj_rules.engine.explanation.paragraphs import (
    Look,
    Paragraph,
    Span,
    Style,
    Table,
    TableRow,
    anchor_of,
    join_spans,
    plain,
)
from pbj_rules.engine.explanation.rules import article_link, law_anchor, short_title
from pbj_rules.engine.regulation.citations import Ended, Override, Validity
from pbj_rules.engine.regulation.laws import Law, same_words
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row
from pbj_rules.values.formatting import rangkai, tanggal_panjang

__all__ = ["BESIDE", "ENDED", "Departures", "when_in_force", "with_links"]

BESIDE, ENDED = "HUKUM NASIONAL", "TIDAK BERLAKU LAGI"
_DOUBT: Final = re.compile(r"\[\?\]")  # after a word whose letters were hard to read


def when_in_force(validity: Validity) -> str:
    """From when to when a regulation is in force, as far as it is known, in a sentence."""
    said = f"Berlaku sejak {tanggal_panjang(validity.sejak)}"
    return f"{said} sampai {tanggal_panjang(validity.sampai)}." if validity.sampai is not None else f"{said}."


@frozen
class Departures:
    """What versions of national law say otherwise than a regulation, numbered in the order of its rows.

    ``laws``: the texts that they are quoted from.
    """

    regulation: Regulation
    versions: tuple[Regulation, ...] = ()
    laws: tuple[Law, ...] = ()

    @cached_property
    def points(self) -> tuple[Conflict, ...]:
        return conflicts(self.regulation, self.versions)

    @property
    def names(self) -> dict[str, str]:
        """What people call each law."""
        return {law.id: law.sebutan for law in self.laws}

    def periods(self) -> Iterator[str]:
        """Each version, and when it is in force; a guideline with the law that it carries out."""
        for law in self.versions:
            guided = f"{self.names[law.nama]} dengan pedomannya, " if law.nama != law.id else ""
            yield f"{guided}{self.names[law.id]}. {when_in_force(law.keberlakuan[0])}"

    def at(self, row: str) -> Iterator[tuple[int, Conflict]]:
        """The points that concern a row, each with its number."""
        return ((number, point) for number, point in enumerate(self.points, 1) if row in point.baris)

    def ends(self, row: str) -> bool:
        """Whether a row is no longer law."""
        return any(row in point.ditiadakan for point in self.points)

    def beside(self, row: Row) -> Iterator[Paragraph]:
        """What the law says at a row, beyond what the rules there already rest on."""
        applied = {each.sumber.id for each in self.regulation.grounds(row) if each.sumber is not None}
        for number, conflict in self.at(row.id):
            point = conflict.pokok
            if point.id not in applied:
                lead = Span(ENDED if row.id in conflict.ditiadakan else BESIDE, Look.LAW)
                name = Span(f"pokok {number}", link=anchor_of("pengecualian", point.id))
                yield Paragraph((lead, Span(" "), name, Span(", "), article_link(point.menurut[0])))
                yield plain(point.isi, Style.QUOTE)

    def paper(self) -> Iterator[Paragraph | Table]:
        """A paper of its own: every point, and the articles that it quotes."""
        points = f"{len(self.points)} pokok, menurut urutan SOP. Setiap pasal menuju bunyinya di bagian akhir."
        front = (*self.periods(), points)
        told = [with_links(block, self.laws) for block in (*map(plain, front), *self.tables())]
        yield plain("PERBUP DAN HUKUM NASIONAL", Style.TITLE)
        yield plain(self.regulation.judul, Style.SUBTITLE)
        yield from told
        yield plain("Bunyi hukum nasional", Style.CHAPTER)
        yield from self.texts(told)

    def tables(self) -> Iterator[Paragraph | Table]:
        """The points with both texts side by side, a table for each SOP."""
        numbered = enumerate(self.points, 1)
        for sop, found in groupby(numbered, key=lambda each: next(iter(each[1].baris), "").partition("/")[0]):
            title = short_title(self.regulation.sop[sop].judul) if sop else "Di luar baris SOP"
            yield plain(title, Style.SECTION)
            rows = tuple(self.row(number, point) for number, point in found)
            yield Table(("Pokok", "Bunyi Perbup", "Hukum nasional", "Dalam program"), (18, 24, 40, 18), rows)

    def row(self, number: int, of: Conflict) -> TableRow:
        point = of.pokok
        name = [Paragraph((Span(f"{number}. {point.pokok}", Look.STRONG),)), plain(point.sifat, Style.NOTE)]
        rows = (Span(f"baris {row.partition('/')[2]}", link=anchor_of("baris", row)) for row in of.baris)
        name.append(Paragraph(join_spans(rows), Style.NOTE))
        words = (plain(f"“{point.teks.kutipan}”"),) if point.teks is not None else (plain("Tidak mengaturnya."),)
        effect = [plain("Dijalankan bila hukum ini dipilih." if point.mengubah else "Hanya dicatat.")]
        if of.ditiadakan:
            ended = rangkai([row.partition("/")[2] for row in of.baris if row in of.ditiadakan])
            effect.insert(0, Paragraph((Span(ENDED, Look.LAW), Span(f" baris {ended}."))))
        if point.keterangan:
            effect.append(plain(point.keterangan, Style.NOTE))
        cells = (tuple(name), words, tuple(self.national(of)), tuple(effect))
        return TableRow(cells, anchor_of("pengecualian", point.id))

    def national(self, of: Conflict) -> Iterator[Paragraph]:
        """What the law says, in our words and then in its own; versions that say the same are told as one."""
        for _, same in groupby(of.lapisan.items(), key=lambda each: _said(each[1])):
            group = dict(same)
            if len(self.versions) > 1:
                yield Paragraph((Span(rangkai([self.names[law] for law in group]), Look.STRONG),))
            yield from _told(tuple(group.values())[-1])
        for law, ended in of.dicabut.items():
            yield Paragraph((Span(f"{self.names[law]}: berakhir", Look.STRONG),))
            yield from _told(ended)

    def texts(self, told: Iterable[Paragraph | Table]) -> Iterator[Paragraph]:
        """The articles that are quoted, or that what was told leads to: whole, with the way back to their points."""
        yield plain("Pasal yang disebut, utuh; kutipannya tebal. Tanda [?] mengikuti kata yang sulit dibaca.")
        named = {link for block in told for link in links_in(block)}
        quoted: dict[tuple[str, str], list[tuple[int, str]]] = {}
        for number, conflict in enumerate(self.points, 1):
            said: tuple[Override | Ended, ...] = (*conflict.lapisan.values(), *conflict.dicabut.values())
            for article in (article for one in said for article in one.menurut):
                for heading in article.judul:
                    quoted.setdefault((article.regulasi, heading), []).append((number, article.kutipan))
        for law in self.laws:
            shown = [name for name in law.sections if (law.id, name) in quoted or law_anchor(law.id, name) in named]
            if shown:
                yield plain(law.sebutan, Style.SECTION)
                yield from (plain(line, Style.NOTE) for line in law.asal)
            for heading in shown:
                here = quoted.get((law.id, heading), [])
                title = Span(f"{heading} {law.sebutan}", Look.STRONG)
                yield Paragraph((title,), anchor=law_anchor(law.id, heading))
                yield from _lines(law.sections[heading], [quote for _, quote in here])
                if here:
                    yield self.quoting(dict.fromkeys(number for number, _ in here))

    def quoting(self, numbers: Iterable[int]) -> Paragraph:
        """Which points quote an article, each leading to its place."""
        names = ((f"pokok {number}", self.points[number - 1].pokok.id) for number in numbers)
        links = (Span(name, link=anchor_of("pengecualian", point)) for name, point in names)
        return Paragraph((Span("Dikutip pada "), *join_spans(links), Span(".")), Style.NOTE)


def _told(one: Override | Ended) -> Iterator[Paragraph]:
    yield plain(one.isi)
    for article in one.menurut:
        yield Paragraph((article_link(article), Span(f": “{article.kutipan}”")))


def _said(point: Override) -> tuple[str, ...]:
    return (point.isi, *(words for article in point.menurut for words in (article.tempat, article.kutipan)))


def _lines(section: str, quotes: Iterable[str]) -> Iterator[Paragraph]:
    """The lines of a section of a law, what is quoted of them in bold."""
    lines = [" ".join(line.split()) for line in section.split("\n") if line.strip()]
    text = " ".join(lines)
    doubts = {place for mark in _DOUBT.finditer(text) for place in range(*mark.span())}
    places = [place for place in range(len(text)) if place not in doubts]
    compared = "".join(map(text.__getitem__, places))
    bold: set[int] = set()
    for quote in map(same_words, quotes):
        start = compared.find(quote)
        bold.update(places[start : start + len(quote)] if start >= 0 else ())
    first = 0
    for line in lines:
        runs = groupby(range(first, first + len(line)), key=bold.__contains__)
        spans = [("".join(map(text.__getitem__, run)), Look.STRONG if is_bold else Look.PLAIN) for is_bold, run in runs]
        yield Paragraph(tuple(Span(*span) for span in spans), Style.QUOTE)
        first += len(line) + 1


def with_links(block: Paragraph | Table, laws: Sequence[Law]) -> Paragraph | Table:
    """The block, in which every article that is named with its law is a link if the text of the law has it."""
    if not laws:
        return block
    names = {law.sebutan: law for law in laws}
    place = r"Pasal \w+(?: ayat \(\w+\)| angka \w+| huruf \w+)*"
    article = re.compile(f"({place}) ({'|'.join(map(re.escape, names))})")

    def linked(span: Span) -> Iterator[Span]:
        end = 0
        for found in article.finditer(span.text) if not span.link else ():
            law = names[found[2]]
            if law.has(found[1]):
                yield evolve(span, text=span.text[end : found.start()])
                yield Span(found[0], link=law_anchor(law.id, law.headings(found[1])[0]))
                end = found.end()
        yield evolve(span, text=span.text[end:])

    def rewritten(paragraph: Paragraph) -> Paragraph:
        return evolve(paragraph, spans=tuple(part for span in paragraph.spans for part in linked(span)))

    if isinstance(block, Paragraph):
        return rewritten(block)
    rows = (
        evolve(row, cells=tuple(tuple(rewritten(paragraph) for paragraph in cell) for cell in row.cells))
        for row in block.rows
    )
    return evolve(block, rows=tuple(rows))


def links_in(block: Paragraph | Table) -> Iterator[str]:
    """The anchors that a block leads to."""
    cells = [cell for row in block.rows for cell in row.cells] if isinstance(block, Table) else [(block,)]
    return (span.link for cell in cells for paragraph in cell for span in paragraph.spans if span.link)
