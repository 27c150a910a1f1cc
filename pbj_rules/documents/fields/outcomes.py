"""How field files name the outcomes of decisions: a paper's premises, and the outcomes that trigger it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final, TypeAlias

from pbj_rules.inputs import Node, shapes
from pbj_rules.inputs.declarations import Made, key
from pbj_rules.inputs.shapes import Flag, MapOf, Text, TupleOf
from pbj_rules.runtime.records import frozen

__all__ = ["OUTCOMES", "PREMISES", "Outcomes", "Premise", "Premises", "has_outcome"]


@frozen(kw_only=True)
class Premise:
    """A value of a decision under which a paper is true.

    Attributes:
        unless: A value of the paper. If it is set, the paper is false after all, and its title says why.
        void_if: As ``unless``, but the value says that the paper's act did not take place, so nobody need issue it.
        until: Later decisions that settle the matter. The paper is true only once one of them is taken.
        needs_branch: The paper is true only if its template reads the decision.
        is_stated: The paper states the outcome, although it has an exception.
    """

    value: str = key(Text(), name="nilai")
    unless: str = key(Text(), default="", name="kecuali")
    void_if: str = key(Text(), default="", name="tiada_bila")
    until: tuple[str, ...] = key(TupleOf(Text()), default=(), name="lalu")
    needs_branch: bool = key(Flag(), default=False, name="bercabang")
    is_stated: bool = key(Flag(), default=False, name="dinyatakan")

    @property
    def exceptions(self) -> tuple[str, ...]:
        """The values of the paper that make it false after all."""
        return tuple(filter(None, (self.void_if, self.unless)))


@frozen
class _PremiseShape:
    """Reads a bare value as ``{nilai: value}``."""

    def read(self, node: Node, place: shapes.Place) -> Any:
        if not isinstance(node.value, dict):
            node = Node({"nilai": node}, node.line)
        return Made(Premise).read(node, place)

    def schema(self) -> dict[str, Any]:
        return {"anyOf": [Text().schema(), Made(Premise).schema()]}

    def expected(self) -> str:
        return "nilai keputusan, atau `{nilai: …, kecuali: …}`"


# Both are keyed by decision id.
Outcomes: TypeAlias = Mapping[str, tuple[str, ...]]
Premises: TypeAlias = Mapping[str, tuple[Premise, ...]]

OUTCOMES: Final = MapOf(TupleOf(Text()))
PREMISES: Final = MapOf(TupleOf(_PremiseShape()))


def has_outcome(decisions: Mapping[str, str], outcomes: Outcomes) -> bool:
    """Return whether any of the decisions has one of the listed values."""
    return any(decisions.get(name) in values for name, values in outcomes.items())
