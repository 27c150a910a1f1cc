"""Computes what a rule calculates. The arithmetic is that of checks, and exact; only the result is rounded."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator
from datetime import date
from decimal import MAX_PREC, Context, Decimal, localcontext
from fractions import Fraction
from operator import itemgetter
from typing import Any, ClassVar, Final

from pbj_rules.engine.language.check_saying import say_calculation
from pbj_rules.engine.language.computing import MAX_WORKING_DAYS, Compiler, Known, Told, WorkingDays
from pbj_rules.engine.language.python import Collections, TermFunction, Values
from pbj_rules.engine.language.saying import say_value
from pbj_rules.engine.language.statements import Calculation, DaysBetween, Divisor, Holiday, Total
from pbj_rules.engine.language.tree import AddDays, Kind, Source, Symbol, get_kind

__all__ = ["Calculator", "compile_term"]

_EXACT: Final = Context(MAX_PREC)  # Decimals are only added and multiplied; a quotient is a Fraction
_ROUNDINGS: Final[dict[str, Callable[[Fraction], int]]] = {
    "ke-atas": math.ceil,
    "ke-bawah": math.floor,
    "terdekat": lambda number: math.floor(number + Fraction(1, 2)),
}
_CELLS_NAMED: Final = 5


class _RuleCompiler(Compiler):
    """Rules have their values by whole names, and are given a list only once it is complete."""

    trusts_empty_lists: ClassVar[bool] = True

    def symbol(self, symbol: Symbol) -> Told:
        if symbol.source is Source.ELEMENT:
            return super().symbol(symbol)
        if symbol.type.kind is Kind.SHARE:
            return lambda names: Decimal(names[symbol.name]).scaleb(-2)
        return itemgetter(symbol.name)

    def is_holiday(self, day: date) -> bool | None:
        return super().is_holiday(day) if self.calendar().knows(day) else None


class Calculator:
    """A calculation, compiled. ``calendar``: gives the office's, if working days are counted."""

    def __init__(self, calculation: Calculation, calendar: Callable[[], WorkingDays]) -> None:
        self.calculation = calculation
        self._compiler = _RuleCompiler(calendar)
        self._compute = self._compiler.compile_once(calculation.tree)

    def __call__(self, values: Values, lists: Collections) -> Any:
        """Return the value; None if it is unknown, or more or less than its kind can hold."""
        if not all(name in lists for name in self.calculation.lists):
            return None
        value = self._round(self._compute_exactly(values, lists))
        return value if value is None or self._is_within_limits(value) else None

    def explain(self, values: Values, lists: Collections) -> str:
        """Return why there is no value although all lists are given, and what to do."""
        value = self._round(self._compute_exactly(values, lists))
        if value is not None:
            return self._describe_excess(value)
        names = self._collect_names(values, lists)
        cells: dict[str, None] = {}
        reasons: dict[str, None] = {}
        with localcontext(_EXACT):
            for part in self._compiler.list_unknown(self.calculation.tree, names):
                if isinstance(part, Symbol):
                    cells[_locate(part, names)] = None
                else:
                    reasons[self._describe_unknown(part, names)] = None
        return "; ".join((*_name_cells(list(cells)), *reasons))

    def _compute_exactly(self, values: Values, lists: Collections) -> Any:
        with localcontext(_EXACT):
            return self._compute(self._collect_names(values, lists))

    def _collect_names(self, values: Values, lists: Collections) -> Known:
        names = {symbol.name: values.get(symbol.name) for symbol in self.calculation.inputs}
        return names | {name: lists[name] for name in self.calculation.lists}

    def _round(self, value: Any) -> Any:
        if not isinstance(value, Decimal | Fraction):
            return value
        if self.calculation.rounding:
            return _ROUNDINGS[self.calculation.rounding](Fraction(value))
        sen = _ROUNDINGS["terdekat"](Fraction(value) * 100)
        whole, rest = divmod(sen, 100)
        return Decimal(sen).scaleb(-2, _EXACT) if rest else whole

    def _is_within_limits(self, value: Any) -> bool:
        most = self.calculation.most
        return most is None or (value <= most and (isinstance(value, date) or value >= 0))

    def _describe_excess(self, value: Any) -> str:
        kind = self.calculation.kind
        if not isinstance(value, date) and value < 0:
            return f"hasilnya kurang dari nol; periksa masukannya: {self._name_inputs()}"
        return f"hasilnya melampaui {say_value(self.calculation.most, kind)}; periksa masukannya: {self._name_inputs()}"

    def _name_inputs(self) -> str:
        names = (*(symbol.name for symbol in self.calculation.inputs), *self.calculation.lists)
        return ", ".join(f"`{name}`" for name in names)

    def _describe_unknown(self, part: Any, names: Known) -> str:
        match part:
            case Divisor(divisor):
                return f"pembaginya, yaitu {say_calculation(divisor)}, bernilai nol; perbaiki nilai itu"
            case Total():
                return f"tidak ada baris untuk mencari {say_calculation(part)}"
            case AddDays(_, days, working):
                number = self._compiler.compile_once(days)(names)
                if not working or not 0 <= number <= MAX_WORKING_DAYS:
                    return f"{say_calculation(days)} di luar batas hari yang dapat ditambahkan; perbaiki nilai itu"
            case DaysBetween(first, last) if Kind.TEXT in (get_kind(first), get_kind(last)):
                if None in (self._compiler.day(first)(names), self._compiler.day(last)(names)):
                    return f"tanggalnya tidak terbaca dalam {say_calculation(part)}"
        assert isinstance(part, AddDays | DaysBetween | Holiday)
        return "hari libur tahun itu belum dikenal; tulis di bawah `kalender.libur` dalam profil kantor"


def _locate(symbol: Symbol, names: Known) -> str:
    """Return where a name, or a cell of the row that is being read, stands in a case."""
    if symbol.source is not Source.ELEMENT:
        return f"fakta.{symbol.name}" if symbol.source is Source.ANSWER else symbol.name
    element, _, column = symbol.name.partition(".")
    first, dot, rest = column.partition(".")
    return f"{names[element].place(first) or names[element].path}{dot}{rest}"


def _name_cells(places: list[str]) -> Iterator[str]:
    if places:
        more = f" dan {len(places) - _CELLS_NAMED} isian lain" if len(places) > _CELLS_NAMED else ""
        yield "isi " + ", ".join(f"`{place}`" for place in places[:_CELLS_NAMED]) + more


def compile_term(term: Any) -> TermFunction:
    """Return the function that computes a tree which counts no working days, without limits or a calendar."""

    def refuse_calendar() -> WorkingDays:
        raise ValueError("working days are counted by an engine")

    return Calculator(Calculation(term, get_kind(term)), refuse_calendar)
