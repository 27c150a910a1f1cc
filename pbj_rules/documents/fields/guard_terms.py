"""The limits by which a value is doubted for its type: the section ``kewajaran`` of ``definisi.yaml``."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from fnmatch import fnmatchcase
from functools import lru_cache
from typing import Final

from pbj_rules.engine.case.parts import AMOUNT, MAX_COUNT
from pbj_rules.engine.regulation.known import ID
from pbj_rules.inputs.declarations import Made, key
from pbj_rules.inputs.shapes import Day, Integer, MapOf, Text, TupleOf
from pbj_rules.runtime.records import frozen

__all__ = ["AmountLimits", "DateLimits", "GuardTerms", "QuantityLimits", "is_named"]

_NAMES: Final = TupleOf(Text(pattern=r"[a-z0-9_.*-]+", meaning="nama isian, mis. `kontrak.nilai` atau `*pajak*`"))
_WORDS: Final = TupleOf(Text())
_DAYS: Final = Integer(1, MAX_COUNT, "hari")


@lru_cache(maxsize=4096)  # every value of every case asks, and a case has few different names
def is_named(name: str, patterns: tuple[str, ...]) -> bool:
    """Return whether a name such as ``kontrak.ppn`` is listed. A pattern without a dot stands for its last part."""
    last = name.rpartition(".")[2]
    return any(fnmatchcase(name if "." in pattern else last, pattern) for pattern in patterns)


@frozen(kw_only=True)
class AmountLimits:
    """When an amount is doubted."""

    may_be_zero: tuple[str, ...] = key(_NAMES, name="boleh_nol")
    never_zero: tuple[str, ...] = key(_NAMES, default=(), name="tidak_pernah_nol")
    totals: tuple[str, ...] = key(_NAMES, name="nilai_paket")
    comparable: tuple[tuple[str, ...], ...] = key(TupleOf(_NAMES), name="harga_butir")
    smallest_total: int = key(AMOUNT, name="terkecil")
    factor: int = key(Integer(2, MAX_COUNT), name="kelipatan")
    budget: str = key(Text(), name="pagu")
    shared_budget_methods: tuple[str, ...] = key(TupleOf(ID), name="pagu_bersama")
    unspent_percent: int = key(Integer(0, 99), name="sisa_pagu_persen")


@frozen(kw_only=True)
class QuantityLimits:
    """When a quantity is doubted."""

    numbers: tuple[str, ...] = key(_NAMES, default=(), name="bilangan")
    may_be_zero: tuple[str, ...] = key(_NAMES, default=("*",), name="boleh_nol")
    divisible_units: tuple[str, ...] = key(_WORDS, default=("*",), name="satuan_terbagi")
    unit_sources: Mapping[str, str] = key(MapOf(Text()), default={}, name="satuan_menurut")


@frozen(kw_only=True)
class WorkPeriod:
    """The entries between which work goes on, so that its acts may lie months apart."""

    starts: tuple[str, ...] = key(_NAMES, name="mulai")
    ends: tuple[str, ...] = key(_NAMES, name="selesai")
    added_days: str = key(Text(), name="ditambah")


@frozen(kw_only=True)
class Precedence:
    """A date that lies on or before those of some ``papers``, and on or after those of others."""

    name: str = key(Text(), name="tanggal")
    papers: tuple[str, ...] = key(TupleOf(ID), name="sebelum")
    earlier_papers: tuple[str, ...] = key(TupleOf(ID), name="sesudah", default=())
    excepted_methods: tuple[str, ...] = key(TupleOf(ID), name="kecuali_metode", default=())


@frozen(kw_only=True)
class DateLimits:
    """When a date is doubted."""

    far_days: int = key(_DAYS, name="jauh_hari")
    swapped_far_days: int = key(_DAYS, name="tertukar_jauh_hari")
    swapped_near_days: int = key(_DAYS, name="tertukar_dekat_hari")
    farthest_days: int = key(_DAYS, name="terjauh_hari")
    empty: tuple[date, ...] = key(TupleOf(Day()), name="kosong")
    acts: tuple[str, ...] = key(_NAMES, name="tindakan")
    plans: tuple[str, ...] = key(_NAMES, name="rencana")
    may_precede: tuple[str, ...] = key(_NAMES, name="boleh_lama")
    may_follow: tuple[str, ...] = key(_NAMES, name="boleh_menyusul")
    start_words: tuple[str, ...] = key(_WORDS, name="kata_awal")
    end_words: tuple[str, ...] = key(_WORDS, name="kata_akhir")
    work: WorkPeriod = key(Made(WorkPeriod), name="masa_kerja")
    order: tuple[Precedence, ...] = key(TupleOf(Made(Precedence)), name="urutan")


@frozen(kw_only=True)
class GuardTerms:
    """All limits; the shipped file documents each key."""

    exempt: tuple[str, ...] = key(_NAMES, name="dikecualikan")
    yielding_checks: tuple[str, ...] = key(TupleOf(ID), name="mengalah")
    empty_texts: tuple[str, ...] = key(_WORDS, name="teks_kosong")
    nips: tuple[str, ...] = key(_NAMES, name="nip")
    niks: tuple[str, ...] = key(_NAMES, name="nik")
    npwps: tuple[str, ...] = key(_NAMES, name="npwp")
    codes: tuple[str, ...] = key(_NAMES, default=(), name="kode_angka")
    amounts: AmountLimits = key(Made(AmountLimits), name="uang")
    quantities: QuantityLimits = key(Made(QuantityLimits), default=QuantityLimits(), name="volume")
    dates: DateLimits = key(Made(DateLimits), name="tanggal")
