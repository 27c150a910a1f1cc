"""Checks over the file of a package, as rules declare them: where papers contradict each other, or the law.

Their conditions stay words here: they speak of what papers hold, which only `documents.checks` knows.
"""

from __future__ import annotations

import enum
from collections.abc import Mapping
from datetime import date
from typing import Final

from attrs import evolve

from pbj_rules.engine.case.parts import MAX_AMOUNT
from pbj_rules.engine.language.tree import Kind
from pbj_rules.engine.regulation.citations import WORDS, Passage
from pbj_rules.engine.regulation.known import ID, NAME, Named, Single
from pbj_rules.inputs import Node
from pbj_rules.inputs.declarations import Made, beside, declare_list, inline, key
from pbj_rules.inputs.shapes import (
    Choice,
    Either,
    Field,
    Flag,
    Integer,
    MapOf,
    Place,
    Record,
    Shape,
    Text,
    TupleOf,
    read_shape,
)
from pbj_rules.runtime.records import frozen

__all__ = ["CHECKS", "Check", "Cure", "Finding", "Formula", "Ground", "Quantity", "Severity", "Source"]

_PLACE: Final = r"[a-z][a-z0-9_-]*(?:\.[a-z][a-z0-9_]*)+"  # `hps.ppn`
_CASE_PLACE: Final = r"[a-z][a-z0-9_.-]*"
_SAID: Final = Text(longest=2000, meaning="kondisi, mis. `paket.hps > paket.pagu`")


class Severity(enum.StrEnum):
    """What it means that a check speaks: a final paper is kept back, or somebody is asked."""

    WRONG = "salah"
    ASKED = "periksa"


@frozen(kw_only=True)
class Ground:
    """What checks rest on: words of a law or of a row, or, in our own words, what needs none."""

    id: str = key(Single("dasar_pemeriksaan"))
    menurut: tuple[Passage, ...] = key(TupleOf(Made(Passage), 1), "kata-kata hukum atau baris SOP, persis", ())
    isi: str = key(WORDS, "dasar yang tidak dikutip, dengan kata-kata sendiri", "")
    file: str | None = beside(lambda _, place: place.file)
    line: int | None = beside(lambda _, place: place.line)

    def check(self, at: Place) -> None:
        if bool(self.menurut) is bool(self.isi):
            at.note("dasar pemeriksaan ini tidak jelas", "`menurut:` dengan kutipannya, atau `isi:`")


@frozen
class Source:
    """Words as people cite them. ``sejak``, ``sampai``: from when, and before when, they are law; None: always."""

    sumber: str
    bunyi: str
    sejak: date | None = None
    sampai: date | None = None

    def in_force(self, day: date) -> bool:
        return (self.sejak is None or self.sejak <= day) and (self.sampai is None or day < self.sampai)


_FIXED: Final = Integer(0, MAX_AMOUNT, "rupiah")
_EXPRESSION: Final = Text(longest=2000, meaning="hitungan, mis. `hps_sebelum_ppn + hps.ppn`")


def _choose_value_shape(node: Node) -> Shape:
    """A text such as ``Rp200.000.000`` is a fixed amount; any other text is an expression."""
    return _EXPRESSION if isinstance(node.value, str) and read_shape(_FIXED, node, None)[1] else _FIXED


@frozen(kw_only=True)
class Amount:
    """One alternative of a quantity: a number or an expression, and when it applies."""

    setiap: str = key(_SAID, "daftar yang ditelusuri; unsur terakhir yang memenuhi syarat berlaku", "")
    bila: str = key(_SAID, "tanpa ini selalu berlaku", "")
    nilai: int | str = key(Either(_choose_value_shape, (_FIXED, _EXPRESSION)))
    pada: str = key(Text(pattern=_CASE_PLACE), "`nilai` adalah kolom tabel isian/bagian/, dibaca pada tanggal ini", "")


@frozen(kw_only=True)
class Formula:
    """How a value that checks use follows from a case; the first alternative that applies counts."""

    judul: str = key(WORDS)
    tipe: Kind = key(Choice(("persen", "rupiah", "tanggal"), Kind))
    tempat: str = key(Text(pattern=_CASE_PLACE), "tempat dalam berkas kasus yang ditunjuk temuan", "")
    nilai: tuple[Amount, ...] = key(TupleOf(Made(Amount), 1))
    file: str | None = beside(lambda node, place: place.within(node).at("nilai").file)
    line: int | None = beside(lambda _, place: place.line)


@frozen(kw_only=True)
class Quantity(Formula):
    """A formula that a regulation names."""

    id: str = key(Single("besaran", NAME))


@frozen(kw_only=True)
class Cure:
    """Where an error is cured, if not at the first value that its condition compares."""

    bila: str = key(_SAID, "tanpa ini selalu berlaku", "")
    tempat: str = key(Text(pattern=_CASE_PLACE), "nama nilai yang harus diubah, mis. `p.peringkat`")
    cara: str = key(WORDS, "yang harus dilakukan di situ, bila nilai itu tidak ikut dibandingkan", "")


@frozen(kw_only=True)
class Finding:
    """What a check finds: the elements that it looks at one by one, values with names, the condition, what is told.

    ``seharusnya``: by the names of values what they should be, where a single change makes all right again.
    """

    setiap: str = key(_SAID, "yang diperiksa satu demi satu, mis. `p dalam penawar`", "")
    nilai: Mapping[str, str] = key(MapOf(_SAID, NAME.pattern), "nilai yang diberi nama, untuk syarat dan pesan", {})
    bila: str = key(_SAID, "syarat yang membuat pemeriksaan ini berbicara")
    pesan: str = key(WORDS, "kalimat untuk petugas; {…} diisi nilai", "")
    bertanya: bool = key(Flag(), "true: temuan ini bertingkat periksa, apa pun tingkat pemeriksaannya", False)
    seharusnya: Mapping[str, str] = key(
        MapOf(_SAID, _PLACE), "nilai yang benar menurut tempatnya, bila hanya itu perbaikannya", {}
    )
    perbaiki: tuple[Cure, ...] = key(TupleOf(Made(Cure), 1), "tempat perbaikannya: yang pertama berlaku", ())
    file: str | None = beside(lambda node, place: place.within(node).at("bila").file)
    line: int | None = beside(lambda node, place: place.within(node).at("bila").line)


@frozen(kw_only=True)
class Check:
    """A check: it finds one thing, or several that are listed under ``temuan``."""

    id: str = key(Single("pemeriksaan"))
    tingkat: Severity = key(Choice(("salah", "periksa"), Severity), "salah menahan naskah final, periksa bertanya")
    dasar: tuple[str, ...] = key(TupleOf(Named("dasar_pemeriksaan"), 1), "id dalam `dasar_pemeriksaan`", ())
    is_for_shipped_sops: bool = key(Flag(), "ya: tidak untuk prosedur kantor sendiri", False, name="hanya_sop_bawaan")
    own: Finding = inline(Finding, bila="")
    several: tuple[Finding, ...] = key(TupleOf(Made(Finding), 2), "dua kalimat atau lebih", (), name="temuan")

    @property
    def temuan(self) -> tuple[Finding, ...]:
        """All that it finds; what one of several does not say, the check says for all."""
        own = self.own
        return tuple(
            evolve(
                one,
                setiap=one.setiap or own.setiap,
                nilai={**own.nilai, **one.nilai},
                pesan=one.pesan or own.pesan,
                seharusnya=one.seharusnya or own.seharusnya,
                perbaiki=one.perbaiki or own.perbaiki,
            )
            for one in self.several
        ) or (own,)

    def check(self, at: Place) -> None:
        if not self.dasar and ("pemeriksaan", self.id) not in at.known.settings:
            at.note("kunci wajib `dasar` tidak ada", "id dalam `dasar_pemeriksaan`", kode="kunci-wajib-tidak-ada")
        if bool(self.several) is bool(self.own.bila):
            at.note("pemeriksaan ini tidak mengatakan apa yang dicarinya", "`bila:`, atau beberapa di bawah `temuan:`")
        elif not all(one.pesan for one in self.temuan):
            at.note("pemeriksaan ini tidak mengatakan apa-apa kepada petugas", "`pesan:`")


CHECKS: Final = Record(
    {
        "besaran": declare_list(Quantity),
        "naskah_berurutan": Field(
            MapOf(TupleOf(ID, 1), ID.pattern), False, "naskah, dan yang dirujuk atau dinilainya: tidak lebih muda", {}
        ),
        "dasar_pemeriksaan": declare_list(Ground),
        "pemeriksaan": declare_list(Check),
    },
    "Pemeriksaan silang atas berkas satu paket",
)
