"""What calculations take from the office and not from the rules: its calendar, its bids and its papers."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from functools import cache, partial
from typing import TYPE_CHECKING, Any, Final, NamedTuple, TypeVar

from pbj_rules.inputs import read_file
from pbj_rules.runtime.records import frozen
from pbj_rules.runtime.resources import DEFINITIONS, templates_directory
from pbj_rules.runtime.rule_caches import cache_with_rules

if TYPE_CHECKING:
    from pbj_rules.engine.evaluation.printed_facts import PrintedFacts
    from pbj_rules.engine.language.calculations import Calculator
    from pbj_rules.engine.language.statements import Calculation
    from pbj_rules.engine.regulation.calendar import Calendar

__all__ = ["SHIPPED_CONVENTIONS", "BidTerms", "Conventions", "compile_calculation"]

_Value = TypeVar("_Value")


class BidTerms(NamedTuple):
    """``evaluated``, ``final``: a bid's prices in order of precedence. ``counts``: the facts that count the bids."""

    evaluated: tuple[str, ...]
    final: tuple[str, ...]
    counts: tuple[str, ...]

    @classmethod
    def of(cls, evaluated: Iterable[str], final: Iterable[str], counted: Mapping[str, str]) -> BidTerms:
        """``counted``: for each fact that counts firms, the key that these have."""
        return cls(tuple(evaluated), tuple(final), tuple(fact for fact, key in counted.items() if key == "penawaran"))


def _get_national_calendar() -> Calendar:
    from pbj_rules.engine.regulation.calendar import national_calendar  # most rules count no working days

    return national_calendar()


@cache
def _read_shipped_terms() -> BidTerms:
    definitions = read_file(templates_directory() / DEFINITIONS, cached=True).plain()
    prices = definitions["harga"]
    return BidTerms.of(prices["dievaluasi"], prices["akhir"], definitions["diketahui"]["banyak_penyedia"])


@frozen(eq=False)
class Conventions:
    """Each is read when a calculation first needs it."""

    get_calendar: Callable[[], Calendar] = _get_national_calendar
    get_bid_terms: Callable[[], BidTerms] = _read_shipped_terms
    get_printed_facts: Callable[[], PrintedFacts] = dict

    def __reduce__(self) -> tuple[Any, ...]:
        """A pickle holds the values: its worker may not have the office's folder."""
        values = self.get_calendar(), self.get_bid_terms(), self.get_printed_facts()
        return Conventions, tuple(partial(_give, value) for value in values)


@cache_with_rules(2048)
def compile_calculation(calculation: Calculation, conventions: Conventions) -> Calculator:
    """Return the function that computes a calculation in an office."""
    from pbj_rules.engine.language.calculations import Calculator  # most rules calculate nothing

    return Calculator(calculation, conventions.get_calendar)


def _give(value: _Value) -> _Value:
    return value


SHIPPED_CONVENTIONS: Final = Conventions()
