"""The ``tabel`` operation of derived values: the first row whose conditions hold gives the result.

A row that only a missing value leaves open gives that value's blank, so a fact is asked only where it decides.
A row with ``menduga`` gives its result in spite of a missing value, which the page then asks and programs are told.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from datetime import date
from decimal import Decimal
from functools import lru_cache
from operator import ge, gt, le, lt
from typing import Any, Final

from pbj_rules.documents.fields.blanks import Blank, OpenList
from pbj_rules.documents.fields.formulas.base import (
    NAME,
    NUMBER_OR_TEXT,
    Formula,
    Use,
    describe_constants,
    find_split_number,
)
from pbj_rules.documents.fields.formulas.operands import Values, guess_missing, is_known, is_same, look_up
from pbj_rules.documents.fields.formulas.wording import Worded
from pbj_rules.documents.fields.meanings import Items, Meaning, Parts, Value
from pbj_rules.engine.language.tree import Kind, Type
from pbj_rules.engine.regulation.unclear import describe_unclear
from pbj_rules.errors import Problem
from pbj_rules.inputs import Node, shapes
from pbj_rules.inputs.declarations import Made, beside, key
from pbj_rules.inputs.nodes import AfterComma
from pbj_rules.inputs.shapes import Flag, MapOf, Text, TupleOf
from pbj_rules.runtime.records import cached_property, frozen
from pbj_rules.values.quantities import quantity_amount

__all__ = ["DecisionTable"]

_AMOUNT: Final = shapes.Integer(0, 10**15)
_CODES: Final = re.compile(r"[0-9]+(?:\.[0-9]+)*")
_WORDS: Final = re.compile(r"\w+")


def _or_name(shape: shapes.Shape) -> shapes.Shape:
    """Return a shape that also takes the name of another value."""
    return shapes.Either(lambda node: NAME if re.fullmatch(NAME.pattern, str(node.value)) else shape, (shape, NAME))


_DAY_LIMIT: Final = _or_name(shapes.Day())
_AMOUNT_LIMIT: Final = _or_name(_AMOUNT)


def _doubt_comma(node: Node, place: shapes.Place) -> Problem | None:
    """Return the problem of `[2,5]`, which may be one number. `[1,2,3]` is plainly three."""
    for items in node.value.values():
        number = find_split_number(items)
        if number and not (len(items.value) > 2 and all(isinstance(item, AfterComma) for item in items.value[1:])):
            remedy = f'untuk satu bilangan tulis `"{number}"`; untuk dua, beri spasi sesudah koma'
            return describe_unclear(
                f"rumus `{place.path}`",
                f"`{number}` dalam daftar dibaca sebagai dua; {remedy}",
                (place.file, items.line),
            )
    return None


@frozen(kw_only=True)
class Condition:
    """What one value must satisfy. ``present``, ``differs_from`` and ``alike`` never ask for a missing value."""

    one_of: tuple[Any, ...] = key(TupleOf(NUMBER_OR_TEXT), default=(), name="sama")
    none_of: tuple[Any, ...] = key(TupleOf(NUMBER_OR_TEXT), default=(), name="selain")
    words: tuple[str, ...] = key(TupleOf(Text()), default=(), name="kata")
    prefixes: tuple[str, ...] = key(TupleOf(Text()), default=(), name="awalan")
    since: date | str | None = key(_DAY_LIMIT, default=None, name="sejak")
    before: date | str | None = key(_DAY_LIMIT, default=None, name="sebelum")
    at_most: int | str | None = key(_AMOUNT_LIMIT, default=None, name="sampai")
    above: int | str | None = key(_AMOUNT_LIMIT, default=None, name="di_atas")
    present: bool | None = key(Flag(), default=None, name="ada")
    differs_from: str = key(NAME, default="", name="bukan")
    tolerance: int = key(_AMOUNT, default=0, name="toleransi")
    alike: str = key(NAME, default="", name="seperti")
    fault: Problem | None = beside(_doubt_comma)

    @cached_property
    def _folded(self) -> frozenset[str]:
        return frozenset(str(one).casefold() for one in self.one_of)

    @cached_property
    def _excluded(self) -> frozenset[str]:
        return frozenset(str(one).casefold() for one in self.none_of)

    @cached_property
    def _phrases(self) -> re.Pattern[str]:
        return re.compile("|".join(re.escape(_space_words(phrase)) for phrase in self.words))

    @cached_property
    def _prefixes(self) -> tuple[str, ...]:
        return tuple(code for one in self.prefixes for code in _list_codes(one))

    @cached_property
    def _limits(self) -> tuple[tuple[Any, Callable[[Any, Any], bool]], ...]:
        tests = ((self.since, ge), (self.before, lt), (self.at_most, le), (self.above, gt))
        return tuple(one for one in tests if one[0] is not None)

    @cached_property
    def _compares(self) -> bool:
        """Whether it looks at what a value is, and not only at whether there is one."""
        matches = self.one_of or self.none_of or self.words or self.prefixes
        return bool(matches or self._limits or self.alike or self.differs_from)

    def list_uses(self, name: str) -> Iterator[Use]:
        kind = "tanggal" if self.since or self.before else "bilangan" if self._limits or self.tolerance else "nilai"
        names = (name, self.differs_from, self.alike, *(limit for limit, _ in self._limits))
        yield from (Use("bila", one, kind) for one in names if one and isinstance(one, str))

    def test(self, value: Any, known: Values) -> bool | Blank:
        """Return whether the value satisfies it, or the blank that would decide."""
        if self.present is not None and not self._compares:  # most conditions on the rows of a long table
            return is_known(value) is self.present
        asks = self.present is None and not self.differs_from and not self.alike
        if not is_known(value):
            return value if asks and isinstance(value, Blank) else self.present is False
        if self.present is False or not self._matches(value):
            return False
        for limit, holds in self._limits:
            other = look_up(known, limit) if isinstance(limit, str) else limit
            if not is_known(other):
                return other if asks and isinstance(other, Blank) else False
            if not holds(_to_number(value), _to_number(other)):
                return False
        if self.alike and not is_same(value, look_up(known, self.alike)):
            return False
        return not self.differs_from or self._differs(value, look_up(known, self.differs_from))

    def _matches(self, value: Any) -> bool:
        if not (self.one_of or self.none_of or self.words or self.prefixes):
            return True
        text = ("ya" if value else "tidak") if isinstance(value, bool) else str(value).casefold()
        spaced = _space_words(text) if self.words else ""
        with_comma = text.replace(".", ",") if isinstance(value, Decimal) else text
        return (
            (not self.one_of or text in self._folded or with_comma in self._folded)
            and text not in self._excluded
            and with_comma not in self._excluded
            and (not self.words or self._phrases.search(spaced) is not None)
            and (not self.prefixes or any(code.startswith(self._prefixes) for code in _list_codes(text)))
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
_SHAPES: Final[Mapping[type, shapes.Shape]] = {dict: _COLUMNS, bool: Flag()}
_RESULT: Final = shapes.Either(
    lambda node: _SHAPES.get(type(node.value), NUMBER_OR_TEXT), (NUMBER_OR_TEXT, *_SHAPES.values())
)


@frozen(kw_only=True)
class TableRow:
    conditions: Mapping[str, Condition] = key(MapOf(_ConditionShape(), NAME.pattern), default={}, name="bila")
    result: Any = key(_RESULT, name="maka")
    guesses: Mapping[str, str] = key(MapOf(Text(), NAME.pattern), default={}, name="menduga")

    @cached_property
    def cells(self) -> Mapping[str, Any]:
        """The result by column; a single value has the empty name."""
        return self.result if isinstance(self.result, Mapping) else {"": self.result}

    @cached_property
    def _parsed(self) -> Mapping[str, Any]:
        return {name: Worded(words=cell) if _is_text(cell) else _to_number(cell) for name, cell in self.cells.items()}

    def compute_cells(self, known: Values) -> dict[str, Any]:
        """Return the result by column, with the values that its texts name."""
        cells = {}
        for name, cell in self._parsed.items():
            cells[name] = cell.value(known) if isinstance(cell, Worded) else cell
        return cells

    def note_guesses(self, known: Values) -> None:
        """Record the missing values that its result takes for granted."""
        for name, value in self.guesses.items():
            guess_missing(known, name, value)

    def test(self, known: Values) -> bool | Blank:
        """Return whether all conditions hold, or the first blank that leaves this open."""
        verdict: bool | Blank = True
        for name, condition in self.conditions.items():
            outcome = condition.test(look_up(known, name), known)
            if outcome is False:
                return False
            if verdict is True:
                verdict = outcome
        return verdict


@frozen
class _Rows(TupleOf):
    def read(self, node: Node, place: shapes.Place) -> Any:
        rows = super().read(node, place)
        if rows is not shapes.INVALID and any(row.cells.keys() != rows[0].cells.keys() for row in rows):
            return place.note("kolom `maka` tidak sama pada setiap baris", remedy="samakan dengan baris pertama")
        return rows


@frozen(kw_only=True)
class DecisionTable(Formula):
    """Gives one value, or a record where the rows have columns; nothing where no row holds.

    With ``lists_all`` it gives a record for every row that holds. While any row is open, that list is missing.
    """

    lines: tuple[TableRow, ...] = key(_Rows(Made(TableRow), 1), name="baris")
    lists_all: bool = key(Flag(), default=False, name="semua")

    def uses(self) -> Iterator[Use]:
        for row in self.lines:
            for name, condition in row.conditions.items():
                yield from condition.list_uses(name)
            yield from (Use("menduga", name, "nilai") for name in row.guesses)
            for cell in row.cells.values():
                yield from (Use("maka", use.name, use.kind) for use in Worded(words=str(cell)).uses())

    def value(self, known: Values) -> Any:
        if self.lists_all:
            return self._list_holding(known)
        cells = self._choose_cells(known)
        return cells.get("", cells)

    def get_fault(self) -> Problem | None:
        return next(filter(None, (test.fault for row in self.lines for test in row.conditions.values())), None)

    def _list_holding(self, known: Values) -> list[dict[str, Any]]:
        rows = []
        open_rows = []  # one for each missing value
        blanks: list[Blank] = []
        for row in self.lines:
            outcome = row.test(known)
            if outcome is True:
                rows.append({name or "nilai": cell for name, cell in row.compute_cells(known).items()})
            elif isinstance(outcome, Blank) and all(outcome.path != blank.path for blank in blanks):
                blanks.append(outcome)
                open_rows.append({name or "nilai": outcome for name in row.cells})
                rows.append(open_rows[-1])
        return OpenList(blanks[0], open_rows[0], rows) if blanks else rows

    def _choose_cells(self, known: Values) -> dict[str, Any]:
        for row in self.lines:
            outcome = row.test(known)
            if outcome is True:
                row.note_guesses(known)
                return row.compute_cells(known)
            if outcome is not False:
                return dict.fromkeys(row.cells, outcome)
        return dict.fromkeys(self.lines[0].cells)

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        columns = {name: self._describe_column(name, names) for name in self.lines[0].cells}
        if self.lists_all:
            return Items(Parts({name or "nilai": one for name, one in columns.items()}))
        return columns.get("", Parts(columns))

    def _describe_column(self, name: str, names: Mapping[str, Meaning]) -> Meaning:
        """Return the meaning of a column by its first row. A number there has the unit of a value further down."""
        first = self.lines[0].cells[name]
        if _is_text(first):
            return Worded(words=first).meaning(names)
        if isinstance(first, bool):
            return Value("ya-tidak")
        cells = [row.cells[name] for row in self.lines]
        named = [Worded(words=cell).meaning(names) for cell in cells if _is_text(cell)]
        kinds = {getattr(meaning, "kind", "") for meaning in named}
        if "rupiah" in kinds:
            return Value("bilangan", type=Type(Kind.RUPIAH))
        return describe_constants(cell for cell in cells if not (_is_text(cell) and kinds == {"jumlah"}))


def _list_codes(text: str) -> list[str]:
    """Return the dotted codes in a text without leading zeros, as charts of accounts pad them differently."""
    return ["".join(f"{part.lstrip('0')}." for part in code.split(".")) for code in _CODES.findall(text)]


@lru_cache(16)  # each row of a table tests the same text
def _space_words(text: str) -> str:
    """Return the words of a text between single spaces, so that a phrase matches whole words only."""
    return f" {' '.join(_WORDS.findall(text.casefold()))} "


def _is_text(cell: Any) -> bool:
    return isinstance(cell, str) and not shapes.Number.is_one(cell)


def _to_number(value: Any) -> Any:
    return quantity_amount(value) if isinstance(value, str) else value
