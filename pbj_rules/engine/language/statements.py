"""What checks may say beside conditions of rules: sums, days between two days, every element of lists, words in a text.

The forms stand beside `Condition`, so that no reader of rules meets them.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final, TypeAlias

from attrs import field

from pbj_rules.engine.language.tree import And, Compare, Kind, Literal, Not, OneOf, Or, Present, Symbol, Type
from pbj_rules.runtime.records import frozen

__all__ = [
    "Count",
    "DaysBetween",
    "Difference",
    "Elements",
    "Expression",
    "HasWords",
    "Holiday",
    "Product",
    "Some",
    "Statement",
    "Subject",
    "Sum",
    "Total",
]

_DAYS: Final = Type(Kind.DAYS)
_COUNT: Final = Type(Kind.COUNT)


@frozen
class Subject:
    """What a name stands for: a value, a record with ``parts``, or with ``many`` a list of such records.

    A list of papers of one kind is also the latest of them, where a part of it is named. ``element``: whether it is one
    of several that are looked at.
    """

    title: str
    type: Type | None = None
    parts: Mapping[str, Subject] = field(factory=dict)
    many: bool = False
    element: bool = False


@frozen
class Elements:
    """Every element of one or more lists, each called ``name``; ``after``: the name of an earlier one of the same.

    ``within``: whether a list is that of another element, and so another one each time.
    """

    name: str
    of: tuple[str, ...]
    after: str = ""
    within: bool = False


@frozen
class Sum:
    parts: tuple[Expression, ...]
    type: Type


@frozen
class Product:
    """``5% dari hps`` and ``volume kali harga``."""

    parts: tuple[Expression, ...]
    type: Type


@frozen
class Difference:
    """By how much two numbers differ, whichever is larger."""

    one: Expression
    other: Expression
    type: Type


@frozen
class DaysBetween:
    """The days after ``first`` until ``last``, which counts; with ``working`` those on which offices work."""

    first: Expression
    last: Expression
    working: bool
    type: Type = _DAYS


@frozen
class Total:
    """The sum of a term over all elements."""

    term: Expression
    elements: tuple[Elements, ...]
    type: Type


@frozen
class Count:
    """How many elements there are, or make a condition true."""

    elements: tuple[Elements, ...]
    condition: Statement | None
    type: Type = _COUNT


@frozen
class Some:
    """Some element, or some elements together, make a condition true; without one it is enough that they exist."""

    elements: tuple[Elements, ...]
    condition: Statement | None


@frozen
class HasWords:
    """A text has at least one of these words, or a list of choices one of these choices."""

    text: Expression
    words: tuple[Expression, ...]


@frozen
class Holiday:
    """A day on which offices do not work."""

    day: Expression


Expression: TypeAlias = "Symbol | Literal | Sum | Product | Difference | DaysBetween | Total | Count"
Joined: TypeAlias = "Not[Statement] | And[Statement] | Or[Statement]"
Statement: TypeAlias = "Compare[Expression] | OneOf | Present | Some | HasWords | Holiday | Joined"
