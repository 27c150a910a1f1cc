"""The rules' evaluator, for a paper: where a rule would wait for a value, a paper has a blank or does without."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from fractions import Fraction
from typing import Any, ClassVar, Final

from pbj_rules.documents.fields.blanks import Blank
from pbj_rules.documents.fields.formulas.operands import MAKE_BLANK, Values, is_known, look_up, read_amount
from pbj_rules.engine.language.computing import (
    EXTREMES,
    MAX_WORKING_DAYS,
    CompiledExpression,
    Compiler,
    multiply,
    read_percentage,
)
from pbj_rules.engine.language.statements import Divisor, Expression, Extreme, Product, Statement
from pbj_rules.engine.language.tree import AddDays, Kind, Literal, Present, Source, Symbol, symbols_of
from pbj_rules.engine.language.units import NUMBERS, ONE_PERCENT
from pbj_rules.runtime.records import frozen
from pbj_rules.values.quotients import get_exact, round_for_show

__all__ = ["FormulaRun", "PaperCompiler"]

_LEFT_OUT: Final = object()  # an optional value that nobody gave; None is one that is missing
_FRIDAY: Final = 4


class FormulaRun(dict[str, Any]):
    """The lists and rows that one run of a formula goes through. ``known``: the values of its paper.

    ``missing``: why it may have no value, the first cause first: a blank, or None for a value that is left out.
    """

    __slots__ = ("known", "missing")

    def __init__(self, known: Values) -> None:
        self.known = known
        self.missing: list[Blank | None] = []


@frozen(kw_only=True)
class PaperCompiler(Compiler):
    """Its functions take a `FormulaRun`.

    Attributes:
        round_value: Rounds the result before its limits, so that it never passes one.
        takes_zero_divisor: A division by zero gives 0, not a blank.
        counts_holidays: Working days are Monday to Friday.
    """

    trusts_empty_lists: ClassVar[bool] = True
    round_value: Callable[[Any, Values], Any]
    takes_zero_divisor: bool
    counts_holidays: bool

    def compile_result(self, tree: Any) -> CompiledExpression:
        """Compile a whole formula."""
        if isinstance(tree, Extreme):
            return self._compile_extreme(tree, self._compile_limited)
        return self._add_rounding(self.compile_once(tree))

    def statement(self, tree: Statement) -> CompiledExpression:
        if isinstance(tree, Present):
            symbol = tree.name
            return lambda run: is_known(look_up(_choose_record(run, symbol), symbol.name))
        return super().statement(tree)

    def expression(self, tree: Expression) -> CompiledExpression:
        match tree:
            case Product(parts):
                return self._compile_product(parts)
            case Divisor(part):
                return self._compile_divisor(part)
            case Extreme():
                return self._compile_extreme(tree, self._compile_optional)
            case AddDays(day, days, working):
                return self.apply(self.add_working_days if working else self.add_calendar_days, day, days)
        return super().expression(tree)

    def combine(self, operands: list[CompiledExpression], function: Callable[..., Any]) -> CompiledExpression:
        """Read every operand, also beside a missing one: the page asks about all that a formula rests on."""

        def apply_to_all(run: Any) -> Any:
            values = [operand(run) for operand in operands]
            return None if None in values else function(*values)

        return apply_to_all

    def symbol(self, symbol: Symbol) -> CompiledExpression:
        """Compile a name. A number that is left out is 0, and anything else leaves the result out."""
        read = self._compile_optional(symbol)
        is_number = symbol.type.kind in NUMBERS

        def read_or_default(run: Any) -> Any:
            value = read(run)
            if value is not _LEFT_OUT:
                return value
            if is_number:
                return 0
            run.missing.append(None)
            return None

        return read_or_default

    def add_calendar_days(self, day: date, number: Any) -> date | None:
        """Part of a day counts for nothing."""
        return super().add_calendar_days(day, int(number))

    def add_working_days(self, day: date, number: Any) -> date | None:
        """Count in a year of unknown holidays too, about which a final paper asks."""
        if self.counts_holidays and number:
            weeks, weekday = divmod(min(day.weekday(), _FRIDAY) + int(number), _FRIDAY + 1)
            return self.add_calendar_days(day, 7 * weeks + weekday - day.weekday())
        return self.calendar().after(day, int(number), working=True) if abs(number) <= MAX_WORKING_DAYS else None

    def _compile_optional(self, tree: Expression) -> CompiledExpression:
        """Compile a value that may be a name which is left out."""
        if not isinstance(tree, Symbol):
            return self.expression(tree)
        find = read_amount if tree.type.kind in NUMBERS else look_up
        convert = read_percentage if tree.type.kind is Kind.SHARE else get_exact

        def read_name(run: Any) -> Any:
            value = find(_choose_record(run, tree), tree.name)
            if type(value) is int and convert is get_exact:  # most cells of a long table
                return value
            if isinstance(value, Blank):
                run.missing.append(value)
                return None
            return _LEFT_OUT if value is None else convert(value)

        return read_name

    def _compile_product(self, parts: Sequence[Expression]) -> CompiledExpression:
        """A multiplier of 0 gives 0, whatever is missing. One that is left out leaves the result out."""
        reads = [self.expression(parts[0]), *map(self._compile_optional, parts[1:])]
        multipliers = [at for at, part in enumerate(parts) if at and not isinstance(part, Divisor)]

        def compute(run: Any) -> Any:
            noted = len(run.missing)
            values = [read(run) for read in reads]
            for at in multipliers:
                if values[at] == 0:
                    del run.missing[noted:]
                    return 0
            if _LEFT_OUT in values:
                run.missing.append(None)
                return None
            return None if None in values else multiply(*values)

        return compute

    def _compile_divisor(self, part: Expression) -> CompiledExpression:
        read = self.expression(part)
        names = ", ".join(symbol.name for symbol in symbols_of(part))
        reason = f"pembaginya nol; perbaiki {names}" if names else "pembaginya nol"

        def invert(run: Any) -> Any:
            number = read(run)
            if number:
                return 1 / Fraction(number)
            if number is None or self.takes_zero_divisor:
                return number
            run.missing.append(run.known[MAKE_BLANK](reason))
            return None

        return invert

    def _compile_extreme(
        self, tree: Extreme, compile_part: Callable[[Expression], CompiledExpression], floor: Any = None
    ) -> CompiledExpression:
        """A value that is left out is no limit. A result at its ``floor`` does not ask for its ceiling."""
        first, second, choose = tree.first, tree.second, EXTREMES[tree.word]
        if isinstance(first, Extreme):
            read_first = self._compile_extreme(first, compile_part, _find_floor(tree))
        else:
            read_first = compile_part(first)
        read_second = self._compile_stated(second) or compile_part(second)

        def compute(run: Any) -> Any:
            value = read_first(run)
            if value is None or value == floor:
                return value
            limit = read_second(run)
            if value is _LEFT_OUT and limit is _LEFT_OUT:
                run.missing.append(None)
                return None
            if limit is None or value is _LEFT_OUT:
                return limit
            return value if limit is _LEFT_OUT else choose(value, limit)

        return compute

    def _compile_stated(self, limit: Expression) -> CompiledExpression | None:
        """Compile a limit that is not rounded, as it is only a value or `rate dibagi 1%`; None for any other."""
        match limit:
            case Symbol() | Literal():
                return self._compile_optional(limit)
            case Product((Symbol() as rate, Divisor(percent))) if percent == ONE_PERCENT:
                read = self._compile_optional(rate)
                return lambda run: share if (share := read(run)) in (None, _LEFT_OUT) else round_for_show(share * 100)
        return None

    def _compile_limited(self, tree: Expression) -> CompiledExpression:
        return self._add_rounding(self._compile_optional(tree))

    def _add_rounding(self, read: CompiledExpression) -> CompiledExpression:
        def read_rounded(run: Any) -> Any:
            value = read(run)
            return value if value is None or value is _LEFT_OUT else self.round_value(value, run.known)

        return read_rounded


def _find_floor(tree: Extreme) -> Any:
    """Return the 0 of `terbesar (terkecil a dan b) dan 0`; None for any other form."""
    match tree:
        case Extreme("terbesar", Extreme("terkecil"), Literal(floor)):
            return floor
    return None


def _choose_record(run: Any, symbol: Symbol) -> Any:
    return run if symbol.source is Source.ELEMENT else run.known
