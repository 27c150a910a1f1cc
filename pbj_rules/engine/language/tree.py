"""The typed tree of a condition: what every reader of the language (engine, prover, book) reads.

A tree is made by ``parse`` alone, with every name resolved and every type checked, so a reader never
meets a name that it does not know or two values that cannot be compared.
"""

from __future__ import annotations

import enum
from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, Any, Final, Generic, TypeAlias

import attrs

from pbj_rules.runtime.records import frozen

__all__ = [
    "BARE",
    "CALENDAR_DAYS",
    "FACT_KINDS",
    "FLIPPED",
    "FRACTIONAL_KINDS",
    "MONTHS",
    "NEGATED",
    "NUMBER_KINDS",
    "PLAIN_DAYS",
    "RATIO",
    "WORKING_DAYS",
    "YEARS",
    "AddDays",
    "And",
    "Compare",
    "Condition",
    "Contains",
    "Exists",
    "IsEmpty",
    "Kind",
    "Literal",
    "Not",
    "OneOf",
    "Operator",
    "Or",
    "Present",
    "Source",
    "Symbol",
    "Term",
    "Type",
    "declare_type",
    "get_kind",
    "list_nodes",
    "list_operands",
    "symbols_of",
]

Scalar: TypeAlias = "bool | int | str | date | Decimal"


class Kind(enum.Enum):
    """What sort of value a term has; the words are those of the rule files (``tipe``)."""

    COUNT = "jumlah"
    RUPIAH = "rupiah"
    DAYS = "hari"
    NUMBER = "bilangan"
    SHARE = "persen"
    FLAG = "ya-tidak"
    CHOICE = "pilihan"
    CHOICES = "daftar-pilihan"
    DAY = "tanggal"
    TEXT = "teks"
    # Texts and numbers of papers, which checks compare by what they mean.
    PERSON = "nama"
    IDENTITY = "nip"
    AMOUNT = "ukuran"


NUMBER_KINDS: Final = (Kind.COUNT, Kind.RUPIAH, Kind.DAYS, Kind.NUMBER, Kind.SHARE)
FRACTIONAL_KINDS: Final = (Kind.NUMBER, Kind.SHARE)
FACT_KINDS: Final = (*NUMBER_KINDS, Kind.FLAG, Kind.CHOICE, Kind.CHOICES, Kind.DAY, Kind.TEXT)

# The units that mean something to the language. Any other `satuan` is kept as it is written.
WORKING_DAYS: Final = "hari kerja"
CALENDAR_DAYS: Final = "hari kalender"
PLAIN_DAYS: Final = "hari"  # calendar days, unless an expression adds them as `hari kerja`
MONTHS: Final = "bulan"
YEARS: Final = "tahun"
# In capitals, which no `satuan` keeps.
BARE: Final = "BARE"  # of a number in the expression itself: it has the unit of whatever it meets
RATIO: Final = "RATIO"  # of a fraction such as 0,8: it may stand beside a percentage, and beside a plain number


@frozen(cache_hash=True, repr=False)
class Type:
    """A kind, with the words that a choice allows, or the unit of a number.

    A name stays the same name whatever its unit, so that is not compared.
    """

    kind: Kind
    values: tuple[str, ...] = ()
    unit: str = attrs.field(default="", eq=False)


def declare_type(kind: Kind, values: tuple[str, ...] = (), unit: str = "") -> Type:
    """Return the type of a name from its `tipe`, `nilai` and `satuan`."""
    if kind not in (Kind.COUNT, Kind.DAYS, Kind.NUMBER):
        return Type(kind, values)
    words = unit.casefold().replace("-", " ").split()
    if kind is Kind.DAYS and not words:
        return Type(kind, unit=PLAIN_DAYS)
    return Type(kind, unit=" ".join(words))


class Source(enum.Enum):
    """Where the value of a name comes from."""

    ANSWER = "fakta"  # an answer of the case, one a visit
    PACKAGE = "paket"  # a field of the package, or of another part of the case: the same at every visit
    CASE = "kasus"  # the day of the case
    APPLICANT = "pemohon"  # the first of `penyedia`
    PARAMETER = "parameter"
    DECISION = "keputusan"  # the value of a decision already made
    ELEMENT = "unsur"  # a column of the element bound by `ada … dalam …`


@frozen(cache_hash=True, repr=False)
class Symbol:
    """A name that conditions may use. ``wajib`` is False for a fact that may be left out."""

    name: str
    source: Source
    type: Type
    title: str = ""
    wajib: bool = True


@frozen
class Literal:
    """A value written in the condition itself."""

    value: Scalar
    type: Type


@frozen
class AddDays:
    """A day plus a number of days, which may be negative; with ``working``, of those on which offices work."""

    day: Any
    days: Any
    working: bool = False

    @property
    def type(self) -> Type:
        return Type(Kind.DAY)


Term: TypeAlias = "Symbol | Literal"
# What is compared, and what is joined: conditions of rules, unless checks, which know more forms, say otherwise.
if TYPE_CHECKING:
    from typing_extensions import TypeVar

    Side = TypeVar("Side", default="Symbol | Literal", covariant=True)
    Part = TypeVar("Part", default="Condition", covariant=True)
else:  # a start need not wait for variables with defaults, which the standard library has from Python 3.13 on
    from typing import TypeVar

    Side, Part = TypeVar("Side"), TypeVar("Part")


class Operator(enum.Enum):
    """A comparison, by its sign in the language."""

    EQ = "="
    NE = "!="
    LT = "<"
    LE = "<="
    GT = ">"
    GE = ">="


# The operator that holds exactly when this one does not.
NEGATED: Final = {
    Operator.EQ: Operator.NE,
    Operator.NE: Operator.EQ,
    Operator.LT: Operator.GE,
    Operator.GE: Operator.LT,
    Operator.GT: Operator.LE,
    Operator.LE: Operator.GT,
}
# The operator with its sides exchanged.
FLIPPED: Final = {
    Operator.EQ: Operator.EQ,
    Operator.NE: Operator.NE,
    Operator.LT: Operator.GT,
    Operator.GT: Operator.LT,
    Operator.LE: Operator.GE,
    Operator.GE: Operator.LE,
}


@frozen
class Compare(Generic[Side]):
    """``left operator right``; both sides have one kind."""

    left: Side
    operator: Operator
    right: Side


@frozen
class OneOf:
    """The value of ``name`` is one of ``values``."""

    name: Symbol
    values: tuple[Literal, ...]


@frozen
class IsEmpty:
    """The list of words ``name`` has no element."""

    name: Symbol


@frozen
class Contains:
    """The list of words ``name`` has at least one of ``values``."""

    name: Symbol
    values: tuple[Literal, ...]


@frozen
class Present:
    """The optional fact ``name`` was given."""

    name: Symbol


@frozen
class Exists:
    """Some element of a collection, bound to ``element``, makes ``condition`` true."""

    element: str
    collection: str
    condition: Condition


@frozen
class Not(Generic[Part]):
    part: Part


@frozen
class And(Generic[Part]):
    parts: tuple[Part, ...]


@frozen
class Or(Generic[Part]):
    parts: tuple[Part, ...]


Condition: TypeAlias = "Compare | OneOf | IsEmpty | Contains | Present | Exists | Not | And | Or"


def symbols_of(tree: Any) -> tuple[Symbol, ...]:
    """Every name that the tree uses, once each, in the order of first use."""
    if isinstance(tree, str | Literal):  # text: a condition that loading has not parsed yet
        return ()
    match tree:
        case (Symbol() as name) | OneOf(name) | IsEmpty(name) | Contains(name) | Present(name):
            return (name,)
        case AddDays(left, right) | Compare(left, _, right):
            return tuple(dict.fromkeys(symbols_of(left) + symbols_of(right)))
        case Exists(condition=part) | Not(part):
            return symbols_of(part)
        case And(parts) | Or(parts):
            return tuple(dict.fromkeys(name for part in parts for name in symbols_of(part)))
    return tuple(dict.fromkeys(name for part in list_operands(tree) for name in symbols_of(part)))


def list_operands(tree: Any) -> Iterator[Any]:
    """Yield the parts right beneath a tree of any form; none for a condition that could not be parsed."""
    for field in attrs.fields(type(tree)) if attrs.has(type(tree)) else ():
        value = getattr(tree, field.name)
        for part in value if isinstance(value, tuple) else (value,):
            if attrs.has(type(part)) and not isinstance(part, Type):
                yield part


def list_nodes(tree: Any) -> Iterator[Any]:
    """Yield a tree and every part of it."""
    yield tree
    for part in list_operands(tree):
        yield from list_nodes(part)


def get_kind(tree: Any) -> Kind:
    """Return the kind of a tree's value. That of a condition is a truth."""
    kind: Kind = tree.type.kind if hasattr(tree, "type") else Kind.FLAG
    return kind
