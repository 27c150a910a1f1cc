"""Reads from a check how far apart it wants two dates, so that proposals keep what it demands."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from pbj_rules.documents.checks.trees import ReadFinding
from pbj_rules.documents.fields.schedule_terms import Spacing
from pbj_rules.engine.language.statements import Count, DaysBetween, Expression, Statement, Sum
from pbj_rules.engine.language.tree import And, Compare, Kind, Literal, Operator, Present, Symbol

# What a failing comparison leaves allowed: the least or the most days, and by how many that differs from its number.
_BOUNDS: Final = {
    Operator.LT: ("least", 0),
    Operator.LE: ("least", 1),
    Operator.GT: ("most", 0),
    Operator.GE: ("most", -1),
}


def derive_spacing(finding: ReadFinding, names: Mapping[str, str]) -> Spacing | None:
    """Return the spacing of a finding that only compares two dates; else None.

    ``names``: how the schedule names the dates that checks know by a quantity.
    """
    parts = finding.condition.parts if isinstance(finding.condition, And) else (finding.condition,)
    tests = [part for part in parts if not _is_guard(part)]
    if finding.elements or len(tests) != 1 or not isinstance(tests[0], Compare) or tests[0].operator not in _BOUNDS:
        return None
    values = dict(finding.values)
    left, right = (values.get(getattr(side, "name", ""), side) for side in (tests[0].left, tests[0].right))
    bound, shift = _BOUNDS[tests[0].operator]
    if isinstance(left, Sum) and len(left.parts) == 2 and isinstance(left.parts[1], Literal):  # both days count
        added = left.parts[1].value
        if not isinstance(added, int):
            return None
        shift -= added
        left = left.parts[0]
    if left.type.kind is Kind.DAY:
        first, last = (right, left) if bound == "least" else (left, right)
        left, bound, shift = DaysBetween(first, last, False), "least", abs(shift)
        days: int | str = 0
    elif isinstance(right, Literal) and isinstance(right.value, int):
        days = right.value
    elif isinstance(right, Symbol) and "." not in right.name:
        days = right.name
    else:
        return None
    if not isinstance(left, DaysBetween):
        return None
    earlier, later = _name_date(left.first, names), _name_date(left.last, names)
    if not earlier or not later:
        return None
    limit: dict[str, Any] = {bound: days}
    return Spacing(earlier=(earlier,), later=(later,), shift=shift, working=left.working, asks=finding.asks, **limit)


def _is_guard(test: Statement) -> bool:
    """A proposal does not wait to learn whether a value will be typed, or how many will bid."""
    return isinstance(test, Present) or (isinstance(test, Compare) and isinstance(test.left, Count))


def _name_date(term: Expression, names: Mapping[str, str]) -> str:
    if not isinstance(term, Symbol):
        return ""
    return names.get(term.name, term.name if term.name.count(".") == 1 else "")
