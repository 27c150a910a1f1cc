"""A reviewer's remark, and what was read from one returned file."""

from __future__ import annotations

from typing import Any, Final, Literal

from attrs import asdict, frozen

from pbj_rules.documents.templates.changes import Rewording

__all__ = ["ADDED", "Remark", "Returned", "Source", "State", "shorten"]

State = Literal["terkini", "lama", "paket-lain", "tidak-dikenal", "tidak-dibandingkan"]
ADDED: Final = "butir baru"  # the `rincian` of a table to which accepting adds a row
_KINDS: Final = {
    "komentar": "Komentar",
    "terlacak": "Perubahan terlacak",
    "tak-terlacak": "Perubahan tanpa pelacakan",
    "format": "Perubahan format",
}


@frozen
class Source:
    """What lies beneath some words. ``jenis``: nilai, hitungan, profil, aturan or templat.

    ``tempat``: the path in the case, the row of the SOP, or the template's file. ``rincian``: more, in words.
    """

    jenis: str
    judul: str
    tempat: str = ""
    rincian: str = ""

    def __str__(self) -> str:
        return f"{self.jenis}: {self.judul}" + (f" ({self.rincian})" if self.rincian else "")


@frozen
class Remark:
    """A comment or an edit. ``jenis``: komentar, terlacak, tak-terlacak or format.

    Attributes:
        kutipan: The words that a comment is on, or the paragraph of an edit.
        membalas: The comment that it answers.
        selesai: Whether the word processor shows it as resolved.
        usulan: The new value for the first source, as people type it; empty if none can be taken over.
        formulir: The paper on which that value is filled in; ``acuan`` is its state when the draft was made.
        keterangan: Why there is no ``usulan``, or what accepting it overrides.
        sidik: The same for this remark in every saved copy of its draft.
        ubah_kata: The edit as changes to the template's words in this paper; empty if it cannot be made so.
        di_samping_nilai: The edit leaves the value whole, so its ``usulan`` is taken only on request.
        kerangka: Of a paragraph that it deletes, the template's words, with ``…`` for each value.
    """

    jenis: str
    penulis: str
    letak: str = ""
    teks: str = ""
    kutipan: str = ""
    dahulu: str = ""
    kini: str = ""
    tanggal: str = ""
    naskah: str = ""
    membalas: str = ""
    selesai: bool = False
    sumber: tuple[Source, ...] = ()
    usulan: str = ""
    formulir: str = ""
    acuan: str = ""
    keterangan: str = ""
    sidik: str = ""
    ubah_kata: tuple[Rewording, ...] = ()
    di_samping_nilai: bool = False
    kerangka: str = ""

    @property
    def heading(self) -> str:
        """Its kind and author."""
        kind = "Balasan" if self.membalas else _KINDS[self.jenis]
        if not self.penulis:
            return f"{kind}, penulis tidak tercatat"
        return f"{kind}{', terakhir disimpan' if self.jenis == 'tak-terlacak' else ''} oleh {self.penulis}"

    @property
    def summary(self) -> str:
        """What it says or changes, on one line."""
        if self.teks or not (self.dahulu or self.kini):
            return " ".join(self.teks.split())
        if self.dahulu and self.kini:
            return f"“{self.dahulu}” menjadi “{self.kini}”"
        return f"ditambahkan “{self.kini}”" if self.kini else f"dihapus “{self.dahulu}”"

    @property
    def adds_clause(self) -> bool:
        """Whether its ``usulan`` is one more clause, and no new value."""
        return bool(self.usulan) and self.sumber[0].rincian == ADDED

    @property
    def stays_in_place(self) -> bool:
        """Whether accepting it changes words of its own paper, and no value."""
        return self.di_samping_nilai or (bool(self.ubah_kata) and not self.adds_clause)

    def __str__(self) -> str:
        return f"{self.heading}{f' ({self.letak})' if self.letak else ''}: {self.summary}"

    def to_dict(self) -> dict[str, Any]:
        """Return it as JSON values."""
        return {
            **asdict(self),
            "sumber": [asdict(source) for source in self.sumber],
            "ubah_kata": [*map(asdict, self.ubah_kata)],
        }


@frozen
class Returned:
    """A returned file. ``keadaan``: how it relates to the case; ``peringatan``: what could not be compared or tied."""

    berkas: str
    naskah: str
    judul: str
    kasus: str
    kode: str
    keadaan: State
    catatan: tuple[Remark, ...] = ()
    peringatan: tuple[str, ...] = ()

    def to_dict(self) -> dict[str, Any]:
        """Return it as ``pbj-catatan/1``."""
        lists = {"catatan": [one.to_dict() for one in self.catatan], "peringatan": list(self.peringatan)}
        return {"skema": "pbj-catatan/1", **asdict(self, recurse=False), **lists}


def shorten(text: str, limit: int = 300) -> str:
    """Return a quotation on one line, without its middle if it is long."""
    text = " ".join(text.split())
    if len(text) <= limit:
        return text
    return f"{text[: limit * 2 // 3].rsplit(' ', 1)[0]} … {text[-limit // 3 :].split(' ', 1)[-1]}"
