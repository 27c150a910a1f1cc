"""Checks as they were read: trees over names, which are kept between runs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from attrs import field

from pbj_rules.documents.checks.values import Found
from pbj_rules.documents.fields.definitions import FindingTerms
from pbj_rules.engine.language.statements import Elements, Expression, Statement
from pbj_rules.runtime.records import frozen

if TYPE_CHECKING:
    from pbj_rules.documents.fields.schedule_terms import Spacing

__all__ = ["ReadAmount", "ReadChecks", "ReadFinding"]


@frozen
class ReadAmount:
    """One alternative of a quantity; without a condition it always applies."""

    elements: tuple[Elements, ...]
    condition: Statement | None
    value: Expression


@frozen
class ReadFinding:
    """What a check finds. ``told``: words, and between them values; ``compared``: the names whose places are told.

    ``right``: by name what a value should be. ``asks``: it never blocks, whatever the level of its check.
    """

    check: str
    elements: tuple[Elements, ...]
    values: tuple[tuple[str, Expression], ...]
    condition: Statement
    told: tuple[str | Expression, ...]
    compared: tuple[str, ...]
    right: tuple[tuple[str, Expression], ...]
    asks: bool = False


@frozen
class ReadChecks:
    """``dropped``: the checks with a finding that an older template folder cannot serve, and the words in those."""

    names: Mapping[str, Found]
    quantities: Mapping[str, tuple[ReadAmount, ...]]
    findings: tuple[ReadFinding, ...]
    dropped: Mapping[str, frozenset[str]] = field(factory=dict)
    terms: FindingTerms = field(kw_only=True)
    spacings: Mapping[str, tuple[Spacing, ...]] = field(factory=dict)  # what each demands of proposed dates
