"""Compiles a quantity (``besaran``) to a function of a case's values."""

from __future__ import annotations

from typing import Any

from pbj_rules.checks.compiling import Compiler, Known, Told, each_of
from pbj_rules.checks.trees import ReadQuantity

__all__ = ["compile_quantity"]


def compile_quantity(quantity: ReadQuantity, compiler: Compiler) -> Told:
    """The first alternative that applies gives the value; over a list, its last matching element does."""
    alternatives = [
        (one.elements, compiler.statement(one.condition) if one.condition else None, compiler.expression(one.value))
        for one in quantity.amounts
    ]

    def evaluate(known: Known) -> Any:
        for elements, holds, value in alternatives:
            # An unknown value stays unknown: falling through would revive, say, a superseded deadline.
            if found := [value(known) for _ in each_of(known, elements) if holds is None or holds(known) is True]:
                return found[-1]
        return None

    return evaluate
