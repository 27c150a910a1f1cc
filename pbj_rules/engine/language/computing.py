"""Compiles the trees of checks and calculations to functions.

Such a function takes the names of a case with their values. It returns None where a value that it needs is missing.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from decimal import MAX_PREC, Context, Decimal
from fractions import Fraction
from functools import partial
from math import prod
from typing import Any, ClassVar, Final, Protocol, TypeAlias

from attrs import field

from pbj_rules.engine.language.rows import Bindings, each_of, found_at
from pbj_rules.engine.language.saying import say_choice, say_value
from pbj_rules.engine.language.settling import list_open, settle
from pbj_rules.engine.language.statements import (
    AddMonths,
    BranchCondition,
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
    Wording,
)
from pbj_rules.engine.language.texts import TEXT_KINDS, choose_normal_form, contains_part, contains_word
from pbj_rules.engine.language.tree import (
    RATIO,
    YEARS,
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
from pbj_rules.values.dates import add_months, find_date
from pbj_rules.values.money import SEN
from pbj_rules.values.numbers import ROUNDINGS, round_decimal
from pbj_rules.values.quantities import quantity_amount
from pbj_rules.values.quotients import get_exact, round_for_show

__all__ = [
    "EXACT",
    "EXTREMES",
    "MAX_WORKING_DAYS",
    "CompiledExpression",
    "Compiler",
    "WorkingDays",
    "hold_value",
    "multiply",
    "read_percentage",
]

CompiledExpression: TypeAlias = "Callable[[Bindings], Any]"

MAX_WORKING_DAYS: Final = 1000  # that are added to a day, one by one
_STATEMENTS: Final = (And, Or, Not, Compare, OneOf, Present, Some, HasWords, Holiday, BranchCondition)
EXACT: Final = Context(MAX_PREC)  # Decimals are only added and multiplied; a quotient is a Fraction
_LEAST_GROUPED: Final = 10_000  # a smaller count may be a year, which has no dot
EXTREMES: Final[Mapping[str, Callable[..., Any]]] = {"terkecil": min, "terbesar": max}
_ABSENT: Final[tuple[object, ...]] = (None, "", (), [], {})


class WorkingDays(Protocol):
    """What is asked of an office's calendar."""

    def knows(self, day: date) -> bool: ...

    def closed(self, day: date) -> str: ...

    def after(self, day: date, number: int, *, working: bool = False) -> date: ...

    def between(self, first: date, last: date, *, working: bool = False) -> int: ...


@frozen
class Compiler:
    """``calendar``: gives the days on which offices work, which few checks need."""

    calendar: Callable[[], WorkingDays]
    trusts_empty_lists: ClassVar[bool] = False  # to a check, an empty list is one that nobody has filled in
    # By id, as hashing a tree costs as much as compiling it. Holding the tree keeps its id from being reused.
    _compiled: dict[int, tuple[object, CompiledExpression]] = field(factory=dict, init=False, eq=False)

    def compile_once(self, tree: Any) -> CompiledExpression:
        """Return the cached function of a statement or an expression."""
        if id(tree) not in self._compiled:
            compiled = self.statement(tree) if isinstance(tree, _STATEMENTS) else self.expression(tree)
            self._compiled[id(tree)] = tree, compiled
        return self._compiled[id(tree)][1]

    def statement(self, tree: Statement) -> CompiledExpression:
        """Compile a truth. Its function returns True, False or None."""
        match tree:
            case And(parts) | Or(parts):
                return _join([self.statement(part) for part in parts], decisive=isinstance(tree, Or))
            case Not(part):
                return _apply_unless_none([self.statement(part)], operator.not_)
            case Compare(left, sign, right):
                return self.compile_comparison(left, sign, right)
            case Present(name):
                path = name.name
                return lambda names: found_at(names, path) not in _ABSENT
            case OneOf(name, values):
                return self.compile_membership(name, values)
            case HasWords(text, words, is_whole):
                return self.apply(contains_word if is_whole else self.contains, text, *words)
            case Holiday(day):
                return self.apply(self.is_holiday, day)
            case BranchCondition(branch_condition):
                return lambda names: settle(branch_condition, select_known(names))
            case Some(elements, condition):
                if condition is None:
                    return lambda names: any(True for _ in each_of(names, elements))
                holds = self.statement(condition)
                return lambda names: self.find_any([holds(names) for _ in each_of(names, elements)])

    def expression(self, tree: Expression) -> CompiledExpression:
        """Compile a value."""
        match tree:
            case Literal(value):
                return lambda _: value
            case Symbol():
                return self.symbol(tree)
            case Sum(parts):
                return self.apply(_add, *parts)
            case Subtrahend(part):
                return self.apply(operator.neg, part)
            case Product(parts):
                return self.apply(multiply, *parts)
            case Divisor(part):
                return self.apply(_invert, part)
            case Extreme(word, first, second):
                return self.apply(EXTREMES[word], first, second)
            case Difference(first, second):
                return self.apply(_measure_distance, first, second)
            case AddDays(day, days, working):
                return self.apply(self.add_working_days if working else self.add_calendar_days, day, days)
            case AddMonths(day, number, unit):
                return self.apply(partial(_add_periods, 12 if unit == YEARS else 1), day, number)
            case DaysBetween(first, last, working):
                count = self.count_working_days if working else _count_calendar_days
                return self.combine([self.day(first), self.day(last)], count)
            case Total(term, elements, _, condition, word):
                return self.gather(word, self.expression(term), elements, condition)
            case Count(elements, condition):
                return self.gather("jumlah", lambda _: 1, elements, condition)
            case Wording(pieces):
                return self.combine([self.compile_piece(piece) for piece in pieces], lambda *said: "".join(said))

    def compile_piece(self, piece: str | Expression) -> CompiledExpression:
        """Compile a part of a text to the words that stand for it."""
        if isinstance(piece, str):
            return lambda _: piece
        return self.apply(partial(_say_in_text, piece.type.kind), piece)

    def apply(self, function: Callable[..., Any], *operands: Expression) -> CompiledExpression:
        """Compile a function of some values."""
        return self.combine([self.expression(operand) for operand in operands], function)

    def combine(self, operands: list[CompiledExpression], function: Callable[..., Any]) -> CompiledExpression:
        """Compile a function of some compiled values. It gives None if any of them is None."""
        return _apply_unless_none(operands, function)

    def symbol(self, symbol: Symbol) -> CompiledExpression:
        """Compile a name. A case holds a percentage as 80, and a calculation needs 0.8."""
        read = self.compile_lookup(symbol)
        if symbol.type.kind is Kind.AMOUNT:
            return _apply_unless_none([read], _read_quantity)
        if symbol.type.kind is Kind.SHARE and symbol.type.unit != RATIO:
            return _apply_unless_none([read], read_percentage)
        return _apply_unless_none([read], get_exact) if symbol.type.kind is Kind.NUMBER else read

    def compile_lookup(self, symbol: Symbol) -> CompiledExpression:
        """Compile a name to its value as the case holds it."""
        return _compile_path(symbol.name)

    def written(self, tree: Expression) -> CompiledExpression:
        """Compile a value for a message, which repeats a quantity such as `2 rim` as it was typed."""
        if isinstance(tree, Symbol) and tree.type.kind is Kind.AMOUNT:
            return self.compile_lookup(tree)
        return self.expression(tree)

    def day(self, tree: Expression) -> CompiledExpression:
        """Compile a date, or a text that tells one."""
        value = self.expression(tree)
        if tree.type.kind is Kind.DAY:
            return value
        return lambda names: find_date(value(names) or "").day

    def compile_comparison(self, left: Expression, sign: Operator, right: Expression) -> CompiledExpression:
        if left.type.kind not in TEXT_KINDS:
            return self.apply(getattr(operator, sign.name.lower()), left, right)
        is_same = self.choose_text_test({left.type.kind, right.type.kind})
        if sign is Operator.EQ:
            return self.apply(is_same, left, right)
        return self.apply(lambda first, second: not is_same(first, second), left, right)

    def compile_membership(self, name: Symbol, values: tuple[Literal, ...]) -> CompiledExpression:
        if name.type.kind not in TEXT_KINDS:
            numbers = {value.value for value in values}
            return self.apply(numbers.__contains__, name)
        is_same = self.choose_text_test({name.type.kind})
        words = [str(value.value) for value in values]
        return self.apply(lambda text: any(is_same(text, word) for word in words), name)

    def choose_text_test(self, kinds: set[Kind]) -> Callable[[str, str], bool]:
        """Return the function that tells whether two texts of these kinds say the same."""
        normalize = choose_normal_form(kinds)
        return lambda first, second: normalize(first) == normalize(second)

    def contains(self, text: Any, *words: Any) -> bool:
        """Return what `memuat` gives without `kata`."""
        return contains_part(text, *words)

    def gather(
        self, word: str, term: CompiledExpression, elements: Sequence[Elements], condition: Statement | None
    ) -> CompiledExpression:
        """Return the function that sums a term over the elements that count, or finds its least or greatest value."""
        holds = self.statement(condition) if condition is not None else lambda _: True

        def compute(names: Bindings) -> Any:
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
            return _add(*values) if word == "jumlah" else EXTREMES[word](values, default=None)

        return compute

    def find_any(self, truths: list[bool | None]) -> bool | None:
        """Whether one of the elements is so."""
        if True in truths:
            return True
        return None if None in truths or not (truths or self.trusts_empty_lists) else False

    def is_holiday(self, day: date) -> bool | None:
        return bool(self.calendar().closed(day))

    def add_calendar_days(self, day: date, number: Any) -> date | None:
        """Return None for part of a day, and beyond the calendar."""
        if number % 1 or not (date.min - day).days <= number <= (date.max - day).days:
            return None
        return day + timedelta(int(number))

    def add_working_days(self, day: date, number: Any) -> date | None:
        """Return None for part of a day, for too many, and where the holidays of a year are not known."""
        calendar = self.calendar()
        if number % 1 or abs(number) > MAX_WORKING_DAYS or not calendar.knows(day):
            return None
        last = calendar.after(day, int(number), working=True)
        return last if self.knows_years(day, last) else None

    def count_working_days(self, first: date, last: date) -> int | None:
        """Return those after ``first`` until ``last``; None where the holidays of these years are not known."""
        if not self.knows_years(first, last):
            return None
        return max(self.calendar().between(first, last, working=True), 0)

    def knows_years(self, first: date, last: date) -> bool:
        """Return whether the holidays are known in the years of two days, and in those between."""
        years = range(min(first, last).year, max(first, last).year + 1)
        return all(self.knows_year(year) for year in years)

    def knows_year(self, year: int) -> bool:
        return self.calendar().knows(date(year, 1, 1))

    def list_unknown(self, tree: Any, names: Bindings) -> Iterator[Any]:
        """Yield the innermost parts that leave a tree without a value. Meanwhile their elements are in ``names``."""
        if self.compile_once(tree)(names) is not None:
            return
        is_innermost = True
        for part in self.list_needed(tree, names):
            for unknown in self.list_unknown(part, names):
                is_innermost = False
                yield unknown
        if is_innermost:
            yield tree

    def list_needed(self, tree: Any, names: Bindings) -> Iterator[Any]:
        """Yield the parts that a tree's value follows from; those about elements once for each."""
        if isinstance(tree, BranchCondition):
            yield from list_open(tree.condition, select_known(names))
            return
        if not isinstance(tree, Some | Count | Total):
            yield from list_operands(tree)
            return
        for _ in each_of(names, tree.elements):
            if tree.condition is not None:
                yield tree.condition
            counts = tree.condition is None or self.compile_once(tree.condition)(names) is not False
            if isinstance(tree, Total) and counts:
                yield tree.term


def select_known(names: Bindings) -> Bindings:
    """Return the names that have a value."""
    return {name: value for name, value in names.items() if value is not None}


def hold_value(value: Any, kind: Kind, rounding: str = "") -> Any:
    """Return a computed value as a case holds it: a percentage as 80, and rounded as its kind or ``rounding`` says."""
    if value is not None and kind is Kind.SHARE:
        value = Fraction(value) * 100
    if not isinstance(value, Decimal | Fraction):
        return value
    if rounding:
        return ROUNDINGS[rounding](Fraction(value))
    if kind is not Kind.RUPIAH:
        return round_for_show(value)
    amount = round_decimal(value, places=2)
    return amount if isinstance(amount, int) else amount.quantize(SEN, context=EXACT)  # 12.5 is written 12.50


def _say_in_text(kind: Kind, value: Any) -> str:
    if kind is Kind.CHOICE:
        return say_choice(value)
    if kind is Kind.COUNT and abs(value) < _LEAST_GROUPED:
        return str(value)
    return say_value(hold_value(value, kind), kind)


def _add(*numbers: Any) -> Any:
    return sum(_align(numbers))


def multiply(*numbers: Any) -> Any:
    """Return the exact product."""
    return prod(_align(numbers))


def _align(numbers: Sequence[Any]) -> Sequence[Any]:
    """A quotient is kept as an exact fraction, with which a Decimal does not compute."""
    return [*map(Fraction, numbers)] if Fraction in map(type, numbers) else numbers


def _invert(number: Any) -> Fraction | None:
    return 1 / Fraction(number) if number else None


def _measure_distance(first: Any, second: Any) -> Any:
    return abs(_add(first, -second))


def _add_periods(months_each: int, day: date, number: Any) -> date | None:
    """Return None for part of a month or year, and beyond the calendar."""
    if number % 1:
        return None
    try:
        return add_months(day, int(number) * months_each)
    except (ValueError, OverflowError):
        return None


def _count_calendar_days(first: date, last: date) -> int:
    return max((last - first).days, 0)


def _read_quantity(value: Any) -> Any:
    """Papers write a quantity as a text. One that was computed is a number already."""
    return quantity_amount(value) if isinstance(value, str) else get_exact(value)


def read_percentage(number: int | Decimal) -> Decimal | Fraction:
    """Return 0.8 for the 80 that a case holds."""
    exact = get_exact(number)
    return exact / 100 if isinstance(exact, Fraction) else Decimal(exact).scaleb(-2)


def _compile_path(path: str) -> CompiledExpression:
    """Do `found_at`, faster for the paths of one or two parts that nearly all names have."""
    first, _, part = path.partition(".")
    if not part:
        return operator.itemgetter(first)
    if "." in part:
        return lambda names: found_at(names, path)

    def read_part(names: Bindings) -> Any:
        found = names[first]
        if found.__class__ is tuple:
            found = found[-1] if found else None
        return None if found is None else found[part]

    return read_part


def _apply_unless_none(operands: list[CompiledExpression], function: Callable[..., Any]) -> CompiledExpression:
    """Compile a call of ``function``. It gives None if any operand is None."""
    # Nearly all have one or two operands, and most of the time of checks is spent here.
    if len(operands) == 1:
        (read,) = operands

        def apply_to_one(names: Bindings) -> Any:
            value = read(names)
            return None if value is None else function(value)

        return apply_to_one
    if len(operands) == 2:
        read_first, read_second = operands

        def apply_to_two(names: Bindings) -> Any:
            first = read_first(names)
            if first is None:
                return None
            second = read_second(names)
            return None if second is None else function(first, second)

        return apply_to_two

    def apply_to_several(names: Bindings) -> Any:
        values = [operand(names) for operand in operands]
        return None if None in values else function(*values)

    return apply_to_several


def _join(parts: list[CompiledExpression], *, decisive: bool) -> CompiledExpression:
    """Compile a three-valued `and`, where False is decisive, or `or`, where True is."""

    def holds(names: Bindings) -> bool | None:
        result: bool | None = not decisive
        for part in parts:
            truth: bool | None = part(names)
            if truth is decisive:
                return decisive
            if truth is None:
                result = None
        return result

    return holds
