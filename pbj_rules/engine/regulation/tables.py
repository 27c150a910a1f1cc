"""The tables of the SOPs, row by row: who does what, which papers come of it, and where it goes on."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import pairwise
from typing import Any, Final

from attrs import Factory, evolve, field

from pbj_rules.engine.language.tree import Condition, Symbol, symbols_of
from pbj_rules.engine.regulation.citations import WORDS, Basis, Citation
from pbj_rules.engine.regulation.decisions import STATUSES, Decision, direct_branches
from pbj_rules.engine.regulation.known import CONDITION, END, LABEL, ROW, SHORT, TARGET, Named, Single, note_rows
from pbj_rules.engine.regulation.referrals import Procedure
from pbj_rules.inputs import Node
from pbj_rules.inputs.declarations import Made, Position, beside, inline, key, locate
from pbj_rules.inputs.shapes import INVALID, Choice, Either, Flag, Listed, Place, Shape, Text, TupleOf, Wrapper
from pbj_rules.runtime.records import frozen

PERAN: Final = Named("peran")
DOKUMEN: Final = Named("dokumen")


@frozen(kw_only=True)
class Transition(Citation):
    """Where a row without a decision goes, and why; ``baris`` is a row id (``sop/label``)."""

    baris: str = key(TARGET, "label baris berikut")
    kutipan: str = key(WORDS, "kata-kata peraturan, persis; tafsir boleh tanpa kutipan", "")

    def check(self, at: Place) -> None:
        super().check(at)
        if self.dasar is Basis.TEXT and not self.kutipan:
            at.note("lanjutan tersurat tanpa kutipan", "", "kutip kata-kata peraturan")


@frozen
class _BareTarget(Wrapper):
    """A row's `lanjut` written as a branch writes it: the label alone."""

    shape: Shape = TARGET

    def read(self, node: Node, place: Place) -> Any:
        target = self.shape.read(node, place)
        return target if target is INVALID else Transition(baris=target, dasar=Basis.ORDER)


_TRANSITIONS: Final = (_BareTarget(), Made(Transition))
_ONWARD: Final = Either(lambda node: _TRANSITIONS[isinstance(node.value, dict)], _TRANSITIONS)


@frozen(kw_only=True)
class Call:
    """A detail SOP that a row runs, always or under a condition."""

    sop: str = key(Named("SOP"))
    jika: Condition | None = key(CONDITION, "", None)
    mulai: str = key(LABEL, "label baris tempat SOP itu dimasuki, bila bukan yang pertama", "")

    def check(self, at: Place) -> None:
        if self.sop and self.mulai:
            note_rows((f"{self.sop}/{self.mulai}",), at.at("mulai"))


@frozen(kw_only=True)
class RowDocument:
    """A paper that a row produces. ``salinan_dari``: the row that made the very sheet earlier."""

    id: str = key(DOKUMEN, "id dokumen")
    citation: Citation = inline(Citation, kutipan="")  # without words of its own, those of the row's output
    jika: Condition | None = key(CONDITION, "hanya bila kondisi ini benar", None)
    salinan_dari: str | None = key(ROW, "baris yang membuat lembar yang sama", None)

    def check(self, at: Place) -> None:
        if self.salinan_dari:
            note_rows((self.salinan_dari,), at.at("salinan_dari"))


@frozen
class _OneRole(Wrapper):
    """The role that leads a row. Authors try a list first."""

    shape: Shape = PERAN

    def read(self, node: Node, place: Place) -> Any:
        if isinstance(node.value, list):
            return place.note("`peran` hanya satu", "", "tulis pelaksana lainnya dalam `juga: [...]`")
        return self.shape.read(node, place)


@frozen(kw_only=True)
class Performer:
    """Who does a row. Where the printed mark is lost the actor is inferred, with its reason.

    ``keyakinan``: tersurat where the text itself marks the actor, else how sure the inference is.
    """

    peran: str = key(_OneRole())
    juga: tuple[str, ...] = key(TupleOf(PERAN), "", ())
    keyakinan: str = key(
        Choice(("tersurat", "tinggi", "sedang", "rendah")),
        "tanpa ini tersurat: teks menandai pelakunya; selebihnya seberapa yakin kesimpulannya",
        "tersurat",
    )
    alasan: str = key(WORDS, "mengapa disimpulkan demikian (wajib kecuali tersurat)", "")

    def check(self, at: Place) -> None:
        if self.disimpulkan and not self.alasan:
            at.note("pelaku disimpulkan tanpa alasan", "", "tulis `alasan:`, atau `keyakinan: tersurat`")

    @property
    def disimpulkan(self) -> bool:
        """Whether the actor was inferred."""
        return self.keyakinan != Basis.TEXT.value

    @property
    def ragu(self) -> str:
        """The mark of an inference that is less than sure; nobody may take such an actor for a fact."""
        return {"sedang": "?", "rendah": "??"}.get(self.keyakinan, "")


@frozen(kw_only=True)
class Item:
    """An item of the columns Kelengkapan or Output, verbatim, with the document that it names."""

    teks: str = key(Text(blank=True), "butir sebagaimana tercetak")
    penanda: str = key(Text(blank=True), "penanda butir tercetak", "")
    dokumen: str | None = key(DOKUMEN, "id dokumen yang dinamai butir ini", None)
    bukan_dokumen: str | None = key(WORDS, "kelompok butir yang bukan dokumen", None)


@frozen(eq=False, kw_only=True)
class Row:
    """A row of an SOP table. ``jenis``: mulai, kegiatan, keputusan or selesai.

    What a file leaves out follows: a row goes on to the next, and makes the papers that its output names.
    """

    sop: str = beside(lambda _, place: place.known.sop if place.known is not None else "")
    label: str = key(Single("baris", LABEL), "nomor baris sebagaimana tercetak")
    id: str = field(init=False, default=Factory(lambda row: f"{row.sop}/{row.label}", takes_self=True))
    nomor_tercetak: bool = key(Flag(), "false bila nomor tidak tercetak", True)
    jenis: str = key(Choice(("mulai", "selesai")), "bila baris ini membuka atau menutup alur", "kegiatan")
    kegiatan: str = key(WORDS, "kolom Uraian Kegiatan, verbatim")
    singkat: str = key(WORDS, SHORT, "")
    menurut: Citation | None = key(Made(Citation), "dasar kegiatan yang tidak tercetak dalam tabel", None)
    pelaksana: Performer | None = key(Made(Performer), "pelaksana, dan apakah ia disimpulkan", None)
    kelengkapan: tuple[Item, ...] = key(TupleOf(Made(Item)), "kolom Kelengkapan", ())
    waktu: str = key(WORDS, "kolom Waktu", "")
    output: tuple[Item, ...] = key(TupleOf(Made(Item)), "kolom Output", ())
    tambah_output: tuple[Item, ...] = key(TupleOf(Made(Item)), "butir Output tambahan; naskah lama tetap dibuat", ())
    keterangan: str = key(WORDS, "kolom Keterangan", "")
    anomali: tuple[str, ...] = field(default=())
    keputusan: tuple[Decision, ...] = key(TupleOf(Made(Decision), 1), "keputusan baris ini", ())
    lanjut: Transition | None = key(_ONWARD, "baris berikut, bila bukan baris di bawahnya", None)
    status: str | None = key(Choice(STATUSES), "status yang ditetapkan baris", None)
    panggil: tuple[Call, ...] = key(TupleOf(Made(Call)), "SOP rinci yang dijalankan", ())
    dokumen: tuple[RowDocument, ...] = key(
        TupleOf(Made(RowDocument)), "dokumen yang dihasilkan, semuanya, bila lain dari yang dinamai kolom Output", ()
    )
    file: str = beside(lambda node, place: node.file or place.file)
    line: int = beside(lambda node, _: node.line)
    written_at: Position = locate("label")  # by the last file that changed anything in it
    duration_at: Position = locate("waktu")
    output_at: Position = locate("output")
    papers_at: Position = locate("dokumen")

    def check(self, at: Place) -> Row:
        if self.keputusan and self.jenis != "kegiatan":
            at.at("keputusan").note(f"baris `{self.jenis}` tidak memutuskan apa pun", "", "hapus `jenis:`")
        if self.lanjut and not all(decision.is_occasional for decision in self.keputusan):
            at.at("lanjut").note("baris keputusan berlanjut menurut cabangnya", "", "hapus `lanjut:`")
        if self.keputusan and self.panggil:
            at.at("panggil").note("baris keputusan tidak memanggil SOP lain", "", "pisahkan barisnya")
        return evolve(
            self,
            jenis="keputusan" if self.keputusan else self.jenis,
            anomali=at.known.anomalies.get(self.id, ()),
            output=(*self.output, *self.tambah_output),
            tambah_output=(),
            dokumen=tuple(self._add_papers(tuple(self.papers(at)))),
        )

    def _add_papers(self, papers: tuple[RowDocument, ...]) -> Iterator[RowDocument]:
        yield from papers
        made = {paper.id for paper in papers}
        for item in self.tambah_output:
            if item.dokumen is not None and item.dokumen not in made:
                made.add(item.dokumen)
                yield RowDocument(id=item.dokumen, citation=Citation(kutipan=item.teks))

    def papers(self, at: Place) -> Iterator[RowDocument]:
        """The papers that the row produces, each with the words that name it."""
        named: dict[str, str] = {}
        for item in self.output:
            if item.dokumen is not None:
                named.setdefault(item.dokumen, item.teks)
        if not at.has("dokumen"):
            yield from (
                RowDocument(id=name, citation=self.menurut or Citation(kutipan=words)) for name, words in named.items()
            )
        for number, paper in enumerate(self.dokumen):
            if not paper.citation.kutipan and paper.id not in named:
                message = f"dokumen `{paper.id}` tidak dinamai kolom Output dan tanpa kutipan"
                at.at("dokumen", number).note(message, "", "kutip kata-kata peraturan yang menghasilkannya")
            words = paper.citation.kutipan or named.get(paper.id, "")
            yield evolve(paper, citation=evolve(paper.citation, kutipan=words))

    @property
    def ends(self) -> bool:
        """Whether the row says that the SOP is over, always or by one of its branches."""
        onward = [branch.lanjut for decision in self.keputusan[-1:] for branch in decision.cabang]
        return END in onward or (self.lanjut is not None and self.lanjut.baris == END)

    @property
    def citations(self) -> tuple[Citation, ...]:
        """What the rules of the row rest on."""
        found = [branch.citation for decision in self.keputusan for branch in decision.cabang]
        found += [paper.citation for paper in self.dokumen]
        return (*found, *(one for one in (self.menurut, self.lanjut) if one is not None))

    @property
    def names(self) -> tuple[Symbol, ...]:
        """Every name that the rules of the row read."""
        trees: list[object] = [call.jika for call in self.panggil]
        trees += [paper.jika for paper in self.dokumen]
        for branch in (branch for decision in self.keputusan for branch in decision.cabang):
            trees += (branch.jika, *branch.hasil.values())
        return tuple(dict.fromkeys(symbol for tree in trees if tree is not None for symbol in symbols_of(tree)))


@frozen(kw_only=True)
class Lane:
    """A column of a table: its heading, and the role that it stands for."""

    judul: str = key(WORDS)
    peran: str = key(PERAN)


def _row_name(node: Node, place: Place) -> str:
    """A row is named as everywhere, not by its position."""
    label = node.value.get("label") if isinstance(node.value, dict) else None
    return f"baris {place.known.sop}/{label.value}" if place.known is not None and label is not None else ""


@frozen(eq=False, kw_only=True)
class Sop:
    """One of the SOPs: its table, in printed order."""

    id: str = key(Single("SOP"), "id SOP", name="sop")
    judul: str = key(WORDS)
    singkat: str = key(WORDS, SHORT, "")
    pasal: str = key(WORDS, "pasal yang menetapkannya, bila ada", "")
    prosedur: Procedure | None = key(Made(Procedure), "kasus rujukan yang dijalankan dengan SOP ini", None)
    kolom_keterangan: bool = key(Flag(), "tanpa ini: bila suatu baris mengisinya", False)
    lanes: tuple[Lane, ...] = key(
        TupleOf(Made(Lane), 1), "kolom pelaksana; tanpa ini, satu untuk setiap pelaksana barisnya", (), name="kolom"
    )
    baris: Mapping[str, Row] = key(Listed(Made(Row, named=_row_name), 1, "label"))
    file: str = beside(lambda _, place: place.file)

    def check(self, at: Place) -> Sop:
        """A row that says nothing else goes on to the next of the table."""
        rows = dict(self.baris)
        for row, following in pairwise(self.baris.values()):
            if row.lanjut is None and not row.keputusan and row.jenis != "selesai":
                onward = Transition(baris=following.id, dasar=Basis.ORDER)
                rows[row.label] = evolve(row, lanjut=onward)
        below = [*(row.id for row in self.baris.values()), END][1:]
        for number, row in enumerate(self.baris.values()):
            if row.ends and self.closing is not None:
                remedy = f"lanjutkan ke baris {self.closing.label}"
                at.at("baris", number).note("alur SOP ini berakhir pada baris Selesai yang tercetak", "", remedy)
            if row.lanjut is not None and row.lanjut.baris == END:
                rows[row.label] = evolve(row, lanjut=None)
            if row.keputusan:
                target = row.lanjut.baris if row.lanjut is not None else below[number]
                rows[row.label] = evolve(row, lanjut=None, keputusan=direct_branches(row.keputusan, target))
        noted = at.has("kolom_keterangan") or not any(row.keterangan for row in rows.values())
        lanes = self.lanes or self._list_performers(at)
        return evolve(self, baris=rows, lanes=lanes, kolom_keterangan=self.kolom_keterangan if noted else True)

    def _list_performers(self, at: Place) -> tuple[Lane, ...]:
        """Return a column for each role that its rows name; one nameless column if they name none."""
        known = at.known.names["peran"]
        performers = [row.pelaksana for row in self.baris.values() if row.pelaksana is not None]
        roles = dict.fromkeys(role for performer in performers for role in (performer.peran, *performer.juga))
        lanes = tuple(Lane(judul=known[role].nama, peran=role) for role in roles if role in known)
        return lanes or (Lane(judul="Pelaksana", peran=""),)

    @property
    def sebutan(self) -> str:
        """What it is called, with the article that sets it."""
        return f"{self.judul} ({self.pasal})" if self.pasal else self.judul

    @property
    def kolom(self) -> tuple[tuple[str, str], ...]:
        """The columns of performers: heading and role."""
        return tuple((lane.judul, lane.peran) for lane in self.lanes)

    @property
    def first(self) -> Row:
        return next(iter(self.baris.values()))

    @property
    def last(self) -> Row:
        return tuple(self.baris.values())[-1]

    @property
    def closing(self) -> Row | None:
        """The ``Selesai`` row, where the SOP has one: it closes every path, failed ones too."""
        return self.last if self.last.jenis == "selesai" else None
