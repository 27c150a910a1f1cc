"""A column of a list, as rule files declare it."""

from __future__ import annotations

from typing import Final

from pbj_rules.engine.language.tree import FACT_KINDS, Kind
from pbj_rules.engine.regulation.citations import WORDS
from pbj_rules.engine.regulation.known import ID, NAME
from pbj_rules.inputs.declarations import key
from pbj_rules.inputs.shapes import Choice, Place, TupleOf
from pbj_rules.runtime.records import frozen

__all__ = ["KINDS", "Column"]

KINDS: Final = Choice(tuple(kind.value for kind in FACT_KINDS), Kind)


@frozen(kw_only=True)
class Column:
    id: str = key(NAME)
    tipe: Kind = key(KINDS)
    judul: str = key(WORDS, "namanya di halaman dan dalam penjelasan; tanpa ini menurut id", "")
    nilai: tuple[str, ...] = key(TupleOf(ID, 1), "kata yang boleh dipakai", ())
    satuan: str = key(WORDS, "", "")

    @property
    def title(self) -> str:
        return self.judul or self.id.replace("_", " ")

    def check(self, at: Place) -> None:
        if "." in self.id or self.id == "ke":
            remedy = "pakai nama lain, tanpa titik; `ke` sudah ada di setiap baris sebagai nomor urutnya"
            at.at("id").note(f"`{self.id}` tidak dapat menjadi nama kolom", "", remedy)
        if (self.tipe in (Kind.CHOICE, Kind.CHOICES)) != bool(self.nilai):
            at.note(f"`nilai` kolom `{self.id}` tidak sesuai jenisnya", "daftar `nilai:` hanya dan selalu pada pilihan")
