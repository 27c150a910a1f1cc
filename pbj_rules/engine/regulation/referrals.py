"""Referrals: the cases that a regulation's SOPs are not written for, and the national SOPs that take them over."""

from __future__ import annotations

from pbj_rules.engine.language.tree import Condition, Kind, Source, symbols_of
from pbj_rules.engine.regulation.citations import WORDS
from pbj_rules.engine.regulation.known import CONDITION, ID, NAME, Named, Single
from pbj_rules.inputs.declarations import key
from pbj_rules.inputs.shapes import Place, TupleOf, nearest
from pbj_rules.runtime.records import frozen

__all__ = ["Procedure", "Referral"]


@frozen(kw_only=True)
class Referral:
    """Hands to national law a case that starts at one of ``sop`` and whose field ``fakta`` is one of ``nilai``."""

    id: str = key(Single("rujukan"))
    sop: tuple[str, ...] = key(TupleOf(ID, 1), "SOP yang tidak ditulis untuk kasus ini, yang utama lebih dulu")
    fakta: str = key(Named("fakta", NAME), "isian kasus berjenis pilihan")
    nilai: tuple[str, ...] = key(TupleOf(ID, 1), "nilainya pada kasus yang dirujuk")
    pesan: str = key(WORDS, "peringatan dalam hasil; {nilai} diisi nilai isian itu")
    cadangan: str = key(ID, "SOP hukum nasional bila tidak ada `prosedur` yang cocok")
    tanpa_perbedaan: tuple[str, ...] = key(
        TupleOf(ID, 1), "SOP yang tidak dibandingkan dengan hukum nasional bila hanya teks bebas menyebut nilainya", ()
    )

    def check(self, at: Place) -> None:
        names, sops = at.known.names, dict.fromkeys((*self.sop, *self.tanpa_perbedaan))
        for sop in (one for one in sops if one not in names["SOP"] and one not in at.known.gone):
            at.at("sop").note(f"SOP `{sop}` tidak dikenal", "", nearest(sop, names["SOP"]))
        fact = names["fakta"].get(self.fakta)
        if fact is None or fact.id in names["isian_kasus"]:  # an office's own field has its own values
            return
        if fact.asal is not Source.PACKAGE or fact.tipe is not Kind.CHOICE or fact.dari:
            at.at("fakta").note(f"`{fact.id}` tidak dapat merujuk kasus", "isian kasus berjenis `pilihan`")
        for value in (one for one in self.nilai if one not in fact.nilai):
            at.at("nilai").note(f"nilai `{value}` tidak dikenal", "", nearest(value, fact.nilai))


@frozen(kw_only=True)
class Procedure:
    """Which of the referred cases an SOP takes."""

    rujukan: str = key(Named("rujukan"), "id dalam rujukan.yaml")
    tahap: str = key(ID, "hanya kasus yang mulai di SOP ini; didahulukan dari prosedur tanpa `tahap`", "")
    bagian: tuple[str, ...] = key(TupleOf(ID, 1), "SOP yang dipanggilnya; kasus yang mulai di sana mulai di sini", ())
    jika: Condition = key(CONDITION, "kondisi atas isian kasus, tanggal, dan parameter")

    def check(self, at: Place) -> None:
        for symbol in symbols_of(self.jika):
            if symbol.source in (Source.ANSWER, Source.DECISION):
                message = f"`{symbol.name}` belum diketahui sebelum kasus berjalan"
                at.at("jika").note(message, "isian kasus, tanggal, atau parameter")
