"""Formulas that choose a value or put values into words."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from datetime import date
from functools import cached_property
from itertools import chain
from typing import Any, Final

from attrs import evolve

from pbj_rules.documents.fields.blanks import Blank, OpenList, PartlyBlank
from pbj_rules.documents.fields.formulas.base import (
    COUNT,
    NAME,
    NUMBER_OR_TEXT,
    TERMS,
    Formula,
    Use,
    describe_constants,
)
from pbj_rules.documents.fields.formulas.operands import (
    SINGLE_VALUES,
    Sparse,
    Term,
    Values,
    format_operand,
    is_known,
    list_rows,
    look_up,
)
from pbj_rules.documents.fields.meanings import Items, Meaning, Parts, Value, columns_of, meaning_at
from pbj_rules.inputs import shapes
from pbj_rules.inputs.declarations import key
from pbj_rules.inputs.shapes import MapOf, Text, TupleOf
from pbj_rules.runtime.records import frozen
from pbj_rules.values.quantities import quantity_amount, quantity_unit

_AMONG_WORDS: Final = re.compile(r"\{([a-z0-9_.]+)\}")
_CELLS: Final = MapOf(Text())
_START: Final = r"[0-9]{4}-[0-9]{2}-[0-9]{2}|[0-9]+(,[0-9]+)?"


@frozen(kw_only=True)
class First(Formula):
    """The first of several values that is there."""

    terms: tuple[Term, ...] = key(TERMS, name="yang_ada", looks_at="")

    def value(self, known: Values) -> Any:
        first = None
        for term in self.terms:  # one at a time: the result must not rest on what it does not use
            if is_known(value := look_up(known, term)):
                return value
            first = value if first is None else first
        return first

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        constant = evolve(COUNT, type=describe_constants(self.terms).type)
        return next((meaning_at(names, use.name) for use in self.uses()), constant)


@frozen(kw_only=True)
class Looked(Formula):
    """What a table says of a value: of just this one, or since the latest start that it has reached; else the rest.

    Words are the same in capitals.
    """

    name: str = key(NAME, name="nilai", looks_at="nilai")
    exact: Mapping[str, Any] = key(MapOf(NUMBER_OR_TEXT), default={}, name="isi")
    since: Mapping[str, Any] = key(MapOf(NUMBER_OR_TEXT, _START), default={}, name="sejak")
    rest: Any = key(NUMBER_OR_TEXT, default=None, name="lain")

    @cached_property
    def _folded(self) -> dict[str, Any]:
        return {said.casefold(): told for said, told in self.exact.items()}

    def value(self, known: Values) -> Any:
        value = look_up(known, self.name)
        if value is None or isinstance(value, Blank):
            return self.rest if value is None else value
        rest = self._find_latest(value) if self.since else self.rest
        told = self._folded.get(str(value).casefold(), rest)
        return quantity_amount(told) if shapes.Number.is_one(told) else told

    def _find_latest(self, value: Any) -> Any:
        reached = [start for start in self.since if _start(start, value) <= value]
        latest = max(reached, key=lambda start: _start(start, value), default=None)
        return self.rest if latest is None else self.since[latest]

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:  # noqa: ARG002  # every way has this signature
        told = next(iter((*self.exact.values(), *self.since.values(), self.rest)))
        if isinstance(told, str):
            return Value("teks")
        cells = (*self.exact.values(), *self.since.values(), self.rest)
        return describe_constants(cell for cell in cells if cell is not None)


@frozen(kw_only=True)
class Unit(Formula):
    """What a quantity counts: `unit` in `3 unit`."""

    name: str = key(NAME, name="dari", looks_at="nilai")
    gives = Value("teks")

    def value(self, known: Values) -> Any:
        value = look_up(known, self.name)
        return quantity_unit(value) if isinstance(value, str) else value


@frozen(kw_only=True)
class Year(Formula):
    """The year of a date."""

    day: str = key(NAME, name="dari", looks_at="tanggal")

    def value(self, known: Values) -> Any:
        day = look_up(known, self.day)
        return day.year if isinstance(day, date) else day


@frozen(kw_only=True)
class Worded(Formula):
    """Words with values among them, as papers write them: `{nomor} tanggal {tanggal}`; nothing where one is absent."""

    words: str = key(Text(), name="bunyi")

    def uses(self) -> Iterator[Use]:
        yield from (Use("bunyi", name, "nilai") for name in _AMONG_WORDS.findall(self.words))

    @cached_property
    def _parts(self) -> list[str]:
        return _AMONG_WORDS.split(self.words)

    def value(self, known: Values) -> Any:
        parts = self._parts
        if len(parts) == 1:
            return self.words
        if len(parts) == 3 and parts[0] == parts[2] == "":  # a value alone keeps its type
            return look_up(known, parts[1])
        words, values = parts[::2], [look_up(known, name) for name in parts[1::2]]
        if SINGLE_VALUES.issuperset(map(type, values)):  # as in most cells of a long table
            sentence = list(parts)
            sentence[1::2] = map(format_operand, values)
            return "".join(sentence)
        if any(value is None for value in values):
            return None
        if all(isinstance(value, Blank) for value in values):
            return values[0]
        pieces = (*chain.from_iterable(zip(words, map(format_operand, values))), words[-1])  # noqa: B905  # one word more
        texts: list[Any] = []
        for piece in pieces:  # a letter's number stays in pieces after the register has given it
            texts += piece.pieces if isinstance(piece, PartlyBlank) else (piece,)
        return "".join(texts) if all(isinstance(text, str) for text in texts) else PartlyBlank(pieces)

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        alone = _AMONG_WORDS.fullmatch(self.words)
        return meaning_at(names, alone[1]) if alone else Value("teks")


@frozen(kw_only=True)
class Listed(Formula):
    """Rows as they are written here, with values among their words; a name is a record, or all rows of a list."""

    entries: tuple[str | Mapping[str, str], ...] = key(
        TupleOf(shapes.Either(lambda node: NAME if isinstance(node.value, str) else _CELLS, (NAME, _CELLS))),
        name="isi",
    )

    def uses(self) -> Iterator[Use]:
        for entry in self.entries:
            if isinstance(entry, str):
                yield Use("isi", entry)
            else:
                yield from (Use("isi", name, "nilai") for cell in entry.values() for name in _AMONG_WORDS.findall(cell))

    def value(self, known: Values) -> Any:
        made: list[Any] = []
        for entry in self.entries:
            if isinstance(entry, str):
                found = look_up(known, entry)
                if isinstance(found, OpenList):
                    return found
                made += [found] if isinstance(found, Mapping) else list_rows(found)
            else:
                made.append(Sparse({name: Worded(words=cell).value(known) for name, cell in entry.items()}))
        return made

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        columns: dict[str, Meaning] = {}
        for entry in self.entries:
            if isinstance(entry, str):
                columns |= columns_of(meaning_at(names, entry))
            else:
                columns |= {name: Worded(words=cell).meaning(names) for name, cell in entry.items()}
        return Items(Parts(columns))


def _start(written: str, value: Any) -> Any:
    """Where a line of a table begins: a day beside days, else a number."""
    return date.fromisoformat(written) if isinstance(value, date) else quantity_amount(written)
