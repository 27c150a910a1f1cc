"""A question: a fact that a case waits for, as an application asks a person for it."""

from __future__ import annotations

from typing import Any

from attrs import asdict, frozen

from pbj_rules.engine.case.model import written_value
from pbj_rules.engine.regulation.vocabulary import Fact

__all__ = ["Question"]


@frozen(slots=False)
class Question:
    """A fact that a case asks for. Answer it with `Engine.answer`.

    Attributes:
        tipe: jumlah, rupiah, hari, bilangan, persen, ya-tidak, pilihan, daftar-pilihan, tanggal or teks.
        pilihan: The allowed values of a choice.
        satuan: The unit of a number.
        kunjungan: The visit of the row ``baris``, from 1.
        wajib: Whether the case waits for the answer.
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
        """Return the question for a fact at one visit of a row."""
        return cls(fact.id, fact.pertanyaan, fact.tipe.value, fact.nilai, fact.satuan, row, visit, fact.wajib)

    def to_dict(self) -> dict[str, Any]:
        """Return the question as JSON values."""
        plain: dict[str, Any] = written_value(asdict(self))
        return plain
