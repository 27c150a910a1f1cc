"""Lets the shipped checks follow a period that an office has made one of working days. No office can reword them."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Final

from attrs import evolve

from pbj_rules.documents.fields.schedule_terms import Spacing
from pbj_rules.engine.language.check_parser import count_working_days
from pbj_rules.engine.language.statements import Expression, Statement, Subject
from pbj_rules.engine.language.tree import WORKING_DAYS, Compare, list_nodes, symbols_of

__all__ = ["follow_working_days", "name_working_days", "recount_named_days"]

_DAYS: Final = re.compile(r"^ hari\b(?: kalender| kerja)?")


def recount_named_days(condition: Statement | None, values: Mapping[str, Expression]) -> dict[str, Expression]:
    """Return, counted in working days, each named `hari dari …` that the condition compares with such a period."""
    recounted = {}
    for part in list_nodes(condition):
        symbols = symbols_of(part) if isinstance(part, Compare) else ()
        if not any(symbol.type.unit == WORKING_DAYS for symbol in symbols):
            continue
        for name in values.keys() & {symbol.name for symbol in symbols}:
            if (counted := count_working_days(values[name])) != values[name]:
                recounted[name] = counted
    return recounted


def name_working_days(told: Sequence[str | Expression]) -> list[str | Expression]:
    """Return a message in which the word `hari` after a number of working days says so."""
    named = list(told)
    for position, part in enumerate(told[1:], 1):
        before = told[position - 1]
        if isinstance(part, str) and not isinstance(before, str) and before.type.unit == WORKING_DAYS:
            named[position] = _DAYS.sub(f" {WORKING_DAYS}", part)
    return named


def follow_working_days(spacing: Spacing, subjects: Mapping[str, Subject]) -> Spacing:
    """Return a spacing that counts working days if its parameter does."""
    for name in (spacing.least, spacing.most):
        subject = subjects.get(name) if isinstance(name, str) else None
        if subject is not None and subject.type is not None and subject.type.unit == WORKING_DAYS:
            return evolve(spacing, working=True)
    return spacing
