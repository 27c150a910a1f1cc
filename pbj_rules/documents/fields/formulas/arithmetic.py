"""Formulas that calculate with numbers and dates."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, timedelta
from decimal import ROUND_HALF_UP, Context, Decimal
from math import prod
from typing import Any, Final

from pbj_rules.documents.fields.blanks import Blank
from pbj_rules.documents.fields.formulas.base import COUNT, NAME, TERM, TERMS, Formula
from pbj_rules.documents.fields.formulas.operands import (
    CALENDAR,
    Term,
    Values,
    add_up,
    is_known,
    look_up,
    read_amount,
)
from pbj_rules.documents.fields.meanings import Meaning, Value, meaning_at
from pbj_rules.inputs import shapes
from pbj_rules.inputs.declarations import key
from pbj_rules.inputs.shapes import Flag, TupleOf
from pbj_rules.runtime.records import frozen

_MAX_PLACES: Final = 12
_HALF_UP: Final = Context(prec=100, rounding=ROUND_HALF_UP)
_STEPS: Final = tuple(Decimal(1).scaleb(-places) for places in range(_MAX_PLACES + 1))


@frozen(kw_only=True)
class Calculated(Formula):
    """The sum of ``plus`` less that of ``minus``, multiplied by ``times`` and divided by the sum of ``over``.

    Without ``places`` the result is rounded to the sen; a share of a whole amount is rounded to the rupiah, unless a
    value or list named in ``sen`` has sen.
    A zero factor gives 0, even if another factor is missing. The result is then limited to ``at_most``, and after
    that raised to ``at_least``.
    """

    plus: tuple[Term, ...] = key(TERMS, default=(), name="tambah", looks_at="bilangan")
    minus: tuple[Term, ...] = key(TERMS, default=(), name="kurang", looks_at="bilangan")
    times: tuple[Term, ...] = key(TERMS, default=(), name="kali", looks_at="bilangan")
    over: tuple[Term, ...] = key(TERMS, default=(), name="bagi", looks_at="bilangan")
    places: int | None = key(shapes.Integer(0, _MAX_PLACES), default=None, name="desimal")
    sen: tuple[str, ...] = key(TupleOf(NAME), default=(), name="sen", looks_at="")
    at_most: Term | None = key(TERM, default=None, name="paling_banyak", looks_at="bilangan")
    at_least: Term | None = key(TERM, default=None, name="paling_sedikit", looks_at="bilangan")

    def value(self, known: Values) -> Any:
        value = self._calculate(known)
        if self.at_most is None and self.at_least is None:
            return value
        for limit, choose in ((self.at_most, min), (self.at_least, max)):
            # At its floor a result does not depend on the ceiling, so that is not asked for.
            if limit is not None and is_known(value) and value != self.at_least:
                bound = read_amount(known, limit)
                value = choose(value, bound) if is_known(bound) else value if bound is None else bound
        return value

    def _calculate(self, known: Values) -> Any:
        plus: list[Any] = []
        minus: list[Any] = []
        times: list[Any] = []
        over: list[Any] = []
        blank, is_zero, is_absent = None, False, False
        # One pass, as this runs for most cells of every table.
        for terms, amounts in ((self.plus, plus), (self.minus, minus), (self.times, times), (self.over, over)):
            for term in terms:
                amounts.append(amount := read_amount(known, term))
                if isinstance(amount, Blank):
                    blank = amount if blank is None else blank
                elif amounts is times:
                    is_zero, is_absent = is_zero or amount == 0, is_absent or amount is None
        if is_zero:
            return 0
        if blank is not None or is_absent:
            return blank
        is_product = bool(times) and not (self.plus or self.minus)  # else it would always be 0
        total = prod(times, start=1 if is_product else add_up(plus) - add_up(minus))
        if over:
            total = Decimal(total) / whole if (whole := add_up(over)) else 0
        if not times and not over:
            return _plain(total)
        if self.places is not None:
            return _rounded(total, self.places)
        in_sen = not over or _has_fraction([plus, minus, over, [look_up(known, name) for name in self.sen]])
        return _rounded(total, 2 if in_sen else 0)

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:
        if self.places:
            return Value("bilangan")
        found = [meaning_at(names, one.name) for one in self.uses()]
        amount = next((one for one in found if isinstance(one, Value) and one.kind == "rupiah"), None)
        return amount or next(iter(found), COUNT)


@frozen(kw_only=True)
class Days(Formula):
    """How many days lie between two; none where the second is not the later one."""

    first: str = key(NAME, name="dari", looks_at="tanggal")
    last: str = key(NAME, name="sampai", looks_at="tanggal")

    def value(self, known: Values) -> Any:
        first, last = look_up(known, self.first), look_up(known, self.last)
        if isinstance(first, date) and isinstance(last, date):
            return max((last - first).days, 0)
        return last if isinstance(first, date) else first


@frozen(kw_only=True)
class Year(Formula):
    """The year of a date."""

    day: str = key(NAME, name="dari", looks_at="tanggal")

    def value(self, known: Values) -> Any:
        day = look_up(known, self.day)
        return day.year if isinstance(day, date) else day


@frozen(kw_only=True)
class Later(Formula):
    """The day so many days after another. ``working``: by the office's calendar. ``weekdays``: Monday to Friday."""

    first: str = key(NAME, name="sesudah", looks_at="tanggal")
    days: Term = key(TERM, name="hari", looks_at="bilangan")
    weekdays: bool = key(Flag(), default=False, name="tanpa_akhir_pekan")
    working: bool = key(Flag(), default=False, name="hari_kerja")
    gives = Value("tanggal")

    def value(self, known: Values) -> Any:
        day, days = look_up(known, self.first), look_up(known, self.days)
        if not isinstance(day, date) or isinstance(days, Blank):
            return days if isinstance(day, date) else day
        if self.working:
            return known[CALENDAR].after(day, int(days or 0), working=True)
        if not self.weekdays or not days:
            return day + timedelta(int(days or 0))
        weeks, weekday = divmod(min(day.weekday(), 4) + int(days), 5)
        return day + timedelta(weeks=weeks, days=weekday - day.weekday())


def _has_fraction(value: Any) -> bool:
    """Whether a number, or any number in a list or a row, is not whole."""
    if isinstance(value, list | dict):
        return any(map(_has_fraction, value.values() if isinstance(value, dict) else value))
    return isinstance(value, Decimal) and value != int(value)


def _rounded(number: int | Decimal, places: int) -> int | Decimal:
    """Round half up. The finest precision stands for "as it is", so it pads no more than two places."""
    if number == (whole := int(number)):  # most quantities and prices
        return whole
    rounded = _HALF_UP.quantize(Decimal(number), _STEPS[places])
    return _plain(rounded.normalize() + Decimal("0.00") if places == _MAX_PLACES else rounded)


def _plain(number: int | Decimal) -> int | Decimal:
    """A whole number as such, however it was come by."""
    return int(number) if number == int(number) else number
