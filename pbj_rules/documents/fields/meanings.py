"""What a name that a template uses stands for: a value with where it comes from, a record, a list."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cached_property
from hashlib import sha256
from typing import Final

from attrs import field, frozen

from pbj_rules.engine.language.tree import Type

__all__ = ["ANYTHING", "Items", "Meaning", "Parts", "Value", "columns_of", "meaning_at", "value_at", "values_in"]


@frozen
class Value:
    """A value that is printed; ``kind`` as in ``isian.yaml``, empty where it is not known.

    ``choices``: all the values that it can have; empty where that is no closed list. ``title``: as a sentence says it.
    ``origin``: where it comes from (kasus, aturan, profil kantor, register, program); ``key``: the key to fill in
    there, or what decides it. ``required``: whether a paper without it has a blank. ``type``: what an expression
    takes it for, where ``kind`` does not say all: a percentage, or a unit.
    """

    kind: str = ""
    choices: tuple[str, ...] = ()
    title: str = field(default="", eq=False)
    origin: str = field(default="", eq=False)
    key: str = field(default="", eq=False)
    required: bool = field(default=True, eq=False)
    type: Type | None = field(default=None, eq=False)


@frozen
class Parts:
    """A record."""

    names: Mapping[str, Meaning]

    @cached_property
    def digest(self) -> str:
        """A digest of all that it holds. Papers share most of their records, so each is hashed once."""
        described = [(name, _describe(of)) for name, of in self.names.items()]
        return sha256(ascii(described).encode()).hexdigest()


@frozen
class Items:
    """A list."""

    item: Meaning


Meaning = Value | Parts | Items

ANYTHING: Final = Value()


def _describe(of: Meaning) -> object:
    if isinstance(of, Items):
        return [_describe(of.item)]
    return of.digest if isinstance(of, Parts) else of


def meaning_at(names: Mapping[str, Meaning], path: str) -> Meaning:
    """What a dotted name stands for, of a list that of its rows; ANYTHING where that is not known."""
    of: Meaning = Parts(names)
    for name in path.split("."):
        of = columns_of(of).get(name, ANYTHING)
    return of


def columns_of(of: Meaning) -> Mapping[str, Meaning]:
    """What a record holds, or each row of a list."""
    of = of.item if isinstance(of, Items) else of
    return of.names if isinstance(of, Parts) else {}


def values_in(names: Mapping[str, Meaning]) -> Iterator[Value]:
    """Every single value, also of records and rows of lists."""
    for of in names.values():
        while isinstance(of, Items):
            of = of.item
        if isinstance(of, Value):
            yield of
        else:
            yield from values_in(of.names)


def value_at(names: Mapping[str, Meaning], name: str) -> Value | None:
    """The value of a dotted name, which may lead through lists; None for a record, or a list of records."""
    first, *rest = name.split(".")
    of = names.get(first)
    for part in rest:
        while isinstance(of, Items):
            of = of.item
        if not isinstance(of, Parts) or part not in of.names:
            return None
        of = of.names[part]
    if isinstance(of, Items) and isinstance(of.item, Value):
        return Value("daftar", of.item.choices, of.item.title, of.item.origin, of.item.key, of.item.required)
    return of if isinstance(of, Value) else None
