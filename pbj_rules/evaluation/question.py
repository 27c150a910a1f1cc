"""A question: a fact that a case waits for, as an application asks a person for it."""

from __future__ import annotations

from typing import Any

from attrs import asdict

from pbj_rules.case.model import written_value
from pbj_rules.regulation.vocabulary import Fact
from pbj_rules.support.records import frozen

__all__ = ["Question"]


@frozen
class Question:
    """What a case waits for now: ``engine.answer(case, question.fakta, …)`` answers it.

    ``tipe``: jumlah, rupiah, hari, ya-tidak, pilihan, daftar-pilihan, tanggal or teks.
    ``pilihan``: the words of which one, or for a list any, is an answer. ``satuan``: what a number counts.
    ``baris``: the row that asks, at its visit ``kunjungan``, from 1. ``wajib``: whether the case waits for it.
    """

    fakta: str
    pertanyaan: str
    tipe: str
    pilihan: tuple[str, ...]
    satuan: str
    baris: str
    kunjungan: int
    wajib: bool

    @classmethod
    def of(cls, fact: Fact, row: str, visit: int) -> Question:
        """The question of a fact, asked at a visit of a row."""
        return cls(fact.id, fact.pertanyaan, fact.tipe.value, fact.nilai, fact.satuan, row, visit, fact.wajib)

    def to_dict(self) -> dict[str, Any]:
        """The question in plain JSON values."""
        plain: dict[str, Any] = written_value(asdict(self))
        return plain
