"""Checks as they were read: trees over names, which are kept between runs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

import attrs
from attrs import field

from pbj_rules.documents.checks.values import Found
from pbj_rules.documents.fields.definitions import FindingTerms
from pbj_rules.engine.language.statements import Elements, Expression, Statement
from pbj_rules.engine.language.tree import Symbol
from pbj_rules.errors import Problem
from pbj_rules.runtime.records import frozen

if TYPE_CHECKING:
    from pbj_rules.documents.fields.schedule_terms import Spacing

__all__ = [
    "ReadAmount", "ReadChecks", "ReadCure", "ReadFinding", "list_compared_places", "list_named",
    "list_needed_quantities",
]  # fmt: skip


@frozen
class ReadAmount:
    """One alternative of a quantity; without a condition it always applies."""

    elements: tuple[Elements, ...]
    condition: Statement | None
    value: Expression


@frozen
class ReadCure:
    """The name of the value that cures a finding, and what to do there; without a condition it always applies."""

    condition: Statement | None
    name: str
    advice: str


@frozen
class ReadFinding:
    """What a check finds. ``told``: words, and between them values; ``compared``: the names whose places are told.

    ``right``: by name what a value should be. ``asks``: it never blocks, whatever the level of its check.
    ``unclear``: the unclear expressions that it rests on.
    """

    check: str
    elements: tuple[Elements, ...]
    values: tuple[tuple[str, Expression], ...]
    condition: Statement
    told: tuple[str | Expression, ...]
    compared: tuple[str, ...]
    right: tuple[tuple[str, Expression], ...]
    asks: bool = False
    cures: tuple[ReadCure, ...] = ()
    unclear: tuple[Problem, ...] = ()


@frozen
class ReadChecks:
    """``dropped``: the checks with a finding that an older template folder cannot serve, and the words in those.

    ``unclear``: what is written unclearly in its checks and quantities.
    """

    names: Mapping[str, Found]
    quantities: Mapping[str, tuple[ReadAmount, ...]]
    findings: tuple[ReadFinding, ...]
    dropped: Mapping[str, frozenset[str]] = field(factory=dict)
    terms: FindingTerms = field(kw_only=True)
    spacings: Mapping[str, tuple[Spacing, ...]] = field(factory=dict)  # what each demands of proposed dates
    unclear: tuple[Problem, ...] = ()


def list_compared_places(finding: ReadFinding, names: Mapping[str, Found]) -> set[str]:
    """Return where the values that a finding compares stand in a case, without the numbers of rows."""
    lists = {element.name: element.of for element in finding.elements}
    places = set()
    for path in finding.compared:
        first, dot, rest = path.replace(".diketik.", ".").partition(".")
        for name in lists.get(first, (first,)):
            holder = name.partition(".")[0]
            if holder not in names:  # a list in another element
                places.add(name)
            elif start := names[holder].place or (holder if rest else ""):
                places.add(f"{start}{dot}{rest}")
    return places


def list_needed_quantities(checks: ReadChecks, findings: Sequence[ReadFinding]) -> list[str]:
    """Return the quantities that some findings read, each after those that it reads."""
    read = set(list_named(tuple(findings), {}))
    read.update(name for finding in findings for name in finding.compared)
    for name in reversed(list(checks.quantities)):
        if name in read:
            read.update(list_named(checks.quantities[name], {}))
    return [name for name in checks.quantities if name in read]


def list_named(tree: Any, rests_on: Mapping[str, tuple[str, ...]]) -> tuple[str, ...]:
    """The names that something reads, lists included, but for those of elements that it looks at itself.

    For a value with a name of its own, what it rests on.
    """
    found: list[str] = []
    own: set[str] = set()

    def look(part: Any) -> None:
        if isinstance(part, Symbol):
            found.append(part.name)
        elif isinstance(part, Elements):
            found.extend(part.of)
            own.add(part.name)
        elif isinstance(part, tuple):
            for one in part:
                look(one)
        elif attrs.has(type(part)):
            for item in attrs.fields(type(part)):
                look(getattr(part, item.name))

    look(tree)
    outside = (name for name in found if name.partition(".")[0] not in own)
    return tuple(dict.fromkeys(origin for name in outside for origin in rests_on.get(name, (name,))))
