"""The base class of formulas, and the shapes that their declarations share."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from itertools import pairwise
from typing import Any, Final

import attrs

from pbj_rules.documents.fields.formulas.operands import (
    Values,
)
from pbj_rules.documents.fields.meanings import Meaning, Value
from pbj_rules.engine.language.tree import BARE, Kind, Type
from pbj_rules.errors import Problem
from pbj_rules.inputs import shapes
from pbj_rules.inputs.nodes import AfterComma, Node
from pbj_rules.inputs.shapes import Text, TupleOf
from pbj_rules.runtime.records import frozen

COUNT: Final = Value("jumlah")
NUMBERS: Final = ("rupiah", "jumlah", "bilangan", "ukuran")
NAME: Final = Text(pattern=r"[a-z][a-z0-9_]*(\.[a-z][a-z0-9_]*)*", meaning="nama isian, mis. `rincian.jumlah`")
_WHOLE: Final = shapes.Integer(0, 10**15)
TERM: Final = shapes.Either(lambda node: _WHOLE if isinstance(node.value, int) else NAME, (NAME, _WHOLE))
TERMS: Final = TupleOf(TERM)
NUMBER_OR_TEXT: Final = shapes.Either(
    lambda node: Text() if isinstance(node.value, str) and not shapes.Number.is_one(node.value) else shapes.Number(),
    (shapes.Number(), Text()),
)


@frozen
class Use:
    """A name that a value follows from, and under which key of its declaration that is said.

    ``kind``: what it must be: bilangan, daftar, tanggal, or one value. ``of``: the list of whose rows it is a column.
    """

    key: str
    name: str
    kind: str = ""
    of: str = ""


@frozen
class Formula:
    """A computation from the values that the keys of its declaration name.

    A key's ``looks_at`` is the kind that its values must have; ``column`` is the same for a column of ``rows``.
    ``gives`` is the kind of the result, where that does not depend on the operands.
    """

    rows = ""
    gives = COUNT

    def get_fault(self) -> Problem | None:
        """Return what is unclear about it. It then loads, but gives no value."""
        return None

    def uses(self) -> Iterator[Use]:
        for item in attrs.fields(type(self)):
            told, given = item.metadata, getattr(self, item.name)
            of, kind = (self.rows, told["column"]) if "column" in told else ("", told.get("looks_at"))
            if kind is None:
                continue
            if isinstance(given, Mapping):
                yield from (Use(f"{told['name']}.{key}", name, kind, of) for key, name in given.items())
            else:
                terms = given if isinstance(given, tuple) else (given,)
                yield from (Use(told["name"], term, kind, of) for term in terms if term and isinstance(term, str))

    def value(self, known: Values) -> Any:
        raise NotImplementedError

    def meaning(self, names: Mapping[str, Meaning]) -> Meaning:  # noqa: ARG002  # most look at them
        return self.gives


def describe_constants(cells: Iterable[Any]) -> Value:
    """Return the meaning of the numbers that a table lists. Like those in an expression, they fit any unit."""
    is_whole = all(isinstance(cell, int) for cell in cells)
    return Value("bilangan", type=Type(Kind.COUNT if is_whole else Kind.NUMBER, unit=BARE))


def find_split_number(items: Node) -> str:
    """Return a number such as `1,5` that a list in brackets has read as two; empty if there is none."""
    for first, second in pairwise(items.value if isinstance(items.value, list) else ()):
        if isinstance(second, AfterComma):
            return f"{first.value},{second.value}"
    return ""
