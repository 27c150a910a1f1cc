"""What checks and calculations may say beyond the conditions of branches: arithmetic, days, lists, words in a text.

The forms stand beside `Condition`, so that no reader of branches meets them.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Final, TypeAlias

from attrs import field

from pbj_rules.engine.language.tree import (
    CALENDAR_DAYS,
    WORKING_DAYS,
    AddDays,
    And,
    Compare,
    Condition,
    Kind,
    Literal,
    Not,
    OneOf,
    Or,
    Present,
    Source,
    Symbol,
    Type,
    list_nodes,
    symbols_of,
)
from pbj_rules.runtime.records import cached_property, frozen

__all__ = [
    "AddMonths",
    "BranchCondition",
    "Calculation",
    "Cell",
    "Count",
    "DaysBetween",
    "Difference",
    "Divisor",
    "Elements",
    "Expression",
    "Extreme",
    "HasWords",
    "Holiday",
    "Product",
    "RuleList",
    "RuleRow",
    "Some",
    "Statement",
    "Subject",
    "Subtrahend",
    "Sum",
    "Total",
    "Wording",
]

_COUNT: Final = Type(Kind.COUNT)


@frozen
class Subject:
    """What a name stands for: a value, a record with ``parts``, or with ``many`` a list of such records.

    A list of papers of one kind is also the latest of them, where a part of it is named. ``element``: whether it is one
    of several that are looked at. ``made``: the rows of a list that rules make.
    """

    title: str
    type: Type | None = None
    parts: Mapping[str, Subject] = field(factory=dict)
    many: bool = False
    element: bool = False
    made: RuleList | None = None


@frozen
class Elements:
    """Every element of one or more lists, each called ``name``; ``after``: the name of an earlier one of the same.

    ``within``: whether a list is that of another element, and so another one each time. ``made``: those of the
    lists that rules make. They are part of the tree, so that whatever reads one also reads its conditions.
    """

    name: str
    of: tuple[str, ...]
    after: str = ""
    within: bool = False
    made: tuple[RuleList, ...] = ()


@frozen
class Sum:
    parts: tuple[Expression, ...]
    type: Type


@frozen
class Subtrahend:
    """The part of a `Sum` that follows ``dikurangi``."""

    part: Expression
    type: Type


@frozen
class Product:
    """``5% dari hps`` and ``volume kali harga``."""

    parts: tuple[Expression, ...]
    type: Type


@frozen
class Divisor:
    """The part of a `Product` that follows ``dibagi``."""

    part: Expression
    type: Type


@frozen
class Extreme:
    """The smaller or the larger of two values. ``word``: ``terkecil`` or ``terbesar``."""

    word: str
    first: Expression
    second: Expression
    type: Type


@frozen
class Difference:
    """By how much two numbers differ, whichever is larger.

    ``readings``: where it lacks brackets, its spelling as it is read, and as it could be read.
    """

    one: Expression
    other: Expression
    type: Type
    readings: tuple[str, ...] = ()


@frozen
class DaysBetween:
    """The days after ``first`` until ``last``, which counts; with ``working`` those on which offices work.

    ``says_calendar``: it is written as `hari kalender`, so it is unclear beside working days.
    """

    first: Expression
    last: Expression
    working: bool
    says_calendar: bool = False

    @property
    def type(self) -> Type:
        return Type(Kind.DAYS, unit=WORKING_DAYS if self.working else CALENDAR_DAYS)


@frozen
class AddMonths:
    """A day plus a number of months or years, which may be negative. ``unit``: ``bulan`` or ``tahun``."""

    day: Expression
    number: Expression
    unit: str

    @property
    def type(self) -> Type:
        return Type(Kind.DAY)


@frozen
class Total:
    """The sum of a term over the elements that make a condition true; by ``word``, its least or greatest value.

    ``readings``: as for `Difference`.
    """

    term: Expression
    elements: tuple[Elements, ...]
    type: Type
    condition: Statement | None = None
    word: str = "jumlah"
    readings: tuple[str, ...] = ()


@frozen
class Count:
    """How many elements there are, or make a condition true. ``readings``: as for `Difference`."""

    elements: tuple[Elements, ...]
    condition: Statement | None
    type: Type = _COUNT
    readings: tuple[str, ...] = ()


@frozen
class Some:
    """Some element, or some elements together, make a condition true; without one it is enough that they exist."""

    elements: tuple[Elements, ...]
    condition: Statement | None


@frozen
class HasWords:
    """A text has at least one of these words, or a list of choices one of these choices.

    ``is_whole``: a match inside a longer word does not count.
    """

    text: Expression
    words: tuple[Expression, ...]
    is_whole: bool = False


@frozen
class Holiday:
    """A day on which offices do not work."""

    day: Expression


@frozen
class Wording:
    """A text with values in it."""

    parts: tuple[str | Expression, ...]
    type: Type = Type(Kind.TEXT)


@frozen
class BranchCondition:
    """A condition as branches write it, within a calculation."""

    condition: Condition


@frozen
class Cell:
    column: str
    calculation: Calculation


@frozen
class RuleRow:
    condition: BranchCondition
    cells: tuple[Cell, ...]


@frozen(cache_hash=True)
class RuleList:
    """A list that holds each of these rows whose condition holds."""

    id: str
    rows: tuple[RuleRow, ...]


@frozen
class Calculation:
    """A value that a rule computes.

    ``rounding``: how it becomes whole; without one it keeps as many places as its kind has. ``most``: the last day
    that it may be, or the largest number on either side of zero.
    """

    tree: Expression | Statement | RuleList
    kind: Kind
    rounding: str = ""
    most: int | date | None = None

    @cached_property
    def inputs(self) -> tuple[Symbol, ...]:
        """The single values that it reads."""
        return tuple(symbol for symbol in symbols_of(self.tree) if symbol.source is not Source.ELEMENT)

    @cached_property
    def lists(self) -> tuple[str, ...]:
        """The case's lists that it reads."""
        elements = (part for part in list_nodes(self.tree) if isinstance(part, Elements))
        names = dict.fromkeys(name for element in elements for name in element.of)
        return tuple(name for name in names if name not in self.rule_lists)

    @cached_property
    def rule_lists(self) -> Mapping[str, RuleList]:
        """The lists of rules that it reads, by id."""
        return {part.id: part for part in list_nodes(self.tree) if isinstance(part, RuleList)}

    @cached_property
    def may_settle(self) -> bool:
        """Whether it can have a value while some of its inputs have none."""
        return any(isinstance(part, And | Or) for part in list_nodes(self.tree)) or bool(self.rule_lists)

    @property
    def is_certain(self) -> bool:
        """Whether it has a value whenever its inputs have: names and constants, as a text or as days added."""
        tree = self.tree
        parts: Sequence[object] = (tree,)
        if isinstance(tree, AddDays) and not tree.working:
            parts = (tree.day, tree.days)
        elif isinstance(tree, Wording):
            parts = tree.parts
        return all(isinstance(part, Symbol | Literal | str) for part in parts)


Arithmetic: TypeAlias = "Sum | Subtrahend | Product | Divisor | Difference | Extreme"
Expression: TypeAlias = "Symbol | Literal | Arithmetic | AddDays | AddMonths | DaysBetween | Total | Count | Wording"
Joined: TypeAlias = "Not[Statement] | And[Statement] | Or[Statement]"
Statement: TypeAlias = "Compare[Expression] | OneOf | Present | Some | HasWords | Holiday | BranchCondition | Joined"
