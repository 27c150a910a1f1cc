"""What may be answered to the question of a fact, or how it is calculated."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from pbj_rules.engine.language.check_saying import say_calculation
from pbj_rules.engine.language.statements import RuleRow
from pbj_rules.engine.language.tree import Kind
from pbj_rules.engine.regulation.vocabulary import Collection, Fact

__all__ = ["describe_calculation", "describe_cells", "possible_answers"]

_KINDS: Final = {
    Kind.COUNT: "bilangan bulat",
    Kind.RUPIAH: "rupiah, boleh dengan sen",
    Kind.DAYS: "banyaknya hari",
    Kind.NUMBER: "bilangan, boleh pecahan atau negatif",
    Kind.SHARE: "persen, boleh pecahan",
    Kind.FLAG: "ya atau tidak",
    Kind.CHOICE: "salah satu dari",
    Kind.CHOICES: "daftar dari",
    Kind.DAY: "tanggal, mis. 2020-04-01",
    Kind.TEXT: "teks",
}
_ROUNDINGS: Final = {"ke-atas": "ke atas", "ke-bawah": "ke bawah", "terdekat": "ke bilangan bulat terdekat"}


def describe_calculation(fact: Fact, values: Mapping[str, Any] | None = None) -> str:
    """Return how a fact is calculated, as a clause. A name in ``values`` is followed by its value."""
    calculation = fact.calculation
    assert calculation is not None
    rounded = f", dibulatkan {_ROUNDINGS[calculation.rounding]}" if calculation.rounding else ""
    lead = "ya jika" if fact.tipe is Kind.FLAG else "yaitu"
    return f"{lead} {say_calculation(calculation.tree, values)}{rounded}"


def describe_cells(listed: Collection, row: RuleRow, values: Mapping[str, Any] | None = None) -> str:
    """Return what a row of a list of rules says, as in ``nama “Jaminan”, poin 3``."""
    titles = {column.id: column.title for column in listed.columns}
    said = [f"{titles[cell.column]} {say_calculation(cell.calculation.tree, values)}" for cell in row.cells]
    return ", ".join(words for words in said if not words.endswith("“”"))


def possible_answers(fact: Fact) -> str:
    """``bilangan bulat (peserta)``, or ``salah satu dari lengkap, tidak-lengkap``."""
    of = fact.symbol.type
    unit = f"({fact.satuan})" if of.kind in (Kind.COUNT, Kind.NUMBER) and fact.satuan else ""
    return " ".join(filter(None, (_KINDS[of.kind], unit, ", ".join(of.values))))
