"""The shape of a `bilangan` or `persen` of the rules."""

from __future__ import annotations

from typing import Any

from pbj_rules.inputs.nodes import Node, WrittenNumber
from pbj_rules.inputs.shapes import Place, shown
from pbj_rules.runtime.records import frozen
from pbj_rules.values.convention import FILE, ParseError
from pbj_rules.values.numbers import MAX_PLACES, drop_unit, parse_decimal

__all__ = ["DecimalNumber"]


@frozen
class DecimalNumber:
    """A number within bounds, both included. It is read to an int if it is whole, else to a Decimal.

    ``unit``: a word that may follow the figures, as in `12,5 liter`.
    """

    minimum: int
    maximum: int
    unit: str = ""

    def read(self, node: Node, place: Place) -> Any:
        raw = node.value
        if isinstance(raw, str | WrittenNumber):
            raw = str(raw)
        try:
            number = parse_decimal(drop_unit(raw, self.unit), FILE)
        except ParseError as error:
            message = f"{shown(node.value)} {error.reason or 'bukan bilangan'}"
            remedy = error.remedy or "tulis bilangannya saja, mis. 12,5"
            return place.note(message, self.expected(), remedy, kode="bukan-bilangan")
        if not self.minimum <= number <= self.maximum:
            return place.note(f"{shown(node.value)} di luar batas", self.expected(), kode="di-luar-batas")
        return number

    def schema(self) -> dict[str, Any]:
        number = {"type": "number", "format": "decimal", "minimum": self.minimum, "maximum": self.maximum}
        text = {"type": "string", "pattern": f"^-?[0-9]+(?:[.,][0-9]{{1,{MAX_PLACES}}})?$"}
        return {"anyOf": [number, text]}

    def expected(self) -> str:
        return f"bilangan {self.minimum} sampai {self.maximum}, mis. 12,5"
