"""The parts of ``definisi.yaml`` that cached checks hold. Every start loads them, without the rest of the model."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from pbj_rules.engine.regulation.known import ID
from pbj_rules.inputs import Node
from pbj_rules.inputs.declarations import key
from pbj_rules.inputs.shapes import INVALID, Choice, Flag, Lazy, MapOf, Place, Text, TupleOf
from pbj_rules.runtime.records import frozen

__all__ = ["PAPER", "OfferCounts", "Prices", "Reference", "StageChanges", "Winner"]


def _list_prices() -> Choice:
    from pbj_rules.documents.fields.declared import BIDS

    return Choice(tuple(entry.name for entry in BIDS if entry.kind == "rupiah"))


@frozen
class Reference(Text):
    """The name of a declared role, paper or column; ``meaning`` says which."""

    def read(self, node: Node, place: Place) -> Any:
        name = super().read(node, place)
        return name if name is INVALID else place.known.validate(self.meaning, name, place)


PAPER: Final = Reference(meaning="naskah")
COLUMN: Final = Reference(meaning="kolom teks")
_PRICES: Final = TupleOf(Lazy(_list_prices), 1)


@frozen(kw_only=True)
class Winner:
    sole_bidder: bool = key(Flag(), name="peserta_tunggal")
    invitations: Mapping[str, str] = key(MapOf(PAPER, ID.pattern), default={}, name="menurut_undangan")
    selection: tuple[str, ...] = key(TupleOf(PAPER), default=(), name="hasil_pemilihan")
    appointment: str = key(PAPER, default="", name="penunjukan")
    preparations: tuple[str, ...] = key(TupleOf(PAPER), default=(), name="persiapan")
    contract: str = key(PAPER, default="", name="kontrak")
    belongings: tuple[str, ...] = key(TupleOf(Text()), default=(), name="miliknya")


@frozen(kw_only=True)
class Prices:
    """Keys of a bid, in order of precedence."""

    evaluated: tuple[str, ...] = key(_PRICES, name="dievaluasi")
    final: tuple[str, ...] = key(_PRICES, name="akhir")

    def check(self, at: Place) -> None:
        # The others are optional, so a paper would print nothing where it should show a blank.
        for name, keys in (("dievaluasi", self.evaluated), ("akhir", self.final)):
            if keys[-1] != "harga":
                at.at(name).note("urutan harga ini tidak berakhir dengan `harga`", remedy="tulis `harga` paling akhir")


@frozen(kw_only=True)
class OfferCounts:
    """Where prose counts offers (``paper.list.column``), and which offers each phrase counts."""

    columns: tuple[str, ...] = key(TupleOf(COLUMN), name="kolom")
    phrases: Mapping[str, str] = key(MapOf(Choice(("semua", "lulus", "gugur"))), name="kata")


@frozen(kw_only=True)
class StageChanges:
    """The columns (``paper.list.column``) that name a rescheduled stage and its new and old date."""

    stage: str = key(COLUMN, name="tahap")
    new: str = key(COLUMN, name="menjadi")
    old: str = key(COLUMN, name="semula")

    def check(self, at: Place) -> None:
        if self.stage.rpartition(".")[0] != self.new.rpartition(".")[0]:
            at.note("`tahap` dan `menjadi` bukan kolom dari daftar yang sama", "dua kolom dari satu daftar")
