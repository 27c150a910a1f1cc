"""A regulation in pieces, to be laid beside those of another version: what each says, on what ground, and its parts."""

from __future__ import annotations

import ast
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final

from attrs import asdict, field, frozen, has

from pbj_rules.engine.explanation.cases import basis_in_short
from pbj_rules.engine.explanation.facts import describe_calculation, describe_cells, possible_answers
from pbj_rules.engine.explanation.rules import RuleTeller, format_items
from pbj_rules.engine.language.python import Writer
from pbj_rules.engine.language.saying import say_value
from pbj_rules.engine.language.tree import Condition, Symbol, list_nodes
from pbj_rules.engine.regulation.checks import Check, Severity
from pbj_rules.engine.regulation.citations import Basis, Citation
from pbj_rules.engine.regulation.decisions import Branch, Decision
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.engine.regulation.tables import Row, Transition
from pbj_rules.engine.regulation.vocabulary import Anomaly, Collection, Fact, Parameter

__all__ = ["Piece", "PieceTeller"]

_WRITER: Final = Writer()


@frozen
class Piece:
    """Something that a regulation says.

    ``jenis``, ``id``: what it is among those beside it; ``hal``: what people call it. ``key``: what makes it another
    when it changes; names and numbers that are pieces themselves are left out. ``follows``: that it rests on the words
    of such a number. ``more``: what else can tell it from another. ``baris``: the rows that use it, as both versions
    call them.
    """

    jenis: str
    id: str
    hal: str
    words: str
    key: Any
    citation: Citation | None = None
    follows: bool = False
    more: str = ""
    baris: tuple[str, ...] = ()
    parts: tuple[Piece, ...] = field(default=(), kw_only=True)

    def differs(self, other: Piece) -> bool:
        """Whether it says something else, or on another ground, its parts aside."""
        same_ground = self.follows or other.follows or _ground(self.citation) == _ground(other.citation)
        return self.key != other.key or not same_ground

    @property
    def name(self) -> tuple[str, str]:
        return self.jenis, self.id

    @property
    def said(self) -> str:
        """Its words, and those that it rests on."""
        quote = self.citation.kutipan if self.citation is not None and self.citation.is_verbatim else ""
        return "\n".join(filter(None, (self.words, quote and f"“{quote}”")))

    @property
    def in_full(self) -> str:
        """The same with what else can tell it from another: how surely the text says so, and how it was read."""
        cited = self.citation
        basis = ": ".join(filter(None, (basis_in_short(cited), cited.penjelasan))) if cited is not None else ""
        return "\n".join(filter(None, (self.said, self.more, basis)))

    @property
    def whole(self) -> Iterator[str]:
        """What it says and what all its parts say."""
        yield self.said
        for part in self.parts:
            first, *rest = part.whole
            lead = "" if part.hal == self.words else f"{part.hal}: "
            yield from (f"{lead}{first}", *rest) if first else rest

    @property
    def citations(self) -> Iterator[Citation]:
        """What it and its parts rest on."""
        if self.citation is not None:
            yield self.citation
        for part in self.parts:
            yield from part.citations


@frozen
class PieceTeller:
    """Says the pieces of a regulation.

    ``now``: what another version calls a row, where it calls it otherwise.
    """

    regulation: Regulation
    now: Mapping[str, str]

    @property
    def teller(self) -> RuleTeller:
        return RuleTeller(self.regulation)

    def sops(self) -> Iterator[Piece]:
        for sop in self.regulation.sop.values():
            heads = ", ".join(title for title, _ in sop.kolom)
            parts = (
                _text("judul", "Judul", sop.judul),
                _text("pasal", "Pasal", sop.pasal),
                _text("kolom", "Kolom pelaksana", heads),
            )
            yield Piece("SOP", sop.id, "SOP", f"{len(sop.baris)} baris", None, parts=parts)

    def row(self, row: Row, named: Iterable[Piece] = ()) -> Piece:
        """A row with its rules. ``named``: what has a name of its own and is told there, readings last."""
        named = tuple(named)
        parts = (
            *self.performer(row),
            _text("kelengkapan", "Kelengkapan", format_items(row.kelengkapan)),
            _text("waktu", "Waktu", row.waktu),
            _text("output", "Output", format_items(row.output)),
            _text("keterangan", "Keterangan", row.keterangan),
            *(piece for piece in named if piece.jenis != "anomali"),
            *map(self.decision, row.keputusan),
            *self.rules(row),
            *(piece for piece in named if piece.jenis == "anomali"),
        )
        return Piece("baris", self.target(row.id), "Uraian kegiatan", row.kegiatan, row.kegiatan, parts=parts)

    def performer(self, row: Row) -> Iterator[Piece]:
        who = row.pelaksana
        if who is not None:
            words = " ".join(filter(None, (f"{self.teller.performers(who)}.", who.alasan)))
            yield Piece("pelaksana", "", "Pelaksana", words, who)

    def decision(self, decision: Decision) -> Piece:
        branches = tuple(self.branch(branch, decision.judul) for branch in decision.cabang)
        words = decision.judul
        if decision.is_ordered:  # then the order of its branches is a rule too
            words += f"; cabang pertama yang berlaku dari {', '.join(branch.nilai for branch in decision.cabang)}"
        return Piece("keputusan", decision.id, "Keputusan", words, words, parts=branches)

    def branch(self, branch: Branch, title: str) -> Piece:
        """A branch; one that rests on what a law says of a number that it reads follows that number."""
        numbers = self.regulation.parameter.values()
        follows = branch.citation.sumber is not None and any(one.citation == branch.citation for one in numbers)
        follows |= branch.citation.setelan is not None and branch.citation.setelan.jenis == "parameter"
        results = tuple((name, _spell(term)) for name, term in branch.hasil.items())
        key = (_code(branch.written), branch.nilai, self.target(branch.lanjut), branch.status, results)
        words = "".join(span.text for span in self.teller.outcome(branch)) + "."
        return Piece("aturan", branch.aturan, title, words, key, branch.citation, follows)

    def rules(self, row: Row) -> Iterator[Piece]:
        """What a row does besides deciding."""
        for call in row.panggil:
            yield Piece("panggil", call.sop, "SOP rinci", str(self.teller.call(call)), _code(call.jika))
        for paper in row.dokumen:
            key = (_code(paper.jika), paper.salinan_dari and self.target(paper.salinan_dari))
            _, *said = self.teller.paper(paper)  # what it is called stands before it
            words = "".join(span.text for span in said) + "."
            yield Piece("naskah", paper.id, "Naskah", words, key, paper.citation)
        if row.status is not None:
            yield _text("status", "Status kasus", row.status)
        if not row.keputusan:
            yield self.onward(row.lanjut)

    def onward(self, to: Transition | None) -> Piece:
        """Where a row leads that decides nothing; what follows the table goes with it."""
        if to is None:
            return _text("lanjut", "Baris berikut", "Alur berakhir.")
        words = f"Lanjut ke {self.teller.place(to.baris).text}"
        if to.dasar is Basis.ORDER:
            return Piece("lanjut", "", "Baris berikut", f"{words}, menurut urutan tabel.", to.dasar)
        return Piece("lanjut", "", "Baris berikut", f"{words}.", self.target(to.baris), to)

    def target(self, row: str) -> str:
        """What a row is called in both versions."""
        return self.now.get(row, row)

    def names(self) -> Iterator[Piece]:
        """What the whole regulation knows by one name."""
        yield from map(self.number, self.regulation.parameter.values())
        yield from map(self.question, self.regulation.fakta.values())
        yield from map(self.describe_list, self.regulation.rule_lists.values())
        yield from map(self.reading, self.regulation.anomali.values())
        yield from map(self.describe_check, self.regulation.pemeriksaan.values())
        for role in self.regulation.peran.values():
            yield Piece("peran", role.id, "Sebutan peran", role.nama, role.nama)
        for paper in self.regulation.dokumen.values():
            yield Piece("dokumen", paper.id, "Judul naskah", paper.judul, (paper.judul, paper.templat))

    def number(self, one: Parameter) -> Piece:
        unit = "" if one.satuan == "rupiah" else f" {one.satuan}"
        words = f"{one.judul}: {say_value(one.nilai, one.type.kind)}{unit}."
        key = (words, one.minimum)
        return Piece("parameter", one.id, "Angka", words, key, one.citation, baris=self.targets(one.baris))

    def describe_check(self, check: Check) -> Piece:
        effect = "menahan naskah final" if check.tingkat is Severity.WRONG else "hanya bertanya"
        setting = self.regulation.setelan.get(("pemeriksaan", check.id))
        words, conditions = f"{check.id}: {check.tingkat} ({effect}).", "\n".join(one.bila for one in check.temuan)
        cited = setting.cite() if setting is not None else None
        return Piece("pemeriksaan", check.id, "Pemeriksaan", words, (words, conditions), cited, more=conditions)

    def describe_list(self, listed: Collection) -> Piece:
        assert listed.made is not None
        lines = []
        for written, row in zip(listed.rows, listed.made.rows, strict=True):
            condition = "selalu" if written.jika is None else f"jika {self.teller.said(written.jika)}"
            lines.append(f"{describe_cells(listed, row, self.teller.settings)}: {condition}")
        words = f"{listed.judul}: {'; '.join(lines)}."
        return Piece("koleksi", listed.id, "Daftar", words, (listed.judul, _spell(listed.made)))

    def question(self, fact: Fact) -> Piece:
        derived = fact.derivation
        said = [fact.pertanyaan, f"Jawaban: {possible_answers(fact)}."]
        if fact.calculation is not None:
            said = [f"Dihitung: {fact.judul}, {describe_calculation(fact, self.teller.settings)}."]
            key: tuple[object, ...] = (fact.judul, fact.tipe, _spell(fact.calculation))
            return Piece(
                "fakta", fact.id, "Hitungan", said[0], key, fact.turunan_citation, baris=self.targets(fact.baris)
            )
        if derived is not None and derived.jika is not None:
            lead = "Bila tidak dijawab" if fact.turunan is not None else "Disimpulkan"
            said.append(f"{lead}: ya, jika {self.teller.said(derived.jika)}.")
        key = (fact.judul, *said[:2], fact.wajib, derived and _code(derived.jika))
        citation = derived.citation if derived is not None else None
        return Piece("fakta", fact.id, "Pertanyaan", " ".join(said), key, citation, baris=self.targets(fact.baris))

    def reading(self, one: Anomaly) -> Piece:
        more = f"{one.catatan} Bacaan lain: {one.alternatif}"
        rows = self.targets(one.baris)
        return Piece("anomali", one.id, f"Bacaan {one.id}", one.bacaan, (one.bacaan, more), more=more, baris=rows)

    def targets(self, rows: Iterable[str]) -> tuple[str, ...]:
        return tuple(map(self.target, rows))


def _text(kind: str, title: str, words: str) -> Piece:
    return Piece(kind, "", title, words, words)


def _code(tree: Condition | None) -> str:
    """What is tested, whatever its names are called in words."""
    return ast.dump(_WRITER.condition(tree)) if tree is not None else ""


def _spell(tree: object) -> tuple[object, ...]:
    """What is calculated, whatever its names are called in words."""
    spelt: list[object] = []
    for node in list_nodes(tree):
        words = [value for value in asdict(node, recurse=False).values() if not _is_tree(value)]
        spelt.append(node.name if isinstance(node, Symbol) else (type(node).__name__, *words))
    return tuple(spelt)


def _is_tree(value: object) -> bool:
    return has(type(value)) or (isinstance(value, tuple) and any(map(_is_tree, value)))


def _ground(of: Citation | None) -> tuple[Any, ...]:
    """What a piece rests on. How a law is paraphrased is no part of it: its words are."""
    if of is None:
        return ()
    return of.dasar, of.kutipan, of.anomali, "" if of.sumber and of.penjelasan == of.sumber.isi else of.penjelasan
