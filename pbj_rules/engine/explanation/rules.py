"""What the rules do at a row, in plain sentences: who, what is decided and why, which papers, where to."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator
from typing import Final

from attrs import evolve, frozen

from pbj_rules.engine.explanation.facts import describe_calculation
from pbj_rules.engine.explanation.paragraphs import Look, Paragraph, Span, Style, anchor_of, join_spans, plain
from pbj_rules.engine.language.check_saying import say_calculation
from pbj_rules.engine.language.saying import say
from pbj_rules.engine.language.statements import Expression, Statement
from pbj_rules.engine.language.tree import Condition, Source, Symbol, Term
from pbj_rules.engine.regulation.citations import Article, Basis, Citation
from pbj_rules.engine.regulation.decisions import Branch, Decision
from pbj_rules.engine.regulation.known import END
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Call, Item, Performer, Row, RowDocument
from pbj_rules.values.formatting import rangkai
from pbj_rules.values.money import Money

__all__ = ["RuleTeller", "activity_in_short", "article_link", "format_items", "how_known", "law_anchor", "short_title"]

_FEW: Final = 3  # words that are too few to know an activity by


def short_title(title: str) -> str:
    """An SOP's title inside a sentence.

    >>> short_title("STANDAR OPERASIONAL PROSEDUR (SOP) PELAKSANAAN KONTRAK")
    'SOP PELAKSANAAN KONTRAK'
    """
    return re.sub(r"^.*\(SOP\) ", "SOP ", title)


@frozen
class RuleTeller:
    """Tells the rules of a regulation's rows."""

    regulation: Regulation

    def row(self, row: Row) -> Iterator[Paragraph]:
        """Who does a row, then its rules."""
        if row.pelaksana is not None:
            doubt = (Span(" "), Span("BELUM PASTI", Look.READ)) if row.pelaksana.ragu else ()
            yield Paragraph((Span("Pelaksana: "), Span(self.performers(row.pelaksana), Look.STRONG), *doubt, Span(".")))
            known, reason = how_known(row.pelaksana).capitalize(), row.pelaksana.alasan.rstrip(".")
            yield plain(f"{known}: {reason}." if reason else f"{known}.", Style.NOTE)
        elif row.jenis == "mulai":
            yield plain("Alur dimulai.")
        yield from self.rules(row)

    def rules(self, row: Row) -> Iterator[Paragraph]:
        """What is decided at a row, what it runs and makes, and where it leads."""
        if row.menurut is not None:
            yield Paragraph((Span("Dasar: "), *self.basis(row.menurut)))
            yield from self.grounds(row.menurut)
        for decision in row.keputusan:
            yield from self.decision(decision)
        decided = {symbol for decision in row.keputusan for symbol in decision.fakta}
        yield from self.facts([one for one in self.regulation.list_gate_facts(row) if one not in decided])
        yield from map(self.call, row.panggil)
        for document in row.dokumen:
            yield from self.document(document)
        if row.status is not None:
            yield Paragraph((Span("Kasus berstatus "), Span(row.status, Look.STRONG), Span(".")))
        yield from self.onward(row)
        if row.anomali:
            yield Paragraph((Span("Catatan atas baris ini: "), *self.anomalies(row.anomali), Span(".")), Style.NOTE)

    def performers(self, of: Performer) -> str:
        """Who does a row, and who takes part or might do it, too."""
        roles = self.regulation.peran  # rules that are only surveyed may name others
        first, *others = (roles[role].nama if role in roles else role for role in (of.peran, *of.juga))
        return f"{first}; turut atau mungkin juga {rangkai(others)}" if others else first

    def decision(self, decision: Decision) -> Iterator[Paragraph]:
        yield Paragraph((Span(f"Keputusan: {decision.judul}.", Look.STRONG),))
        yield from self.facts(decision.fakta)
        if decision.is_ordered:
            yield plain("Yang dipakai adalah cabang pertama yang berlaku.")
        told = ""
        for branch in decision.cabang:
            citation = branch.citation
            if citation.sumber is not None and citation.penjelasan == told:
                citation = evolve(citation, penjelasan="")  # what a law says of several branches is told once
            yield from self.branch(evolve(branch, citation=citation))
            told = branch.citation.penjelasan

    def facts(self, symbols: Collection[Symbol]) -> Iterator[Paragraph]:
        """What is asked for these names, and what is inferred from that."""
        asked, known = self.regulation.list_asked(symbols), self.regulation.fakta
        for fact in (known[one.name] for one in self.regulation.with_inputs(symbols) if one.name in known):
            if fact.symbol in asked and fact.asal is not Source.APPLICANT and fact.calculation is None:
                yield plain(f"Ditanyakan: {fact.pertanyaan}")
            if fact.turunan is not None:
                yield plain(f"Bila tidak dijawab, jawabannya ya jika {self.said(fact.turunan)}.", Style.NOTE)
            elif fact.is_derived and fact.turunan_citation is not None:
                if fact.condition is not None:
                    words = f"Disimpulkan: {fact.judul}, jika {self.said(fact.condition)}. "
                else:
                    words = f"Dihitung: {fact.judul}, {describe_calculation(fact, self.settings)}. "
                yield Paragraph((Span(words), *self.basis(fact.turunan_citation)))
                yield from self.grounds(fact.turunan_citation)

    def branch(self, branch: Branch) -> Iterator[Paragraph]:
        yield Paragraph((*self.outcome(branch), Span(". "), *self.basis(branch.citation)), Style.BULLET)
        yield from self.grounds(branch.citation)

    def outcome(self, branch: Branch) -> Iterator[Span]:
        """When a branch holds, and what follows then."""
        yield Span("Selain itu, " if branch.is_otherwise else f"Jika {self.said(branch.written)}, maka ")
        yield Span(branch.nilai, Look.STRONG)
        for name, term in branch.hasil.items():
            yield Span(f", dengan {name.replace('_', ' ')}: {self.say_result(term)}")
        if branch.status is not None:
            yield from (Span(", kasus berstatus "), Span(branch.status, Look.STRONG))
        onward = branch.lanjut != END
        yield from (Span("; lanjut ke "), self.place(branch.lanjut)) if onward else (Span("; alur berakhir"),)

    def call(self, call: Call) -> Paragraph:
        when = f" jika {self.said(call.jika)}" if call.jika is not None else ""
        name = Span(short_title(self.regulation.sop[call.sop].judul), link=anchor_of("sop", call.sop))
        entry = f" mulai baris {call.mulai}" if call.mulai else ""
        return Paragraph((Span("Menjalankan "), name, Span(f"{entry}{when}.")))

    def document(self, document: RowDocument) -> Iterator[Paragraph]:
        yield Paragraph((*self.paper(document), Span(". "), *self.basis(document.citation)))
        if document.citation.dasar is not Basis.TEXT:
            yield from self.grounds(document.citation)

    def paper(self, document: RowDocument) -> Iterator[Span]:
        """Which paper a row makes, and when."""
        yield from (Span("Naskah: "), Span(self.regulation.dokumen[document.id].judul, Look.STRONG))
        if document.jika is not None:
            yield Span(f", jika {self.said(document.jika)}")
        if document.salinan_dari is not None:
            of = Span(document.salinan_dari, link=anchor_of("baris", document.salinan_dari))
            yield from (Span(" (lembar yang sama dengan "), of, Span(")"))

    def onward(self, row: Row) -> Iterator[Paragraph]:
        if row.keputusan:
            return
        if row.lanjut is None:
            yield plain("Alur berakhir.")
            return
        to = [Span("Lanjut ke "), self.place(row.lanjut.baris)]
        if row.lanjut.dasar is Basis.ORDER:
            yield Paragraph((*to, Span(" menurut urutan tabel.")), Style.NOTE)
            return
        yield Paragraph((*to, Span(". "), *self.basis(row.lanjut)))
        yield from self.grounds(row.lanjut)

    def basis(self, citation: Citation) -> Iterator[Span]:
        """The mark of what a rule rests on, and the article of national law that set it."""
        if citation.dasar is Basis.TEXT:
            yield Span("TERSURAT", Look.TEXT)
        else:
            yield Span(citation.dasar.value.upper(), Look.READ)
            yield Span(" ")
            yield from self.anomalies(citation.anomali)
        if citation.sumber is not None:
            yield from (Span(" menurut "), article_link(citation.sumber.article(citation.kutipan)))

    def grounds(self, citation: Citation) -> Iterator[Paragraph]:
        if citation.kutipan and citation.is_verbatim:
            yield plain(f"“{citation.kutipan}”", Style.QUOTE)
        if citation.penjelasan:
            read = citation.dasar is not Basis.TEXT and citation.setelan is None
            lead = Span("Dibaca:", Look.READ) if read else Span("Catatan:", Look.FAINT)
            yield Paragraph((lead, Span(f" {citation.penjelasan}")), Style.QUOTE)

    def anomalies(self, names: tuple[str, ...]) -> tuple[Span, ...]:
        """The names of anomalies, each leading to its entry in the register."""
        return join_spans(Span(name, link=anchor_of("anomali", name)) for name in names)

    def place(self, row_id: str) -> Span:
        """The name of a row of the same table, leading to it."""
        return Span(f"baris\N{NO-BREAK SPACE}{row_id.partition('/')[2]}", link=anchor_of("baris", row_id))

    def said(self, tree: Condition | Term) -> str:
        """In words, every parameter with its value."""
        return say(tree, self.settings)

    def say_result(self, tree: Expression | Statement) -> str:
        """Return a `hasil` in words, likewise."""
        return say_calculation(tree, self.settings)

    @property
    def settings(self) -> dict[str, Money]:
        return {name: parameter.nilai for name, parameter in self.regulation.parameter.items()}


def article_link(article: Article) -> Span:
    """An article as people cite it, leading to its words."""
    return Span(article.pasal, link=law_anchor(article.regulasi, article.judul[0]))


def law_anchor(law: str, heading: str) -> str:
    """Where the words that stand under a heading of a law are printed."""
    return anchor_of("hukum", f"{law} {heading}")


def activity_in_short(row: Row) -> str:
    """What is done at a row without the branches, which its decision says; all of it where little would be left."""
    quotes = [branch.citation.kutipan for decision in row.keputusan for branch in decision.cabang]
    starts = [start for quote in quotes if (start := row.kegiatan.find(quote)) > 0]
    if not starts:
        return row.kegiatan
    short = re.sub(r"[\s:,]*(\b[a-d0-9]+[.)])?\s*$", "", row.kegiatan[: min(starts)])
    return short if len(short.split()) >= _FEW else row.kegiatan


def how_known(performer: Performer) -> str:
    """Whether the text names who does a row, or how sure the inference is."""
    return f"disimpulkan, keyakinan {performer.keyakinan}" if performer.disimpulkan else "tersurat"


def format_items(items: Iterable[Item]) -> str:
    return "; ".join(f"{item.penanda} {item.teks}".strip() for item in items)
