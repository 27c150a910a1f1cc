"""The ``tabel`` operation of derived values: the first row whose conditions hold gives the result.

A row that only a missing value leaves open gives that value's blank, so a fact is asked only where it decides.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from datetime import date
from typing import Any, Final

from pbj_rules.documents.fields.blanks import Blank
from pbj_rules.documents.fields.meanings import Meaning, Parts, Value
from pbj_rules.documents.fields.ways import NAME, NUMBER_OR_TEXT, Use, Values, Way, Worded, is_known, look_up
from pbj_rules.inputs import Node, shapes
from pbj_rules.inputs.declarations import Made, key
from pbj_rules.inputs.shapes import Flag, MapOf, Text, TupleOf
from pbj_rules.runtime.records import cached_property, frozen
from pbj_rules.values.quantities import quantity_amount

__all__ = ["DecisionTable"]

_AMOUNT: Final = shapes.Integer(0, 10**15)


@frozen(kw_only=True)
class Condition:
    """What one value must satisfy. ``present`` and ``differs_from`` never ask for a missing value."""

    one_of: tuple[Any, ...] = key(TupleOf(NUMBER_OR_TEXT), default=(), name="sama")
    words: tuple[str, ...] = key(TupleOf(Text()), default=(), name="kata")
    since: date | None = key(shapes.Day(), default=None, name="sejak")
    at_most: int | None = key(_AMOUNT, default=None, name="sampai")
    present: bool | None = key(Flag(), default=None, name="ada")
    differs_from: str = key(NAME, default="", name="bukan")
    tolerance: int = key(_AMOUNT, default=0, name="toleransi")

    @cached_property
    def _folded(self) -> frozenset[str]:
        return frozenset(str(one).casefold() for one in self.one_of)

    def list_uses(self, name: str) -> Iterator[Use]:
        is_number = self.at_most is not None or self.tolerance
        kind = "tanggal" if self.since else "bilangan" if is_number else "nilai"
        yield from (Use("bila", one, kind) for one in (name, self.differs_from) if one)

    def test(self, value: Any, known: Values) -> bool | Blank:
        """Return whether the value satisfies it, or the blank that would decide."""
        if not is_known(value):
            asks = isinstance(value, Blank) and self.present is None and not self.differs_from
            return value if asks else self.present is False
        text = ("ya" if value else "tidak") if isinstance(value, bool) else str(value).casefold()
        return (
            self.present is not False
            and (not self.one_of or text in self._folded)
            and (not self.words or any(word.casefold() in re.findall(r"\w+", text) for word in self.words))
            and (self.since is None or value >= self.since)
            and (self.at_most is None or _to_number(value) <= self.at_most)
            and (not self.differs_from or self._differs(value, look_up(known, self.differs_from)))
        )

    def _differs(self, value: Any, other: Any) -> bool:
        if not is_known(other):
            return False
        return bool(abs(_to_number(value) - _to_number(other)) > self.tolerance if self.tolerance else value != other)


@frozen
class _ConditionShape:
    """Reads a bare value, or a list of them, as ``{sama: [...]}``."""

    def read(self, node: Node, place: shapes.Place) -> Any:
        if not isinstance(node.value, dict):
            values = node if isinstance(node.value, list) else Node([node], node.line)
            node = Node({"sama": values}, node.line)
        return Made(Condition).read(node, place)

    def schema(self) -> dict[str, Any]:
        return {"anyOf": [shape.schema() for shape in (NUMBER_OR_TEXT, TupleOf(NUMBER_OR_TEXT), Made(Condition))]}

    def expected(self) -> str:
        return "nilai, daftar nilai, atau syarat seperti `{sejak: 2022-04-01}`"


_COLUMNS: Final = MapOf(NUMBER_OR_TEXT)
_RESULT: Final = shapes.Either(
    lambda node: _COLUMNS if isinstance(node.value, dict) else NUMBER_OR_TEXT, (NUMBER_OR_TEXT, _COLUMNS)
)


@frozen(kw_only=True)
class TableRow:
    conditions: Mapping[str, Condition] = key(MapOf(_ConditionShape(), NAME.pattern), default={}, name="bila")
    result: Any = key(_RESULT, name="maka")

    @cached_property
    def cells(self) -> Mapping[str, Any]:
        """The result by column; a single value has the empty name."""
        return self.result if isinstance(self.result, Mapping) else {"": self.result}

    def test(self, known: Values) -> bool | Blank:
        """Return whether all conditions hold, or the first blank that leaves this open."""
        blanks = []
        for name, condition in self.conditions.items():
            outcome = condition.test(look_up(known, name), known)
            if outcome is False:
                return False
            if isinstance(outcome, Blank):
                blanks.append(outcome)
        return blanks[0] if blanks else True


@frozen
class _Rows(TupleOf):
    def read(self, node: Node, place: shapes.Place) -> Any:
        rows = super().read(node, place)
        if rows is not shapes.INVALID and any(row.cells.keys() != rows[0].cells.keys() for row in rows):
            return place.note("kolom `maka` tidak sama pada setiap baris", remedy="samakan dengan baris pertama")
        return rows


@frozen(kw_only=True)
class DecisionTable(Way):
    """Gives one value, or a record where the rows have columns; nothing where no row holds."""

    lines: tuple[TableRow, ...] = key(_Rows(Made(TableRow), 1), name="baris")

    def uses(self) -> Iterator[Use]:
        for row in self.lines:
            for name, condition in row.conditions.items():
                yield from condition.list_uses(name)
            for cell in row.cells.values():
                yield from (Use("maka", use.name, use.kind) for use in Worded(words=str(cell)).uses())

    def value(self, known: Values) -> Any:
        cells = dict.fromkeys(self.lines[0].cells)
        for row in self.lines:
            if (outcome := row.test(known)) is not False:
                cells = {
                    name: _compute(cell, known) if outcome is True else outcome for name, cell in row.cells.items()
                }
                break
        return cells.get("", cells)

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        columns = {
            name: Worded(words=cell).meaning(names) if _is_text(cell) else Value("bilangan")
            for name, cell in self.lines[0].cells.items()
        }
        return columns.get("", Parts(columns))


def _is_text(cell: Any) -> bool:
    return isinstance(cell, str) and not shapes.Number.is_one(cell)


def _to_number(value: Any) -> Any:
    return quantity_amount(value) if isinstance(value, str) else value


def _compute(cell: Any, known: Values) -> Any:
    return Worded(words=cell).value(known) if _is_text(cell) else _to_number(cell)
