"""A case: what a person or an application asks the rules about."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from typing import Any, Final

from attrs import asdict, evolve, field, frozen

from pbj_rules.engine.case.bids import ScreenedBidder
from pbj_rules.engine.case.blacklist_entries import ANSWERS, ENTRY, SOURCE
from pbj_rules.engine.case.parts import BIDDER
from pbj_rules.engine.case.timeline import Timeline
from pbj_rules.engine.language.tree import Source, Symbol
from pbj_rules.inputs.declarations import key
from pbj_rules.inputs.shapes import Anything, Day, Flag, Text, TupleOf
from pbj_rules.runtime.sharing import copy_nested
from pbj_rules.values.money import Money
from pbj_rules.values.numbers import write_decimal

__all__ = ["Case", "FirmDay", "PlannedDay", "PlannedHour", "PlannedValue", "written_value"]

TOLD: Final = Anything()  # by the regulation, or by its papers: `case_file`


class PlannedValue:
    """Marks a value of a case that nobody typed: its schedule gives it."""


class PlannedDay(date, PlannedValue):
    """A day that the schedule gives."""


class FirmDay(PlannedDay):
    """A day that the schedule only copies or counts from a stated one, so that it cannot move by itself."""


class PlannedHour(str, PlannedValue):
    """A meeting's hour that is taken from the schedule."""

    __slots__ = ()


@frozen(kw_only=True, slots=False)
class Case:
    """A validated case file; see `Engine.read`. Amounts are ``int`` or, with sen, ``Decimal``; dates are ``date``.

    Attributes:
        daftar_hitam: None if the case gives no list, which differs from an empty list.
        fakta: The answers to each fact, one per visit.
        bagian: Further top-level sections that the regulation declares, by name.
        doubts: A warning for each value that has another reading; results repeat them.
        timeline: The deadlines that follow from its dates. `Office.prepare` adds it; a file never holds it.
        screened: What issued papers took from the blacklist, which counts before today's list. Not in a file either.
        turns: The id and position of issued papers, and how many winners had left before each. Nor is this.
        limits: The parameters that its rules or its own settings change, with the basis. Added like ``timeline``.
        units: The units that its rules add or change, by parameter. Added likewise.
    """

    kasus: str = key(Text(longest=200), "nama kasus")
    sop: str = key(TOLD, "SOP tempat kasus mulai")
    berlanjut: bool = key(Flag(), "sesudah SOP itu, teruskan proses yang memanggilnya", False)
    regulasi: str = key(TOLD, "peraturan yang dipakai", "")
    # It changes no decision, so a case equals the one that a program builds from the same values.
    regulasi_bawaan: bool = key(Flag(), "`regulasi` itu hanya bawaan: kasus tidak memilihnya", False, eq=False)
    tanggal: date = key(Day(), "hari kasus mulai")
    parameter: Mapping[str, Money] = key(TOLD, "setelan lokal", {})
    paket: Mapping[str, Any] = key(TOLD, "paket pengadaan", {})
    pejabat: Mapping[str, Any] = key(TOLD, "pejabat, menurut peran", {})
    penyedia: tuple[Mapping[str, Any], ...] = key(TupleOf(BIDDER), "peserta atau penyedia, berurutan", ())
    daftar_hitam: tuple[Mapping[str, Any], ...] | None = key(TupleOf(ENTRY), "entri daftar hitam", None)
    sumber_daftar_hitam: Mapping[str, Any] = key(SOURCE, "daftar asal entri itu", {})
    jawaban_daftar_hitam: Mapping[str, bool] = key(ANSWERS, "apakah entri yang diragukan mengenai peserta itu", {})
    fakta: Mapping[str, tuple[Any, ...]] = key(TOLD, "jawaban, menurut nama fakta", {})
    isian: Mapping[str, Any] = key(TOLD, "isian dokumen", {})
    alasan: Mapping[str, str] = key(TOLD, "sebab atau jawaban, menurut id pemeriksaan atau kunci pertanyaannya", {})
    bagian: Mapping[str, Mapping[str, Any]] = field(factory=dict)
    doubts: tuple[str, ...] = field(default=(), eq=False, repr=False)
    timeline: Timeline | None = field(default=None, eq=False)
    screened: tuple[ScreenedBidder, ...] = ()
    turns: tuple[tuple[tuple[str, int], int], ...] = ()
    limits: tuple[tuple[str, Money, str], ...] = field(default=(), eq=False)
    units: tuple[tuple[str, str], ...] = field(default=(), eq=False)

    def __hash__(self) -> int:
        return hash((self.kasus, self.sop, self.tanggal))  # the parts are no keys; equal cases have these in common

    def to_dict(self) -> dict[str, Any]:
        """Return the case as JSON values; `Engine.read` reverses this."""
        parts = asdict(self, recurse=False, filter=lambda item, part: part not in (item.default, {}))
        for name in ("doubts", "timeline", "screened", "turns", "limits", "units"):
            parts.pop(name, None)
        parts |= parts.pop("bagian", {})
        if self.fakta:
            parts["fakta"] = {name: given[0] if len(given) == 1 else given for name, given in self.fakta.items()}
        file: dict[str, Any] = written_value(parts)
        return file

    def note_typed(self, typed: Case) -> Case:
        """Remember the entries from which this case was planned. They are no field, so that `evolve` forgets them."""
        if self is not typed:
            vars(self)["_planning"] = typed.as_typed().isian, copy_nested(self.isian)
        return self

    def as_typed(self) -> Case:
        """Return the case without what planning added; itself if it was not planned, or was edited in place since."""
        typed, planned = vars(self).get("_planning", (None, None))
        if typed is None or planned != self.isian:
            return self
        return evolve(self, isian=copy_nested(typed), timeline=None, limits=(), units=())

    def copy(self) -> Case:
        """Return an equal case that shares no mapping with this one."""
        parts = asdict(self, recurse=False)
        del parts["timeline"], parts["screened"], parts["turns"], parts["limits"], parts["units"]  # they never change
        return evolve(self, **copy_nested(parts))

    def find_reason(self, key: str) -> str | None:
        """Return the reason under a key of ``alasan``. A text without a letter or digit gives none."""
        reason = self.alasan.get(key)
        return reason if reason and any(map(str.isalnum, reason)) else None

    @property
    def ruled(self) -> Case:
        """The case without the sections that no rule reads: ``isian``, ``pejabat`` and ``alasan``."""
        return evolve(self, isian={}, pejabat={}, alasan={}, doubts=(), timeline=None)

    def part(self, name: str) -> Mapping[str, Any]:
        """Return the fields of ``paket`` or of a section in ``bagian``."""
        return self.paket if name == "paket" else self.bagian.get(name, {})

    def with_field(self, name: str, value: Any) -> Case:
        """Return a copy with ``section.field`` set, unvalidated. ``pemohon`` is the first of ``penyedia``."""
        part, _, field_name = name.partition(".")
        if part == "pemohon":
            first, *others = self.penyedia or ({},)
            return evolve(self, penyedia=({**first, field_name: value}, *others))
        fields = {**self.part(part), field_name: value}
        return evolve(self, paket=fields) if part == "paket" else evolve(self, bagian={**self.bagian, part: fields})

    def with_answer(self, fact: Symbol, visit: int, value: Any) -> Case:
        """Return a copy with a fact answered for ``visit`` and any unanswered earlier visit, unvalidated."""
        if fact.source is not Source.ANSWER:
            return self.with_field(fact.name, value)
        given = self.fakta.get(fact.name, ())
        return evolve(self, fakta={**self.fakta, fact.name: (*given, *(value,) * (visit - len(given)))})

    def before_answer(self, fact: Symbol, visit: int) -> Case:
        """Return a copy without the answers to a fact from ``visit`` on."""
        if fact.source is not Source.ANSWER:
            return self.with_field(fact.name, None)
        earlier = self.fakta.get(fact.name, ())[: visit - 1]
        others = {name: given for name, given in self.fakta.items() if name != fact.name}
        return evolve(self, fakta={**others, fact.name: earlier} if earlier else others)


def written_value(value: Any) -> Any:
    """A value as a case file and JSON have it: a day and a Decimal are text; what has no value is left out."""
    if isinstance(value, (str, int)):  # most values, and the next test is slow
        return str(value) if isinstance(value, PlannedHour) else value
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, (list, tuple)):
        return [written_value(item) for item in value]
    if isinstance(value, (dict, Mapping)):
        return {key: one if type(one) is str else written_value(one) for key, one in value.items() if one is not None}
    return write_decimal(value) if isinstance(value, Decimal) else value
