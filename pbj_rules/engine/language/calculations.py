"""Computes what a rule calculates. The arithmetic is that of checks, and exact; only the result is rounded."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from datetime import date
from decimal import localcontext
from operator import itemgetter
from typing import Any, ClassVar, Final

from attrs import field

from pbj_rules.engine.language.check_saying import say_calculation
from pbj_rules.engine.language.computing import (
    EXACT,
    MAX_WORKING_DAYS,
    CompiledExpression,
    Compiler,
    WorkingDays,
    hold_value,
)
from pbj_rules.engine.language.python import Collections, TermFunction, Values
from pbj_rules.engine.language.rows import Bindings, Row
from pbj_rules.engine.language.saying import say_value
from pbj_rules.engine.language.statements import (
    AddMonths,
    Calculation,
    Count,
    DaysBetween,
    Divisor,
    Elements,
    HasWords,
    Holiday,
    RuleList,
    Some,
    Statement,
    Subtrahend,
    Total,
)
from pbj_rules.engine.language.texts import contains_part, contains_word, list_signs
from pbj_rules.engine.language.tree import AddDays, Kind, Source, Symbol, get_kind, list_nodes
from pbj_rules.inputs.shapes import FIRST_DAY
from pbj_rules.runtime.records import frozen

__all__ = ["Calculator", "compile_term"]

_MOST_NAMED: Final = 5


class _RuleCompiler(Compiler):
    """Rules have their values by whole names, and are given a list only once it is complete."""

    trusts_empty_lists: ClassVar[bool] = True

    def compile_lookup(self, symbol: Symbol) -> CompiledExpression:
        if symbol.source is Source.ELEMENT:
            return super().compile_lookup(symbol)
        return itemgetter(symbol.name)

    def is_holiday(self, day: date) -> bool | None:
        return super().is_holiday(day) if self.knows_year(day.year) else None

    def statement(self, tree: Statement) -> CompiledExpression:
        compiled = super().statement(tree)
        return self._require_lists(tree.elements, compiled) if isinstance(tree, Some) else compiled

    def expression(self, tree: Any) -> CompiledExpression:
        if isinstance(tree, RuleList):
            return lambda names: self._make_rows(tree, names)
        compiled = super().expression(tree)
        return self._require_lists(tree.elements, compiled) if isinstance(tree, Total | Count) else compiled

    def list_needed(self, tree: Any, names: Bindings) -> Iterator[Any]:
        if isinstance(tree, RuleList):
            for row in tree.rows:
                yield row.condition
                if self.compile_once(row.condition)(names):
                    yield from (cell.calculation.tree for cell in row.cells)
        elif isinstance(tree, Some | Total | Count) and not self._bind_lists(tree.elements, names):
            yield from (made for element in tree.elements for made in element.made)
        else:
            yield from super().list_needed(tree, names)

    def _require_lists(self, elements: Sequence[Elements], compute: CompiledExpression) -> CompiledExpression:
        return lambda names: compute(names) if self._bind_lists(elements, names) else None

    def _bind_lists(self, elements: Sequence[Elements], names: Bindings) -> bool:
        """Add the lists of rules to ``names``. Return whether all the lists of some elements are known."""
        for made in (made for element in elements for made in element.made):
            if made.id not in names:
                names[made.id] = self._make_rows(made, names)
        return all(names[listed] is not None for element in elements for listed in element.of)

    def _make_rows(self, made: RuleList, names: Bindings) -> tuple[Row, ...] | None:
        """Return None while it is open whether a row belongs, or what one that belongs says."""
        rows: list[Row] = []
        for row in made.rows:
            holds = self.compile_once(row.condition)(names)
            if holds is False:
                continue
            cells = {}
            for cell in row.cells:
                value = self.compile_once(cell.calculation.tree)(names)
                cells[cell.column] = hold_value(value, cell.calculation.kind)
            if holds is None or None in cells.values():
                return None
            number = len(rows) + 1
            rows.append(Row({**cells, "ke": number}, f"{made.id}[{number}]"))
        return tuple(rows)


@frozen
class _StrictCompiler(_RuleCompiler):
    """Accepts no loose match of two texts. It notes each that it passes over."""

    loose_matches: list[str] = field(factory=list)

    def contains(self, text: Any, *words: Any) -> bool:
        if contains_word(text, *words):
            return True
        for word in words:
            if contains_part(text, word):
                self.loose_matches.append(
                    f"“{text:.60}” memuat “{word}” hanya di dalam kata lain; "
                    "tulis `memuat kata` dalam aturannya bila yang dimaksud kata utuh"
                )
        return False

    def choose_text_test(self, kinds: set[Kind]) -> Callable[[str, str], bool]:
        is_same = super().choose_text_test(kinds)

        def is_same_with_signs(first: str, second: str) -> bool:
            if not is_same(first, second):
                return False
            if list_signs(first) == list_signs(second):
                return True
            self.loose_matches.append(
                f"“{first:.60}” dianggap sama dengan “{second:.60}” karena tandanya diabaikan; "
                "bila tanda itu membedakan, pakai `tipe: pilihan` dalam aturannya"
            )
            return False

        return is_same_with_signs


class Calculator:
    """A calculation, compiled. ``calendar``: gives the office's, if working days are counted."""

    def __init__(self, calculation: Calculation, calendar: Callable[[], WorkingDays]) -> None:
        self.calculation = calculation
        self._compiler = _RuleCompiler(calendar)
        self._compute = self._compiler.compile_once(calculation.tree)
        self._may_warn = any(map(_reads_text, list_nodes(calculation.tree)))

    def __call__(self, values: Values, lists: Collections) -> Any:
        """Return the value; None if it is unknown, or more than its kind can hold."""
        value = self._run(self._compute, values, lists)
        if value is None or self._is_within_limits(value):
            return value
        return None

    def list_open(self, values: Values, lists: Collections) -> list[Symbol]:
        """Return the single values that it lacks, but for those that can no longer change its value."""
        if not self.calculation.may_settle:
            return [symbol for symbol in self.calculation.inputs if symbol.name not in values]
        with localcontext(EXACT):
            parts = list(self._compiler.list_unknown(self.calculation.tree, self._bind_names(values, lists)))
        return [part for part in parts if isinstance(part, Symbol) and part.source is not Source.ELEMENT]

    def list_warnings(self, values: Values, lists: Collections) -> list[str]:
        """Return the doubts about a value: that it rests on a loose match of texts."""
        if not self._may_warn:
            return []
        strict = _StrictCompiler(self._compiler.calendar)
        strict_value = self._run(strict.compile_once(self.calculation.tree), values, lists)
        warnings = []
        if strict.loose_matches and strict_value != self._run(self._compute, values, lists):
            warnings += list(dict.fromkeys(strict.loose_matches))[:_MOST_NAMED]
        return warnings

    def explain(self, values: Values, lists: Collections) -> str:
        """Return why there is no usable value although all lists are given, and what to do."""
        value = self._run(self._compute, values, lists)
        if value is not None:
            return f"{self._describe_excess(value)}; periksa masukannya: {self._name_inputs()}"
        names = self._bind_names(values, lists)
        cells: dict[str, None] = {}
        reasons: dict[str, None] = {}
        with localcontext(EXACT):
            for part in self._compiler.list_unknown(self.calculation.tree, names):
                if isinstance(part, Symbol):
                    cells[_locate(part, names)] = None
                else:
                    reasons[self._describe_unknown(part, names)] = None
        return "; ".join((*_name_cells(list(cells)), *reasons))

    def _run(self, compute: CompiledExpression, values: Values, lists: Collections) -> Any:
        """Return the value, rounded as its kind and its `pembulatan` say."""
        with localcontext(EXACT):
            value = compute(self._bind_names(values, lists))
        return hold_value(value, self.calculation.kind, self.calculation.rounding)

    def _bind_names(self, values: Values, lists: Collections) -> Bindings:
        names = {symbol.name: values.get(symbol.name) for symbol in self.calculation.inputs}
        return names | {name: lists.get(name) for name in self.calculation.lists}

    def _is_within_limits(self, value: Any) -> bool:
        most = self.calculation.most
        if most is None:
            return True
        if isinstance(most, date):
            return bool(FIRST_DAY <= value <= most)
        return bool(-most <= value <= most)

    def _describe_excess(self, value: Any) -> str:
        if isinstance(value, date) and value < FIRST_DAY:
            return f"hasilnya sebelum {say_value(FIRST_DAY)}"
        if not isinstance(value, date) and value < 0:
            if isinstance(self.calculation.most, int) and -value <= self.calculation.most:  # no branch holds for it
                return "hasilnya kurang dari nol"
            return f"hasilnya di bawah -{say_value(self.calculation.most, self.calculation.kind)}"
        return f"hasilnya melampaui {say_value(self.calculation.most, self.calculation.kind)}"

    def _name_inputs(self) -> str:
        names = (*(symbol.name for symbol in self.calculation.inputs), *self.calculation.lists)
        return ", ".join(f"`{name}`" for name in names)

    def _describe_unknown(self, part: Any, names: Bindings) -> str:
        match part:
            case Divisor(divisor):
                return f"pembaginya, yaitu {say_calculation(divisor)}, bernilai nol; perbaiki nilai itu"
            case Total():
                return f"tidak ada baris untuk mencari {say_calculation(part)}"
            case AddMonths(_, number, unit):
                return _describe_long_period(number, unit)
            case AddDays(_, days, working):
                if not working or abs(self._compiler.compile_once(days)(names)) > MAX_WORKING_DAYS:
                    return _describe_long_period(days, "hari")
            case DaysBetween(first, last) if Kind.TEXT in (get_kind(first), get_kind(last)):
                if None in (self._compiler.day(first)(names), self._compiler.day(last)(names)):
                    return f"tanggalnya tidak terbaca dalam {say_calculation(part)}"
        assert isinstance(part, AddDays | DaysBetween | Holiday)
        return "hari libur tahun itu belum dikenal; tulis di bawah `kalender.libur` dalam profil kantor"


def _reads_text(part: Any) -> bool:
    return isinstance(part, HasWords) or get_kind(part) is Kind.TEXT


def _describe_long_period(number: Any, unit: str) -> str:
    if isinstance(number, Subtrahend):
        number = number.part
    return f"{say_calculation(number)} di luar batas {unit} yang dapat ditambahkan; perbaiki nilai itu"


def _locate(symbol: Symbol, names: Bindings) -> str:
    """Return where a name, or a cell of the row that is being read, stands in a case."""
    if symbol.source is not Source.ELEMENT:
        return f"fakta.{symbol.name}" if symbol.source is Source.ANSWER else symbol.name
    element, _, column = symbol.name.partition(".")
    first, dot, rest = column.partition(".")
    return f"{names[element].place(first) or names[element].path}{dot}{rest}"


def _name_cells(places: list[str]) -> Iterator[str]:
    if places:
        more = f" dan {len(places) - _MOST_NAMED} isian lain" if len(places) > _MOST_NAMED else ""
        yield "isi " + ", ".join(f"`{place}`" for place in places[:_MOST_NAMED]) + more


def compile_term(term: Any) -> TermFunction:
    """Return the function that computes a tree which counts no working days, without limits or a calendar."""

    def refuse_calendar() -> WorkingDays:
        raise ValueError("working days are counted by an engine")

    return Calculator(Calculation(term, get_kind(term)), refuse_calendar)
