"""What may be answered to the question of a fact."""

from __future__ import annotations

from typing import Final

from pbj_rules.engine.language.tree import Kind
from pbj_rules.engine.regulation.vocabulary import Fact

__all__ = ["possible_answers"]

_KINDS: Final = {
    Kind.COUNT: "bilangan bulat",
    Kind.RUPIAH: "rupiah, boleh dengan sen",
    Kind.DAYS: "banyaknya hari",
    Kind.FLAG: "ya atau tidak",
    Kind.CHOICE: "salah satu dari",
    Kind.CHOICES: "daftar dari",
    Kind.DAY: "tanggal, mis. 2020-04-01",
    Kind.TEXT: "teks",
}


def possible_answers(fact: Fact) -> str:
    """``bilangan bulat (peserta)``, or ``salah satu dari lengkap, tidak-lengkap``."""
    of = fact.symbol.type
    unit = f"({fact.satuan})" if of.kind is Kind.COUNT and fact.satuan else ""
    return " ".join(filter(None, (_KINDS[of.kind], unit, ", ".join(of.values))))
