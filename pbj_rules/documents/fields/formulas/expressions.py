"""The formula that calculates. Its `nilai` is an expression of the rules."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from decimal import Decimal
from fractions import Fraction
from functools import cached_property
from typing import Any, Final

from attrs import fields, frozen

from pbj_rules.documents.fields.blanks import MissingList
from pbj_rules.documents.fields.formulas.base import NAME, Formula, Use
from pbj_rules.documents.fields.formulas.missing_values import FormulaRun, PaperCompiler
from pbj_rules.documents.fields.formulas.operands import CALENDAR, MAKE_BLANK, Values, look_up, read_amount
from pbj_rules.documents.fields.meanings import ANYTHING, Meaning, Value
from pbj_rules.engine.language.computing import CompiledExpression
from pbj_rules.engine.language.rows import Row
from pbj_rules.engine.language.statements import AddMonths, DaysBetween, Divisor, Elements, Holiday, Product
from pbj_rules.engine.language.tree import (
    AddDays,
    Kind,
    Literal,
    Source,
    Symbol,
    Type,
    get_kind,
    list_nodes,
    symbols_of,
)
from pbj_rules.engine.language.units import ONE_PERCENT
from pbj_rules.errors import Problem
from pbj_rules.inputs import shapes
from pbj_rules.inputs.declarations import Position, key, locate
from pbj_rules.inputs.shapes import Choice, Flag, Text, TupleOf
from pbj_rules.values.numbers import ROUNDINGS, round_decimal
from pbj_rules.values.quotients import round_for_show

__all__ = ["MAX_PLACES", "ExpressionFormula"]

MAX_PLACES: Final = 12
_SEN: Final = 2  # places


@frozen(kw_only=True)  # with slots, so that its compiled function is not pickled
class ExpressionFormula(Formula):
    """What `formula_types` adds once the names around it are known:

    Attributes:
        tree: The parsed ``text``.
        result: What its value stands for.
        fault: What is unclear about it.
        older: The formula of an earlier release that it translates.
        is_unsigned: It is an own amount or count, and no formula beside it expects it below zero.
    """

    text: str = key(Text(longest=2_000, meaning="hitungan, mis. `1,5% dari neto`"), name="nilai")
    rounding: str = key(Choice(tuple(ROUNDINGS)), default="", name="pembulatan")
    places: int | None = key(shapes.Integer(0, MAX_PLACES), default=None, name="desimal")
    whole_like: tuple[str, ...] = key(TupleOf(NAME), default=(), name="bulat_seperti")
    zero_quotient: int | None = key(shapes.Integer(0, 0), default=None, name="bila_pembagi_nol")
    counts_holidays: bool = key(Flag(), default=False, name="tanpa_akhir_pekan")
    written_at: Position = locate("nilai")  # noqa: RUF009  # it declares a field
    tree: Any = None
    result: Value = ANYTHING
    fault: Problem | None = None
    older: Formula | None = None
    is_unsigned: bool = False

    def uses(self) -> Iterator[Use]:
        yield from self._uses

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:  # noqa: ARG002  # every way has this signature
        return self.result

    def get_fault(self) -> Problem | None:
        return self.fault

    def value(self, known: Values) -> Any:
        run = FormulaRun(known)
        for name in self._lists:
            rows = look_up(known, name)
            if isinstance(rows, MissingList):
                return rows.blank
            run[name] = tuple(_PaperRow(row, number) for number, row in enumerate(rows or (), 1))
        compute = self._compile(known[CALENDAR]) if self._needs_calendar else self._compiled
        value = compute(run)
        if value is None:
            return run.missing[0] if run.missing else known[MAKE_BLANK]("tidak dapat dihitung")
        if self.rounding:
            return ROUNDINGS[self.rounding](Fraction(value))
        return self._round(value, known) if isinstance(value, Fraction) else value

    def list_keys(self) -> dict[str, Any]:
        """Return it as a field file writes it."""
        keys = {}
        for item in fields(ExpressionFormula):
            value = getattr(self, item.name)
            if "key" in item.metadata and value != item.default:
                keys[item.metadata["name"]] = list(value) if isinstance(value, tuple) else value
        return keys

    @property
    def gives_date(self) -> bool:
        return self.result.kind == "tanggal"

    @property
    def counts_working_days(self) -> bool:
        """Whether it gives a date by the office's calendar."""
        return self.gives_date and self._needs_calendar and not self.counts_holidays

    @property
    def period(self) -> str:
        """The name of the period that it adds to a date; empty if there is none."""
        match self.tree:
            case AddDays(days=Symbol(name)) | AddMonths(number=Symbol(name)):
                return name
        return ""

    @cached_property
    def _uses(self) -> tuple[Use, ...]:
        lists = {part.name: part.of for part in list_nodes(self.tree) if isinstance(part, Elements)}
        uses = [Use("nilai", name, "daftar") for name in self._lists]
        for symbol in symbols_of(self.tree):
            element, _, column = symbol.name.partition(".")
            if symbol.source is not Source.ELEMENT:
                uses.append(Use("nilai", symbol.name))
            elif column != "ke":
                uses += [Use("nilai", column, of=name) for name in lists[element]]
        return (*uses, *(Use("bulat_seperti", name) for name in self.whole_like))

    @cached_property
    def _lists(self) -> tuple[str, ...]:
        return tuple(name for part in list_nodes(self.tree) if isinstance(part, Elements) for name in part.of)

    @cached_property
    def _needs_calendar(self) -> bool:
        parts = list_nodes(self.tree)
        return any(
            isinstance(part, Holiday) or (isinstance(part, AddDays | DaysBetween) and part.working) for part in parts
        )

    @cached_property
    def _multiplies(self) -> bool:
        return any(isinstance(part, Product) for part in list_nodes(self.tree))

    @cached_property
    def _only_converts(self) -> bool:
        """Whether it multiplies by nothing but `kali Rp1` and `dibagi 1%`, so that it is still a sum."""
        products = [part for part in list_nodes(self.tree) if isinstance(part, Product)]
        conversions = (Literal(1, Type(Kind.RUPIAH)), Divisor(ONE_PERCENT, ONE_PERCENT.type))
        return all(factor in conversions for product in products for factor in product.parts[1:])

    @cached_property
    def _compiled(self) -> CompiledExpression:
        return self._compile(None)

    def _compile(self, calendar: Any) -> CompiledExpression:
        is_share = get_kind(self.tree) is Kind.SHARE
        is_rounded_last = is_share or bool(self.rounding)
        compiler = PaperCompiler(
            lambda: calendar,
            round_value=_keep if is_rounded_last else self._round,
            takes_zero_divisor=self.zero_quotient is not None,
            counts_holidays=self.counts_holidays,
        )
        compute = compiler.compile_result(self.tree)
        if is_share:  # a paper holds 80% as 80, as a case does
            return compiler.combine([compute], lambda share: Fraction(share) * 100)
        return compute

    def _round(self, value: Any, known: Values) -> Any:
        """Return a number with its places. A sum needs no rounding, and keeps those of its parts."""
        if not isinstance(value, Decimal | Fraction):
            if self.whole_like:
                self._has_sen(known)  # the result rests on those values, whatever it is
            return value
        if self.places == MAX_PLACES and self._only_converts:
            return value if isinstance(value, Decimal) and value != int(value) else round_for_show(value)
        if self.places is not None:
            return _round_padded(value, self.places)
        if self.whole_like:
            return _round_padded(value, _SEN if self._has_sen(known) else 0)
        if isinstance(value, Decimal) and not self._multiplies:
            return int(value) if value == int(value) else value
        return _round_padded(value, _SEN) if self.result.kind == "rupiah" else round_for_show(value)

    def _has_sen(self, known: Values) -> bool:
        return _has_fraction([read_amount(known, name) for name in self.whole_like])


class _PaperRow(Row):
    """Reads a cell only when it is needed, since the formula would else rest on them all."""

    __slots__ = ("_cells",)

    def __init__(self, cells: Values, number: int) -> None:
        super().__init__({"ke": number}, "")
        self._cells = cells

    def __missing__(self, key: str) -> Any:
        return self._cells[key]


def _keep(value: Any, _known: Values) -> Any:
    return value


def _has_fraction(value: Any) -> bool:
    """Return whether a number, or any number in a list or a row, is not whole."""
    if isinstance(value, list | dict):
        return any(map(_has_fraction, value.values() if isinstance(value, dict) else value))
    return isinstance(value, Decimal) and value != int(value)


def _round_padded(number: Decimal | Fraction, places: int) -> int | Decimal:
    """Round half up, and show every place. The finest precision stands for "as it is", so it pads only to the sen."""
    rounded = round_decimal(number, places)
    if isinstance(rounded, int):
        return rounded
    whole, _, fraction = f"{rounded:f}".partition(".")
    return Decimal(f"{whole}.{fraction.ljust(_SEN if places == MAX_PLACES else places, '0')}")
