"""The values that the names of a question can take, and for ranges the few values that stand for all others.

Conditions only compare: a name with a constant, or a name with a name. Whether one holds therefore depends on
how its values are ordered among themselves and among the constants, and on nothing else. So a range is reduced
to its boundaries (the constants of the question, and the least and greatest value allowed) and, between two
neighbouring boundaries, as many values as there are names compared with each other: every possible order of
them occurs among these values. Trying them all is a proof, not a sample. Where some of the names answer to others
("whatever the quorum, is there a number …"), the values just below a boundary are tried as well, because there it
counts how many values are left.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import date
from decimal import Decimal
from itertools import chain, combinations, pairwise
from math import ceil, floor
from typing import Any, Final, TypeAlias

from pbj_rules.engine.case.parts import MAX_COUNT, largest
from pbj_rules.engine.language.normal import list_tests
from pbj_rules.engine.language.parser import LAST_DAY
from pbj_rules.engine.language.tree import (
    FRACTIONAL_KINDS,
    NUMBER_KINDS,
    And,
    Compare,
    Condition,
    Contains,
    Exists,
    Kind,
    Literal,
    Not,
    Operator,
    Or,
    Present,
    Source,
    Symbol,
    Term,
    Type,
    symbols_of,
)
from pbj_rules.engine.regulation.model import Regulation
from pbj_rules.errors import PbjError
from pbj_rules.inputs.shapes import FIRST_DAY
from pbj_rules.values.money import SEN, Money, round_money
from pbj_rules.values.numbers import MAX_PLACES, round_decimal

__all__ = ["ABSENT", "Assignment", "Domains", "as_value", "bounds_of", "compared", "equals", "names_of"]

# An optional fact that is not given has no value at all.
ABSENT: Final = None
Assignment: TypeAlias = "Mapping[Symbol, Any]"
_Pairs: TypeAlias = "tuple[tuple[Symbol, Term], ...]"
_Between: TypeAlias = "Callable[[Money, Money, int, bool], Iterator[Money]]"

_FEW_WORDS: Final = 8  # every subset of a list of choices is tried
_MOST_WORDS: Final = 14
_RANGED: Final = frozenset({*NUMBER_KINDS, Kind.DAY, Kind.TEXT})


class Domains:
    """Domains of names under a regulation: bounds and defaults are its own."""

    def __init__(self, regulation: Regulation) -> None:
        self.regulation = regulation

    def of(self, trees: Iterable[Condition], answering: bool = False) -> dict[Symbol, tuple[Any, ...]]:
        """The values to try for each name of the conditions, the most ordinary first."""
        trees = tuple(trees)
        names = names_of(trees)
        pairs = tuple(compared(trees))
        groups = _compared_groups(names, pairs)
        return {name: self._values(name, groups[name], pairs, answering, trees) for name in names}

    def _values(
        self, name: Symbol, group: frozenset[Symbol], pairs: _Pairs, answering: bool, trees: Iterable[Condition]
    ) -> tuple[Any, ...]:
        values: tuple[Any, ...]
        match name.type.kind:
            case Kind.FLAG:
                values = (True, False)
            case Kind.CHOICE:
                values = name.type.values
            case Kind.CHOICES:
                values = tuple(_subsets(_choose_words(name, trees)))
            case _:
                values = self._representatives(name, group, pairs, answering)
        return values if name.wajib else (*values, ABSENT)

    def _representatives(
        self, name: Symbol, group: frozenset[Symbol], pairs: _Pairs, answering: bool
    ) -> tuple[Any, ...]:
        low, high = bounds_of(self.regulation, name)
        marks: set[Money] = {edge for member in group for edge in bounds_of(self.regulation, member)}
        marks |= {self._ordinary(member) for member in group}
        marks |= {_number(other) for one, other in pairs if one in group and isinstance(other, Literal)}
        if name.type.kind in FRACTIONAL_KINDS:  # it must also fit around the whole numbers that it is compared with
            marks.update(_fill_gaps(marks, _between, len(group), answering))
            between = _decimals_between
        else:
            between = _amounts_between if name.type.kind is Kind.RUPIAH else _between
        values = {*marks, *_fill_gaps(marks, between, len(group), answering)}
        if name.type.kind in (Kind.COUNT, Kind.DAYS):
            values = {value for value in values if isinstance(value, int)}
        ordinary = self._ordinary(name)
        allowed = [value for value in values if low <= value <= high]
        allowed.sort(key=lambda value: (value != ordinary, value < 0, abs(value)))
        return tuple(as_value(name, value) for value in allowed)

    def _ordinary(self, name: Symbol) -> Money:
        """The value that a name has where nothing is said of it."""
        if name.source is Source.PARAMETER:
            return self.regulation.parameter[name.name].nilai
        low, _ = bounds_of(self.regulation, name)
        return self.regulation.first_day.toordinal() if name.type.kind is Kind.DAY else max(low, 0)


def names_of(trees: Iterable[Condition]) -> tuple[Symbol, ...]:
    """Every name of the conditions, once; columns of elements are no names of their own."""
    found = chain.from_iterable(symbols_of(tree) for tree in trees)
    return tuple(dict.fromkeys(name for name in found if name.source is not Source.ELEMENT))


def equals(name: Symbol, value: Any) -> Condition:
    """The condition that the name has the value (one of those that ``Domains`` gives; no text)."""
    if value is ABSENT:
        return Not(Present(name))
    if name.type.kind is Kind.CHOICES:
        has = [Contains(name, (Literal(word, Type(Kind.CHOICE, name.type.values)),)) for word in name.type.values]
        return And(
            tuple(tree if word in value else Not(tree) for word, tree in zip(name.type.values, has, strict=True))
        )
    return Compare(name, Operator.EQ, Literal(value, name.type))


def bounds_of(regulation: Regulation, name: Symbol) -> tuple[int, int]:
    """The least and the greatest value of a ranged name, a day as its ordinal."""
    if name.type.kind is Kind.DAY:
        return FIRST_DAY.toordinal(), LAST_DAY.toordinal()
    if name.type.kind is Kind.TEXT:
        return 1, MAX_COUNT
    if name.source is Source.PARAMETER:
        return regulation.parameter[name.name].minimum, largest(name.type.kind)
    fact = regulation.fakta[name.name]
    is_signed = fact.is_calculated or fact.tipe is Kind.NUMBER
    return -fact.maksimum if is_signed else 0, fact.maksimum


def as_value(name: Symbol, number: Money) -> Any:
    """A number of a ranged name as conditions compare it: a day is a day, the n-th text some text."""
    if name.type.kind is Kind.DAY:
        return date.fromordinal(int(number))
    return f"teks {number}" if name.type.kind is Kind.TEXT else number


def _fill_gaps(marks: Iterable[Money], between: _Between, count: int, both_ends: bool) -> list[Money]:
    """Return the values that ``between`` gives for each two neighbouring marks."""
    values: list[Money] = []
    for low, high in pairwise(sorted(marks)):
        values += between(low, high, count, both_ends)
    return values


def _decimals_between(low: Money, high: Money, count: int, both_ends: bool) -> Iterator[Money]:
    """Yield numbers between two, with as few places as give enough of them."""
    places = 0
    while places < MAX_PLACES and (high - low) * 10**places <= count:
        places += 1
    for steps in _between(low * 10**places, high * 10**places, count, both_ends):
        yield round_decimal(Decimal(steps).scaleb(-places))


def _between(low: Money, high: Money, count: int, both_ends: bool) -> Iterator[Money]:
    """The first ``count`` whole numbers between two, and, if asked for, the last ones."""
    numbers = range(floor(low) + 1, ceil(high))
    yield from numbers[:count]
    if both_ends:
        yield from numbers[-count:]


def _amounts_between(low: Money, high: Money, count: int, both_ends: bool) -> Iterator[Money]:
    """Whole rupiah where enough of them fit, else sen: `<= 100` and `>= 101` leave a gap."""
    if high - low > count:
        return _between(low, high, count, both_ends)
    return (round_money(sen * SEN) for sen in _between(low * 100, high * 100, count, both_ends))


def _number(literal: Literal) -> Money:
    if isinstance(literal.value, Decimal):
        return literal.value
    return literal.value.toordinal() if isinstance(literal.value, date) else int(literal.value)


def _choose_words(name: Symbol, trees: Iterable[Condition]) -> tuple[str, ...]:
    """Of many words, one stands for all that the same tests name. Raises PbjError if too many remain."""
    if len(name.type.values) <= _FEW_WORDS:
        return name.type.values
    tests = (test for tree in trees for test in list_tests(tree) if isinstance(test, Contains) and test.name == name)
    named = [{word.value for word in test.values} for test in tests]
    kinds: dict[tuple[bool, ...], str] = {}
    for word in name.type.values:
        kinds.setdefault(tuple(word in words for words in named), word)
    if len(kinds) > _MOST_WORDS:
        remedy = f"gabungkan dengan `memuat salah satu dari` menjadi paling banyak {_MOST_WORDS - 1} kelompok"
        raise PbjError(f"kondisi membedakan terlalu banyak pilihan `{name.name}` untuk dicacah: {remedy}")
    return tuple(kinds.values())


def _subsets(words: tuple[str, ...]) -> Iterator[tuple[str, ...]]:
    return chain.from_iterable(combinations(words, size) for size in range(len(words) + 1))


def _compared_groups(names: Iterable[Symbol], pairs: _Pairs) -> dict[Symbol, frozenset[Symbol]]:
    """For each name the ranged names that it is compared with, directly or by way of others."""
    groups = {name: frozenset((name,)) for name in names}
    for name, other in pairs:
        if isinstance(other, Symbol) and name.type.kind in _RANGED:
            joined = groups[name] | groups[other]
            groups.update(dict.fromkeys(joined, joined))
    return groups


def compared(trees: Iterable[Condition]) -> Iterator[tuple[Symbol, Term]]:
    """Every name that the conditions compare, columns of elements included, each time with what it is compared with."""
    for tree in trees:
        match tree:
            case Compare(left, _, right):
                yield from ((one, other) for one, other in ((left, right), (right, left)) if isinstance(one, Symbol))
            case Not(part) | Exists(condition=part):
                yield from compared((part,))
            case And(parts) | Or(parts):
                yield from compared(parts)
