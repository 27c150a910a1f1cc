"""Makes functions of what checks and calculations say. Where a value is missing, nobody knows what follows.

A function takes the names of a case's file with their values, and gives None for what is not known.
"""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from fractions import Fraction
from functools import lru_cache
from math import prod
from typing import Any, ClassVar, Final, Protocol, TypeAlias

from attrs import field

from pbj_rules.engine.language.statements import (
    Count,
    DaysBetween,
    Difference,
    Divisor,
    Elements,
    Expression,
    Extreme,
    HasWords,
    Holiday,
    Product,
    Some,
    Statement,
    Subtrahend,
    Sum,
    Total,
)
from pbj_rules.engine.language.tree import (
    AddDays,
    And,
    Compare,
    Kind,
    Literal,
    Not,
    OneOf,
    Operator,
    Or,
    Present,
    Symbol,
    list_operands,
)
from pbj_rules.runtime.records import frozen
from pbj_rules.values.dates import find_date
from pbj_rules.values.npwp import canonical_npwp
from pbj_rules.values.quantities import quantity_amount

__all__ = [
    "MAX_WORKING_DAYS",
    "Alike",
    "Compiler",
    "Known",
    "Row",
    "Told",
    "WorkingDays",
    "alike_in",
    "each_of",
    "elements_of",
    "found_at",
]

MAX_WORKING_DAYS: Final = 1000  # that are added to a day, one by one
_TEXTS: Final = frozenset({Kind.TEXT, Kind.PERSON, Kind.IDENTITY, Kind.CHOICE})
_TITLES: Final = re.compile(r"((prof|dr|drs|dra|drg|drh|ir|apt|h|hj|kh) )+")
_STATEMENTS: Final = (And, Or, Not, Compare, OneOf, Present, Some, HasWords, Holiday)
_EXTREMES: Final[Mapping[str, Callable[..., Any]]] = {"terkecil": min, "terbesar": max}
_LISTS: Final = (tuple, list)
_ABSENT: Final[tuple[object, ...]] = (None, "", (), [], {})
_KEPT: Final = 1024
_WRITTEN_NOWHERE: Final = dict.fromkeys(("id", "judul", "jawaban", "ke", "peran", "dihitung"), "")


class WorkingDays(Protocol):
    """What is asked of an office's calendar."""

    def knows(self, day: date) -> bool: ...

    def closed(self, day: date) -> str: ...

    def after(self, day: date, number: int, *, working: bool = False) -> date: ...

    def between(self, first: date, last: date, *, working: bool = False) -> int: ...


class Row(dict[str, Any]):
    """A record of a case's file with its place there; a key that it does not have has no value.

    ``places``: where keys stand that are not written beneath that place; those that are written nowhere are empty.
    """

    __slots__ = ("path", "places")

    def __init__(self, values: Mapping[str, Any], path: str, places: Mapping[str, str] = _WRITTEN_NOWHERE) -> None:
        self.update(values)
        self.path = path
        self.places = places

    def place(self, key: str) -> str:
        """Where a value stands, if it does."""
        return self.places.get(key, f"{self.path}.{key}")

    def __missing__(self, key: str) -> Any:
        return None


Known: TypeAlias = "dict[str, Any]"
Told: TypeAlias = "Callable[[Known], Any]"


def found_at(names: Known, path: str) -> Any:
    """The value of a path; of papers of one kind that of the latest."""
    if "." not in path or path in names:  # rules know a dotted name as a whole
        return names[path]
    first, *rest = path.split(".")
    found = names[first]
    for part in rest:
        if isinstance(found, _LISTS):
            found = found[-1] if found else None
        if found is None:
            return None
        found = found[part] if isinstance(found, Row) else found.get(part)
    return found


def elements_of(names: Known, of: tuple[str, ...]) -> Iterator[Row]:
    """The elements of lists, each knowing its place and its number; a record is a list of one."""
    for path in of:
        found = found_at(names, path)
        if isinstance(found, Row):
            yield found
        elif found and isinstance(found[0], Row):
            yield from found
        elif found:
            where = _place(names, path)
            for number, row in enumerate(found, 1):
                yield Row({**row, "ke": number}, f"{where}[{number}]")


def _place(names: Known, path: str) -> str:
    """Where a list within a record stands."""
    first, _, rest = path.partition(".")
    holder = names[first]
    if isinstance(holder, tuple | list):
        holder = holder[-1]
    return f"{holder.path}.{rest}"


@frozen
class Compiler:
    """``calendar``: gives the days on which offices work, which few checks need."""

    calendar: Callable[[], WorkingDays]
    trusts_empty_lists: ClassVar[bool] = False  # to a check, an empty list is one that nobody has filled in
    # By id, as hashing a tree costs as much as compiling it. Holding the tree keeps its id from being reused.
    _compiled: dict[int, tuple[object, Told]] = field(factory=dict, init=False, eq=False)

    def compile_once(self, tree: Any) -> Told:
        """Return the cached function of a statement or an expression."""
        if id(tree) not in self._compiled:
            compiled = self.statement(tree) if isinstance(tree, _STATEMENTS) else self.expression(tree)
            self._compiled[id(tree)] = tree, compiled
        return self._compiled[id(tree)][1]

    def statement(self, tree: Statement) -> Told:
        """Whether something is so: True, False, or None."""
        match tree:
            case And(parts) | Or(parts):
                return _join([self.statement(part) for part in parts], decisive=isinstance(tree, Or))
            case Not(part):
                inner = self.statement(part)
                return lambda names: None if (found := inner(names)) is None else not found
            case Compare(left, sign, right):
                return self.compared(left, sign, right)
            case Present(name):
                path = name.name
                return lambda names: found_at(names, path) not in _ABSENT
            case OneOf(name, values):
                return self.one_of(name, values)
            case HasWords(text, words):
                return _known([self.expression(part) for part in (text, *words)], contains)
            case Holiday(day):
                return _known([self.expression(day)], self.is_holiday)
            case Some(elements, condition):
                if condition is None:
                    return lambda names: any(True for _ in each_of(names, elements))
                holds = self.statement(condition)
                return lambda names: self.find_any([holds(names) for _ in each_of(names, elements)])

    def compared(self, left: Expression, sign: Operator, right: Expression) -> Told:
        one, other, test = self.expression(left), self.expression(right), getattr(operator, sign.name.lower())
        if left.type.kind in _TEXTS:
            same = sameness({left.type.kind, right.type.kind})
            return _known([one, other], lambda a, b: test(same(a), same(b)))
        return _known([one, other], test)

    def one_of(self, name: Symbol, values: tuple[Literal, ...]) -> Told:
        if name.type.kind in _TEXTS:
            same = sameness({name.type.kind})
            wanted = {same(str(value.value)) for value in values}
            return _known([self.expression(name)], lambda one: same(one) in wanted)
        numbers = {value.value for value in values}
        return _known([self.expression(name)], lambda one: one in numbers)

    def expression(self, tree: Expression) -> Told:
        """A value, or None."""
        match tree:
            case Literal(value):
                return lambda _: value
            case Symbol():
                return self.symbol(tree)
            case Sum(parts):
                return _known([self.expression(part) for part in parts], _add)
            case Subtrahend(part):
                return _known([self.expression(part)], operator.neg)
            case Product(parts):
                return _known([self.expression(part) for part in parts], _multiply)
            case Divisor(part):
                return _known([self.expression(part)], lambda number: 1 / Fraction(number) if number else None)
            case Extreme(word, first, second):
                return _known([self.expression(first), self.expression(second)], _EXTREMES[word])
            case Difference(one, other):
                return _known([self.expression(one), self.expression(other)], lambda a, b: abs(_add(a, -b)))
            case AddDays(day, days, working):
                add = self.add_working_days if working else _add_calendar_days
                return _known([self.expression(day), self.expression(days)], add)
            case DaysBetween(first, last, working):
                count = self.days if working else lambda a, b: max((b - a).days, 0)
                return _known([self.day(first), self.day(last)], count)
            case Total(term, elements, _, condition, word):
                return self.gather(word, self.expression(term), elements, condition)
            case Count(elements, condition):
                return self.gather("jumlah", lambda _: 1, elements, condition)

    def symbol(self, symbol: Symbol) -> Told:
        return _amount_at(symbol.name) if symbol.type.kind is Kind.AMOUNT else _value_at(symbol.name)

    def gather(self, word: str, term: Told, elements: Sequence[Elements], condition: Statement | None) -> Told:
        """Return the function that sums a term over the elements that count, or finds its least or greatest value."""
        holds = self.statement(condition) if condition is not None else lambda _: True

        def compute(names: Known) -> Any:
            values = []
            is_empty = True
            for _ in each_of(names, elements):
                is_empty = False
                counts = holds(names)
                if counts is False:
                    continue
                value = None if counts is None else term(names)
                if value is None:
                    return None
                values.append(value)
            if is_empty and not self.trusts_empty_lists:
                return None
            return _add(*values) if word == "jumlah" else _EXTREMES[word](values, default=None)

        return compute

    def find_any(self, truths: list[bool | None]) -> bool | None:
        """Whether one of the elements is so."""
        if True in truths:
            return True
        return None if None in truths or not (truths or self.trusts_empty_lists) else False

    def is_holiday(self, day: date) -> bool | None:
        return bool(self.calendar().closed(day))

    def add_working_days(self, day: date, number: Any) -> date | None:
        """None for part of a day, for too many, and where the holidays of a year are not known."""
        calendar = self.calendar()
        if number % 1 or not 0 <= number <= MAX_WORKING_DAYS or not calendar.knows(day):
            return None
        last = calendar.after(day, int(number), working=True)
        return last if self.knows_years(day, last) else None

    def knows_years(self, first: date, last: date) -> bool:
        """Return whether the holidays are known in the years of two days, and in those between."""
        years = range(min(first, last).year, max(first, last).year + 1)
        return all(self.calendar().knows(date(year, 1, 1)) for year in years)

    def list_unknown(self, tree: Any, names: Known) -> Iterator[Any]:
        """Yield the innermost parts that leave a tree without a value. Meanwhile their elements are in ``names``."""
        if self.compile_once(tree)(names) is not None:
            return
        is_innermost = True
        for part in self._list_needed(tree, names):
            for unknown in self.list_unknown(part, names):
                is_innermost = False
                yield unknown
        if is_innermost:
            yield tree

    def _list_needed(self, tree: Any, names: Known) -> Iterator[Any]:
        """Yield the parts that a tree's value follows from; those about elements once for each."""
        if not isinstance(tree, Some | Count | Total):
            yield from list_operands(tree)
            return
        for _ in each_of(names, tree.elements):
            if tree.condition is not None:
                yield tree.condition
            counts = tree.condition is None or self.compile_once(tree.condition)(names) is not False
            if isinstance(tree, Total) and counts:
                yield tree.term

    def day(self, tree: Expression) -> Told:
        value = self.expression(tree)
        return value if tree.type.kind is Kind.DAY else lambda names: find_date(value(names) or "").day

    def written(self, tree: Expression) -> Told:
        """A value as it stands in the file, where it does."""
        return _value_at(tree.name) if isinstance(tree, Symbol) else self.expression(tree)

    def days(self, first: date, last: date) -> int | None:
        """The working days after ``first`` until ``last``; None where the holidays of these years are not known."""
        if not self.knows_years(first, last):
            return None
        return max(self.calendar().between(first, last, working=True), 0)


def _add(*numbers: Any) -> Any:
    return sum(_align(numbers))


def _multiply(*numbers: Any) -> Any:
    return prod(_align(numbers))


def _align(numbers: Sequence[Any]) -> Sequence[Any]:
    """A quotient is kept as an exact fraction, with which a Decimal does not compute."""
    return [*map(Fraction, numbers)] if Fraction in map(type, numbers) else numbers


def _add_calendar_days(day: date, number: Any) -> date | None:
    """None for part of a day, and beyond the calendar."""
    if number % 1 or not 0 <= number <= (date.max - day).days:
        return None
    return day + timedelta(int(number))


@lru_cache(_KEPT)
def _text(written: str) -> str:
    """A text by its letters and figures alone."""
    return re.sub(r"[\W_]+", " ", written).strip().casefold()


@lru_cache(_KEPT)
def _person(written: str) -> str:
    """A name without the titles before and behind it."""
    return _TITLES.sub("", _text(written.partition(",")[0]))


def sameness(kinds: set[Kind]) -> Callable[[str], str]:
    """What two texts of these kinds have in common where they say the same."""
    if Kind.PERSON in kinds:
        return _person
    return canonical_npwp if Kind.IDENTITY in kinds else _text


def contains(text: Any, *words: Any) -> bool:
    """Whether a text has one of these words in it, or a list of choices one of these choices."""
    if isinstance(text, str):
        return any(_spaced(str(word)) in _spaced(text) for word in words)
    return any(word in text for word in words)


@lru_cache(_KEPT)
def _spaced(written: str) -> str:
    return " ".join(written.casefold().split())


def _value_at(path: str) -> Told:
    first, _, part = path.partition(".")
    if not part:
        return operator.itemgetter(first)
    if "." in part:
        return lambda names: found_at(names, path)

    def value(names: Known) -> Any:
        found = names[first]
        if found.__class__ is tuple:
            found = found[-1] if found else None
        return None if found is None else found[part]

    return value


def _amount_at(path: str) -> Told:
    """A number that papers write as a text; one that was computed is a number already."""
    value = _value_at(path)
    return lambda names: quantity_amount(found) if isinstance(found := value(names), str) else found


def _known(parts: list[Told], tell: Callable[..., Any]) -> Told:
    """What follows from values, once all of them are known."""
    if len(parts) == 2:  # nearly all are, and most time is spent here
        one, other = parts

        def of_two(names: Known) -> Any:
            a = one(names)
            if a is None:
                return None
            b = other(names)
            return None if b is None else tell(a, b)

        return of_two

    def of_several(names: Known) -> Any:
        values = [part(names) for part in parts]
        return None if None in values else tell(*values)

    return of_several


def _join(parts: list[Told], *, decisive: bool) -> Told:
    """Three-valued `and` (False is decisive) or `or` (True is)."""

    def holds(names: Known) -> bool | None:
        known: bool | None = not decisive
        for part in parts:
            told: bool | None = part(names)
            if told is decisive:
                return decisive
            if told is None:
                known = None
        return known

    return holds


def each_of(names: Known, elements: Sequence[Elements], alike: Sequence[Alike | None] = ()) -> Iterator[None]:
    """Gives the names of elements their values, one after another; a later list may be within an earlier element.

    ``alike``: for each, what it must have in common with those before it; the others are passed over.
    """
    if not elements:
        yield None
        return
    first, wanted = elements[0], alike[0] if alike else None
    rest = elements[1:]
    for row in elements_of(names, first.of) if wanted is None else wanted.among(names, first.of):
        names[first.name] = row
        if rest:
            yield from each_of(names, rest, alike[1:])
        else:
            yield None


@frozen
class Alike:
    """That the ``key`` of an element says the same as ``other``, a path that is known by then."""

    key: str
    other: str
    same: Callable[[str], str]

    def of(self, row: Row) -> str | None:
        """What a row says there, as it is compared."""
        return None if row[self.key] is None else self.same(str(row[self.key]))

    def among(self, names: Known, of: tuple[str, ...]) -> Sequence[Row]:
        """The elements of which that is true."""
        by_key = self.index(names, of)
        value = found_at(names, self.other)
        return () if value is None else by_key.get(self.same(str(value)), ())

    def is_decided(self, names: Known, of: tuple[str, ...]) -> bool:
        """Return whether there are elements, and it is known of each whether that is true."""
        by_key = self.index(names, of)
        return bool(by_key) and None not in by_key and found_at(names, self.other) is not None

    def index(self, names: Known, of: tuple[str, ...]) -> Mapping[str | None, Sequence[Row]]:
        """Return the elements by what they say. They are sorted once, which is kept with the names."""
        kept = " ".join((*of, self.key, self.same.__name__))
        if kept not in names:
            by_key: dict[str | None, list[Row]] = {}
            names[kept] = by_key
            for row in elements_of(names, of):
                by_key.setdefault(self.of(row), []).append(row)
        found: Mapping[str | None, Sequence[Row]] = names[kept]
        return found


def alike_in(elements: Sequence[Elements], at: int, condition: Statement) -> Alike | None:
    """What a condition wants an element to have in common with something before it; only such need to be looked at."""
    if elements[at].within:
        return None
    later = {one.name for one in elements[at:]}
    for part in condition.parts if isinstance(condition, And) else (condition,):
        if not isinstance(part, Compare) or part.operator is not Operator.EQ or part.left.type.kind not in _TEXTS:
            continue
        for mine, other in ((part.left, part.right), (part.right, part.left)):
            if isinstance(mine, Symbol) and isinstance(other, Symbol):
                name, _, key = mine.name.partition(".")
                if name == elements[at].name and "." not in key and other.name.partition(".")[0] not in later:
                    return Alike(key, other.name, sameness({mine.type.kind, other.type.kind}))
    return None
