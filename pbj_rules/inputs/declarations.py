"""Classes that are their own shape: what a part of a file holds is declared once, and reading it gives an instance."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import cache
from typing import Any, TypeVar, cast

import attrs

from pbj_rules.inputs import Node
from pbj_rules.inputs.shapes import INVALID, Field, Listed, Place, Record, Shape
from pbj_rules.runtime.records import cached_property, frozen

Position = tuple[str | None, int | None]  # file and line

__all__ = ["Made", "Position", "beside", "declare_list", "inline", "key", "locate"]

T = TypeVar("T", bound=attrs.AttrsInstance)


def key(
    shape: Shape, title: str = "", default: Any = attrs.NOTHING, *, name: str = "", eq: bool = True, **told: str
) -> Any:
    """An attribute that a key fills, of the same name unless another is given; one with a default may be left out.

    ``told``: what its class wants to know of it.
    """
    needed = default is attrs.NOTHING
    field = Field(shape, needed, title, None if needed else default)
    own: Any = attrs.Factory(dict) if default == {} else default  # instances must not share one mapping
    return attrs.field(default=own, eq=eq, metadata={"key": field, "name": name, **told})


def inline(of: type, **defaults: Any) -> Any:
    """An attribute whose own keys stand among those of its holder; those with a default may be left out there."""
    return attrs.field(metadata={"inline": of, "defaults": defaults})


def locate(name: str) -> Any:
    """An attribute for the `Position` of a key; that of the whole part where the key is missing."""

    def find_position(node: Node, place: Place) -> Position:
        child = node.value.get(name, node)
        return child.file or node.file or place.file, child.line

    return attrs.field(default=(None, None), eq=False, repr=False, metadata={"beside": find_position})


def beside(tell: Callable[[Node, Place], Any]) -> Any:
    """An attribute that no key fills: where the part stands, or what is known there."""
    return attrs.field(metadata={"beside": tell})


def declare_list(of: type[attrs.AttrsInstance]) -> Field:
    """An optional key that lists instances of a class, read to a mapping by their ids."""
    return Field(Listed(Made(of)), False, default={})


@cache
def _fields(of: type) -> Mapping[str, Field]:
    fields: dict[str, Field] = {}
    for item in attrs.fields(of):
        if "inline" in item.metadata:
            fields.update(_fields(item.metadata["inline"]))
            for name, default in item.metadata["defaults"].items():
                fields[name] = attrs.evolve(fields[name], required=False, default=default)
        elif "key" in item.metadata:
            fields[item.metadata["name"] or item.name] = item.metadata["key"]
    return fields


@cache
def _split_attributes(of: type) -> tuple[Mapping[str, str], list[attrs.Attribute[Any]]]:
    """Return the key of each attribute that has one, and the other attributes."""
    keys = {item.name: item.metadata["name"] or item.name for item in attrs.fields(of) if "key" in item.metadata}
    return keys, [item for item in attrs.fields(of) if item.name not in keys]


def _made(of: type[T], values: Mapping[str, Any], node: Node, place: Place) -> T:
    keys, others = _split_attributes(cast(type, of))
    given = {name: values[key] for name, key in keys.items()}
    for item in others:
        if "inline" in item.metadata:
            given[item.name] = _made(item.metadata["inline"], values, node, place)
        elif "beside" in item.metadata:
            given[item.name] = item.metadata["beside"](node, place)
    made = of(**given)
    check = getattr(made, "check", None)  # what no single key can tell, once every name is known
    return made if check is None or place.known is None else check(place.within(node)) or made


@frozen
class Made:
    """The record that a class declares, read to an instance of it."""

    of: type[attrs.AttrsInstance]
    title: str = ""
    named: Callable[[Node, Place], str] | None = None

    @cached_property
    def record(self) -> Record:
        return Record(_fields(self.of), self.title)

    def read(self, node: Node, place: Place) -> Any:
        if self.named is not None:
            place = attrs.evolve(place, path=self.named(node, place) or place.path)
        values = self.record.read(node, place)
        return INVALID if values is INVALID else _made(self.of, values, node, place)

    def schema(self) -> dict[str, Any]:
        return self.record.schema()

    def expected(self) -> str:
        return self.record.expected()
