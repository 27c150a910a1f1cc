"""What rules rest on: words of the regulation or of a law that lies over it, and how they were read."""

from __future__ import annotations

import enum
from datetime import date
from typing import Final

from attrs import evolve, field

from pbj_rules.engine.regulation.known import ID, NAME, Named
from pbj_rules.inputs.declarations import Made, Position, beside, key, locate
from pbj_rules.inputs.shapes import Choice, Day, Place, Text, TupleOf
from pbj_rules.runtime.records import frozen
from pbj_rules.values.formatting import tanggal_panjang
from pbj_rules.values.number_words import find_numbers

WORDS: Final = Text(longest=3000)
ANOMALY: Final = Text(pattern=r"AN-[0-9]{2,4}", meaning="id anomali, mis. AN-01")
ANOMALIES: Final = TupleOf(Named("anomali", ANOMALY))
OVERRIDE: Final = Named("pengecualian", ID, lambda known, name: known.names["pengecualian"][name])


def name_own_file(name: str) -> str:
    """Return what a rule of an undated file cites if it quotes nothing."""
    return f"Aturan dalam {name}"


class Basis(enum.StrEnum):
    """What a conclusion rests on (contract: ``dasar``)."""

    TEXT = "tersurat"
    INTERPRETATION = "tafsir"
    LOCAL_SETTING = "setelan-lokal"
    ORDER = "urutan"  # the next row of the table, where the text says nothing else


BASIS: Final = Choice(("tersurat", "tafsir", "setelan-lokal"), Basis)


@frozen(kw_only=True)
class Validity:
    """When a regulation is in force, both days included, and what says so.

    ``sampai`` None: no end is known. ``pengganti``: the regulation that follows on it.
    """

    regulasi: str
    sejak: date
    menurut: str = ""
    sampai: date | None = None
    pengganti: str = ""


@frozen(kw_only=True)
class Passage:
    """Words of a regulation, verbatim, and where they stand: a row id, or an article."""

    tempat: str = key(WORDS, "baris sop/label, atau judul dalam naskah.txt, mis. Pasal 51 ayat (2) huruf b")
    kutipan: str = key(WORDS, "kata-katanya, persis")


@frozen(kw_only=True)
class Article(Passage):
    """Words of a law. ``regulasi``: the layer in whose text they stand, under each of the headings ``judul``.

    ``pasal``: the place as people cite it.
    """

    regulasi: str
    judul: tuple[str, ...]
    pasal: str


@frozen(kw_only=True)
class OlderLaw:
    """The date that keeps older law for a case which asks for the law in force: where it lies before this one.

    ``sop``: those that come after that date, so that their cases wait for it; others may give it.
    """

    fakta: str = key(NAME, "fakta berjenis tanggal")
    sop: tuple[str, ...] = key(TupleOf(ID), "SOP yang mulai sesudah tanggal itu: kasusnya menunggu jawabannya", ())


@frozen(kw_only=True)
class Override:
    """A point on which a layer departs from the regulation that it lies on, with the words of both.

    ``menurut``: the law's own words, the deciding ones first; ``isi`` says them in ours. ``teks``: what is departed
    from, None where the regulation is silent. ``mengubah``: what it changes, each thing by its name; empty where the
    point is only noted, as ``keterangan`` explains.
    """

    id: str = key(ID)
    pokok: str = key(WORDS, "pokok yang diatur berbeda")
    sifat: str = key(Choice(("bertentangan", "melengkapi")), "berbeda dari yang tertulis, atau mengisi yang terbuka")
    menurut: tuple[Article, ...] = key(TupleOf(Made(Passage), 1), "kata-kata hukumnya, yang menentukan lebih dulu")
    isi: str = key(WORDS, "isinya dalam kata-kata sendiri")
    teks: Passage | None = key(Made(Passage), "yang disimpangi, persis; tanpa ini SOP tidak mengaturnya", None)
    keterangan: str = key(WORDS, "catatan; wajib bila tidak mengubah apa pun", "")
    dasar: Basis = key(
        Choice(("tersurat", "tafsir"), Basis), "tersurat, atau tafsir yang menyebut anomalinya", Basis.TEXT
    )
    anomali: tuple[str, ...] = key(ANOMALIES, "anomali dalam daftar yang menyangkut pokok ini", ())
    peralihan: OlderLaw | None = key(Made(OlderLaw), "pasal peralihan yang mempertahankan hukum di bawahnya", None)
    mengubah: tuple[str, ...] = field(default=())

    def article(self, quote: str) -> Article:
        """The words of the law that a rule of this point rests on: those that it quotes, or the deciding ones."""
        return next((article for article in self.menurut if quote in article.kutipan), self.menurut[0])


@frozen(kw_only=True)
class Ended:
    """A point of a layer beneath that a later law ends, with the words that do."""

    id: str = key(ID, "pokok lapisan di bawahnya")
    menurut: tuple[Article, ...] = key(TupleOf(Made(Passage), 1), "kata-kata hukum yang mengakhirinya")
    isi: str = key(WORDS, "mengapa pokok itu berakhir, dengan kata-kata sendiri")


@frozen(kw_only=True)
class AmendingAct:
    """The heading of an amendment's file.

    ``texts``: all that the file says. ``baris``: the rows that it writes. ``is_enacted``: it stands in the folder of
    the regulation itself, and not among an office's changes to it.
    """

    sejak: date = key(Day(), "hari pertama; kasus yang lebih awal tetap mengikuti aturan lama")
    sampai: date | None = key(Day(), "hari terakhir; kasus sesudahnya mengikuti aturan tanpa perubahan ini", None)
    dasar_hukum: str = key(Text(longest=1000), "pasal dan peraturan yang mengubah")
    kutipan: str = key(WORDS, "kata-katanya, untuk butir yang tidak mengutip sendiri", "")
    file: str | None = beside(lambda _, place: place.file)
    texts: tuple[str, ...] = field(default=())
    written_at: Position = locate("sampai")
    baris: tuple[str, ...] = field(default=())
    is_enacted: bool = field(default=False)

    def is_in_force(self, day: date) -> bool:
        return self.sejak <= day <= (self.sampai or date.max)


@frozen
class Setting:
    """A change to a ``parameter``, a ``tenggat``, a ``pemeriksaan`` or a branch (``aturan``).

    ``is_quoted``: its entry has a quotation. ``kutipan``: the words of its legal basis. ``sop``: that of a branch.
    """

    jenis: str
    id: str
    sejak: date | None = None
    dasar_hukum: str = ""
    is_quoted: bool = False
    hanya_daerah: bool = field(default=False, kw_only=True)  # not applied under a national layer
    sampai: date | None = field(default=None, kw_only=True)
    sop: str = ""
    file: str | None = field(default=None, eq=False)
    line: int | None = field(default=None, eq=False)
    kutipan: str = ""
    is_enacted: bool = False

    @property
    def is_formal(self) -> bool:
        """Whether it states a date or a legal basis."""
        return bool(self.sejak or self.sampai or self.dasar_hukum)

    def is_in_force(self, day: date) -> bool:
        return (self.sejak or date.min) <= day <= (self.sampai or date.max)

    @property
    def sumber(self) -> str:
        """How it is cited in place of an article."""
        return self.dasar_hukum or self.signature

    @property
    def signature(self) -> str:
        """Its basis and date, as the digests of stored packages have them."""
        since = f" sejak {tanggal_panjang(self.sejak)}" if self.sejak else ""
        since += f" sampai {tanggal_panjang(self.sampai)}" if self.sampai else ""
        return f"{self.dasar_hukum} (setelan kantor{since})" if self.dasar_hukum else f"setelan kantor{since}"

    def cite(self, before: Citation | None = None, content: str = "") -> Citation:
        """Return the citation of a rule under this setting. The quotation ``before`` stays unless it may contradict."""
        words = f"{content or 'Ditetapkan'} menurut {self.sumber}."
        basis = Basis.TEXT if self.is_enacted else Basis.LOCAL_SETTING
        if self.kutipan:
            position = (self.file, self.line)
            return Citation(dasar=basis, kutipan=self.kutipan, penjelasan=words, setelan=self, written_at=position)
        if before is None or before.sumber or self.dasar_hukum or (not self.is_quoted and find_numbers(before.kutipan)):
            quote = before.kutipan if before else ""
            return Citation(dasar=basis, kutipan=words, penjelasan=words, setelan=self, displaced=quote)
        return evolve(before, dasar=Basis.LOCAL_SETTING, penjelasan=words, setelan=self)

    def replace(self, before: Citation, content: str = "") -> Citation:
        """Return the citation of the changed entry itself, which keeps the grounds that the office wrote for it."""
        if self.is_quoted and not self.is_formal:
            return before
        cited = self.cite(before, content)
        if self.kutipan and before.anomali:
            cited = evolve(cited, anomali=before.anomali, dasar=before.dasar if self.is_enacted else cited.dasar)
        return evolve(cited, penjelasan=f"{cited.penjelasan} {before.penjelasan}".strip())


@frozen(kw_only=True)
class Citation:
    """Why a rule may conclude what it concludes; no rule exists without one.

    ``kutipan`` is the regulation's own words; an interpretation names its anomalies and says, in
    ``penjelasan``, how the text was read. ``sumber``: the override of a layer whose words these are, in
    place of the regulation's. ``setelan``: the office's change that it rests on.
    """

    dasar: Basis = key(
        BASIS,
        "tafsir bila dibaca demikian, dengan anomalinya; tanpa ini tersurat: ada dalam teks",
        Basis.TEXT,
    )
    kutipan: str = key(WORDS, "kata-kata peraturan, persis")
    anomali: tuple[str, ...] = key(ANOMALIES, "anomali yang dibaca (wajib untuk tafsir)", ())
    penjelasan: str = key(WORDS, "alasan tafsir, satu kalimat", "")
    sumber: Override | None = key(OVERRIDE, "pengecualian yang menetapkannya; hanya ditulis oleh lapisan", None)
    setelan: Setting | None = field(default=None)
    written_at: Position = locate("kutipan")
    displaced: str = field(default="")  # the regulation's words, where `kutipan` states a setting

    @property
    def is_verbatim(self) -> bool:
        """Whether ``kutipan`` comes from a text, rather than stating an office's setting."""
        return self.setelan is None or bool(self.setelan.kutipan) or self.setelan.sumber not in self.kutipan

    def check(self, at: Place) -> None:
        if self.dasar is Basis.INTERPRETATION and not (self.anomali and self.penjelasan):
            at.note("tafsir tanpa anomali atau penjelasan", "", "sebutkan `anomali:` dan `penjelasan:`")
        if self.dasar is Basis.TEXT and self.anomali:
            at.note("yang tersurat tidak membaca anomali", "", "hapus `anomali:` atau tulis `dasar: tafsir`")
